"""The page that compares two branches: a summary, both stages, and details below them."""

from bisect import bisect_right
from collections.abc import Mapping

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import (
    QAbstractItemView,
    QFrame,
    QHeaderView,
    QSplitter,
    QStackedWidget,
    QToolButton,
    QTreeWidget,
    QTreeWidgetItem,
    QWidget,
)

from raftviz.core.compare.leaderless_time import LeaderlessTime, differ_visibly, leaderless_text
from raftviz.core.compare.root_cause import cause_of_field
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.history.branch_titles import action_words, branch_title
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.linked_cursors import BOTH_SIDES, LinkedCursors
from raftviz.core.session.selection import Picked
from raftviz.core.sim.events import Acted
from raftviz.raft.sentences import joined
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import action_button, push_button
from raftviz.ui.base.widgets.card import GAP
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.panels.compare.cause_cards import ChainView
from raftviz.ui.panels.compare.difference_summary import (
    NETWORK_SETTINGS,
    Groups,
    Sides,
    StateDifference,
    difference_groups,
    summary,
    violation_text,
)
from raftviz.ui.panels.compare.difference_text import (
    divergence_text,
    first_cause,
    shown_step,
    steps,
)
from raftviz.ui.panels.compare.pane import Pane

_DIAGRAMS, _DETAILS = 7, 3
"""The relative heights of the diagrams and the details."""


