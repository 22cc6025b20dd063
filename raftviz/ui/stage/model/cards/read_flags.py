"""The flag of a read: its client, its read index, and the conditions of its answer (dissertation §6.4).

A card has the flag of its oldest waiting read, or else of the read that its server has just answered.
"""

from typing import Literal

import msgspec
from msgspec.structs import replace

from raftviz.core.sim.decisions.decision import READ
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import counts_at, event_counts, hides_rules, known_cluster
from raftviz.core.sim.quorum_counts import Counted, QuorumCount
from raftviz.raft.extensions.leader_tasks import PendingRead
from raftviz.raft.extensions.reasons import ANSWER_READS, READ_LOCALLY, READ_WITH_LEASE
from raftviz.raft.messages import ClientRequest, ReadIndexRequest, ReadIndexResponse
from raftviz.raft.rules import RULES
from raftviz.raft.server import FollowerRead, Leader, Server
from raftviz.ui.stage.model.cards.known_commits import waiting_reads
from raftviz.ui.stage.model.cards.waits import leadership_words
from raftviz.ui.stage.model.detail_words import applied_wordings
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.tallies import first_recent

ConditionState = Literal["skipped", "waiting", "met"]

_SKIPPED = "skipped: "

_Read = PendingRead | FollowerRead


class ReadCondition(msgspec.Struct, frozen=True, gc=False):
    """Something that must hold before a server answers a read. The longest of its ``wordings`` is first."""

    state: ConditionState
    wordings: tuple[str, ...]


class ReadFlag(msgspec.Struct, frozen=True, gc=False):
    """A read at a server. The read ``index`` and the last ``applied`` index are None if hidden or unknown."""

    client: str
    index: int | None = None
    applied: int | None = None
    conditions: tuple[ReadCondition, ...] = ()
    is_answered: bool = False

    @property
    def title(self) -> tuple[str, str]:
        """The two words that name the read."""
        return f"{self.client}'s", "read"

    @property
    def words(self) -> tuple[str, ...]:
        """The facts of the flag, for tooltips and screen readers."""
        head = f"{' '.join(self.title)} {'was answered' if self.is_answered else 'is waiting'}"
        return (
            head if self.index is None else f"{head} (read index {self.index})",
            *[f"{it.state}: {it.wordings[0].removeprefix(_SKIPPED)}" for it in self.conditions],
            *(() if self.applied is None else applied_wordings(self.applied)[:1]),
        )


def read_flag(state: StageState, host: Host) -> ReadFlag | None:
    """Return the flag of a card. While a question is open, the flag has only the client's name."""
    moment, server, secrecy = state.moment, host.server, state.moment.secrecy
    if not host.is_up:
        return None
    if not (reads := waiting_reads(server)):
        return (
            _answered(state, host) if state.backdrop.around.cluster.options.reads != "log" else None
        )
    flag = _flag(state, reads[0], server)
    if secrecy.viewpoint and secrecy.viewpoint.decision == READ:
        return ReadFlag(flag.client, flag.index)
    if secrecy.hides_explanations:
        return ReadFlag(flag.client)
    if secrecy.hides_results:
        return flag
    first = _leadership(state, counts_at(moment, host).get(Counted.READ), reads[0])
    return replace(flag, conditions=(first, *_application(state, server, flag)))


def _flag(state: StageState, read: _Read, server: Server) -> ReadFlag:
    applied = server.last_applied if state.moment.secrecy.shows_known_commits else None
    return ReadFlag(state.moment.naming.name(read.command.client), read.index, applied)


def answers_read(record: Record) -> bool:
    """Return whether a server has answered a read without its log. This need not change its state."""
    return record.has(ANSWER_READS, READ_LOCALLY, READ_WITH_LEASE)


