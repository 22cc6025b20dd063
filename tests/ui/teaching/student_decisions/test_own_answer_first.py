"""A wrong decision plays before Raft's answer, and only the first answer counts."""

import attrs
import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QContextMenuEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QMenu

from raftviz.core.explain.rule_checks.decision_text import verdict_text, verdict_title
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.decision import NO, NO_ENTRY, YES
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.settings import Settings
from raftviz.system.wide_text import SENTENCE_END
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.teaching.lessons.control.homework_step import first_value
from raftviz.ui.teaching.lessons.control.stakes import Stakes
from raftviz.ui.teaching.lessons.questions.decide_card import WITHOUT_BAD_LUCK
from raftviz.ui.teaching.lessons.questions.mistake_card import CONTINUE_WITH_RAFT, TRY_AGAIN
from raftviz.ui.teaching.student_decisions import decision_stories
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_lessons import REPAIR, REPAIR_HEAD
from tests.tools.consequences.campaign import wrong_answers
from tests.ui.answering import give_answer, open_form, pass_story
from tests.ui.teaching.lessons.lesson_panel import panel

pytestmark = pytest.mark.slow

DECISIONS = [
    pytest.param(found.name, number, at, id=f"{found.name}, step {number + 1}, block {at}")
    for found in shipped_lessons()
    for number, step in enumerate(found.lesson.steps)
    for at, block in enumerate(step.blocks)
    if isinstance(block, DecisionQuestion)
]


@pytest.fixture
def person(shared_window):
    return shared_window.open(Session.of_settings(Settings()))


@pytest.fixture
def lessons(person, tmp_path):
    """A teacher's lesson, at a decision whose right answer is no."""
    path = tmp_path / "own.md"
    path.write_text(REPAIR_HEAD + REPAIR, encoding="utf-8")
    assert person.window.lessons.open(str(path))
    return person.window.lessons


@pytest.fixture
def deletion(lessons):
    """The last decision of this lesson, which has more than two answers."""
    for answer in (NO, YES):
        lessons.steps.answer(answer)
        while lessons.steps.read_on():
            pass
    return lessons.run.view.shown_decision


def decide(person, answer):
    give_answer(person.window, answer)
    player = person.window.lessons.side_trips.player
    player.finish_search()
    return player


def view(person):
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    return panel(person).findChild(ConsequenceView)


def spoken(person):
    QApplication.processEvents()
    return " ".join(panel(person).spoken_texts())


def check_wrong_answer(person, answer, path):
    """Give an answer, skip to its outcome, and close the window while the story is on the stage."""
    window, lessons = person.window, person.window.lessons
    run, question = lessons.run, lessons.run.current.question
    asked, shows_raft = run.current.position.count, []
    lessons.progress.store = ProgressStore(path)

    def note_picture():
        is_lesson = person.session is run.session and person.session.count > asked
        player = lessons.side_trips.player
        shows_raft.append(is_lesson or bool(player and player.endings))

    window.controller.state_changed.connect(note_picture)
    try:
        story = decide(person, answer).story
        is_playing = story.run.playback.playing
        person.wait(0.5, frames=2)
        lessons.steps.read_on()
    finally:
        window.controller.state_changed.disconnect(note_picture)
    assert {*shows_raft} == {False}
    assert is_playing
    assert story.outcome in spoken(person)
    assert story.cause in spoken(person)
    assert len(SENTENCE_END.split(story.outcome.rstrip("."))) == 1
    assert question.decision.is_unsafe(answer) or (
        verdict_title(question.decision, answer) in spoken(person)
    )
    assert str(verdict_text(question.decision)) not in spoken(person)
    assert view(person).main.text() == TRY_AGAIN
    assert lessons.outline.places
    assert story.has_bad_luck == (story.has_premise or "bad luck:" in str(story.run.texts).lower())
    assert window.close()
    stored = ProgressStore(path)
    # A wrong guess stays out of the student's score, but homework still gets its value.
    assert stored.answers(run.lesson.ids).get(question.id) is (None if question.is_guess else False)
    assert first_value(stored, run.lesson, question) == answer


def reach(lessons, block):
    """Restart the step, and solve it up to a decision, which still counts."""
    lessons.steps.reset()
    run = lessons.run
    solving = run.solving(run.current.step)
    while run.current.block_index < block:
        next(solving)
    run.current.is_solved_by_lesson = False
    lessons.active.update()
    return run.current.open_decision


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize(("lesson", "number", "block"), DECISIONS)
def test_each_wrong_answer_plays_first_and_is_kept(person, tmp_path, lesson, number, block):
    lessons = person.window.lessons
    assert lessons.open(lesson)
    lessons.steps.begin_at(number)
    for answer in wrong_answers(reach(lessons, block)):
        person.window.show()
        reach(lessons, block)
        check_wrong_answer(person, answer, tmp_path / f"{answer}.json")


