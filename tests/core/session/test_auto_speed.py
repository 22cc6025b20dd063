"""Tests of the speed *Auto*, which shows elections slowly and quiet times fast."""

from bisect import bisect_left
from collections.abc import Callable
from itertools import pairwise

import pytest

from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.auto_speed import (
    SpeedLimits,
    frame_times,
    motion_us,
    speed_at,
    speed_changes,
)
from raftviz.core.session.linked_cursors import LinkedCursors
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.session.session import Session
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.files.startup_document import open_session
from raftviz.raft.cluster import Options
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, RequestVoteResponse
from raftviz.raft.server import Candidate, Leader, PreCandidate

FRAME_S = 1 / 30


class Viewer:
    """Plays a session with a simulated clock, and notes when each event is shown."""

    def __init__(self, session: Session, frame_s: float = FRAME_S) -> None:
        self.session = session
        self.frame_s = frame_s
        self.now_s = 0.0
        self.shown_s: list[float] = []
        self.speeds: list[float] = []

    def play_until(self, is_over: Callable[[], bool]) -> None:
        self.session.playback.playing = True
        while not is_over():
            before_us = self.session.cursor.time_us
            self.session.tick(self.frame_s)
            assert self.session.cursor.time_us > before_us or self.session.is_auto_paused
            self.now_s += self.frame_s
            self.shown_s += [self.now_s] * (self.session.count - len(self.shown_s))
            self.speeds.append(self.session.playback.auto_speed)

    def play_to(self, time_ms: float) -> None:
        self.play_until(lambda: self.session.time_us >= ms(time_ms))

    def play_to_heartbeat(self) -> None:
        """Play until there is a leader, and its first heartbeats are on their way."""
        self.play_until(lambda: has_leader(self.session))
        self.play_to(self.session.time_us / 1000 + 5)


def without_auto_pauses(settings: Settings) -> Session:
    session = Session.of_settings(settings)
    session.speed_limits = (SpeedLimits(session),)
    return session


def has_leader(session: Session) -> bool:
    hosts = session.moment.state.hosts.values()
    return any(host.is_up and isinstance(host.server.role, Leader) for host in hosts)


def becomes(role: type, record: Record) -> bool:
    before, after = record.before, record.after
    return (
        isinstance(before, Host)
        and isinstance(after, Host)
        and isinstance(after.server.role, role)
        and (
            not isinstance(before.server.role, role)
            or before.server.current_term != after.server.current_term
        )
    )


def election_times(viewer: Viewer) -> list[float]:
    """The seconds from each winner's election timeout to its first heartbeat."""
    timeouts: dict[int, float] = {}
    found = []
    for record, shown_s in zip(viewer.session.branch.records(), viewer.shown_s, strict=False):
        if becomes(Candidate, record):
            timeouts[record.part] = shown_s
        sends = any(isinstance(flight.message, AppendEntriesRequest) for flight in record.flights)
        if sends and record.part in timeouts:
            found.append(shown_s - timeouts.pop(record.part))
    return found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("servers", "latency_ms", "frame_s"),
    [
        (3, (10, 15), FRAME_S),
        (5, (10, 15), FRAME_S),
        (5, (1, 30), 0.2),
        (7, (20, 40), FRAME_S),
        (9, (0.5, 1), FRAME_S),
    ],
)
def test_in_slow_motion_every_election_takes_at_least_three_seconds(
    servers: int, latency_ms: tuple[float, float], frame_s: float
) -> None:
    low, high = latency_ms
    for seed in range(4):
        settings = Settings(servers=servers, seed=seed, latency_us=(ms(low), ms(high)))
        viewer = Viewer(without_auto_pauses(settings), frame_s)
        viewer.play_to_heartbeat()
        viewer.session.dispatch(acts.Crash("leader"))
        viewer.play_to_heartbeat()
        times = election_times(viewer)
        assert len(times) == 2
        assert min(times) >= 3, (seed, times)
        assert max(times) < 6, (seed, times)


