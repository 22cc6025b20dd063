"""The names with which a condition asks about the whole cluster, such as ``leader``."""

from collections.abc import Callable
from weakref import WeakKeyDictionary

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.client_operations import ResponseReader
from raftviz.core.properties.former_lost_tickets import FormerView, was_ticket_lost
from raftviz.core.properties.lost_tickets import is_ticket_lost
from raftviz.core.properties.properties import PROPERTIES
from raftviz.core.scenario.raft_facts import UnknownAnswerError
from raftviz.core.scenario.value_types import (
    NUMBER,
    SERVER,
    SWITCH,
    ValueType,
)
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.branch_statistics import BranchStatisticsCache
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.members import members_of
from raftviz.core.sim.split_vote import split_votes
from raftviz.core.sim.state_view import Evaluate, StateView, Value
from raftviz.core.sim.units import in_ms
from raftviz.raft.quorum import Configuration, majority
from raftviz.raft.server import Candidate, Follower, Leader


def _leaders(scene: StateView) -> list[Host]:
    return [h for h in scene.hosts.values() if h.is_up and isinstance(h.server.role, Leader)]


def current_members(scene: StateView) -> Configuration:
    """Return the configuration of the cluster."""
    initial = scene.settings.cluster.configuration
    return members_of(scene.hosts.values(), initial).configuration


def _count_role(role: type) -> Evaluate:
    return lambda scene: sum(
        host.is_up and isinstance(host.server.role, role) and "role" not in host.unknown
        for host in scene.hosts.values()
    )


def votes_of(_: StateView, host: Host | None) -> int:
    """Return the number of votes of a candidate, or 0 for any other server."""
    role = host.server.role if host else None
    return len(role.tally) if isinstance(role, Candidate) else 0


def _following(scene: StateView) -> int:
    leader = leader_of(scene.hosts)
    return sum(
        host.is_up
        and isinstance(host.server.role, Follower)
        and leader is not None
        and host.server.role.leader_id == leader.id
        and host.server.current_term == leader.server.current_term
        for host in scene.hosts.values()
    )


def _logs_agree(cache: BranchStatisticsCache, scene: StateView) -> bool:
    """Return whether all running members have the same log, and have committed all its entries.

    Entries that a snapshot has replaced count as equal. If the log of a member is unknown, return
    False.
    """
    hosts = [scene.hosts[member] for member in current_members(scene).members]
    if any(host.unknown & {"log", "entries", "commit_index"} for host in hosts):
        return False
    up = [host for host in hosts if host.is_up]
    if any(host.server.commit_index != host.server.log.last_index for host in up):
        return False
    # Compare all other logs with the log that has the smallest snapshot, because this log contains
    # the most entries.
    fullest = min(up, key=lambda host: host.server.log.snapshot_index, default=None)
    return fullest is None or all(cache.logs(scene).are_equal(host, fullest) for host in up)


_RESPONSE_READERS = WeakKeyDictionary[BranchStatisticsCache, ResponseReader]()
"""The reader that belongs to each cache. The cache cannot store it, because ``sim`` does not import ``checks``."""


def _is_linearizable(cache: BranchStatisticsCache, scene: StateView) -> bool:
    """Return False if the check finds a response that no order of the operations explains.

    Unlike ``violated``, this also works in the temporary branch that answers a question.
    Raises UnknownAnswerError if the check gave up.
    """
    branch, count = scene.place
    reader = _RESPONSE_READERS.get(cache)
    if reader is None or reader.branch is not branch:
        reader = _RESPONSE_READERS[cache] = ResponseReader(scene.history, branch, reader)
    is_violated = reader.is_violated(count)
    if not is_violated and reader.has_given_up(count):
        raise UnknownAnswerError("too many operations overlap to tell whether they're linearizable")
    return not is_violated


def _is_ticket_lost(scene: StateView) -> bool:
    checker, (branch, count) = scene.watcher, scene.place
    violations = checker.violations_at(branch, count) if isinstance(checker, Checker) else []
    is_lost = was_ticket_lost if isinstance(scene, FormerView) else is_ticket_lost
    return is_lost(Moment(scene.history, branch, count, scene.time_us), violations)


def is_violated(scene: StateView, name: Value) -> Value:
    """Return whether a property is violated. Return None if the properties are not checked."""
    checker, (branch, count) = scene.watcher, scene.place
    if not isinstance(checker, Checker):
        return None
    return checker.is_violated(str(name), branch, scene.since, count)


