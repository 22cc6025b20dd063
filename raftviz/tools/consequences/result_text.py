"""Say what a server could not see when it decided, and how the two continuations end."""

from typing import NamedTuple

from raftviz.core.explain.milestone_text import duration_words
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import US_PER_MS
from raftviz.core.sim.world import World
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import ClientRequest, ClientResponse
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Leader, Server
from raftviz.tools.consequences.delay import GoalDelay
from raftviz.tools.consequences.phrases import entry_words, server_words

_SECOND_US = 1000 * US_PER_MS

_AGREEMENT = "With Raft's answer, all servers execute the same commands."


class Results(NamedTuple):
    """What the server could not see, or an empty text, and the ends with each of the two answers."""

    background: str
    yours: str
    rafts: str


def of_harm(me: int, harm: Violation, start: World, yours: World, rafts: World) -> Results:
    """Return the sentences about a harm. ``start`` is the cluster before the decision."""
    branch = yours.branch
    later, earlier = (
        branch[harm.event].after,
        branch[harm.earlier].after if harm.earlier >= 0 else None,
    )
    unknown = Results("", harm.explanation, "With Raft's answer, this does not happen.")
    if not (isinstance(later, Host) and isinstance(earlier, Host)):
        return unknown
    who, was_before = server_words(me, earlier.id), harm.earlier < len(start.branch)
    if harm.property is ELECTION_SAFETY:
        term = later.server.current_term
        return Results(
            f"{who} has already won the election of term {term}." * was_before,
            f"Term {term} has two leaders: {server_words(me, earlier.id, later.id)}.",
            f"With Raft's answer, term {term} has at most one leader.",
        )
    index = harm.index
    first, second = (
        host.server.log.slice_with_compacted(index, index) for host in (earlier, later)
    )
    if not (first and second):
        return unknown
    (old,), (new,) = first, second
    old_words, new_words = entry_words(old, new), entry_words(new, old)
    background = f"{who} has already committed {old_words} as entry {index}. " * was_before
    holders = _holders(me, start, old, old_words), _holders(me, start, new, new_words)
    background += " ".join(filter(None, holders))
    confirmer = _last_confirmer(yours, old)
    if confirmer and _is_gone(old, later.server, yours):
        promise = f"{server_words(me, confirmer)} had told a client “ok” for {old_words}"
        ending = f"A confirmed command is gone: {promise}, but entry {index} is now {new_words}."
        return Results(background, ending, _fate_by_raft(rafts, old, old_words))
    if earlier.id == later.id or old.text == new.text:
        result = "A committed entry has changed"
    else:
        result = "The servers disagree"
    both = (
        f"{who} executed {old_words}, but {server_words(me, later.id)} later executed {new_words}"
    )
    return Results(background, f"{result}: as entry {index}, {both}.", _AGREEMENT)


def _last_confirmer(world: World, entry: Entry) -> int:
    """Return the last server that has sent “ok” for the command of an entry, or 0.

    Each new leader that executes the entry responds again, and the student has seen the last response.
    """
    command, branch = entry.command, world.branch
    if command is None:
        return 0
    for number in reversed(range(len(branch))):
        for flight in branch[number].flights:
            match flight.message:
                case ClientResponse(serial=command.serial) if flight.target == command.client:
                    return flight.source
                case ClientRequest(command=Command(client=command.client, serial=serial)):
                    if serial < command.serial:
                        return 0  # The client had not sent the command yet.
    return 0


def _is_gone(entry: Entry, server: Server, world: World) -> bool:
    """Return whether a server is the newest leader, and lacks the command of an entry at every index."""
    servers = (host.server for host in world.hosts.values())
    terms = [other.current_term for other in servers if isinstance(other.role, Leader)]
    is_newest = isinstance(server.role, Leader) and server.current_term >= max([entry.term, *terms])
    entries = server.log.slice_with_compacted(1, server.log.last_index)
    return is_newest and all(other.command != entry.command for other in entries)


def _fate_by_raft(world: World, entry: Entry, words: str) -> str:
    if world.branch.committed(len(world.branch)).event_of(entry.index, entry.term) is not None:
        return f"With Raft's answer, {words} stays entry {entry.index}."
    if _last_confirmer(world, entry):
        return _AGREEMENT
    return f"With Raft's answer, no client got “ok” for {words}, so no promise is broken."


def _holders(me: int, world: World, entry: Entry, words: str) -> str:
    logs = {host.id: host.server.log for host in world.hosts.values()}
    holders = [server for server in logs if entry in logs[server].slice(entry.index, entry.index)]
    if not holders or any(log.snapshot_index >= entry.index for log in logs.values()):
        return ""
    only = "only " if len(holders) < len(logs) else ""
    verb = "has" if len(holders) == 1 else "have"
    return f"So far, {only}{server_words(me, *holders)} {verb} {words} as entry {entry.index}."


def of_delay(decision: OpenDecision, delay: GoalDelay, start: World) -> Results:
    """Return the sentences about a delay. ``start`` is the cluster before the decision."""
    me, sender, goal = decision.server.id, decision.flight.source, delay.goal
    away = [
        host.id
        for host in start.hosts.values()
        if not host.is_up or (host.id != sender and start.network.is_cut(host.id, sender))
    ]
    background = ""
    reached, members = start.hosts.keys() - away, start.cluster.configuration_of(decision.server)
    is_needed = is_quorum(reached, members) and not is_quorum(reached - {me}, members)
    if away and goal.needs_majority and is_needed:
        background = f"{server_words(me, *away)} cannot be reached, so the majority depends on you."
    late, soon = _duration(delay.yours_us), delay.rafts.world.time_us - start.time_us
    instead = f" instead of {_duration(soon)}" * bool(soon)
    if delay.is_missed:
        with_yours = f"Even after {late}, {goal.missed}."
    else:
        with_yours = f"It takes {late}{instead} until {goal.words}."
    when = f"after {_duration(soon)}" if soon else "without any delay"
    return Results(background, with_yours, f"With Raft's answer, {goal.words} {when}.")


def of_stale_leaders(me: int, world: World) -> str:
    """If a correct run ends with several leaders, return why this is safe, after a space."""
    running = (host.server for host in world.hosts.values() if host.is_up)
    leaders = sorted(
        (server.current_term, server.id) for server in running if isinstance(server.role, Leader)
    )
    if len(leaders) < 2:
        return ""
    term, stale = leaders[0]
    accepting = {host.id for host in world.hosts.values() if host.server.current_term <= term}
    if is_quorum(accepting, world.cluster.configuration_of(world.hosts[stale].server)):
        return ""
    who = server_words(me, stale)
    return f" {who} still leads term {term}. This is safe, because a majority now rejects this old term."


def _duration(duration_us: int) -> str:
    if duration_us < _SECOND_US:
        return duration_words(duration_us)
    return f"{duration_us / _SECOND_US:.1f} seconds"