@pytest.mark.usefixtures("lessons")
def test_a_wrong_answer_in_a_teachers_lesson_plays_first_and_is_kept(person, tmp_path):
    check_wrong_answer(person, YES, tmp_path / "progress.json")


@pytest.mark.long
@pytest.mark.usefixtures("lessons")
def test_the_column_has_one_sentence_at_a_time_and_no_diagram_opens(person):
    player = decide(person, YES)
    run = player.story.run
    while run.playback.playing:
        shown = [text for at, text in enumerate(run.texts) if at == run.scene and run.has_shown(at)]
        assert [text for text in run.texts if text in spoken(person)] == shown
        person.wait(0.25, frames=1)
    assert player.endings is None
    assert view(person).outcome.isVisible()
    assert not any(text in spoken(person) for text in run.texts)


@pytest.mark.usefixtures("lessons")
def test_a_link_leads_to_the_diagram_and_back(person):
    player = decide(person, YES)
    player.go_to_harm()
    view(person).link.click()
    assert player.endings is not None
    assert view(person).story.sentences == [*player.story.run.texts]
    view(person).link.click()
    assert player.endings is None
    assert view(person).outcome.isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("lessons")
def test_playing_again_from_the_diagram_stops_at_the_harm(person):
    player = decide(person, YES)
    player.show(at_end=True)
    person.window.controller.play()
    person.wait(0.25, frames=2)
    while person.session.playback.playing:
        person.wait(0.25, frames=1)
    assert player.endings is None


def test_the_outline_ends_with_the_story(person, lessons):
    decide(person, YES).go_to_harm()
    assert lessons.outline.places
    view(person).main.click()
    assert lessons.outline.isHidden()


def test_a_question_with_two_answers_is_asked_again(person, lessons):
    decide(person, YES)
    pass_story(lessons)
    buttons = open_form(person.window).buttons
    assert [answer for answer, button in buttons.items() if button.isEnabled()] == [NO]


def test_an_answer_without_a_consequence_is_explained_instead_of_asked_again(
    person, lessons, monkeypatch
):
    def find_nothing(*arguments):
        return attrs.evolve((yield from find_consequence(*arguments)), kind="none", outcome="")

    monkeypatch.setattr(decision_stories, "find_consequence", find_nothing)
    decision = lessons.run.current.open_decision
    decide(person, YES).go_to_harm()
    assert view(person).main.text() == CONTINUE_WITH_RAFT
    view(person).main.click()
    assert str(verdict_text(decision)) in spoken(person)


@pytest.mark.long
def test_a_careful_answer_is_not_red(person, lessons):
    lessons.steps.answer(NO)
    while lessons.steps.read_on():
        pass
    decide(person, NO).go_to_harm()
    assert "broken" not in {label.property("tone") for label in view(person).findChildren(QLabel)}


@pytest.mark.long
def test_nothing_names_rafts_answer_before_the_second_try(person, deletion):
    player = decide(person, NO_ENTRY)
    player.show(at_end=True)
    records = person.session.branch.records(0, person.session.count)
    reasons = [reason_sentence(record.because[0]) for record in records if record.has(DECIDED)]
    assert reasons
    assert str(deletion.deed(deletion.right)) not in " ".join((*reasons, spoken(person)))
    assert (len(player.story.endings), view(person).main.text()) == (1, TRY_AGAIN)


@pytest.mark.long
@pytest.mark.usefixtures("deletion")
def test_the_tried_entry_is_marked_and_the_arrow_keys_pass_it(person, lessons):
    decide(person, 1)
    pass_story(lessons)
    answers = person.window.stage.logs.answers
    assert [entry.index for entry, mark in answers.marks.items() if mark == "wrong"] == [1]
    answers.take_focus()
    assert answers.pointed.index == 2


@pytest.mark.long
def test_each_wrong_try_is_ruled_out_and_only_the_first_counts(person, lessons, deletion):
    question = lessons.run.current.question
    for answer in (NO_ENTRY, 1):
        decide(person, answer)
        pass_story(lessons)
    assert not open_form(person.window).none_button.isEnabled()
    assert "wrong" in person.window.stage.logs.answers.marks.values()
    assert str(verdict_text(deletion)) not in spoken(person)
    assert first_value(lessons.progress.store, lessons.run.lesson, question) == NO_ENTRY


@pytest.fixture
def corrected(person, lessons, deletion):
    """The last question of this lesson, after a wrong answer and a right second try."""
    question = lessons.run.current.question
    decide(person, NO_ENTRY)
    pass_story(lessons)
    give_answer(person.window, deletion.right)
    person.wait(5, frames=50)
    return question


@pytest.mark.long
def test_a_right_second_try_finishes_the_step_and_keeps_the_mistake(person, lessons, corrected):
    assert panel(person).buttons.on.isEnabled()
    assert str(verdict_text(corrected.decision, corrected.decision.right)) in spoken(person)
    assert first_value(lessons.progress.store, lessons.run.lesson, corrected) == NO_ENTRY


