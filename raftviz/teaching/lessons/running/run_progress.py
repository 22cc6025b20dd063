"""How far a student has come in the open lesson: the begun steps, and the votes of a class."""

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.teaching.lessons.running.step_progress import Poll, StepProgress


@attrs.frozen
class LessonState:
    """A copy of the progress in a lesson. ``number`` is the index of the current step."""

    number: int
    steps: dict[int, StepProgress]
    aliases: dict[str, int]

    @property
    def current(self) -> StepProgress:
        """The progress in the current step."""
        return self.steps[self.number]

    def with_current(self, step: StepProgress) -> "LessonState":
        """Return this state with another progress in the current step."""
        return attrs.evolve(self, steps={**self.steps, self.number: step})

    @property
    def place(self) -> tuple[int, ...]:
        """A value that increases with each step, each finished task, each answer and each prepared position."""
        step = self.current
        return (
            self.number,
            step.block_index,
            len(step.done_tasks),
            len(step.answers),
            step.slide_stop,
        )

    @property
    def is_asking(self) -> bool:
        """Whether a question waits for an answer."""
        return self.current.question is not None

    @property
    def awaits_play(self) -> bool:
        """Whether a part of a history waits for a click."""
        return self.current.action_to_play is not None

    @property
    def revealed(self) -> int:
        """The number of correct answers that are visible in the current step."""
        return sum(answer.is_revealed for answer in self.current.answers.values())


@attrs.define
class RunProgress:
    """The progress in all steps that the student has begun. ``number`` is the index of the current step."""

    number: int = 0
    steps: dict[int, StepProgress] = attrs.field(factory=dict)
    polls: dict[tuple[int, int], Poll] = attrs.field(factory=dict)
    """The votes that a teacher has entered, by the indexes of the step and of the question's block."""
    latest_success: Cursor | None = None
    """The position at which the student finished the latest task."""
    carried: tuple[str, ...] = ()
    """The ids of the answers and tasks from another edition of the lesson. They never count for homework."""

    @property
    def current(self) -> StepProgress:
        """The student's progress in the current step of the lesson."""
        return self.steps[self.number]

    @property
    def poll(self) -> Poll:
        """The votes on the current question."""
        return self.polls.get((self.number, self.current.block_index), Poll(()))

    @poll.setter
    def poll(self, poll: Poll) -> None:
        self.polls[self.number, self.current.block_index] = poll

    def forget_polls(self) -> None:
        """Delete the votes on the questions of the current step."""
        self.polls = {key: poll for key, poll in self.polls.items() if key[0] != self.number}

    def restore(self, state: LessonState) -> None:
        """Return to an earlier progress, but keep the votes."""
        self.number = state.number
        self.steps = {number: step.copy() for number, step in state.steps.items()}
        for at, answer in self.current.answers.items():
            poll = self.polls.get((self.number, at))
            answer.poll = poll if poll and (poll.all or poll.first) else None
