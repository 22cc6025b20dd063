"""The card of a case: the list of its moves, and the accusation or the verdict below it.

The card keeps no selection of its own. The selected move is the one that the stage shows.
"""

from functools import partial
from itertools import accumulate

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtGui import QColor
from PySide6.QtWidgets import (
    QButtonGroup,
    QFrame,
    QHeaderView,
    QLabel,
    QRadioButton,
    QStackedWidget,
    QTreeWidget,
    QTreeWidgetItem,
    QWidget,
)

from raftviz.teaching.lessons.model.cases import WRONG_RULE, Accusation, CaseQuestion, brief_rule
from raftviz.teaching.lessons.running.against_raft_offer import solved_case
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.teaching.lessons.cards.against_raft_cards import against_raft_button
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, explanation_label, sentence_label
from raftviz.ui.teaching.lessons.control.controller import LessonController

LEGAL, ILLEGAL = "✓\N{NO-BREAK SPACE}legal", "✗\N{NO-BREAK SPACE}illegal"

_PADDING = 4
"""The pixels that the style sheet adds to the height of a row. It adds less than four times as many to a cell's width."""

_FEWEST_ROWS = 5
"""If the column lacks room, the list scrolls, but shows at least this number of moves."""


class CaseMoveList(QTreeWidget):
    """The numbered moves of a case, each with its verdict once the student knows it."""

    def __init__(self, case: CaseQuestion) -> None:
        super().__init__()
        self.setObjectName("case-moves")
        self.setAccessibleName("Moves")
        self.setColumnCount(2)
        self.setHeaderHidden(True)
        self.setRootIsDecorated(False)
        self.setWordWrap(True)
        self.setVerticalScrollMode(self.ScrollMode.ScrollPerItem)
        self.setAllColumnsShowFocus(True)
        self.setFont(changed_font(self.font(), READING_SCALE))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.header().setMinimumSectionSize(0)
        self.header().setSectionResizeMode(0, QHeaderView.ResizeMode.ResizeToContents)
        self.rows = [
            QTreeWidgetItem(self, [str(number), move.title])
            for number, move in enumerate(case.moves, 1)
        ]
        for row in self.rows:
            row.setTextAlignment(0, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            self._name(row)

    def judge(self, move: int, theme: Theme, *, is_legal: bool) -> None:
        """Say beside a move whether it is legal."""
        row = self.rows[move]
        row.setText(1, f"{row.text(1)}   {LEGAL if is_legal else ILLEGAL}")
        row.setForeground(1, QColor(theme.muted if is_legal else theme.broken))
        self._name(row)

    def _name(self, row: QTreeWidgetItem) -> None:
        """Let screen readers speak the whole row, although only its first cell has the focus."""
        row.setData(0, Qt.ItemDataRole.AccessibleTextRole, f"Move {row.text(0)}: {row.text(1)}")

    def fit(self, room: QSize) -> None:
        """Wrap the long lines for this width, and scroll if the rows need more than this height."""
        self.ensurePolished()
        metrics, frame = self.fontMetrics(), 2 * self.frameWidth()
        beside = self.sizeHintForColumn(0) + self.verticalScrollBar().sizeHint().width() + frame
        line = QRect(0, 0, room.width() - beside - _PADDING * 4, 0)
        heights = [
            metrics.boundingRect(line, Qt.TextFlag.TextWordWrap, row.text(1)).height() + _PADDING
            for row in self.rows
        ]
        for row, height in zip(self.rows, heights, strict=True):
            row.setSizeHint(1, QSize(0, height))
        least = sum(heights[:_FEWEST_ROWS])
        whole_rows = (end for end in accumulate(heights) if end <= room.height() - frame)
        self.setFixedHeight(frame + max([least, *whole_rows]))
        self.scrollTo(self.currentIndex())


class CaseCard(QuestionCard):
    """Below the list, it offers the rules for a move, or tells the verdict on this move."""

    def __init__(
        self, run: LessonRun, lessons: LessonController, controller: SessionController, theme: Theme
    ) -> None:
        super().__init__("")
        step = run.current
        assert step.case is not None
        self._case, self._step, self._answer = step.case, step, step.closing_answer
        self._session, self._lessons, self._theme = run.session, lessons, theme
        self.is_finished = self._answer is not None
        self._tried = [*map(self._case.accusation, step.tried(self._case))]
        self._selected_rule = lessons.steps.selected_answer
        """The index of the selected rule."""
        self.remove_box()
        self.column.setContentsMargins(0, 0, 0, 0)
        self.setAccessibleName("Case")
        self.moves, self._pages = CaseMoveList(self._case), QStackedWidget()
        self._verdicts = {move: self._verdict(move) for move in self._judged_moves}
        self._form = None if self.is_finished else self._accusation_form()
        for page in filter(None, (self._form, *self._verdicts.values())):
            self._pages.addWidget(page)
        self.add(self.moves, self._pages)
        if self.is_finished or not self._tried:  # The list says the same after a retry.
            self.add_note(lessons, self._case, step.first_try(self._case) or self._answer)
        if win := solved_case(run):
            self.add(against_raft_button(run, win, lessons, is_primary=True))
        for move in {accusation.move for accusation in self._tried}.union(self._revealed):
            self.moves.judge(move, theme, is_legal=move not in self._case.illegal_moves)
        self._follow_session()
        self.moves.currentItemChanged.connect(self._show_selected)
        controller.state_changed.connect(self._follow_session)

    @property
    def _revealed(self) -> list[int]:
        return self._case.illegal_moves if self.is_finished else []

    @property
    def _judged_moves(self) -> list[int]:
        """The moves that can no longer be accused."""
        if self.is_finished:
            return [*range(len(self._case.moves))]
        return sorted({move for move, _ in self._tried} - {*self._case.illegal_moves})

    @property
    def selected(self) -> int | None:
        """The index of the move that the stage shows, or None."""
        return self._step.shown_move(self._session.cursor)

    def _verdict(self, move: int) -> QWidget:
        case, page = self._case, QFrame()
        if move in case.illegal_moves:
            rules = " ".join(f"{brief_rule(case.rules[at])}." for at in case.rules_broken_by(move))
            is_found = self._answer is not None and self._answer.is_own and self._answer.is_right
            line = f"{'✓ Correct. ' if is_found else ''}Move {move + 1} broke this rule: {rules}"
            tone, text = "good" if is_found else "strong", case.because
        else:
            line = f"Move {move + 1} was legal.{'' if self.is_finished else ' Try another one.'}"
            tone, text = "accent", case.why_wrong(case.value_of(Accusation(move, 0)))
        column_layout(
            page,
            text_label(line, tone=tone, scale=READING_SCALE, bold=True),
            explanation_label(text, self._lessons, self._theme, scale=READING_SCALE),
            None,
            margins=0,
            spacing=4,
        )
        return page

    def _accusation_form(self) -> QWidget:
        case, page, answer = self._case, QFrame(), self._selected_rule
        self.rules = [QRadioButton(brief_rule(rule)) for rule in case.rules]
        self._group = QButtonGroup(page)
        for at, button in enumerate(self.rules):
            self._group.addButton(button, at)
            button.setFont(changed_font(button.font(), READING_SCALE))
            button.setChecked(answer.value == at)
            button.clicked.connect(partial(self._select_rule, at))
        self.accuse = push_button("", self._accuse)
        self.accuse.setObjectName("accuse")
        self.accuse.setProperty("primary", "true")
        self.notice: QLabel = text_label(tone="accent")
        question = case.linked_text or case.question
        column_layout(
            page,
            sentence_label(question, self._lessons, self._theme, scale=READING_SCALE),
            2,
            *self.rules,
            4,
            row_layout(None, self.accuse, (self.notice, 1), margins=0, spacing=10),
            None,
            margins=0,
            spacing=0,
        )
        return page

    def _select_rule(self, rule: int) -> None:
        self._selected_rule.value = rule
        self._follow_session()

    def _accuse(self) -> None:
        answer, move = self._selected_rule, self.selected
        if move is not None and (rule := answer.value) is not None:
            answer.value = None
            self.moves.setFocus()  # Qt would pass the focus of the disabled button to any other one.
            self._lessons.steps.answer(self._case.value_of(Accusation(move, int(rule))))

    def _show_selected(self) -> None:
        move = self.moves.currentIndex().row()
        if move not in (-1, self.selected):
            self._lessons.steps.show_move(move)

    def _follow_session(self) -> None:
        move = self.selected
        self.moves.setCurrentIndex(self.moves.model().index(-1 if move is None else move, 0))
        if page := self._verdicts.get(-1 if move is None else move, self._form):
            self._pages.setCurrentWidget(page)
        if self._form is None:
            return
        wrong = [rule for accused, rule in self._tried if accused == move]
        for at, button in enumerate(self.rules):
            button.setEnabled(at not in wrong)
        rule = self._selected_rule.value
        self.accuse.setText("Accuse" if move is None else f"Accuse move {move + 1}")
        self.accuse.setEnabled(move is not None and rule is not None and rule not in wrong)
        self.notice.setText(WRONG_RULE if wrong else "")

    def fit(self, room: QSize) -> None:
        """Let the list scroll if the whole card needs more than this room."""
        parts = (self.column.itemAt(at) for at in range(1, self.column.count()))
        heights = (
            part.heightForWidth(room.width())
            if part.hasHeightForWidth()
            else part.sizeHint().height()
            for part in parts
            if part
        )
        below = sum(height + self.column.spacing() for height in heights)
        self.moves.fit(QSize(room.width(), room.height() - below))
