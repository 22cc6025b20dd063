"""The form in which a teacher enters the votes of a class, and the bars with their result."""

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import partial
from math import ceil

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QGridLayout, QLabel, QPushButton, QSizePolicy, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.step_progress import MOST_HANDS, Poll
from raftviz.teaching.slides.class_vote import wrong_vote
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button, option_button
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.labels import set_buddy, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.number_input import DigitsInput, NumberInput
from raftviz.ui.teaching.lessons.cards.page_zoom import keep_small
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.answer_rows import AnswerRow
from raftviz.ui.teaching.lessons.polls.vote_keys import VoteKeys

_ROW_GAP, _FOOTER_SHARE = 4, 0.6
_FIRST, _SECOND = "First vote", "Second vote"


class PollForm(QWidget):
    """A form in which a teacher enters how many students chose each answer to the current question.

    The lesson stores each number at once, so that no number is lost.
    On a slide, the class sees only the answers until the teacher types a number.
    """

    def __init__(
        self,
        answers: Mapping[float, str],
        lessons: LessonController,
        *,
        is_code: bool = False,
        on_slide: bool = False,
        columns: int = 1,
    ) -> None:
        super().__init__()
        run = lessons.run
        assert run is not None
        first = run.progress.poll.first
        self.task = (
            "Let the students discuss the question, then enter how many choose each answer."
            if first
            else "Enter how many students chose each answer."
        )
        """A sentence that tells the teacher what to do."""
        column = column_layout(self, margins=0, spacing=_ROW_GAP)
        self._on_slide, self._is_first = on_slide, first is None
        self.hands: list[NumberInput] = []

        def store() -> Poll:
            run.progress.poll = Poll(tuple(hands.value() for hands in self.hands), first)
            return run.progress.poll

        def submit() -> None:
            """Give the answer that most students chose. In a tie, a wrong decision wins, so that it plays."""
            poll, question, decision = store(), run.current.question, run.current.open_decision
            value = -1.0 if poll.favourite is None else [*answers][poll.favourite]
            if question and decision:
                vote = wrong_vote(question, run.lesson.servers, poll, decision.right)
                value = vote.value if vote else value
            lessons.steps.answer(value, poll)

        rows = []
        for row, answer in enumerate(answers.values()):
            hands = DigitsInput(MOST_HANDS)
            hands.setValue(sum(run.progress.poll.hands[row : row + 1]))
            hands.setAccessibleName(f"Number of students who chose: {answer}")
            hands.setProperty("hands", "true")
            if on_slide and not hands.value():
                hands.clear()
            hands.textChanged.connect(store)
            hands.textChanged.connect(self._show_controls)
            before = [_count_label(first, row, answer, _FIRST)] if first else []
            rows.append(_vote_row(answer, before, hands, is_code=is_code))
            self.hands.append(hands)
        column.addLayout(_grid(rows, columns))
        # If the form is built again in the middle of a vote, the next number must not replace the first one.
        typed = max((row + 1 for row, hands in enumerate(self.hands) if hands.value()), default=0)
        self.setFocusProxy(self.hands[typed % len(self.hands)])
        text = "Show what happens" if run.lesson.has_cluster else "Show the answer"
        if on_slide and (slide := lessons.audience.slide_text) and slide.is_narrow:
            text = "Continue"
        button = link_button if on_slide else option_button
        self.done: QPushButton = button(text, lambda: self._if_counted(submit))
        self.again: QPushButton = button(
            "Vote again",
            lambda: self._if_counted(lambda: lessons.audience.vote_again(run, store())),
        )
        self.again.setToolTip(
            "Keep these numbers and have the students vote again after a discussion."
        )
        if on_slide:
            column.addWidget(_Footer(self.again, self.done))
        else:
            column.addLayout(column_layout(None, self.done, self.again, margins=0, spacing=6))
        keep_small(self.done, self.again)
        self._show_controls()
        VoteKeys(self, self.hands, self.done)

    def _if_counted(self, proceed: Callable[[], object]) -> None:
        if check_fields(self):
            proceed()

    def _show_controls(self) -> None:
        is_quiet = self._on_slide and not any(hands.text() for hands in self.hands)
        self.done.setHidden(is_quiet)
        self.again.setHidden(is_quiet or not self._is_first)
        for hands in self.hands:
            set_style_property(hands, "quiet", is_quiet)


def _vote_row(
    answer: str, before: Sequence[QLabel], hands: NumberInput, *, is_code: bool
) -> AnswerRow:
    """Return an answer with its field. A click adds one hand, and a typed number replaces the count."""

    def count_hand() -> None:
        hands.setValue(min(hands.value() + 1, MOST_HANDS))
        hands.setFocus()
        hands.selectAll()

    row = AnswerRow(answer, [*before, hands], is_code=is_code)
    set_buddy(row.words, hands)
    row.clicked.connect(count_hand)
    return row


def _grid(rows: Sequence[AnswerRow], columns: int) -> QGridLayout:
    """Return a layout that fills one column after the other."""
    grid, height = QGridLayout(), ceil(len(rows) / columns)
    grid.setSpacing(_ROW_GAP)
    for at, row in enumerate(rows):
        grid.addWidget(row, at % height, at // height)
        grid.setColumnStretch(at // height, 1)
    return grid


class _Footer(QWidget):
    """The line below the answers of a slide. It has the same height with and without its contents."""

    def __init__(self, *parts: QWidget) -> None:
        super().__init__()
        row_layout(self, None, *parts, margins=0, spacing=8)
        for part in parts:
            part.setStyleSheet("padding-top: 0; padding-bottom: 0")
        keep_small(self, *parts, share=_FOOTER_SHARE)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(0, self.fontMetrics().height() + 2)

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()


def _count_label(vote: Poll, row: int, answer: str, title: str) -> QLabel:
    """Return the number of hands for an answer. If the class has not voted, the label is empty."""
    count = text_label(tone="muted" if title == _FIRST else "", wraps=False)
    count.setAlignment(Qt.AlignmentFlag.AlignCenter)
    if any(vote.hands):
        count.setText(str(vote.hands[row]))
        students = f"{counted(vote.hands[row], 'student')} chose: {answer}"
        count.setAccessibleName(f"{title}: {students}" if title else students)
    return count


class PollResult(QWidget):
    """Shows how many students chose each answer. Marks the answers in ``right``.

    If the class voted twice, the results of both votes are side by side.
    """

    clicked = Signal(float)
    """Emitted with the value of an answer."""

    def __init__(
        self,
        answers: Mapping[float, str],
        poll: Poll,
        theme: Theme,
        right: Collection[float],
        *,
        is_code: bool = False,
        on_slide: bool = False,
        note: str = "",
        columns: int = 1,
    ) -> None:
        super().__init__()
        column = column_layout(self, margins=0, spacing=_ROW_GAP)
        votes = {"": poll} if poll.first is None else {_FIRST: poll.first, _SECOND: poll}
        self.rows: list[AnswerRow] = []
        for at, (value, answer) in enumerate(answers.items()):
            counts = [_count_label(vote, at, answer, title) for title, vote in votes.items()]
            shares = [vote.share(at) for vote in votes.values() if any(vote.hands)]
            row, is_right = AnswerRow(answer, counts, is_code=is_code), value in right
            row.show_result(theme, shares or [float(is_right)], is_right=is_right)
            row.clicked.connect(partial(self.clicked.emit, value))
            self.rows.append(row)
        column.addLayout(_grid(self.rows, columns))
        note = "first and second votes" if poll.first else note
        if on_slide or note:
            column.addWidget(_Footer(text_label(note, tone="muted", wraps=False)))
