"""Outlines a drawn thing while the mouse or the keyboard is on the words that point at it."""

from collections.abc import Callable

from PySide6 import QtGui
from PySide6.QtCore import QEvent, Qt
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.pointer_marks import is_pointer
from raftviz.teaching.lessons.model.pointers import TextPointer, read_pointer
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.primitive_painter import paint_primitives
from raftviz.ui.base.theme.primitives import Figure, Stroke, rounded
from raftviz.ui.stage.logs.marks import OUTLINE
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.pointers.pointed_places import PointedPlace, pointed_places


class PointerOutline(QWidget):
    """A transparent layer above the stage's window. Qt repaints it with the stage, so it follows a message."""

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage.window())
        self._stage = stage
        self._pointer: TextPointer | None = None
        self._kept: list[list[TextPointer]] = []
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hide()
        stage.canvas.renewed.connect(self._follow_stage)

    def _follow_stage(self) -> None:
        self.setGeometry(self.window().rect())
        self.update()

    def point_at(self, link: str) -> None:
        """Outline the target of a link. Any other text removes the outline."""
        is_drawn = is_pointer(link) or link.startswith("server:")
        try:
            self._pointer = read_pointer(link, MAX_SERVERS) if is_drawn else None
        except ScriptError:  # The check of the lesson reports this link.
            self._pointer = None
        self._show()

    def keep(self, groups: list[list[str]]) -> None:
        """Until the next call, outline the first of these groups of links that the stage draws."""
        if groups or self._kept:
            self._kept = [[read_pointer(link, MAX_SERVERS) for link in links] for links in groups]
            self._show()

    def _show(self) -> None:
        self.setVisible(bool(self._pointer or self._kept))
        self.raise_()
        self._follow_stage()

    @property
    def places(self) -> list[PointedPlace]:
        """The outlined places."""
        kept = next(filter(None, map(self._places_of, self._kept)), [])
        return kept + self._places_of([self._pointer] if self._pointer else [])

    def _places_of(self, pointers: list[TextPointer]) -> list[PointedPlace]:
        return [place for pointer in pointers for place in pointed_places(pointer, self._stage)]

    @guarded
    def paintEvent(self, event: QtGui.QPaintEvent) -> None:  # noqa: ARG002
        """Paint the outlines. Their glow tells them from outlines that the picture already has."""
        theme = self._stage.theme
        with QtGui.QPainter(self) as painter:
            painter.setRenderHint(QtGui.QPainter.RenderHint.Antialiasing)
            for box, corner in self.places:
                contour = rounded(box.grown(OUTLINE, OUTLINE), corner + OUTLINE)
                glow = Figure(contour, Stroke(theme.text, 3 * OUTLINE), opacity=0.18)
                line = Figure(contour, Stroke(theme.text, 2.5 * theme.stroke))
                paint_primitives(painter, [glow, line])


class PointingLabel(QLabel):
    """A paragraph that calls ``point_at`` with the link under the mouse, or else with the focused link."""

    def __init__(self, point_at: Callable[[str], None]) -> None:
        super().__init__(wordWrap=True)
        self._point_at = point_at
        self._hovered = self._focused = self._shown = ""
        self._has_mouse = False
        self.linkHovered.connect(self._hover)

    def _hover(self, link: str) -> None:
        self._hovered, self._has_mouse = link, True
        self._show_link()

    def _show_link(self) -> None:
        link = self._hovered if self._has_mouse and self._hovered else self._focused
        if link != self._shown:
            self._shown = link
            self._point_at(link)

    @guarded(default=False)
    def focusNextPrevChild(self, forward: bool) -> bool:  # noqa: FBT001 - defined by Qt
        """Follow Tab from link to link. Qt selects the words of the link, but emits no signal."""
        has_moved = super().focusNextPrevChild(forward)
        self._focused = ""
        if self.window().focusWidget() is self and self.hasSelectedText():
            document = QtGui.QTextDocument()
            document.setHtml(self.text())
            cursor = QtGui.QTextCursor(document)
            cursor.setPosition(self.selectionStart() + 1)
            self._focused, self._has_mouse = cursor.charFormat().anchorHref(), False
        self._show_link()
        return has_moved

    @guarded
    def focusOutEvent(self, event: QtGui.QFocusEvent) -> None:
        super().focusOutEvent(event)
        self._focused = ""
        self._show_link()

    @guarded
    def enterEvent(self, event: QtGui.QEnterEvent) -> None:
        """Qt does not report a link again if the mouse returns directly to it."""
        super().enterEvent(event)
        self._hover(self._hovered)

    @guarded
    def leaveEvent(self, event: QEvent) -> None:
        super().leaveEvent(event)
        self._has_mouse = False
        self._show_link()

    @guarded
    def hideEvent(self, event: QtGui.QHideEvent) -> None:
        super().hideEvent(event)
        self._focused, self._has_mouse = "", False
        self._show_link()
