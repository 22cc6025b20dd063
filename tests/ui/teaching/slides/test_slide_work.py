"""Counts the work for which a teacher waits when a class or a slide opens."""

import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QEvent, QObject
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.edits import add_bookmark
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.panel import LazyPanel
from raftviz.ui.panels.history.model import HistoryModel
from raftviz.ui.stage import widget as stage_widget
from raftviz.ui.teaching.lessons.cards.page_zoom import PageZoom
from raftviz.ui.teaching.lessons.column import step_page
from raftviz.ui.teaching.lessons.column.slide_column import SlideColumn
from raftviz.ui.teaching.lessons.column.step_widgets import StepWidgets
from tests.ui.teaching.slides.class_window import one_screen, person, press
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

MOMENT = """
- 1 min: **A cluster**

  ```{moment}
  at: 30 ms
  ```

  ```{session}
  raft 1
  cluster 3
  timeout S1
  run 60ms
  ```
"""

PLAN = f"""---
title: A talk
---
{MOMENT}{MOMENT.replace("cluster 3", "cluster 5")}
- 5 min: [Predict](lesson:mine#who-will-lead)
- 1 min: Only a title.
"""

Spy = Callable[[object, str], Mock]


class _StyleChanges(QObject):
    def __init__(self, widget: QWidget) -> None:
        super().__init__(widget)
        self.count = 0
        widget.installEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        self.count += event.type() == QEvent.Type.StyleChange
        return False


@pytest.fixture
def spy(monkeypatch: pytest.MonkeyPatch) -> Spy:
    def watch(owner: object, name: str) -> Mock:
        calls = Mock(wraps=getattr(owner, name))
        monkeypatch.setattr(owner, name, lambda *args: calls(*args))  # noqa: PLW0108 - binds self
        return calls

    return watch


@pytest.fixture
def talk(person: Person, tmp_path: Path) -> Person:
    (path := tmp_path / "talk.plan.md").write_text(PLAN, encoding="utf-8")
    person.window.class_plans.open(str(path))
    person.window.class_plans.show.cache.stop()  # The previews have stages of their own.
    press(person, "present")
    QApplication.processEvents()
    return person


def open_slide(person: Person, number: int) -> None:
    show = person.window.class_plans.show
    list(show.cache.preparing(show.slides[number]))
    show.open(number)
    QApplication.processEvents()
    assert show.number == number


def test_the_window_keeps_the_large_text_between_two_slides(talk: Person, spy: Spy) -> None:
    zooms = spy(talk.window.stage, "set_slide_zoom")
    open_slide(talk, 1)
    assert zooms.call_count == 0


def test_the_stage_reads_a_new_slide_once(talk: Person, spy: Spy) -> None:
    states = spy(stage_widget, "stage_state")
    open_slide(talk, 1)
    assert states.call_count == 1


def test_presenting_chapters_lays_out_the_stage_once(person: Person, spy: Spy) -> None:
    person.elect()
    add_bookmark(person.session, "Elected")
    frames = spy(person.window.canvas, "show_frame")
    person.window.presenter.toggle()
    assert frames.call_count == 1


def test_the_ring_behind_a_title_gets_only_its_final_size(talk: Person, spy: Spy) -> None:
    open_slide(talk, 2)
    placements = spy(talk.window.canvas, "setGeometry")
    press(talk, "next-part")
    assert len({call.args[0].getRect() for call in placements.call_args_list}) == 1


def test_a_new_slide_refreshes_the_panels_once(talk: Person, spy: Spy) -> None:
    refreshes = spy(talk.window.controller, "refresh")
    open_slide(talk, 1)
    assert refreshes.call_count == 1


def test_the_next_slide_takes_no_picture_of_the_screen(talk: Person, spy: Spy) -> None:
    pictures = spy(talk.window, "grab")
    press(talk, "next-part")
    assert pictures.call_count == 0


def test_the_text_of_a_slide_is_measured_once(talk: Person, spy: Spy) -> None:
    measurements = spy(step_page, "shared_sizes")
    open_slide(talk, 2)
    assert measurements.call_count == 1