class CompareView(QWidget):
    """Shows two branches and their differences. ``CompareController`` chooses the branches."""

    focus_wanted = Signal(object)
    """Emitted with ``Side.LEFT`` or ``Side.RIGHT`` when the user selects the branch on this side.
    """
    step_wanted = Signal(int)
    """Emitted with the index of the difference to which the user wants to go."""

    def __init__(self, actions: Mapping[str, QAction]) -> None:
        super().__init__()
        self._beside: LinkedCursors | None = None
        self._chosen: int | StateDifference | None = None
        self._explained: tuple[object, ...] = ()
        self._is_plain = False
        self._leaderless: list[LeaderlessTime] = []
        self.panes = {kind: Pane(kind) for kind in BOTH_SIDES}
        self.summary = text_label(bold=True, scale=1.1)
        self.violation = text_label()
        self.divergence = text_label(tone="muted")
        self.differences = DifferenceList()
        self.chain = ChainView()
        self.back = push_button(
            "◂ All differences", self.show_list, tip="Show all differences again"
        )
        self._list = QStackedWidget()
        self._buttons: dict[str, QToolButton] = {}
        self.differences.why_wanted.connect(self.explain)
        self.chain.step_wanted.connect(self.step_wanted)
        self._lay_out(actions)
        for kind, pane in self.panes.items():
            pane.focus_wanted.connect(lambda kind=kind: self.focus_wanted.emit(kind))
            other = self.panes[kind.other].logs
            pane.logs.scrolled.connect(other.horizontalScrollBar().setValue)
            pane.logs.verticalScrollBar().valueChanged.connect(other.verticalScrollBar().setValue)

    def _lay_out(self, actions: Mapping[str, QAction]) -> None:
        column = column_layout(self, margins=0, spacing=GAP)
        column.addWidget(self._summary_band(actions))
        parts = QSplitter(Qt.Orientation.Vertical)
        parts.setChildrenCollapsible(False)
        sides = QWidget()
        row_layout(sides, *((pane, 1) for pane in self.panes.values()), margins=0, spacing=GAP)
        shares = (sides, _DIAGRAMS), (self._details_below(actions), _DETAILS)
        for at, (part, share) in enumerate(shares):
            parts.addWidget(part)
            parts.setStretchFactor(at, share)
        parts.setSizes([1000 * _DIAGRAMS, 1000 * _DETAILS])
        column.addWidget(parts, 1)
        self._plain_row = QWidget()
        row = row_layout(self._plain_row, margins=(0, 0, 0, GAP), spacing=6)
        row.addStretch(1)
        for command in ("last-difference", "next-difference"):
            button = action_button(actions[command])
            button.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextOnly)
            row.addWidget(button)
        row.addStretch(1)
        column.addWidget(self._plain_row)
        self._plain_row.hide()

    def _summary_band(self, actions: Mapping[str, QAction]) -> QFrame:
        band = self._band = QFrame()
        band.setObjectName("present")
        row = row_layout(band, margins=(14, 4, 8, 4), spacing=12)
        row.addStrut(38)  # Two lines of most fonts fit, so the font does not move the diagrams.
        texts = column_layout(spacing=0)
        texts.addWidget(self.summary)
        texts.addWidget(self.violation)
        texts.addWidget(self.divergence)
        row.addLayout(texts, 1)
        leave = actions["leave-counterexample"]
        back = self._button(leave)
        back.setProperty("primary", "true")
        back.setVisible(leave.isEnabled())
        leave.enabledChanged.connect(back.setVisible)
        row.addWidget(back)
        row.addWidget(self._button(actions["compare"]))
        return band

    def _details_below(self, actions: Mapping[str, QAction]) -> QWidget:
        below = self._below = QWidget()
        column = column_layout(below, margins=0, spacing=4)
        row = row_layout(spacing=6)
        row.addWidget(self.back)
        row.addStretch(1)
        for command in ("last-difference", "next-difference", "compare-futures", "share"):
            row.addWidget(self._button(actions[command]))
        column.addLayout(row)
        card = QFrame()
        card.setProperty("card", "true")
        column_layout(card, margins=6).addWidget(self._list)
        column.addWidget(card, 1)
        self.back.setProperty("small", "true")
        self.back.hide()
        self._list.addWidget(self.differences)
        self._list.addWidget(self.chain)
        self._list.currentChanged.connect(lambda page: self.back.setVisible(page > 0))
        return below

    def _button(self, action: QAction) -> QToolButton:
        button = action_button(action)
        button.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextOnly)
        button.setProperty("small", "true")
        self._buttons[action.objectName()] = button
        return button

    # Update the page

    def set_plain(self, *, plain: bool) -> None:
        """If ``plain`` is True, show only the two pictures and the buttons that move through them."""
        self._is_plain = plain
        self._plain_row.setVisible(plain)
        for pane in self.panes.values():
            pane.stage.set_in_lesson(in_lesson=plain)
            pane.logs.offers_moves = not plain

    def show_sides(self, beside: LinkedCursors) -> None:
        """Show two branches side by side. Mark the branch that the user's actions change."""
        if beside is not self._beside:
            self._beside = beside
            self.show_list()
        for kind, pane in self.panes.items():
            can_change = not (self._is_plain or beside.cursor(kind).is_recording)
            pane.show_focus(has=kind is beside.focus, can_change=can_change)
        self.show_moment(beside, None)

    def show_moment(self, beside: LinkedCursors, picked: Picked | None) -> None:
        """Update both sides after an event or after a jump to another time."""
        times = beside.move_times
        has_notes = bool(times) or any(
            cursor.branch.label.note or cursor.narration.notes(cursor.moment)
            for cursor in beside.cursors
        )
        for kind, pane in self.panes.items():
            cursor = beside.cursor(kind)
            label = cursor.branch.label
            pane.show_name(branch_title(cursor.history, cursor.branch), label.color)
            is_secret = cursor.moment.secrecy.awaits_prediction
            note = _move_note(cursor, times) if times else _story_note(cursor)
            pane.show_note("" if is_secret else note, has_line=has_notes)
            pane.show_moment(cursor)
        self.show_selection(beside, picked)
        self.show_differences(beside)

    def show_time(self, beside: LinkedCursors) -> None:
        """Update both sides between two events, when only the time has changed."""
        for kind, pane in self.panes.items():
            pane.stage.show_moment(beside.cursor(kind).moment)

    def show_selection(self, beside: LinkedCursors, picked: Picked | None) -> None:
        """Mark the selected server, message or log entry on both sides."""
        for kind, pane in self.panes.items():
            pane.show_selection(picked, message=kind is beside.focus)

    def show_differences(self, beside: LinkedCursors) -> None:
        """Show the differences that have been found so far."""
        comparison, sides = beside.comparison, self._names(beside)
        left, right = (beside.cursor(kind).moment for kind in BOTH_SIDES)
        passed = beside.passed_differences
        is_asking = left.secrecy.hides_explanations or right.secrecy.hides_explanations
        groups = {} if is_asking else difference_groups(left, right)
        broken = [harmful(beside.cursor(kind).violations) for kind in BOTH_SIDES]
        violated = tuple(found[-1].property.title if found else "" for found in broken)
        text = summary(left, right, groups, sides, violated, have_diverged=passed > 0)
        has_same_moves = bool(beside.move_times)
        if has_same_moves and not any(violated) and groups.keys() <= {NETWORK_SETTINGS}:
            text = "Both sides play the same moves. At this point, their results are the same."
        text = shown_text(text, left)
        text = "The differences appear after the answer." if is_asking else text
        cursors = [beside.cursor(kind) for kind in BOTH_SIDES]
        can_be_played = any(cursor.is_recording and not cursor.at_end for cursor in cursors)
        self.summary.setText(
            f"{text} Press Space to play both branches." if can_be_played else text
        )
        self._show_violation(beside, sides)
        # Before a recorded violation, its explanation is enough text.
        is_early = (can_be_played or left.secrecy.awaits_prediction) and not passed
        text = "" if is_early else shown_text(divergence_text(comparison, sides), left)
        text += self._leaderless_text(beside)
        if text and all(cursor.at_end and not cursor.is_recording for cursor in cursors):
            text += " Press Space to continue both branches."
        has_details = not (is_asking or self._is_plain)
        self.divergence.setText(text)
        # The text is about times, which mean nothing between moves.
        self.divergence.setVisible(bool(text) and has_details and not has_same_moves)
        self._below.setVisible(has_details)
        self.differences.show_differences(groups, sides)
        servers = frozenset(
            part for rows in groups.values() for row in rows for part in row.parts if part > 0
        )
        for kind, pane in self.panes.items():
            other = beside.cursor(kind if is_asking else kind.other).moment
            pane.show_differences(servers, other)
        if self._chosen is not None and self._explained != _version(beside):
            self.explain(self._chosen)
        self.chain.mark(passed - 1)

    def _leaderless_text(self, beside: LinkedCursors) -> str:
        """Say how long each branch had no leader since the branches diverged, if these times differ."""
        cursors = [beside.cursor(kind) for kind in BOTH_SIDES]
        if not len(beside.comparison) or any(cursor.is_recording for cursor in cursors):
            return ""
        moments = [cursor.moment for cursor in cursors]
        if [leaderless_time.branch for leaderless_time in self._leaderless] != [
            moment.branch for moment in moments
        ]:
            self._leaderless = [LeaderlessTime(moment.history, moment.branch) for moment in moments]
        end_us = min(moment.time_us for moment in moments)
        start_us = beside.comparison.time_us(0)
        if not differ_visibly(self._leaderless, start_us, end_us):
            return ""
        titles = [branch_title(moment.history, moment.branch) for moment in moments]
        text = leaderless_text(zip(titles, self._leaderless, strict=True), start_us, end_us)
        return f" Time without a working leader since then: {text}."

    def _show_violation(self, beside: LinkedCursors, sides: Sides) -> None:
        """Explain the violated property. In a recording, also announce the next violation."""
        texts = [
            violation_text(violation, sides.of(kind))
            for kind in BOTH_SIDES
            if (violation := _violation_to_explain(beside.cursor(kind))) is not None
        ]
        self.violation.setText(shown_text(joined("\n", texts), beside.session.moment))
        self.violation.setVisible(bool(texts))
        set_style_property(
            self._band, "broken", "true" if harmful(beside.all_violations) else "false"
        )

    def _names(self, beside: LinkedCursors) -> Sides:
        left, right = (
            branch_title(side.history, side.branch) for side in map(beside.cursor, BOTH_SIDES)
        )
        return Sides.named(left, right)

    def take_focus(self) -> None:
        """Give the keyboard focus to the diagram that the user's actions change."""
        if self._beside is not None:
            self.panes[self._beside.focus].canvas.setFocus()

    # Causes

    def show_list(self) -> None:
        """Show the list of all differences instead of the causes of one difference."""
        self._chosen = None
        self.chain.show_steps("", ())
        self._list.setCurrentWidget(self.differences)

    def explain(self, chosen: int | StateDifference) -> None:
        """Show the causes of a difference.

        ``chosen`` is the index of an event that differs, or a difference between the states.
        """
        beside = self._beside
        if beside is None:
            return
        comparison, sides = beside.comparison, self._names(beside)
        head, index = "", chosen if isinstance(chosen, int) else None
        if isinstance(chosen, StateDifference):
            before = beside.passed_differences
            index = cause_of_field(comparison, before, chosen.parts[0], chosen.field).to
            since = first_cause(comparison) if index is None else "See the cause below."
            head = f"{chosen.sentence(sides)}. {since}"
        # The selected difference no longer exists, so show the list again.
        elif chosen >= len(comparison):
            self.show_list()
            return
        self._chosen, self._explained = chosen, _version(beside)
        moment = beside.session.moment
        causes = () if index is None else steps(comparison, sides, index)
        self.chain.show_steps(head, (shown_step(step, moment) for step in causes))
        self.chain.mark(beside.passed_differences - 1)
        self._list.setCurrentWidget(self.chain)

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        for pane in self.panes.values():
            pane.set_theme(theme)
        self.differences.set_theme(theme)
        if self._beside is not None:
            self.show_moment(self._beside, None)


