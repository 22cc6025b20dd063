"""A teacher plays a story, and keeps it with the strip."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.sim.actions.types import Crash
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.lessons.library.source import final_test_source
from raftviz.teaching.lessons.model.final_test_numbers import NEW_TESTS
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.story_lesson import lesson_obstacle
from raftviz.ui.base.files.controller import KEPT
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.stage.caption.widget import CaptionWidget
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from raftviz.ui.teaching.slides.editor.dialog import NO_POINTS, PLAYED, VOTE_REMOVED, StoryStrip
from raftviz.ui.teaching.slides.editor.edits import StoryEdits
from raftviz.ui.teaching.slides.editor.opening import edit_slide
from raftviz.ui.teaching.slides.slide_forms import TextSlideDialog
from raftviz.ui.teaching.slides.slide_list import SlideList
from tests.teaching.slides.played_stories import REPEATED_REQUEST, played
from tests.ui.stray_windows import new_windows
from tests.ui.teaching.slides.class_window import (
    PLAN,
    ask_at_last_decision,
    begin,
    choose_in_strip,
    click_remote,
    dialog_of,
    drawn,
    next_stop,
    one_screen,
    person,
    press,
    projected,
    resize,
    titles,
)

__all__ = ["one_screen", "person"]

pytestmark = pytest.mark.slow


@pytest.fixture
def strip(person):
    person.window.controller.open(played(REPEATED_REQUEST))
    press(person, "add-slide")
    person.window.filing.let_go()
    return dialog_of(person)


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_hall_reads_what_the_strip_shows(person, strip):
    strip.row.card_at(1).sentence.setPlainText("<b>Mine</b> & *yours*")
    ask_at_last_decision(strip)
    fields = [card.sentence for card in drawn(strip) if card.is_kept]
    texts = [field.toPlainText() or field.placeholderText() for field in fields]
    strip.submit()
    press(person, "present")
    assert len(person.window.class_plans.show.shown.stops) == len(texts)
    for text in texts:
        assert " ".join(text.split())[:20] in projected(person)
        next_stop(person)


def test_a_running_move_is_kept_with_its_ending(person):
    person.window.controller.open(session := played(REPEATED_REQUEST))
    end = session.count
    session.seek_event(end - 6)
    press(person, "add-slide")
    person.window.filing.let_go()
    assert dialog_of(person).edits.draft.parts[0].moment_at(-1).count == end


@pytest.mark.long
def test_a_second_question_becomes_a_second_slide(person, strip):
    ask_at_last_decision(strip)
    drawn(strip)
    strip.row.card_at(1).ask.click()
    assert strip.row.current == strip.edits.draft.votes[0]
    strip.submit()
    assert len(person.window.class_plans.show.slides) == 2


@pytest.mark.long
def test_a_new_vote_is_selected(strip):
    ask_at_last_decision(strip)
    assert [strip.row.current] == strip.edits.draft.votes


@pytest.mark.long
@pytest.mark.parametrize("button", ["begin", "end", "leave-out"])
def test_a_change_can_be_undone_and_redone(strip, button):
    strip.row.select(2)
    seen = []
    for name in (button, "undo", "redo"):
        strip.buttons[name].click()
        seen.append(all(card.is_kept for card in strip.row.cards.values()))
    assert seen == [False, True, False]


@pytest.mark.long
def test_the_strip_says_that_an_edit_has_removed_the_vote(strip):
    ask_at_last_decision(strip)
    strip.row.select(2)
    strip.buttons["end"].click()
    assert strip.message.text() == VOTE_REMOVED


def test_the_button_names_its_decision(strip):
    assert drawn(strip)[-1].ask.text() == "Ask here: execute"


@pytest.mark.long
def test_the_buttons_have_the_same_places_for_adding_and_editing(person, strip):
    ask_at_last_decision(strip)
    drawn(strip)
    place = strip.buttons["lesson"].geometry()
    strip.submit()
    edit_slide(person.window.context, person.window.class_plans, 0)
    assert dialog_of(person).buttons["lesson"].geometry() == place


def click_slide(person, strip, monkeypatch):
    """Click a slide while the window has unsaved moves. Return the list and the played session.

    This is no fixture, because events are processed after one. On a slow machine, the slide would open then.
    """
    strip.submit()
    person.window.controller.open(session := played("5"))
    person.window.class_plans.fetch_suspended()
    person.window.controller.actions.dispatch(Crash(1))
    monkeypatch.setattr(person.window.filing.autosave, "save_now", lambda: True)
    slides = person.window.findChildren(SlideList)[-1]
    slides.list.itemClicked.emit(slides.list.item(0))
    return slides, session


def test_a_double_click_on_a_slide_keeps_the_played_moves(person, strip, monkeypatch):
    slides, session = click_slide(person, strip, monkeypatch)
    slides.list.itemActivated.emit(slides.list.item(0))
    dialog_of(person).reject()
    assert (person.session, slides.opening.isActive()) == (session, False)


def test_a_click_on_a_slide_says_where_the_played_moves_are(person, strip, monkeypatch, qtbot):
    _, session = click_slide(person, strip, monkeypatch)
    qtbot.waitUntil(lambda: person.session is not session)
    assert person.window.statusBar().currentMessage() == KEPT


def test_undo_restores_a_note(strip):
    strip.note.setPlainText("Mine")
    strip.buttons["undo"].click()
    assert strip.note.toPlainText() == ""


@pytest.mark.long
def test_the_keyboard_edits_the_story(person, strip):
    strip.activateWindow()
    strip.buttons["options"].setFocus()
    click_remote(person, "Tab", "Home", "Del", "Right", "Return")
    QTest.keyClicks(QApplication.focusWidget(), "Mine")
    click_remote(person, "Return", "Right", "Del", "Return", "Ctrl+Z")
    draft = strip.edits.draft
    assert (draft.kept[:2], draft.steps[1].stop.sentence) == ([1, 2], "Mine")


def test_a_change_waits_for_the_previous_one(strip, qtbot):
    seconds = iter(range(10**6))
    edits = StoryEdits(strip.edits.draft, lambda: next(seconds), strip)
    edits.apply(lambda draft: draft.rewording(1, "Mine"))
    assert edits.is_busy
    edits.apply(lambda draft: draft.leaving_out(0))
    qtbot.waitUntil(lambda: not edits.is_busy)
    assert edits.draft.parts[0].prepared.stops[0].sentence == "Mine"


def test_a_story_can_be_saved_after_an_unexpected_error(person, strip):
    with pytest.raises(ZeroDivisionError):
        strip.apply(lambda _: 1 / 0)
    strip.submit()
    assert person.window.class_plans.plan is not None


def test_an_option_reaches_the_slide(strip):
    choose_in_strip(strip, "options", "Timeline")
    assert strip.edits.draft.parts[0].prepared.panels == ("timeline",)


@pytest.mark.long
@pytest.mark.parametrize(("answer", "is_open"), [(1, False), (2, True)])
def test_cancelling_asks_about_a_typed_sentence(person, strip, answer, is_open):
    strip.row.card.sentence.setPlainText("Mine")
    QTest.keyClick(strip, Qt.Key.Key_Escape)
    strip.findChild(ConfirmDialog).buttons[answer].click()
    assert (strip.isVisible(), person.window.class_plans.plan) == (is_open, None)


@pytest.mark.long
def test_a_saved_lesson_becomes_homework(strip):
    ask_at_last_decision(strip)
    strip.buttons["lesson"].click()
    strip.buttons["homework"].click()
    (item,) = strip.findChild(AssignmentDialog).slides
    assert (item.title, item.points > 0) == (strip.title.text(), True)


def test_a_lesson_without_a_question_is_no_homework(strip):
    strip.buttons["lesson"].click()
    assert NO_POINTS in strip.message.text()


@pytest.mark.long
def test_a_comparison_says_why_it_is_no_lesson(person):
    person.window.opener.open_path("lost-entry")
    press(person, "add-slide")
    strip = dialog_of(person)
    drawn(strip)
    strip.buttons["lesson"].click()
    assert strip.message.text() == as_sentence(lesson_obstacle(*strip.edits.draft.parts))


@pytest.mark.long
def test_in_a_lesson_the_strip_also_offers_what_was_played(person):
    person.window.lessons.ask_to_open("mine", "who-will-lead")
    press(person, "add-slide")
    dialog_of(person).contents.textActivated.emit(PLAYED)
    dialog_of(person).submit()
    assert not person.window.class_plans.show.slide.lesson


@pytest.mark.long
@pytest.mark.parametrize("lesson", ["who-may-lead", final_test_source(NEW_TESTS[0]).name])
def test_a_hunt_or_a_test_asks_before_the_strip_shows_its_answers(person, lesson):
    person.window.lessons.ask_to_open(lesson)
    press(person, "add-slide")
    assert person.window.findChild(StoryStrip) is None
    person.window.findChild(ConfirmDialog).buttons[0].click()
    person.window.findChild(StoryStrip).submit()
    assert person.window.class_plans.show.slide.lesson.startswith(lesson)


@pytest.mark.long
def test_a_slide_that_another_program_has_changed_meanwhile_stays(person, tmp_path, qtbot):
    show, path = begin(person), tmp_path / "class.plan.md"
    edit_slide(person.window.context, person.window.class_plans, 0)
    path.write_text(PLAN.replace("Predict", "By hand"), encoding="utf-8")
    qtbot.waitUntil(lambda: show.slide.title == "By hand")
    dialog_of(person).submit()
    assert titles(path) == ["By hand", "Predict", "On paper."]


@pytest.mark.long
def test_each_stop_of_a_figure_has_one_picture(person):
    plans = person.window.class_plans
    plans.open(str(classes_folder() / "figure-8.plan.md"))
    edit_slide(person.window.context, plans, 0)
    cards = [card for card in drawn(dialog_of(person)) if card.is_kept]
    assert [card.picture.picture.isNull() for card in cards] == [False] * 5


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_caption_is_as_large_as_on_the_projector(person):
    person.elect()
    press(person, "add-slide")
    strip = dialog_of(person)
    drawn(strip)
    size = strip.findChild(CaptionWidget).headline_font().pointSizeF()
    strip.submit()
    person.window.filing.let_go()
    press(person, "present")
    resize(person, 1280, 720)
    assert size == pytest.approx(person.window.caption_widget.headline_font().pointSizeF(), 0.01)


@pytest.mark.long
def test_only_steps_near_the_view_get_cards(person):
    person.window.controller.open(played("400" + "; request book Ann; 100" * 20))
    press(person, "add-slide")
    strip = dialog_of(person)
    assert len(drawn(strip)) < 20 < len(strip.edits.draft.steps)


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_hall_does_not_wait_through_the_pauses_of_a_story(person):
    person.window.controller.open(played("400; crash S1; 3000"))
    press(person, "add-slide")
    person.window.filing.let_go()
    dialog_of(person).submit()
    press(person, "present")
    next_stop(person)
    press(person, "present-next")
    for _ in range(25):
        person.wait(0.2)
    assert person.session.time_us == pytest.approx(3_400_000, abs=1)


@pytest.mark.long
def test_a_new_vote_gets_the_focus(strip):
    button = drawn(strip)[-1].ask
    button.setFocus()
    button.click()
    assert strip.focusWidget() is strip.row.card


def test_a_strip_with_a_choice_of_contents_opens_as_one_window(person):
    person.window.lessons.ask_to_open("mine", "who-will-lead")
    with new_windows() as shown:
        press(person, "add-slide")
    assert shown == ["StoryStrip"]
    assert dialog_of(person).contents.isVisible()


def test_typed_texts_outlast_a_change_of_the_contents(person):
    person.window.lessons.ask_to_open("mine", "who-will-lead")
    press(person, "add-slide")
    strip = dialog_of(person)
    strip.title.insert("My title")
    strip.note.setPlainText("My note")
    strip.contents.textActivated.emit(PLAYED)
    assert (strip.title.text(), strip.note.toPlainText()) == ("My title", "My note")
    strip.submit()


def test_the_form_of_a_slide_stays_open_if_the_plan_refuses_the_slide(person):
    dialog = TextSlideDialog(person.window.context, Slide(2, "Mine"), lambda _: "the plan is full")
    dialog.show()
    dialog.submit()
    assert (dialog.isVisible(), dialog.fault.text()) == (True, "The plan is full.")
    dialog.reject()
