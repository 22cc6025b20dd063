"""Tests of the stops of slides."""

from itertools import pairwise

import pytest

from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.teaching.slides.prepared_slide import SlideError
from tests.course import shipped_lessons
from tests.teaching.slides.prepared_slides import prepared, slide_run


def test_a_slide_run_stops_after_each_important_event_and_at_its_end() -> None:
    slide = slide_run()
    branch = slide.session.branch
    is_stop = slide.session.milestones.is_stop
    important = {branch[at].time_us for at in range(len(branch)) if is_stop(branch, at)}
    assert len(important) > 3
    assert {stop.cursor.time_us for stop in slide.stops[1:-1]} == important


def test_a_stretch_that_plays_stops_only_at_its_end() -> None:
    slide = slide_run("until: leader.term > 0", "play: slowly")
    (_, end) = slide.stops
    assert slide.session.milestones.is_stop(slide.session.branch, end.cursor.count - 1)
    assert slide.speed < 1


def test_a_comparison_stops_at_the_violation_in_either_branch() -> None:
    slide = slide_run("at: 0 ms", scenario="lost-entry")
    violation = slide.session.checker.violations[0]
    assert violation.time_us in {stop.cursor.time_us for stop in slide.stops}


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("name", [lesson_file.name for lesson_file in shipped_lessons()[:10]])
def test_a_lesson_stops_at_each_question_and_reaches_its_end(name: str) -> None:
    slide = prepared(Slide(1, "", lesson=name))
    states = [stop.state for stop in slide.stops]
    asked = {state.place[:2] for state in states if state.is_asking}
    assert len(asked) == sum(len(step.predictions) for step in slide.run.lesson.steps)
    assert all(first.place <= second.place for first, second in pairwise(states))
    assert not any(now.is_asking and now.revealed > last.revealed for last, now in pairwise(states))
    slide.restore(slide.stops[-1])
    assert slide.run.is_finished


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
def test_each_single_step_of_the_included_plan_has_stops() -> None:
    plan = classes_folder() / "class-of-45-minutes.plan.md"
    steps = (slide for slide in read_plan(plan.read_bytes()).slides if "#" in slide.lesson)
    assert all(len(prepared(slide).stops) > 1 for slide in steps)


def test_a_slide_with_an_unknown_step_shows_the_whole_lesson() -> None:
    assert len(prepared(Slide(1, "", lesson="split-votes#gone")).steps) > 1


@pytest.mark.parametrize(
    ("lesson", "cause"),
    [("gone", "gone"), ("/tmp/a.md", "isn't a valid lesson name")],
)
def test_a_missing_lesson_is_named(lesson: str, cause: str) -> None:
    with pytest.raises(SlideError, match=cause):
        prepared(Slide(1, "", lesson=lesson))
