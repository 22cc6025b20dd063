"""Say why a task stays open: which part of its condition stays false, and what in the cluster prevents it.

The cause is a fact that is true in the future in which the task fails, but not in the future in which it
succeeds. So a fault that belongs to the lesson is never named as the cause.
"""

import ast
import re
from collections.abc import Iterable, Iterator

from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.host import Status
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.links.partition import separate_groups
from raftviz.core.sim.members import members_of
from raftviz.core.sim.state_view import StateView
from raftviz.raft.addresses import name
from raftviz.raft.quorum import is_quorum
from raftviz.teaching.lessons.running.explanations import SERVER, numbers_in

_UNMET = (
    (r"leaders (?:==|>=) ([2-9])", "the cluster will not have {} leaders"),
    (r"any_leader|leaders (?:==|>=) 1", "the cluster will have no leader"),
    (r"not any_leader", "the cluster will still have a leader"),
    (r"leader == (S\d+)", "{} will not become the leader"),
    (r"leader != (S\d+)", "{} will stay the leader"),
    (r"leader\.term >.*", "no new leader will be elected"),
    (r"(?P<server>\w+)\.role == '(.+)'", "{} will not become a {}"),
    (r"following (?:==|>=) (\d+)", "the leader will not have {} followers"),
    (r"committed\('(.+)'\)", "{} will not be committed"),
    (r"(?P<server>\w+)\.commit_index >.*", "{} will not commit the entry"),
    (r"has\((?P<server>\w+), '(.+)'\)", "{} will not store {}"),
    (r"not has\((?P<server>\w+), '(.+)'\)", "{} will still have {}"),
    (r"copies\('(.+)'\) >.*", "too few servers will store {}"),
    (
        r"(?P<server>\w+)\.last_log_index (?:==|>).*",
        "{} will not have the entries that the task needs",
    ),
    (r"logs_agree", "the servers will not commit the same log"),
    (r"value\((?P<server>\w+), '(.+)'\) == '(.+)'", "{} will not set {} to {}"),
    (r"waiting == 0|answered >.*", "a client will receive no response"),
    (r"attempts >= 2", "no repeated request will be answered"),
    (r"waiting (?:==|>=) 1", "no client will wait for a response"),
    (r"S\d+\.is_voter|voters == .*", "the members will not change"),
    (r"crashed\((S\d+)\)", "{} has not crashed"),
    (r"up\((S\d+)\)", "{} will not run"),
    (r"time_since\('?request'?\) <.*", "the response will take longer than necessary"),
    (r"requests_with_entries\((S\d+)\) >.*", "too few requests will travel to {} together"),
    (r"did\(.+\) >.*", "an action of the task will have no effect"),
)
"""Parts of conditions as ``ast.unparse`` writes them, and what it means if they stay false."""

_NEEDS_ELECTION = re.compile(r"leaders [=>]|leader [=!]=|leader\.term|not has\(leader|== 'leader'")


def why_open(condition: Condition, failed: StateView, solved: StateView) -> tuple[str, str]:
    """Return a clause about what stays false in ``failed``, and a sentence about the cause, if known."""
    parts = [*false_parts(condition, failed)]
    clause = next(filter(None, map(_clause, parts)), "")
    unmet = " and ".join(parts)
    harmless = {*_facts(solved, unmet)}
    causes = (fact for fact in _facts(failed, unmet) if fact not in harmless)
    return clause, next(causes, "")


def parts_of(condition: Condition) -> list[str]:
    """Return the parts of a condition that ``and`` joins, as ``ast.unparse`` writes them."""
    try:
        tree = ast.parse(condition.text.strip(), mode="eval").body
    except SyntaxError:  # a short form, such as “committed x=1”
        return []
    parts = tree.values if isinstance(tree, ast.BoolOp) and isinstance(tree.op, ast.And) else [tree]
    return [*map(ast.unparse, parts)]


def false_parts(condition: Condition, scene: StateView) -> Iterator[str]:
    """Yield the parts of a condition that are false."""
    for part in parts_of(condition):
        if not parse_condition(part, len(scene.hosts)).holds(scene):
            yield part


def _clause(part: str) -> str:
    for pattern, words in _UNMET:
        if " or " not in part and (found := re.fullmatch(pattern, part)):
            values = list(found.groups())
            if found.groupdict().get("server") == "leader":
                values[0] = "the leader"
            return words.format(*values)
    return ""


def _facts(scene: StateView, unmet: str) -> Iterator[str]:
    """Yield what can keep these parts of a condition false, the most probable cause first."""
    hosts, leader = scene.hosts, leader_of(scene.hosts)
    members = members_of(hosts.values(), scene.settings.cluster.configuration).configuration
    running = {server for server, host in hosts.items() if host.is_up}
    groups = [running & group for group in separate_groups(tuple(hosts), scene.network)] or [
        running
    ]
    named = numbers_in(SERVER, unmet) & hosts.keys()
    yield from _faults(scene, named)
    if not is_quorum(running, members):
        yield "Too few servers run to form a majority."
    elif not any(is_quorum(group, members) for group in groups):
        yield "No group of running servers is a majority."
    elif leader and not any(leader.id in group and is_quorum(group, members) for group in groups):
        yield f"The leader {name(leader.id)} cannot reach a majority."
    elif leader and _NEEDS_ELECTION.search(unmet):
        yield f"The leader {name(leader.id)} reaches a majority, so no other server is elected."
    if any(isinstance(flight, HeldFlight) for flight in scene.flights.values()):
        yield "A message is held."


def _faults(scene: StateView, servers: Iterable[int]) -> Iterator[str]:
    """Yield a sentence for each of these servers that does not run, or that the leader cannot reach."""
    leader = leader_of(scene.hosts)
    for server in sorted(servers):
        status = scene.hosts[server].status
        if status is not Status.UP:
            yield f"{name(server)} {'is paused' if status is Status.PAUSED else 'has crashed'}."
        elif leader and leader.id != server and scene.network.is_cut(leader.id, server):
            yield f"{name(leader.id)} cannot reach {name(server)}."
