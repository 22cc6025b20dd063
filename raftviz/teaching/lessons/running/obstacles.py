"""Say what in the cluster keeps a task open.

The cause is a fact that is true now and in the future in which the task fails, but not in the future in which it
succeeds. So a fault that belongs to the lesson is never named as the cause.
"""

import ast
from collections.abc import Iterable, Iterator, Sequence

from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.host import Status
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.links.partition import separate_groups
from raftviz.core.sim.members import members_of
from raftviz.core.sim.state_view import StateView
from raftviz.raft.addresses import name
from raftviz.raft.quorum import is_quorum
from raftviz.teaching.lessons.model.requirements import Requirement, parts_of, requirement_of


def why_open(condition: Condition, now: StateView, failed: StateView, solved: StateView) -> str:
    """Return a sentence about what keeps a condition false in ``failed``, or "" if this is unknown."""
    parts = [part for part in parts_of(condition) if not holds(part, failed)]
    unmet = [requirement_of(node) for part in parts for node in ast.walk(part)]
    causes = {*_facts(now, unmet)} - {*_facts(solved, unmet)}
    return next((fact for fact in _facts(failed, unmet) if fact in causes), "")


def holds(part: ast.expr, scene: StateView) -> bool:
    """Return whether a part of a condition is true."""
    return parse_condition(ast.unparse(part), len(scene.hosts)).holds(scene)


def _needs_election(unmet: Requirement) -> bool:
    match unmet:
        case (
            Requirement("leaders", (), "==" | ">" | ">=")
            | Requirement("leader", (), "==" | "!=")
            | Requirement("term", ("leader",))
            | Requirement("has", ("leader", _), "false")
            | Requirement("role", _, "==", "leader")
        ):
            return True
    return False


def _facts(scene: StateView, unmet: Sequence[Requirement]) -> Iterator[str]:
    """Yield what can keep these parts of a condition false, the most probable cause first."""
    hosts, leader = scene.hosts, leader_of(scene.hosts)
    members = members_of(hosts.values(), scene.settings.cluster.configuration).configuration
    running = {server for server, host in hosts.items() if host.is_up}
    groups = [running & group for group in separate_groups(tuple(hosts), scene.network)] or [
        running
    ]
    names = {requirement.name for requirement in unmet}
    yield from _faults(scene, (server for server in hosts if f"S{server}" in names))
    if not is_quorum(running, members):
        yield "There aren't enough servers running to form a majority."
    elif not any(is_quorum(group, members) for group in groups):
        yield "No group of running servers is big enough to be a majority."
    elif leader and not any(leader.id in group and is_quorum(group, members) for group in groups):
        yield f"The leader, {name(leader.id)}, can't reach a majority."
    elif leader and any(map(_needs_election, unmet)):
        yield f"The leader, {name(leader.id)}, can still reach a majority, so no other server gets elected."
    if any(isinstance(flight, HeldFlight) for flight in scene.flights.values()):
        yield "A message is being held."


def _faults(scene: StateView, servers: Iterable[int]) -> Iterator[str]:
    """Yield a sentence for each of these servers that does not run, or that the leader cannot reach."""
    leader = leader_of(scene.hosts)
    for server in sorted(servers):
        status = scene.hosts[server].status
        if status is not Status.UP:
            yield f"{name(server)} {'is paused' if status is Status.PAUSED else 'has crashed'}."
        elif leader and leader.id != server and scene.network.is_cut(leader.id, server):
            yield f"{name(leader.id)} can't reach {name(server)}."
