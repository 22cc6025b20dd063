"""Simulate thousands of random runs on all processor cores, and list the violated properties.

The seed of a run determines its cluster, its faults and the commands of the clients. Each run uses only
some kinds of faults, and so reaches unusual situations (swarm testing). At the end of a run, all faults
are repaired. The cluster must then elect a leader and commit an entry.

Two more branches check that clients receive their responses while faults last. One keeps the random faults.
In the other one, a partition separates the leader from the majority. If servers have unusual settings, a
further branch checks liveness with these settings. Another one tries to elect a leader during a lease.
The last branch repairs the faults of only a bare majority, which must make progress alone.

Some runs break an assumption of Raft on purpose, for example by wiping a disk. Even a correct Raft can then
lose a committed entry. So a violation is accepted if the broken assumption explains it. Any other violation
makes the campaign fail.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing
from functools import partial
from typing import cast

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.client_progress import check_client_progress
from raftviz.core.properties.healing import heal_faults, setting_repairs
from raftviz.core.properties.liveness import check_liveness, heal_all, send_write, unused_client
from raftviz.core.properties.properties import LINEARIZABILITY, Violation
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.clients.client import SESSION_LOST
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import History, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from raftviz.raft.extensions import reasons as why
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.server import Follower
from raftviz.system.worker_pools import TaskDispatcher, create_pool
from raftviz.tools.search.random import random_user
from raftviz.tools.search.random.bare_majority import keep_bare_majority
from raftviz.tools.search.random.lease_race import race_against_lease
from raftviz.tools.search.random.odd_servers import OddServerUser

MAX_RANDOM_SERVERS = 7
"""The maximum number of servers in a random run.