def test_an_election_with_pre_votes_takes_at_least_three_seconds() -> None:
    viewer = Viewer(without_auto_pauses(Settings(seed=4, options=Options(pre_vote=True))))
    viewer.play_to_heartbeat()
    records = viewer.session.branch.records()
    asked = next(shown_s for record, shown_s in zip(records, viewer.shown_s, strict=False)
                 if becomes(PreCandidate, record))  # fmt: skip
    assert 3 <= viewer.now_s - asked < 6


def test_an_action_during_an_election_does_not_shorten_it() -> None:
    viewer = Viewer(without_auto_pauses(Settings(seed=4)))
    viewer.play_until(lambda: any(becomes(Candidate, r) for r in viewer.session.branch.records()))
    viewer.play_to(viewer.session.time_us / 1000 + 10)
    viewer.session.dispatch(acts.SetRequests(ms(20)))
    viewer.play_to_heartbeat()
    assert min(election_times(viewer)) >= 3


def test_the_speed_changes_smoothly_and_is_low_before_an_election_timeout() -> None:
    viewer = Viewer(Session.of_settings(Settings(seed=4)), 1 / 60)
    viewer.play_until(lambda: any(becomes(Candidate, r) for r in viewer.session.branch.records()))
    assert viewer.speeds[0] > 0.2
    assert viewer.speeds[-2] < 0.02
    viewer.play_to(400)
    assert all(0.8 < fast / slow < 1.25 for fast, slow in pairwise(viewer.speeds))


@pytest.mark.parametrize("latency_ms", [0.5, 12, 40])
def test_a_quiet_cluster_plays_fast_and_its_heartbeats_are_visible(latency_ms: float) -> None:
    settings = Settings(latency_us=(ms(latency_ms), ms(latency_ms)))
    viewer = Viewer(Session.of_settings(settings), 1 / 60)
    viewer.session.play_to(ms(1_000))
    viewer.session.seek(ms(700))
    viewer.shown_s = [0.0] * viewer.session.count
    first = viewer.session.count
    viewer.play_to(900)
    assert viewer.now_s < 9  # four heartbeats
    branch = viewer.session.branch
    delivered = [
        viewer.shown_s[number] - viewer.shown_s[record.event.flight.cause]
        for number, record in enumerate(branch.records(first, viewer.session.count), first)
        if isinstance(record.event, Delivered) and record.event.flight.cause >= first
    ]
    assert len(delivered) > 20
    assert min(delivered) > 0.08


def test_the_same_events_happen_at_any_speed() -> None:
    def played(*, auto: bool) -> str:
        session = Session.of_settings(Settings(seed=9, requests_us=ms(40), drift=0.01, loss=0.1))
        for until_ms, act in ((300, acts.Crash("leader")), (500, acts.Heal())):
            if auto:
                Viewer(session, 0.1).play_to(until_ms - 30)
            session.play_to(ms(until_ms))
            session.dispatch(act)
        return trace_hash(session.history)

    assert played(auto=True) == played(auto=False)


def test_an_action_of_the_user_slows_playback_down_immediately() -> None:
    viewer = Viewer(Session.of_settings(Settings(seed=4)))
    viewer.play_to(500)
    assert viewer.speeds[-1] > 0.07
    viewer.session.dispatch(acts.Crash("leader"))
    viewer.play_to(505)
    assert viewer.speeds[-1] < 0.03


def test_the_actions_of_a_scenario_are_shown_slowly() -> None:
    viewer = Viewer(Session.of_scenario(read_scenario("leader-crashes")))
    branch = viewer.session.branch
    crash = next(
        record
        for record in branch.records()
        if isinstance(record.event, ActionPerformed) and isinstance(record.event.act, acts.Crash)
    )
    viewer.session.seek(crash.time_us - ms(60))
    viewer.shown_s = [0.0] * viewer.session.count
    viewer.play_to(crash.time_us / 1000)
    assert viewer.speeds[-1] < 0.03


