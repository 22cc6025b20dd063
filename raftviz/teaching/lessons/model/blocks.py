"""The parts of a step of a lesson, such as texts, tasks and actions. Questions are in ``questions.py``."""

from fractions import Fraction

import attrs

from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.scenario.syntax_tree import NumberedStatement, OpenBranch
from raftviz.core.session.staged_diagram import LeaderChain
from raftviz.core.sim.details import NO_CHANGE, DetailChange
from raftviz.tools.experiments.studies import SliderStudy
from raftviz.tools.futures.question import FuturesQuestion


@attrs.frozen
class Block:
    """A part of a step, such as a text or a task. ``line`` is its first line in the lesson file."""

    line: int
    paper_text: str | None = attrs.field(default=None, kw_only=True, repr=False)
    """The block's text for handouts, slides and pages, if its author has marked words for the window."""
    linked_text: str = attrs.field(default="", kw_only=True, repr=False)
    """The sentence of a task, a question or a ``{play}`` with its pointers, if it has any."""


@attrs.frozen
class TextBlock(Block):
    """A block that consists of a text in Markdown."""

    text: str


class Prose(TextBlock):
    """Text of a lesson that all students see."""


@attrs.frozen
class ProofLine(Prose):
    """A line of the lesson's proof. The window collects these lines; elsewhere, ``text`` is a paragraph."""

    claim: str
    """The line without its number."""


class ProofGoal(Prose):
    """A paragraph that says what the lesson proves. Later steps repeat it above the lines of the proof."""


class Hint(TextBlock):
    """A hint for the student, which is hidden until the student opens it."""


class Notes(TextBlock):
    """Notes for teachers, which students do not see."""


@attrs.frozen
class AttemptResult(Block):
    """The author's sentence for an attempt that misses a task, and makes the condition true instead.

    It belongs to its task and not to the step, because stored moves contain the indexes of a step's blocks.
    """

    sentence: str
    condition: Condition


@attrs.frozen
class Task(Block):
    """A task for the student. The task is done when its condition becomes true for the first time."""

    sentence: str
    condition: Condition
    results: tuple[AttemptResult, ...] = attrs.field(default=(), kw_only=True, repr=False)


@attrs.frozen
class MeasurementTask(Task):
    """A task that is done when a panel has finished a measurement.

    The measurement does not change the lesson's cluster, so ``condition`` is never true.
    """


@attrs.frozen
class GraphTask(MeasurementTask):
    """A task to measure the graph of election timeouts with this title."""

    graph: str


@attrs.frozen
class FuturesTask(MeasurementTask):
    """A task to simulate the futures of the moment at which the lesson waits."""

    question: FuturesQuestion


@attrs.frozen
class SliderTask(MeasurementTask):
    """A task to meet the goal of a study. The next block has its sliders."""

    study: SliderStudy


@attrs.frozen
class SliderBlock(Block):
    """The sliders of a study. Its timeline takes the place of the stage for the rest of the step."""

    study: SliderStudy


@attrs.frozen
class WritingTask(Block):
    """An optional task: the student writes a rule of Raft as a Python function.

    If ``variant`` is not empty, the function already contains a bug, and the student repairs it.
    """

    rule: str
    variant: str


@attrs.frozen
class StatementBlock(Block):
    """A block that consists of statements of the scenario language."""

    statements: tuple[NumberedStatement, ...]


@attrs.frozen
class LessonAction(StatementBlock):
    """Statements that the lesson runs when the student has finished the tasks and questions before them.

    If there is a condition ``when``, the lesson waits until this condition is true.
    """

    when: Condition | None

    @property
    def begins_scene(self) -> bool:
        """Whether the statements go back in time, so that the picture does not follow from the last one."""
        return any(isinstance(placed.statement, OpenBranch) for placed in self.statements)


@attrs.frozen
class PlayedAction(LessonAction):
    """A part of a history. The student reads ``sentence``, clicks, and then watches the statements."""

    sentence: str


class Solution(StatementBlock):
    """Statements that solve a step.

    Students can watch this solution, and the test of the lesson runs it.
    """


@attrs.frozen
class DiagramRequest:
    """An author's settings for a diagram. Without a ``bookmark``, it begins with its step or its slide."""

    line: int
    bookmark: str | None
    servers: frozenset[int]
    followed: tuple[int, int] | None
    """The server and the index of an entry to follow."""
    is_off: bool
    """Whether the author asks for the stage again."""
    chain: LeaderChain | None = None
    has_combs: bool = False


@attrs.frozen
class ViewDirective(Block):
    """Changes that a lesson makes to the window.

    A lesson can open panels, set the playback speed, highlight or select servers, and pause the simulation.
    """

    panels: tuple[str, ...]
    speed: Fraction | None
    highlight: tuple[str, ...]
    """Servers such as ``S1``, and entries such as ``S1 3``."""
    pause: bool
    select: tuple[str, ...] = ()
    """The server to select, if any."""
    hides_conclusions: bool = False
    details: DetailChange = NO_CHANGE
    """Like ``hides_conclusions``, this applies to the whole step."""
    hides_cards: bool = False
    """Whether the window omits the cards of the servers until the step's questions are answered."""
    diagram: DiagramRequest | None = attrs.field(default=None, repr=False)
    shows_only_clients: bool = attrs.field(default=False, repr=False)
    """Whether the clients' operations replace the cluster in the window, during the whole step."""


@attrs.frozen
class Bugfix(Block):
    """Python code with a bug, and the same code without the bug. The lesson shows both side by side."""

    bug: str
    correct: str


class RunComparison(Block):
    """Offer to play the moves of the latest finished task against Raft's rules."""