Runs with larger clusters are slower, but do not find more bugs.
"""

_TIMEOUTS = ((ms(150), ms(300)), (ms(150), ms(300)), (ms(150), ms(160)), (ms(60), ms(600)))
_DISKS = ((0, 0), (ms(1), ms(2)), (0, ms(10)), (ms(10), ms(60)))
_DRIFTS = (0.0, 0.0, 0.01, 0.1)

EVENTS = 10_000
"""The number of events in a run, before all faults are repaired."""

_LOAD_US = ms(20)
"""The time between two client requests in the test in which a restarted server must catch up."""

_CATCH_UP_US = 120 * US_PER_S
"""The time limit for a restarted server to receive all entries that it missed, in µs."""


@attrs.frozen
class SeedOutcome:
    """The result of the random run with the number ``seed``.

    ``broken`` contains the names of the violated properties. ``extensions`` contains the extensions
    of Raft that had an effect in this run.
    """

    seed: int
    events: int
    broken: tuple[str, ...]
    extensions: tuple[str, ...] = ()


@attrs.frozen
class CampaignRun:
    """A finished random run: its history, the checker of the properties, and the violations that it found."""

    history: History
    checker: Checker
    world: World
    violations: tuple[Violation, ...]


def random_settings(seed: int) -> Settings:
    """Return random settings for a cluster of one to seven servers."""
    rng = random_user.RandomSource(KeyedRandom(seed), -1)
    servers = rng.between(1, MAX_RANDOM_SERVERS)
    extensions = random_user.RandomSource(KeyedRandom(seed), -4)
    return Settings(
        servers=servers,
        members=extensions.between(1, servers) if extensions.happens(25) else 0,
        seed=seed,
        latency_us=rng.one_of(random_user.LATENCIES_US),
        election_timeout_us=rng.one_of(_TIMEOUTS),
        disk_us=rng.one_of(_DISKS),
        loss=rng.one_of(random_user.PROBABILITIES),
        duplicate=rng.one_of(random_user.PROBABILITIES),
        reorder=rng.one_of(random_user.PROBABILITIES),
        requests_us=rng.one_of(random_user.REQUEST_INTERVALS_US),
        drift=rng.one_of(_DRIFTS),
        batch_us=rng.one_of((ms(1), ms(5), ms(40))),
        options=_random_options(random_user.RandomSource(KeyedRandom(seed), -2), extensions),
    )


def _random_options(rng: random_user.RandomSource, extensions: random_user.RandomSource) -> Options:
    return Options(
        no_op=rng.happens(70),
        skip_terms=rng.happens(80),
        batch=rng.one_of((1, 1, 3, 50)),
        pipeline=rng.one_of((1, 1, 2, 10)),
        # Nine clients can send commands at the same time. If each request had room for fewer
        # entries, the leader could not replicate all commands fast enough.
        max_entries=rng.one_of((64, 64, 512)),
        snapshot_every=rng.one_of((0, 0, 1, 5, 40)),
        chunk=rng.one_of((7, 60, 100_000)),
        machine=rng.one_of(("map", "map", "counter", "lock")),
        pre_vote=extensions.happens(30),
        check_quorum=extensions.happens(30),
        reads=extensions.one_of(("log", "log", "index", "lease", "local")),
        sessions=extensions.one_of((0, 0, 0, 1, 4)),
    )


def run_seed(seed: int, events: int = EVENTS, rules: Rules = RULES) -> CampaignRun:
    """Simulate the run with this seed. The same arguments give the same run on every computer."""
    settings = random_settings(seed)
    history = new_history(settings)
    checker = Checker(history)
    cluster = attrs.evolve(settings.cluster, rules=rules)
    world = World.at(history, cluster=cluster, watcher=checker)
    OddServerUser(world).visit_until(events)
    faulty_count, faulty_us = len(world.branch), world.time_us
    has_unusual_settings = bool(setting_repairs(world))
    heal_all(world)
    _return_under_load(world, checker)
    heal_all(world)
    stalls = [check_liveness(world)]
    fork = partial(World.at, history, cluster=cluster, watcher=checker)
    faulty = fork(count=faulty_count, time_us=faulty_us, new_branch="the faults last")
    stalls.append(check_client_progress(faulty))
    parted = fork(time_us=world.time_us, new_branch="the leader is in the minority")
    _cut_off_leader(parted)
    stalls.append(check_client_progress(parted))
    if has_unusual_settings:
        unusual = fork(count=faulty_count, time_us=faulty_us, new_branch="the settings last")
        heal_faults(unusual)
        stalls.append(check_liveness(unusual))
    leased = fork(count=0, time_us=0, new_branch="an election during a lease")
    race_against_lease(random_user.RandomSource(KeyedRandom(seed), -6), leased)
    bare = fork(count=faulty_count, time_us=faulty_us, new_branch="only a majority runs")
    heal_all(bare)
    # A bare majority must vote unanimously. With a narrow range of timeouts, votes can split for minutes.
    perform(bare, acts.SetElectionTimeout(Settings().election_timeout_us))
    keep_bare_majority(random_user.RandomSource(KeyedRandom(seed), -7), bare)
    stalls.append(check_liveness(bare))
    unexplained = (stall for stall in stalls if stall and not stall.assumption)
    violations = (*unexpected_violations(checker), *unexplained)
    return CampaignRun(history, checker, world, violations)


def _cut_off_leader(world: World) -> None:
    """Separate the leader and a random minority from the other members. Then send a command to each server."""
    leader = leader_of(world.hosts)
    if leader is None:
        return
    rng = random_user.RandomSource(KeyedRandom(world.settings.seed), -5)
    voters = world.cluster.configuration_of(leader.server).voters
    others = [server for server in world.hosts if server != leader.id]
    minority = {leader.id}
    while 2 * (len(minority) + 1) < len(voters):
        minority.add(rng.one_of([server for server in others if server not in minority]))
    if others:
        perform(world, acts.Partition((tuple(sorted(minority)),)))
    for server in tuple(world.hosts):
        send_write(world, unused_client(world), server)


def expects_stale_reads(history: History) -> bool:
    """Return whether clients can read old values although the algorithm is correct.

    This is possible while a server answers reads from its own state. It is also possible while
    leaders use leases, if the clocks drift more than the leases allow (dissertation §6.4.1).
    """
    settings = history.settings
    modes: set[object] = {settings.options.reads}
    for branch in history.branches:
        events = (record.event for record in branch.acts(0, len(branch)))
        chosen = (event.act for event in events if isinstance(event, ActionPerformed))
        modes |= {act.value for act in chosen if isinstance(act, acts.SetOption)}
    return "local" in modes or ("lease" in modes and settings.drift > settings.options.clock_drift)


def unexpected_violations(checker: Checker) -> list[Violation]:
    """Return the violations that show a bug in the algorithm.

    Leave out those that name a broken assumption of Raft. With local reads, clients can read old values
    even without a bug. Then leave out violations of linearizability, too.
    """
    found = [violation for violation in checker.violations if not violation.assumption]
    others = [violation for violation in found if violation.property is not LINEARIZABILITY]
    return others if len(others) < len(found) and expects_stale_reads(checker.history) else found


def _return_under_load(world: World, checker: Checker) -> None:
    """Crash a server for one second while clients send many requests, then wait until it catches up.

    This tests whether a leader can take new snapshots while it still sends an older snapshot (§7).
    """
    perform(world, acts.SetRequests(_LOAD_US))
    world.run_until(world.time_us + US_PER_S)
    leader = leader_of(world.hosts)
    members = world.cluster.configuration_of(leader.server).members if leader else ()
    running = [world.hosts[member] for member in members if world.hosts[member].is_up]
    away = next((host.id for host in running if isinstance(host.server.role, Follower)), None)
    if away is None or any(host.disk.lost_by for host in world.hosts.values()):
        return
    perform(world, acts.Crash(away))
    world.run_until(world.time_us + US_PER_S)
    perform(world, acts.Restart(away))
    missed = max(host.server.commit_index for host in world.hosts.values())
    limit, known = world.time_us + _CATCH_UP_US, len(unexpected_violations(checker))
    while (
        world.hosts[away].is_up  # a server with a damaged disk does not restart
        and world.hosts[away].server.commit_index < missed
        and len(unexpected_violations(checker)) == known
        and world.time_us < limit
    ):
        world.run_until(world.time_us + world.settings.heartbeat_us)


def outcome_of(seed: int, events: int) -> SeedOutcome:
    """Simulate the run with this seed in a worker process, and return only the most important results."""
    run = run_seed(seed, events)
    names = tuple(dict.fromkeys(violation.property.name for violation in run.violations))
    count = run.history.event_count
    return SeedOutcome(seed, count, names, extensions_used(run.history.root.records()))


def campaign(seeds: Iterable[int], jobs: int, events: int = EVENTS) -> Iterator[SeedOutcome]:
    """Simulate a run for each seed, and yield the results. ``jobs`` is the number of processes."""
    with closing(create_pool(jobs)) as pool:
        work = partial(outcome_of, events=events)
        for done in TaskDispatcher(pool, work, iter(seeds)).results():
            if done is not None:
                yield done


# Find out which extensions of Raft took effect, to see what a campaign tests

EXTENSIONS: Mapping[str, frozenset[Reason]] = {
    "pre_vote": frozenset({why.NOTE_PRE_REFUSAL}),
    "check_quorum": frozenset({why.LOSE_QUORUM, why.IGNORE_VOTE_REQUEST}),
    "leadership_transfer": frozenset({why.TAKE_OVER}),
    "learners": frozenset({why.LEARNER_CAUGHT_UP}),
    "members": frozenset({why.APPEND_CONFIGURATION}),
    "joint_consensus": frozenset(),
    "removed_leader": frozenset({why.LEAVE_CLUSTER}),
    "index_reads": frozenset({why.ANSWER_READS}),
    "follower_reads": frozenset({why.NOTE_READ_INDEX}),
    "lease_reads": frozenset({why.READ_WITH_LEASE}),
    "local_reads": frozenset({why.READ_LOCALLY}),
    "expired_sessions": frozenset({SESSION_LOST}),
}
"""For each extension, the reasons that explain events in which the extension has an effect."""

_EXTENSION_OF = {reason: name for name, reasons in EXTENSIONS.items() for reason in reasons}


def extensions_used(records: Iterable[Record]) -> tuple[str, ...]:
    """Return the names of the extensions that took effect in these events."""
    used = {_extension_of(record, because) for record in records for because in record.because}
    return tuple(name for name in EXTENSIONS if name in used)


def _extension_of(record: Record, because: Explanation) -> str | None:
    if because.reason is why.APPEND_CONFIGURATION and isinstance(record.after, Host):
        members = record.after.server.log.configuration_at(cast("int", because.values["index"]))
        if members and members.outgoing:
            return "joint_consensus"
    return _EXTENSION_OF.get(because.reason)
