"""The left side of the page: the five boxes of Figure 2 in one scrolling column."""

from collections.abc import Collection, Mapping
from functools import partial
from itertools import pairwise

from PySide6.QtCore import QEvent, QPoint, QSize, Qt, QTimer
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QApplication, QBoxLayout, QFrame, QWidget

from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox, Rule, rule_of
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import OptionButton, link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.panels.rules.alternatives import ChangeFacts
from raftviz.ui.panels.rules.boxes import BeyondBoxView, BoxView
from raftviz.ui.panels.rules.choice import Changes
from raftviz.ui.panels.rules.line import LineRequests, LineView
from raftviz.ui.panels.rules.rich_buttons import LINE_KEYS, AlternativeButton, LineButton

_KEYS = "Up and Down go from line to line. Enter opens a line."
_NESTED_LAYOUTS = 6
"""From an alternative up to the scroll area. Each layout asks the next one through an event."""
_MARGIN_PX = 40
"""How much of the next line stays visible while the arrow keys scroll."""


class _BoxColumn(QWidget):
    """The widget that scrolls."""

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        """Nobody uses this size, but Qt would wrap all lines to find it."""
        return QSize(1, 1)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep the keys of the focused line from the window's commands. A method in each line would be slow."""
        is_in_line = isinstance(self.focusWidget(), LineButton | AlternativeButton)
        return (is_in_line and keep_keys(event, LINE_KEYS)) or super().event(event)


