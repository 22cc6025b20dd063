"""Choose clusters and action sequences that lead to the situations that matter for the goal of a search.

If the goal is a bug in an extension of Raft, such as leases, the run must use this extension. The other
random runs use none of the extensions, because most bugs need none of them.

If the user wrote a rule, the typical mistakes have an effect only in a few situations, for example if two
servers store different entries, or if an old request arrives late. With sequences that lead to these
situations, a search finds a violation in a few seconds. Other searches do not use them.
"""

from collections.abc import Mapping
from typing import Any

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.server import Leader
from raftviz.raft.variants import variant_named
from raftviz.tools.search.random.action_sequences import Make, Move, random_command
from raftviz.tools.search.random.random_user import RandomSource, random_members
from raftviz.tools.search.run_plan import SearchGoal


@attrs.frozen
class ExtensionRun:
    """What a run needs to test an extension of Raft: options of the cluster, and action sequences.

    Some extensions depend on timeouts. Then ``needs_timeouts`` is True, and the timers have their
    usual speed.
    """

    moves: tuple[Make, ...]
    options: Mapping[str, Any]
    needs_timeouts: bool = False


def _change_members(rng: RandomSource, world: World) -> Move:
    return (random_members(rng, world),)


def _remove_isolated_leader(rng: RandomSource, world: World) -> Move:
    """Isolate a leader, and make it change the members of the cluster. Often, then crash and restart it."""
    leader = leader_of(world.hosts)
    if leader is None or len(world.hosts) < 2:
        return ()
    alone = acts.Partition(((leader.id,),))
    writes_us = 2 * world.settings.disk_us[1] + ms(1)
    back = (acts.Crash(leader.id), acts.Restart(leader.id)) if rng.happens(70) else ()
    return alone, random_members(rng, world), writes_us, *back


def _transfer(rng: RandomSource, world: World) -> Move:
    return (acts.TransferLeadership(rng.one_of(tuple(world.hosts))),)


def _read(rng: RandomSource, world: World) -> Move:
    """Send a read to a leader, which may be an old leader in a partition."""
    leaders = [host.id for host in world.hosts.values() if isinstance(host.server.role, Leader)]
    return (acts.Request("get x", rng.one_of(leaders)),) if leaders else ()


def _read_after_failed_command(_: RandomSource, world: World) -> Move:
    """Let the leader commit a command that it fails to apply. Then send a read to the leader."""
    leader = leader_of(world.hosts)
    if leader is None:
        return ()
    write, read = acts.Request("x=1", leader.id, 1), acts.Request("get x", leader.id, 2)
    return acts.FailApply(leader.id), write, 2 * _round_us(world), read, 2 * _round_us(world)


def _repeat_request(_: RandomSource, world: World) -> Move:
    """Let a client send a request to the leader, and send it again before the response arrives."""
    leader = leader_of(world.hosts)
    return () if leader is None else (acts.Request("x=1", leader.id, 1), acts.Wake(1))


def _deliver_late_copies(_: RandomSource, world: World) -> Move:
    """Let a client register and send a command. Later, copies of these two requests arrive.

    Then send another command. Its result shows how many times the first command was executed.
    """
    leader = leader_of(world.hosts)
    if leader is None:
        return ()
    first = acts.MessageSelector("ClientRequest", -1, leader.id)
    second = attrs.evolve(first, nth=2)
    # Before a client sends its command, it registers and waits for the response. The response
    # arrives after this time at the latest.
    registered_us = 2 * sum(world.settings.latency_us) + 2 * world.settings.disk_us[1]
    copies = (
        acts.Duplicate(first),
        acts.Hold(first),
        registered_us,
        acts.Duplicate(second),
        acts.Hold(first),
        registered_us,
    )
    arrivals = (acts.Release(first), registered_us) * 2
    request, later_request = (acts.Request("+1", leader.id, client) for client in (1, 2))
    return (request, *copies, *arrivals, later_request, 2 * registered_us)


def _crash_while_stepping_down(rng: RandomSource, world: World) -> Move:
    """Crash a new leader after its first write in a higher term. Then start another election in its old term."""
    servers = _followers(rng, world, 0)
    if len(servers) < 3:
        return ()
    (leader, voter, rival, *_), round_us = servers, _round_us(world)
    elected: Move = acts.Partition(((rival,),)), acts.Timeout(leader), round_us
    steps_down = (
        acts.Timeout(voter),
        *(acts.FinishWrite(voter),) * 2,
        acts.Drop(acts.MessageSelector("RequestVote", voter, leader)),
        acts.Timeout(leader),
        acts.Deliver(acts.MessageSelector("AppendEntries", leader, voter)),
        acts.Deliver(acts.MessageSelector("AppendEntriesResponse", voter, leader)),
    )
    crash = acts.FinishWrite(leader), acts.Crash(leader), acts.Restart(leader)
    election = acts.Partition(((voter,),)), acts.Timeout(rival)
    return (*elected, round_us, *steps_down, *crash, *election, 2 * round_us)


