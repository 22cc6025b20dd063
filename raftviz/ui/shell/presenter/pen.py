"""The pen of a presentation: dragging on empty space draws in front of the window."""

from PySide6.QtCore import QEvent, QObject, QPointF, Qt
from PySide6.QtGui import QColor, QMouseEvent, QPainter, QPainterPath, QPaintEvent, QPen
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractSlider,
    QApplication,
    QComboBox,
    QGraphicsView,
    QSplitterHandle,
    QWidget,
)

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.number_input import is_text_field
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.base.widgets.time_chart import TimeChart
from raftviz.ui.panels.cluster_settings.slider import ScaleSlider
from raftviz.ui.shell.presenter.overlays import BlankScreen
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.playback.time_slider import TimeSlider
from raftviz.ui.stage.ring.widget import ClusterCanvas
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

_INK = "#e6007e"
"""Stands out on white and on black. Red would mean harm, and blue a selection."""

_LINES_PER_HEIGHT = 170

_CONTROLS = (
    QAbstractButton, QAbstractItemView, QAbstractSlider, QComboBox, QGraphicsView, QSplitterHandle,
    ScaleSlider, TimeChart, TimeSlider,
)  # fmt: skip
"""The widgets in which a drag has a meaning everywhere."""

_PRESSES = (QEvent.Type.MouseButtonPress, QEvent.Type.MouseButtonDblClick)


class Pen(Overlay):
    """Gets the window's mouse events before any widget does, and shows the ``strokes``.

    A press on empty space is held back until it turns out to be a click, so drawing selects nothing.
    """

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self._window, context = window, window.context
        self._plans, self._lessons = context.get(ClassPlans), context.get(LessonController)
        self._controller = controller = context.controller
        self.strokes: list[QPainterPath] = []
        self._inked_place: object = None
        self._press: QMouseEvent | None = None
        self._stroke: QPainterPath | None = None
        """The stroke that follows the mouse."""
        self._is_clicking = False
        self.is_held = False
        """Whether a drag also draws on servers, messages and entries."""
        window.windowHandle().installEventFilter(self)
        for signal in (
            controller.state_changed,
            controller.time_advanced,
            controller.playback_changed,
            self._lessons.changed,
            self._plans.slide_shown,
            self._plans.changed,
        ):
            signal.connect(self._follow)

    @property
    def _place(self) -> object:
        """Identifies what the class sees. A whole playback counts as one place."""
        session, show, run = self._controller.session, self._plans.show, self._lessons.run
        return (
            self._plans.is_presenting,
            session,
            session.playback.playing or session.cursor,
            run and run.state.place,
            show and (show.number, show.player.stop, show.picture, show.is_at_end),
        )

    def toggle_held(self) -> None:
        """Pick the pen up, or put it down and erase the ink."""
        self.is_held = not self.is_held
        if self.is_held:
            self._window.setCursor(Qt.CursorShape.CrossCursor)
            mode = Mode("Put the pen down", lambda: self.is_held, self.toggle_held)
            self._window.context.modes.enter(mode, has_hint=True)
        else:
            self._window.unsetCursor()
            self._erase()
        self._window.context.update_actions()

    def _follow(self) -> None:
        if self.is_held and not self._plans.is_presenting:
            self.toggle_held()
        if self.strokes and self._place != self._inked_place:
            self._erase()

    def _erase(self) -> None:
        self.strokes.clear()
        self.hide()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if watched is self._window:
            if event.type() == QEvent.Type.Resize:  # The picture moves away from the ink.
                self._erase()
            return False
        if not isinstance(event, QMouseEvent) or self._is_clicking:
            return False
        if event.type() in _PRESSES:
            return self._hold(event)
        if (press := self._press) is None:
            return False
        if event.buttons() & Qt.MouseButton.LeftButton:
            self._draw(press.position(), event.position())
            return True
        self._press = None
        if self._stroke is None and event.type() == QEvent.Type.MouseButtonRelease:
            self._is_clicking = True
            QApplication.sendEvent(watched, press)
            self._is_clicking = False
        return self._stroke is not None

    def _hold(self, event: QMouseEvent) -> bool:
        """Keep a press from the widgets if a stroke can begin there."""
        at, left = event.position(), Qt.MouseButton.LeftButton
        self._press = self._stroke = None
        if self._plans.is_presenting and event.buttons() == left and self._is_empty_at(at):
            self._press = QMouseEvent(
                event.type(), at, event.globalPosition(), left, left, event.modifiers()
            )
        return self._press is not None

    def _is_empty_at(self, at: QPointF) -> bool:
        """Return whether a drag from a point of the window would move nothing."""
        widget: QWidget | None = self._window.childAt(at.toPoint())
        if QApplication.activePopupWidget() or isinstance(widget, BlankScreen):
            return False
        while widget is not None:
            if self.is_held and isinstance(widget, ClusterCanvas | LogsView):
                return True
            if isinstance(widget, ClusterCanvas):
                return not widget.pointer.takes_drag(widget.mapFrom(self._window, at))
            if isinstance(widget, LogsView):
                return not widget.moves.takes_drag(widget.viewport().mapFrom(self._window, at))
            if isinstance(widget, _CONTROLS) or is_text_field(widget):
                return False
            widget = widget.parentWidget()
        return True

    def _draw(self, start: QPointF, at: QPointF) -> None:
        if self._stroke is None:
            if (at - start).manhattanLength() < QApplication.startDragDistance():
                return
            if not self.strokes:
                mode = Mode("Erase the ink", self.isVisible, self._erase)
                self._window.context.modes.enter(mode, has_hint=True)
            self._stroke, self._inked_place = QPainterPath(start), self._place
            self.strokes.append(self._stroke)
            self.cover()
        self._stroke.lineTo(at)
        self.update()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        width = self.height() / _LINES_PER_HEIGHT
        pen = QPen(QColor(_INK), width, c=Qt.PenCapStyle.RoundCap, j=Qt.PenJoinStyle.RoundJoin)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for stroke in self.strokes:
                painter.strokePath(stroke, pen)
