"""Say why no moves finish a task: with a proof, or else with a fact that stands in the way.

Like ``core.analysis``, the proofs about entries assume that disks keep their data.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from raftviz.core.analysis.answers import check_assumptions, fate_at
from raftviz.core.analysis.clusters import NoPositionError, position_at
from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.sim.actions.types import BY_WORD, Copy, Request
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.teaching.lessons.running.obstacles import false_parts, parts_of
from raftviz.teaching.lessons.running.trials import Plan, action_of

_LEADER_LACKS = re.compile(r"not has\(leader, '([^']+)'\)")
_ALL_LACK = re.compile(r"copies\('([^']+)'\) (?:== 0|< 1)")
_SOME_LACK = re.compile(r"not has\(\w+, '([^']+)'\)|copies\('([^']+)'\) (?:== 0|<)")
_NEEDS_ENTRY = re.compile(r"(?:committed\(|has\(\w+, )'([^']+)'\)")
_FORBIDS = re.compile(r"did\('?(\w+)'?\) == 0")
_LIMITS_TERM = re.compile(r"S(\d+)\.(?:current_)?term (?:==|<=) (\d+)")


def why_impossible(condition: Condition, world: World) -> str:
    """Return a clause that says why the condition can never hold, or "" if this is not proven."""
    parts = parts_of(condition)
    for part in parts:
        found = _LEADER_LACKS.fullmatch(part) if "any_leader" in parts else None
        if (found := found or _ALL_LACK.fullmatch(part)) and _only_holders_lead(found[1], world):
            return f"no server without {found[1]} can win any more"
    for part in false_parts(condition, world):
        if (found := _LIMITS_TERM.fullmatch(part)) and not world.network.breaks_rules:
            term = world.hosts[int(found[1])].disk.durable.current_term
            if term > int(found[2]):
                return f"{name(int(found[1]))} is in term {term}, and terms never decrease"
    return forbidden_action(condition, world)


def forbidden_action(condition: Condition, world: World) -> str:
    """If the student has done what the condition forbids, return a clause that says so, or else ""."""
    for part in false_parts(condition, world):
        if (found := _FORBIDS.fullmatch(part)) and found[1] in BY_WORD:
            return f"you may not {BY_WORD[found[1]].activity} in this task"
    return ""


def new_obstacle(
    conditions: Sequence[Condition], solution: Plan, before: World, after: World
) -> str:
    """Return a sentence about what a move has spoiled, or "". What was true before it cannot be the cause."""
    parts = [part for condition in conditions for part in parts_of(condition)]
    alternatives = (alternative for part in parts for alternative in part.split(" or "))
    possible = [part for part in alternatives if not any(_entry_obstacles([part], before))]
    return (
        next(_entry_obstacles(possible, after), "")
        or _deleted_entry(before.hosts, after.hosts)
        or _lost_leader(solution, before.hosts, after.hosts)
    )


def _entry_obstacles(parts: Sequence[str], world: World) -> Iterator[str]:
    """Yield a sentence for each entry of a condition that has too many copies or none."""
    for part in parts:
        if found := _SOME_LACK.match(part):
            command = found[1] or found[2]
            if _only_holders_lead(command, world):
                yield f"No server without {command} can win any more."
            if holders_of(command, world.hosts) == world.hosts.keys():
                yield f"Every server has {command} now."
        elif (found := _NEEDS_ENTRY.fullmatch(part)) and not holders_of(found[1], world.hosts):
            yield f"No server has {found[1]}."


def _deleted_entry(before: Mapping[int, Host], now: Mapping[int, Host]) -> str:
    """If a server has deleted a conflicting entry, return a sentence about it, or else ""."""
    for server, host in now.items():
        terms = {entry.index: entry.term for entry in host.server.log}
        for entry in before[server].server.log:
            if terms.get(entry.index, entry.term) != entry.term:
                return f"{name(server)} has already replaced its entry {entry.index}."
    return ""


def _lost_leader(solution: Plan, before: Mapping[int, Host], now: Mapping[int, Host]) -> str:
    """If the solution uses a leader that has lost this role, return a sentence about it, or else ""."""
    moves = map(action_of, solution)
    used = {move.targets[0] for move in moves if isinstance(move, Copy | Request) and move.targets}
    for server, host in now.items():
        if server in used and before[server].server.leader_id == server != host.server.leader_id:
            return f"{name(server)} no longer acts as a leader."
    return ""


def holders_of(command: str, hosts: Mapping[int, Host]) -> set[int]:
    """Return the servers whose logs have an entry with this command."""
    return {
        server
        for server, host in hosts.items()
        if any(entry.text == command for entry in host.server.log)
    }


def _only_holders_lead(command: str, world: World) -> bool:
    """Return whether it is proven that all current and future leaders have this command."""
    moment = Moment(world.history, *world.place, world.time_us)
    logs = (host.server.log for host in world.hosts.values())
    entries = {(entry.index, entry.term) for log in logs for entry in log if entry.text == command}
    try:
        check_assumptions(moment)
        position, around = position_at(moment)
        fates = [fate_at(moment, *entry) for entry in entries]
    except NoPositionError:
        return False
    is_safe = any(fate and fate.word == "safe" for fate in fates)
    return is_safe and position.leaders | around.late_winners <= holders_of(command, world.hosts)
