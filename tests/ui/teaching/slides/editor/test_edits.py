"""A new edit in the strip discards the versions that Redo would restore."""

import pytest
from PySide6.QtCore import QObject

from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.story import Story
from raftviz.ui.teaching.slides.editor.edits import StoryEdits
from tests.teaching.slides.played_stories import played, story_of


def renaming(title):
    return lambda draft: draft.described(title, 1, "")


def rewording(draft):
    return draft.rewording(draft.kept[0], "Mine")


def refusing(_draft):
    raise SlideError("this change is impossible")


@pytest.fixture(scope="module")
def story():
    return Story((story_of(played("whiteboard on; elect S1 with S2 S3"), "First"),))


@pytest.fixture
def edits(qapp, story):
    """Yield the second of four versions. The clock stands still, so each change ends at once."""
    parent = QObject()
    edits = StoryEdits(story, lambda: 0.0, parent)
    edits.apply(*map(renaming, ("Second", "Third", "Fourth")), edits.undone, edits.undone)
    yield edits
    edits.stop()


@pytest.mark.parametrize("edit", [renaming("New"), rewording], ids=["at once", "in steps"])
def test_after_a_new_edit_there_is_nothing_to_redo(edits, edit):
    edits.apply(edit)
    assert not edits.later


def test_a_redo_that_waits_for_a_new_edit_keeps_this_edit(edits):
    """The strip applies both together if the teacher types, and then clicks Redo."""
    edits.apply(renaming("New"), edits.redone)
    assert edits.draft.slide.title == "New"


def test_undoing_a_new_edit_skips_the_discarded_versions(edits):
    edits.apply(renaming("New"), edits.undone, edits.undone)
    assert edits.draft.slide.title == "First"


@pytest.mark.parametrize("edit", [lambda draft: draft, refusing], ids=["no change", "refused"])
def test_an_edit_without_effect_keeps_the_versions_for_redo(edits, edit):
    edits.apply(edit)
    edits.apply(edits.redone, edits.redone)
    assert edits.draft.slide.title == "Fourth"