def test_playback_slows_down_for_an_election_on_the_other_side_of_a_comparison() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.play_to(ms(500))
    main = session.branch
    session.seek(ms(450))
    session.dispatch(acts.Crash("leader"))
    crashed = session.branch
    session.switch_to_branch(main)
    beside = LinkedCursors(session, crashed)
    viewer = Viewer(session)
    viewer.shown_s = [0.0] * session.count
    start_s = lead_s = 0.0
    session.playback.playing = True
    while not lead_s:
        session.tick(FRAME_S)
        beside.follow()
        viewer.now_s += FRAME_S
        roles = {type(host.server.role) for host in beside.other.moment.state.hosts.values()}
        start_s = start_s or (viewer.now_s if Candidate in roles else 0.0)
        lead_s = viewer.now_s if start_s and Leader in roles else 0.0
    assert lead_s - start_s >= 3


@pytest.mark.parametrize("run", ["lost-entry", "split-vote", "leader-crashes"])
def test_the_table_of_speeds_equals_the_speeds_of_the_window(run):
    session = open_session(run)
    stretch = Stretch.of_times(session, 0, session.end_of(session.branch))
    changes, limits = [*speed_changes([stretch])], SpeedLimits(session)
    assert len(changes) > 3
    for time_us, speed in changes:
        assert speed * 1e6 == pytest.approx(speed_at(time_us, limits.around(time_us)))


SCRIPT = """raft 1
cluster 3 seed=1 {settings}
timeout S1
until leader == S1 within 9s
until logs_agree within 9s
partition S1 | S2 S3
request lost=1 to S1
timeout S2
until leader == S2 within 9s
until S2.commit_index == 2 within 9s
heal
until logs_agree within 9s
crash S3
request x=1 to S2
until committed("x=1") within 9s
compact S2
restart S3
until logs_agree within 9s
run 1s
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    ["", "latency=0.5..1ms", "latency=30..40ms", "heartbeat=500ms election_timeout=2000..3000ms"],
)
def test_each_moment_of_a_script_takes_a_second(settings: str) -> None:
    session = Session.of_scenario(parse_scenario(SCRIPT.format(settings=settings)))
    branch, motion = session.branch, motion_us(session.history.settings)
    times = [*frame_times(session, 0, session.end_of(branch), FRAME_S)]
    periods: dict[object, list[tuple[float, float]]] = {}
    for milestone in session.milestones.between(branch, 0, len(branch)):
        if milestone.kind in (
            MilestoneKind.WIN,
            MilestoneKind.COMMIT,
            MilestoneKind.OVERWRITE,
            MilestoneKind.ACTION,
        ):
            start_us = branch[milestone.number].time_us
            periods.setdefault(milestone.kind, []).append((start_us, start_us + motion))
    for record in branch.records():
        if isinstance(record.event, Delivered) and isinstance(record.after, Host):
            flight = record.event.flight
            if record.before.server.log is not record.after.server.log and flight.source > 0:
                periods.setdefault(type(flight.message), []).append(
                    (flight.sent_us, record.time_us)
                )
    assert {*periods} >= {MilestoneKind.OVERWRITE, AppendEntriesRequest, InstallSnapshotRequest}
    for kind in {*periods} - {RequestVoteResponse}:  # A vote changes the log of the winner.
        frames = [
            bisect_left(times, end) - bisect_left(times, start) for start, end in periods[kind]
        ]
        assert min(frames) >= 1 / FRAME_S - 1, kind


def test_the_entries_of_regular_requests_travel_faster() -> None:
    session = Session.of_settings(Settings(seed=4, requests_us=ms(100)))
    session.play_to(ms(900))
    limits = SpeedLimits(session).around(ms(600))
    assert min(limit.speed for limit in limits if limit.speed) >= motion_us(
        session.history.settings
    )
