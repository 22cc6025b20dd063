"""What the stage marks for the sentence, and for how long."""

import attrs
import pytest

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.core.explain.events.subject import subject_of
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.ui.stage.model.cards.focus import focus_of
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring.frames import cluster_picture


def run(statements):
    lines = f"raft 1; cluster 5 seed=1; timeout S1; {statements}; end"
    session = Session.of_scenario(parse_scenario(lines.replace("; ", "\n")))
    session.go_to_end()
    return session


def outlined(moment, subject):
    return cluster_picture(still_frame(moment, (), subject), (500, 500)).subjects


@pytest.mark.parametrize(("later_us", "expected"), [(0, (PickedServer(1),)), (1000, ())])
def test_only_the_present_event_has_an_outline(later_us, expected):
    crash = run("at 100ms crash S1").moment
    shown = attrs.evolve(crash, time_us=crash.time_us + later_us)
    assert outlined(shown, subject_of(crash)) == expected


def test_the_words_of_an_author_do_not_outline_the_last_event():
    session = run("at 100ms crash S1")
    assert not outlined(session.moment, resting_caption(session, "Who leads now?").subject)


def test_each_server_of_a_healed_minority_shows_its_deleted_entry():
    moment = run(
        "at 100ms partition S1 S2; request x=1 to S1; timeout S3; at 200ms heal; "
        'until copies("x=1") == 0 within 1s'
    ).moment
    deletions = focus_of(stage_state(moment), subject_of(moment)).deletions
    assert {deletion.server for deletion in deletions} == {1, 2}
