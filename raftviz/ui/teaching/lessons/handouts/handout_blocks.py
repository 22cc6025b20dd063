"""Writes the texts, tasks, questions and solutions of a handout as HTML."""

import re
from collections.abc import Mapping
from html import escape
from itertools import islice

import attrs

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.source_code import source_of, without_docstring
from raftviz.core.scenario.action_grammar import shown_statement
from raftviz.core.scenario.syntax_tree import ActionStatement
from raftviz.core.session.selection import PickedMessage
from raftviz.core.sim.history import Moment
from raftviz.core.sim.message_rules import correct_rule
from raftviz.core.sim.needs import Need
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION
from raftviz.core.sim.secrecy.viewpoint import as_seen
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.blocks import (
    Block,
    Bugfix,
    GraphTask,
    Notes,
    PlayedAction,
    Prose,
    SliderBlock,
    Solution,
    Task,
    WritingTask,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.model.pointing import targets_of
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.write_raft.exercises import exercise_of
from raftviz.teaching.write_raft.starting_code import starting_code_of
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.code_comparison import comparison_html
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.base.widgets.python_code import code_block
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.teaching.lessons.handouts.handout_case import accusation_form, legal_moves_html
from raftviz.ui.teaching.lessons.handouts.slider_pictures import results_html

LINE = "_" * 76
CODE_LINES = 6
"""The number of empty lines in which students write a rule by hand."""
_MOST_MESSAGES = 4


def needs_selection(step: LessonStep) -> bool:
    """Return whether a step sends students to *Selection*."""
    return Need("panel", PanelId.SELECTION) in step.needs


def message_contents(moment: Moment) -> list[tuple[str, str]]:
    """Return the title and the fields of each message in flight, as *Selection* shows them."""
    moment = attrs.evolve(as_seen(moment), secrecy=OPEN_QUESTION)
    messages = (inspect(moment, PickedMessage(number), ()) for number in moment.state.flights)
    return [
        (str(inspection.title), "; ".join(row.line for row in inspection.rows))
        for inspection in islice(messages, _MOST_MESSAGES)
    ]


def messages_html(moment: Moment) -> str:
    """Return the contents of the messages in flight."""
    return "".join(
        f"<p><b>{escape(title)}</b>: {escape(text)}</p>" for title, text in message_contents(moment)
    )


def text_html(markdown: str, pictures: Mapping[str, str] | None = None) -> str:
    """Return Markdown as HTML without links, which are useless on paper."""
    return re.sub(r"</?a\b[^>]*>", "", rich_text(markdown, LIGHT, pictures or {}))


def block_html(block: Block, lesson: Lesson) -> str:
    """Return the HTML of a text or a task. For all other blocks, return an empty text."""
    text = on_paper(block)
    if isinstance(block, GraphTask):
        text = f"In raftviz, measure the election timeouts: “{block.graph}”. {text}".strip()
    match block:
        case Prose():
            return text_html(text, lesson.pictures)
        case PlayedAction() if text:
            return f"<p>{escape(text)}</p>"
        case SliderBlock(study=study):
            shown = [study.start] if study.goal else study.prepared
            return f"{results_html(study, shown)}<p><i>{escape(study.omits)}</i></p>"
        case Task() if text:
            return f"<p>☐ &nbsp;{escape(text)}</p>"
        case WritingTask():
            code = starting_code_of(block.rule, block.variant)
            code = code.partition("    raise NotImplementedError")[0]
            word, title = "Fix" if block.variant else "Write", exercise_of(block.rule).title
            return f"<p>☐ &nbsp;{word} this rule: {escape(title)}</p>{code_block(code, LIGHT)}"
    return ""


def solution_html(block: Block) -> str:
    """Return what only the solutions say about a block, or an empty text."""
    match block:
        case Bugfix():
            return comparison_html(block.bug, block.correct, LIGHT, wide=True)
        case WritingTask():
            solution = without_docstring(source_of(correct_rule(block.rule))).text
            return f"<p><i>Solution:</i></p>{code_block(solution, LIGHT)}"
        case SliderBlock(study=study) if study.goal:
            return results_html(study, study.prepared[1:])
        case Notes():
            return text_html(f"*Notes:* {block.text}")
        case Solution():
            statements = (placed.statement for placed in block.statements)
            acts = [
                shown_statement(statement.act, STANDARD_NAMING)
                for statement in statements
                if isinstance(statement, ActionStatement)
            ]
            return f"<p><i>Solution:</i> {escape('; '.join(acts))}.</p>" if acts else ""
    return ""


def answer_form(question: Question, servers: int, *, has_run: bool = True) -> str:
    """Return the options of a question, and lines for the answer."""
    if question.about_bug == "code":
        # Do not print the versions of the code from which students choose. They would reveal the
        # answer to another question: which rule contains the bug.
        return empty_lines(CODE_LINES, "Correct code: ")
    if isinstance(question, CaseQuestion):
        return accusation_form(question) + empty_lines(2, "Why? ")
    options = [f"☐ &nbsp;{escape(text)}" for text in question.choices(servers).values()]
    if targets_of(question, servers):
        options = [" &nbsp; ".join(option.replace(" ", "&nbsp;") for option in options)]
    form = "".join(f'<p class="option">{option}</p>' for option in options)
    form += f'<p class="line">Your answer: {LINE[:12]}</p>' if question.kind == "number" else ""
    return (
        form
        + empty_lines(2, "Why? ")
        + ("" if question.about_bug or not has_run else empty_lines(1, "What happened? "))
    )


def answer_html(question: Question, answer: str | None) -> str:
    """Return the correct answer to a question, and its explanation."""
    because = escape(without_markup(question.because))
    if question.about_bug == "code" and answer:
        return f"<p>Correct answer:</p>{code_block(answer, LIGHT)}<p>{because}</p>"
    if isinstance(question, CaseQuestion):
        return f"<p>{escape(question.verdict)} {because}</p>{legal_moves_html(question)}"
    sentence = with_full_stop(answer or "it depends on what you did earlier")
    return f"<p>Correct answer: {escape(sentence)} {because}</p>"


def empty_lines(count: int, label: str = "") -> str:
    """Return lines for handwriting. The first line begins with ``label``."""
    lines = [label + LINE[len(label) :], *[LINE] * (count - 1)]
    return "".join(f'<p class="line">{line}</p>' for line in lines)
