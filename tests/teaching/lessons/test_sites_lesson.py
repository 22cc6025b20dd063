"""In lesson 19, each choice plays to its end, and the times in the text are those of the run."""

import pytest

from raftviz.core.offers.listing import CLUSTER_OFFERS
from raftviz.core.offers.offer import leaves
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import read_statements
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.session.state_cursor import StateCursor
from raftviz.teaching.lessons.model.step_needs import tools_of, unneeded_controls
from raftviz.teaching.lessons.progress.course import Course, LastChapter
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.lesson_steps import holds, result, step_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

NAME = "where-do-the-servers-go"


def ending_of(step: str, action: str) -> tuple[LessonRun, str]:
    """Play an action until it solves the step's task or gets the author's feedback, which is returned too."""
    run = step_of(NAME, step)
    (task,) = run.current.step.tasks
    session, first = run.session, run.session.count
    session.run_statements(read_statements(action, ScenarioDraft(run.lesson.settings), 1))
    for _ in range(1_000):
        run.observe()
        state = StateCursor(session.history, session.branch, session.count, first)
        told = [attempt.sentence for attempt in task.results if attempt.condition.holds(state)]
        if told or run.current.done_tasks:
            return run, "".join(told[:1])
        session.step()
    pytest.fail(f"“{action}” has no ending")


@pytest.mark.parametrize("server", ["S1", "S2", "S3"])
def test_any_server_from_oslo_can_go_to_rome(server):
    run, _ = ending_of("move-one-server", f"place {server} in Rome")
    assert run.current.done_tasks
    assert holds(run, 'committed("book Bob") and servers_in("Rome") == 1')


@pytest.mark.parametrize(
    ("move", "lost"), [("S4 in Rome", "Oslo"), ("S5 in Oslo", "Oslo"), ("S2 in Paris", "Paris")]
)
def test_after_a_wrong_move_the_largest_site_fails_and_bob_waits(move, lost):
    run, sentence = ending_of("move-one-server", f"place {move}")
    assert lost in sentence
    assert holds(run, 'waiting == 1 and not committed("book Bob")')


@pytest.mark.parametrize(("passenger", "wait_ms"), [(3, 32), (4, 120)])
def test_the_waits_in_the_text_are_those_of_the_run(passenger, wait_ms):
    run = step_of(NAME, "summary")
    session = run.session
    state = StateCursor(session.history, session.branch, 0, 0)
    answered = parse_condition(f"answered == {passenger}", 5)
    count = next(at for at in range(session.count + 1) if answered.holds(state.at(at)))
    assert parse_condition(f"time_since(request) == {wait_ms}", 5).holds(state.at(count))


def test_the_task_has_one_button_with_all_choices():
    run = step_of(NAME, "move-one-server")
    assert tools_of(run.lesson, run.current.step) == ("move-a-server",)
    assert "crash" in unneeded_controls(run.lesson, run.current.step)
    assert len([*leaves([CLUSTER_OFFERS["move-a-server"](run.session.moment)])]) == 10


@pytest.mark.parametrize("move", ["place S3 in Rome", "place S2 in Paris"])
def test_playback_stops_at_the_ending_even_if_the_lesson_has_not_reacted_yet(move):
    run = step_of(NAME, "move-one-server")
    session = run.session
    session.run_statements(read_statements(move, ScenarioDraft(run.lesson.settings), 1))
    forecast = result(run.look_ahead.looking(run.current.copy(), session.cursor))
    ended, _ = ending_of("move-one-server", move)
    assert forecast.stop_count == ended.session.count


def test_an_unknown_site_has_no_number_of_servers():
    run = step_of(NAME, "two-sites")
    assert holds(run, 'servers_in("oslo") == 3 and not servers_in("Bern") >= 0')


def test_someone_who_finished_the_earlier_lessons_gets_this_one_and_then_write_raft():
    store = ProgressStore()
    for lesson in Course(store).numbered_lessons[:18]:
        store.step_done(lesson.name, FINISHED)
    assert Course(store).next_step("").name == NAME
    store.step_done(NAME, FINISHED)
    assert isinstance(Course(store).next_step(""), LastChapter)


@pytest.mark.parametrize(("site", "is_solved"), [("Oslo", False), ("Paris", True)])
def test_three_and_three_servers_stop_without_either_site(site, is_solved):
    run, _ = ending_of("a-sixth-server", f"crash {site}")
    assert bool(run.current.done_tasks) == is_solved
    assert holds(run, 'waiting == 1 and not committed("book Bob")')
