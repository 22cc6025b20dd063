"""A run keeps its bookmarks, its events, and every note and caption.

The window has saved ``saved-demo`` and ``story-saved-as-run``. A teacher has typed ``typed-captions``, because saving
leaves out each ``bookmark caption``. The teacher continued this run as ``saved-demo``, and typed the notes that begin
with “Private” in the app. ``story-saved-as-run`` is the run of a slide from the story editor.
"""

import pytest

from raftviz.core.session.session import Session
from raftviz.files.session_file import SessionLoader
from tests.compat import stored_results
from tests.compat.stored_editions import stored, unpacked

EDITION = 15

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("name", stored(EDITION, "runs"))]


@pytest.fixture
def session(name: str, tmp_path_factory: pytest.TempPathFactory) -> Session:
    path = unpacked(EDITION, "runs", tmp_path_factory) / f"{name}.raft"
    loader = SessionLoader(path.read_text(encoding="utf-8"))
    list(loader.working())
    return loader.session


def test_a_run_keeps_its_bookmarks_and_events(session, name):
    assert stored_results.marked_run(session) == stored(EDITION, "runs")[name]["run"]


def test_a_run_keeps_its_notes_and_captions(session, name):
    assert stored_results.run_texts(session) == stored(EDITION, "runs")[name]["texts"]


def test_only_a_storys_steps_turn_their_notes_into_captions(session, name):
    described = *session.bookmarks, *(branch.label for branch in session.history.visible)
    has_notes, has_captions = (
        any(getattr(item, field) for item in described) for field in ("note", "caption")
    )
    is_private = name in ("saved-demo", "typed-captions")
    assert (has_notes, has_captions) == (is_private, not is_private)
