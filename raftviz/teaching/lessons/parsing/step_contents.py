"""Separate what a student's moves in a step depend on from what the step only shows.

Unlike the edition of a lesson, the result is never stored. So these rules can change.
"""

import re
from collections.abc import Iterator

from raftviz.teaching.lessons.markup.markdown import block_parser
from raftviz.teaching.lessons.markup.window_marks import in_window
from raftviz.teaching.lessons.model.blocks import LessonAction, RunComparison, StatementBlock, Task
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.parsing.directive import read_directive
from raftviz.teaching.lessons.parsing.editions import as_first_worded, without_explanations

EARLY_ACTION = "{early do}"
"""The first word of an action that decides the answer to the question before it."""

_IGNORED_LINE = re.compile(
    r"\s*(?:(?:because|guess|id|lesson|shuffle|stop_at|you)\s*[:：]|prepare\s)", re.IGNORECASE
)
_SLIDER_LABEL = re.compile(r'^(\s*slider\s[^"“„]*).*', re.IGNORECASE)


def replayed_contents(lesson: Lesson, step: LessonStep) -> Iterator[list[str]]:
    """Yield the words that define each of a step's questions, tasks and actions."""
    if step.fix:
        yield ["{fix}"]
    lines = as_first_worded(lesson.data).splitlines()
    end = next((later.line - 1 for later in lesson.steps if later.line > step.line), None)
    affects_answer = False
    for block in step.blocks:
        # Only the actions that directly follow a question happen before its answer is known.
        is_early = affects_answer and type(block) is LessonAction and block.when is None
        affects_answer = is_early or (
            isinstance(block, Question) and not isinstance(block, DecisionQuestion)
        )
        if not isinstance(block, Question | Task | StatementBlock | RunComparison):
            continue
        fence = block_parser().parse("\n".join(lines[block.line - 1 : end]))[0]
        directive = read_directive(fence, block.line - 1)
        assert directive is not None  # only directives create such blocks
        words = [EARLY_ACTION if is_early else f"{{{directive.name}}}"]
        if isinstance(block, Question):
            words.append(block.id)
        if directive.name == "do":  # Other directives have a sentence here, and no condition.
            words += directive.rest.split()
        for line in directive.lines:
            if not _IGNORED_LINE.match(line):
                replayed = without_explanations(_SLIDER_LABEL.sub(r"\1", line), directive.name)
                words += in_window(replayed).split()
        yield words
