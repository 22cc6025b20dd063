"""A class sees what a wrong answer causes, although the teacher has counted no hands."""

from pathlib import Path

import pytest

from raftviz.core.changes.change import SAVES
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.slides.class_question import RIGHT, asked_question
from raftviz.teaching.slides.stop_choices import read_choices
from raftviz.ui.teaching.slides.editor.opening import edit_slide
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.talk_texts import PLAYS_STORY
from raftviz.ui.teaching.slides.what_if.other_answer import other_answer, try_clicked_answer
from tests.teaching.slides.decision_slides import deciding
from tests.ui.teaching.slides.class_votes import (
    DECISION,
    MOMENT,
    ON_REQUEST,
    ask,
    decide,
    finish_search,
    skip_to_endings,
    vote,
)
from tests.ui.teaching.slides.class_window import (
    click_remote,
    dialog_of,
    next_stop,
    one_screen,
    person,
    press,
    projected,
    resize,
)
from tests.ui.teaching.slides.what_if_bar import bar_of, click, present_slide
from tests.ui.user import Person

pytestmark = pytest.mark.slow

__all__ = ["one_screen", "person"]

PAGED = "\n\n  ```{stops} other-answer\n  ```\n"
AT_ONCE = PAGED.replace("other-answer", "other-ending")


def reveal(person: Person, folder: Path, slide: str) -> SlideShow:
    show = ask(person, folder, slide)
    while not show.shown.run.state.revealed:
        next_stop(person)
    return show


def watch(person: Person, show: SlideShow) -> None:
    finish_search(show)
    while person.session.playback.playing:
        person.wait(1)


def page_to_harm(person: Person, show: SlideShow) -> None:
    """Play each move of the wrong answer, and check that it waits for its key."""
    watch(person, show)
    for scene in range(len(person.session.texts)):
        assert person.session.scene == scene - 1
        press(person, "present-next")
        watch(person, show)
    if show.wrong_answer.player.story.verdict:
        press(person, "present-next")
    assert show.wrong_answer.player.endings is None


@pytest.mark.long
@pytest.mark.parametrize(
    "slide",
    [DECISION, MOMENT, deciding("RequestVote S3 -> S2")],
    ids=["lesson", "belief", "moment"],
)
def test_after_the_answer_page_down_plays_the_harm(person: Person, tmp_path: Path, slide) -> None:
    show = reveal(person, tmp_path, slide + PAGED)
    answer = show.player.stop
    press(person, "present-next")
    page_to_harm(person, show)
    assert person.session.violations
    press(person, "present-next")
    assert show.wrong_answer.player.endings.isVisible()
    press(person, "present-next")
    assert not show.wrong_answer.is_active
    assert show.player.stop is not answer


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_arrows_lead_through_the_harm_and_out_of_it(person: Person, tmp_path: Path) -> None:
    show = reveal(person, tmp_path, DECISION + PAGED)
    click_remote(person, "F11", "Right")
    page_to_harm(person, show)
    click_remote(person, "Right", "Left")
    assert (person.session.is_over, show.wrong_answer.player.endings) == (True, None)
    click_remote(person, "Left", "Left")
    assert not person.session.is_over
    click_remote(person, *["Right"] * 5)
    assert show.number == 1


@pytest.mark.long
def test_a_plan_without_the_word_goes_on(person: Person, tmp_path: Path) -> None:
    show = reveal(person, tmp_path, DECISION)
    press(person, "present-next")
    assert show.number == 1


@pytest.mark.long
def test_the_harm_of_a_wrong_vote_is_not_played_twice(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, DECISION + PAGED)
    decide(person, right=1, wrong=2)
    skip_to_endings(person, show)
    next_stop(person)
    press(person, "present-next")
    assert show.number == 1


@pytest.mark.long
def test_as_a_what_if_it_returns_to_its_stop(person: Person, tmp_path: Path) -> None:
    show = reveal(person, tmp_path, DECISION + PAGED)
    answer = show.player.stop
    other_answer(show).choose()
    watch(person, show)
    assert person.session.violations
    press(person, "present-next", "present-next")
    assert show.player.stop is answer


