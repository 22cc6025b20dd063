"""The page that compares two branches: a row of buttons above two diagrams or two stages."""

from bisect import bisect_right
from collections.abc import Mapping

from PySide6.QtCore import QPoint, Qt, QTimer, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import (
    QFrame,
    QMenu,
    QToolButton,
    QWidget,
)

from raftviz.core.compare.event_differences import Side
from raftviz.core.compare.results import BranchResults
from raftviz.core.compare.state_differences import differing_servers
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.history.branch_titles import action_words
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.session.bookmarks import description_of
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.linked_cursors import BOTH_SIDES, LinkedCursors
from raftviz.core.session.selection import Picked
from raftviz.core.sim.events import ActionPerformed
from raftviz.raft.sentences import joined
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.theme.sizes import CAPTION_PX, DETAIL_PX
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import action_button, tool_button
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.place_frame import GAP
from raftviz.ui.base.widgets.plain_text import literal, set_plain
from raftviz.ui.panels.compare.diagrams import BranchDiagrams
from raftviz.ui.panels.compare.outcome_text import RunOutcome, outcome_sentence, violation_text
from raftviz.ui.panels.compare.pane import Pane
from raftviz.ui.panels.compare.run_names import RunNames
from raftviz.ui.stage.diagram.drawing.words import explained_event
from raftviz.ui.stage.diagram.events.branches import forked
from raftviz.ui.stage.diagram.events.scope import DiagramHeading, DiagramScope

IDENTICAL = "The two branches are identical so far."
SHOW_STAGES, SHOW_DIAGRAMS = "Show clusters", "Show diagrams"

_HOLD_MS = 500
"""During playback, the sentence about both runs changes at most once in this time."""

_TOOLS = "compare-futures", "share"
"""The commands with a button below the stages, except in a lesson."""


