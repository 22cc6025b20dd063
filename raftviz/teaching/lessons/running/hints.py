"""The hints that fit a student's position: first ideas, and on the whiteboard then the next move."""

from collections.abc import Sequence

import attrs

from raftviz.core.scenario.action_grammar import act_phrase
from raftviz.core.sim.actions.types import Action
from raftviz.raft.addresses import Naming
from raftviz.teaching.lessons.model.blocks import Hint, Task, WritingTask
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.running.ways import NextMove


@attrs.frozen
class OfferedHint:
    """A hint that is visible if ``StepProgress.hints`` is at least ``level``."""

    level: int
    title: str
    text: str
    is_markdown: bool = False


def needs_hints(step: StepProgress) -> bool:
    """Return whether a task or question is left. An optional rule can still be written after the step."""
    remaining = step.step.blocks[step.block_index :]
    has_work = any(isinstance(block, Task | Question | Fix) for block in remaining)
    return has_work or bool(step.step.all(WritingTask))


def written_hints(step: StepProgress) -> list[OfferedHint]:
    """Return the author's hints, without those whose task or question is finished."""
    blocks = step.step.blocks
    work = [at for at, block in enumerate(blocks) if isinstance(block, Task | Question)]
    hints = {at: block for at, block in enumerate(blocks) if isinstance(block, Hint)}
    open_work = next((at for at in work if at >= step.block_index and at not in step.done_tasks), 0)
    # If a step begins with a hint, its hints may belong to the tasks below them.
    are_below_work = bool(work and hints) and work[0] < min(hints)
    return [
        OfferedHint(level, "Hint", hint.text, is_markdown=True)
        for level, (at, hint) in enumerate(hints.items(), 1)
        if at > open_work or not are_below_work
    ]


def repair_hints(repairs: Sequence[Action], naming: Naming) -> list[OfferedHint]:
    """If the student's own faults block the task, return a hint that is visible without a click."""
    if not repairs:
        return []
    words = " and ".join(act_phrase(repair, naming) for repair in repairs)
    return [OfferedHint(0, "Hint", f"To continue from here, first {words}.")]


def whiteboard_hints(
    step: StepProgress, next_move: NextMove | None, *, has_acted: bool, names_move: bool
) -> list[OfferedHint]:
    """Return the author's hints. An idea for the student's own position and the next move follow."""
    hints = written_hints(step)
    if next_move and (has_acted or not hints):
        hints.append(OfferedHint(len(step.step.hints) + 1, "Hint", next_move.idea))
    if next_move and names_move:
        hints.append(OfferedHint(len(step.step.hints) + 2, "Next move", next_move.title))
    return hints


def open_hint(step: StepProgress, offered: list[OfferedHint]) -> OfferedHint | None:
    """Show the next hint, and return it. Return None if all hints are visible."""
    hint = next((hint for hint in offered if hint.level > step.hints), None)
    if hint is not None:
        step.hints = hint.level
    return hint
