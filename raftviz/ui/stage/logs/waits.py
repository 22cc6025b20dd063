"""Says what a server waits for, as far as this server knows."""

from collections.abc import Iterator, Sequence
from typing import Self

from msgspec.structs import replace

from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.explain.quorum_counts import (
    QuorumCount,
    count_copies,
    count_read,
    count_votes,
    needs_own_entry,
)
from raftviz.core.sim.host import PAUSED, Host
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.leader_tasks import PendingRead
from raftviz.raft.rules import RULES
from raftviz.raft.server import Leader, PreCandidate, Server
from raftviz.system.plurals import counted
from raftviz.ui.stage.logs.knowledge import waiting_read
from raftviz.ui.stage.model.servers import is_candidate
from raftviz.ui.stage.model.state import StageState

READ_WAITS = "a read waits"
AWAITS_READ_INDEX = "waits for a read index"
AWAITS_APPLY = "waits to apply #{}"

_VOTE_RULES = "quorum", "wins_at_once", "has_won"
_COMMIT_RULES = "replicated_index", "leader_commit_index"


class NotePart(str):
    """A part of a note, which carries its shorter wordings."""

    __slots__ = ("shorter",)
    shorter: tuple[str, ...]

    def __new__(cls, text: str, *shorter: str) -> Self:
        """Create a part from its wordings, the longest first."""
        part = super().__new__(cls, text)
        part.shorter = shorter
        return part


class CountPart(NotePart):
    """A part of a note that counts votes, copies or confirmations."""

    __slots__ = ()


def waits_of(state: StageState, host: Host) -> Iterator[str]:
    """Yield what a server waits for besides votes and its disk, the most important first."""
    if not host.is_up:
        if host.status is PAUSED and host.backlog:
            yield f"{counted(len(host.backlog), 'message')} waiting"
        return
    server = host.server
    concludes = "commits" in state.details and not state.moment.secrecy.hides_conclusions
    yield from _read_words(state, server)
    if concludes and type(server.role) is Leader:
        yield from _transfer_words(state, server)
        yield from _commit_words(state, host)
        yield from _follower_words(state, server)
    if concludes and host.applies and not waiting_read(server):
        yield AWAITS_APPLY.format(server.last_applied + 1)


def vote_count(state: StageState, host: Host) -> Iterator[NotePart]:
    """If a server is a candidate, yield whose votes it has, and how many more it needs."""
    if "votes" not in state.details or not is_candidate(host):
        return
    server = host.server
    noun = "pre-vote" if isinstance(server.role, PreCandidate) else "vote"
    if "votes" in host.unknown:
        yield NotePart(f"{noun}s unknown")
        return
    cluster = _cluster_of(state, server)
    count = count_votes(cluster, server)
    named = short = counted(len(count.agreed), noun)
    # With another rule, the candidate stores only a number.
    if count.agreed and (cluster.rules.add_vote is RULES.add_vote or noun != "vote"):
        named = f"{noun}{'s' * (len(count.agreed) > 1)} from {_names(state, count.agreed)}"
        if count.agreed == (host.id,):
            named = f"has its own {noun}"
    if state.moment.secrecy.is_slide:
        named = f"has {short}"
    yield _with_need(state, count, _VOTE_RULES, named, short)


def shows_saving(state: StageState, host: Host) -> bool:
    """Return whether a card tells what is not on disk yet."""
    return state.moment.secrecy.shows_saving or has_held_write(host)


def saving_words(state: StageState, host: Host) -> Iterator[NotePart]:
    """Yield what a server is saving, if it waits for its disk."""
    if host.disk.writes and shows_saving(state, host):
        what = _unsaved(state, host)
        if host.disk.full:
            yield NotePart(f"disk full: waits to save {what}", "disk full")
        else:
            yield NotePart(f"saving {what}")


def _unsaved(state: StageState, host: Host) -> str:
    server, stored = host.server, host.disk.durable
    log, has_new_term = server.log, server.current_term != stored.current_term
    has_new_vote = server.voted_for and (has_new_term or server.voted_for != stored.voted_for)
    if has_new_vote and not state.details.isdisjoint(("votes", "voted_for")):
        return "its vote"
    if log.snapshot_index > stored.log.last_index:
        return "a snapshot"
    if log.last_index and stored.log.term_at(log.last_index) != log.last_term:
        return f"up to #{log.last_index}"
    if log.snapshot_index != stored.log.snapshot_index:
        return "a snapshot"
    return "its term" if has_new_term and "terms" in state.details else "its state"


def _read_words(state: StageState, server: Server) -> Iterator[str]:
    """Yield what the oldest unanswered read of a server waits for."""
    if (read := waiting_read(server)) is None:
        return
    if state.moment.secrecy.shows_only_facts:
        yield READ_WAITS
        return
    if isinstance(read, PendingRead):
        count = count_read(_cluster_of(state, server), server, read.round)
        if any(count.missing) or server.last_applied >= read.index:
            confirmed = _confirmed(state, count)
            texts = f"{READ_WAITS}: leadership {confirmed}", f"read {confirmed}", READ_WAITS
            if state.moment.secrecy.is_slide:  # The class may vote next on whether the read waits.
                texts = f"leadership {confirmed}", "checks that it leads", "leader check"
            yield _with_need(state, count, ("confirmed_round",), *texts)
            if server.last_applied < read.index <= server.commit_index:
                yield AWAITS_APPLY.format(read.index)
            return
    if read.index is None:
        yield AWAITS_READ_INDEX
    else:
        yield NotePart(
            f"{READ_WAITS} until #{read.index} is applied", AWAITS_APPLY.format(read.index)
        )


