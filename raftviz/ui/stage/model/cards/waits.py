"""Says what a server waits for, as far as this server knows.

A line names the servers that have agreed only if no tally beside the card does.
"""

from collections.abc import Iterator, Sequence
from typing import Self

from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.explain.findings.old_entries import overwritable_index
from raftviz.core.explain.findings.relevance import has_had_leader
from raftviz.core.sim.host import PAUSED, Host, shown_log
from raftviz.core.sim.moment_counts import counts_at, has_own_rule, hides_rules, known_cluster
from raftviz.core.sim.quorum_counts import Counted, QuorumCount
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Leader, PreCandidate, Server
from raftviz.system.plurals import counted
from raftviz.ui.stage.model.cards.known_commits import waiting_reads
from raftviz.ui.stage.model.servers import is_candidate
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.tallies import label_of

AWAITS_APPLY = "waiting to apply #{}"
AWAITS_RESEND = "waiting to resend to {}"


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
    """A part of a note that counts votes, copies or confirmations, or says why they aren't enough."""

    __slots__ = ()


class DefeatPart(NotePart):
    """Says that a candidate can't win. Its count then mustn't say how many more votes it needs."""

    __slots__ = ()


class ResendPart(NotePart):
    """Why a leader skips a follower. Nothing else shows this, so a count before it becomes shorter first."""

    __slots__ = ()


def waits_of(state: StageState, host: Host) -> Iterator[str]:
    """Yield what a server waits for besides votes, reads and its disk, the most important first."""
    if not host.is_up:
        if host.status is PAUSED and host.backlog:
            yield f"{counted(len(host.backlog), 'message')} waiting"
        return
    server = host.server
    concludes = state.moment.secrecy.shows_commit_hints
    counts = counts_at(state.moment, host) if type(server.role) is Leader else {}
    if concludes and type(server.role) is Leader:
        yield from _transfer_words(state, server)
        copies = counts.get(Counted.COPIES)
        commit_words = [*_commit_words(state, server, copies)] if copies else []
        # Beside a count, a lagging server would seem to be needed for the commit.
        yield from commit_words or _follower_words(state, server)
        if skipped := skipped_followers(state, server):
            yield ResendPart(AWAITS_RESEND.format(_names(state, skipped)))
    if concludes and host.applies and not waiting_reads(server):
        yield AWAITS_APPLY.format(server.last_applied + 1)


def has_lost_election(state: StageState, host: Host) -> bool:
    """Return whether a server is a candidate in a term that another server has won."""
    server = host.server
    return type(server.role) is Candidate and has_had_leader(
        state.moment, state.all_hosts, server.current_term
    )


def vote_count(state: StageState, host: Host, *, is_defeated: bool = False) -> Iterator[NotePart]:
    """If a server is a candidate, yield whose votes it has, and how many more it needs unless it has lost."""
    if "votes" not in state.details or not is_candidate(host):
        return
    server = host.server
    is_pre_vote = isinstance(server.role, PreCandidate)
    noun = "pre-vote" if is_pre_vote else "vote"
    if "votes" in host.unknown:
        yield NotePart(f"{noun}s unknown")
        return
    cluster = known_cluster(state.moment, host.id)
    (count,) = counts_at(state.moment, host).values()
    is_defeated = is_defeated or has_lost_election(state, host)
    if _is_on_ring(state, server, count):
        if _tells_need(state, count) and not is_defeated:
            yield _need(count, noun)
        return
    named = short = counted(len(count.counted), noun)
    # With another rule, the candidate stores only a number.
    if count.agreed and (cluster.rules.add_vote is RULES.add_vote or is_pre_vote):
        nouns = f"{noun}s" if len(count.agreed) > 1 else noun
        named = f"{nouns} from {_names(state, count.agreed)}"
        if count.agreed == (host.id,):
            named = f"has its own {noun}"
    if state.has_brief_notes:
        named = f"has {short}"
    yield CountPart(named, short) if is_defeated else _with_need(state, count, named, short)


def shows_saving(state: StageState, host: Host) -> bool:
    """Return whether a card tells what is not on disk yet."""
    return state.moment.secrecy.shows_saving or "memory" in state.details or has_held_write(host)


def saving_words(state: StageState, host: Host) -> Iterator[NotePart]:
    """Yield what a server is saving, if it waits for its disk."""
    if host.disk.writes and shows_saving(state, host):
        what = _unsaved(state, host)
        if host.disk.full:
            yield NotePart(f"disk full: waiting to save {what}", "disk full")
        else:
            yield NotePart(f"saving {what}", "saving")


def _unsaved(state: StageState, host: Host) -> str:
    server, stored = host.server, host.disk.durable
    log, has_new_term = server.log, server.current_term != stored.current_term
    has_new_vote = server.voted_for and (has_new_term or server.voted_for != stored.voted_for)
    if has_new_vote and not state.details.isdisjoint(("votes", "voted_for")):
        return "its vote"
    if log.snapshot_index > stored.log.last_index:
        return "a snapshot"
    if log.last_index and stored.log.term_at(log.last_index) != log.last_term:
        return f"entries up to #{log.last_index}"
    if log.snapshot_index != stored.log.snapshot_index:
        return "a snapshot"
    return "its term" if has_new_term and "terms" in state.details else "its state"


