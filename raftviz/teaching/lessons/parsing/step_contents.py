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

_IGNORED_LINE = re.compile(
    r"\s*(?:(?:because|guess|id|lesson|shuffle|stop_at|you)\s*[:：]|prepare\s)", re.IGNORECASE
)
_SLIDER_LABEL = re.compile(r'^(\s*slider\s[^"“„]*).*', re.IGNORECASE)


def replayed_contents(lesson: Lesson, step: LessonStep) -> Iterator[str]:
    """Yield the ids of a step's questions, and the words that define its questions, tasks and actions."""
    yield from (question.id for question in step.predictions)
    if step.fix:
        yield "{fix}"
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
        yield "{early do}" if is_early else f"{{{directive.name}}}"
        if directive.name == "do":  # Other directives have a sentence here, and no condition.
            yield from directive.rest.split()
        for line in directive.lines:
            if not _IGNORED_LINE.match(line):
                replayed = without_explanations(_SLIDER_LABEL.sub(r"\1", line), directive.name)
                yield from in_window(replayed).split()
