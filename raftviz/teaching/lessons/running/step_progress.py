"""A student's progress in one step of a lesson, and the answers of students and classes to its questions."""

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.history import Branch
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.model.blocks import (
    Block,
    LessonAction,
    MeasurementTask,
    PlayedAction,
    SliderBlock,
    SliderTask,
    Task,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.evidence import ProgressChange, task_id
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.passages import acts_at_once, waits_for_tasks
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.change_log import ChangeLog
from raftviz.teaching.lessons.running.correct_answer import CorrectAnswer
from raftviz.tools.experiments.studies import Positions, SliderStudy

MOST_HANDS = 999
"""The maximum number of students who can choose the same answer."""


@attrs.frozen
class Poll:
    """How many students of a class chose each answer to a question."""

    hands: tuple[int, ...]
    first: "Poll | None" = None
    """If the class voted a second time after a discussion, this is the first vote."""

    @property
    def all(self) -> int:
        """The number of students who answered."""
        return sum(self.hands)

    @property
    def last_counted(self) -> "Poll":
        """This vote, or the first one if no hands were counted in the second vote."""
        return self.first if self.first and not self.all else self

    def share(self, at: int) -> float:
        """Return the fraction of students who chose this answer, from 0 to 1."""
        return self.hands[at] / self.all if self.all else 0.0

    @property
    def favourite(self) -> int | None:
        """The index of the answer that most students chose, or None if several answers are equally popular."""
        most = max(self.hands, default=0)
        if not most or self.hands.count(most) > 1:
            return None
        return self.hands.index(most)

    def words(self, right: int | None) -> str:
        """Return the result as a sentence, such as “8 of 20 students chose the correct answer”.

        If the class voted twice, return a sentence for each vote. ``right`` is the index of the
        correct answer.
        """
        if self.first is not None:
            second = attrs.evolve(self, first=None)
            return f"First vote: {self.first.words(right)} Second vote: {second.words(right)}"
        if not self.all:
            return "No one answered."
        students = counted(self.all, "student")
        if right is None:
            return f"{students} answered."
        return f"{self.hands[right]} of {students} chose the correct answer."


@attrs.frozen
class Departure:
    """A difference between the student's run and the run that the text of the lesson describes."""

    sentence: str
    is_inherited: bool = False
    """Whether the cause can lie in an earlier step."""
    expected: float | None = None
    """The answer that the lesson explains."""
    is_after_answer: bool = False
    """Whether the student changed the cluster only after the answer."""


@attrs.define
class Answer:
    """A student's answer to a question, and the correct answer.

    The student sees the correct answer when the first ``count`` events of ``branch`` have happened.
    """

    question: Question
    value: float
    correct: CorrectAnswer
    branch: Branch
    count: int
    is_revealed: bool = False
    poll: Poll | None = None
    """If a class answered the question together: the number of students who chose each answer."""
    by_lesson: bool = False
    """Whether this answer comes from the lesson's solution, and not from the student."""
    departure: Departure | None = None
    """Why the explanation does not fit the student's run, or None if it fits."""
    branch_count: int = 0
    """The number of branches that the session had at the time of the answer."""
    was_warned: bool = False
    """Whether the lesson said before the answer that the question is about another cluster."""
    asked_us: float = 0
    """The simulated time at which the question was answered."""
    explained_at: Cursor | None = attrs.field(default=None, eq=False)
    """The moment beside which the explanation stands. Later events of the branch do not change it."""

    @property
    def is_scored(self) -> bool:
        """Whether the answer counts for the student. About a changed cluster, it never counts as a mistake."""
        departure = self.departure
        return self.is_own and (departure is None or departure.is_after_answer or self.is_right)

    @property
    def is_incomplete(self) -> bool:
        """Whether the student has marked some of the right objects, and no others."""
        if self.question.kind != "several" or self.is_right or self.value <= 0:
            return False
        return not int(self.value) & ~int(self.correct.value or 0)

    @property
    def has_verdict(self) -> bool:
        """Whether the student sees the result, and has answered about the cluster that the question means."""
        return self.is_revealed and (self.departure is None or self.departure.is_after_answer)

    @property
    def is_own(self) -> bool:
        """Whether a single student gave this answer, and not a class or the lesson's solution."""
        return self.poll is None and not self.by_lesson

    @property
    def is_right(self) -> bool:
        """Whether the student's answer is correct. After a departure, the expected answer is correct."""
        correct = self.departure.expected if self.departure else self.correct.value
        return self.question.accepts(self.value, correct)

    @property
    def decision(self) -> OpenDecision | None:
        """The decision that the student has made for a server, or None for other questions.

        ``decision.case.topic`` is what to practice after a wrong answer.
        """
        return self.question.decision if isinstance(self.question, DecisionQuestion) else None

    @property
    def asked_at(self) -> Cursor:
        """The position at which the question was answered."""
        count = self.count - self.correct.events
        return Cursor(self.branch, count, max(self.asked_us, self.branch.time_at(count)))

    def is_known_at(self, count: int, time_us: float) -> bool:
        """Return whether the correct answer is certain at the time ``time_us``, after ``count`` events."""
        return count >= self.count and time_us >= self.correct.time_us


@attrs.frozen
class WrongTry:
    """A wrong answer after which its question stays open. ``changes`` replay it as an ordinary answer."""

    answer: Answer
    changes: tuple[ProgressChange, ...]


@attrs.frozen
class PassageStart:
    """Where the student has ``reached`` a passage, and where the lesson is ``waiting`` after its actions."""

    reached: Cursor
    waiting: Cursor
    sliders: Positions = ()


@attrs.define
class StepProgress:
    """A student's progress in one step of a lesson.

    ``start`` is the position in the session at which the step began. The lesson then performs its first
    actions. ``student_start`` is the position after these actions.
    """

    step: LessonStep
    start: Cursor
    student_start: Cursor
    block_index: int = 0
    done_tasks: dict[int, Cursor] = attrs.field(factory=dict)
    """The indexes of the finished tasks, and the positions at which the student finished them."""
    answers: dict[int, Answer] = attrs.field(factory=dict)
    wrong_tries: tuple[WrongTry, ...] = ()
    tried_rules: frozenset[int] = frozenset()
    """The indexes of the wrong rules of a ``{fix}`` whose outcome the student has seen."""
    posed: dict[int, DecisionQuestion | CaseQuestion] = attrs.field(factory=dict)
    """The decisions and the case that the step has reached, as they are asked in this run."""
    decided_count: int = 0
    """The number of events before the last decision that the student has made in this step, or 0."""
    waiting_actions: list[LessonAction] = attrs.field(factory=list)
    early_blocks: set[int] = attrs.field(factory=set)
    """The indexes of blocks that directly follow an answered question. They run before the correct
    answer is shown.
    """
    hints: int = 0
    returned_to: int | None = None
    """The index of the block at which the lesson has left the student's detour for the solutions, or None."""
    tells_return: bool = False
    """Whether this return replaces a picture that the student has just made, and so needs a note."""
    played_over_moves: int | None = None
    """The index of the block after the latest ``{play}`` that has taken back moves of the student."""
    question_departure: Departure | None = None
    """How the cluster differs from what the open question assumes, or None."""
    position: Cursor = attrs.Factory(lambda self: self.start, takes_self=True)
    """The position at which the block ``block_index`` was reached, or at which the step was finished.

    The text of the lesson describes the cluster at this position.
    """
    passage_starts: tuple[PassageStart, ...] = ()
    first_changes: tuple[ProgressChange, ...] = ()
    """The progress changes from the start of the lesson to the start of this step."""
    log: ChangeLog = attrs.Factory(
        lambda self: ChangeLog(self.first_changes, self.start), takes_self=True
    )
    """``first_changes``, and the changes in this step."""
    is_solved_by_lesson: bool = False
    """Whether the lesson has run the solution, because the student asked for it or skipped the step."""
    is_skipped: bool = False
    has_lost_moves: bool = False
    """Whether the lesson has resumed with the solution in place of the student's moves, after a detour."""
    slider_positions: Positions = ()
    """The positions of the step's sliders. This is empty until they move."""
    slide_stop: int = 0
    """How often a slide has moved on at this block: to prepared positions of sliders, or through a case."""

    def copy(self) -> "StepProgress":
        """Return an independent copy of the progress."""
        return attrs.evolve(
            self,
            done_tasks=dict(self.done_tasks),
            answers={at: attrs.evolve(answer) for at, answer in self.answers.items()},
            posed=dict(self.posed),
            waiting_actions=list(self.waiting_actions),
            early_blocks=set(self.early_blocks),
        )

    def with_revealed(self, answer: Answer) -> "StepProgress":
        """Return a copy in which the current question has this answer, and shows the correct one."""
        answers = self.answers | {self.block_index: attrs.evolve(answer, is_revealed=True)}
        return attrs.evolve(self, answers=answers).copy()

    @property
    def is_done(self) -> bool:
        """Whether the student can continue, because all tasks and questions of the step are finished."""
        return self.block_index >= len(self.step.blocks)

    @property
    def done_task_ids(self) -> list[str]:
        """The ids of the finished tasks."""
        blocks = (at for at, block in enumerate(self.step.blocks) if isinstance(block, Task))
        return [task_id(self.step.id, n) for n, at in enumerate(blocks) if at in self.done_tasks]

    @property
    def has_inherited_departure(self) -> bool:
        """Whether the step must begin with another cluster, so that its text is true."""
        of_answers = (answer.departure for answer in self.answers.values())
        departures = (self.question_departure, *of_answers)
        return any(departure.is_inherited for departure in departures if departure)

    def block_at(self, at: int) -> Block:
        """Return the block with this index. A decision that the step has reached has its answers."""
        return self.posed.get(at) or self.step.blocks[at]

    @property
    def open_decision(self) -> OpenDecision | None:
        """The decision that the student can make now. After a departure, there is none."""
        question = None if self.question_departure else self.question
        return question.decision if isinstance(question, DecisionQuestion) else None

    @property
    def case(self) -> CaseQuestion | None:
        """The case of the step with its moves, whether it is open or solved, or None."""
        return next((it for it in self.posed.values() if isinstance(it, CaseQuestion)), None)

    @property
    def is_before_vote(self) -> bool:
        """Whether a slide shows the harm or a move of the open case, so that the class does not vote yet."""
        return bool(self.question and self.case and self.slide_stop <= len(self.case.moves))

    def position_after(self, move: int) -> Cursor:
        """Return the position after the move with this index in the step's case."""
        assert self.case is not None
        branch, count = self.position.branch, self.case.moves[move].end
        is_last = count == self.position.count
        return self.position if is_last else Cursor(branch, count, float(branch[count].time_us))

    def shown_move(self, shown: Cursor) -> int | None:
        """Return the index of the case's move to which a position belongs, or None."""
        is_in_run = shared_events(self.position, shown.branch) >= shown.count
        return self.case.move_at(shown.count) if self.case and is_in_run else None

    def tries(self, question: Question) -> list[Answer]:
        """Return the wrong answers after which this question stayed open, in order."""
        answers = (wrong_try.answer for wrong_try in self.wrong_tries)
        return [answer for answer in answers if answer.question.id == question.id]

    def tried(self, question: Question) -> list[float]:
        """Return the values of the ``tries``."""
        return [answer.value for answer in self.tries(question)]

    def first_try(self, question: Question) -> Answer | None:
        """Return the first of the ``tries``, or None."""
        return next(iter(self.tries(question)), None)

    def is_revealed(self, at: int) -> bool:
        """Return whether the student sees the correct answer to the question with the index ``at``."""
        return at in self.answers and self.answers[at].is_revealed

    @property
    def question(self) -> Question | None:
        """The question that the student must answer now, or None."""
        block = None if self.is_done else self.block_at(self.block_index)
        return (
            block if isinstance(block, Question) and self.block_index not in self.answers else None
        )

    @property
    def action_to_play(self) -> PlayedAction | None:
        """The part of a history that waits for the student's click, or None."""
        block = None if self.is_done else self.step.blocks[self.block_index]
        return block if isinstance(block, PlayedAction) else None

    @property
    def open_fix(self) -> Fix | None:
        """The ``{fix}`` in which Raft's rule hasn't held yet, or None."""
        return None if self.is_done else self.step.fix

    def leads_to_decision(self, at: int) -> bool:
        """Return whether a decision is the first question, task or action after the block ``at``."""
        later = self.step.blocks[at + 1 :]
        active = (block for block in later if isinstance(block, Question | Task | LessonAction))
        return isinstance(next(active, None), DecisionQuestion)

    @property
    def hidden_answer(self) -> Answer | None:
        """The student's answer to the current question, while the correct answer is still hidden.

        Otherwise, this is None.
        """
        answer = self.answers.get(self.block_index)
        return answer if answer is not None and not answer.is_revealed else None

    @property
    def own_answers(self) -> dict[int, Answer]:
        """The answers that count for the student, by the indexes of their blocks."""
        return {at: answer for at, answer in self.answers.items() if answer.is_scored}

    @property
    def closing_answer(self) -> Answer | None:
        """The answer to the last question, unless a task or a ``{play}`` follows it."""
        blocks = enumerate(self.step.blocks)
        active = (at for at, block in blocks if isinstance(block, Question | Task | PlayedAction))
        return self.answers.get(max(active, default=-1))

    @property
    def current_tasks(self) -> dict[int, Task]:
        """The tasks that the student can finish now, by the indexes of their blocks."""
        found: dict[int, Task] = {}
        for at, block in enumerate(self.step.blocks[self.block_index :], self.block_index):
            if isinstance(block, Question) or acts_at_once(block):
                break
            if found and waits_for_tasks(block):
                break
            if isinstance(block, Task):
                found[at] = block
        return found

    @property
    def first_open_block(self) -> int:
        """The index of the first unfinished block. ``block_index`` instead waits for all current tasks."""
        return min(self.current_tasks.keys() - self.done_tasks.keys(), default=self.block_index)

    @property
    def last_open_block(self) -> int:
        """The index of the last block that waits now. A text between two tasks can tell the first result."""
        return self.block_index if self.is_done else self.step.passages[self.passage][-1]

    @property
    def passage(self) -> int:
        """The index of the passage in which the lesson waits, or of the last one."""
        return self.step.passage_at(self.first_open_block)

    def start_of(self, passage: int) -> PassageStart:
        """Return the start of a passage. If the step has not reached it, return the step's position."""
        if passage < len(self.passage_starts):
            return self.passage_starts[passage]
        return PassageStart(self.position, self.position)

    def note_passages(self, reached: Cursor, waiting: Cursor) -> None:
        """Store the start of each newly reached passage. Forget those after a task that is open again."""
        new = (PassageStart(reached, waiting, self.slider_positions),) * (self.passage + 1)
        self.passage_starts = (*self.passage_starts, *new)[: len(new)]

    @property
    def study(self) -> SliderStudy | None:
        """The study of the step's sliders, once the student has reached them."""
        if (study := self.step.study) is None:
            return None
        reached = self.step.blocks[: self.first_open_block + 1]
        return (
            study if any(isinstance(block, SliderBlock | SliderTask) for block in reached) else None
        )

    @property
    def slider_task(self) -> SliderTask | None:
        """The goal that the student must meet with the sliders now, or None."""
        task = self.current_tasks.get(self.first_open_block)
        return task if isinstance(task, SliderTask) else None

    @property
    def open_measurements(self) -> dict[int, MeasurementTask]:
        """The measurements that the student must make now, by the indexes of their blocks."""
        return {
            at: task
            for at, task in self.current_tasks.items()
            if isinstance(task, MeasurementTask) and at not in self.done_tasks
        }


def shared_events(position: Cursor, branch: Branch) -> int:
    """Return how many of the events before this position are also on ``branch``."""
    return min(position.count, position.branch.shared_with(branch))
