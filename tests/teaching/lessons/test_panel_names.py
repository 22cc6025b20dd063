"""Code and lessons call a panel by its title, and files keep its id."""

import pytest

from raftviz.core.reference.panel_titles import PanelId, panel_id, panel_title
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.step_needs import uses_panel


@pytest.mark.parametrize("panel", PanelId)
def test_a_panel_is_named_like_its_title(panel: PanelId) -> None:
    assert panel.name == panel_title(panel).upper().replace(" ", "_")


@pytest.mark.parametrize(("name", "stored"), [("history", "story"), ("selection", "inspector")])
def test_a_title_is_read_as_the_stored_id(name: str, stored: str) -> None:
    assert panel_id(name) == panel_id(stored) == stored


@pytest.mark.parametrize("name", ["selection", "inspector"])
def test_a_step_uses_a_linked_panel_under_each_name(name: str) -> None:
    step = LessonStep("Step", 1, (Prose(text=f"Open [it](view:{name}).", line=2),), "step")
    assert uses_panel(step, PanelId.SELECTION)
