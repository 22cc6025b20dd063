"""Tests of which events matter: for the sentence below the stage, and for the stops of a presentation."""

import attrs
import pytest

from raftviz.core.explain.findings.still_true import is_outdated
from raftviz.core.session.auto_speed import HEARTBEAT_S, NOTABLE_SLOWDOWN, SpeedLimits, speed_at
from raftviz.core.session.caption_event import CAPTION_STAYS_S, CaptionEvent
from raftviz.core.session.milestone_index import MOST_STOPS
from raftviz.core.session.milestones import MilestoneKind, Priority
from raftviz.core.session.playback import SPEEDS
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Options
from raftviz.raft.messages import carries_data
from tests.core.session.sample_runs import (
    ELECTED,
    OVERWRITTEN,
    TRAFFIC,
    played,
    shipped,
    told_kinds,
)


def first(session, kind):
    return next(
        milestone
        for milestone in session.milestones.between(session.branch, 0, session.count)
        if milestone.kind is kind
    )


@pytest.mark.parametrize(
    "name", ["quiet-cluster", "partition", "figure-7", "returning-server", "split-vote"]
)
def test_no_paused_frame_tells_a_heartbeat_or_a_latency(name):
    session, chosen = shipped(name), CaptionEvent(is_outdated)
    quiet = {why.SEND_HEARTBEAT, why.HEAR_HEARTBEAT, why.NOTHING_NEW, why.ALREADY_DURABLE}
    for time_us in range(0, session.time_us, ms(3)):
        session.seek(time_us)
        chosen.follow(session, 0.0)
        if (record := chosen.moment(session).last) is not None:
            repairs = any(carries_data(flight.message) for flight in record.flights)
            assert repairs or not {because.reason for because in record.because} <= quiet
            assert not isinstance(getattr(record.event, "act", None), acts.SetLatency)


def test_a_latency_is_told_only_if_the_user_has_just_set_it():
    session, chosen = played(ELECTED + "latency 5ms"), CaptionEvent(is_outdated)
    chosen.follow(session, 0.0)
    assert chosen.moment(session).count < session.count
    session.dispatch(acts.SetLatency((ms(7), ms(7))))
    chosen.follow(session, 0.0)
    assert chosen.moment(session).count == session.count


def test_an_own_command_is_followed_over_background_traffic():
    session = played(TRAFFIC + "request mine=1 to S1\nrun 120ms")
    asked, answered = (
        first(session, MilestoneKind.REQUEST).number,
        first(session, MilestoneKind.RESPONSE).number,
    )
    told = session.milestones.told_between(session.branch, asked, session.count)
    assert {milestone.request for milestone in told} == {asked}
    assert [milestone.kind for milestone in told if milestone.is_stop] == [
        MilestoneKind.REQUEST, MilestoneKind.APPEND, MilestoneKind.FIRST_COPY, MilestoneKind.MAJORITY, MilestoneKind.COMMIT, MilestoneKind.RESPONSE,
    ]  # fmt: skip
    assert any(
        not milestone.priority
        for milestone in session.milestones.between(session.branch, asked, answered)
    )


def test_background_traffic_is_told_when_nothing_else_happens():
    session = played(TRAFFIC)
    assert session.milestones.told(session.branch, session.count).priority is Priority.BACKGROUND


@pytest.mark.parametrize("options", [Options(sessions=4), Options(reads="index")])
def test_a_command_is_followed_through_a_redirection_to_its_response(options):
    session = Session.of_settings(Settings(seed=4, options=options))
    session.dispatch(acts.Timeout(1))
    session.advance_to(ms(200))
    session.dispatch(acts.Request("x=1", 2))
    asked = session.count - 1
    session.advance_to(ms(600))
    assert (
        first(session, MilestoneKind.RETRY).request
        == first(session, MilestoneKind.RESPONSE).request
        == asked
    )


def test_a_branch_follows_the_command_that_was_sent_before_it_began():
    session = played(TRAFFIC + "request mine=1 to S1\nrun 120ms")
    session.seek_event(first(session, MilestoneKind.REQUEST).number)
    branch = session.open_branch()
    session.advance_to(session.time_us + ms(100))
    told = session.milestones.told_between(branch, branch.fork, session.count)
    assert all(milestone.is_own for milestone in told)
    assert told[-1].kind is MilestoneKind.RESPONSE


