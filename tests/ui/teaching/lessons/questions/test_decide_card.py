"""A student and a class answer the block ``{decide}`` in the window."""

from html import unescape

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.decision import NO, YES
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.ui.lesson_check.step_height import find_long_steps
from raftviz.ui.teaching.lessons.control.stakes import Stakes
from raftviz.ui.teaching.lessons.questions.decide_card import DecideCard, DecidedCard
from raftviz.ui.teaching.lessons.window.bars import LessonBar
from raftviz.ui.teaching.student_decisions.cards import VerdictCard
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView
from raftviz.ui.teaching.student_decisions.missing_rule import MissingRule
from tests.teaching.lessons.lesson_steps import archived_file
from tests.teaching.lessons.sample_lessons import REPAIR, REPAIR_HEAD, lesson
from tests.ui.answering import give_answer
from tests.ui.teaching.lessons.handouts.handout_html import handout
from tests.ui.teaching.lessons.lesson_panel import card, words

pytestmark = pytest.mark.slow


@pytest.fixture
def window(shared_window, tmp_path):
    window = shared_window.open(Session.of_settings(Settings(seed=4))).window
    path = tmp_path / f"{tmp_path.name}.md"
    path.write_text(REPAIR_HEAD + REPAIR, encoding="utf-8")
    assert window.lessons.open(str(path))
    return window


def decide(window, answer):
    give_answer(window, answer)
    window.lessons.steps.skip_to_verdict()


def shown(window, kind):
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    return window.panels["lessons"].view.findChild(kind)


@pytest.mark.long
def test_a_student_makes_three_decisions_in_a_row(window):
    for answer in (NO, YES, 2):
        window.lessons.steps.read_on()
        assert window.controller.session.moment.secrecy.viewpoint is not None
        decide(window, answer)
    assert window.lessons.run.is_finished


def test_the_card_does_not_repeat_the_message_that_the_whiteboard_shows(window, tmp_path):
    window.lessons.open(str(archived_file(tmp_path, "repairing-a-follower")))
    window.lessons.steps.begin_at(1)
    assert shown(window, DecideCard).form.description.isHidden()


def test_a_decision_that_is_a_guess_says_so(window, tmp_path):
    path = tmp_path / "guess.md"
    body = REPAIR.replace("because:", "id: check\nguess: yes\nbecause:", 1)
    path.write_text(REPAIR_HEAD + body, encoding="utf-8")
    window.lessons.open(str(path))
    assert "Guess" in [label.text() for label in shown(window, DecideCard).findChildren(QLabel)]


def test_a_wrong_answer_is_a_side_trip_before_another_try(window):
    decide(window, YES)
    player, run = window.lessons.side_trips.player, window.lessons.run
    player.finish_search()
    assert window.controller.picture_question is None
    for _ in ("skip", "try again"):
        assert window.controller.session is not run.session
        assert shown(window, DecideCard) is None
        shown(window, ConsequenceView).main.click()
    assert window.controller.session is run.session
    decide(window, NO)
    assert "The check protects the log." in words(shown(window, DecidedCard))
    window.lessons.steps.read_on()
    assert shown(window, DecideCard).form.decision.right == YES


def test_in_a_test_the_side_trip_waits_and_the_reason_comes_first(window, monkeypatch):
    monkeypatch.setattr(type(window.lessons.run.lesson), "is_test", True)
    decide(window, YES)
    player = window.lessons.side_trips.player
    player.finish_search()
    assert not player.has_begun
    assert not shown(window, VerdictCard).reason.isHidden()


@pytest.mark.parametrize("answer", [NO, YES])
def test_no_verdict_stands_beside_a_message_in_flight(window, answer):
    flight = window.lessons.run.current.open_decision.flight
    give_answer(window, answer)
    assert flight.id in window.controller.session.moment.state.flights
    assert shown(window, VerdictCard) is None


def test_next_does_not_pass_a_verdict_that_has_not_appeared(window, tmp_path):
    window.lessons.open(str(archived_file(tmp_path, "repairing-a-follower")))
    window.lessons.steps.begin_at(1)
    give_answer(window, NO)
    window.panels["lessons"].view.buttons.on.click()
    assert window.lessons.run.number == 1
    assert shown(window, VerdictCard) is not None


def compare_endings(window, *answers):
    for answer in answers:
        window.lessons.side_trips.go_on()
        decide(window, answer)
    if not window.lessons.side_trips.decided.is_revealed:
        window.lessons.steps.answer(window.lessons.run.current.open_decision.right)
        window.lessons.side_trips.show([*window.lessons.run.current.answers.values()][-1])
    player = window.lessons.side_trips.player
    player.finish_search()
    player.show(at_end=True)
    return player


def test_a_side_trip_can_be_watched_again(window):
    compare_endings(window, YES).leave()
    assert shown(window, ConsequenceView) is None
    shown(window, DecidedCard).findChild(QAbstractButton).click()
    assert window.lessons.side_trips.is_away


