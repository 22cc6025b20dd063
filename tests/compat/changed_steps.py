"""Says which of a student's stored work has to outlast the changes to a lesson, from the two texts alone."""

from functools import cache
from pathlib import Path

from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.evidence import step_ids
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.parsing.step_contents import replayed_contents
from raftviz.teaching.lessons.running.runner import LessonRun


@cache
def lesson_of(name: str, text: str) -> Lesson:
    return LessonText(Path(f"{name}.md"), text.encode()).parse()


@cache
def _starts(name: str, data: bytes) -> dict[str, object]:
    """Return the cluster with which each step begins for a student who follows the solution."""
    run, starts = LessonRun(lesson_of(name, data.decode())), {}
    for step in run.lesson.steps:
        with_student = run.session.cursor
        run.session.restore_cursor(run.current.student_start)
        moment = run.session.moment
        servers = [(host.server, host.status) for host in moment.state.hosts.values()]
        starts[step.id] = servers, moment.network, len(moment.state.flights)
        run.session.restore_cursor(with_student)
        run.solve(step)
        run.next()
    return starts


def _start(lesson: Lesson, step: LessonStep) -> object:
    return _starts(lesson.name, lesson.data)[step.id]


class LessonChange:
    """An earlier edition of a lesson, and today's."""

    def __init__(self, former: Lesson, today: Lesson) -> None:
        self.former, self.today = former, today

    def heir(self, id_: str) -> LessonStep:
        """Return today's step to which a former id leads."""
        return self.today.steps[self.today.ids.step_index(id_)]

    def added_contents(self, id_: str) -> list[list[str]] | None:
        """Return what today's step has after a former one, or None if it begins differently.

        The former step may have been merged with the ones before it.
        """
        heir, steps = self.heir(id_), self.former.steps[: self.former.ids.steps.index(id_) + 1]
        new = [*replayed_contents(self.today, heir)]
        merged = [step for step in steps if step.id in (heir.id, *heir.former_ids)]
        for parts in (steps[-1:], merged):
            old = [words for step in parts for words in replayed_contents(self.former, step)]
            is_same_start = _start(self.former, parts[0]) == _start(self.today, heir)
            if is_same_start and new[: len(old)] == old and (old or not new):
                return new[len(old) :]
        return None

    def unchanged_work(self) -> set[str]:
        """Return the ids of the questions and tasks in the steps that haven't changed."""
        return {
            id_
            for step in self.former.steps
            if self.today.ids.step_index(step.id) is not None
            and [*replayed_contents(self.former, step)]
            == [*replayed_contents(self.today, self.heir(step.id))]
            for id_ in step_ids(step)
        }