def _commit_words(state: StageState, host: Host) -> Iterator[str]:
    """Yield the count for the first entry with which a leader can commit, or why it has no such entry."""
    server, moment = host.server, state.moment
    log, term, role = server.log, server.current_term, server.as_leader
    first = max(server.commit_index, log.snapshot_index) + 1
    if first > log.last_index or host.unknown & {
        "log",
        "match_index",
        "commit_index",
        "current_term",
    }:
        return
    if moment.history.is_recording and host.id not in role.match_index:
        # Other programs need not have a match_index for the leader itself.
        saved = log if "durable" in host.unknown else host.disk.durable.log
        match = {host.id: log.last_common_index(saved), **role.match_index}
        server = server.with_role(replace(role, match_index=match))
    cluster, index = _cluster_of(state, server), first
    count = count_copies(cluster, server, first)
    if None in count.missing and log.last_term == term:
        index = max(first, log.first_index_of_term_at(log.last_index))
        count = count_copies(cluster, server, index)
    committed = moment.committed.last_index_in(log)
    # Below the bracket, the entry of an old leader must not be mistaken for the committed entry.
    entry = f"its #{index}" if index <= moment.committed.last_index else f"#{index}"
    is_known = not (_hides_rules(state) or _has_own_rule(state, _COMMIT_RULES))
    if None in count.missing and is_known and needs_own_entry(cluster, server):
        if committed < log.last_index:
            newer = f"an entry of term {term}" if "terms" in state.details else "a newer entry"
            short = f"needs a t{term} entry" if "terms" in state.details else f"needs {newer}"
            sign = "entry " if moment.secrecy.is_slide else "#"
            yield NotePart(f"{sign}{log.last_index} waits for {newer}", f"waits for {newer}", short)
        return
    copies, whole = counted(len(count.agreed), "copy"), f"{entry} {_confirmed(state, count)}"
    if moment.secrecy.is_slide:
        # The class can see copies of which the leader does not know.
        copies = f"{len(count.agreed)} confirmed"
        whole = f"{entry.replace('#', 'entry ')}: {copies}"
    yield _with_need(state, count, _COMMIT_RULES, whole, f"{entry}: {copies}", title=entry)
    if not cluster.configuration_of(server).has_vote(host.id):
        yield f"{moment.naming.name(host.id)} does not count"
    if index > max(first, committed + 1) and is_known:
        yield f"#{index - 1} waits for #{index}"


def _transfer_words(state: StageState, leader: Server) -> Iterator[str]:
    if transfer := leader.as_leader.tasks.transfer:
        target = state.moment.naming.name(transfer.target)
        goal = "start an election" if transfer.is_asked else f"confirm #{leader.log.last_index}"
        yield NotePart(
            f"leadership transfer: waits for {target} to {goal}", f"transfer to {target}"
        )


def _follower_words(state: StageState, leader: Server) -> Iterator[str]:
    """Yield the learners that must catch up, and the followers that receive a snapshot."""
    role = leader.as_leader
    if change := role.tasks.change:
        joining = state.setting.around.cluster.configuration_of(leader).joining
        behind = [server for server in joining if role.match_index.get(server, 0) < change.until]
        if names := _names(state, behind):
            voters = "voters" if behind[1:] else "a voter"
            yield NotePart(f"{names} must catch up to become {voters}", f"{names} must catch up")
    if names := _names(state, [server for server, window in role.flow.items() if window.transfer]):
        yield NotePart(f"waits for {names} to confirm the snapshot", f"waits for {names}")


def _with_need(
    state: StageState, count: QuorumCount, rules: Sequence[str], *texts: str, title: str = ""
) -> NotePart:
    """Add to each wording how many more servers the ``rules`` need. ``title`` begins the shortest wording."""
    if state.moment.secrecy.hides_conclusions or _hides_rules(state):
        return CountPart(*texts)
    more = " more" * bool(count.agreed)
    if _has_own_rule(state, rules):
        need = short = "needs an unknown number"
    elif None in count.missing:
        need = short = "no number is enough"
    elif not any(count.missing):  # A changed rule or another program has not acted on this count.
        return CountPart(*texts)
    elif count.missing[1:]:
        old, new = count.missing
        need, short = f"needs {old}{more} old, {new}{more} new", f"needs {old} old, {new} new"
        if state.moment.secrecy.is_slide and not (old and new):
            voter = f"{more} {'old' if old else 'new'} voter".strip()
            need = f"needs {counted(old or new or 0, voter)}"
    else:
        need = short = f"needs {count.missing[0]}{more}"
    separator = ", " if state.moment.secrecy.is_slide else " · "
    return CountPart(
        *[f"{text}{separator}{need}" for text in texts], f"{title}: {short}" if title else short
    )


def _confirmed(state: StageState, count: QuorumCount) -> str:
    return f"confirmed by {_names(state, count.agreed)}" if count.agreed else "not confirmed yet"


def _names(state: StageState, servers: Sequence[int]) -> str:
    """Return the names of servers, or their number if a lesson hides some of them."""
    if servers and "other_servers" not in state.details and max(servers) > 1:
        return counted(len(servers), "server")
    return " ".join(map(state.moment.naming.name, servers))


def _hides_rules(state: StageState) -> bool:
    return state.moment.hides_bug or state.moment.history.is_bug_hunt


def _has_own_rule(state: StageState, rules: Sequence[str]) -> bool:
    """Return whether a user's function replaces one of these rules. A picture must not run such code."""
    return not state.moment.history.own_rules.keys().isdisjoint(rules)


def _cluster_of(state: StageState, server: Server) -> Cluster:
    return ElectionRules.at(state.moment).cluster_of(server)