def test_an_open_question_offers_all_answers_and_stays_open(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, MOMENT)
    right, believed, odd = other_answer(show).choose()
    for offer, words in ((right, RIGHT), (believed, "Suppose"), (odd, "“No”")):
        offer.choose()
        assert words in person.window.controller.given_caption_text
    press(person, "leave-mode")
    assert show.player.stop.state.is_asking


@pytest.mark.long
def test_the_strip_stores_the_choice(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, DECISION)
    edit_slide(person.window.context, person.window.class_plans, 0)
    dialog = dialog_of(person)
    dialog.other_answer.click()
    dialog.submit()
    assert read_choices(show.slide.stops).shows_other_answer


def test_an_answer_that_ends_with_an_ellipsis_is_no_group(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, MOMENT.replace("Mondays", "Mondays…"))
    assert not any(offer.is_group for offer in other_answer(show).choose())


def test_after_the_answer_a_story_says_that_it_goes_back(person: Person, tmp_path: Path) -> None:
    show = reveal(person, tmp_path, deciding("RequestVote S3 -> S2") + PAGED)
    press(person, "present-next")
    finish_search(show)
    assert person.window.controller.given_caption_text.startswith("Let's go back and suppose")


def show_endings(person: Person, folder: Path, slide: str = DECISION) -> SlideShow:
    show = reveal(person, folder, slide + AT_ONCE)
    press(person, "present-next")
    finish_search(show)
    return show


@pytest.mark.long
@pytest.mark.parametrize("slide", [DECISION, MOMENT], ids=["decision", "belief"])
def test_the_other_ending_takes_one_press(person: Person, tmp_path: Path, slide) -> None:
    show = show_endings(person, tmp_path, slide)
    assert show.wrong_answer.player.endings.isVisible()
    press(person, "present-next")
    assert not show.wrong_answer.is_active


@pytest.mark.long
def test_the_other_ending_names_the_rule_of_a_belief(person: Person, tmp_path: Path) -> None:
    show = show_endings(person, tmp_path, MOMENT)
    assert show.wrong_answer.player.story.opening in projected(person)


@pytest.mark.long
def test_one_press_leads_back_from_the_other_ending(person: Person, tmp_path: Path) -> None:
    show = show_endings(person, tmp_path)
    press(person, "present-back")
    assert not show.wrong_answer.is_active
    assert show.player.stop.state.revealed


@pytest.mark.long
def test_a_wrong_vote_takes_one_press_in_both_directions(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, DECISION + AT_ONCE)
    decide(person, right=1, wrong=2)
    shows_endings = []
    for key in ("present-next", "present-next", "present-back", "present-back"):
        press(person, key)
        watch(person, show)
        shows_endings.append(show.wrong_answer.offers_story)
    assert shows_endings == [True, False, True, False]
    assert show.awaits_vote


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_space_plays_the_story_of_the_other_ending(person: Person, tmp_path: Path) -> None:
    show = reveal(person, tmp_path, DECISION + AT_ONCE)
    click_remote(person, "F11", "Right")
    finish_search(show)
    assert PLAYS_STORY in projected(person)
    click_remote(person, "Space")
    player = show.wrong_answer.player
    assert (player.sentence, person.session.playback.playing) == (player.story.opening, True)
    watch(person, show)
    press(person, "present-next")
    assert player.endings.isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_without_room_for_both_diagrams_each_takes_a_press(person: Person, tmp_path: Path) -> None:
    show = show_endings(person, tmp_path, deciding("RequestVote S3 -> S2"))
    press(person, "present")
    resize(person, 1280, 720)
    view = show.wrong_answer.player.endings.view
    for height in range(700, 200, -20):
        view.setFixedHeight(height)
        if view.omitted_side == 1:
            break
    omitted = [view.omitted_side]
    for key in ("present-next", "present-back"):
        press(person, key)
        omitted.append(view.omitted_side)
    assert (omitted, view.diagram.isVisible()) == ([1, 0, 1], True)
    assert not view.other_ending.text()  # It would be about the run that is not shown.


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_wrong_rule_is_no_caption_of_rafts_run(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, MOMENT + ON_REQUEST, presents=True)
    next_stop(person)
    click(person, "wrong-answer")
    finish_search(show)
    resize(person, 1280, 720)
    endings = show.wrong_answer.player.endings
    for height in range(900, 200, -20):
        endings.view.setFixedHeight(height)
        if endings.view.omitted_side == 1:
            break
    shown = [
        (
            "Suppose " in str(person.window.controller.given_caption),
            "What if" in person.window.headline.text(),
        )
    ]
    for key in ("present-next", "present-back"):
        press(person, key)
        shown.append(
            (
                "Suppose " in str(person.window.controller.given_caption),
                "What if" in person.window.headline.text(),
            )
        )
    assert shown == [(True, True), (False, False), (True, True)]