def _story_note(cursor: HistoryCursor) -> str:
    """Return the scenario's sentence about the displayed time, or else the note of the branch."""
    note = cursor.narration.latest_note(cursor.moment)
    return note.mark.note if note else cursor.branch.label.note


def _move_note(cursor: HistoryCursor, times: list[int]) -> str:
    """Return the last move of a side, or why it is impossible there. All moves begin at the ``times``."""
    made, branch = bisect_right(times, cursor.time_us), cursor.branch
    if not made:
        return branch.label.note or "Press → for the first move."
    number, move = next(branch.act_numbers(0, cursor.count)), f"Move {made} of {len(times)}"
    event = branch[number].event
    if isinstance(event, Acted) and event.note:
        return f"{move} is impossible: {event.note}."
    return f"{move}: {action_words(cursor.history, branch, number)}."


def _violation_to_explain(cursor: HistoryCursor) -> Violation | None:
    """Return the last violation before the displayed time.

    If there is none, return the first violation of a recording, which shows users what to look for.
    """
    if cursor.violations:
        return (harmful(cursor.violations) or cursor.violations)[-1]
    if not cursor.is_recording or cursor.moment.secrecy.hides_explanations:
        return None
    return next(iter(cursor.checker.violations_at(cursor.branch, cursor.moment.known_count)), None)


