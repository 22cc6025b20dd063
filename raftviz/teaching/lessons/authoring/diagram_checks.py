"""Find the diagrams of a lesson that students would never see, or whose bookmark or entry the run lacks."""

from collections.abc import Iterator

from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import begin_steps, walk_step
from raftviz.teaching.lessons.running.step_diagrams import diagram_errors, request_at, start_of

NEVER_SHOWN = (
    "students never see this diagram; before the next “diagram”, add a passage that doesn't need the cluster "
    "picture"
)


def check_diagrams(lesson: Lesson) -> Iterator[LessonFault]:
    """Yield the errors in the diagrams of a lesson whose solutions work."""
    if not any(step.diagrams for step in lesson.steps):
        return
    run = LessonRun(lesson)
    for number in begin_steps(run, range(len(lesson.steps))):
        parts = [*walk_step(run)]
        for request in lesson.steps[number].diagrams.values():
            ends = [
                position.moment
                for part in parts
                for position in part.positions
                if request_at(run.current, part.start.state.current.block_index) is request
            ]
            if ends:
                for error in diagram_errors(
                    request, start_of(request, run.session, run.current), ends
                ):
                    yield LessonFault(error.line, error.message)
            elif not request.is_off:
                yield LessonFault(request.line, NEVER_SHOWN)
