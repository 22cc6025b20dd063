"""A parsed lesson and its steps. The parts of a step are in ``blocks.py`` and ``questions.py``."""

from collections.abc import Mapping
from functools import cached_property
from typing import TypeVar

import attrs

from raftviz.core.scenario.syntax_tree import NumberedStatement
from raftviz.core.sim.actions.action import MISHAP, READ
from raftviz.core.sim.details import NO_CHANGE, DetailChange
from raftviz.core.sim.needs import NO_NEEDS, Needs
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.staging import ServerLabels
from raftviz.system.input_errors import did_you_mean
from raftviz.teaching.lessons.markup.pointer_marks import is_pointer
from raftviz.teaching.lessons.model.blocks import (
    Block,
    DiagramRequest,
    Hint,
    LessonAction,
    PlayedAction,
    Prose,
    SliderBlock,
    SliderTask,
    Task,
    ViewDirective,
    WritingTask,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.ids import LessonIds, id_from
from raftviz.teaching.lessons.model.need_words import needs_of_block
from raftviz.teaching.lessons.model.parts import parts_from
from raftviz.teaching.lessons.model.passages import is_timeless, passages_in
from raftviz.teaching.lessons.model.questions import Question
from raftviz.tools.experiments.studies import SliderStudy

AnyBlock = TypeVar("AnyBlock", bound=Block)


def uses_cluster(block: Block) -> bool:
    """Return whether a block is a task, a question or a ``{play}`` about the lesson's own cluster."""
    if isinstance(block, Question):
        return block.is_simulated or not block.is_marked
    return isinstance(block, Task | PlayedAction) and not isinstance(block, SliderTask)


@attrs.frozen
class LessonStep:
    """A step of a lesson: a heading, and the blocks below the heading."""

    title: str
    line: int
    blocks: tuple[Block, ...]
    id: str
    """The id under which a student's progress is stored. Each step of a lesson has a different id."""
    details: DetailChange = NO_CHANGE
    """The details that the lesson and the directives of this step show and hide."""
    former_ids: tuple[str, ...] = ()
    """The ids of removed steps that now lead to this step."""
    labels: ServerLabels = attrs.field(default=(), repr=False)
    rule_ids: tuple[str, ...] = attrs.field(default=(), repr=False)
    """The lines of Figure 2 that the step shows at its end."""
    part_title: str = attrs.field(default="", repr=False)
    """The title of the part that this step begins, or an empty text."""
    passengers: frozenset[str] = attrs.field(default=frozenset(), repr=False, eq=False)
    precedes_fix: bool = attrs.field(default=False, repr=False, eq=False)
    """Whether a later step has a ``{fix}``, whose rule this step must not give away."""

    def all(self, kind: type[AnyBlock]) -> list[AnyBlock]:
        """Return the blocks of this type, in order."""
        return [block for block in self.blocks if isinstance(block, kind)]

    @cached_property
    def diagrams(self) -> dict[int, DiagramRequest]:
        """The diagrams that the step asks for, by the indexes of their blocks."""
        return {
            at: block.diagram
            for at, block in enumerate(self.blocks)
            if isinstance(block, ViewDirective) and block.diagram
        }

    @cached_property
    def block_needs(self) -> tuple[Needs, ...]:
        """What the texts of each block need on the screen."""
        return tuple(needs_of_block(block, self.passengers) for block in self.blocks)

    @cached_property
    def needs(self) -> Needs:
        """What the texts of the whole step need on the screen."""
        return NO_NEEDS.union(*self.block_needs)

    @cached_property
    def passages(self) -> tuple[range, ...]:
        """The indexes of the blocks in each passage."""
        return tuple(passages_in(self.blocks))

    def passage_at(self, at: int) -> int:
        """Return the index of the passage with a block. The end of the step belongs to the last passage."""
        return sum(passage.stop <= at for passage in self.passages[:-1])

    @property
    def shows_only_clients(self) -> bool:
        """Whether the clients' operations replace the cluster in the window."""
        return any(watch.shows_only_clients for watch in self.all(ViewDirective))

    @property
    def shows_only_rules(self) -> bool:
        """Whether the step's lines of Figure 2 replace the cluster, because nothing in the step needs it."""
        needs_stage = bool(self.study or self.diagrams) or not is_timeless(self.blocks)
        return bool(self.rule_ids) and not needs_stage

    @property
    def tasks(self) -> list[Task]:
        """The tasks of the step, in order."""
        return self.all(Task)

    @property
    def predictions(self) -> list[Question]:
        """The questions of the step, in order."""
        return self.all(Question)

    @property
    def case(self) -> CaseQuestion | None:
        """The case of the step, which is not posed yet, or None."""
        return next(iter(self.all(CaseQuestion)), None)

    @property
    def fix(self) -> Fix | None:
        """The step's ``{fix}``, or None."""
        return next(iter(self.all(Fix)), None)

    @property
    def has_work(self) -> bool:
        """Whether the step has a task or a question."""
        return bool(self.tasks or self.predictions)

    @property
    def study(self) -> SliderStudy | None:
        """The study of the step's sliders, or None."""
        return next((block.study for block in self.all(SliderBlock)), None)

    @property
    def is_only_study(self) -> bool:
        """Whether the step has sliders, and does not need the lesson's own cluster."""
        return self.study is not None and not any(map(uses_cluster, self.blocks))

    @property
    def exercises(self) -> set[str]:
        """The rules that students can write in this step."""
        return {task.rule for task in self.all(WritingTask)}

    @property
    def begins_scene(self) -> bool:
        """Whether the step leaves the run that students have seen so far."""
        return any(action.begins_scene for action in self.all(LessonAction))

    @property
    def hints(self) -> list[Hint]:
        """The hints of the step, in the order in which students see them."""
        return self.all(Hint)


@attrs.frozen
class ChallengeRules:
    """The actions that a student may use in a challenge.

    ``most`` is the maximum number of actions, or 0 for no limit. With ``lists_moves``, the challenge
    offers nothing but ``allowed``, which can also contain ``READ`` and ``MISHAP``, and lists what the student
    does. With ``counts_moves``, such a challenge counts moves on the whiteboard instead of actions.
    """

    allowed: tuple[str, ...] = ()
    forbidden: tuple[str, ...] = ()
    most: int = 0
    counts_moves: bool = attrs.field(default=False, repr=False)
    lists_moves: bool = attrs.field(default=False, repr=False)

    @property
    def unit(self) -> str:
        """What the challenge counts."""
        return "move" if self.counts_moves else "action"

    def allows(self, word: str) -> bool:
        """Return whether the challenge allows actions that begin with ``word``, such as ``crash``.

        A wrong decision can reach almost every goal, so a challenge must allow ``decide`` by name.
        """
        if word in (READ, MISHAP) and not self.lists_moves:
            return True
        is_open = not self.allowed and word != "decide"
        return word not in self.forbidden and (is_open or word in self.allowed)


@attrs.frozen
class LessonHead:
    """The part of a lesson's front matter that is needed to choose its hidden bug. See ``Lesson``."""

    name: str
    former_names: tuple[str, ...]
    candidates: tuple[str, ...]


@attrs.frozen
class Lesson:
    """A lesson or a challenge.

    ``name`` comes from the file name. ``folder`` contains the pictures. ``seeded`` is true if the file
    sets the seed for random events. Lessons without a seed must work with every seed.
    """

    name: str
    title: str
    part: str
    order: int
    minutes: int
    goals: tuple[str, ...]
    settings: Settings
    seeded: bool
    start: tuple[NumberedStatement, ...]
    steps: tuple[LessonStep, ...]
    about: str = attrs.field(default="", repr=False)
    """The sentence below the title on the lesson's card."""
    skill: str = attrs.field(default="", repr=False, kw_only=True)
    """The words that complete “You can now …” at the lesson's end."""
    folder: str = ""
    former_names: tuple[str, ...] = ()
    """Names that the lesson had before. Links and stored progress can still contain them."""
    candidates: tuple[str, ...] = ()
    """The bugs from which raftviz chooses one for each student. Empty if the lesson hides no bug."""
    hidden_variant: str = ""
    """The bug that this student must find, or an empty text."""
    hides_bug: bool = attrs.field(default=False, repr=False)
    """Whether students must find a bug, as in a case or a hunt. The bug can be the same for all students."""
    rules: ChallengeRules | None = None
    """The rules of a challenge, or None for a normal lesson."""
    links: Mapping[tuple[str, str], int] = attrs.field(factory=dict)
    """The links, pictures and probable mistakes in the lesson, each with the first line in which it occurs.

    The keys are pairs such as ``("link", "server:S1")`` and ``("picture", "plan.png")``.
    """
    markup_warnings: tuple[tuple[int, str], ...] = attrs.field(default=(), kw_only=True)
    """The line and the message for each text that is probably misread, but does not fail the check."""
    pictures: Mapping[str, str] = attrs.field(factory=dict)
    """The name of each picture in the lesson, with the picture as a data URL. Pictures are loaded
    when the lesson is shown.
    """
    embedded_pictures: Mapping[str, bytes] | None = attrs.field(default=None, repr=False)
    """If the lesson has no file, the contents of its pictures by their names. No file is then read."""
    data: bytes = attrs.field(default=b"", eq=False, repr=False)
    """The contents of the file. They determine the lesson's edition (``editions.py``)."""
    embedded_name: str = ""
    """See ``GeneratedLesson.embedded_name``."""
    has_cluster: bool = True
    """False for a teacher's question without a run. Its cluster is unrelated, so nothing shows it."""
    new_servers: int = 0
    """How many servers the statements of the lesson create."""

    @property
    def servers(self) -> int:
        """The number of servers at the end of the lesson."""
        return self.settings.servers + self.new_servers

    @property
    def parts(self) -> list[range]:
        """The indexes of the steps in each part. Most lessons have one part."""
        firsts = (number for number, step in enumerate(self.steps) if step.part_title)
        return parts_from(firsts, len(self.steps))

    @property
    def draw(self) -> int:
        """The index of the hidden bug among the candidates, or 0."""
        return self.candidates.index(self.hidden_variant) if self.candidates else 0

    @property
    def has_work(self) -> bool:
        """Whether any step has a task or a question."""
        return any(step.has_work for step in self.steps)

    @property
    def has_pointers(self) -> bool:
        """Whether a text points at a drawn thing, or states a fact."""
        return any(kind == "link" and is_pointer(target) for kind, target in self.links)

    @property
    def is_challenge(self) -> bool:
        """Whether this is a challenge instead of a normal lesson."""
        return self.rules is not None

    @property
    def counts_moves(self) -> bool:
        """Whether this is a challenge with a list of ``moves``."""
        return self.rules is not None and self.rules.counts_moves

    @property
    def lists_moves(self) -> bool:
        """Whether this is a challenge with the setting ``moves``."""
        return self.rules is not None and self.rules.lists_moves

    @property
    def wrong_rule(self) -> Prose | None:
        """If a challenge lists moves, the first quotation before its task. It can also say that no rule is wrong."""
        step = self.steps[0]
        blocks = (step.blocks[at] for at in step.passages[0]) if self.lists_moves else ()
        texts = (block for block in blocks if isinstance(block, Prose))
        return next((block for block in texts if block.text.lstrip().startswith(">")), None)

    @property
    def is_test(self) -> bool:
        """Whether this is a test: it has no tasks, and its questions name the lessons that explain them."""
        topics = [question.lesson for step in self.steps for question in step.predictions]
        return any(topics) and not any(step.tasks for step in self.steps)

    @property
    def ids(self) -> LessonIds:
        """The ids under which a student's progress in this lesson is stored."""
        questions = {
            question.id: (number, question.line)
            for number, step in enumerate(self.steps)
            for question in step.predictions
        }
        steps = tuple(step.id for step in self.steps)
        former = {id_: step.id for step in self.steps for id_ in step.former_ids}
        asked = (question for step in self.steps for question in step.predictions)
        guesses = frozenset(question.id for question in asked if question.is_guess)
        return LessonIds(self.name, self.former_names, steps, questions, former, guesses)

    def replacement_of(self, step: str) -> LessonStep | None:
        """Return the step that replaces the removed step with this id. A step with the same title is no replacement."""
        found = next((known for known in self.steps if step in known.former_ids), None)
        return found if found and id_from(found.title) != step else None

    def step_fault(self, step: str) -> str:
        """If a link names a step that the lesson lacks, return an error message. Otherwise, return an empty text."""
        if not step or self.ids.step_index(step) is not None:
            return ""
        hint = did_you_mean(step, self.ids.steps)
        for number, known in enumerate(self.steps, 1):
            if id_from(step) in (str(number), id_from(known.title)):
                hint = f". Did you mean “{known.id}”?"
        return f"the lesson “{self.title}” doesn't have a step with the ID “{step}”{hint}"
