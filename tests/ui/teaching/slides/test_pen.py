"""In a presentation, dragging on empty space draws. Everything else keeps its meaning."""

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.ui.stage.playback.time_slider import TimeSlider
from raftviz.ui.teaching.slides.console import Console
from tests.teaching.slides.sample_decks import write_deck
from tests.ui.teaching.slides.class_window import one_screen, person, press
from tests.ui.teaching.slides.what_if_bar import present

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

LEFT = Qt.MouseButton.LeftButton
PLAN = """---
title: A class
---

- 1 min: A title
- 1 min: ![Logs](deck.pdf#page=2)
- 1 min: **A cluster**

  ```{moment}
  scenario: leader-crashes
  ```

- 1 min: Another title
"""


def drag(widget, start, end):
    """Use the mouse as the operating system does: through the window."""
    QApplication.processEvents()
    window = widget.window()
    start, end = widget.mapTo(window, start), widget.mapTo(window, end)
    QTest.mousePress(window.windowHandle(), LEFT, pos=start)
    QTest.mouseMove(window.windowHandle(), end)
    QTest.mouseRelease(window.windowHandle(), LEFT, pos=end)


def drag_across(canvas):
    """Drag from empty space through the ring, as for the line of a partition."""
    QApplication.processEvents()
    drag(canvas, QPoint(3, canvas.height() // 3), QPoint(canvas.width() - 3, canvas.height() // 2))


def strokes(person):
    return len(person.window.presenter.pen.strokes)


@pytest.fixture
def talk(person, tmp_path):
    write_deck(tmp_path / "deck.pdf")
    (tmp_path / "pen.plan.md").write_text(PLAN, encoding="utf-8")
    return lambda number: present(person, "pen", number, folder=tmp_path)


@pytest.fixture
def canvas(person):
    """The ring of a presentation without a plan."""
    person.elect()
    press(person, "present")
    QApplication.processEvents()
    return person.window.canvas


@pytest.mark.parametrize("number", range(3))
@pytest.mark.parametrize("command", ["present-next", "next-part"])
def test_ink_stays_on_a_slide_until_the_talk_goes_on(person, talk, number, command):
    talk(number)
    drag_across(person.window.canvas)
    drawn = strokes(person)
    press(person, command)
    assert (drawn, strokes(person)) == (1, 0)


@pytest.mark.parametrize("command", ["present-next", "present-back", "present", "leave-mode"])
def test_ink_stays_without_a_plan_until_a_step_the_end_or_esc(person, canvas, command):
    drag_across(canvas)
    drawn = strokes(person)
    press(person, command)
    assert (drawn, strokes(person)) == (1, 0)


def test_drawing_does_not_plan_a_partition(canvas):
    drag_across(canvas)
    assert not canvas.planner.is_active


def test_after_the_talk_the_same_drag_plans_a_partition(person, canvas):
    press(person, "present")
    drag_across(canvas)
    assert (canvas.planner.is_active, strokes(person)) == (True, 0)


def test_the_open_partition_editor_gets_the_line(person, canvas):
    canvas.planner.begin(suggests=False)
    drag_across(canvas)
    assert (canvas.planner.preview is not None, strokes(person)) == (True, 0)


def test_a_drag_on_the_teachers_screen_does_not_plan_a_partition(person, talk):
    talk(2)
    window = person.window
    console = Console(window.context, window.class_plans, window.theme)
    console.show()
    console.refresh()
    drag_across(console.cluster.stage.canvas)
    is_planning = console.cluster.stage.canvas.planner.is_active
    console.remove()
    assert not is_planning


def test_a_click_on_a_server_selects_it_and_keeps_the_ink(person, canvas):
    drag_across(canvas)
    drag(canvas, person.server_at(2), person.server_at(2))
    assert (person.selected_server(), strokes(person)) == (2, 1)


def test_a_click_on_empty_space_clears_the_selection(person, canvas):
    person.click_server(2)
    drag(canvas, QPoint(3, 90), QPoint(4, 91))
    assert (person.selected_server(), strokes(person)) == (None, 0)


def test_a_server_can_be_dragged_out_of_the_network(person, canvas):
    drag(canvas, person.server_at(2), QPoint(canvas.width() + 200, 0))
    assert (bool(person.state.network.groups), strokes(person)) == (True, 0)


def test_the_time_slider_can_be_dragged(person, canvas):
    slider, before = person.window.play_bar.findChild(TimeSlider), person.session.time_us
    drag(slider, slider.rect().center(), QPoint(0, slider.height() // 2))
    assert (person.session.time_us < before, strokes(person)) == (True, 0)


def test_the_held_pen_also_draws_from_a_server(person, talk):
    talk(2)
    press(person, "pen")
    canvas = person.window.canvas
    QApplication.processEvents()
    places = (
        QPointF(x, y) for x in range(0, canvas.width(), 9) for y in range(0, canvas.height(), 9)
    )
    start = next(filter(canvas.pointer.takes_drag, places)).toPoint()
    drag(canvas, start, start + QPoint(40, 40))
    assert strokes(person) == 1
