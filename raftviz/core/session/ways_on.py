"""Say what would let a cluster go on that stands still only because of a setting.

Each sentence is read from a trial with the clock, because the servers can have bugs or changed rules.
"""

from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.session.due_timeouts import leader_terms
from raftviz.core.session.leadership import best_candidates, reaches_majority, working_leader
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.possible_moves import next_command
from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.world import World
from raftviz.raft.log import Log
from raftviz.system.word_lists import listed

NEXT_WRITE = "On the next write, {leader} would {results}."
WITH_OPTION = {
    "check_quorum": "With CheckQuorum, the leader would step down and another server would win.",
    "campaign": "If every server could start an election, one of them would win.",
}

_WRITE_TIMEOUTS, _ELECTION_TIMEOUTS = 2, 8
"""The lengths of the trials, in election timeouts."""


@attrs.frozen
class WayOn:
    """The sentence, which can be empty, and the waiting clients that would get their results."""

    sentence: str = ""
    served: tuple[int, ...] = ()


def way_on(moment: Moment) -> WayOn:
    """Return what would go on in a cluster that has come to rest."""
    world = World.aside(moment)
    if moment.secrecy.precedes_raft or moment.secrecy.hides_conclusions:
        return WayOn()
    if leader := working_leader(world):
        server = world.hosts[leader].server
        lacks_no_op = server.log.last_term < server.current_term
        return _next_write(moment, leader) if lacks_no_op else WayOn()
    running = best_candidates(world)
    if any(reaches_majority(world, at) for at in running):
        for option, sentence in WITH_OPTION.items():
            lacking = [at for at in running if not getattr(world.cluster_of(at).options, option)]
            is_relevant = lacking and (option == "campaign" or leader_terms(world))
            changes = [acts.SetOption(option, value=True, server=at) for at in lacking]
            if is_relevant and working_leader(_trial(moment, changes, _ELECTION_TIMEOUTS)):
                return WayOn(sentence)
    return WayOn()


def _trial(moment: Moment, actions: Sequence[acts.Action], timeouts: int) -> World:
    world = World.aside(moment)
    if world.network.is_whiteboard:
        perform(world, acts.Whiteboard(is_on=False))
    for action in actions:
        perform(world, action)
    settings = (settings_of(world.settings, world.network, server) for server in world.hosts)
    world.run_until(world.time_us + timeouts * max(own.election_timeout_us[1] for own in settings))
    return world


def _next_write(moment: Moment, leader: int) -> WayOn:
    """Return what the first entry of a leader's own term would do for the earlier entries and requests."""
    state, naming = moment.state, moment.naming
    command = next_command(state, moment.history.settings.options.machine)
    write = with_own_client(acts.Request(command, leader, waits=True), moment)
    trial = _trial(moment, [write], _WRITE_TIMEOUTS)
    old, new = state.hosts[leader].server, trial.hosts[leader].server
    if new.current_term != old.current_term:
        return WayOn()
    results = []
    if old.commit_index < (last := old.log.last_index) <= new.last_applied:
        verb = "apply" if moment.committed.last_index_in(old.log) == last else "commit"
        results.append(f"{verb} {_entries(old.commit_index + 1, last)}")
    served = tuple(
        address
        for address, client in state.clients.items()
        if client.operation and trial.clients[address].answered > client.answered
    )
    if served:
        results.append(f"answer {listed(map(naming.name, served))}")
    stale = {
        server: indexes
        for server, host in state.hosts.items()
        if (indexes := tuple(_replaced(host.server.log, trial.hosts[server].server.log)))
    }
    if stale:
        indexes, *others = {*stale.values()}
        entries = "the stale entries" if others else _entries(indexes[0], indexes[-1])
        results.append(f"replace {entries} on {listed(map(naming.name, stale))}")
    if not results:
        return WayOn()
    return WayOn(NEXT_WRITE.format(leader=naming.name(leader), results=listed(results)), served)


def _replaced(old: Log, new: Log) -> Iterator[int]:
    """Yield the indexes of the entries that a log has lost, other than to a snapshot."""
    for entry in old:
        if entry.index >= new.snapshot_index and new.term_at(entry.index) != entry.term:
            yield entry.index


def _entries(first: int, last: int) -> str:
    return f"entry {last}" if first == last else f"entries {first}–{last}"