def _answered(state: StageState, host: Host) -> ReadFlag | None:
    """Return the flag of a read that was just answered. Its conditions would reveal a secret rule."""
    moment, branch = state.moment, state.moment.branch
    is_secret = hides_rules(moment) or moment.secrecy.hides_results
    if is_secret or moment.history.is_recording or moment.history.own_rules:
        return None
    number, since = branch.last_change(host.id, moment.count), first_recent(moment)
    while number is not None and number >= since:
        if answers_read(branch[number]):
            return _flag_of_answer(state, branch[number])
        number = branch.last_change(host.id, number)
    return None


def _flag_of_answer(state: StageState, record: Record) -> ReadFlag | None:
    """Return the flag of a read as it was in the event that answered it."""
    assert isinstance(record.before, Host)
    assert isinstance(record.after, Host)
    server, still = record.after.server, waiting_reads(record.after.server)
    read = next((it for it in waiting_reads(record.before.server) if it not in still), None)
    match record.event.flight.message if isinstance(record.event, Delivered) else None:
        case ReadIndexResponse(command=command, read_index=index):
            read = FollowerRead(command, index)
        case ClientRequest(command=command) | ReadIndexRequest(command=command) if not read:
            rule = known_cluster(state.moment, server.id).rules.read_index
            index = rule(server.log, server.commit_index, server.current_term)
            read = PendingRead(command.client, command, index, 0)
    if read is None:
        return None
    flag = replace(_flag(state, read, server), is_answered=True)
    if record.has(READ_LOCALLY):
        index_check = ReadCondition("skipped", (f"{_SKIPPED}the read index", "no read index"))
        return replace(flag, index=None, conditions=(_UNCHECKED, index_check))
    if record.has(READ_WITH_LEASE):
        first = ReadCondition("met", ("relying on its lease", "has a lease"))
    else:
        count = event_counts(state.moment, record).get(Counted.READ)
        first = _leadership(state, count, read, is_answered=True)
    return replace(flag, conditions=(first, *_application(state, server, flag)))


_UNCHECKED = ReadCondition("skipped", (f"{_SKIPPED}the leader check", "check skipped"))


def _leadership(
    state: StageState, count: QuorumCount | None, read: _Read, *, is_answered: bool = False
) -> ReadCondition:
    """Return whether a majority has confirmed the leader. A follower learns this with the read index."""
    if count is None:
        if read.index is None:
            return ReadCondition("waiting", ("waiting for a read index", "no read index yet"))
        return ReadCondition(
            "met", (f"the leader sent read index {read.index}", "has a read index")
        )
    has_majority = all(2 * len(group.agreed) > len(group.voters) for group in count.groups)
    is_done = is_answered or count.is_reached
    if is_done and not has_majority and len(count.agreed) < 2:
        return _UNCHECKED
    words = leadership_words(state, count, is_done=is_done)
    return ReadCondition("met" if is_done else "waiting", (str(words), *words.shorter))


def _application(state: StageState, server: Server, flag: ReadFlag) -> tuple[ReadCondition, ...]:
    """Return whether a server has applied the read index. A new leader must first commit an entry (§8)."""
    if (index := flag.index) is None:
        return ()
    log, term = server.log, server.current_term
    if type(server.role) is Leader and log.term_at(server.commit_index) != term:
        is_no_op = any(it.content is None and it.term == term for it in log.slice(index, index))
        entry = f"no-op #{index}" if is_no_op else f"#{index}"
        if index > server.commit_index:
            steps = f"commit {entry}, then apply it", f"commit {entry}", f"commit #{index}"
            return (ReadCondition("waiting", steps),)
        if known_cluster(state.moment, server.id).rules.read_index is not RULES.read_index:
            return (ReadCondition("skipped", (f"{_SKIPPED}waiting for the no-op", "didn't wait")),)
    texts = f"apply up to #{index}", f"apply #{index}"
    if server.last_applied < index and flag.is_answered:
        return (ReadCondition("skipped", (f"{_SKIPPED}applying up to #{index}", "not applied")),)
    return (ReadCondition("met" if server.last_applied >= index else "waiting", texts),)