def _send_short_snapshot(rng: RandomSource, world: World) -> Move:
    """Let a follower confirm two entries so late that the leader sends it a snapshot of the first one.

    Then the leader crashes, and a server without the second entry starts an election.
    """
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (leader, follower, other, *_), round_us = servers, _round_us(world)
    entries = acts.MessageSelector("AppendEntries", leader, follower)
    response = acts.MessageSelector("AppendEntriesResponse", follower, leader)
    first, second = (
        (
            acts.Request(random_command(rng, world), leader, client),
            acts.Deliver(acts.MessageSelector("ClientRequest", -client, leader)),
            acts.FinishWrite(leader),
            acts.Deliver(entries),
            acts.FinishWrite(follower),
        )
        for client in (1, 2)
    )
    missed = acts.Drop(acts.MessageSelector("AppendEntries", leader, other, nth=2))
    copies = (*first, acts.Drop(response), *second, acts.Hold(response), missed)
    # The leader repeats unconfirmed entries with its second heartbeat.
    snapshot = acts.Compact(leader), acts.Timeout(leader), acts.Drop(entries), acts.Timeout(leader)
    crash = acts.Partition(((other,),)), acts.Deliver(response), acts.Crash(leader)
    election = acts.Heal(), acts.Timeout(other)
    return (round_us, *copies, round_us, *snapshot, *crash, round_us, *election, round_us)


def _miss_deletion(rng: RandomSource, world: World) -> Move:
    """Let a follower miss the deletion of a key, and then receive a snapshot without this key."""
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (leader, follower, *_), wait_us = servers, 2 * _round_us(world)
    heartbeat: Move = acts.Timeout(leader), wait_us
    stored: Move = acts.Request("x=1", leader), wait_us, *heartbeat
    missed: Move = acts.Partition(((follower,),)), acts.Request("del x", leader), wait_us
    return (*stored, *missed, acts.Compact(leader), acts.Heal(), *heartbeat)


def _late_snapshot(rng: RandomSource, world: World) -> Move:
    """Hold a snapshot back until the follower has caught up and committed another entry."""
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (leader, follower, *_), wait_us = servers, 2 * _round_us(world)
    first, second = _requests(rng, world, leader, 2)
    snapshot = acts.MessageSelector("InstallSnapshot", leader, follower)
    missed: Move = acts.Partition(((follower,),)), first, wait_us, acts.Compact(leader)
    held = acts.Timeout(leader), acts.Heal(), acts.Timeout(leader), acts.Hold(snapshot)
    return (*missed, *held, second, *(acts.Timeout(leader), wait_us) * 2, acts.Release(snapshot))


def _conflict_after_commit(rng: RandomSource, world: World) -> Move:
    """Give a follower a conflict directly after an entry that it does not know to be committed.

    Then the leader crashes, and a server without this entry starts an election.
    """
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (leader, follower, other, *_), round_us = servers, _round_us(world)
    first, third = _requests(rng, world, leader, 2)
    without_other = acts.Partition(((other,),))
    committed: Move = without_other, first, 2 * round_us, acts.Timeout(follower), 2 * round_us
    stray: Move = acts.Partition(((follower,),)), *_requests(rng, world, follower), round_us
    # After a restart, the leader does not know of the commit either, so its heartbeats cannot tell it.
    elected_again = (
        acts.Crash(leader),
        acts.Restart(leader),
        acts.Timeout(leader),
        acts.FinishWrite(leader),
        acts.Deliver(acts.MessageSelector("RequestVote", leader, other)),
        acts.FinishWrite(other),
        acts.Deliver(acts.MessageSelector("RequestVoteResponse", other, leader)),
    )
    conflict: Move = without_other, acts.Timeout(leader), round_us, third, 2 * round_us
    election = acts.Crash(leader), acts.Heal(), acts.Timeout(other)
    return (*committed, *stray, *elected_again, *conflict, *election, round_us)


