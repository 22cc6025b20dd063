"""Find out whether a run stands still without a win, after the student's last allowed move.

With the clock, events never end: leaders send heartbeats, and a minority holds one election after another.
So a run stands still if nothing else changes, although each timer, message and client has had its turn.
"""

import ast
from collections.abc import Generator, Iterator, Sequence
from contextlib import suppress

from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.sim.actions.possible_moves import possible_moves
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.partition import separate_groups
from raftviz.core.sim.members import members_of
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.quorum import is_quorum
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.requirements import parts_of, requirement_of
from raftviz.teaching.lessons.running.trials import MAX_EVENTS, WAITING_US, StepTrial
from raftviz.teaching.puzzles.move_count import count_moves

_MOST_EVENTS, _MOST_POSITIONS = 4 * MAX_EVENTS, 200
"""Beyond these limits, the result is unknown, so the task stays open."""


def standing_still(
    trial: StepTrial, conditions: Sequence[Condition]
) -> Generator[None, None, int | None]:
    """Return after how many events the run stands still. Return None after a win, or if this is unknown."""
    world = trial.world
    count, state = len(world.branch), _lasting_state(world)
    last = count + _MOST_EVENTS
    while True:
        before, end_us = (count, *_read_values(conditions, world)), _end_of_turns_us(world)
        while world.next_us() <= end_us:
            yield from trial.reaching(len(world.branch) + 1)
            if not trial.open or len(world.branch) > last:
                return None
            if (now := _lasting_state(world)) != state:
                count, state = len(world.branch), now
        if before == (count, *_read_values(conditions, world)):
            # Random losses can begin an election at any time.
            links = world.network.quality, *world.network.links.values()
            return None if any(0 < link.loss < 1 for link in links) else count


def _lasting_state(world: World) -> list[object]:
    """Return the leaders, logs and responses, and the terms of the servers that can elect a leader."""
    hosts = world.hosts
    members = members_of(hosts.values(), world.settings.cluster.configuration).configuration
    running = {server for server, host in hosts.items() if host.is_up}
    state: list[object] = [client.answered for client in world.clients.values()]
    for group in separate_groups(tuple(hosts), world.network) or [frozenset(hosts)]:
        can_elect = is_quorum(running & group, members)
        for member in sorted(group):
            server = hosts[member].server
            term = server.current_term if can_elect else None
            state.append((term, server.leader_id, server.log, server.commit_index))
    return state


def _end_of_turns_us(world: World) -> int:
    """Return a time by which all pending events have happened, and each client has asked each server."""
    settings, pending = world.settings, [flight.due_us for flight in world.flights.values()]
    for host in world.hosts.values():
        pending += [host.timer_us, *(write.done_us for write in host.disk.writes)]
        pending += [waiting.due_us for waiting in host.applies]
    pause_us = max(WAITING_US, settings.requests_us, 2 * settings.election_timeout_us[1])
    if any(client.operation for client in world.clients.values()):
        pause_us += len(world.hosts) * settings.client_timeout_us
    return max([world.time_us, *(due for due in pending if due < NEVER)]) + pause_us


def _read_values(conditions: Sequence[Condition], world: World) -> Iterator[object]:
    """Yield the values that the conditions read, because a time or a counter can still reach its goal."""
    for part in (part for condition in conditions for part in parts_of(condition)):
        needed = requirement_of(part)
        if needed.name in ("time", "time_since") and needed.relation in ("<", "<="):
            continue
        for node in ast.walk(part):
            if isinstance(node, ast.Name | ast.Attribute | ast.Call):
                with suppress(ScriptError):  # The name of a function has no value.
                    value = parse_condition(ast.unparse(node), len(world.hosts)).evaluate(world)
                    yield value.id if isinstance(value, Host) else value


def completing_last_move(trial: StepTrial, made: Sequence[Action]) -> Generator[None, None, bool]:
    """Return whether a puzzle may still be won with votes and copies that count as no further move."""
    trials, seen = [trial], list[object]()
    while trials:
        start = trials.pop()
        for move in possible_moves(start.world, start.world.settings.options.machine):
            if count_moves([*made, move]) > count_moves(made):
                continue
            after = start.fork()
            yield from after.playing(NumberedStatement(ActionStatement(move), 0))
            if not after.open or len(seen) > _MOST_POSITIONS:
                return True
            if (state := _lasting_state(after.world)) not in seen:
                seen.append(state)
                trials.append(after)
            yield
    return False
