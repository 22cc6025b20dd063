"""A hall sees a large picture and one text, and never has to scroll."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel

from raftviz.ui.base.theme.theme import PROJECTOR
from raftviz.ui.shell.presenter.projected_bar import ProjectedBar
from raftviz.ui.teaching.lessons.cards.against_raft_cards import AGAINST_RAFT, AgainstRaftCard
from raftviz.ui.teaching.lessons.column.scrolling import StepArea
from raftviz.ui.teaching.lessons.polls.widgets import PollForm
from tests.ui.teaching.slides.class_votes import (
    DECISION,
    ask,
    decide,
    finish_search,
    skip_to_endings,
    vote,
)
from tests.ui.teaching.slides.class_window import one_screen, person, press, projected, resize
from tests.ui.user import Person

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

CODE = "[Code](lesson:old-entries#find-the-missing-condition)"
MOMENT = "**A moment**\n\n  ```{moment}\n  scenario: leader-crashes\n  to: 1 ms\n  ```\n"


@pytest.mark.long
def test_a_second_vote_on_eight_long_choices_needs_no_scrolling(person: Person, tmp_path: Path):
    wrong = "".join(
        f"  - [ ] It waits until {n} other servers have stored the entry\n" for n in range(7)
    )
    ask(
        person,
        tmp_path,
        f"{MOMENT}\n  ```{{predict}} What now?\n  - [x] Nothing\n{wrong}  ```\n",
        presents=True,
    )
    vote(person, *range(8)).again.click()
    resize(person, 1280, 720)
    area = person.window.findChild(StepArea)
    assert area.isVisible()
    assert area.verticalScrollBar().maximum() == 0


@pytest.mark.long
def test_a_question_has_no_second_text_and_no_buttons_of_a_lesson(person: Person, tmp_path: Path):
    ask(
        person,
        tmp_path,
        f"{DECISION}\n\n  ```{{stops}}\n  a-shorter-log question: MINE\n  ```\n",
        presents=True,
    )
    window = person.window
    assert "MINE" in projected(person)
    assert window.lessons.run.current.question.facts[0] not in projected(person)
    assert projected(person).count("MINE") == 1
    assert not window.panels["lessons"].view.buttons.isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_the_text_is_below_the_whiteboard_after_a_wrong_vote(person: Person, tmp_path: Path):
    stops = "  ```{stops}\n  at-most-one-leader question: MINE\n  ```\n"
    slide = f"[A vote](lesson:a-leader-falls#at-most-one-leader)\n\n{stops}"
    show = ask(person, tmp_path, slide, presents=True)
    decide(person, right=35, wrong=80)
    press(person, "present-next")
    finish_search(show)
    assert show.wrong_answer.player.story.run.texts[0] in projected(person)
    assert not person.window.lessons.audience.slide_text.has_column


@pytest.mark.long
def test_the_whiteboard_and_the_title_grow_with_the_screen(person: Person, tmp_path: Path):
    ask(person, tmp_path, DECISION, presents=True)
    window, sizes = person.window, []
    for size in ((1280, 720), (2560, 1440)):
        resize(person, *size)
        sizes.append((window.stage.logs.grid.shape.size, window.headline.font().pointSizeF()))
    assert all(large > 1.8 * small for small, large in zip(*sizes, strict=True))


@pytest.mark.long
def test_the_window_is_as_before_after_the_presentation(person: Person, tmp_path: Path):
    window = person.window
    size = window.caption_widget.font().pointSizeF()
    ask(person, tmp_path, DECISION, presents=True)
    press(person, "present")
    assert window.caption_widget.isVisible()
    assert window.caption_widget.font().pointSizeF() == pytest.approx(size)
    assert window.panels["lessons"].view.buttons.isVisible()
    assert not window.stage.logs.grid.room.fits_contents


@pytest.mark.long
def test_a_number_stays_in_the_line_of_its_word(person: Person, tmp_path: Path):
    ask(person, tmp_path, DECISION, presents=True)
    labels = person.window.findChildren(QLabel)
    assert any("term\N{NO-BREAK SPACE}2" in label.text() for label in labels)


def test_a_dark_presentation_keeps_its_large_text(person: Person):
    press(person, "present")
    person.window.looks.toggle_theme()
    assert person.window.theme.dark
    assert person.window.theme.text_scale == PROJECTOR.text_scale


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_choices_with_code_replace_the_picture_only_in_the_hall(person: Person, tmp_path: Path):
    ask(person, tmp_path, CODE, presents=True)
    assert not person.window.stage.isVisible()
    press(person, "present")
    assert person.window.stage.isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_what_if_replaces_choices_with_code_by_the_picture(person: Person, tmp_path: Path):
    ask(person, tmp_path, CODE, presents=True)
    bar = person.window.findChild(ProjectedBar)
    assert bar.isVisible()
    bar.buttons["what-if"].click()
    assert person.window.stage.isVisible()
    assert bar.isVisible()
    assert not person.window.context.panel_widgets["lessons"].isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_choices_with_code_return_with_their_votes(person: Person, tmp_path: Path):
    show = ask(person, tmp_path, CODE, presents=True)
    vote(person, 35, 80, 5)
    show.detours.begin()
    show.back()
    QApplication.processEvents()
    (form,) = [form for form in person.window.findChildren(PollForm) if form.isVisible()]
    assert [field.value() for field in form.hands] == [35, 80, 5]
    assert not person.window.stage.isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_both_endings_show_the_value_in_conflict(person: Person, tmp_path: Path):
    show = ask(person, tmp_path, "[A request](lesson:partitions#what-each-side-believes)")
    decide(person, right=35, wrong=80)
    skip_to_endings(person, show)
    values = [
        ending.table.rows[0].machine.values[-1].text
        for ending in show.wrong_answer.player.story.endings
    ]
    assert values == ["Cy", "Ann"]


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_the_remote_leads_through_the_replay_of_a_hunt(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, "[Raft](lesson:two-leaders#compare-both-runs)", presents=True)
    home = person.session
    person.window.findChild(QAbstractButton, AGAINST_RAFT).click()
    assert person.window.findChild(AgainstRaftCard)
    press(person, *["present-next"] * 3)
    assert person.window.lessons.side_trips.player.is_finished
    press(person, "present-next")
    assert (person.session, show.number) == (home, 0)