class FigureSheet(QFrame):
    """Shows the lines. Only the user closes or folds anything, so nothing moves under the pointer."""

    def __init__(self, parent: QWidget, facts: ChangeFacts, theme: Theme) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self.setProperty("frameless", "true")
        self._facts, self._theme = facts, theme
        self.requests = LineRequests(self)
        self.requests.stepped.connect(self._step)
        self.requests.focused.connect(self._make_current)
        self.requests.toggled.connect(self._follow_opening)
        self._changes: Changes = ()
        self.lines: dict[str, LineView] = {}
        """The lines that have been shown, by id."""
        self._wanted: QWidget | None = None
        self._scrolling = QTimer(self, singleShot=True, interval=30)
        self._scrolling.timeout.connect(self._scroll)
        self._page, self._area = _BoxColumn(), StretchingPageArea()
        column = column_layout(self._page, margins=(0, 0, 6, 0), spacing=16)
        self._area.show_page(self._page)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._area.setAccessibleDescription(_KEYS)
        # A scroll bar that appears later would make Qt wrap each line twice.
        self._area.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        self.unapplied = text_label(
            "You can't change the rules for the current run, so your changes only apply on this page.",
            tone="accent",
        )
        self.unapplied.hide()
        parts = *self._create_top(), (self._area, 1), self.unapplied
        column_layout(self, *parts, margins=(16, 10, 0, 6), spacing=4)
        # The contents come last, because each new parent would style them again.
        self.boxes: dict[FigureBox, BoxView] = {
            box: BoxView(box, self._line, self._page)
            for box in FigureBox
            if box is not FigureBox.BEYOND
        }
        for view in self.boxes.values():
            view.add_lines()
        self.boxes[FigureBox.BEYOND] = self.beyond = BeyondBoxView(self._line, self._page)
        for view in self.boxes.values():
            column.addWidget(view)
        column.addStretch(1)
        self.beyond.arranged.connect(self._follow_arranging)
        self.beyond.fold.pressed.connect(self._hold_position)
        self._current = next(iter(self.lines.values()))
        self._make_current(self._current)

    def _create_top(self) -> tuple[FlowRow, FlowRow]:
        heading = text_label(panel_title(PanelId.RULES), scale=1.5, bold=True, wraps=False)
        self.trace_button = OptionButton("Show the trace")
        self.trace_button.setToolTip(
            "Go back to the cluster, and list the lines a server just ran."
        )
        self.light_key = text_label(tone="muted", wraps=False)
        self.undo = link_button("Undo all changes", self._undo)
        self.undo.setProperty("accent", "true")
        policy = self.undo.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.undo.setSizePolicy(policy)
        room_for_undo = QWidget()
        row_layout(room_for_undo, self.undo, margins=0)
        self.jumps = {
            box: link_button(box.short_title, partial(self._jump, box)) for box in FigureBox
        }
        top = FlowRow(heading, self.trace_button, self.light_key, room_for_undo, spacing=14)
        return top, FlowRow(*self.jumps.values(), spacing=0)

    def _line(self, rule: Rule, column: QBoxLayout) -> LineView:
        if rule.id not in self.lines:
            self.lines[rule.id] = LineView(rule, self.requests, self._facts, self._theme, column)
            self.lines[rule.id].show_changes(self._changes)
        return self.lines[rule.id]

    def _unfolded(self, rule: Rule) -> LineView:
        if CHAPTER_OF[rule.id].box is FigureBox.BEYOND:
            self.beyond.unfold_for(rule)
        return self.lines[rule.id]

    @property
    def has_error(self) -> bool:
        """Whether a written condition has an error."""
        return any(line.has_error for line in self.lines.values())

    def show_used(self, used: Collection[str]) -> None:
        """Name the lines with these ids in the fifth box. A changed or lit line stays unfolded."""
        marked = [
            line.rule
            for line in self.lines.values()
            if not line.isHidden() and (line.mark or line.values is not None)
        ]
        self.beyond.show_used(used)
        for rule in marked:
            self._unfolded(rule)

    def show_changes(self, changes: Changes) -> None:
        """Mark the changed lines, and open those that have just changed."""
        new = [change for change in changes if change not in self._changes]
        self._changes = changes
        for line in self.lines.values():
            line.show_changes(changes)
        for rule in filter(None, map(rule_of, new)):
            self._unfolded(rule).setChecked(True)
        self.undo.setVisible(bool(changes) or self.has_error)

    def light(self, values: Mapping[str, str], deciding: str) -> None:
        """Tint the lines with these ids, print each one's values below it, and outline the deciding one.

        All other lines lose their light. The page scrolls to a new deciding line, unless it's already on its
        way to another one.
        """
        lit = {deciding: "", **values} if deciding else values
        for rule in lit:
            self._unfolded(RULES[rule])
        if deciding and not (self.lines[deciding].is_deciding or self._wanted):
            self._scroll_to(self.lines[deciding])
        for rule, line in self.lines.items():
            line.light(lit.get(rule), is_deciding=rule == deciding)

    def stop_writing(self) -> None:
        """Ignore the fields for conditions from the next ``show_changes`` on. They keep their texts."""
        for line in self.lines.values():
            for view in line.choices:
                view.is_writing = False

    def reveal(self, rule: Rule) -> None:
        """Open a line, scroll to it, and give it the keyboard focus."""
        line = self._unfolded(rule)
        line.setChecked(True)
        self._make_current(line)
        line.setFocus()
        self._scroll_to(line)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        if theme is not self._theme:
            self._theme = theme
            for line in self.lines.values():
                line.set_theme(theme)

    def _undo(self) -> None:
        self.setFocus()
        self.stop_writing()
        self.requests.chosen.emit(())

    # The keyboard

    def _parts(self) -> list[QWidget]:
        return [part for box in self.boxes.values() for part in box.parts]

    def _follow_arranging(self) -> None:
        for line in self.lines.values():
            line.place_opened()
        stops: list[QWidget] = [self.trace_button, self.undo, *self.jumps.values()]
        for part in self._parts():
            if isinstance(part, LineView):
                stops += part.focus_stops
            elif part is self.beyond.fold:
                stops.append(part)
            elif part.isAncestorOf(self.beyond.paper_button):
                stops.append(self.beyond.paper_button)
        for before, after in pairwise(stops):
            QWidget.setTabOrder(before, after)
        if self._current.isHidden():
            self._make_current(next(iter(self.lines.values())))

    def _make_current(self, line: LineView) -> None:
        """Let Tab stop only at this line and the open ones. Otherwise, the verdict would be sixty stops away."""
        before, self._current = self._current, line
        self._set_tab_stop(before)
        self._set_tab_stop(line)
        self.setFocusProxy(line)

    def _set_tab_stop(self, line: LineView) -> None:
        is_stop = line is self._current or line.isChecked()
        line.setFocusPolicy(Qt.FocusPolicy.StrongFocus if is_stop else Qt.FocusPolicy.ClickFocus)

    def _follow_opening(self, line: LineView) -> None:
        self._hold_position()
        self._set_tab_stop(line)
        for before, after in pairwise(line.focus_stops):
            QWidget.setTabOrder(before, after)

    def _step(self, step: int) -> None:
        shown = [
            part for part in self._parts() if isinstance(part, LineView) and not part.isHidden()
        ]
        line = shown[min(max(shown.index(self._current) + step, 0), len(shown) - 1)]
        line.setFocus()
        self._area.ensureWidgetVisible(line, 0, _MARGIN_PX)

    # Scrolling

    def _hold_position(self) -> None:
        """Keep the page long enough for its position. Otherwise, closing something near its end would scroll it."""
        bottom = self._area.verticalScrollBar().value() + self._area.viewport().height()
        self._page.setMinimumHeight(bottom)

    def reveal_box(self, box: FigureBox) -> None:
        """Scroll to a box."""
        self._scroll_to(self.boxes[box])

    def _jump(self, box: FigureBox) -> None:
        view = self.boxes[box]
        self._area.verticalScrollBar().setValue(view.y())
        if first := next((part for part in view.parts if isinstance(part, LineView)), None):
            first.setFocus()

    def _scroll_to(self, line: QWidget) -> None:
        """Scroll after Qt has arranged what has just appeared."""
        self._wanted = line
        self._scrolling.start()

    def _scroll(self) -> None:
        line, bar = self._wanted, self._area.verticalScrollBar()
        if line is None or not self.isVisible():
            return
        self._wanted = None
        for _ in range(_NESTED_LAYOUTS):  # After slow work, the timer can overtake them.
            QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        top = line.mapTo(self._page, QPoint()).y()
        height = line.full_height if isinstance(line, LineView) else line.height()
        spare = self._area.viewport().height() - height
        if not bar.value() <= top <= bar.value() + spare:
            bar.setValue(top - max(0, spare // 2))

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Make up for a scroll that was requested while the sheet was hidden."""
        super().showEvent(event)
        self._scrolling.start()
