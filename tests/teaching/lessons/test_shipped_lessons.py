"""Tests that each included lesson can be completed with its own solution.

The lesson checker tries ten seeds for a lesson without a seed, which takes about half a second.
"""

from collections.abc import Iterator
from itertools import chain, groupby
from random import Random

import pytest

from raftviz.teaching.lessons.authoring.checker import check_file
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.library.catalog import (
    LessonFile,
    all_lessons,
    find_lesson,
    linkable_names,
    names_of,
    read_file,
)
from raftviz.teaching.lessons.model.blocks import MeasurementTask, Task
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.parsing.outline import (
    BUG_HUNTS,
    CASES,
    lesson_numbers,
    shipped_summaries,
)
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons
from tests.random_runs import runs
from tests.teaching.lessons.running.wanderer import (
    finishes_or_is_told,
    follow_advice,
    forecast_of,
    runs_at_tasks,
    wander,
    wander_with_clock,
)

pytestmark = pytest.mark.usefixtures("shipped")

SHIPPED = shipped_lessons()


def _name(found: LessonFile) -> str:
    return found.name


def test_links_can_lead_to_all_included_lessons_without_parsing_them(monkeypatch) -> None:
    monkeypatch.delattr("raftviz.teaching.lessons.library.catalog.read_file")
    assert linkable_names([]) == names_of(SHIPPED)


@pytest.mark.slow
@pytest.mark.parametrize("found", SHIPPED, ids=_name)
def test_the_lesson_checker_finds_no_errors_in_the_included_lessons(found: LessonFile) -> None:
    faults = check_file(found.path, names_of(SHIPPED))
    assert [f"{found.path.name}:{fault.line}: {fault.sentence}" for fault in faults] == []


def _lessons(*, challenges: bool) -> list[LessonFile]:
    return [
        lesson_file
        for lesson_file in SHIPPED
        if lesson_file.lesson is not None and lesson_file.lesson.is_challenge is challenges
    ]


@pytest.mark.long
@pytest.mark.parametrize("found", _lessons(challenges=False), ids=_name)
def test_the_included_lessons_have_a_normal_length_and_two_tasks_or_a_case(
    found: LessonFile,
) -> None:
    lesson = found.lesson
    assert lesson is not None
    assert find_warnings(lesson) == []
    assert 5 <= lesson.minutes <= 15
    if lesson.part == CASES:
        assert any(step.case for step in lesson.steps)
    else:
        assert sum(len(step.tasks) for step in lesson.steps) >= 2


@pytest.mark.slow
@pytest.mark.parametrize("found", SHIPPED, ids=_name)
def test_a_solution_completes_a_step_only_after_its_events_were_shown(found: LessonFile) -> None:
    assert found.lesson is not None
    run = LessonRun(found.lesson)
    for step in found.lesson.steps:
        run.show_solution()
        # A measurement has no events in the lesson's cluster.
        has_events = any(not isinstance(task, MeasurementTask) for task in step.tasks)
        assert not (has_events and run.current.is_done)
        for _ in watching(run):
            pass
        assert run.current.is_done, step.title
        run.next()


@pytest.mark.long
@pytest.mark.parametrize("found", _lessons(challenges=False), ids=_name)
def test_no_task_is_already_completed_when_it_appears(found: LessonFile) -> None:
    # The result of a question cannot be a task, because this task would be completed immediately.
    assert found.lesson is not None
    run = LessonRun(found.lesson)
    for step in found.lesson.steps:
        waited = set(run.current.current_tasks)
        for _ in run.solving(step):
            waited |= {*run.current.current_tasks} - run.current.done_tasks.keys()
        tasks = {at for at, block in enumerate(step.blocks) if isinstance(block, Task)}
        assert tasks <= waited, step.title
        run.next()


@pytest.mark.long
@pytest.mark.parametrize("found", _lessons(challenges=False), ids=_name)
def test_hints_and_undo_finish_each_task_after_random_moves(found: LessonFile) -> None:
    assert found.lesson is not None
    for run in runs_at_tasks(found.lesson):
        block = run.current.block_index
        wander(run, Random(run.current.step.id))
        follow_advice(run, block)


@pytest.mark.long
@pytest.mark.parametrize("found", _lessons(challenges=False)[: runs(12, None)], ids=_name)
@pytest.mark.parametrize("seed", range(runs(1, 10)))
def test_random_actions_with_the_clock_leave_a_way_or_a_note(found: LessonFile, seed: int) -> None:
    assert found.lesson is not None
    for run in runs_at_tasks(found.lesson, on_whiteboard=False):
        block = run.current.block_index
        assert forecast_of(run).dead_end is None
        wander_with_clock(run, Random(f"{seed} {run.current.step.id}"))
        assert finishes_or_is_told(run, block), run.current.step.id


