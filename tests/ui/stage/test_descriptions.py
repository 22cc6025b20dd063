"""A screen reader hears what the stage paints, and nothing that it hides."""

import attrs
import pytest

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION, Secrecy
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.handouts.handout_picture import picture_html
from tests.core.sim.worlds import do, led_by, run
from tests.ui.stage.resting.spoken_check import spoken_faults
from tests.ui.worlds import now


def moment_with(secrecy):
    world = led_by(1, 3, variants=("commit_any_term",))
    do(world, "request x=1 to S1")
    run(world, 100)
    do(world, "cut S1 <-> S3", "request x=2 to S1")
    run(world, 20)
    return attrs.evolve(now(world), secrecy=secrecy)


@pytest.fixture
def stage(qtbot):
    qtbot.addWidget(stage := Stage())
    stage.resize(1200, 600)
    stage.show()
    return stage


@pytest.mark.parametrize(
    "detail",
    ["other_servers", "roles", "terms", "votes", "commits", "timers", "heartbeats", "bugs"],
)
def test_a_hidden_detail_is_not_spoken(stage, detail):
    secrecy = Secrecy(details=USUAL_DETAILS - {detail}, withheld=frozenset({detail}))
    stage.show_moment(moment_with(secrecy))
    assert [*spoken_faults(stage)] == []


def test_an_open_question_keeps_commits_from_screen_readers(stage):
    stage.show_moment(moment_with(OPEN_QUESTION))
    assert [*spoken_faults(stage)] == []


def test_hidden_cards_are_spoken_only_after_they_return(stage):
    stage.show_moment(moment_with(Secrecy(hides_cards=True)))
    assert [*spoken_faults(stage), *stage.logs.accessible_things()] == []
    stage.show_moment(moment_with(NO_SECRETS))
    assert "Leader: S1" in stage.logs.accessibleDescription()


def test_a_cut_link_is_spoken(stage):
    stage.show_moment(moment_with(NO_SECRETS))
    assert "The link between S1 and S3 is cut." in stage.canvas.accessibleDescription()


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_the_picture_of_a_handout_lists_the_entries():
    assert (
        "Entry 2, term 1, x=1" in picture_html(moment_with(OPEN_QUESTION), 1).partition("alt=")[2]
    )
