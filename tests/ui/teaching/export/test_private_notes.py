"""Test that private notes reach no audience in the window, and that captions do. See also ``tests/cli``."""

from pathlib import Path

import attrs
import pytest

from raftviz.compat.scenario_notes import PRIVATE_NOTES
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session import edits
from raftviz.core.session.bookmarks import bookmarks_text
from raftviz.core.session.session import Session
from raftviz.core.sim.history import BranchLabel
from raftviz.files.trace_files import RecordingOpening
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.slides.class_plan import ClassPlan, Slide
from raftviz.teaching.slides.stop_choices import StopChoices
from raftviz.teaching.slides.story_draft import reading_story
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.panels.history.branch_controller import BranchController
from raftviz.ui.panels.history.rows import mark_rows
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.teaching.export.saving import save_page
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.console import note_of
from tests.files.session_files import written
from tests.teaching.slides.played_stories import kept_text, story_of
from tests.ui.base.files.file_dialogs import choose_file
from tests.ui.teaching.export.pages import everything_in, session_of, whole, write_page
from tests.ui.teaching.slides.class_window import one_screen, person, press
from tests.ui.user import SharedWindow

__all__ = ["one_screen", "person"]  # fixtures

pytestmark = [pytest.mark.usefixtures("qapp"), pytest.mark.slow]

SECRET = "Wake up the last row"

SCENARIO = """cluster 3 seed=1
timeout S1
at 50ms bookmark "elected"
caption The author explains
at 100ms crash S2
bookmark caption
note The story goes on
at 120ms
"""


def with_typed_notes() -> Session:
    session = session_of(SCENARIO)
    session.seek(110_000)
    edits.add_bookmark(session, "mine", SECRET)
    edits.edit_branch_label(session, session.branch, BranchLabel("main", SECRET))
    session.go_to_end()
    return session


@pytest.fixture(params=["just typed", "saved and reopened"])
def session(request: pytest.FixtureRequest) -> Session:
    session = with_typed_notes()
    if request.param == "just typed":
        return session
    reopened = Session.of_scenario(parse_scenario(written(session)))
    assert reopened.bookmarks[-1].note == reopened.branch.label.note == SECRET
    return reopened


def test_a_new_slide_has_a_typed_note_only_as_its_speaker_note(session: Session) -> None:
    draft = story_of(session)
    slide = result_of(draft.finishing())
    assert SECRET not in kept_text(draft)
    assert SECRET not in attrs.evolve(slide, note="").text
    assert SECRET in slide.note


@pytest.mark.parametrize("times_us", [(), (0, 120_000)])
def test_a_page_has_no_typed_note(
    session: Session, tmp_path: Path, times_us: tuple[int, ...]
) -> None:
    page = write_page(tmp_path / "page.html", whole(session, *times_us))
    assert SECRET not in everything_in(page)


def test_a_page_keeps_the_captions_of_a_scenario(tmp_path: Path) -> None:
    text = everything_in(write_page(tmp_path / "page.html", whole(with_typed_notes())))
    assert "The author explains" in text
    assert "The story goes on" in text


def test_a_recording_saves_a_typed_note_but_its_page_leaves_it_out(tmp_path: Path) -> None:
    def reopened(session: Session) -> Session:
        opening = RecordingOpening("run", "\n".join([*recording_lines(session.history), ""]))
        result_of(opening.working())
        return opening.session

    recorded = reopened(session_of(SCENARIO))
    edits.edit_branch_label(recorded, recorded.branch, BranchLabel("main", SECRET))
    recorded = reopened(recorded)
    assert recorded.branch.label.note == SECRET
    assert SECRET not in everything_in(write_page(tmp_path / "page.html", whole(recorded)))


def test_going_to_a_bookmark_doesnt_announce_its_typed_note(shared_window: SharedWindow) -> None:
    person = shared_window.open(with_typed_notes())
    person.window.context.get(BranchController).go_to(person.session.bookmarks[-1])
    assert "mine" in person.status
    assert SECRET not in person.status


@pytest.mark.parametrize("name", ["out.html", "out.jsonl"])
def test_an_export_says_how_to_show_notes_that_used_to_be_shown(
    person, qtbot, tmp_path: Path, name: str
) -> None:
    session, files = session_of(SCENARIO.replace("caption The", "note The")), person.window.filing
    person.window.controller.open(session)
    if name == "out.html":
        save_page(person.window.context, "A run", [whole(session)])
        choose_file(person, tmp_path / name)
    else:
        files.write_recording(tmp_path / name)
    qtbot.waitUntil(lambda: PRIVATE_NOTES in person.status)


def stored_slide() -> Slide:
    """Return a slide as a teacher pasted it together from a run that version 1 had saved."""
    session = with_typed_notes()
    session.go_to_start()
    old = written(session).replace("raft 2", "raft 1").replace("\ncaption The story goes on", "")
    run = Directive("session", "", old.replace("caption", "note").splitlines(), 0)
    return Slide(2, "Stored", directives=(run,), stops=StopChoices(only_bookmarks=True).directive)


def test_editing_a_stored_slide_moves_the_notes_of_its_run_to_its_speaker_note() -> None:
    draft = result_of(reading_story(stored_slide(), None, ()))
    draft = result_of(draft.retelling(draft.prepared.session.bookmarks))
    slide = result_of(draft.finishing())
    assert SECRET not in kept_text(draft) + attrs.evolve(slide, note="").text
    assert slide.note.count(f"mine: {SECRET}") == 1


def test_the_teacher_is_told_once_about_a_plan_with_such_a_slide(person, tmp_path: Path) -> None:
    path = tmp_path / "old.plan.md"
    path.write_text(ClassPlan("Old", (stored_slide(),)).text, encoding="utf-8")
    for _ in range(2):
        person.window.class_plans.open(str(path))
    (dialog,) = person.window.findChildren(ConfirmDialog)
    assert "“Stored”" in dialog.details
    dialog.close()
    assert SECRET in note_of(person.window.class_plans, person.window.context.get(LessonController))


@pytest.mark.usefixtures("one_screen")
def test_the_panels_hide_notes_only_while_presenting(person) -> None:
    def shown() -> str:
        session = person.session
        texts = [row.note for row in mark_rows(session)]
        texts += map(str, inspect(session.moment, None, session.bookmarks).rows)
        return " ".join([*texts, bookmarks_text(session.bookmarks, session.history)])

    person.window.controller.open(with_typed_notes())
    press(person, "present")
    assert SECRET not in shown()
    press(person, "present")
    assert SECRET in shown()


@pytest.mark.parametrize(("command", "has_note"), [("save", True), ("export", False)])
def test_saving_a_recording_keeps_its_notes_but_exporting_it_doesnt(
    person, qtbot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str, has_note: bool
) -> None:
    opening = RecordingOpening("run", "\n".join([*recording_lines(with_typed_notes().history), ""]))
    result_of(opening.working())
    person.window.controller.open(opening.session)
    path, files = tmp_path / "out.jsonl", person.window.filing
    monkeypatch.setattr(files, "_ask_for_file", lambda *arguments: arguments[-1](path))
    getattr(files, command)()
    qtbot.waitUntil(path.exists)
    assert (SECRET in path.read_text(encoding="utf-8")) == has_note
