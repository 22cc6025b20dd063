"""Choose a bug that a student must find, and find out which bugs the window must not name.

The window does not name a bug before the lesson has explained it.
"""

from collections.abc import Collection, Iterable, Mapping
from hashlib import blake2b
from math import inf

from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.sim.actions.types import EnableVariant
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.model.blocks import Bugfix, StatementBlock
from raftviz.teaching.lessons.model.lesson import Lesson, LessonHead
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.step_progress import StepProgress


def draw_number(
    student: str,
    lesson: Lesson | LessonHead,
    found: Collection[str] = (),
    explained: Collection[str] = (),
) -> int:
    """Return the number from which ``read_lesson`` chooses a bug for a student.

    ``found`` contains the bugs that the student has already found. The student gets another bug,
    unless these are all bugs of the lesson. The bugs in ``explained`` come after all other bugs.
    The same arguments always give the same number.
    """
    digest = blake2b(f"{student}\0{lesson.name}".encode(), digest_size=4).digest()
    ranks = [(bug in found, bug in explained) for bug in lesson.candidates]
    best = [at for at, rank in enumerate(ranks) if rank == min(ranks)]
    second, first = divmod(int.from_bytes(digest), len(ranks))
    # A second draw spreads the remaining students evenly over the best bugs.
    return first if first in best else best[second % len(best)]


def explained_variants(lessons: Iterable[Lesson]) -> frozenset[str]:
    """Return the bugs that these lessons enable and explain. Lessons that draw a bug do not count."""
    return frozenset(bug for lesson in lessons if not lesson.candidates for bug in _enabled(lesson))


def hidden_variants(lesson: Lesson, steps: Mapping[int, StepProgress]) -> frozenset[str]:
    """Return the bugs that the window must not name yet. ``steps`` are the steps that the student has begun.

    A bug is no longer hidden if the student has seen a link to its description, or the corrected
    code. The answer to a question can also show this code, describe the repair, or solve a case. A challenge that
    states its wrong rule hides nothing. A bug whose link follows a ``{fix}`` is no secret either: only its repair is.
    """
    if lesson.wrong_rule and not lesson.candidates:
        return frozenset()
    end = _end_of_visible_text(lesson, steps)
    fixes = [
        block.line
        for step in lesson.steps
        for block in (*step.all(Bugfix), *step.predictions)
        if not isinstance(block, Question) or step.case or block.about_bug in ("code", "repairs")
    ]
    explained_to = max((line for line in fixes if line < end), default=-1)
    return frozenset(
        variant
        for variant, line in _enabled(lesson).items()
        if variant in VARIANTS  # other changes have no code that could hide them in a saved run
        if line > explained_to and _line_of_link(lesson, variant) >= end
    )


def _line_of_link(lesson: Lesson, variant: str) -> float:
    """Return the line from which a link explains a bug. In the step of a ``{fix}``, it counts from the start."""
    line = lesson.links.get(("link", f"variant:{variant}"), inf)
    fixes = (number for number, step in enumerate(lesson.steps) if step.fix and step.line <= line)
    return -1 if any(line < _end_of_step(lesson, number) for number in fixes) else line


def is_bug_hunt(lesson: Lesson, steps: Mapping[int, StepProgress]) -> bool:
    """Return whether the begun ``steps`` enable a hidden bug. The bug of a later step hides nothing yet."""
    lines, end = _enabled(lesson), _end_of_step(lesson, max(steps, default=0))
    return any(lines[variant] < end for variant in hidden_variants(lesson, steps))


def _end_of_step(lesson: Lesson, number: int) -> float:
    return lesson.steps[number + 1].line if number + 1 < len(lesson.steps) else inf


def _end_of_visible_text(lesson: Lesson, steps: Mapping[int, StepProgress]) -> float:
    """Return the first line of the lesson file that the student cannot see yet.

    This line begins the next step, or a question whose correct answer is still hidden.
    """
    if not steps:
        return 0
    last = max(steps)
    for at, block in enumerate(steps[last].step.blocks):
        if isinstance(block, Question) and not steps[last].is_revealed(at):
            return block.line
    return _end_of_step(lesson, last)


def _enabled(lesson: Lesson) -> dict[str, int]:
    """Return the bugs that the lesson enables. For each bug, return the line that enables it first."""
    found = dict.fromkeys(lesson.settings.variants, 0)
    blocks = [block for step in lesson.steps for block in step.all(StatementBlock)]
    for placed in (*lesson.start, *(placed for block in blocks for placed in block.statements)):
        if variant := enabled_variant(placed):
            found.setdefault(variant, placed.line)
    return found


def enabled_variant(placed: NumberedStatement) -> str:
    """Return the bug that a statement enables, or an empty text."""
    act = placed.statement.act if isinstance(placed.statement, ActionStatement) else None
    return act.variant if isinstance(act, EnableVariant) else ""