@pytest.mark.long
def test_homework_does_not_name_the_missing_rule(window, monkeypatch):
    compare_endings(window, YES).leave()
    window.lessons.side_trips.show(*window.lessons.run.current.answers.values())
    assert shown(window, MissingRule) is not None
    monkeypatch.setattr(window.lessons.active, "stakes", Stakes(is_open_homework=lambda _: True))
    window.lessons.side_trips.show(*window.lessons.run.current.answers.values())
    assert shown(window, MissingRule) is None


def what_if_buttons(window):
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    buttons = window.panels["lessons"].view.findChildren(QAbstractButton)
    return [button for button in buttons if button.text() == "What if I hadn't?"]


@pytest.mark.long
def test_what_if_is_offered_when_it_can_answer_no_open_question(window):
    for answer in (NO, YES, 2):
        assert not what_if_buttons(window)
        window.lessons.side_trips.go_on()
        decide(window, answer)
    what_if_buttons(window)[-1].click()
    player = window.lessons.side_trips.player
    player.finish_search()
    assert player.endings.isVisible()


def test_the_caption_does_not_repeat_the_card(window):
    assert window.controller.given_caption_text == "You can only see what your server knows."
    decide(window, NO)
    assert not window.controller.given_caption_text


def test_closing_the_lesson_removes_the_question_from_the_stage(window):
    for answer in (NO, YES):
        decide(window, answer)
        window.lessons.steps.read_on()
    assert window.controller.picture_question is not None
    window.lessons.close()
    assert window.controller.picture_question is None


def test_a_class_votes_on_a_decision(window):
    view = window.panels["lessons"].view
    window.lessons.audience.set_polling(polling=True)
    assert len(card(view).poll.hands) == 2
    window.lessons.steps.answer(YES, Poll((7, 3)))
    assert window.lessons.side_trips.is_away
    window.lessons.side_trips.close()
    assert "3 of 10" in card(view).verdict.text()
    window.lessons.audience.set_polling(polling=False)


@pytest.mark.usefixtures("qapp")
def test_only_the_answer_key_of_a_handout_has_the_reason():
    repair = lesson(REPAIR, REPAIR_HEAD)
    sheet, key = (unescape(handout(repair, answers=answers)) for answers in (False, True))
    because = repair.steps[0].predictions[0].because
    assert "entry 3" in sheet
    assert because in key
    assert because not in sheet


def test_the_height_of_a_step_includes_the_facts_of_a_decision():
    assert not find_long_steps(lesson(REPAIR, REPAIR_HEAD))
    assert find_long_steps(lesson(REPAIR.replace("has.", "has." + "\n\nText." * 12), REPAIR_HEAD))


def endings_of(window, lesson_name, step, answer):
    assert window.lessons.open(lesson_name)
    window.lessons.steps.go(step - 1)
    while window.lessons.run.play_action():
        window.lessons.active.update()
    return compare_endings(window, answer).endings


@pytest.mark.usefixtures("shipped")
def test_the_endings_show_each_response_to_a_client(window):
    endings = endings_of(window, "terms-and-heartbeats", 4, YES)
    broken = endings.yours.table.harm.receipts
    assert {receipt.text for receipt in broken} == {"Cy: seat 2", "Bob: seat 2"}
    assert [receipt.text for receipt in endings.rafts.table.receipts] == [
        "Ann: seat 1",
        "Bob: seat 2",
    ]


@pytest.mark.long
def test_an_ending_marks_the_entry_in_conflict_on_every_server_that_has_it(window, tmp_path):
    endings = endings_of(window, str(archived_file(tmp_path, "replicating-a-command")), 7, 3)
    assert endings.yours.table.harm.tiles == {(1, 3), (2, 3), (3, 3), (4, 3)}


@pytest.mark.long
def test_a_needless_deletion_ends_before_the_leader_repairs_it(window, tmp_path):
    endings = endings_of(window, str(archived_file(tmp_path, "repairing-a-follower")), 4, 1)
    sides = endings.yours, endings.rafts
    assert [side.table.rows[3].body.log.last_index for side in sides] == [0, 5]


@pytest.mark.long
@pytest.mark.parametrize("way_out", ["lesson-next", "lesson-back", "lesson-reset", "home"])
def test_the_stage_takes_the_answer_after_the_endings_were_left(window, qtbot, tmp_path, way_out):
    window.lessons.open(str(archived_file(tmp_path, "repairing-a-follower")))
    window.lessons.steps.begin_at(3)
    compare_endings(window, window.lessons.run.current.question.decision.answers[-1])
    if way_out == "home":
        window.findChild(LessonBar).course.click()
    else:
        window.context.actions[way_out].trigger()
    assert not window.lessons.side_trips.is_away or window.home.is_shown
    if way_out != "lesson-reset":
        window.lessons.active.start(window.lessons.active.text, 3)
    qtbot.wait(1)  # The old cards withdraw their questions.
    assert set(window.stage.logs.answers.marks.values()) == {"candidate"}


def test_an_authors_reason_replaces_the_generated_one(window):
    decide(window, NO)
    assert shown(window, VerdictCard).reason.text() == ""
