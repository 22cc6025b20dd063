"""The links from a lesson's summary to its exercises in *Write Raft*."""

from collections.abc import Sequence
from functools import partial

from raftviz.teaching.write_raft.chapter import CHAPTER_TITLE, SHORT_TITLES
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.solved import solved_exercises
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.teaching.lessons.cards.boxes import StepCard
from raftviz.ui.teaching.lessons.control.controller import LessonController


class ExerciseOffer(StepCard):
    """A button for each exercise, with a check mark if the student has solved it."""

    def __init__(self, rules: Sequence[str], lessons: LessonController) -> None:
        solved, open_exercise = (
            solved_exercises(lessons.progress.store),
            lessons.lab.open_exercise,
        )
        buttons = [
            small_button(
                rule,
                f"✓ {SHORT_TITLES[rule]}" if rule in solved else SHORT_TITLES[rule],
                partial(open_exercise, rule),
                EXERCISES[rule].title,
            )
            for rule in rules
        ]
        super().__init__(f"Optional: {CHAPTER_TITLE} in Python", FlowRow(*buttons, spacing=6))
        self.remove_box()