def leadership_words(state: StageState, count: QuorumCount, *, is_done: bool) -> NotePart:
    """Say which servers have confirmed a leader for a read, and how many more it needs."""
    confirmed = f"confirmed by {_names(state, count.agreed)}"
    if is_done:
        return NotePart(f"leadership {confirmed}", confirmed, "still leader")
    # A leader counts itself, but this alone says nothing about its leadership.
    if len(count.agreed) < 2:
        return _with_need(state, count, "leadership not confirmed yet", "not confirmed")
    return _with_need(state, count, f"leadership {confirmed}", confirmed)


def is_superseded(state: StageState, leader: Server) -> bool:
    """Return whether a server has won a later term, so that this leader can't expect any more copies."""
    term = leader.current_term
    return any(
        server.log.last_term > term or (server.current_term > term and bool(server.leader_id))
        for server in (host.server for host in state.all_hosts.values())
    )


def _commit_words(state: StageState, server: Server, count: QuorumCount) -> Iterator[str]:
    """Yield the count for the first entry with which a leader can commit, and what holds up older entries."""
    moment, log, sign = state.moment, server.log, "entry " if state.has_brief_notes else "#"
    committed = moment.committed.last_index_in(log)
    follows_raft = not (count.is_changed or _is_rule_unknown(state, count))
    # Students discover the rule about old entries themselves (§5.4.2).
    explains_wait = follows_raft and not moment.staging.is_lesson
    tells_fate = explains_wait and not _is_outcome_secret(state)
    has_rival = committed < min(log.last_index, moment.committed.last_index)
    if tells_fate and has_rival and guarantees_hold(moment):
        lost = f"{sign}{committed + 1}"
        yield CountPart(f"its {lost} can never be committed", f"its #{committed + 1} can't commit")
        yield f"a different {lost} already is"
        return
    has_terms, has_count = "terms" in state.details, not (None in count.missing and follows_raft)
    at_risk = overwritable_index(moment, server) if tells_fate and has_terms else 0
    if at_risk:  # This entry looks committed, so the warning comes before the count.
        yield CountPart(
            f"{sign}{at_risk} is from an earlier term and can still be overwritten",
            f"#{at_risk} (earlier term) can be overwritten",
            f"#{at_risk} can be overwritten",
        )
    if has_count and (words := _copies_words(state, server, count)):
        yield words
    if has_count and server.id not in count.voters:
        yield f"{moment.naming.name(server.id)} doesn't count"
    old = count.number - 1 if has_count else log.last_index
    if explains_wait and not at_risk and old > max(committed, server.commit_index):
        newer = f"an entry from term {server.current_term}" if has_terms else "a newer entry"
        newer = f"{sign}{count.number}" if has_count else newer
        why = " (earlier term)" if has_terms else ""
        waiting = f"{sign}{old}{why} is waiting for {newer}"
        yield NotePart(waiting, f"#{old}{why} is waiting", f"#{old} is waiting")


def _copies_words(state: StageState, leader: Server, count: QuorumCount) -> str:
    """Say which copies of an entry a leader has counted, and how many more it needs if it can get them."""
    # The entry of an old leader must not be mistaken for the committed entry.
    owner = "its " if count.number <= state.moment.committed.last_index else ""
    entry = subject = f"{owner}#{count.number}"
    copies, names = counted(len(count.agreed), "copy"), _names(state, count.agreed)
    whole = f"{entry} acknowledged by {names}" if names else f"{entry} not acknowledged yet"
    if state.has_brief_notes:
        # The class can see copies of which the leader does not know.
        subject = f"{owner}entry {count.number}"
        whole = f"counted {copies} of {subject}"
    if _tells_need(state, count) and is_superseded(state, leader):
        return CountPart(whole, f"{copies} of {entry}")
    if _is_on_ring(state, leader, count):
        return _need(count, "acknowledgment", subject) if _tells_need(state, count) else ""
    return _with_need(state, count, whole, f"{copies} of {entry}", title=entry)


def _is_outcome_secret(state: StageState) -> bool:
    secrecy = state.moment.secrecy
    return (
        secrecy.hides_conclusions or secrecy.hides_reasoning or state.moment.staging.withholds_rule
    )


def _is_rule_unknown(state: StageState, count: QuorumCount) -> bool:
    return hides_rules(state.moment) or has_own_rule(state.moment, count.what)


def _tells_need(state: StageState, count: QuorumCount) -> bool:
    """Return whether a server waits for nothing but a number of others, and this number is no secret."""
    if _is_outcome_secret(state) or _is_rule_unknown(state, count):
        return False
    is_about_number = count.is_plain or not count.is_changed
    return is_about_number and None not in count.missing and not count.is_reached


