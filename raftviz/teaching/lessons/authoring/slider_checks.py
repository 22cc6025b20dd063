"""Find errors in a ``{sliders}`` of a lesson or of a class plan."""

from collections.abc import Iterator

from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.running.slider_goals import NO_SOLUTION
from raftviz.tools.experiments.studies import SliderStudy
from raftviz.tools.experiments.sweep import run_study

MET_AT_START = (
    "the goal is met before the student moves a slider; start with a different “prepare” line"
)


def check_sliders(study: SliderStudy, line: int) -> Iterator[LessonFault]:
    """Run the prepared positions of the directive in this line, and yield its errors."""
    results = [run_study(study, positions) for positions in study.prepared]
    if stopped := next((result for result in results if result.has_stopped), None):
        values = study.positions_text(stopped.positions)
        yield LessonFault(line, f"the story stops before its end ({values}). {stopped.notes[-1]}")
    elif results[0].meets_goal:
        yield LessonFault(line, MET_AT_START)
    elif study.goal and not any(result.meets_goal for result in results):
        yield LessonFault(line, NO_SOLUTION)