def test_a_presentation_stops_at_the_tie_the_first_copy_the_majority_and_the_commit():
    session = shipped("split-vote")
    kinds = {
        milestone.number + 1: milestone.kind
        for milestone in session.milestones.between(session.branch, 0, session.count)
    }
    stops = {kinds[count] for count in session.milestones.stops(session.branch, 0, session.count)}
    assert {
        MilestoneKind.TIE,
        MilestoneKind.FIRST_COPY,
        MilestoneKind.MAJORITY,
        MilestoneKind.COMMIT,
    } <= stops


def test_a_long_presentation_skips_background_traffic_but_not_a_crash():
    session = played(TRAFFIC + "run 2s\ncrash S4\nrun 1s")
    stops = session.milestones.stops(session.branch, 0, session.count)
    assert len(stops) <= MOST_STOPS
    assert first(session, MilestoneKind.ACTION).number + 1 in stops


@pytest.mark.parametrize(("servers", "ties"), [(2, 1), (3, 0), (5, 0)])
def test_two_candidates_tie_only_if_neither_can_win(servers, ties):
    session = played(f"raft 1\ncluster {servers} seed=1\ntimeout S1\ntimeout S2\nrun 100ms")
    assert told_kinds(session).count(MilestoneKind.TIE) == ties


@pytest.mark.parametrize(("bug", "ties"), [("", 1), ("variant votes_one_by_one\n", 0)])
def test_candidates_that_ask_only_a_crashed_server_do_not_tie(bug, ties):
    session = played(f"raft 1\ncluster 3 seed=1\n{bug}crash S1\ntimeout S2\ntimeout S3\nrun 100ms")
    assert told_kinds(session).count(MilestoneKind.TIE) == ties


@pytest.mark.slow
def test_overwritten_entries_are_still_told_after_other_commits():
    session = played(OVERWRITTEN)
    overwrite = first(session, MilestoneKind.OVERWRITE).number
    session.seek(session.branch[overwrite].time_us + ms(90))
    later = session.milestones.between(session.branch, overwrite, session.count)
    assert MilestoneKind.COMMIT in [milestone.kind for milestone in later if not milestone.is_own]
    told = session.milestones.told_between(session.branch, overwrite, session.count)
    assert all(milestone.kind is MilestoneKind.OVERWRITE or milestone.is_own for milestone in told)


def test_playback_shows_overwritten_entries_long_enough_to_be_read():
    session, chosen = played(OVERWRITTEN), CaptionEvent(is_outdated)
    overwrite = first(session, MilestoneKind.OVERWRITE).number
    session.restore_cursor(attrs.evolve(session.cursor, count=overwrite))
    chosen.follow(session, 0.0)
    session.playback.playing, session.playback.speed = True, SPEEDS[0]
    for delay_ms, now_s in ((0, 0.1), (300, CAPTION_STAYS_S)):
        session.advance_to(session.branch[overwrite].time_us + ms(delay_ms))
        chosen.follow(session, now_s)
        assert chosen.moment(session).count == overwrite + 1


def test_auto_speed_is_slow_at_the_first_copy_of_an_own_command():
    session = played(ELECTED + "run 500ms\nrequest x=1 to S1\nrun 200ms")
    copy = [
        milestone
        for milestone in session.milestones.between(session.branch, 0, session.count)
        if milestone.is_own
    ][2]
    time_us = session.branch[copy.number].time_us
    slow = session.history.settings.heartbeat_us / HEARTBEAT_S / NOTABLE_SLOWDOWN
    assert speed_at(time_us, SpeedLimits(session).around(time_us)) <= slow


def test_the_sentence_changes_when_a_question_begins_to_hide_conclusions():
    session, chosen = shipped("split-vote"), CaptionEvent(is_outdated)
    chosen.follow(session, 0.0)
    session.spoilers.of_story = lambda: OPEN_QUESTION
    assert chosen.follow(session, 0.0)


def test_rare_heartbeats_do_not_keep_the_sentence_on_an_old_command():
    session = played(
        "raft 1\ncluster 3 heartbeat=500ms election_timeout=1500..2000ms\ntimeout S1\nrun 200ms\n"
        "request x=1 to S1\nrun 100ms\nrequests every 20ms\nrun 900ms\n"
    )
    assert session.milestones.told(session.branch, session.count).priority is Priority.BACKGROUND