class CompareView(QWidget):
    """Shows two branches and their differences. ``CompareController`` chooses the branches."""

    switched = Signal()
    """Emitted when ``has_stages`` changes."""
    focus_wanted = Signal(object)
    """Emitted with ``Side.LEFT`` or ``Side.RIGHT`` when the user selects the branch on this side.
    """
    why_wanted = Signal(object, int)
    """Emitted with the side and the number of the event that the user wants to have explained."""

    def __init__(self, actions: Mapping[str, QAction]) -> None:
        super().__init__()
        self._beside: LinkedCursors | None = None
        self._is_plain = False
        self._picked: Picked | None = None
        self._results: dict[Side, BranchResults] = {}
        self._names = dict.fromkeys(BOTH_SIDES, "")
        self._titles = dict(self._names)
        self.words = "", ""
        """The sentence about both runs, and the warning that they differ in several causes."""
        self.sentence = text_label(scale=CAPTION_PX / DETAIL_PX, bold=True)
        self.warning = text_label()
        self._causes_row = QWidget()
        self.causes = tool_button(
            "List actions", tip="List the actions and settings that only one run has."
        )
        self.causes.setMenu(QMenu(self.causes))
        self.causes.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self._hold = QTimer(self, singleShot=True, interval=_HOLD_MS)
        self._hold.timeout.connect(self._show_words)
        self.panes = {kind: Pane(kind) for kind in BOTH_SIDES}
        self.diagrams = BranchDiagrams(self.scopes)
        self.hint = ElidedLabel()
        self.violation = text_label()
        self.switch = tool_button(SHOW_STAGES, tip="Switch between the diagrams and the clusters.")
        self.switch.clicked.connect(lambda: self.show_stages(shown=not self.has_stages))
        self.why = tool_button("Why?", tip="Explain the selected mark or arrow.")
        self.why.setEnabled(False)
        self.why.clicked.connect(self._ask_why)
        self.diagrams.selection_changed.connect(self.why.setEnabled)
        self._stages = QWidget()
        self._buttons: dict[str, QToolButton] = {}
        self._lay_out(actions)
        for kind, pane in self.panes.items():
            pane.focus_wanted.connect(lambda kind=kind: self.focus_wanted.emit(kind))
            pane.canvas.planner.toggled.connect(self._show_planner)
            other = self.panes[kind.other].logs
            pane.logs.scrolled.connect(other.horizontalScrollBar().setValue)
            pane.logs.verticalScrollBar().valueChanged.connect(other.verticalScrollBar().setValue)

    def _lay_out(self, actions: Mapping[str, QAction]) -> None:
        sides = ((pane, 1) for pane in self.panes.values())
        tools = row_layout(spacing=6)
        tools.addStretch(1)
        for command in _TOOLS:
            tools.addWidget(self._button(actions[command]))
        panes = row_layout(None, *sides, spacing=GAP)
        column_layout(self._stages, (panes, 1), tools, margins=0, spacing=4)
        self._stages.hide()
        self.sentence.setContentsMargins(8, 0, 8, 0)
        row_layout(self._causes_row, self.causes, (self.warning, 1), margins=(8, 0, 8, 0))
        play = self._button(actions["play-from-start"])
        words = row_layout(None, (self.sentence, 1), play, margins=(0, 0, 8, 0))
        self._words = column_layout(None, words, self._causes_row, margins=0, spacing=GAP)
        parts = self._top_band(actions), self._words, (self.diagrams, 1), (self._stages, 1)
        column_layout(self, *parts, margins=0, spacing=GAP)

    def _top_band(self, actions: Mapping[str, QAction]) -> QFrame:
        band = self._band = QFrame()
        band.setObjectName("present")
        row = row_layout(None, self.switch, self.why, (self.hint, 1), spacing=6)
        column_layout(band, row, self.violation, margins=(8, 4, 8, 4), spacing=2)
        for button in (self.switch, self.why, self.causes):
            button.setProperty("small", "true")
        for command in ("last-difference", "next-difference"):
            row.addWidget(self._button(actions[command]))
        row.addWidget(self._button(actions["compare"]))
        return band

    def _button(self, action: QAction) -> QToolButton:
        button = action_button(action)
        button.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextOnly)
        button.setProperty("small", "true")
        self._buttons[action.objectName()] = button
        return button

    # Update the page

    def begin(self, *, is_plain: bool, has_stages: bool) -> None:
        """Prepare the page for a comparison. A plain page has no tools and offers no moves."""
        self._beside, self._is_plain = None, is_plain
        self.show_stages(shown=has_stages)
        for pane in self.panes.values():
            pane.stage.set_in_lesson(in_lesson=is_plain)
            pane.logs.offers_moves = not is_plain

    @property
    def has_stages(self) -> bool:
        """Whether the page shows the two stages instead of the diagrams."""
        return not self._stages.isHidden()

    def show_stages(self, *, shown: bool = True) -> None:
        """Show the two stages, or else the diagrams."""
        if shown == self.has_stages:
            return
        self.diagrams.setHidden(shown)
        self._stages.setVisible(shown)
        self.switch.setText(SHOW_DIAGRAMS if shown else SHOW_STAGES)
        self.switch.setAccessibleName(self.switch.text())
        self.switched.emit()
        if self._beside is not None:
            self.show_moment(self._beside, self._picked)
            self.take_focus()

    def room_for_settings(self, *, is_wanted: bool) -> tuple[int, int]:
        """Return the top and the bottom of the room below the buttons, in the window's coordinates.

        The settings take the right third of the window. While they're wanted, the sentence avoids it.
        """
        window = self.window()
        self._words.setContentsMargins(0, 0, window.width() // 3 if is_wanted else 0, 0)
        top = self.mapTo(window, QPoint()).y()
        return top + self._band.height() + GAP, top + self.height()

    def _show_planner(self) -> None:
        if any(pane.canvas.planner.is_active for pane in self.panes.values()):
            self.show_stages()

    def show_sides(self, beside: LinkedCursors) -> None:
        """Show two branches side by side. Mark the branch that the user's actions change."""
        self._beside = beside
        self._show_words()
        for kind, pane in self.panes.items():
            can_change = not (self._is_plain or beside.cursor(kind).is_recording)
            pane.show_focus(has=kind is beside.focus, can_change=can_change)
        self.show_moment(beside, None)

    def show_moment(self, beside: LinkedCursors, picked: Picked | None) -> None:
        """Update both sides after an event or after a jump to another time."""
        times = beside.move_times
        has_notes = bool(times) or any(
            description_of(cursor.branch.label, cursor.history)
            or cursor.narration.notes(cursor.moment)
            for cursor in beside.cursors
        )
        is_story = any(cursor.narration.notes(cursor.moment) for cursor in beside.cursors)
        self._buttons["play-from-start"].setVisible(is_story)
        for kind, pane in self.panes.items():
            cursor = beside.cursor(kind)
            pane.show_note(_note(cursor, times), has_line=has_notes)
            pane.show_moment(cursor)
        self.show_selection(beside, picked)
        self.show_differences(beside)

    def show_time(self, beside: LinkedCursors) -> None:
        """Update both sides between two events, when only the time has changed."""
        for kind, pane in self.panes.items():
            pane.stage.show_moment(beside.cursor(kind).moment)
        if not beside.session.playback.playing:
            self.show_differences(beside)

    def show_selection(self, beside: LinkedCursors, picked: Picked | None) -> None:
        """Mark the selected server, message or log entry on both sides."""
        self._picked = picked
        for kind, pane in self.panes.items():
            pane.show_selection(picked, message=kind is beside.focus)

    def show_differences(self, beside: LinkedCursors) -> None:
        """Show the differences that have been found so far."""
        is_asking = _is_asking(beside)
        if not beside.session.playback.playing:
            self._show_words()
        elif not self._hold.isActive():
            self._hold.start()
        self.hint.show_text(_hint(beside, self._names[beside.focus]))
        self._show_violation(beside)
        self.why.setHidden(self.has_stages or is_asking or self._is_plain)
        for command in _TOOLS:
            self._buttons[command].setHidden(is_asking or self._is_plain)
        self.diagrams.redraw(is_playing=beside.session.playback.playing)
        if not self.has_stages:
            return
        left, right = (cursor.moment for cursor in beside.cursors)
        servers = frozenset() if is_asking else differing_servers(left, right)
        for kind, pane in self.panes.items():
            pane.show_differences(servers, beside.cursor(kind if is_asking else kind.other).moment)

    def _show_words(self) -> None:
        """Name both runs, and say how they differ."""
        beside = self._beside
        if beside is None or not beside.is_open:
            return
        runs = RunNames([cursor.moment for cursor in beside.cursors])
        comparison, outcomes = beside.comparison, []
        self._titles = dict(zip(BOTH_SIDES, runs.titles, strict=True))
        self._names = dict(zip(BOTH_SIDES, runs.names, strict=True))
        for side, name in self._names.items():
            cursor = beside.cursor(side)
            self.panes[side].show_name(self._titles[side], cursor.branch.label.color)
            if side not in self._results or self._results[side].branch is not cursor.branch:
                self._results[side] = BranchResults(cursor.history, cursor.branch)
            outcomes.append(RunOutcome(cursor, self._results[side], name, comparison.shared))
        fork_us = comparison.time_us(0) if beside.passed_differences else beside.session.time_us
        sentence = outcome_sentence(outcomes, fork_us, runs.original, runs.changed)
        words = sentence, runs.warning if sentence else ""
        if words != self.words and not beside.session.playback.playing:
            announce(self, " ".join(words))
        self.words = words
        set_plain(self.sentence, sentence)
        self.sentence.setVisible(bool(sentence))
        self._show_causes(runs)

    def _show_causes(self, runs: RunNames) -> None:
        self._causes_row.setVisible(bool(self.words[1]))
        self.warning.setText(self.words[1])
        menu = self.causes.menu()
        menu.clear()
        for name, causes in zip(runs.names, runs.causes, strict=True):
            if causes:
                menu.addAction(literal(f"Only in “{name}”:")).setEnabled(False)
            for cause in causes:
                menu.addAction(literal(cause))

    def scopes(self) -> list[DiagramScope]:
        """Return what the two diagrams show at the displayed time."""
        beside = self._beside
        if beside is None or not beside.is_open:
            return []
        fork = min(cursor.count for cursor in beside.cursors)
        if beside.passed_differences:
            fork = min(fork, beside.comparison[0].left)
        return forked(self._scope(beside, Side.LEFT), self._scope(beside, Side.RIGHT), fork)

    def _scope(self, beside: LinkedCursors, side: Side) -> DiagramScope:
        cursor = beside.cursor(side)
        end = cursor.moment
        is_broken = harmful(cursor.violations) and not end.secrecy.hides_harm
        text = " ".join(_note(cursor, beside.move_times).split())
        heading = DiagramHeading(self._titles[side], text, "broken" if is_broken else "")
        return DiagramScope(end, violations=tuple(cursor.violations), heading=heading)

    def _show_violation(self, beside: LinkedCursors) -> None:
        """Explain a violated property above the stages. In a recording, also announce the next one."""
        found = [
            (violation, f"“{name}”", self._tells(cursor))
            for cursor, name in zip(beside.cursors, self._names.values(), strict=True)
            if (cursor.is_recording or self.has_stages)
            and (violation := _violation_to_explain(cursor)) is not None
        ]
        moment = beside.session.moment
        texts = (
            shown_text(violation_text(it, run, is_told=told), moment) for it, run, told in found
        )
        self.violation.setText("\n".join(dict.fromkeys(texts)))
        whole = joined("\n", [violation_text(it, run, is_told=False) for it, run, _ in found])
        self.violation.setToolTip(shown_text(whole, moment))
        self.violation.setVisible(bool(found))
        set_style_property(
            self._band, "broken", "true" if harmful(beside.all_violations) else "false"
        )

    def _tells(self, cursor: HistoryCursor) -> bool:
        """Return whether the sentence about both runs says enough about this run's violation."""
        needs_more = cursor.is_recording or cursor.moment.secrecy.hides_harm
        return bool(self.words[0] and harmful(cursor.violations)) and not needs_more

    def take_focus(self) -> None:
        """Give the keyboard focus to the diagrams, or to the stage that the user's actions change."""
        if not self.has_stages:
            self.diagrams.setFocus()
        elif self._beside is not None:
            self.panes[self._beside.focus].canvas.setFocus()

    def _ask_why(self) -> None:
        if target := self.diagrams.selected:
            self.why_wanted.emit(BOTH_SIDES[target.panel], explained_event(target.item, target.now))

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        for pane in self.panes.values():
            pane.set_theme(theme)
        self.diagrams.set_theme(theme)
        if self._beside is not None:
            self.show_moment(self._beside, None)


def _is_asking(beside: LinkedCursors) -> bool:
    return any(cursor.moment.secrecy.hides_explanations for cursor in beside.cursors)


def _hint(beside: LinkedCursors, selected: str) -> str:
    if _is_asking(beside):
        return "You'll see the differences after you answer."
    if any(cursor.is_recording and not cursor.at_end for cursor in beside.cursors):
        return "Press Space to play both branches."
    if not beside.passed_differences:
        return IDENTICAL
    return f"Selected: {selected}"


def _note(cursor: HistoryCursor, times: list[int]) -> str:
    if cursor.moment.secrecy.awaits_prediction:
        return ""
    return _move_note(cursor, times) if times else _story_note(cursor)


def _story_note(cursor: HistoryCursor) -> str:
    """Return the scenario's sentence about the displayed time, or else the description of the branch."""
    note = cursor.narration.latest_note(cursor.moment)
    return note.mark.caption if note else description_of(cursor.branch.label, cursor.history)


def _move_note(cursor: HistoryCursor, times: list[int]) -> str:
    """Return the last move of a side, or why it is impossible there. All moves begin at the ``times``."""
    made, branch = bisect_right(times, cursor.time_us), cursor.branch
    if not made:
        return description_of(branch.label, cursor.history) or "Press → to see the first move."
    number, move = next(branch.act_numbers(0, cursor.count)), f"Move {made} of {len(times)}"
    event = branch[number].event
    if isinstance(event, ActionPerformed) and event.note:
        return f"{move} isn't possible: {event.note}."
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
