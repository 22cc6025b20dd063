"""An incident plays on to its outcome, with the clock and on the whiteboard."""

from contextlib import suppress
from pathlib import Path

import pytest

from raftviz.core.properties.properties import LINEARIZABILITY
from raftviz.core.session.detour import Detour
from raftviz.core.sim.actions.types import Copy, Crash, Request, Wake
from raftviz.core.sim.clients import client
from raftviz.core.sim.history import Moment
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.what_if.fresh_cluster import fresh_cluster
from raftviz.teaching.slides.what_if.incidents import (
    INCIDENTS,
    ImpossibleIncidentError,
    copy_unconfirmed,
)
from raftviz.teaching.slides.what_if.outcome import outcome_of
from raftviz.teaching.slides.what_if.recovery import Recovery
from raftviz.teaching.slides.what_if.sent_messages import losable_messages
from tests.teaching.slides.booking_positions import BOOKING, end_of
from tests.teaching.slides.lost_messages import dropped, final_state
from tests.teaching.slides.ready_classes import CLASSES

TIE, OUTAGE, ONE_COPY, MAJORITY, RETRY, OLD_READ, LATE_COPY, LATE_SNAPSHOT = INCIDENTS


def outcome(now: Moment, incident) -> str:
    return incident.play(Recovery(now))


@pytest.mark.parametrize("is_whiteboard", [False, True])
@pytest.mark.parametrize(
    ("servers", "incident", "words"),
    [
        (3, OUTAGE, "is the leader."),
        (4, TIE, "2 to 2. A later election produced a leader."),
        (5, TIE, "Only one could win"),
        (3, ONE_COPY, "Ann's booking survived."),
        (2, ONE_COPY, "Ann is still waiting."),
        (5, MAJORITY, "Ann's booking survived."),
        (3, RETRY, "Ann got just one seat"),
        (
            3,
            OLD_READ,
            "hasn't reached S1. Ann got a ticket for seat 1. Ann is still waiting for a read to finish.",
        ),
        (3, LATE_COPY, "didn't change"),
        (3, LATE_SNAPSHOT, "didn't change S3's log"),
    ],
)
def test_the_outcome_in_a_fresh_cluster(
    servers: int, incident, words: str, is_whiteboard: bool
) -> None:
    now = fresh_cluster(end_of("").history.settings, servers, is_whiteboard=is_whiteboard)
    assert words in outcome(now, incident)


@pytest.mark.parametrize("bug", ["", "variant-on leader_stays_in_higher_term"])
def test_a_leader_that_stays_in_a_higher_term_has_not_stepped_down(bug: str) -> None:
    run = Recovery(end_of(f"{BOOKING}{bug}\nelect S2 with S3 S4"))
    run.play("S2 reaches S1", Copy(2, (1,)))
    run.play("S1 crashes", Crash(1))
    assert ("S1 stepped down." in outcome_of(run)) == (not bug)


def test_without_sessions_a_repetition_takes_two_seats() -> None:
    assert "got 2 seats" in outcome(end_of(f"{BOOKING}variant-on no_sessions"), RETRY)


def test_a_passenger_whose_ticket_is_already_lost_is_the_one_who_retries() -> None:
    now = end_of(f"{BOOKING}copy S1 -> S2 S3 but lose result")
    assert outcome(now, RETRY).endswith(
        "is the leader. Bob got just one seat because the duplicate booking was skipped."
    )


def test_a_retry_finds_a_new_leader_although_the_slide_has_a_bare_majority() -> None:
    assert "Bob got just one seat" in outcome(end_of(f"{BOOKING}crash S4\ncrash S5"), RETRY)


def test_an_impossible_incident_says_why() -> None:
    with pytest.raises(ImpossibleIncidentError, match="can't elect a leader"):
        outcome(end_of(f"{BOOKING}crash S1\ncrash S2\ncrash S3"), LATE_COPY)


@pytest.mark.parametrize("settings", ["latency=25ms..30ms", "disk=40ms"])
def test_slow_votes_are_no_tie(settings: str) -> None:
    now = fresh_cluster(end_of("", settings).history.settings, 5, is_whiteboard=False)
    assert "Only one could win" in outcome(now, TIE)


def test_the_snapshot_that_a_follower_already_needs_is_the_late_one() -> None:
    run = Recovery(end_of(f"{BOOKING}copy S1 -> S2 S3 S4\ncompact S1"))
    LATE_SNAPSHOT.play(run)
    assert run.texts[0] == "The InstallSnapshot request to S5 is delayed."


def test_one_copy_of_the_waiting_booking_does_not_make_it_safe() -> None:
    assert "Bob's booking survived, but S3" in outcome(end_of(BOOKING), ONE_COPY)


