"""During a talk, one key shows a box of Figure 2, and another the names of RPCs and indexes."""

import pytest
from PySide6.QtCore import QRectF

from raftviz.teaching.slides.figure_boxes import BOXES, ShownBox
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.shell.presenter.demo_bar import DemoBar
from raftviz.ui.shell.presenter.projected_bar import ProjectedBar
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.messages import message_state
from raftviz.ui.teaching.export.figure_box_painter import LEAST_PX, box_document
from raftviz.ui.teaching.slides.console import Console
from tests.ui.teaching.slides.class_window import click_remote, next_stop, one_screen, person, press
from tests.ui.teaching.slides.what_if_bar import present

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

PLAN = """---
title: A class
---

- 1 min: **An election**
  ```{moment}
  scenario: new-leader
  until: any_leader
  ```
- 1 min: **Its rules**
  ```{moment}
  scenario: new-leader
  until: any_leader
  figure: request_vote
  ```
- 1 min: **A poll**
  ```{moment}
  scenario: new-leader
  at: 220ms
  to: 220ms
  ```
  ```{predict} Is entry 1 safe?
  - [x] Yes
  - [ ] No
  ```
- 1 min: **The figure**
  ```{moment}
  figure: all
  ```
"""


@pytest.fixture
def talk(person, tmp_path):
    (tmp_path / "words.plan.md").write_text(PLAN, encoding="utf-8")
    return lambda slide, stop=0: present(person, "words", slide, stop, tmp_path)


def box(person):
    return person.window.presenter.paper_words.beside.box


def has_commit_indexes(person):
    return all("commitIndex" in " ".join(row.facts) for row in person.window.logs.table.rows)


def test_the_box_follows_the_stops(person, talk):
    talk(0)
    click_remote(person, "G")
    next_stop(person)
    assert box(person).deciding == "start-election"


def test_the_key_hides_the_box_that_a_slide_asks_for(person, talk):
    talk(1)
    assert box(person).chapters == BOXES["request_vote"]
    click_remote(person, "G")
    assert box(person) is None


@pytest.mark.long
def test_both_aids_wait_for_the_answer_of_a_poll(person, talk):
    talk(2)
    press(person, "figure-box", "paper-words")
    assert "after the answer" in person.window.presenter.prompt.text
    assert (box(person), has_commit_indexes(person)) == (None, False)
    next_stop(person)
    assert box(person)
    assert has_commit_indexes(person)


@pytest.mark.long
def test_a_diagram_names_its_rpcs(person):
    present(person, "third-class", 2, 1)
    click_remote(person, "W")
    arrows = person.window.stage.diagram.sheet.panels[0].places.diagram.arrows
    assert "RequestVote, term 2" in {arrow.label for arrow in arrows}


@pytest.mark.long
def test_the_names_stay_on_the_next_slide(person, talk):
    show = talk(0)
    click_remote(person, "W")
    show.open(1, 2)
    state = still_frame(person.session.moment, ()).state
    flights = state.cluster.flights.values()
    labels = {message_state(state, flight, has_words=True).words.label for flight in flights}
    assert "Request\nVote" in labels


@pytest.mark.long
def test_an_experiment_can_turn_the_names_off(person, talk):
    show = talk(0)
    press(person, "paper-words")
    show.detours.begin()
    assert has_commit_indexes(person)
    press(person, "paper-words")
    assert not has_commit_indexes(person)


@pytest.mark.long
def test_the_end_of_the_talk_turns_everything_off(person, talk):
    talk(0)
    press(person, "figure-box", "paper-words", "pen", "present")
    is_pen_held = person.window.presenter.pen.is_held
    assert (box(person), has_commit_indexes(person), is_pen_held) == (None, False, False)


@pytest.mark.long
def test_the_whole_figure_shows_one_box_at_each_stop(person, talk):
    talk(3)
    seen = []
    for _ in BOXES:
        seen.append(person.window.presenter.paper_words.alone.box.chapters)
        next_stop(person)
    assert seen == [*BOXES.values()]


@pytest.mark.long
def test_each_bar_shows_what_another_one_turned_on(person, talk):
    talk(0)
    window = person.window
    console = Console(window.context, window.class_plans, window.theme)
    for button in console.bar.switches.values():
        button.click()
    console.remove()
    assert all(button.isChecked() for button in window.findChild(ProjectedBar).switches.values())


@pytest.mark.long
def test_a_bare_cluster_has_the_box_too(person):
    person.elect()
    press(person, "present")
    person.window.findChild(DemoBar).switches["figure-box"].click()
    assert box(person).lines


@pytest.mark.usefixtures("person")
def test_a_low_box_leaves_out_details_before_it_shrinks_its_text():
    shown = ShownBox(BOXES["leaders"], "", {"commit": "commitIndex = 3"}, "commit")
    document = box_document(shown, QRectF(0, 0, 460, 420), LIGHT)
    assert document.defaultFont().pixelSize() >= LEAST_PX
    assert "heartbeats while" not in document.toPlainText()


@pytest.mark.usefixtures("person")
@pytest.mark.parametrize("name", ["state", "overview"])
def test_a_short_box_keeps_the_names_of_the_variables(name):
    shown = ShownBox.whole(name) if name == "overview" else ShownBox(BOXES[name])
    assert "lastApplied" in box_document(shown, QRectF(0, 0, 460, 200), LIGHT).toPlainText()
