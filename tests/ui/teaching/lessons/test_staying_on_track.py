"""Going back, skipping and going on lose nothing that a lesson must show."""

from itertools import pairwise

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.teaching.lessons.cards.proof_card import ProofCard
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView
from tests.teaching.lessons.running.sample_tasks import BOARD
from tests.teaching.lessons.sample_hunts import HEAD, QUESTIONS, TASK
from tests.teaching.lessons.sample_lessons import REPAIR, REPAIR_HEAD, lesson_file
from tests.ui.teaching.lessons.student import Student

pytestmark = pytest.mark.slow

PROOF = "\n```{proof}\nMajorities overlap.\n```\n"


@pytest.fixture
def opened(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    return lambda text, head: Student(person, lesson_file(tmp_path, text, head))


def claims(student):
    labels = student.place._page.widget().findChildren(QLabel)
    return [label for label in labels if "Majorities overlap." in label.text()]


def test_an_answer_in_the_past_keeps_the_violation_of_a_hunt(opened):
    student = opened(TASK + QUESTIONS, HEAD)
    student.go_to("repair-it")
    run = student.run
    run.session.seek_event(3)
    student.place.lessons.steps.answer(run.questions.correct_answer(run.current.question).value)
    assert run.session.violations


@pytest.mark.long
def test_the_proof_comes_with_the_verdict_on_a_corrected_decision(opened):
    student = opened(REPAIR + PROOF, REPAIR_HEAD)
    lessons = student.place.lessons
    lessons.steps.answer(float(not student.run.current.open_decision.right))
    lessons.side_trips.close()
    while decision := student.run.current.open_decision:
        lessons.steps.answer(decision.right)
    student.place.buttons.on.click()  # This skips to the verdict.
    QApplication.processEvents()
    assert any(card.isVisible() for card in student.place.findChildren(ProofCard))


@pytest.mark.long
@pytest.mark.parametrize("added", [PROOF, ""], ids=["new", "earlier"])
def test_a_long_proof_scrolls_with_the_text_above_it(opened, added):
    student = opened(f"# A\n\nText.\n{PROOF * 50}\n# B\n\nText.\n{added}", BOARD)
    student.go_on()
    QApplication.processEvents()
    first, *_, last = claims(student)
    assert not first.visibleRegion().isEmpty()
    bar = student.place._page.verticalScrollBar()
    bar.setValue(bar.maximum())
    assert first.visibleRegion().isEmpty()
    assert not last.visibleRegion().isEmpty()


@pytest.mark.long
def test_a_long_proof_takes_no_room_from_an_explanation(opened):
    because = "This is the reason. " * 40
    question = f"```{{predict}} Is it so?\n- [x] Yes\n- [ ] No\nbecause: {because}\n```\n"
    student = opened(f"# A\n\nText.\n\n{question}{PROOF * 50}", BOARD)
    student.place.lessons.steps.answer(1)
    QApplication.processEvents()
    card = student.card
    assert card.height() >= card.heightForWidth(card.width())
    assert card.visibleRegion().contains(QPoint())


@pytest.mark.long
def test_the_end_of_a_wrong_answer_scrolls_into_view(opened, qtbot, request):
    student = opened(REPAIR, REPAIR_HEAD)
    lessons, page = student.place.lessons, student.place._page
    lessons.steps.answer(float(not student.run.current.open_decision.right))
    player = lessons.side_trips.player
    player.finish_search()
    page.limit_height(8 * page.fontMetrics().height())
    request.addfinalizer(lambda: page.limit_height(None))
    QApplication.processEvents()
    player.go_on()
    view = page.widget().findChild(ConsequenceView)
    qtbot.waitUntil(lambda: page.verticalScrollBar().value() > 0)
    qtbot.waitUntil(lambda: not view.main.visibleRegion().isEmpty())


def test_each_line_of_a_long_proof_is_below_the_previous_one(opened):
    student = opened(f"# A\n\nText.\n{PROOF * 50}\n# B\n\nText.\n{PROOF}", BOARD)
    student.go_on()
    QApplication.processEvents()
    for first, second in pairwise(claims(student)):
        assert first.mapToGlobal(QPoint(0, first.height())).y() <= second.mapToGlobal(QPoint()).y()


@pytest.mark.long
def test_the_answer_comes_by_itself_after_a_skipped_move(opened):
    question = "```{predict} Who leads?\nanswer: leader\nwithin: 1 s\n```\n"
    moves = "```{do}\ncopy S1 -> S2\nelect S2 with S1 S3\n```\n"
    student = opened(f"# A\n\nText.\n\n{question}{moves}", BOARD)
    student.place.lessons.steps.answer(2)
    student.person.window.stage.logs.moves.skip_wanted.emit()
    student.person.wait(60, frames=60)
    assert student.run.current.is_done


def test_the_rows_offer_only_what_a_challenge_allows(opened):
    head = "---\ntitle: A test\nchallenge: true\nallow: [timeout]\n---\n"
    student = opened("# A\n\n```{until} Elect S2.\nleader == S2\n```\n", head)
    student.person.wait(1, frames=2)
    assert {offer.move.word for offer in student.person.window.logs.moves.offers.all} == {"timeout"}
