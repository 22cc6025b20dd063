"""Tests of the directive ``{sliders}`` without a window."""

from itertools import product

import pytest

from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.authoring.slider_checks import MET_AT_START
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.evidence_replay import replay
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.slider_goals import NO_SOLUTION, meets_goal
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.plan_check import check_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.slide_text import slide_text
from raftviz.teaching.slides.stop_pages import stop_pages
from raftviz.tools.experiments import studies
from tests.teaching.lessons.progress.student import after_restart
from tests.teaching.lessons.slider_lessons import GOAL, LINE, STUDY, lesson_text, plan_text

CRASH = "```{until} Crash S1.\ncrashed(S1)\n```\n```{solution}\ncrash S1\n```\n"


def finished_at(positions):
    run = LessonRun(read_lesson(lesson_text(), "rush"))
    run.observer.accept_measurements(run.current.open_measurements, positions)
    return run


def slide_of(lines):
    return result_of(preparing(read_plan(plan_text(lines).encode()).slides[0], None, ()))


def test_a_lesson_replaces_the_sliders_of_a_ready_study():
    lesson = read_lesson(lesson_text("Story: Pipelining\nslider pipeline 1 4\n"), "rush")
    assert [slider.values for slider in lesson.steps[0].study.sliders] == [("1", "4")]


def test_sliders_without_a_goal_are_no_task():
    step = LessonRun(read_lesson(lesson_text(STUDY), "rush")).current
    assert step.is_done
    assert step.study


@pytest.mark.parametrize(
    ("text", "offset", "words"),
    [
        (lesson_text(""), 0, "story pipelining"),
        (lesson_text("cluster 3\n"), 0, "slider pipeline"),
        (lesson_text("story ../stories/1-pipelining.story\n"), 1, "unknown story"),
        (lesson_text("story pipelining\nslider pipelin 1..8\n"), 2, "pipelin"),
        (lesson_text("cluster 3\nslider pipeline 1..2\ncrsh S1\n"), 3, "crsh"),
        (lesson_text(sentence=""), 0, "sentence"),
        (lesson_text(STUDY + "prepare 1 1\n" * 9), 0, "at most"),
        (lesson_text("story pipelining\n", after=CRASH), 4, "start a new step"),
    ],
    ids=["empty", "no slider", "file", "setting", "action", "sentence", "positions", "hidden task"],
)
def test_an_error_names_its_line_and_its_cause(text, offset, words):
    with pytest.raises(ScriptError, match=words) as error:
        read_lesson(text, "rush")
    assert error.value.line == LINE + offset


@pytest.mark.parametrize(
    ("goal", "sentences"),
    [(GOAL, []), ("goal requests < 1\n", [NO_SOLUTION]), ("goal requests < 99\n", [MET_AT_START])],
)
def test_the_check_tries_the_goal_of_lessons_and_plans(goal, sentences):
    of_lesson = check_lesson(lambda _: read_lesson(lesson_text(STUDY + goal), "rush"), set())
    for faults in (of_lesson, check_plan(plan_text(STUDY + goal).encode(), set())):
        assert [fault.sentence for fault in faults] == sentences


def test_sliders_wait_for_a_task_that_needs_the_stage():
    run = LessonRun(
        read_lesson(lesson_text().replace("```{sliders}", CRASH + "```{sliders}"), "rush")
    )
    assert run.current.study is None
    run.solve(run.current.step)
    assert run.current.is_done


@pytest.mark.parametrize(("positions", "tasks"), [((0, 1), 1), ((1, 0), 0)])
def test_grading_runs_the_students_positions_again(positions, tasks):
    run = finished_at(positions)
    attempt = Attempt(tuple(run.current.done_task_ids), run.current.log.changes)
    assert len(replay(Evidence((attempt,)), lambda _: run.lesson).tasks) == tasks


def test_a_resumed_lesson_has_the_students_own_solution():
    run = finished_at((0, 1))
    assert resumed_run(run.lesson, place_of(run)).current.slider_positions == (0, 1)


@pytest.mark.parametrize("goal", ["", GOAL], ids=["no goal", "open goal"])
def test_a_resumed_lesson_has_the_sliders_as_they_were_left(goal):
    run = LessonRun(read_lesson(lesson_text(STUDY + goal), "rush"))
    run.current.slider_positions = (2, 0)
    assert after_restart(run).current.slider_positions == (2, 0)


def test_sliders_that_have_moved_after_their_goal_resume_at_the_later_positions():
    run = finished_at((0, 1))
    run.current.slider_positions = (2, 0)
    assert after_restart(run).current.slider_positions == (2, 0)


def test_another_sentence_keeps_the_edition():
    assert edition_of(lesson_text().encode()) == edition_of(lesson_text(sentence="Hurry.").encode())


@pytest.mark.parametrize("goal", ["", GOAL])
def test_a_slide_has_one_page_for_each_prepared_position(goal):
    pages = result_of(stop_pages("The rush", slide_of(STUDY + goal)))
    assert [page.result.positions for page in pages] == [(0, 0), (2, 0), (0, 2)]


def test_the_text_of_a_slide_stays_while_its_sliders_move():
    slide = slide_of(STUDY)
    assert [slide_text(slide, stop).sentence for stop in slide.stops] == ["Be fast."] * 3


@pytest.mark.usefixtures("shipped")
def test_points_in_shipped_lessons_depend_on_no_ready_study(monkeypatch):
    """An assignment contains only the lesson, and a later release can change a ready study."""
    monkeypatch.setattr(studies, "shipped_studies", dict)
    for summary in shipped_summaries():
        if "{sliders}" in (text := summary.path.read_text(encoding="utf-8")):
            assert any(step.study for step in read_lesson(text, summary.name).steps)


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
class TestTradeOffs:
    def solutions(self, name, step):
        """Return the sliders of a step, and all positions that meet its goal."""
        summary = next(summary for summary in shipped_summaries() if summary.name == name)
        lesson = read_lesson(summary.path.read_text(encoding="utf-8"), name)
        study = lesson.steps[lesson.ids.step_index(step)].study
        grid = product(*(range(len(slider.values)) for slider in study.sliders))
        return study.sliders, [positions for positions in grid if meets_goal(study, positions)]

    @pytest.mark.parametrize(
        ("name", "step"),
        [
            ("split-votes", "random-timers-race"),
            ("election-timeouts", "repair-the-cluster"),
            ("election-timeouts", "shorter-election-timeouts"),
            ("batching-and-pipelining", "many-clients"),
        ],
    )
    def test_only_a_stretch_between_the_ends_solves_the_task(self, name, step):
        sliders, solutions = self.solutions(name, step)
        found = {positions[0] for positions in solutions}
        assert 0 < min(found) < max(found) < len(sliders[0].values) - 1
        assert found == {*range(min(found), max(found) + 1)}

    def test_the_rush_needs_both_pipelining_and_batching(self):
        sliders, solutions = self.solutions("batching-and-pipelining", "many-clients")
        for slider, positions in zip(sliders, zip(*solutions, strict=True), strict=True):
            assert slider.numbers[min(positions)] > 1
