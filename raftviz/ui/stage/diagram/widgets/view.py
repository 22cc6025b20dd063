"""Shows one diagram, or two above each other, and explains the selected mark or arrow below them."""

from collections.abc import Callable, Sequence
from functools import partial
from math import ceil

import attrs
from PySide6.QtCore import QEvent, QPointF, Qt, Signal
from PySide6.QtGui import (
    QColor,
    QContextMenuEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QRegion,
    QWheelEvent,
)
from PySide6.QtWidgets import QScrollBar, QWidget

from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.key_events import original_key
from raftviz.ui.base.qt.menu_keys import keep_from_shortcuts
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_focus import say_selected
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, rounded
from raftviz.ui.base.theme.sizes import CARD_CORNER_PX
from raftviz.ui.base.theme.text_wrap import wrapped_lines
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.painted_area import set_scroll_range
from raftviz.ui.stage.diagram.drawing.end_glyphs import KEY_WIDTH
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.drawing.words import explained_event, item_name, item_reason
from raftviz.ui.stage.diagram.events.answer_draft import draft_of
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.frame import FOOT_HEIGHT, least_height
from raftviz.ui.stage.diagram.layout.hits import (
    DiagramTarget,
    flight_of,
    section_at,
    target_at,
    targets_of,
)
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX, DiagramSizes
from raftviz.ui.stage.diagram.widgets.export_buttons import ExportButtons

CLICK_HINT = "Click an arrow or a mark to see why it happened."
KEY_HINT = "Press Up or Down to step through the events."
NO_EVENTS = "There's nothing to draw yet. Continue the run, or make a server time out."
TOO_NARROW = "Make this area wider to see the diagram."

# These lengths are multiples of the text size.
_LINE_HEIGHT, _LONG_REASON = 1.25, 95

WIDER = 1.5, 3
"""A sheet that scrolls sideways is wider than its widget by one of these factors."""

_Key = Qt.Key
_STEPS: dict[int, int] = {_Key.Key_Down: 1, _Key.Key_Right: 1, _Key.Key_Up: -1, _Key.Key_Left: -1}
_ENTER = _Key.Key_Return, _Key.Key_Enter
_ENDS: dict[int, int] = {_Key.Key_Home: 0, _Key.Key_End: -1}


