"""The picture of a lesson marks the cause of a harm, and does not answer an open question."""

import attrs
import pytest

from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk_step
from raftviz.ui.stage.model.tallies import tallies_at

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]


def begun(name: str, step_id: str) -> LessonRun:
    run = LessonRun(read_file(find_lesson(name)))
    run.go([step.id for step in run.lesson.steps].index(step_id))
    return run


def test_both_sales_of_one_seat_are_marked() -> None:
    run = begun("why-agree", "servers-that-decide-alone")
    *_, last = walk_step(run)
    assert harm_at(last.end.moment, run.session.violations).tiles == {(1, 2), (3, 2)}


def test_no_tally_tells_what_a_leader_checks_before_a_read() -> None:
    moment = begun("reads-with-read-index", "two-responses-arrive").session.moment
    moment = attrs.evolve(moment, secrecy=moment.secrecy.seen_from(Viewpoint(1, 0)))
    assert [*tallies_at(moment, moment.state.hosts.values())] == []


def test_values_that_would_answer_a_question_return_with_its_answer() -> None:
    parts = walk_step(begun("reads-with-read-index", "a-new-leader"))
    asked = next(part for part in parts if part.answer)
    assert [at.moment.secrecy.shows("values") for at in (asked.start, asked.end)] == [False, True]
