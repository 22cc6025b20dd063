"""Practice in the window: its map, and a sitting of rounds."""

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel
from pytestqt.qtbot import QtBot

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.exercises.rounds import round_lesson
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.practice.schedule import Mastery
from raftviz.teaching.puzzles.kinds import LOSE, OCCUR, WINNERS
from raftviz.teaching.puzzles.puzzle import draw_puzzle
from raftviz.teaching.rounds.round import draw_round
from raftviz.ui.teaching.lessons.cards.boxes import TaskCard
from raftviz.ui.teaching.lessons.window.bars import LessonBar
from tests.ui.answering import pass_story
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

NOW_S = 1_800_000_000


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    person.window.home.practice.wall_clock = lambda: NOW_S
    return person


def open_round(person: Person, qtbot: QtBot, button: QAbstractButton) -> None:
    with qtbot.waitSignal(person.window.lessons.active.opened, timeout=60_000):
        button.click()


def decide(person: Person, *, right: bool) -> None:
    lessons = person.window.lessons
    decision = lessons.run.current.question.decision
    wrong = next(
        answer for answer in decision.answers if answer not in (decision.right, *decision.equal)
    )
    lessons.steps.answer(decision.right if right else wrong)
    lessons.steps.skip_to_verdict()


def main_button(person: Person) -> QAbstractButton:
    return person.window.context.panels["lessons"].view.buttons.on


def make_moves(person: Person, *moves: str) -> None:
    scenario = "\n".join(("raft 1", "cluster 5", "whiteboard on", *moves))
    for move in parse_scenario(scenario).statements[1:]:
        person.window.context.controller.actions.dispatch(move.statement.act)
        person.wait(20, frames=100)


def task_text(person: Person) -> str:
    cards = person.window.context.panels["lessons"].view.findChildren(TaskCard)
    (card,) = (card for card in cards if card.isVisible())
    return " ".join(label.text() for label in card.findChildren(QLabel))


@pytest.mark.long
def test_a_sitting_repeats_a_mistake_and_ends_on_the_map(person: Person, qtbot: QtBot) -> None:
    home, store = person.window.home, person.window.lessons.progress.store
    open_round(person, qtbot, person.home("practice")["main"])
    for number in range(4):
        if number:
            open_round(person, qtbot, main_button(person))
        person.clock.now_s += 80
        assert not home.is_shown
        if not number:
            decide(person, right=False)
            pass_story(person.window.lessons)
        decide(person, right=True)
    main_button(person).click()
    assert [review.topic for review in store.reviews.all()] == [
        "terms",
        "one-vote",
        "terms",
        "majority",
    ]
    assert (home.is_shown, home.page.sheet.id) == (True, "practice")


def test_a_round_names_its_topic_and_leads_back_to_the_map(person: Person, qtbot: QtBot) -> None:
    window = person.window
    open_round(person, qtbot, person.home("practice/saving")["main"])
    assert window.lessons.run.lesson.title == "Saving before responding"
    window.findChild(LessonBar).course.click()
    assert (window.home.is_shown, window.home.page.sheet.id) == (True, "practice")


def sheet_words(person: Person, sheet: str) -> str:
    person.home(sheet)
    return " ".join(label.text() for label in person.window.home.page.sheet.findChildren(QLabel))


@pytest.mark.parametrize("sheet", ["practice", "practice/one-vote"])
@pytest.mark.parametrize("word", ["RPC", "Figure 2", "RequestVote"])
def test_a_beginner_meets_none_of_the_papers_names(person: Person, sheet: str, word: str) -> None:
    assert word not in sheet_words(person, sheet)


def test_a_rule_names_its_box_of_figure_2_after_its_lesson(person: Person) -> None:
    person.window.lessons.progress.store.step_done("a-leader-falls", FINISHED)
    assert "“RequestVote” in Figure 2" in sheet_words(person, "practice/one-vote")


def test_a_mixed_sitting_does_not_name_the_rule(person: Person, qtbot: QtBot) -> None:
    open_round(person, qtbot, person.home("practice")["main"])
    assert person.window.lessons.run.lesson.title == "Practice"


