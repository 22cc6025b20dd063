"""The form in which a teacher enters the votes of a class, and the bars with their result."""

from collections.abc import Collection, Mapping

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLabel, QProgressBar, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.step_progress import MOST_HANDS, Poll
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.number_input import DigitsInput, NumberInput
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.page_zoom import keep_small
from raftviz.ui.teaching.lessons.polls.vote_keys import VoteKeys

_SHORT_ANSWER = 8


class PollForm(QWidget):
    """A form in which a teacher enters how many students chose each answer to the current question.

    The lesson stores each number at once, so that no number is lost.
    """

    def __init__(
        self, answers: Mapping[float, str], lessons: LessonController, *, is_code: bool = False
    ) -> None:
        super().__init__()
        run = lessons.run
        assert run is not None
        first = run.progress.poll.first
        self.task = (
            "After the students have discussed the question, enter how many students choose each answer."
            if first
            else "Enter how many students chose each answer."
        )
        """A sentence that tells the teacher what to do."""
        grid = _grid(self, 1)
        self.hands: list[NumberInput] = []

        def store() -> Poll:
            run.progress.poll = Poll(tuple(hands.value() for hands in self.hands), first)
            return run.progress.poll

        def submit() -> None:
            """Answer the question with the answer that most students chose."""
            most = store().favourite
            lessons.steps.answer(-1.0 if most is None else [*answers][most], run.progress.poll)

        for row, answer in enumerate(answers.values()):
            words = _answer_label(answer, is_code=is_code)
            hands = DigitsInput(MOST_HANDS)
            hands.setValue(sum(run.progress.poll.hands[row : row + 1]))
            hands.setAccessibleName(f"Number of students for: {answer}")
            words.setBuddy(hands)
            hands.textChanged.connect(store)
            grid.addWidget(words, row, 0)
            if first is not None:
                before = text_label(f"first vote: {first.hands[row]}", tone="muted", wraps=False)
                keep_small(before)
                grid.addWidget(before, row, 1)
            grid.addWidget(hands, row, 2)
            self.hands.append(hands)
        # If the form is built again in the middle of a vote, the next number must not replace the first one.
        typed = max((row + 1 for row, hands in enumerate(self.hands) if hands.value()), default=0)
        self.setFocusProxy(self.hands[typed % len(self.hands)])
        text = "Show what happens" if run.lesson.has_cluster else "Show the answer"
        self.done = option_button(text, submit)
        self.again = option_button("Vote again", lambda: lessons.audience.vote_again(run, store()))
        self.again.setToolTip(
            "Keep these numbers, and let the students vote a second time after a discussion."
        )
        self.again.setHidden(first is not None)
        arrange = row_layout if is_code else column_layout
        grid.addLayout(
            arrange(None, self.done, self.again, margins=0, spacing=6), len(answers), 0, 1, 3
        )
        keep_small(self.done, self.again)
        VoteKeys(self, self.hands, self.done)


def _answer_label(text: str, *, is_code: bool, tone: str = "") -> QLabel:
    """Return the label of an answer. Code has the whole width of a slide, and keeps its lines."""
    label = text_label(text, tone=tone, wraps=not is_code)
    if is_code:
        label.setFont(mono_font(CODE_POINTS))
    return label


def _grid(widget: QWidget, stretch: int) -> QGridLayout:
    """Give a widget a layout whose first column contains the answers."""
    grid = QGridLayout(widget)
    grid.setContentsMargins(0, 0, 0, 0)
    grid.setColumnStretch(0, stretch)
    return grid


class PollResult(QWidget):
    """Shows how many students chose each answer. Marks the answers in ``right``.

    If the class voted twice, the results of both votes are side by side.
    """

    def __init__(
        self,
        answers: Mapping[float, str],
        poll: Poll,
        theme: Theme,
        right: Collection[float],
        *,
        is_code: bool = False,
    ) -> None:
        super().__init__()
        # A long answer gets a line of its own, above its bars.
        is_long = any(len(answer) > _SHORT_ANSWER for answer in answers.values())
        grid = _grid(self, 0 if is_long else 1)
        grid.setVerticalSpacing(2)
        grid.setHorizontalSpacing(12)
        votes = (
            {"": poll} if poll.first is None else {"First vote": poll.first, "Second vote": poll}
        )
        for column, title in enumerate(votes):
            grid.setColumnStretch(1 + 2 * column, 2)
            if title:
                grid.addWidget(text_label(title, tone="muted"), 0, 1 + 2 * column, 1, 2)
        self.rows: list[str] = []
        for row, (value, answer) in enumerate(answers.items()):
            is_right = value in right
            self.rows.append(f"✓  {answer}".replace("\n", "\n   ") if is_right else answer)
            words = _answer_label(
                self.rows[row], is_code=is_code, tone="strong" if is_right else ""
            )
            line = 2 * row + 1 + is_long
            grid.addWidget(words, 2 * row + 1, 0, 1, -1 if is_long else 1)
            for column, (title, vote) in enumerate(votes.items()):
                bar = _bar(theme, vote.share(row), right=is_right)
                grid.addWidget(bar, line, 1 + 2 * column)
                count = QLabel(str(vote.hands[row]))
                count.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
                students = f"{counted(vote.hands[row], 'student')} for: {answer}"
                count.setAccessibleName(f"{title}: {students}" if title else students)
                grid.addWidget(count, line, 2 + 2 * column)


def _bar(theme: Theme, share: float, *, right: bool) -> QProgressBar:
    """Return a bar whose length shows how many students chose an answer."""
    bar = QProgressBar()
    bar.setRange(0, 1000)
    bar.setValue(round(1000 * share))
    bar.setTextVisible(False)
    bar.setFixedHeight(bar.fontMetrics().height() - 4)
    rounded = "border: none; border-radius: 4px"
    bar.setStyleSheet(
        f"QProgressBar {{ background: {theme.edge}; {rounded} }}"
        f"QProgressBar::chunk {{ background: {theme.good if right else theme.muted}; {rounded} }}"
    )
    return bar
