"""The slide about the disk shows its shelves only after the vote, because they have the answer."""

import pytest

from tests.ui.teaching.slides.class_window import one_screen, person
from tests.ui.teaching.slides.what_if_bar import present_slide

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped", "one_screen")]

__all__ = ["one_screen", "person"]


def test_the_class_sees_no_disk_before_its_vote(person):
    present_slide(person, "Backup: What must be on disk")
    assert not person.window.stage.logs.table.has_disks


def test_the_class_sees_the_disks_after_its_vote(person):
    present_slide(person, "Backup: What must be on disk", -1)
    assert person.window.stage.logs.table.has_disks