@pytest.mark.long
def test_a_round_stores_only_its_first_answer(person: Person, qtbot: QtBot) -> None:
    window, store = person.window, person.window.lessons.progress.store
    open_round(person, qtbot, person.home("practice/saving")["main"])
    window.lessons.active.save_place()
    assert not store.shown_steps(window.lessons.run.lesson.ids)
    decide(person, right=False)
    window.lessons.steps.reset()
    decide(person, right=True)
    assert [review[:5] for review in store.reviews.all()] == [("saving", False, NOW_S, "", 1)]
    assert store.as_csv([]).splitlines()[1:] == [",practice,0,0,1,"]
    assert not window.context.preferences.recent
    assert not window.filing.is_modified


@pytest.mark.long
def test_after_a_wrong_answer_its_story_plays_before_the_message_arrives(
    person: Person, qtbot: QtBot
) -> None:
    lessons = person.window.lessons
    open_round(person, qtbot, person.home("practice/up-to-date")["main"])
    flight = lessons.run.current.open_decision.flight
    decide(person, right=False)
    assert lessons.side_trips.is_away
    pass_story(lessons)
    assert flight.id in person.state.flights
    decide(person, right=True)
    assert flight.id not in person.state.flights


@pytest.mark.long
def test_a_round_is_stored_before_its_second_try(person: Person, qtbot: QtBot) -> None:
    reviews = person.window.lessons.progress.store.reviews
    open_round(person, qtbot, person.home("practice/conflicts")["main"])
    for right in (False, True):
        decide(person, right=right)
        assert [review.is_right for review in reviews.all()] == [False]


def test_another_student_does_not_continue_the_sitting(person: Person, qtbot: QtBot) -> None:
    open_round(person, qtbot, person.home("practice")["main"])
    person.window.students.choose("Ada")
    assert person.window.lessons.run is None


def test_a_wrong_decision_in_a_lesson_makes_its_rule_due(person: Person, tmp_path) -> None:
    path = tmp_path / "own.md"
    path.write_text(round_lesson(draw_round("conflicts", 1)), encoding="utf-8")
    person.window.lessons.open(str(path))
    decide(person, right=False)
    rules = person.window.home.practice.standings().values()
    assert [rule.topic for rule in rules if rule.mastery is Mastery.DUE] == ["conflicts"]


def test_a_rule_leads_to_its_exercise(person: Person) -> None:
    person.home("practice/conflicts")["exercise"].click()
    assert person.window.lab.rule == "merge_entries"
    assert not person.window.home.is_shown


def test_a_rule_leads_to_its_lesson(person: Person) -> None:
    person.home("practice/conflicts")["lesson"].click()
    assert person.window.lessons.run.lesson.name == "repairing-a-follower"


def test_esc_leads_from_a_rule_to_its_row_in_the_map(person: Person) -> None:
    person.home("practice/saving")
    person.window.context.modes.leave()
    assert person.window.focusWidget().objectName() == "practice/saving"


@pytest.mark.long
def test_a_suspected_rule_leads_to_its_case_which_is_not_stored(person: Person) -> None:
    reviews = person.window.lessons.progress.store.reviews
    for number in (1, 4):
        reviews.add(Review("up-to-date", False, NOW_S, "", number, ("longer-wins",)))
    person.home("practice")["case/up-to-date"].click()
    shown = person.window.lessons.run.view.shown_decision
    assert shown.clause == draw_round("up-to-date", 4).decision.clause
    decide(person, right=False)
    assert len(reviews.all()) == 2


@pytest.mark.long
def test_a_suspected_rule_leads_to_its_verdict(person: Person) -> None:
    reviews = person.window.lessons.progress.store.reviews
    for number in (1, 4):
        reviews.add(Review("up-to-date", False, NOW_S, "", number, ("longer-wins",)))
    person.home("practice")["verdict/up-to-date"].click()
    page = person.window.context.panels["rules"].view
    assert page.isVisible()
    assert page.changes == ("up_to_date: lastLogIndex >= myLastIndex",)


def play_example(person: Person, qtbot: QtBot) -> None:
    assert main_button(person).text() == "Show me how"
    open_round(person, qtbot, main_button(person))
    run = person.window.lessons.run
    assert run.awaits_play
    run.solve(run.current.step)
    person.window.lessons.changed.emit()


