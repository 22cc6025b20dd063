"""The list of rules: how often servers used them, how the rows are painted, and what can be clicked."""

from collections.abc import Callable, Iterator, Mapping
from enum import IntEnum

from PySide6.QtCore import QEvent, QPoint, QRect, QSize, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QKeyEvent, QMouseEvent, QPainter
from PySide6.QtWidgets import QListView, QStyle, QStyleOptionViewItem

from raftviz.core.reference.rulebook import CHAPTERS, RULES, Rule
from raftviz.core.session.branch_index import EventIndex
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import ms
from raftviz.system.immutable import value
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted
from raftviz.ui.base.qt.hover import show_clickable, show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.row_list import ROW, AnyIndex, RowDelegate, RowList, RowModel

RECENT_US = ms(40)
"""For this time after a server used a rule, the rule is highlighted as recently used.

The time is in µs of simulated time.
"""


class Heat(IntEnum):
    """How recently a rule was used: in the last event, shortly before this event, or earlier."""

    COLD = 0
    RECENT = 1
    NOW = 2
    """A server used the rule in the last event."""


@value
class Standing:
    """How recently and how often a rule was used."""

    heat: Heat
    times: int


COLD = Standing(Heat.COLD, 0)


def standings(index: EventIndex, moment: Moment) -> dict[str, Standing]:
    """Return how recently and how often each rule was used before this point of the simulation.

    ``index`` is an index of the rules that ``fired`` returns, for the same branch.
    """
    return {rule: _standing(index, rule, moment) for rule in RULES}


def _standing(index: EventIndex, rule: str, moment: Moment) -> Standing:
    count = moment.count
    last = index.last(rule, count)
    if last is None:
        return COLD
    heat = Heat.COLD
    if last == count - 1:
        heat = Heat.NOW
    elif moment.branch[last].time_us > moment.branch.time_at(count) - RECENT_US:
        heat = Heat.RECENT
    return Standing(heat, index.how_many(rule, count))


def section_text(section: str) -> str:
    """Return the number of a section or figure as a short text, such as “Fig. 2”."""
    return section.replace("dissertation ", "diss. ").replace("Figure ", "Fig. ")


STANDING = Qt.ItemDataRole.UserRole + 2
"""The Qt role for the ``Standing`` of a rule: how recently and how often servers used the rule."""

Row = str | Rule
"""A row of the list: the title of a chapter, or a rule."""


def _rows() -> Iterator[Row]:
    for chapter in CHAPTERS:
        yield chapter.title
        yield from chapter.rules


ROWS: tuple[Row, ...] = tuple(_rows())
"""All rows of the list, from top to bottom."""

ROW_OF = {row.id: at for at, row in enumerate(ROWS) if isinstance(row, Rule)}
"""The row number of each rule, by its id."""

_SAID = {Heat.NOW: ", last in the current event", Heat.RECENT: ", last a moment ago", Heat.COLD: ""}


class RulesModel(RowModel):
    """The Qt model of the list of rules. It stores how recently and how often each rule was used."""

    def __init__(self) -> None:
        super().__init__(ROWS)
        self._standings: Mapping[str, Standing] = {}

    def set_standings(self, standings: Mapping[str, Standing]) -> None:
        """Store how recently and how often each rule was used.

        Update the rows that have changed.
        """
        old, self._standings = self._standings, standings
        for rule, row in ROW_OF.items():
            if old.get(rule, COLD) != standings.get(rule, COLD):
                at = self.index(row)
                self.dataChanged.emit(at, at)

    def row_data(self, row: Row, role: int) -> object:
        """Return the text of a row, or how recently and how often its rule was used."""
        if role == STANDING:
            return COLD if isinstance(row, str) else self._standings.get(row.id, COLD)
        if role == Qt.ItemDataRole.DisplayRole:
            return row if isinstance(row, str) else row.numbered_text
        if role == Qt.ItemDataRole.AccessibleTextRole:
            return row if isinstance(row, str) else self._said(row)
        return None

    def _said(self, rule: Rule) -> str:
        standing = self._standings.get(rule.id, COLD)
        return f"{rule.numbered_text} {rule.section}. Used {counted(standing.times, 'time')}{_SAID[standing.heat]}."


