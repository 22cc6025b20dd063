"""The proof of a lesson, which grows with each step that the student finishes."""

from collections.abc import Iterator

from PySide6.QtCore import Qt

from raftviz.teaching.lessons.model.blocks import ProofGoal, ProofLine
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.teaching.lessons.cards.boxes import StepCard, explanation_label
from raftviz.ui.teaching.lessons.control.controller import LessonController

_TITLE = "The proof"


class ProofCard(StepCard):
    """The goal and the numbered lines of the proof."""


def proof_cards(run: LessonRun, lessons: LessonController, theme: Theme) -> Iterator[ProofCard]:
    """Yield the card if the proof has begun. The lines of the current step are highlighted."""
    earlier = [line for step in run.lesson.steps[: run.number] for line in step.all(ProofLine)]
    added = run.current.step.all(ProofLine) if run.current.is_done else []
    if not (earlier or added):
        return
    goals = [goal for step in run.lesson.steps[: run.number] for goal in step.all(ProofGoal)]
    card = ProofCard("" if goals else _TITLE)
    card.setAccessibleName(_TITLE)
    card.add(*(explanation_label(goal.text, lessons, theme, scale=READING_SCALE) for goal in goals))
    card.column.setSpacing(4)
    for number, line in enumerate((*earlier, *added), 1):
        tone = "accent" if number > len(earlier) else ""
        mark = text_label(f"{number}.", scale=READING_SCALE, tone=tone or "muted", wraps=False)
        claim = explanation_label(line.claim, lessons, theme, scale=READING_SCALE, tone=tone)
        card.add(row_layout(None, (mark, 0, Qt.AlignmentFlag.AlignTop), (claim, 1), spacing=6))
    yield card
