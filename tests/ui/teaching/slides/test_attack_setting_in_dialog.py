"""The dialog turns attacks on for new assignments, and leaves corrected ones as they were."""

import pytest

from tests.teaching.homework.attack_plans import NEW, OLD
from tests.ui.teaching.slides.assignment_dialog import dialog, saved, tick
from tests.ui.teaching.slides.class_window import person

__all__ = ["dialog", "person"]  # fixtures


@pytest.mark.long
def test_a_new_assignment_uses_attacks(dialog, tmp_path, qtbot):
    tick(dialog, "exercise:quorum")
    assert saved(dialog, tmp_path / "new.plan.md", qtbot).items[0].has_attacks


@pytest.mark.long
@pytest.mark.parametrize(("text", "has_attacks"), [(OLD, False), (NEW, True)], ids=["old", "new"])
def test_a_corrected_assignment_keeps_its_check(text, has_attacks, dialog, tmp_path, qtbot):
    path = tmp_path / "votes.plan.md"
    path.write_text(text, encoding="utf-8")
    dialog.load(path)
    tick(dialog, "exercise:may_vote")
    assert {item.has_attacks for item in saved(dialog, path, qtbot).items} == {has_attacks}
