"""A teacher's own slide with a decision is fit for a hall."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.ui.teaching.slides.editor.opening import edit_slide
from tests.teaching.slides.decision_slides import deciding
from tests.ui.teaching.slides.class_votes import ask
from tests.ui.teaching.slides.class_window import (
    ask_at_last_decision,
    dialog_of,
    next_stop,
    one_screen,
    person,
    projected,
)
from tests.ui.teaching.slides.what_if_bar import actions
from tests.ui.user import Person

pytestmark = pytest.mark.long

__all__ = ["one_screen", "person"]

MOMENT = "```{moment}\nscenario: leader-crashes\nto: 400 ms\npanels: timeline\nselect: S1\n```\n"

VOTE = deciding("RequestVote * -> *", MOMENT)


@pytest.mark.usefixtures("one_screen")
def test_the_class_reads_lettered_choices_without_the_facts_of_the_picture(
    person: Person, tmp_path: Path
) -> None:
    ask(person, tmp_path, VOTE, presents=True)
    assert "A)" in projected(person)
    assert "Your log is empty" not in projected(person)


def test_panels_wait_for_the_answer(person: Person, tmp_path: Path) -> None:
    ask(person, tmp_path, VOTE, presents=True)
    assert not person.window.context.panel_widgets["timeline"].isVisible()
    next_stop(person)
    assert person.window.context.panel_widgets["timeline"].isVisible()


@pytest.mark.usefixtures("one_screen")
def test_the_buttons_of_a_slides_server_wait_for_a_click(person: Person, tmp_path: Path) -> None:
    ask(person, tmp_path, f"**Mine**\n{MOMENT}", presents=True)
    assert not actions(person)
    person.click_server(1)
    assert actions(person)


def test_the_dialog_tells_what_a_wrong_answer_will_show(person: Person, tmp_path: Path) -> None:
    ask(person, tmp_path, deciding("RequestVote S3 -> S2"))
    edit_slide(person.window.context, person.window.class_plans, 0)
    preview = dialog_of(person).preview
    while preview.search.isActive():
        QApplication.processEvents()
    assert "leads to harm" in preview.label.text()


def test_the_dialog_tries_a_newly_chosen_decision(person: Person, tmp_path: Path) -> None:
    ask(person, tmp_path, f"**Mine**\n{MOMENT}")
    edit_slide(person.window.context, person.window.class_plans, 0)
    dialog = dialog_of(person)
    ask_at_last_decision(dialog)
    while dialog.preview.search.isActive():
        QApplication.processEvents()
    assert "leads to" in dialog.preview.label.text()
