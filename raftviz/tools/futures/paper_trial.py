"""One trial of the failover experiment: a leader crashes, and the other servers elect a new leader.

The cluster is like the cluster for Figure 16 of the Raft paper (§9.3). It has five servers, and S1 is the
leader. S4 and S5 lack the last log entries, so only S2 and S3 can win the election. S1 sends heartbeats to all
servers at the same time. Then S1 crashes at a random time before its next heartbeats.

A trial is an ordinary run of the simulator. ``session_text`` returns it as a session, so that the window can
show it.
"""

from collections.abc import Iterator

import attrs

from raftviz.core.compare.write_counts import Stall
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.parser import VERSION
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import Delivered, TimedOut
from raftviz.core.sim.history import Record
from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, instant_text, ms, ms_words
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import name
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader, Persistent
from raftviz.system.measured import Measured
from raftviz.tools.futures.outcome import Outcome

LATENCY_US = (800, 2_200)
"""The shortest and the longest time that a message needs to arrive, in µs.

This range and ``DISK_US`` were chosen so that two results match the paper: the median for 150–155
ms, and the mean for 12–24 ms. A message, a disk write and the response take 4.5 ms on average. In
the paper, they took about 15 ms. In this simulation, 15 ms would be too long: nearly all servers
would start an election before they receive a vote request.
"""

DISK_US = (800, 2_200)
"""The shortest and the longest time that a disk write needs, in µs."""

LIMIT_US = 10 * US_PER_S
"""The time limit of a trial in µs. If the cluster has no new leader after this time, the trial ends."""

SHORTEST_MS = 12
"""The shortest possible election timeout in ms.

With a shorter timeout, a follower could start an election before S1 has sent its first heartbeats.
"""

LONGEST_MS = 5_000
"""The longest possible election timeout in ms."""

_FIRST_LEADER = 1
_CAN_WIN = (2, 3)
_CANNOT_WIN = (4, 5)
_OTHERS = (*_CAN_WIN, *_CANNOT_WIN)

_PREPARATION: tuple[acts.Action, ...] = (
    # Block the messages from S4 and S5 to S1. So S1 does not learn which entries S4 and S5 lack,
    # and does not send these entries.
    *(acts.Cut(server, _FIRST_LEADER) for server in _CANNOT_WIN),
    acts.Timeout(_FIRST_LEADER),
)
"""The actions at the start of each trial, which make S1 the leader."""


@attrs.frozen
class TimeoutRange:
    """The shortest and the longest election timeout, in ms."""

    low_ms: int
    high_ms: int

    @property
    def is_random(self) -> bool:
        """Whether each server chooses a random timeout. If not, all servers have the same timeout."""
        return self.low_ms < self.high_ms

    @property
    def title(self) -> str:
        """The range as a text, such as “150–300 ms”."""
        return f"{self.numbers} ms"

    @property
    def numbers(self) -> str:
        """The range without its unit, such as “150–300”."""
        return f"{self.low_ms}–{self.high_ms}"


@attrs.frozen
class FailoverTrial:
    """The result of a trial.

    ``downtime_us`` is the time from the crash until all running servers knew the new leader. It is None if
    this took longer than ``LIMIT_US``.
    """

    timeouts: TimeoutRange
    seed: int
    crash_us: int
    downtime_us: int | None

    @property
    def downtime(self) -> Measured:
        """The downtime in µs, or the time limit as its bound."""
        if self.downtime_us is None:
            return Measured.of(LIMIT_US, is_cut_off=True)
        return Measured(self.downtime_us)


@attrs.frozen
class PaperStart:
    """Simulates the trials of one row as outcomes, whose stall is the time without a leader."""

    timeouts: TimeoutRange
    row: int
    runs: int
    first_seed: int
    notes: tuple[str, ...]

    obstacle = ""
    is_separate = True

    @property
    def label(self) -> str:
        """The range of election timeouts."""
        return self.timeouts.title

    def trial(self, number: int) -> FailoverTrial:
        """Simulate the trial with this number."""
        return run_trial(self.timeouts, self.first_seed + number - 1)

    def simulating(self, number: int) -> Iterator[Outcome]:
        """Yield the outcome of the trial with this number."""
        trial = self.trial(number)
        downtime_us, is_cut_off = round(trial.downtime.number), trial.downtime_us is None
        end_us = trial.crash_us + downtime_us
        yield Outcome(
            number,
            leader=None,
            terms=0,
            without_leader_us=downtime_us,
            loses_leader=True,
            fate=None,
            violations=(),
            condition_ever=False,
            condition_at_end=False,
            events=0,
            end_us=end_us,
            is_unfinished=is_cut_off,
            row=self.row,
            stall=Stall(trial.crash_us, end_us, is_cut_off),
            has_recovered=not is_cut_off,
        )