@attrs.frozen
class Name:
    """A name that conditions can use, such as ``leader``, with the type of its value and a description.

    If ``needs_cache`` is True, the first parameter of ``read`` is a ``BranchStatisticsCache``. The
    value can then depend on earlier events.
    """

    read: Callable[..., Value]
    meaning: str
    type: ValueType = NUMBER
    needs_cache: bool = False


NAMES: dict[str, Name] = {
    "leader": Name(
        lambda scene: leader_of(scene.hosts),
        "the current leader (if there's more than one, the one with the highest term)",
        SERVER,
    ),
    "any_leader": Name(
        lambda scene: bool(_leaders(scene)), "whether any server is a leader", SWITCH
    ),
    "leaders": Name(
        lambda scene: len(_leaders(scene)),
        "how many running servers are leaders (during a partition, there can be more than one)",
    ),
    "candidates": Name(_count_role(Candidate), "how many running servers are candidates"),
    "most_votes": Name(
        lambda scene: max((votes_of(scene, host) for host in scene.hosts.values()), default=0),
        "the most votes any candidate has received",
    ),
    "servers": Name(lambda scene: len(scene.hosts), "how many servers are in the cluster"),
    "voters": Name(
        lambda scene: sum(current_members(scene).has_vote(server) for server in scene.hosts),
        "how many servers are voting members",
    ),
    "learners": Name(
        lambda scene: len(current_members(scene).learners),
        "how many servers receive all entries but can't vote yet",
    ),
    "joint_consensus": Name(
        lambda scene: bool(current_members(scene).outgoing),
        "whether decisions currently need both a majority of the old voters and a majority of the new ones",
        SWITCH,
    ),
    "majority": Name(
        lambda scene: majority(len(current_members(scene).voters)),
        "how many voting members it takes to form a majority",
    ),
    "followers": Name(_count_role(Follower), "how many running servers are followers"),
    "following": Name(_following, "how many running followers know who the current leader is"),
    "term": Name(
        lambda scene: max(host.server.current_term for host in scene.hosts.values()),
        "the highest term of any server",
    ),
    "time": Name(lambda scene: in_ms(scene.time_us), "the simulated time in ms"),
    "messages": Name(lambda scene: len(scene.flights), "how many messages are in flight"),
    "partitioned": Name(
        lambda scene: bool(scene.network.groups), "whether the network is partitioned", SWITCH
    ),
    "answered": Name(
        lambda scene: sum(client.answered for client in scene.clients.values()),
        "how many client requests have been answered",
    ),
    "attempts": Name(
        lambda cache, scene: cache.statistics(scene).last_attempts,
        "how many times the last answered request was sent (in a lesson, 0 until the step's first response)",
        needs_cache=True,
    ),
    "waiting": Name(
        lambda scene: sum(client.operation is not None for client in scene.clients.values()),
        "how many client requests are waiting for a response",
    ),
    "logs_agree": Name(
        _logs_agree,
        "whether all running members have identical logs and have committed every entry",
        SWITCH,
        needs_cache=True,
    ),
    "split_votes": Name(
        lambda cache, scene: cache.statistics(scene).count_split_votes(scene),
        "the number of split votes in a row (in a lesson, during this step)",
        needs_cache=True,
    ),
    "vote_is_split": Name(
        lambda scene: bool(split_votes(scene.history, *scene.place)),
        "whether the vote is split right now (unlike split_votes, this assumes crashed or cut-off servers won't vote)",
        SWITCH,
    ),
    "leaderless": Name(
        lambda cache, scene: cache.statistics(scene).leaderless_ms(scene),
        "how long the cluster has been without a leader, in ms (in a lesson, during this step)",
        needs_cache=True,
    ),
    "any_violation": Name(
        lambda scene: any(is_violated(scene, raft_property.name) for raft_property in PROPERTIES),
        "whether any property has been violated (in a lesson, during this step)",
        SWITCH,
    ),
    "linearizable": Name(
        _is_linearizable,
        "whether the responses on this branch pass the linearizability check",
        SWITCH,
        needs_cache=True,
    ),
    "lost_answers": Name(
        lambda cache, scene: len(cache.statistics(scene).lost_commands),
        "how many commands were confirmed to a client but are no longer on any disk",
        needs_cache=True,
    ),
    "ticket_is_lost": Name(
        _is_ticket_lost,
        "whether a ticket is torn, for example because a server deleted its committed booking or a leader in "
        "a later term is missing that booking",
        SWITCH,
    ),
    "connected": Name(
        lambda cache, scene: len(cache.statistics(scene).connected_servers),
        "how many servers have exchanged a message with another server (in a lesson, during this step)",
        needs_cache=True,
    ),
}
"""The names that a condition can use, such as ``leader``. Names of servers, such as ``S1``, are missing."""
