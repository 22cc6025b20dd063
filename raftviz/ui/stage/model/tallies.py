"""The tally of a server that waits for a majority: who has agreed, and how many slots are still empty.

A tally promises that the server acts when it is full. So only a plain count has one, or a count
that differs from it only by accepting a repeated vote.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from functools import partial
from typing import NamedTuple

from raftviz.core.session.auto_speed import motion_us
from raftviz.core.session.moves import last_move
from raftviz.core.sim.decisions.decision import READ
from raftviz.core.sim.details import Detail
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import counts_at, event_counts, has_own_rule, known_cluster
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, known_responses
from raftviz.core.sim.secrecy.viewpoint import asked_flight
from raftviz.raft.extensions.reasons import ANSWER_READS, COUNT_PRE_VOTE
from raftviz.raft.messages import AppendEntriesResponse, RequestVoteResponse
from raftviz.raft.reasons import LEADER_COMMITS, WIN_ELECTION
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Follower, Leader
from raftviz.system.plurals import counted

MOST_NAMED = 7
"""In a larger cluster, the slots are always dots."""

LABELS = {Counted.VOTES: "votes", Counted.PRE_VOTES: "pre-votes", Counted.READ: "still leader?"}

WITH_ARRIVING = "including this reply"

_CONFIRMED = "confirmed"
"""The label of a read before “so far”, which cannot follow a question."""

_DETAILS: dict[Counted, Detail] = {
    Counted.VOTES: "votes",
    Counted.PRE_VOTES: "votes",
    Counted.COPIES: "commits",
    Counted.READ: "roles",
}


class TallyRow(NamedTuple):
    """The ``names`` in the filled slots, in the order of the responses, and the number of ``empty`` slots."""

    label: str
    names: tuple[str, ...]
    empty: int


class Tally(NamedTuple):
    """What a server counts. If a question ``hides_need``, it has no empty slots, and says “so far”."""

    server: int
    label: str
    rows: tuple[TallyRow, ...]
    hides_need: bool = False
    entry_index: int = 0
    counts_repeats: bool = False
    arriving: int = 0
    """The sender of the response about which a student decides, if the tally includes it."""

    @property
    def qualifier(self) -> str:
        """The words that tell whether the tally includes the response about which a student decides."""
        return WITH_ARRIVING if self.arriving else "so far"

    @property
    def title(self) -> str:
        """The label as it is shown. Without “so far”, a tally that hides its need would look full."""
        return f"{self.label} {self.qualifier}" if self.hides_need else self.label

    @property
    def needs_names(self) -> bool:
        """Whether dots would tell too little: without empty slots, or if a voter can fill two."""
        return self.hides_need or self.counts_repeats

    @property
    def heading(self) -> str:
        """What two rows count. Below the bare index of a change, they would look like its members."""
        if self.entry_index and self.hides_need and self.arriving:
            return f"copies of {self.label}, counting this one"
        return f"copies of {self.title}" if self.entry_index else self.title

    @property
    def verdict(self) -> str:
        """Which of the two rows of joint consensus lacks its majority, unless a question hides this."""
        if len(self.rows) < 2 or self.hides_need:
            return ""
        lacking = [row.label for row in self.rows if row.empty]
        if len(lacking) == 1:
            return f"no {lacking[0]} majority"
        return "no majority" if lacking else "both majorities"

    @property
    def words(self) -> str:
        """The tally for screen readers."""
        rows = []
        for label, names, empty in self.rows:
            need = counted(empty, "empty slot") if empty else "full"
            slots = ", ".join(names if self.hides_need else (*names, need)) or "none"
            rows.append(slots if label == self.title else f"{label}: {slots}")
        return f"Tally “{self.title}”: {'; '.join(rows)}"


def label_of(count: QuorumCount) -> str:
    """Return what a tally calls a count."""
    return LABELS.get(count.what) or f"#{count.number}"


def tallies_at(moment: Moment, hosts: Iterable[Host]) -> Iterator[Tally]:
    """Yield at most one tally for each server."""
    viewpoint = moment.secrecy.viewpoint
    if moment.secrecy.hides_reasoning or not moment.secrecy.shows("other_servers"):
        return
    # A removed leader becomes a follower in the event in which it commits.
    actor = moment.branch[moment.count - 1].part if moment.count else 0
    for host in hosts:
        counts = type(host.server.role) is not Follower or host.id == actor
        if counts and host.is_up and (viewpoint is None or viewpoint.server == host.id):
            awaited = _awaited(moment, host)
            count, end = _just_reached(moment, host, awaited) or (awaited, moment.count)
            if count and (count.agreed or not moment.secrecy.hides_results):
                yield _tally(moment, host, count, end)


def _has_tally(moment: Moment, host: Host, count: QuorumCount) -> bool:
    secrecy = moment.secrecy
    if secrecy.viewpoint and secrecy.viewpoint.decision != READ and count.what is Counted.READ:
        return False
    if secrecy.viewpoint and not secrecy.viewpoint.decision and count.what is Counted.COPIES:
        return False  # Its label names an entry, which can be the answer to an author's question.
    needs_others = count.voters != (host.id,) and any(group.needed for group in count.groups)
    has_slots = count.is_plain or _counts_repeats(moment, host, count)
    return has_slots and needs_others and secrecy.shows(_DETAILS[count.what])


def _counts_repeats(moment: Moment, host: Host, count: QuorumCount) -> bool:
    """Return whether a candidate is known to count responses instead of voters. Only past events name them."""
    if count.what is not Counted.VOTES or count.is_changed or moment.secrecy.hides_cluster:
        return False
    rules = known_cluster(moment, host.id).rules
    return rules.add_vote is not RULES.add_vote and not has_own_rule(moment, count.what)


def _awaited(moment: Moment, host: Host) -> QuorumCount | None:
    """Return the first open count, or else that of a confirmed read that waits for the state machine."""
    server, confirmed = host.server, None
    for count in counts_at(moment, host).values():
        if not _has_tally(moment, host, count):
            continue
        if not count.is_reached:
            return count
        if (
            count.what is Counted.READ
            and server.last_applied < server.as_leader.tasks.reads[0].index
        ):
            confirmed = count
    return confirmed


def _just_reached(
    moment: Moment, host: Host, awaited: QuorumCount | None
) -> tuple[QuorumCount, int] | None:
    """Return the count on which a server has just acted, and the number of that event.

    The next event can follow within a frame, so the full tally stays a little, unless another one needs its
    place. A winner waits for its first entry at once, so its votes give way only to a follower's response.
    """
    if moment.secrecy.hides_explanations:
        return None
    branch, last = moment.branch, moment.count - 1
    is_unanswered = awaited is None or awaited.agreed in ((), (host.id,))
    since = first_recent(moment) if is_unanswered and type(host.server.role) is Leader else last
    number = branch.last_change(host.id, moment.count)
    while number is not None and number >= since:
        record = branch[number]
        if record.has(WIN_ELECTION, LEADER_COMMITS, ANSWER_READS, COUNT_PRE_VOTE):
            for count in event_counts(moment, record).values():
                stays = number == last or awaited is None or count.what is Counted.VOTES
                if stays and count.is_reached and _has_tally(moment, host, count):
                    return count, number
            break
        number = branch.last_change(host.id, number)
    return None


def first_recent(moment: Moment) -> int:
    """Return the first event of the last move, or of the last half second at *Auto* speed."""
    if moment.network.is_whiteboard:
        move = last_move(moment)
        return move.first if move else moment.count - 1
    branch = moment.branch
    return branch.count_at(branch.time_at(moment.count) - motion_us(moment.history.settings) / 2)


def _is_verdict(moment: Moment, server: int) -> bool:
    """Return whether a server has just handled the message about which a student has decided for it."""
    staging, last = moment.staging, moment.count - 1
    if server != staging.own_server or moment.secrecy.hides_explanations:
        return False
    if not 0 < staging.decided_count <= last or moment.branch[last].part != server:
        return False
    return (moment.branch.last_change(server, last) or 0) < staging.decided_count


def _tally(moment: Moment, host: Host, count: QuorumCount, end: int) -> Tally:
    hides_need = moment.secrecy.hides_results and not _is_verdict(moment, host.id)
    responses = [(at, nth + 1) for at in count.agreed for nth in range(count.counted.count(at))]
    own = [response for response in responses if response[0] == host.id]
    others = [response for response in responses if response[0] != host.id]
    if len(others) > 1 and len(count.voters) <= MOST_NAMED:
        others.sort(key=partial(_age_of_response, moment, host.id, count, end), reverse=True)
    arriving = arriving_agreement(moment, count)
    index = count.number if count.what is Counted.COPIES else 0
    label = _CONFIRMED if hides_need and count.what is Counted.READ else label_of(count)
    tally = Tally(host.id, label, (), hides_need, index, not count.is_plain, arriving)
    rows, titles = [], ("old", "new") if count.members.outgoing else (tally.title,)
    for title, group in zip(titles, count.groups, strict=True):
        senders = [at for at, nth in (*own, *others) if nth <= group.counted.count(at)]
        names = tuple(map(moment.naming.name, senders))
        if hides_need:
            if arriving in group.voters and arriving not in senders:
                names += (moment.naming.name(arriving),)
            rows.append(TallyRow(title, names, 0))
        else:
            rows.append(TallyRow(title, names[: group.needed], group.missing or 0))
    return tally._replace(rows=tuple(rows))


def arriving_agreement(moment: Moment, count: QuorumCount) -> int:
    """Return who votes yes or acknowledges a copy in the response about which a student decides, or 0."""
    if (flight := asked_flight(moment)) is None:
        return 0
    response = flight.message
    if isinstance(response, RequestVoteResponse) and count.what is Counted.VOTES:
        agrees = response.vote_granted
    elif isinstance(response, AppendEntriesResponse) and count.what is Counted.COPIES:
        agrees = response.success and response.match_index >= count.number
    else:
        return 0
    is_current = response.term == moment.state.hosts[flight.target].server.current_term
    return flight.source if agrees and is_current else 0


def _age_of_response(
    moment: Moment, server: int, count: QuorumCount, end: int, response: tuple[int, int]
) -> int:
    """Return for how many events before ``end`` a server has counted a response.

    ``response`` is a voter and a number. With a bug, (3, 2) is the second counted response of S3.
    """
    voter, nth = response
    host_at = partial(moment.history.host_at, moment.branch, server)
    term = host_at(end).server.current_term

    def is_unknown(age: int) -> bool:
        earlier = host_at(end - age).server
        agreed, _ = known_responses(earlier, count.what, count.number)
        padding = earlier.role.padding if isinstance(earlier.role, Candidate) else ()
        senders = [*agreed, *(real for _, real in padding)]
        return earlier.current_term != term or senders.count(voter) < nth

    most = 1
    while most < end and not is_unknown(most):
        most *= 2
    return bisect_left(range(min(most, end)), 1, most // 2, key=is_unknown)