Places = dict[str, QRect]
"""The areas of the texts and buttons in the row of a rule.

``last`` and ``next`` are the arrow buttons that go to the previous and to the next event in which a server
used the rule.
"""


class RuleDelegate(RowDelegate):
    """Paints the rows of the list.

    The height of a row depends on its text and on the list's width.
    """

    def __init__(self, view: QListView) -> None:
        super().__init__(view)
        self._heights: dict[tuple[int, int, str], int] = {}

    def places(self, rect: QRect, font: QFont) -> Places:
        """Return the areas of the texts and buttons in a row. The row covers the area ``rect``."""
        line = QFontMetrics(font).lineSpacing()
        side = line + 6
        right = rect.right() - 10
        column = 3 * side + 12
        left, top = right - column, rect.top() + 7
        foot = top + line + 2
        return {
            "words": QRect(rect.left() + 16, top, left - rect.left() - 26, rect.height() - 14),
            "section": QRect(left - 8, top, column + 8, line),
            "last": QRect(left, foot, side, side),
            "times": QRect(left + side, foot, column - 2 * side, side),
            "next": QRect(right - side, foot, side, side),
        }

    @guarded(default=QSize(100, 40))
    def sizeHint(self, option: QStyleOptionViewItem, index: AnyIndex) -> QSize:  # noqa: ARG002
        """Return the size of a row: the width of the list, and the height that the text needs."""
        width, row = self._list.viewport().width(), index.data(ROW)
        font = self._list.font()
        line = QFontMetrics(font).lineSpacing()
        if isinstance(row, str):
            metrics = QFontMetrics(changed_font(font, bold=True))
            box = metrics.boundingRect(0, 0, width - 20, 10_000, Qt.TextFlag.TextWordWrap, row)
            return QSize(width, box.height() + round(1.2 * line))
        key = (width, line, row.id)
        if key not in self._heights:
            room = self.places(QRect(0, 0, width, 10), font)["words"]
            flags = Qt.TextFlag.TextWordWrap
            box = QFontMetrics(font).boundingRect(
                0, 0, room.width(), 10_000, flags, row.numbered_text
            )
            self._heights[key] = max(box.height(), 2 * line + 8) + 14
        return QSize(width, self._heights[key])

    @guarded
    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: AnyIndex) -> None:
        """Paint a title, or a rule with its section and how often it was used."""
        row, standing = index.data(ROW), index.data(STANDING)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if isinstance(row, str):
            self._paint_title(painter, option.rect, row, 10, wraps=True)
        else:
            self._paint_ground(painter, option.rect, standing.heat, option.state)
            self._paint_rule(painter, option.rect, self._list.font(), row, standing)
        painter.restore()

    def _paint_ground(
        self, painter: QPainter, rect: QRect, heat: Heat, state: QStyle.StateFlag
    ) -> None:
        """Highlight a rule that a server used in the last event.

        If a rule was used shortly before the last event, draw only a thin bar next to the rule.
        """
        theme = self.theme
        box = rect.adjusted(4, 2, -4, -2)
        painter.setPen(Qt.PenStyle.NoPen)
        if heat is Heat.NOW:
            painter.setBrush(QColor(theme.accent_soft))
            painter.drawRoundedRect(box, 6, 6)
        if heat is not Heat.COLD:
            painter.setBrush(QColor(theme.accent))
            wide = 5 if heat is Heat.NOW else 2
            painter.drawRoundedRect(QRect(box.left(), box.top(), wide, box.height()), 1.5, 1.5)
        if state & QStyle.StateFlag.State_Selected:
            focus = bool(state & QStyle.StateFlag.State_HasFocus)
            painter.setPen(QColor(theme.accent if focus else theme.muted))
            painter.setBrush(Qt.BrushStyle.NoBrush)
            painter.drawRoundedRect(box, 6, 6)

    def _paint_rule(
        self, painter: QPainter, rect: QRect, font: QFont, rule: Rule, standing: Standing
    ) -> None:
        theme, places = self.theme, self.places(rect, font)
        painter.setFont(font)
        painter.setPen(QColor(theme.text))
        top_left = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignTop
        painter.drawText(places["words"], top_left | Qt.TextFlag.TextWordWrap, rule.numbered_text)
        small = QFont(font)
        small.setPointSizeF(font.pointSizeF() * 0.85)
        painter.setFont(small)
        painter.setPen(QColor(theme.accent))
        painter.drawText(places["section"], Qt.AlignmentFlag.AlignRight, section_text(rule.section))
        painter.setPen(QColor(theme.muted))
        last = "◀" if standing.times else ""
        for part, text in (("last", last), ("times", _times(standing.times)), ("next", "▶")):
            painter.drawText(places[part], Qt.AlignmentFlag.AlignCenter, text)

    def part_at(self, rect: QRect, font: QFont, at: QPoint) -> str:
        """Return what is at a point of a row: ``"last"``, ``"next"`` or ``"words"``.

        ``"last"`` and ``"next"`` are the arrows that go to the previous and to the next
        event in which a server used the rule. ``"words"`` is the text of the rule.
        """
        places = self.places(rect, font)
        return next((part for part in ("last", "next") if places[part].contains(at)), "words")