def test_a_question_after_a_slide_run_is_built_once(talk: Person, spy: Spy) -> None:
    for number in (2, 1):
        open_slide(talk, number)
    columns = spy(StepWidgets, "for_slide")
    open_slide(talk, 2)
    assert columns.call_count == 1


def test_the_panel_for_questions_is_created_in_advance(talk: Person, qtbot) -> None:
    show = talk.window.class_plans.show
    panel = Mock(LazyPanel, view=None)
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(talk.window.context.panels, PanelId.LESSON, panel)
        show.cache.take(show.slides)
        qtbot.waitUntil(lambda: panel.open.called)


def test_opening_a_class_updates_the_menus_once(person: Person, tmp_path: Path, spy: Spy) -> None:
    (path := tmp_path / "title.plan.md").write_text("---\ntitle: T\n---\n- 1 min: A", "utf-8")
    updates = spy(person.window.command_actions["undo"], "setEnabled")
    person.window.class_plans.open(str(path))
    assert updates.call_count == 1


def test_the_list_of_slides_imports_neither_the_editor_nor_pillow() -> None:
    code = "import sys, raftviz.ui.teaching.slides.slide_list; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    assert not {"PIL", "raftviz.ui.teaching.slides.editor.dialog"} & {*loaded}


def test_presenting_sizes_the_text_of_the_slide_once(talk: Person, spy: Spy) -> None:
    press(talk, "present")
    zooms = spy(talk.window.stage, "set_slide_zoom")
    press(talk, "present")
    assert zooms.call_count == 1


def test_the_text_stays_large_behind_a_title(talk: Person, spy: Spy) -> None:
    zooms = spy(talk.window.stage, "set_slide_zoom")
    for number in (3, 1):
        open_slide(talk, number)
    assert zooms.call_count == 0


def test_presenting_styles_each_widget_once_and_no_hidden_panel(talk: Person) -> None:
    press(talk, "present")
    window = talk.window
    history = window.panels[PanelId.HISTORY].view
    counters = [_StyleChanges(widget) for widget in (window.canvas, history, window.toolbar)]
    press(talk, "present")
    assert [counter.count for counter in counters] == [1, 0, 0]


def test_opening_a_class_lays_out_only_its_slide(person: Person, tmp_path: Path, spy: Spy) -> None:
    (path := tmp_path / "talk.plan.md").write_text(PLAN, encoding="utf-8")
    person.window.controller.clock = lambda: 0.0  # The slide opens in one step.
    frames = spy(person.window.canvas, "show_frame")
    person.window.class_plans.open(str(path))
    assert frames.call_count == 1


def test_a_class_opens_only_the_run_of_its_slide(person: Person, tmp_path: Path, spy: Spy) -> None:
    (path := tmp_path / "talk.plan.md").write_text(PLAN, encoding="utf-8")
    person.window.controller.clock = lambda: 0.0  # The slide opens in one step.
    opened = spy(person.window.controller, "open")
    person.window.class_plans.open(str(path))
    assert opened.call_count == 1


def test_a_broken_first_slide_replaces_the_run_and_says_why(person: Person, tmp_path: Path) -> None:
    plan = "---\ntitle: T\n---\n- 1 min: [Gone](lesson:no-such-lesson)"
    (path := tmp_path / "broken.plan.md").write_text(plan, encoding="utf-8")
    person.window.controller.clock = lambda: 0.0
    before = person.session
    person.window.class_plans.open(str(path))
    assert person.session is not before
    assert person.window.statusBar().currentMessage().startswith("Slide 1 can't be shown.")


def test_hidden_history_lists_no_slide(talk: Person, spy: Spy) -> None:
    updates = spy(HistoryModel, "update")
    open_slide(talk, 1)
    assert updates.call_count == 0


def test_a_sample_is_measured_once_for_each_size(talk: Person, spy: Spy) -> None:
    column = SlideColumn([text_label("Who will lead?")])
    measurements = spy(PageZoom, "height_at")
    assert column.heights(1.5, 300) == column.heights(1.5, 300)
    assert measurements.call_count == 2  # the texts, and the part below them
