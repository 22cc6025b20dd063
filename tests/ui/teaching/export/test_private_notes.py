"""Test that notes typed in the app reach no audience, and that an author's notes still do."""

from pathlib import Path

import attrs
import pytest

from raftviz.core.recordings.writer import recording_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session import edits
from raftviz.core.session.session import Session
from raftviz.core.sim.history import BranchLabel
from raftviz.files.trace_files import RecordingOpening
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.stop_choices import StopChoices
from raftviz.teaching.slides.story_draft import reading_story
from raftviz.ui.panels.history.branch_controller import BranchController
from tests.files.session_files import written
from tests.teaching.slides.played_stories import kept_text, story_of
from tests.ui.teaching.export.pages import everything_in, session_of, whole, write_page
from tests.ui.user import SharedWindow

pytestmark = [pytest.mark.usefixtures("qapp"), pytest.mark.slow]

SECRET = "Wake up the last row"

SCENARIO = """cluster 3 seed=1
timeout S1
at 50ms bookmark "elected"
note The author explains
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


def test_a_stored_slide_keeps_the_notes_of_its_bookmarks_as_captions_after_an_edit() -> None:
    session = with_typed_notes()
    session.go_to_start()
    run = Directive("session", "", written(session).splitlines(), 0)
    slide = Slide(2, "Stored", directives=(run,), stops=StopChoices(only_bookmarks=True).directive)
    draft = result_of(reading_story(slide, None, ()))
    assert SECRET in kept_text(result_of(draft.retelling(draft.prepared.session.bookmarks)))


@pytest.mark.parametrize("times_us", [(), (0, 120_000)])
def test_a_page_has_no_typed_note(
    session: Session, tmp_path: Path, times_us: tuple[int, ...]
) -> None:
    page = write_page(tmp_path / "page.html", whole(session, *times_us))
    assert SECRET not in everything_in(page)


def test_a_page_keeps_the_notes_and_captions_of_a_scenario(tmp_path: Path) -> None:
    text = everything_in(write_page(tmp_path / "page.html", whole(with_typed_notes())))
    assert "The author explains" in text
    assert "The story goes on" in text


@pytest.mark.parametrize(("note", "public"), [("The author explains",) * 2, (SECRET, "")])
def test_an_authors_note_is_public_until_the_user_changes_it(note: str, public: str) -> None:
    session = session_of(SCENARIO)
    changed = edits.change_bookmark(session, session.bookmarks[0], "renamed", note)
    assert changed.public_note == public


def test_an_exported_recording_has_no_typed_note(session: Session) -> None:
    assert SECRET not in "".join(recording_lines(session.history))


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