def test_the_answer_marks_the_entries_of_impossible_logs(person: Person, qtbot: QtBot) -> None:
    def marked() -> set[tuple[int, int]]:
        return {(entry.server, entry.index) for entry in person.window.stage.logs._highlights[""]}

    lessons = person.window.lessons
    lessons.progress.store.reviews.add(Review(OCCUR, False, NOW_S, number=1))
    open_round(person, qtbot, person.home("practice")[f"puzzle/{OCCUR}"])
    assert not marked()
    lessons.steps.answer(0)
    assert marked() == draw_puzzle(OCCUR, 2, 1).tiles != set()


@pytest.mark.long
def test_puzzles_get_harder_after_two_successes(person: Person, qtbot: QtBot) -> None:
    lessons = person.window.lessons
    open_round(person, qtbot, person.home("practice")[f"puzzle/{OCCUR}"])
    for number in (1, 2):
        lessons.steps.answer(0 if draw_puzzle(OCCUR, number, 1).can_occur else 1)
        if draw_puzzle(OCCUR, number, 1).can_occur:
            play_example(person, qtbot)
        open_round(person, qtbot, main_button(person))
    assert lessons.run.lesson.title == "Puzzle, level 2 of 3"


@pytest.mark.long
@pytest.mark.parametrize("detour", [(), ("crash S1", "restart S1")])
def test_a_puzzle_counts_only_within_its_moves(person: Person, qtbot: QtBot, detour) -> None:
    open_round(person, qtbot, person.home("practice")[f"puzzle/{LOSE}"])
    make_moves(person, *detour, *draw_puzzle(LOSE, 1, 1).solution)
    assert person.window.home.practice.puzzle_results(LOSE) == [not detour]
    assert ("You used 4 moves" in task_text(person)) == bool(detour)


@pytest.mark.long
def test_the_task_says_that_its_moves_are_spent_until_a_restart(
    person: Person, qtbot: QtBot
) -> None:
    open_round(person, qtbot, person.home("practice")[f"puzzle/{LOSE}"])
    make_moves(person, "elect S3 with S4 S5", "copy S3 -> S4")
    assert "2 of 2." in task_text(person)
    make_moves(person, "crash S1")
    person.window.lessons.tasks.finish_looking()
    assert person.window.lessons.tasks.result.sentence == "You used more than 2 moves."
    person.window.lessons.steps.reset()
    assert task_text(person).endswith("0 of 2.")


@pytest.mark.long
def test_the_main_button_plays_the_answer_to_a_puzzle(person: Person, qtbot: QtBot) -> None:
    lessons = person.window.lessons
    open_round(person, qtbot, person.home("practice")[f"puzzle/{WINNERS}"])
    lessons.steps.answer(0)
    for _ in range(2):
        assert lessons.run.awaits_play
        main_button(person).click()
        person.wait(20, frames=100)
    assert lessons.run.is_finished
    assert person.window.home.practice.puzzle_results(WINNERS) == [False]


def test_a_shown_solution_does_not_solve_a_puzzle(person: Person, qtbot: QtBot) -> None:
    open_round(person, qtbot, person.home("practice")[f"puzzle/{LOSE}"])
    person.window.context.panels["lessons"].view.buttons.show_me.click()
    assert person.window.home.practice.puzzle_results(LOSE) == [False]


@pytest.mark.long
@pytest.mark.parametrize("has_ended", [False, True])
@pytest.mark.parametrize("way_out", ["next round", "restart"])
def test_the_stage_takes_the_answer_after_a_consequence_was_left(
    person: Person, qtbot: QtBot, way_out: str, has_ended: bool
) -> None:
    window = person.window
    open_round(person, qtbot, person.home("practice/conflicts")["main"])
    decide(person, right=False)
    player = window.lessons.side_trips.player
    qtbot.waitUntil(lambda: bool(player.story and window.home.practice._next), timeout=60_000)
    player.play()
    if has_ended:
        player.show(at_end=True)
    if way_out == "restart":
        window.lessons.steps.reset()
    else:
        decide(person, right=True)
        pass_story(window.lessons)
        open_round(person, qtbot, main_button(person))
    qtbot.wait(1)  # The old cards withdraw their questions.
    assert set(window.stage.logs.answers.marks.values()) == {"candidate"}
