"""Finds the steps of a lesson that need scrolling in a window of 1280×720 pixels.

The heights are estimated from the text, so that the result depends neither on Qt nor on the installed fonts.
"""

import re
from collections.abc import Sequence
from math import ceil

import attrs

from raftviz.core.sim.decisions.decision import BY_INDEX
from raftviz.system.generators import result_of
from raftviz.system.wide_text import is_wide
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.blocks import Block, Bugfix, PlayedAction, Prose, Task
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.model.step_needs import panels_of
from raftviz.teaching.lessons.running.solution_walk import solving_lesson
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.teaching.lessons.window import sizes

WINDOW = (1280, 720)

_AROUND_PAGE = (40, 182)
"""The width in the lesson's panel, and the height in the window, that the page of a step cannot use."""

_TEXT, _PROSE, _TASK, _CODE = (12.0, 14), (16.0, 21), (17.0, 21), (12.0, 15)
"""The size of a font and the height of its lines, in pixels."""

_BLOCK_GAP, _PARAGRAPH_GAP, _ROW_GAP = 12, 12, 8
_CARD, _BUTTON, _TASK_MARK = (30, 38), (30, 16), (30, 20)
"""The width and the height in pixels around the contents of a card and a button, and of a task's mark."""

_PICTURE_HEIGHT, _BUTTONS_HEIGHT = 200, 32
_CASE_HEIGHT = 400
"""The height in pixels of a case's card with about ten moves in view."""

_CODE_LETTER = 0.61
"""The width of a letter of code, as a fraction of the font size."""

_MARKUP = re.compile(r"\]\([^)]*\)|[\[*`]")
_ITEM = re.compile(r"\n(?=\s*(?:[-*|]|\d+\.)\s)")


def find_long_steps(lesson: Lesson) -> list[LessonFault]:
    """Return a warning for each step whose text does not fit above its first task or question."""
    return [
        LessonFault(
            step.line,
            f"this step needs scrolling in a {WINDOW[0]}×{WINDOW[1]} window; cut about "
            f"{ceil(excess / _PROSE[1])} lines of text or split the step",
        )
        for step in _posed_steps(lesson)
        if (excess := opening_height(lesson, step) - page_height(lesson, step)) > 0
    ]


def _posed_steps(lesson: Lesson) -> Sequence[LessonStep]:
    """Return the steps with the texts and answers that their decisions have in the run of the solutions."""
    if not any(step.all(DecisionQuestion) for step in lesson.steps):
        return lesson.steps
    parts = result_of(solving_lesson(lesson, len(lesson.steps))).values()
    posed = {part.answer.question.line: part.answer.question for part in parts if part.answer}
    return [
        attrs.evolve(step, blocks=tuple(posed.get(block.line, block) for block in step.blocks))
        for step in lesson.steps
    ]


def page_height(lesson: Lesson, step: LessonStep) -> int:
    """Return the height in pixels that the window has for the text of a step."""
    shown = sizes.shown_panels(lesson, step, panels_of(step))
    below_text = set(shown) - sizes.panels_below_stage(lesson)
    taken = round(sizes.BELOW_TEXT * WINDOW[1]) - _BUTTONS_HEIGHT if below_text else 0
    return WINDOW[1] - _AROUND_PAGE[1] - taken


def opening_height(lesson: Lesson, step: LessonStep) -> int:
    """Return the height in pixels down to the end of the first task or question, or 0."""
    width, height = sizes.text_column_width(lesson, WINDOW[0]) - _AROUND_PAGE[0], 0
    for at, block in enumerate(step.blocks):
        match block:
            case Prose():
                height += _prose_height(block.text, width) + _BLOCK_GAP
            case Bugfix():
                height += _code_height(f"\n{block.bug}\n\n{block.correct}", width) + _BLOCK_GAP
            case PlayedAction():
                return height + _tasks_height((block,), width)
            case Task():
                return height + _tasks_height(step.blocks[at:], width)
            case CaseQuestion():  # Its list scrolls by itself.
                return height + _CASE_HEIGHT
            case DecisionQuestion():
                return height + _decision_height(block, width)
            case Question():
                return height + _question_height(block, width)
    return 0


def _tasks_height(blocks: tuple[Block, ...], width: int) -> int:
    """Return the height of the tasks at the beginning of ``blocks``."""
    height = 0
    for block in blocks:
        if isinstance(block, Prose | Question):
            break
        if isinstance(block, Task | PlayedAction):
            text = _text_height(block.sentence, width - _TASK_MARK[0], _TASK, bold=True)
            height += _ROW_GAP + max(_TASK_MARK[1], text)
    return height


def _question_height(question: Question, width: int) -> int:
    """Return the height of the card of a question, down to the button that confirms."""
    options = () if isinstance(question, PointQuestion) else question.options
    texts = [option.text for option in options] or ["the instruction or the number"]
    if question.about_bug == "code":
        answers = [_code_height(text, width - _BUTTON[0]) for text in texts]
    else:
        answers = [_text_height(text, width - _BUTTON[0], _TEXT) for text in texts]
    asked = _text_height(question.question, width, _TASK, bold=True)
    around = _BLOCK_GAP if question.about_bug else _CARD[1]
    return around + asked + sum(_ROW_GAP + _BUTTON[1] + answer for answer in (*answers, _TEXT[1]))


def _decision_height(question: DecisionQuestion, width: int) -> int:
    """Return the height of the card of a decision. Its title replaces the first fact."""
    buttons = 2 if question.decision and question.decision.name in BY_INDEX else 3
    facts = " ".join(question.brief_facts[1:])
    texts = _text_height(question.question, width, _TASK, bold=True)
    texts += _ROW_GAP + _text_height(facts, width, _TEXT) if facts else 0
    return _CARD[1] + texts + buttons * (_ROW_GAP + _BUTTON[1] + _TEXT[1])


def _prose_height(markdown: str, width: int) -> int:
    paragraphs = re.split(r"\n\s*\n", without_pointers(markdown).strip())
    items = [item for paragraph in paragraphs for item in _ITEM.split(paragraph)]
    lines = sum(_text_height(_MARKUP.sub("", item), width, _PROSE) for item in items)
    return lines + _PARAGRAPH_GAP * (len(paragraphs) - 1) + _PICTURE_HEIGHT * markdown.count("![")


def _code_height(code: str, width: int) -> int:
    letters = width / (_CODE_LETTER * _CODE[0])
    return _CODE[1] * sum(max(1, ceil(len(line) / letters)) for line in code.splitlines())


def _text_height(text: str, width: int, font: tuple[float, int], *, bold: bool = False) -> int:
    """Return the height of a wrapped text."""

    def fits(line: str) -> bool:
        return text_width(line.rstrip(), font[0], bold=bold) <= width

    lines, line = 1, ""
    for word in text.split():
        # In a language without spaces, a line can end after nearly every character.
        stays_whole = fits(word) and not any(map(is_wide, word))
        for part in [word] if stays_whole else word:
            line += part
            if not fits(line):
                lines, line = lines + 1, part
        line += " "
    return lines * font[1]