class DiagramView(QWidget):
    """Lays its diagrams out when they are first needed in a size.

    ``font_px`` is the size of their text. The default size follows the user's text size.
    """

    _names_rules = True
    """Whether the footnote names the changed rules. It must if no badge in the window does."""

    section_pointed = Signal(int)
    """Emitted with the number of the sentence in whose column the pointer or the selection is, or with 0."""

    event_chosen = Signal(int)
    """Emitted with the event of the mark or arrow on which the user has clicked or pressed Enter."""

    message_chosen = Signal("qlonglong")  # type: ignore[arg-type]  # ids can exceed 32 bits
    """Emitted after ``event_chosen`` with the id of a flight, for its arrow, its branch or its sign."""

    def __init__(self, theme: Theme, font_px: int = FONT_PX) -> None:
        super().__init__()
        self._theme, self.font_px = theme, font_px
        self.empty_text = NO_EVENTS
        """What the user can do if the diagram has no events."""
        self.row_margin = 0
        """The width that the row for the reason leaves free at its right end."""
        self.uses_enter = False
        """Whether Enter chooses the selection, as it does in an answer. Otherwise it continues a lesson."""
        self.has_buttons = True
        """Whether the export buttons are shown. The context menu always offers the export."""
        self.page_scopes: Sequence[Callable[[], Sequence[DiagramScope]]] = ()
        """If the diagram has pages, a function for each page that returns its scopes."""
        self._buttons: ExportButtons | None = None
        self.earlier_sections = 0
        """The number of sentences on earlier pages of a story."""
        self._scopes: list[DiagramScope] = []
        self._read_drafts: list[DiagramDraft] = []
        self._present: Moment | None = None
        self._only: int | None = None
        self._sheet: DiagramSheet | None = None
        self._laid_out_for: object = None
        self._selected_key: object = None
        self._marked_section = self._pointed_section = 0
        self._bar = QScrollBar(Qt.Orientation.Vertical, self)
        self._side_bar = QScrollBar(Qt.Orientation.Horizontal, self)
        self._side_bar.setMaximum(0)
        for bar in (self._bar, self._side_bar):
            bar.hide()
            bar.valueChanged.connect(self._scrolled)
        self.setMouseTracking(True)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # A click takes the focus only if it selects.
        self.setAccessibleName("Message diagram")
        self.setAccessibleDescription(KEY_HINT)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of a theme."""
        self._theme = theme
        self.update()

    def show_scopes(self, scopes: Sequence[DiagramScope], present: Moment | None = None) -> None:
        """Show the diagrams of one or two scopes. If only ``present`` changes, the diagram grows and nothing moves."""
        self._present = present
        if [*scopes] != self._scopes:
            self._scopes, self._read_drafts, self._sheet = [*scopes], [], None
            self._bar.hide()
            self.select(None)
        self.update()

    def show_only(self, side: int | None) -> None:
        """Show only one of two diagrams, or both for None."""
        if side != self._only:
            self._only, self._sheet = side, None
            self.select(None)

    def mark_section(self, number: int) -> None:
        """Tint the column of the sentence with this number, or none for 0."""
        self._marked_section = number
        self.update()

    # Export

    @property
    def present(self) -> Moment | None:
        """The moment up to which a growing diagram is drawn."""
        return self._present

    @property
    def can_export(self) -> bool:
        """Whether the user sees events in this diagram."""
        return self.isVisible() and any(
            not target.now.secrecy.hides_cluster for target in self.targets
        )

    @property
    def export_priority(self) -> tuple[bool, bool, int]:
        """If several diagrams are visible, the commands take the one with the highest value."""
        is_clicked = self._buttons is not None and self._buttons.is_clicked
        return is_clicked, self.hasFocus(), self.width() * self.height()

    @property
    def page_sheets(self) -> list[Callable[[], DiagramSheet]]:
        """A function for each page that lays it out in the present size."""
        room = self.width(), self._row_top, self._sizes

        def sheet_of(scopes_of: Callable[[], Sequence[DiagramScope]]) -> DiagramSheet:
            return lay_out([*map(draft_of, scopes_of())], *room, only=self._only)

        return [partial(sheet_of, scopes_of) for scopes_of in self.page_scopes]

    def _place_buttons(self) -> int:
        """Show the buttons unless the reason or a lane needs their room. Return the width that they take."""
        if (buttons := self._buttons) is None:
            return 0
        buttons.adjustSize()
        left = self.width() - self.row_margin - buttons.width()
        buttons.move(left, self.height() - buttons.height())
        font = self._sizes.font
        lines = self._row_lines(left - font) if self.selected else []
        has_room = len(lines) * _LINE_HEIGHT * font <= self.height() - self._reason_top
        below = self._bar.maximum() - self._bar.value()
        if not self.selected and self._row_top + below - font > buttons.y():
            has_room = self.underMouse()  # They cover the end of a lane.
        is_on_slide = self.font_px != FONT_PX
        buttons.setVisible(self.has_buttons and has_room and not is_on_slide and self.can_export)
        return buttons.width() if buttons.isVisible() else 0

    # Layout

    @property
    def sheet(self) -> DiagramSheet | None:
        """The diagrams in the widget's present size, or None if it has none."""
        if self._needs_layout:
            self._lay_out()
        return self._sheet

    def fits(self) -> bool:
        """Return whether the diagrams are whole without scrolling. This tries no cut or wider sheet."""
        if self._needs_layout:
            if self._is_too_low:
                return False
            sheet = lay_out(self._drafts, *self.room, self._only, may_cut=False)
            if not sheet.is_whole or round(_lanes_end(sheet) - self._row_top) > 0:
                return False
            self._show_sheet(sheet, self.width())
        return bool(self._sheet and self._sheet.is_whole and not self.scrolls)

    @property
    def _needs_layout(self) -> bool:
        room = self.width(), self.height(), self._sizes
        return bool(self._scopes) and (self._sheet is None or room != self._laid_out_for)

    @property
    def _drafts(self) -> list[DiagramDraft]:
        self._read_drafts = self._read_drafts or [*map(draft_of, self._scopes)]
        return self._read_drafts

    @property
    def scrolls(self) -> bool:
        """Whether the diagrams and the row for the reason are larger than the widget."""
        return self.sheet is not None and self._bar.maximum() + self._side_bar.maximum() > 0

    @property
    def room(self) -> tuple[float, float, DiagramSizes]:
        """The width and the height that the diagrams have, and their least sizes."""
        return self.width(), self._row_top, self._sizes

    @property
    def _sizes(self) -> DiagramSizes:
        font = round(FONT_PX * word_scale()) if self.font_px == FONT_PX else self.font_px
        return DiagramSizes(QtTypeface(self.font().family()), font)

    @property
    def _row_top(self) -> float:
        """Where the row for the reason begins. Its room is always reserved, so a selection moves nothing."""
        font = self._sizes.font
        lines = min(max(ceil(_LONG_REASON * font / max(1, self.width())), 2), 4)
        return self.height() - lines * _LINE_HEIGHT * font

    @property
    def _reason_top(self) -> float:
        """Where the reason is drawn. It follows a low diagram directly."""
        sheet = self.sheet
        if self._pinned_width:
            return self._row_top  # The scroll bar lies between them.
        return min(sheet.height, self._row_top) if sheet and sheet.panels else 0

    def _lay_out(self) -> None:
        width, height, bar_width = self.width(), self._row_top, self._bar.sizeHint().width()
        sheet = None if self._is_too_low else self._sheet_in(width, height, bar_width)
        if sheet is None or round(_lanes_end(sheet) - height) > 0:
            width -= bar_width
            sheet = self._sheet_in(width, height, bar_width)
        self._show_sheet(sheet, width)

    def _show_sheet(self, sheet: DiagramSheet, width: int) -> None:
        """Take a sheet, and set the scroll bars for the ``width`` that is visible of it."""
        sizes, height, bar_width = self._sizes, self._row_top, self._bar.sizeHint().width()
        self._sheet, self._laid_out_for = sheet, (self.width(), self.height(), sizes)
        excess = round(_lanes_end(sheet) - height)
        self._bar.setGeometry(self.width() - bar_width, 0, bar_width, int(height))
        set_scroll_range(self._bar, height, sizes.font, max(0, excess))
        self._bar.setVisible(excess > 0)
        excess, bar = round(sheet.width - width), self._side_bar
        bar.setGeometry(0, int(height - bar_width), width, bar.sizeHint().height())
        set_scroll_range(bar, width, sizes.font, excess)
        bar.setVisible(excess > 0)

    @property
    def _is_too_low(self) -> bool:
        """Whether the lanes are sure to need the scroll bar, so that the full width isn't worth a try."""
        if self._only is not None or self._scopes[0].cited:
            return False
        least = least_height(self._scopes, WIDER[-1] * self.width(), self._sizes)
        return round(least - FOOT_HEIGHT * self._sizes.font - self._row_top) > 0

    def _sheet_in(self, width: int, height: float, bar_width: int) -> DiagramSheet:
        """Return the sheet for this size, or a wider sheet that scrolls sideways.

        A comparison or a *Why?* answer gets a wider sheet, so that its fork or first cause is not
        cut off.
        """
        scope = self._scopes[0]
        needs_start = (scope.other.end and scope.story.stops) or scope.cited
        whole = self._whole_sheet(width, height, bar_width) if needs_start else None
        return whole or lay_out(self._drafts, width, height, self._sizes, self._only)

    def _whole_sheet(
        self, width: int, height: float, bar_width: int, least_width: float = 0
    ) -> DiagramSheet | None:
        """Return the narrowest sheet that has all events, or None if they need too much room."""
        plain = attrs.evolve(self._sizes, most_growth=1)
        wider = ((factor * width, height - bar_width, plain) for factor in WIDER)
        rooms = (it for it in ((width, height, self._sizes), *wider) if it[0] >= least_width)
        sheets = (lay_out(self._drafts, *room, self._only, may_cut=False) for room in rooms)
        return next((sheet for sheet in sheets if sheet.is_whole), None)

    @property
    def _offset(self) -> QPointF:
        """The point of the sheet that is in the upper left corner."""
        return QPointF(self._side_bar.value(), self._bar.value())

    def _scrolled(self) -> None:
        self.update()

    # Selection

    @property
    def targets(self) -> list[DiagramTarget]:
        """The visible marks and arrows, in the order of the keyboard."""
        return targets_of(sheet, self._present) if (sheet := self.sheet) else []

    @property
    def selected(self) -> DiagramTarget | None:
        """The selected mark or arrow, while it is visible."""
        targets = self.targets if self._selected_key else ()
        return next((target for target in targets if target.key == self._selected_key), None)

    def select(self, target: DiagramTarget | None) -> None:
        """Select a mark or an arrow and scroll to it, or clear the selection."""
        self._selected_key = target.key if target else None
        self._point_at(target.section if target else 0)
        self.update()
        if target:
            self._scroll_to(target.box.grown(0, 4))
            say_selected(self, target.key)

    def _scroll_to(self, box: Box) -> None:
        least = ceil(box.y + box.h - self._row_top)
        self._bar.setValue(min(max(self._bar.value(), least), int(box.y)))
        least = ceil(box.x + box.w - self.width() + self._pinned_width)
        self._side_bar.setValue(min(max(self._side_bar.value(), least), int(box.x)))

    @property
    def _pinned_width(self) -> int:
        """The width of the logs of two branches, which stay in view while their lanes scroll."""
        sheet, hidden = self._sheet, self._side_bar.maximum()
        if not (sheet and hidden and sheet.panels and sheet.panels[0].shared):
            return 0
        return ceil(self.width() + hidden - sheet.logs_left)

    def _choose(self, target: DiagramTarget | None) -> None:
        if target and not target.is_gap and (sheet := self.sheet):
            flight = flight_of(target, sheet)
            if (number := explained_event(target.item, target.now)) >= 0:
                self.event_chosen.emit(number)
            if flight is not None:
                self.message_chosen.emit(flight)

    def _point_at(self, section: int) -> None:
        if not section and (selected := self.selected):
            section = selected.section
        if section != self._pointed_section:
            self._pointed_section = section
            self.section_pointed.emit(section and section + self.earlier_sections)
            self.update()

    @property
    def row_text(self) -> str:
        """The text below the diagrams: the reason for the selection, or what the user can do."""
        if target := self.selected:
            return item_reason(target.item, target.scope, target.now)
        sheet = self.sheet
        if sheet and not sheet.panels:
            return "" if sheet.chain else TOO_NARROW
        if not sheet or not any(panel.places.xs for panel in sheet.panels):
            return TOO_NARROW if sheet and sheet.is_cut else self.empty_text
        if self._bar.maximum():
            return ""  # A mere hint would cover a lane.
        if self.underMouse():
            return CLICK_HINT
        return KEY_HINT if self.hasFocus() else ""

    def accessible_things(self) -> list[Thing]:
        """Describe the marks and arrows. The selected one has its reason, as on the screen."""
        things, panel = [], None
        for target in self.targets:
            words, is_selected = (
                item_name(target.item, target.now),
                target.key == self._selected_key,
            )
            if target.panel != panel and target.scope.heading.title:
                words = f"{target.scope.heading.title}. {target.scope.heading.text} {words}"
            if is_selected:
                words += f"\n{self.row_text}"
            panel, box = target.panel, target.box.moved(-self._offset.x(), -self._offset.y())
            things.append(
                Thing(target.key, words, box, partial(self.select, target), selected=is_selected)
            )
        return things

    # Input

    def _target_at(self, at: QPointF) -> DiagramTarget | None:
        if at.y() > self._row_top and self.selected:
            return self.selected
        if self._pinned_width and at.x() > self.width() - self._pinned_width:
            return None
        return target_at(self.targets, at.x() + self._offset.x(), at.y() + self._offset.y())

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        target = None
        if event.button() == Qt.MouseButton.LeftButton:
            target = self._target_at(event.position())
            if target and self.focusPolicy() != Qt.FocusPolicy.NoFocus:
                self.setFocus(Qt.FocusReason.MouseFocusReason)
            position = self._bar.value()
            self.select(target)
            self._bar.setValue(position)  # The target stays under the pointer.
            if event.position().y() <= self._row_top:
                self._choose(target)
        event.setAccepted(target is not None)

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if self._buttons and self.can_export:
            self._buttons.menu.popup(event.globalPos())

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        at, sheet = event.position(), self.sheet
        if self._target_at(at):
            self.setCursor(Qt.CursorShape.PointingHandCursor)
        else:
            self.unsetCursor()
        self._point_at(
            section_at(sheet, at.x() + self._offset.x(), at.y() + self._offset.y()) if sheet else 0
        )
        event.ignore()

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        event.ignore()
        if self.scrolls:
            is_vertical = self._bar.maximum() and not event.angleDelta().x()
            (self._bar if is_vertical else self._side_bar).event(event)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Show and self._buttons is None:
            self._buttons = ExportButtons(self)  # Only now is the widget in its window.
        if event.type() in (QEvent.Type.Enter, QEvent.Type.Leave):
            self._point_at(0)
            self.update()
        if isinstance(event, QKeyEvent) and self._uses_key(event) and keep_from_shortcuts(event):
            return True
        return super().event(event)

    def _uses_key(self, event: QKeyEvent) -> bool:
        """Qt also moves the focus here if another widget disappears, so most keys need a selection."""
        key, modifiers = original_key(event)
        if modifiers:
            return False
        if key in (_Key.Key_Down, _Key.Key_Up):
            return bool(self.targets)
        if key in _ENTER:
            return bool((selected := self.selected) and (self.uses_enter or selected.scope.cited))
        return key in (*_STEPS, *_ENDS, _Key.Key_Escape) and self.selected is not None

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not self._uses_key(event):
            super().keyPressEvent(event)
            return
        key, targets = original_key(event)[0], self.targets
        if key == _Key.Key_Escape:
            self.select(None)
        elif key in _ENTER:
            self._choose(self.selected)
        elif key in _ENDS:
            self.select(targets[_ENDS[key]])
        elif selected := self.selected:
            index = [target.key for target in targets].index(selected.key) + _STEPS[key]
            self.select(targets[min(max(index, 0), len(targets) - 1)])
        else:
            self.select(targets[0 if key == _Key.Key_Down else -1])

    # Painting

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        sheet, selected = self.sheet, self.selected
        margin = self.row_margin + self._place_buttons()
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(self._theme.surface))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            if sheet:
                item = selected.item if selected else None
                section = self._pointed_section or max(
                    0, self._marked_section - self.earlier_sections
                )
                painter.translate(-self._offset)
                (*drawing,) = sheet_drawing(
                    sheet, self._theme, self._present, item, section, names_rules=self._names_rules
                )
                paint_primitives(painter, drawing)
                painter.translate(self._offset)
                if self._pinned_width:
                    self._paint_pinned(painter, sheet, drawing)
            paint_primitives(painter, self._row_drawing(margin))
            uses_keys = self.window().testAttribute(Qt.WidgetAttribute.WA_KeyboardFocusChange)
            if uses_keys and self.hasFocus() and not selected:
                frame = rounded(Box(1, 1, self.width() - 2, self.height() - 2), CARD_CORNER_PX)
                paint_primitives(painter, [Figure(frame, Stroke(self._theme.accent, 2))])

    def _paint_pinned(self, painter: QPainter, sheet: DiagramSheet, drawing: Drawing) -> None:
        """Paint the logs and the legend at the right edge, where they stay during scrolling."""
        font, left, region = sheet.sizes.font, sheet.logs_left, QRegion()
        logs = (it.frame.area.grown(0, 0.4 * font)._replace(x=left) for it in sheet.panels)
        key = Box(sheet.width - KEY_WIDTH * font, _lanes_end(sheet), sheet.width, 2 * font)
        for box in (*logs, key, sheet.gray_key._replace(w=sheet.width)):
            region += QRegion(*map(int, box))
        painter.save()
        painter.translate(-self._side_bar.maximum(), -self._bar.value())
        painter.setClipRegion(region)
        painter.fillRect(
            0, 0, ceil(2 * sheet.width), ceil(sheet.height), QColor(self._theme.surface)
        )
        paint_primitives(painter, drawing)
        painter.restore()

    def _row_lines(self, width: float) -> list[str]:
        sizes = self._sizes
        return wrapped_lines(self.row_text, width, partial(sizes.typeface.width, size=sizes.font))

    def _row_drawing(self, margin: int) -> Drawing:
        if not self.row_text and margin == self.row_margin:  # The buttons need the row, too.
            return
        sheet, theme, typeface, font = (
            self.sheet,
            self._theme,
            self._sizes.typeface,
            self._sizes.font,
        )
        top = self._reason_top
        line = Box(font / 2, top, self.width() - font - margin, _LINE_HEIGHT * font)
        lines = self._row_lines(line.w)
        most = max(1, int((self.height() - top) / line.h))
        if len(lines) > most:
            lines[most - 1 :] = [" ".join(lines[most - 1 :])]
        if self.selected:
            fill, ink = theme.accent_soft, theme.text
        else:
            fill, ink = theme.surface, theme.muted
        row = Box(
            0, top, self.width() - margin, min((len(lines) + 0.4) * line.h, self.height() - top)
        )
        if sheet and sheet.panels and sheet.height > top:
            # No part of a lane may appear below the row, and no part of the key above it.
            end = min(top, _lanes_end(sheet) - self._offset.y())
            yield Figure(
                rounded(Box(0, end, self.width(), self.height() - end), 0), fill=theme.surface
            )
        yield Figure(rounded(row, 0.4 * font), fill=fill)
        for number, words in enumerate(lines):
            box = line.moved(0, row.h / 2 + (number - len(lines) / 2) * line.h)
            yield typeface.in_box(words, box, font, ink, align=-1)


def _lanes_end(sheet: DiagramSheet) -> float:
    """Return the height of a sheet without its key, which gives way to the reason if the room is scarce."""
    return sheet.height - FOOT_HEIGHT * sheet.sizes.font