def test_a_new_leader_repairs_the_logs_before_it_crashes_after_one_copy() -> None:
    now = end_of(f"{BOOKING}crash S1\nrestart S1\nelect S1 with S2 S3")
    assert "booking survived" in outcome(now, ONE_COPY)


def test_a_snapshot_can_be_lost_after_it_has_arrived() -> None:
    now = end_of(f"{BOOKING}copy S1 -> S2 S3 S4\ncompact S1\ncopy S1 -> S5")
    (sent,) = (sent for sent in losable_messages(now, 0, now) if sent.kind == "InstallSnapshot")
    assert final_state(dropped(sent)).hosts[5].server.log.snapshot_index


def test_a_compacted_repetition_takes_no_seat() -> None:
    now = fresh_cluster(
        end_of("", "snapshot_every=1 no_op=off").history.settings, 5, is_whiteboard=False
    )
    assert "Ann got just one seat" in outcome(now, RETRY)


def test_a_copy_that_never_arrives_ends_the_wait() -> None:
    now = fresh_cluster(end_of("").history.settings, 5, is_whiteboard=False)
    run = Recovery(now)
    run.write()
    run.play("S2 crashes", Crash(2))
    with pytest.raises(ImpossibleIncidentError, match="can't reach enough followers"):
        copy_unconfirmed(run, run.waiting[0], (2, 3, 4, 5))


@pytest.mark.parametrize(
    ("bug", "harms"), [("", ()), ("variant-on read_unconfirmed", (LINEARIZABILITY,))]
)
def test_a_read_at_the_old_leader_is_a_harm_only_if_it_is_stale(bug, harms) -> None:
    run = Recovery(end_of(f"{BOOKING}copy S1 -> S2 S3\n{bug}", "no_op=off reads=index"))
    assert OLD_READ.play(run).count("stale") == len(harms)
    assert run.harms == harms


@pytest.mark.parametrize(("incident", "harms"), [(OUTAGE, ()), (OLD_READ, (LINEARIZABILITY,))])
def test_after_a_stale_read_a_story_marks_only_its_own_harm(incident, harms) -> None:
    earlier = Recovery(
        end_of(f"{BOOKING}copy S1 -> S2 S3\nvariant-on read_unconfirmed", "reads=index")
    )
    OLD_READ.play(earlier)
    incident.play(run := Recovery(earlier.world.moment))
    assert run.harms == harms


def check_requests(now: Moment) -> None:
    """Check that no story adds more writes or retries than its title names."""
    is_read = now.history.settings.options.blank.is_read
    for incident in INCIDENTS:
        run = Recovery(now)
        with suppress(ImpossibleIncidentError):
            incident.play(run)
        writes, retries, senders = 0, 0, set()
        for record in run.world.branch.records(now.count):
            act = getattr(record.event, "act", None)
            if isinstance(act, Request):
                writes += not is_read(act.command)
                senders.add(record.part)
            # A story first tells a client with a request on its way to keep waiting.
            is_woken = isinstance(act, Wake) and not (act.waits and act.target is None)
            retries += record.has(client.RETRY) if record.part in senders else is_woken
        assert writes <= incident.title.count("write"), incident.title
        assert retries <= incident.title.count("retries"), incident.title


def test_with_the_clock_the_client_of_a_story_does_not_retry_by_itself() -> None:
    check_requests(end_of("timeout S1\nrun 60ms"))


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("plan", CLASSES)
def test_on_live_slides_a_story_adds_only_what_its_title_names(plan: str) -> None:
    for slide in read_plan((classes_folder() / f"{plan}.plan.md").read_bytes()).slides:
        prepared = result_of(preparing(slide, classes_folder(), ()))
        if prepared and prepared.has_cluster:
            while prepared.find_more_stops():
                pass
            for stop in prepared.stops:
                prepared.restore(stop)
                check_requests(Detour(prepared.session).moment)


def test_a_slide_that_an_earlier_release_kept_from_typed_events_opens() -> None:
    path = Path(__file__).parents[2] / "data" / "kept-typed-events.plan.md"
    (slide,) = read_plan(path.read_bytes()).slides
    prepared = result_of(preparing(slide, path.parent, ()))
    prepared.restore(prepared.stops[-1])
    end = prepared.session.moment
    logs = [[entry.text for entry in host.server.log] for host in end.state.hosts.values()]
    assert (end.count, logs) == (41, [[], ["gate=D"], ["gate=D"]])


def test_no_client_asks_again_by_its_timer() -> None:
    run = Recovery(end_of(f"{BOOKING}whiteboard off"))
    OUTAGE.play(run)
    run.wait(lambda: False)
    assert run.world.clients[-1].operation.attempts == 1


def test_a_story_finishes_an_open_election_like_any_what_if() -> None:
    run = Recovery(end_of(f"{BOOKING}crash S1\nelect S3"))
    term = run.term(3)
    run.settle()
    assert (run.working_leader, run.term(3)) == (3, term)