@pytest.mark.long
@pytest.mark.usefixtures("corrected")
def test_a_link_plays_the_first_try_again_with_both_endings(person, lessons):
    assert view(person) is None
    panel(person).findChild(QAbstractButton, "replay-mistake").click()
    trips = lessons.side_trips
    trips.player.finish_search()
    assert trips.decided.value == NO_ENTRY
    assert (trips.player.endings, len(trips.player.story.endings)) == (None, 2)


@pytest.mark.long
@pytest.mark.usefixtures("deletion")
def test_homework_with_a_page_has_no_second_try(person, lessons, monkeypatch):
    monkeypatch.setattr(lessons.active, "stakes", Stakes(follows_page=lambda: True))
    assert decide(person, NO_ENTRY).has_begun
    pass_story(lessons)
    assert lessons.run.current.is_done


@pytest.mark.long
@pytest.mark.usefixtures("deletion")
def test_a_lesson_resumes_at_the_second_try(person, lessons):
    decide(person, NO_ENTRY)
    name = str(lessons.source)
    lessons.close()
    lessons.resume(name)
    assert not open_form(person.window).none_button.isEnabled()


@pytest.mark.long
@pytest.mark.usefixtures("deletion")
@pytest.mark.parametrize("command", ["lesson-reset", "lesson-show"])
def test_a_new_attempt_ends_the_story_and_keeps_the_mistake(person, lessons, command):
    question = lessons.run.current.question
    decide(person, NO_ENTRY)
    person.window.context.actions[command].trigger()
    assert (person.session, view(person)) == (lessons.run.session, None)
    assert lessons.progress.answers(lessons.run)[question.id] is False


UNSAVED_VOTE = """---
title: A vote
servers: 3
cluster: machine=seats no_op=off
start: whiteboard on
---

# You're S2

S1 asks for your vote.

```{do}
elect S1 with S2
```

```{decide}
message: RequestVote S1 -> S2
decision: save
```

S1 has won and sends you Ann's booking.

```{do}
request "book Ann" to S1 from C1
copy S1 -> S2
```

```{decide}
message: AppendEntries S1 -> S2
decision: save
```
"""


@pytest.mark.long
def test_enter_leads_through_the_story_to_the_lesson_without_the_bad_luck(
    person, qtbot, monkeypatch, tmp_path
):
    window = person.window
    monkeypatch.setattr(window.lessons.active, "stakes", Stakes(follows_page=lambda: True))
    path = tmp_path / "vote.md"
    path.write_text(UNSAVED_VOTE, encoding="utf-8")
    assert window.lessons.open(str(path))
    decide(person, NO)
    main = view(person).main
    qtbot.waitUntil(lambda: window.focusWidget() is main)
    for _ in ("skip", "continue"):
        QTest.keyClick(window.focusWidget(), Qt.Key.Key_Return)
    assert window.focusWidget() is panel(person).buttons.on
    assert WITHOUT_BAD_LUCK in spoken(person)


def test_a_right_answer_is_explained_as_what_the_student_does(person, lessons, tmp_path):
    text = REPAIR.replace("because: The check protects the log.\n", "")
    (path := tmp_path / "no-reason.md").write_text(REPAIR_HEAD + text, encoding="utf-8")
    assert lessons.open(str(path))
    decision = lessons.run.current.open_decision
    give_answer(person.window, NO)
    person.wait(5, frames=50)
    assert f"You were right to {decision.deed(NO)}. The" in spoken(person)
    assert "you would" not in spoken(person)


@pytest.mark.usefixtures("lessons")
def test_only_the_context_menu_exports_the_diagram_of_the_endings(person):
    player = decide(person, YES)
    player.show(at_end=True)
    player.endings.view.choose(cards=False)
    diagram = player.endings.view.diagram
    diagram.grab()
    assert not any(button.isVisible() for button in diagram.findChildren(QAbstractButton))
    QApplication.clipboard().clear()
    at = diagram.rect().center()
    QApplication.sendEvent(diagram, QContextMenuEvent(QContextMenuEvent.Reason.Mouse, at, at))
    (menu,) = filter(QMenu.isVisible, diagram.findChildren(QMenu))
    menu.close()
    items = {action.text(): action for action in menu.actions()}
    assert {*items} == {"Copy diagram", "Save diagram…"}
    items["Copy diagram"].trigger()
    assert not QApplication.clipboard().image().isNull()


def test_a_sentence_and_its_column_mark_each_other(person, lessons, monkeypatch):
    player, marked = decide(person, YES), []
    player.show(at_end=True)
    player.endings.view.choose(cards=False)
    diagram, rows = player.endings.view.diagram, view(person).story.rows
    diagram.section_pointed.emit(1)
    assert [move for move, row in rows.items() if row.property("pointed")] == [1]
    monkeypatch.setattr(diagram, "mark_section", marked.append)
    rows[1].enterEvent(None)
    rows[1].leaveEvent(None)
    assert marked == [1, 0]
