"""A card's facts: the line below its log that says what stays true for a while.

For example, a leader's facts can be “commitIndex 3” and “has a lease”. The line below them is in ``notes``.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache

from raftviz.core.explain.findings.relevance import agreeing_servers, are_members_settled
from raftviz.core.sim.details import PAPER_DETAILS
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.members import has_lease
from raftviz.core.sim.moment_counts import saved_part
from raftviz.raft.server import Leader
from raftviz.ui.stage.model.cards.notes import Lines, wordings
from raftviz.ui.stage.model.cards.used_lists import used_list
from raftviz.ui.stage.model.cards.waits import NotePart
from raftviz.ui.stage.model.detail_words import has_unrecorded_members
from raftviz.ui.stage.model.state import StageState

DAMAGED_DISK = "disk is damaged"

_DISK_DETAILS = frozenset({"disks", "voted_for"})


class CommitFact(str):
    """The commit index among the paper's words. It begins its line on every card."""

    __slots__ = ()


def facts_of(state: StageState, host: Host, commit_index: int | None = None) -> Lines:
    """Return the facts about a server, the most important first. A hidden commit index is None."""
    around, facts = state.backdrop.around, list[str]()
    if state.moment.secrecy.names_commit_indexes:
        if host.is_up and "commit_index" not in host.unknown:
            facts.append(CommitFact(f"commitIndex {host.server.commit_index}"))
    elif commit_index is not None and host.is_up and _shows_commit_index(state):
        facts.append(f"commitIndex {commit_index}")
    if state.moment.secrecy.hides_cluster:
        return tuple(facts)
    if host.disk.bad_bits:
        facts.append(DAMAGED_DISK)
    if host.id in cards_with_members(state):
        facts.append(used_list(state, host))
    if stored_vote := _stored_vote(state, host):
        facts.append(stored_vote)
    if has_lease(host, around.options[host.id]):
        facts.append("has a lease")
    return (*facts, *around.badges[host.id])


def _shows_commit_index(state: StageState) -> bool:
    is_shown = state.details >= {"memory", "commit_index"} or state.details >= PAPER_DETAILS
    return is_shown or state.kept.has(("commit_index",))


def _stored_vote(state: StageState, host: Host) -> str:
    """Return the term and vote on disk if they differ from those in memory, or an empty text."""
    details = state.backdrop.around.details
    is_wanted = details >= _DISK_DETAILS and "memory" not in details
    if not is_wanted or "durable" in host.unknown:
        return ""
    stored, server = saved_part(state.moment, host.id, host.disk.durable), host.server
    if stored.current_term == server.current_term and stored.voted_for == server.voted_for:
        return ""
    name = state.moment.naming.name
    vote = f"voted for {name(stored.voted_for)}" if stored.voted_for else "no vote"
    return f"on disk: term {stored.current_term}, {vote}"


def fact_wordings(facts: Lines) -> Iterator[Lines]:
    """Yield the ``wordings`` of facts. Before a fact that can be shortened is dropped, shorten them all."""
    shortenable = [fact for fact in facts[1:] if isinstance(fact, NotePart)]
    for parts in wordings(facts):
        yield parts
        if shortenable and parts == (facts[0], *shortenable):
            yield tuple(_shortest(fact) for fact in (facts[0], *shortenable))


def _shortest(fact: str) -> str:
    return fact.shorter[-1] if isinstance(fact, NotePart) else fact


@lru_cache(maxsize=1)  # Each card of a frame asks.
def cards_with_members(state: StageState) -> frozenset[int]:
    """Return the servers whose cards list the members. A list they all agree on appears only once."""
    hosts, secrecy = state.cluster.hosts, state.moment.secrecy
    if not _have_members_changed(hosts.values()):
        return frozenset()
    # After a membership change, any question about a majority needs every list.
    if secrecy.hides_conclusions or state.harm.servers or state.kept.has(("members",)):
        return frozenset(hosts)
    initial = state.backdrop.around.cluster.configuration
    if are_members_settled(state.moment, hosts, initial):
        return frozenset()
    agreeing = [
        host for host in agreeing_servers(hosts, initial) if not has_unrecorded_members(host)
    ]
    # The first one keeps the list: a running server, and the leader if possible.
    agreeing.sort(key=lambda host: (not host.is_up, type(host.server.role) is not Leader))
    return frozenset(hosts) - {host.id for host in agreeing[1:]}


def uses_facts(state: StageState) -> bool:
    """Return whether the cards reserve a line for facts throughout a run, so their height doesn't jump."""
    moment, around = state.moment, state.backdrop.around
    if "indexes" in state.details or _shows_commit_index(state):
        return True
    if moment.secrecy.hides_cluster:
        return False
    if state.details >= _DISK_DETAILS or around.cluster.options.reads in ("index", "lease"):
        return True
    history, branch, end = moment.history, moment.branch, moment.known_count
    has_non_voters = len(around.cluster.configuration.voters) < len(history.servers_at(branch, end))
    if has_non_voters or branch.has_act(_brings_facts, end):
        return True
    hosts_at_end = (history.host_at(branch, server, end) for server in state.cluster.hosts)
    return _have_members_changed(hosts_at_end)


def _brings_facts(action: Record) -> bool:
    after = action.after
    if isinstance(after, Host):
        return bool(after.disk.bad_bits or after.server.log.configurations)
    return isinstance(after, Network) and bool(after.overrides)


def _have_members_changed(hosts: Iterable[Host]) -> bool:
    return any(shown_log(host).configurations for host in hosts)
