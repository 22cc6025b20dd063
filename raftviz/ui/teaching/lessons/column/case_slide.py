"""The column of a slide with a case: the harm, a move with its messages, the vote, or the answer."""

from collections.abc import Iterator
from html import escape

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.teaching.lessons.model.cases import MessageLine, brief_rule
from raftviz.teaching.lessons.model.paper_text import slide_question
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.slides.class_vote import case_vote_text
from raftviz.teaching.slides.slide_text import SlideText
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, explanation_label, sentence_label
from raftviz.ui.teaching.lessons.column.slide_column import SlideColumn
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.widgets import PollForm, PollResult
from raftviz.ui.teaching.lessons.questions.question_card import VOTE_AGAIN, add_slide_question

_USUAL_LINES = 4
"""A move with more lines of messages lists fewer neighbors. Only this move then gets smaller type."""


class CaseSlide:
    """Creates the column for a stop of a case. A sample has no controls and no votes."""

    def __init__(
        self, text: SlideText, lessons: LessonController, theme: Theme, *, is_sample: bool
    ) -> None:
        assert text.step is not None
        assert text.step.case is not None
        self._text, self._step, self._case = text, text.step, text.step.case
        self._lessons, self._theme = lessons, theme
        self._run = None if is_sample else lessons.run

    def column(self, texts: list[QWidget]) -> SlideColumn:
        """Return the column. ``texts`` are the words of the teacher or of the lesson."""
        if number := self._text.move:
            return SlideColumn([*self._move(number), *texts])
        if number == 0:
            question = sentence_label(slide_question(self._case), self._lessons, self._theme)
            return SlideColumn([text_label(self._step.step.title, bold=True), *texts, question])
        if self._step.question:
            return SlideColumn(texts, [self._vote()])
        return SlideColumn([*self._answer(texts)])

    def _move(self, number: int) -> Iterator[QWidget]:
        theme, titles = self._theme, [*self._case.numbered_moves.values()]
        lines = self._case.moves[number - 1].messages
        count, gap = (3, " ") if len(lines) > _USUAL_LINES else (5, "<br>")
        first = max(0, min(number - 1 - count // 2, len(titles) - count))
        marked = f' bgcolor="{blend(theme.surface, theme.accent, 0.25)}"'
        rows = (
            f'<tr{marked if at == number else ""}><td align="right" width="10%">'
            f"<b>{at}</b>&nbsp;&nbsp;</td><td>{escape(move.title)}</td></tr>"
            for at, move in enumerate(self._case.moves[first:][:count], first + 1)
        )
        listed = _html_label(
            f'<p style="margin-bottom: 4px"><b>Move {number} of {len(titles)}</b></p>'
            f'<table width="100%" cellspacing="0" cellpadding="1">{"".join(rows)}</table>'
        )
        listed.setAccessibleName(f"Move {titles[number - 1]}")
        yield listed
        shown = lines if self._run else lines[:_USUAL_LINES]
        yield _html_label("".join(_message_html(line, gap) for line in shown))

    def _vote(self) -> QuestionCard:
        lessons, card, moves = self._lessons, QuestionCard(""), self._case.numbered_moves
        add_slide_question(card, self._case, lessons, self._theme)
        rules = [
            f"<tr><td>•&nbsp;</td><td>{escape(brief_rule(rule))}</td></tr>"
            for rule in self._case.rules
        ]
        half = (len(rules) + 1) // 2
        halves = (f"<table>{''.join(rows)}</table>" for rows in (rules[:half], rules[half:]))
        parts = ((_html_label(table), 1, Qt.AlignmentFlag.AlignTop) for table in halves)
        card.add(row_layout(None, *parts, margins=(10, 0, 0, 4)))
        if self._run and moves and not lessons.audience.votes_elsewhere:
            card.add(PollForm(moves, lessons, on_slide=True, columns=2))
        else:
            note = VOTE_AGAIN if self._run and self._run.progress.poll.first else ""
            card.add(
                PollResult(moves, Poll(()), self._theme, (), on_slide=True, note=note, columns=2)
            )
        return card

    def _answer(self, texts: list[QWidget]) -> Iterator[QWidget]:
        text, case, lessons, theme = self._text, self._case, self._lessons, self._theme
        yield text_label(case.verdict, bold=True)
        if text.explains and case.because:
            yield explanation_label(case.because, lessons, theme)
        yield from texts
        answer = self._run.current.answers.get(text.question or 0) if self._run else None
        if answer and answer.poll:
            yield explanation_label(case_vote_text(case, answer.poll), lessons, theme)


def _message_html(line: MessageLine, gap: str) -> str:
    """Return a paragraph with the ends, the kind and the fields of a message."""
    return f'<p style="margin: 0 0 5px 0"><b>{escape(line.head)}</b>{gap}{escape(unbroken(line.fields))}</p>'


def _html_label(html: str) -> QLabel:
    label = text_label()
    set_html(label, html)
    return label
