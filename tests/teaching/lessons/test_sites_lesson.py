"""In lesson 19, each choice plays to its end, and the times in the text are those of the run."""

import pytest

from raftviz.core.offers.listing import CLUSTER_OFFERS
from raftviz.core.offers.offer import leaves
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
    assert holds(run, 'committed("book Cy") and servers_in("Rome") == 1')


@pytest.mark.parametrize(
    ("move", "lost"), [("S4 in Rome", "Oslo"), ("S5 in Oslo", "Oslo"), ("S2 in Paris", "Paris")]
)
def test_after_a_wrong_move_the_largest_site_fails_and_cy_waits(move, lost):
    run, sentence = ending_of("move-one-server", f"place {move}")
    assert lost in sentence
    assert holds(run, 'waiting == 1 and not committed("book Cy")')


@pytest.mark.parametrize(
    ("step", "site", "passenger"),
    [("a-blackout", "Paris", "Bob"), ("the-slowest-day", "Oslo", "Eve")],
)
def test_crashing_the_wrong_site_ends_with_a_ticket(step, site, passenger):
    run, _ = ending_of(step, f"crash {site}")
    assert not run.current.done_tasks
    assert holds(run, f'committed("book {passenger}") and waiting == 0')


@pytest.mark.parametrize(("site", "wait_ms"), [("Rome", 32), ("Paris", 72)])
def test_eve_waits_one_round_trip_to_the_nearest_other_site(site, wait_ms):
    run, _ = ending_of("the-slowest-day", f"crash {site}")
    assert holds(run, "answered == 5")
    assert run.session.moment.time_us - run.current.student_start.time_us == wait_ms * 1_000


@pytest.mark.parametrize(
    ("step", "tool", "choices"),
    [("a-blackout", "crash-a-site", 2), ("move-one-server", "move-a-server", 10)],
)
def test_a_task_has_one_button_with_all_choices(step, tool, choices):
    run = step_of(NAME, step)
    assert tools_of(run.lesson, run.current.step) == (tool,)
    assert "crash" in unneeded_controls(run.lesson, run.current.step)
    assert len([*leaves([CLUSTER_OFFERS[tool](run.session.moment)])]) == choices


def test_playback_stops_at_the_ticket_even_if_the_lesson_has_not_reacted_yet():
    run = step_of(NAME, "the-slowest-day")
    session = run.session
    session.run_statements(read_statements("crash Oslo", ScenarioDraft(run.lesson.settings), 1))
    forecast = result(run.look_ahead.looking(run.current.copy(), session.cursor))
    ended, _ = ending_of("the-slowest-day", "crash Oslo")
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