def _late_request_to_deposed_leader(rng: RandomSource, world: World) -> Move:
    """Hold a rival's vote request until CheckQuorum has made the winner of that term step down."""
    servers = _followers(rng, world, 0)
    if len(servers) < 3:
        return ()
    (winner, rival, *others), round_us = servers, _round_us(world)
    # The rival keeps its supporters to itself, and is only one vote short of a majority.
    split = acts.Partition(((rival, *others[: len(servers) // 2 - 1]),))
    late = acts.MessageSelector("RequestVote", rival, winner)
    asked = acts.Timeout(rival), acts.FinishWrite(rival), acts.Hold(late)
    elected: Move = acts.Timeout(winner), round_us, round_us
    heartbeats = (acts.Timeout(winner),) * 2 * world.cluster.timeout_beats
    deposed = acts.Partition(((winner,),)), *heartbeats, acts.Heal()
    return (split, *asked, *elected, *deposed, acts.Release(late), round_us)


def _replace_awaited_entry(rng: RandomSource, world: World) -> Move:
    """Let a client wait on an isolated leader, while a new leader commits another command at that index."""
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (old, new, *_), round_us = servers, _round_us(world)
    awaited = acts.Partition(((old,),)), acts.Request(random_command(rng, world), old, waits=True)
    replaced: Move = acts.Timeout(new), 2 * round_us, *_requests(rng, world, new), 2 * round_us
    return (*awaited, *replaced, acts.Heal(), acts.Timeout(new), 3 * round_us)


_MEMBERS = ExtensionRun((_change_members, _change_members, _remove_isolated_leader), {})
_READS = {"reads": "index"}

_BY_RULE: Mapping[str, ExtensionRun] = {
    "hears_from_leader": ExtensionRun((), {"check_quorum": True}, needs_timeouts=True),
    "keeps_leading": ExtensionRun((), {"check_quorum": True}, needs_timeouts=True),
    "may_take_over": ExtensionRun((_transfer,), {}),
    "may_start_election": _MEMBERS,
    "may_change_members": _MEMBERS,
    "next_configuration": _MEMBERS,
    "has_caught_up": _MEMBERS,
    "read_index": ExtensionRun((_read,), {**_READS, "no_op": False}),
    "read_is_ready": ExtensionRun((_read_after_failed_command,), {**_READS, "machine": "map"}),
    "confirmed_round": ExtensionRun((_read,), _READS),
    "lease_is_valid": ExtensionRun((_read,), {"reads": "lease"}, needs_timeouts=True),
    "execute": ExtensionRun((_repeat_request,), {}),
    "session_id": ExtensionRun((_deliver_late_copies,), {"sessions": 1, "machine": "counter"}),
}
"""How to test each rule of an extension: the options and action sequences of a run, by name of the rule."""

_RARELY_NEEDED: Mapping[str, ExtensionRun] = {
    "first_write": ExtensionRun((_crash_while_stepping_down,), {"no_op": False}),
    "installed_state": ExtensionRun((_miss_deletion,), {"machine": "map"}),
    "kept_at_conflict": ExtensionRun((_conflict_after_commit,), {"no_op": False}),
    "vote_after_lost_quorum": ExtensionRun(
        (_late_request_to_deposed_leader,), {"check_quorum": True, "no_op": False}
    ),
    "answers_pre_vote": ExtensionRun((), {"pre_vote": True}, needs_timeouts=True),
    "answers_by_index": ExtensionRun((_replace_awaited_entry,), {"no_op": False}),
    "needs_snapshot": ExtensionRun((_late_snapshot,), {"chunk": 100_000}),
    "retains_suffix": ExtensionRun(
        (_send_short_snapshot,), {"pipeline": 4, "batch": 1, "chunk": 100_000}
    ),
}
"""The same for rules that matter only in a rare situation. Searches without a bug omit them."""


def extension_run(rng: RandomSource, goal: SearchGoal) -> ExtensionRun | None:
    """Return a test of an extension, if the random run needs one to reach the goal of the search.

    If the search enables a bug in an extension, the run tests this extension. If it enables no bug,
    half of the runs test a random extension.
    """
    rules = (*goal.own_rules, *(variant_named(name).rule for name in goal.variants))
    if not rules:
        return rng.one_of(tuple(_BY_RULE.values())) if rng.happens(50) else None
    runs = {**_BY_RULE, **_RARELY_NEEDED}
    return next((runs[rule] for rule in rules if rule in runs), None)


# Test a rule that the user wrote

OWN_RULE_SERVERS = (3,) * 4 + (4,) * 4 + (5,) * 2 + (2, 1)
"""The possible numbers of servers. Clusters with four servers show mistakes about majorities."""


def _followers(rng: RandomSource, world: World, leader: int) -> list[int]:
    """Return all running servers except the leader, in random order."""
    left = [host.id for host in world.hosts.values() if host.is_up and host.id != leader]
    return [left.pop(rng.between(0, len(left) - 1)) for _ in range(len(left))]


def _leader_first(rng: RandomSource, world: World) -> list[int]:
    """Return the leader and then the followers in random order. Without a leader, return an empty list."""
    leader = leader_of(world.hosts)
    return [] if leader is None else [leader.id, *_followers(rng, world, leader.id)]


def _round_us(world: World) -> int:
    """Return how long a request and its response take at most."""
    return 2 * (world.settings.latency_us[1] + world.settings.disk_us[1]) + ms(1)


def _requests(rng: RandomSource, world: World, leader: int, count: int = 1) -> tuple[Action, ...]:
    return tuple(acts.Request(random_command(rng, world), leader) for _ in range(count))


def _diverging_logs(rng: RandomSource, world: World) -> Move:
    """Let an isolated leader append entries while another server leads.

    The log of the old leader is then longer, but the last entry of the new leader has a higher term. After
    that, the new leader replaces the entries of the old one, the old leader tries to lead again, or both
    servers must elect a leader without the others.
    """
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (old, new, third, *_), round_us = servers, _round_us(world)
    ahead: Move = (
        acts.Partition(((old,),)),
        *_requests(rng, world, old, 3),
        acts.Timeout(new),
        round_us,
    )
    request = _requests(rng, world, new)
    if rng.happens(30):
        return (*ahead, *request, round_us, acts.Heal(), round_us)
    if rng.happens(50):
        # After the first timeout, the old leader only learns of the new term. After the second
        # timeout, it can win an election.
        again: Move = acts.Timeout(old), round_us, acts.Timeout(old), round_us
        return (*ahead, *request, round_us, acts.Partition(((new,),)), *again)
    both: Move = acts.Partition(((old,), (new,))), *request, round_us
    failures = acts.Damage(third), acts.Crash(third), acts.Crash(new), acts.Restart(new)
    return (*ahead, *both, *failures)


def _missing_entry(rng: RandomSource, world: World) -> Move:
    """Start an election on a server that lacks the last entry of the current term."""
    servers = _leader_first(rng, world)
    if len(servers) < 3:
        return ()
    (leader, follower, *_), round_us = servers, _round_us(world)
    first, second = _requests(rng, world, leader, 2)
    isolated = acts.Partition(((follower,),))
    election = acts.Heal(), acts.Timeout(follower)
    return (first, round_us, isolated, second, round_us, *election, round_us)


def _late_request(rng: RandomSource, world: World) -> Move:
    """Deliver a copy of an AppendEntries request after the follower has stored another entry."""
    servers = _leader_first(rng, world)
    if len(servers) < 2:
        return ()
    (leader, follower, *_), round_us = servers, _round_us(world)
    first, second = _requests(rng, world, leader, 2)
    copied = acts.MessageSelector("AppendEntries", leader, follower)
    sent_us = world.settings.latency_us[1] + ms(1)
    copy = acts.Duplicate(copied), acts.Hold(copied)
    return first, sent_us, *copy, round_us, second, 2 * round_us, acts.Release(copied), round_us


def _repeated_repair(rng: RandomSource, world: World) -> Move:
    """Let a follower miss entries. Repeat one of the requests with which the leader sends them later."""
    servers = _leader_first(rng, world)
    if len(servers) < 2:
        return ()
    (leader, follower, *_), round_us = servers, _round_us(world)
    missed: Move = acts.Partition(((follower,),)), *_requests(rng, world, leader, 3), round_us
    heartbeat = acts.Heal(), acts.Timeout(leader), 2 * world.settings.latency_us[1] + ms(1)
    copied = acts.MessageSelector("AppendEntries", leader, follower)
    copy = acts.Duplicate(copied), acts.Hold(copied)
    return (*missed, *heartbeat, *copy, 2 * round_us, acts.Release(copied), round_us)


def _two_halves(rng: RandomSource, world: World) -> Move:
    """Divide the cluster into two halves, and start an election in both."""
    servers = _followers(rng, world, 0)
    half = servers[: len(servers) // 2]
    if len(servers) < 4:
        return ()
    elections = acts.Timeout(servers[0]), acts.Timeout(servers[-1])
    return acts.Partition((tuple(sorted(half)),)), *elections, _round_us(world)


OWN_RULE_SEQUENCES: tuple[Make, ...] = (
    *(_diverging_logs,) * 8,
    *(_missing_entry, _late_request, _repeated_repair, _two_halves) * 4,
)
"""The functions that create the action sequences. Functions that appear more often are called more often."""
