"""A teacher shows Figure 8, and edits its stops."""

import re
from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel

from raftviz.compat.archived_lessons import archived_text
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.ui.shell.figure_view import FigureView
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from raftviz.ui.teaching.slides.editor.opening import edit_slide
from raftviz.ui.teaching.slides.slide_show import SlideShow
from tests.ui.teaching.slides import class_window
from tests.ui.teaching.slides.class_window import dialog_of, press, to_next_stop
from tests.ui.user import Person

person, one_screen = class_window.person, class_window.one_screen
pytestmark = pytest.mark.slow


@pytest.fixture
def show(person: Person) -> SlideShow:
    person.window.class_plans.open(str(classes_folder() / "figure-8.plan.md"))
    return person.window.class_plans.show


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_class_sees_five_figures_and_the_question_only_around_the_vote(
    person: Person, show: SlideShow
) -> None:
    press(person, "present")
    view, seen = person.window.findChild(FigureView), []
    for stop in show.shown.stops:
        assert view.isVisible()
        assert view.accessibleDescription() == stop.sentence
        seen.append(any(card.isVisible() for card in person.window.findChildren(PredictCard)))
        to_next_stop(person)
    assert seen == [False, False, True, True, False]
    for name in ("(e)", "(d)"):  # The first key leaves the end screen.
        person.window.layouts.presenter.back()
        assert show.shown.current_stop.name == name


@pytest.mark.long
def test_edited_stops_appear_at_once_and_can_be_undone(person: Person, show: SlideShow) -> None:
    plans = person.window.class_plans
    edit_slide(person.window.context, plans, 0)
    dialog = dialog_of(person)
    dialog.buttons["leave-out"].click()
    dialog.row.select(dialog.edits.draft.kept[0])
    dialog.row.card.sentence.setPlainText("Mine.")
    dialog.submit()
    assert (len(show.shown.stops), person.window.controller.given_caption_text) == (4, "Mine.")
    plans.history.undo()
    assert len(show.shown.stops) == 5


@pytest.mark.long
@pytest.mark.parametrize(
    "others",
    ["", "an-entry S9 stops: remove\n", "an-entry gone: Kept.\n", "an-entyr done: Kept.\n"],
)
def test_the_dialog_writes_names_and_keeps_unknown_stops(person: Person, tmp_path, others) -> None:
    path, plans = tmp_path / "old.plan.md", person.window.class_plans
    slide = "- 1 min: [B](lesson:replicating-a-command#an-entry)"
    stops = f"```{{stops}} edition 4\nan-entry 1: Mine.\n{others}```"
    path.write_text(f"---\ntitle: A\n---\n{slide}\n{stops}\n", encoding="utf-8")
    plans.open(str(path))
    edit_slide(person.window.context, plans, 0)
    dialog_of(person).submit()
    written = plans.show.slide.stops
    assert (written.rest, written.lines) == (
        "",
        ["an-entry start: Mine.", *others.splitlines()],
    )
    assert plans.show.shown.text.data.decode() == archived_text("fourth", "replicating-a-command")


OWN_LESSON = "---\ntitle: Mine\n---\n# One\n\nThe first text.\n"


@pytest.fixture
def own_plan(person: Person, tmp_path: Path) -> Path:
    """A plan whose first slide has a hand-written stop in the teacher's lesson, and whose second has none."""
    (tmp_path / "mine.md").write_text(OWN_LESSON, encoding="utf-8")
    slide, stops = "- 1 min: [B](lesson:mine)\n", "```{stops} current\none start: Mine.\n```\n"
    path = tmp_path / "own.plan.md"
    path.write_text(f"---\ntitle: A\n---\n{slide}{stops}{slide}", encoding="utf-8")
    person.window.class_plans.open(str(path))
    return path


def copies_in(path: Path) -> int:
    """Return how many slides of a saved plan have a copy of the lesson."""
    copies = (slide.lesson_copy for slide in read_plan(path.read_bytes()).slides)
    return sum("| The first text." in copy.lines for copy in copies if copy)


class TestSavedPlanContainsTheLessonsOfItsStops:
    def test_after_any_change(self, person: Person, own_plan: Path) -> None:
        plans = person.window.class_plans
        plans.change(plans.show.slides, 0, "Another title")
        assert (copies_in(own_plan), plans.show.is_visible) == (1, True)

    def test_under_another_name(self, person: Person, own_plan: Path) -> None:
        plans, other = person.window.class_plans, own_plan.with_name("other.plan.md")
        plans.save_as(other)
        assert (copies_in(own_plan), copies_in(other), plans.show.is_visible) == (0, 1, True)

    @pytest.mark.long
    @pytest.mark.parametrize(("sentence", "copies"), [("Mine, too.", 2), ("", 1)])
    def test_if_the_dialog_chooses_a_stop(self, person: Person, own_plan, sentence, copies) -> None:
        edit_slide(person.window.context, person.window.class_plans, 1)
        dialog = dialog_of(person)
        dialog.row.card.sentence.setPlainText(sentence)
        dialog.submit()
        assert copies_in(own_plan) == copies


@pytest.mark.long
@pytest.mark.usefixtures("one_screen", "shipped")
@pytest.mark.parametrize("step", ["one-server", "one-side-continues"])
def test_a_slide_has_no_instructions_for_a_single_student(person: Person, tmp_path, step) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text(f"---\ntitle: A\n---\n- 1 min: [B](lesson:why-agree#{step})", encoding="utf-8")
    person.window.class_plans.open(str(path))
    press(person, "present")
    widgets = (*person.window.findChildren(QLabel), *person.window.findChildren(QAbstractButton))
    texts = " ".join(widget.text() for widget in widgets if widget.isVisible())
    assert "seat" in texts
    assert not re.search(r"(?i)click (S1|the servers)|Hint|Show me", texts)