def trial_settings(timeouts: TimeoutRange, seed: int) -> Settings:
    """Return the settings of a trial. The heartbeat interval is half of the shortest timeout (§9.3)."""
    first, second = (Entry(index, 1, Command(f"x={index}")) for index in (1, 2))
    longer = Persistent(1, log=Log().append((first, second)))
    shorter = Persistent(1, log=Log().append((first,)))
    return Settings(
        servers=len(_OTHERS) + 1,
        seed=seed,
        latency_us=LATENCY_US,
        disk_us=DISK_US,
        election_timeout_us=(ms(timeouts.low_ms), ms(timeouts.high_ms)),
        heartbeat_us=ms(timeouts.low_ms) // 2,
        start=dict.fromkeys((_FIRST_LEADER, *_CAN_WIN), longer)
        | dict.fromkeys(_CANNOT_WIN, shorter),
    )


def run_trial(timeouts: TimeoutRange, seed: int) -> FailoverTrial:
    """Simulate a trial. The same arguments give the same result on every computer."""
    settings = trial_settings(timeouts, seed)
    world = World.at(new_history(settings))
    for act in _PREPARATION:
        perform(world, act)
    while _next_event(world).event != TimedOut(_FIRST_LEADER):  # S1 sends heartbeats then
        pass
    wait_us = KeyedRandom(seed).between(
        0, settings.heartbeat_us - 1, Purpose.FAULTS, _FIRST_LEADER, 0, 0
    )
    crash_us = world.time_us + wait_us
    world.run_until(crash_us)
    perform(world, acts.Crash(_FIRST_LEADER))
    return FailoverTrial(timeouts, seed, crash_us, _measure_downtime(world, crash_us))


def _next_event(world: World) -> Record:
    record = world.step()
    assert record is not None, "a server always has a timer"
    return record


def _measure_downtime(world: World, crash_us: int) -> int | None:
    """Simulate until all running servers know the new leader. Return the time since the crash."""
    while (record := _next_event(world)).time_us <= crash_us + LIMIT_US:
        event = record.event
        if (
            isinstance(event, Delivered)
            and isinstance(event.flight.message, AppendEntriesRequest)
            and new_leader(world)
        ):
            return record.time_us - crash_us
    return None


def new_leader(world: World) -> int:
    """Return the new leader if all running servers know it, or else 0."""
    known = {world.hosts[server].server.leader_id for server in _OTHERS}
    leader = known.pop()
    is_known = not known and leader not in (0, _FIRST_LEADER)
    return leader if is_known and isinstance(world.hosts[leader].server.role, Leader) else 0


def session_text(trial: FailoverTrial) -> str:
    """Return a trial as the text of a ``.raft`` file, which opens at the time of the crash."""
    return "\n".join((*_session_lines(trial), ""))


def _session_lines(trial: FailoverTrial) -> Iterator[str]:
    branch, crash = "election", f"at {instant_text(trial.crash_us)}"
    yield f"raft {VERSION}"
    yield f'look "{branch}" {crash}'
    yield f'title "Election timeouts of {trial.timeouts.title}"'
    yield from cluster_lines(trial_settings(trial.timeouts, trial.seed))
    yield from ("", f'branch "{branch}"')
    yield from (f"at 0ms {act_to_text(act)}" for act in _PREPARATION)
    yield f"{crash} {act_to_text(acts.Crash(_FIRST_LEADER))}"
    yield f'{crash} bookmark "{name(_FIRST_LEADER)} crashes"'
    end_us = trial.crash_us + round(trial.downtime.number)
    yield f'at {instant_text(end_us)} bookmark "{_end_title(trial)}"'
    yield from ("", "end")


def _end_title(trial: FailoverTrial) -> str:
    if trial.downtime_us is None:
        return f"No leader after {ms_words(LIMIT_US)}"
    return f"New leader after {ms_words(trial.downtime_us)}"
