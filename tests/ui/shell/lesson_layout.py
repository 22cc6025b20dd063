"""Finds the lesson view of a window, and writes lessons to show in it."""

from pathlib import Path

from PySide6.QtWidgets import QApplication, QLabel

from raftviz.ui.lesson_check.step_height import WINDOW
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.stories.endings import EndingsView
from raftviz.ui.teaching.lessons.column.step_operations import StepOperations
from raftviz.ui.teaching.lessons.column.step_rules import StepRules
from raftviz.ui.teaching.lessons.column.step_sliders import StepSliders
from raftviz.ui.teaching.lessons.window.view import LessonView
from tests.teaching.lessons.sample_lessons import CRASH, HEAD
from tests.ui.user import Person

LONG = CRASH.replace("S1 is the leader in term 2.", "A paragraph.\n\n" * 40)


def view_of(person: Person, name: str | Path, step: int = 0) -> LessonView:
    person.window.resize(*WINDOW)
    assert person.window.lessons.open(str(name))
    person.window.lessons.steps.begin_at(step)
    QApplication.processEvents()
    assert person.window.layouts.lesson_view is not None
    return person.window.layouts.lesson_view


def corner_of_main_button(window: MainWindow) -> tuple[int, int]:
    button = window.panels["lessons"].view.buttons.on
    return button.mapTo(window, button.rect().bottomRight()).toTuple()


def sentences_outside_column(window: MainWindow):
    """Yield what the window says around and on the stage. Panels, endings and keys belong to pictures.

    The lines of a ``{rules}`` are the picture of their step.
    """
    for part in (window.caption_widget, window.statusBar()):
        if part.isVisible():
            yield f"the {type(part).__name__} is visible"
    own = *window.places.frames.values(), *window.stage.findChildren(EndingsView)
    if window.lessons.rules_cover_stage:
        own += (*window.findChildren(StepRules),)
    keys = [
        cover.key for kind in (StepSliders, StepOperations) for cover in window.findChildren(kind)
    ]
    for label in window.places.findChildren(QLabel):
        is_sentence = label.isVisible() and label.text().endswith((".", "?", "!"))
        if is_sentence and label not in keys and not any(part.isAncestorOf(label) for part in own):
            yield label.text()
    if not window.stage.isVisible():
        return
    state, table = window.stage._state, window.logs.table
    secrecy, badge = state.moment.secrecy, state.backdrop.bug_words
    if badge[1:] and not (state.kept.has(("bugs",)) or "bugs" in secrecy.given):
        yield badge[0]
    for note in (row.note for row in table.rows if row.note):
        if note.harm_lines and secrecy.precedes_terms and not state.kept.has(("note", note.lines)):
            yield note.lines[0]


def file_with(folder: Path, body: str) -> Path:
    path = folder / "a-lesson.md"
    path.write_text(HEAD + body, encoding="utf-8")
    return path