@pytest.mark.long
@pytest.mark.parametrize("found", SHIPPED[:19], ids=_name)
def test_a_student_can_resume_a_lesson_near_its_end(found: LessonFile) -> None:
    run = LessonRun(found.lesson)
    for step in found.lesson.steps[:-2]:
        run.solve(step)
        run.next()
    assert resumed_run(found.lesson, place_of(run)).number == run.number


def watching(run: LessonRun) -> Iterator[None]:
    """Show a solution event by event."""
    for _ in range(2_000):
        if run.current.is_done:
            return
        run.session.step()
        run.observe()
        yield


def test_a_solution_reveals_the_answer_when_the_server_is_in_the_correct_term() -> None:
    lesson = read_file(find_lesson("changing-members-and-leaders"))
    run = LessonRun(lesson)
    run.go(lesson.ids.steps.index("replace-the-leader"))
    run.show_solution()
    revealed = []
    for _ in chain([None], watching(run)):
        term = run.session.moment.state.hosts[1].server.current_term
        revealed += [
            (answer.correct.value, term)
            for answer in run.current.answers.values()
            if answer.is_revealed
        ]
    assert run.current.is_done
    assert revealed
    assert all(value == term for value, term in revealed)


@pytest.mark.long
def test_no_step_of_the_first_lesson_shows_terms_or_needed_copies() -> None:
    run = LessonRun(SHIPPED[0].lesson)
    for step in run.lesson.steps:
        run.solve(step)
        assert not {"terms", "commits"} & run.session.moment.secrecy.details, step.id
        run.next()


def test_the_twelve_basic_lessons_take_at_most_137_minutes() -> None:
    assert sum(lesson_file.lesson.minutes for lesson_file in SHIPPED[:12]) <= 137


@pytest.mark.parametrize("found", SHIPPED[:19], ids=_name)
def test_a_lesson_about_raft_has_two_answers_on_the_picture(found: LessonFile) -> None:
    questions = (question for step in found.lesson.steps for question in step.predictions)
    assert (
        sum(isinstance(question, DecisionQuestion | PointQuestion) for question in questions) >= 2
    )


@pytest.mark.parametrize("folder", ["course", "challenges"])
def test_numbered_files_have_the_order_of_the_app(folder: str) -> None:
    files = [found.path for found in shipped_summaries() if found.path.parent.name == folder]
    assert files
    assert [int(file.name[:2]) for file in files] == [*range(1, len(files) + 1)]


def test_each_lesson_is_in_the_folder_of_its_kind() -> None:
    def folder_of(found) -> str:
        if found.is_challenge:
            return "challenges"
        if found.name in lesson_numbers():
            return "course"
        return "cases" if found.part == CASES else "further"

    assert [it.name for it in shipped_summaries() if it.path.parent.name != folder_of(it)] == []


def test_no_two_lessons_have_the_same_order() -> None:
    lessons = [found.lesson for found in SHIPPED if not found.lesson.is_challenge]
    assert len({lesson.order for lesson in lessons}) == len(lessons)


def test_the_lessons_of_a_chapter_stand_together() -> None:
    parts = [part for part, _ in groupby(found.part for found in shipped_summaries())]
    assert len(parts) == len(set(parts))


def test_no_lesson_links_to_a_hunt_that_the_course_does_not_list() -> None:
    hunts = {f"lesson:{found.name}" for found in SHIPPED if found.lesson.part == BUG_HUNTS}
    links = {link.partition("#")[0] for found in SHIPPED for _, link in found.lesson.links}
    assert links & hunts == set()


def test_the_summary_of_each_lesson_matches_the_lesson() -> None:
    seen = [
        (
            g.name,
            g.path,
            g.title,
            g.order,
            g.ids.steps,
            g.ids.former_names,
            g.ids.former_steps,
            g.is_challenge,
        )
        for g in shipped_summaries()
    ]
    there = [
        (
            lesson_file.name,
            lesson_file.path,
            of.title,
            of.order,
            of.ids.steps,
            of.former_names,
            of.ids.former_steps,
            of.is_challenge,
        )
        for lesson_file in all_lessons()
        if (of := lesson_file.lesson) is not None
    ]
    assert seen == there


@pytest.mark.parametrize("found", _lessons(challenges=False)[12:], ids=_name)
def test_no_later_lesson_holds_its_cluster_still_with_a_long_election_timeout(
    found: LessonFile,
) -> None:
    assert found.lesson.settings.election_timeout_us[1] < 1_000_000