def _times(times: int) -> str:
    """Return a number in a short form, such as ``12k`` or ``3M``. For 0, return a dash."""
    if not times:
        return "–"
    if times < 10_000:
        return str(times)
    return f"{times // 1_000}k" if times < 1_000_000 else f"{times // 1_000_000}M"


_TIPS = {
    "last": "Go to the previous event in which a server uses this rule",
    "next": "Go to the next event in which a server uses this rule",
    "words": (
        "Click this rule to see its code. Click ◀ or ▶ to go to events in which a server uses the "
        "rule."
    ),
}


class RulesList(RowList):
    """The list of rules. Arrows beside a rule go to the events in which servers used the rule."""

    def __init__(self, turn: Callable[[str], object]) -> None:
        """Create the list.

        ``turn`` is a function that goes to another event in which a server used the selected rule. Its
        argument is ``"last"`` for the previous event, or ``"next"`` for the next event.
        """
        self.rules = RulesModel()
        super().__init__("Rules of the algorithm", self.rules)
        self._turn = turn
        self.delegate = RuleDelegate(self)
        self.setItemDelegate(self.delegate)
        self.setMouseTracking(True)
        self.setAccessibleDescription(
            native_keys(
                "Press Enter to go to the next event that uses the selected rule, or Shift+Enter to go "
                "to the previous one."
            )
        )

    @property
    def rule(self) -> Rule | None:
        """The selected rule, or None."""
        row = self.currentIndex().data(ROW)
        return row if isinstance(row, Rule) else None

    def _part_at(self, at: QPoint) -> str:
        index = self.indexAt(at)
        if not isinstance(index.data(ROW), Rule):
            return ""
        return self.delegate.part_at(self.visualRect(index), self.font(), at)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """If the user clicks an arrow, go to the previous or next event in which a server used the rule."""
        super().mouseReleaseEvent(event)
        part = self._part_at(event.position().toPoint())
        if event.button() is Qt.MouseButton.LeftButton and part in ("last", "next"):
            self._turn(part)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """If the mouse is over an arrow, show a hand as the mouse pointer."""
        part = self._part_at(event.position().toPoint())
        show_clickable(self.viewport(), part in ("last", "next"))
        super().mouseMoveEvent(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Enter, go to the next event in which a server used the selected rule.

        If the user presses Shift+Enter, go to the previous event in which a server used this rule.
        """
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            shift = event.modifiers() & Qt.KeyboardModifier.ShiftModifier
            self._turn("last" if shift else "next")
        else:
            super().keyPressEvent(event)

    @guarded(default=False)
    def viewportEvent(self, event: QEvent) -> bool:
        """If the mouse is over a rule, show what a click does."""
        return show_tooltip(
            self, event, lambda at: _TIPS.get(self._part_at(at.toPoint()), "")
        ) or super().viewportEvent(event)