def _version(beside: LinkedCursors) -> tuple[object, ...]:
    """Return a value that changes when the differences get new indexes or other texts."""
    comparison = beside.comparison
    return comparison, comparison.taken_back, beside.session.moment.secrecy.precedes_terms


_DIFFERENCE = Qt.ItemDataRole.UserRole


class DifferenceList(QTreeWidget):
    """A table of the differences between two branches. Each row shows the values in both branches.

    A click or Enter shows the causes of a difference.
    """

    why_wanted = Signal(object)
    """Emitted with the difference whose causes the user wants to see."""

    def __init__(self) -> None:
        super().__init__()
        self._shown: tuple[object, ...] = ()
        self.setAccessibleName("Differences")
        self.setColumnCount(4)
        self.setRootIsDecorated(False)
        self.setItemsExpandable(False)
        self.setIndentation(12)
        self.setUniformRowHeights(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        header = self.header()
        header.setStretchLastSection(False)
        header.setSectionsMovable(False)
        for column, mode in enumerate(
            (
                QHeaderView.ResizeMode.ResizeToContents,
                QHeaderView.ResizeMode.Stretch,
                QHeaderView.ResizeMode.Stretch,
                QHeaderView.ResizeMode.ResizeToContents,
            )
        ):
            header.setSectionResizeMode(column, mode)
        self.itemClicked.connect(self._ask_why)
        self.itemActivated.connect(self._ask_why)

    def set_theme(self, theme: Theme) -> None:  # noqa: ARG002
        """Create the rows again at the next update, so that they use the new colors."""
        self._shown = ()

    def show_differences(self, groups: Groups, sides: Sides) -> None:
        """Show these differences, with the names of the branches as column titles."""
        if (groups, sides) == self._shown:
            return
        self._shown = (groups, sides)
        scrolled = self.verticalScrollBar().value()
        with QSignalBlocker(self):
            self.clear()
            self.setHeaderLabels(["", sides.left, sides.right, ""])
            for title, differences in groups.items():
                self._add_group(title, differences)
            self.expandAll()
        self.verticalScrollBar().setValue(scrolled)

    def _add_group(self, title: str, differences: tuple[StateDifference, ...]) -> None:
        group = QTreeWidgetItem([title])
        group.setFlags(Qt.ItemFlag.ItemIsEnabled)
        font = self.font()
        font.setBold(True)
        group.setFont(0, font)
        self.addTopLevelItem(group)
        group.setFirstColumnSpanned(True)
        for difference in differences:
            row = QTreeWidgetItem([difference.title, difference.left, difference.right, "Why?"])
            row.setData(0, _DIFFERENCE, difference)
            row.setForeground(3, self.palette().link())
            for column, text in enumerate((difference.title, difference.left, difference.right)):
                row.setToolTip(column, text)
            group.addChild(row)

    def _ask_why(self, row: QTreeWidgetItem) -> None:
        difference = row.data(0, _DIFFERENCE)
        if isinstance(difference, StateDifference):
            self.why_wanted.emit(difference)