@pytest.mark.long
@pytest.mark.usefixtures("shipped", "one_screen")
def test_rafts_run_is_not_headed_as_the_outcome_of_a_wrong_answer(person: Person) -> None:
    show = present_slide(person, "Figure 8: When leaders crash", -1)
    try_clicked_answer(show, *asked_question(show.visible_slide).wrong_answers)
    assert person.window.headline.text() == "Why not “Yes”?"


@pytest.mark.usefixtures("one_screen")
class TestOnRequest:
    def test_a_wrong_vote_leads_straight_to_the_answer(self, person: Person, tmp_path) -> None:
        show = ask(person, tmp_path, DECISION + ON_REQUEST)
        decide(person, right=1, wrong=2)
        next_stop(person)
        assert (show.wrong_answer.is_active, show.player.stop.state.revealed) == (False, 1)

    def test_an_uncounted_second_vote_keeps_the_commonest_mistake(self, person, tmp_path) -> None:
        slide = MOMENT.replace("Mondays", "Mondays `believes: commit_any_term`")
        asked = asked_question(ask(person, tmp_path, slide + ON_REQUEST).shown)
        asked.run.progress.polls[asked.place] = Poll((0, 0, 0), first=Poll((1, 2, 3)))
        assert asked.commonest_mistake == asked.answers[2]

    @pytest.mark.long
    def test_the_button_appears_only_after_the_answer(self, person: Person, tmp_path) -> None:
        ask(person, tmp_path, DECISION + ON_REQUEST, presents=True)
        button = bar_of(person).buttons["wrong-answer"]
        before = button.isVisible()
        next_stop(person)
        assert (before, button.isVisible()) == (False, True)

    @pytest.mark.long
    def test_the_button_shows_the_endings_of_the_commonest_mistake(self, person, tmp_path) -> None:
        slide = MOMENT.replace("Mondays", "Mondays `believes: commit_any_term`")
        show = ask(person, tmp_path, slide + ON_REQUEST, presents=True)
        vote(person, 9, 2, 3)
        next_stop(person)
        click(person, "wrong-answer")
        finish_search(show)
        assert "Mondays" in show.wrong_answer.headline
        assert show.wrong_answer.player.endings.isVisible()


@pytest.mark.long
def test_the_strip_keeps_the_other_ending(person: Person, tmp_path: Path) -> None:
    show = ask(person, tmp_path, DECISION + AT_ONCE)
    edit_slide(person.window.context, person.window.class_plans, 0)
    dialog = dialog_of(person)
    dialog.other_answer.click()
    dialog.other_answer.click()
    dialog.title.setText("Another title")
    dialog.submit()
    assert show.slide.title == "Another title"
    assert "other-ending" in person.window.class_plans.path.read_text(encoding="utf-8")


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_each_page_of_a_wide_story_takes_a_press(person: Person, tmp_path: Path) -> None:
    show = show_endings(person, tmp_path, deciding("RequestVote S3 -> S2"))
    press(person, "present")
    view = show.wrong_answer.player.endings.view
    for width in range(1000, 200, -20):
        view.setFixedWidth(width)
        if view.has_page(1):
            break
    pages = [view.tabs.page]
    for key in ("present-next", "present-back"):
        press(person, key)
        pages.append(view.tabs.page)
    assert pages == [0, 1, 0]


@pytest.mark.long
@pytest.mark.usefixtures("one_screen", "shipped")
def test_a_dense_story_of_the_second_class_labels_only_its_first_disk(person: Person) -> None:
    show = present_slide(person, "Backup: What must be on disk")
    while not show.shown.run.state.revealed:
        next_stop(person)
    click(person, "wrong-answer")
    finish_search(show)
    view = show.wrong_answer.player.endings.view
    view.choose(cards=False)
    marks = view.diagram.sheet.panels[0].places.marks
    assert [bool(it.notes) for it in marks if it.mark.kind in SAVES] == [True, False]