def _transfer_words(state: StageState, leader: Server) -> Iterator[str]:
    if transfer := leader.as_leader.tasks.transfer:
        target = state.moment.naming.name(transfer.target)
        goal = "start an election" if transfer.is_asked else f"acknowledge #{leader.log.last_index}"
        yield NotePart(
            f"leadership transfer: waiting for {target} to {goal}", f"transferring to {target}"
        )


def lagging_learners(state: StageState, leader: Server) -> list[int]:
    """Return the joining servers that lack entries for which a leader waits. Other roles have none."""
    role, hosts = leader.role, state.cluster.hosts
    if not (isinstance(role, Leader) and (change := role.tasks.change)):
        return []
    # A new leader has no confirmation yet, even from a learner whose card shows a longer log.
    return [
        server
        for server in state.backdrop.around.cluster.configuration_of(leader).joining
        if server in hosts and role.match_index.get(server, 0) < change.until
        if shown_log(hosts[server]).last_common_index(leader.log) < change.until
    ]


def skipped_followers(state: StageState, leader: Server) -> list[int]:
    """Return the followers that get no newer entries, because a request or its response was lost.

    On the whiteboard, the user sends the entries. In lessons and on slides, the author explains.
    """
    if state.is_whiteboard or state.backdrop.is_quiet or state.has_brief_notes:
        return []
    role = leader.as_leader
    return [
        follower
        for follower, window in role.flow.items()
        if window.in_flight and window.in_flight[-1] < role.batched
        if not _is_delay_visible(state, leader.id, follower, window.in_flight[0])
    ]


def _is_delay_visible(state: StageState, leader: int, follower: int, index: int) -> bool:
    """Return whether a fault, a disk or a message shows why a follower has not confirmed an index."""
    host, backdrop = state.cluster.hosts.get(follower), state.backdrop
    if host is None or not host.is_up or host.disk.writes:
        return True
    links = (leader, follower), (follower, leader)
    for flight in state.cluster.flights.values():
        if (flight.source, flight.target) in links:
            match flight.message:
                case AppendEntriesRequest(entries=entries) if entries:
                    return True
                case AppendEntriesResponse() as it if not it.success or it.match_index >= index:
                    return True
    is_apart = any((leader in group) != (follower in group) for group in backdrop.groups)
    return is_apart or any(link in backdrop.network.cuts for link in links)


def _follower_words(state: StageState, leader: Server) -> Iterator[str]:
    """Yield the learners that must catch up, and the followers that receive a snapshot."""
    role = leader.as_leader
    if names := _names(state, lagging_learners(state, leader)):
        yield NotePart(f"waiting for {names} to catch up", f"waiting for {names}")
    if names := _names(state, [server for server, window in role.flow.items() if window.transfer]):
        yield NotePart(f"waiting for {names} to acknowledge the snapshot", f"waiting for {names}")


def _is_on_ring(state: StageState, server: Server, count: QuorumCount) -> bool:
    """Return whether an open count needs no names: the tally has them, or no other server has agreed yet."""
    label = state.named_tallies.get(server.id)
    if label is None or count.is_reached or not count.is_plain:
        return False
    return label == label_of(count) or count.agreed in ((), (server.id,))


def _need(count: QuorumCount, noun: str, subject: str = "") -> CountPart:
    """Say how many slots are empty, such as “#7 needs 1 more acknowledgment”."""
    whole = short = _missing_words(count)
    if not count.members.outgoing:
        whole += f" {noun}" if count.missing[0] == 1 else f" {noun}s"
    return CountPart(
        f"{subject} {whole}".strip(), f"{subject} {short}".strip(), short, *_narrow_words(count)
    )


def _missing_words(count: QuorumCount) -> str:
    """Say how many servers a count lacks, such as “needs 1 more” or “needs 1 old and 2 new voters”."""
    more = " more" if count.agreed else ""
    if not count.members.outgoing:
        return f"needs {count.missing[0]}{more}"
    old, new = count.missing
    if old and new:
        return f"needs {old}{more} old and {new}{more} new {'voter' if new == 1 else 'voters'}"
    voter = f"{more} {'old' if old else 'new'} voter".strip()
    return f"needs {counted(old or new or 0, voter)}"


def _narrow_words(count: QuorumCount) -> tuple[str, ...]:
    """Return what a joint count lacks in the few words that fit a narrow card."""
    if not count.members.outgoing:
        return ()
    old, new = count.missing
    return (f"needs {old} old and {new} new" if old and new else _missing_words(count),)


def _with_need(state: StageState, count: QuorumCount, *texts: str, title: str = "") -> NotePart:
    """Add to each wording how many more servers are needed. ``title`` begins the shortest wording."""
    if not _tells_need(state, count):
        return CountPart(*texts)
    need = _missing_words(count)
    return CountPart(
        *[f"{text} · {need}" for text in texts],
        f"{title} {need}" if title else need,
        *_narrow_words(count),
    )


def _names(state: StageState, servers: Sequence[int]) -> str:
    """Return the names of servers, or their number if a lesson hides some of them."""
    if servers and "other_servers" not in state.details and max(servers) > 1:
        return counted(len(servers), "server")
    return " ".join(map(state.moment.naming.name, servers))
