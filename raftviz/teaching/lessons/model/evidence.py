"""What a student did in a lesson, in a form that another computer can replay.

The evidence contains answers and actions, but never says whether they were correct. An *attempt* is one path
from the start of a lesson to a first answer or a finished task. It omits the tries that the student abandoned.
So a student who never restarts a step has a single attempt, and its replay simulates each event once.

``evidence_replay.replay`` computes the results. All classes are hashable, so results can be cached.
"""

from enum import StrEnum
from typing import TYPE_CHECKING, Literal, NamedTuple

import attrs

if TYPE_CHECKING:
    from raftviz.teaching.lessons.model.lesson import LessonStep

ProgressKind = Literal["observe", "answer", "reveal", "measure", "play", "fix", "next"]


class Forfeit(StrEnum):
    """How a student saw a solution first. The values are stored in files, and mark cells in tables."""

    SHOW_ME = "Show me"
    SKIPPED = "skipped"
    VOTE = "class vote"
    SEEN = "solution seen"
    """The file does not say how."""

    @classmethod
    def _missing_(cls, _value: object) -> "Forfeit":
        return cls.SEEN


class TimedAction(NamedTuple):
    """An action, such as ``crash S1``, that was performed at ``time_us``, after ``events`` events."""

    events: int
    time_us: int
    text: str


class ProgressChange(NamedTuple):
    """A change of the progress in a lesson, and the way to the position at which it happened.

    The way begins where the previous change ended. It keeps the first ``kept`` events, performs ``actions``,
    and ends at ``time_us``, after ``events`` events. Then ``kind`` says what happens:

    - ``observe``: the lesson checks its tasks in the states after ``value`` to ``last`` events.
    - ``answer``: the student answers the open question with ``value``.
    - ``measure``: the student finishes the measurement in the block with the index ``value``.
      For the goal of sliders, ``last`` is their ``positions_number``.
    - ``play``: the student plays the part of a history that waits for a click.
    - ``fix``: Raft's rule has held in the step's ``{fix}``.
    - ``reveal``: the lesson shows the correct answer, and continues.
    - ``next``: the step with the index ``value`` begins. This change has no position.
    """

    kind: ProgressKind
    value: float = 0
    last: int = 0
    kept: int = 0
    actions: tuple[TimedAction, ...] = ()
    events: int = 0
    time_us: int = 0


@attrs.frozen
class Attempt:
    """The progress changes from the start of a lesson, and the ids of the questions and tasks for which they count.

    Each id is in one attempt only: the attempt with the first answer, or the first that finished the task.
    If the student saw the solution before, the id is in no attempt.
    """

    ids: tuple[str, ...]
    changes: tuple[ProgressChange, ...]
    draw: int = 0
    """The value of ``LessonText.draw``, which determines the hidden bug of the lesson."""


@attrs.frozen
class Evidence:
    """A student's work on a lesson, a challenge, a test or an exercise."""

    attempts: tuple[Attempt, ...] = ()
    chosen: tuple[tuple[str, str], ...] = ()
    """First answers without an attempt, which progress of version 4 contains: the question's id and the answer's text."""
    code: str = ""
    """For an exercise of *Write Raft*, the text of the student's Python file."""
    forfeits: tuple[tuple[str, Forfeit], ...] = ()
    """The ids of the questions and tasks whose solution the student saw first, and how. They affect no points."""


def task_id(step: str, number: int) -> str:
    """Return the id of a task. ``number`` is its index in ``LessonStep.tasks`` of the step with the id ``step``.

    The ids of questions contain no spaces, so the two kinds of ids cannot be equal.
    """
    return f"{step} task {number + 1}"


def is_task_id(id_: str) -> bool:
    """Return whether this is the id of a task, and not of a question."""
    return " " in id_


def step_ids(step: "LessonStep") -> list[str]:
    """Return the ids of all questions and tasks of a step."""
    tasks = (task_id(step.id, number) for number in range(len(step.tasks)))
    return [*(question.id for question in step.predictions), *tasks]
