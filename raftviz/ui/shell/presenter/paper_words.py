"""Shows the paper's words during a talk: a box of Figure 2, and the names of RPCs and indexes."""

import attrs
from PySide6.QtCore import QEvent, QObject, QRectF
from PySide6.QtGui import QPainter, QPaintEvent, QTextDocument
from PySide6.QtWidgets import QWidget

from raftviz.teaching.slides.figure_boxes import RUNNING, ShownBox, box_at, hides_figure
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.export.figure_box_painter import BOX_SHARE, box_document, paint_box
from raftviz.ui.teaching.export.stop_painter import PAGE_SIZE
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

AFTER_ANSWER = "{} will appear after the answer."


class FigureBoxView(QWidget):
    """Shows one box, in text that grows with the window."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__()
        self._window = window
        self.box: ShownBox | None = None
        self._laid_out: tuple[object, QTextDocument] | None = None
        self.setAccessibleName("Figure 2")
        self.hide()

    def show_box(self, box: ShownBox | None) -> None:
        """Show a box, or for None hide the view."""
        if box != self.box:
            self.box = box
            self.setAccessibleDescription(f"{box.title}. {box.status}" if box else "")
            self.setVisible(box is not None)
            self.update()

    @property
    def document(self) -> QTextDocument:
        """The text of the box, as it fits this view."""
        assert self.box is not None
        window, area = self._window, QRectF(self.rect())
        key = self.box, area, window.theme
        if self._laid_out is None or self._laid_out[0] != key:
            zoom = max(1.0, min(window.width() / PAGE_SIZE[0], window.height() / PAGE_SIZE[1]))
            self._laid_out = key, box_document(self.box, area, window.theme, zoom)
        return self._laid_out[1]

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        if self.box is None:
            return
        with QPainter(self) as painter:
            paint_box(painter, QRectF(self.rect()), self.document, self._window.theme)


class PaperWords(QObject):
    """Follows the stops. What the teacher turns on stays on from slide to slide, until the talk ends."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window)
        self._window, context = window, window.context
        self._plans, self._controller = context.get(ClassPlans), context.controller
        self._is_pinned = False
        self._dismissed: object = None
        """The slide whose own box the teacher has turned off."""
        self.beside, self.alone = FigureBoxView(window), FigureBoxView(window)
        window.places.add_aside(self.beside)
        self._cover = Overlay(window.stage)
        self._cover.setAutoFillBackground(True)
        column_layout(self._cover, self.alone, margins=0)
        window.installEventFilter(self)
        for signal in (
            self._controller.state_changed,
            self._controller.playback_changed,
            self._controller.explained_moment_changed,
            self._controller.selection_changed,
            context.get(LessonController).changed,
            self._plans.slide_shown,
            self._plans.changed,
        ):
            signal.connect(self._follow)

    @property
    def _planned(self) -> str:
        """The name of the box that the slide asks for, or an empty text."""
        show = self._plans.show
        slide = show.visible_slide if show else None
        if show is None or slide is None or slide is self._dismissed:
            return ""
        return slide.figure_at(show.player.stop or slide.stops[0])

    @property
    def has_figure(self) -> bool:
        """Whether the box is turned on. An open question can still hide it."""
        return self._is_pinned or bool(self._planned)

    @property
    def _is_secret(self) -> bool:
        show = self._plans.show
        return hides_figure(self._controller.session.moment) or bool(show and show.hides_answer)

    def toggle_figure(self) -> None:
        """Show or hide the box that's running."""
        show, was_on = self._plans.show, self.has_figure
        self._is_pinned = not was_on
        self._dismissed = show.visible_slide if show and was_on else None
        self._follow()
        if self._is_pinned and self._is_secret:
            self._controller.show_status(AFTER_ANSWER.format("Figure 2"))

    def toggle_names(self) -> None:
        """Show or hide the names of the RPCs and the indexes."""
        controller = self._controller
        controller.has_paper_words = not controller.has_paper_words
        controller.refresh()
        self._window.context.update_actions()
        if controller.has_paper_words and (missing := self._missing_words()):
            controller.show_status(missing)

    def _missing_words(self) -> str:
        """Say which of the paper's words this picture can't show, or return an empty text."""
        stage, secrecy = self._window.stage, self._controller.session.moment.secrecy
        if not stage.isVisible():
            return "This picture can't show the RPCs' names or the indexes."
        if not secrecy.names_commit_indexes:
            names = "indexes" if secrecy.shows("rpc_names") else "names and indexes"
            return AFTER_ANSWER.format(f"The {names}")
        sheet = stage.diagram.sheet if stage.diagram and stage.shows_diagram else None
        return "This diagram has no room for commitIndex." if sheet and sheet.is_narrow else ""

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() == QEvent.Type.Resize:
            self._follow()
        return False

    @guarded
    def _follow(self, *_: object) -> None:
        show, controller = self._plans.show, self._controller
        slide = show.visible_slide if show else None
        if show and show.is_opening:
            return
        if not self._plans.is_presenting:
            self._is_pinned, self._dismissed = False, None
            if controller.has_paper_words:
                self.toggle_names()
        is_alone = slide is not None and slide.shows_only_figure
        self.alone.show_box(ShownBox.whole(self._planned) if is_alone else None)
        (self._cover.cover if is_alone else self._cover.hide)()
        has_room = self._plans.is_presenting and (show is None or show.shows_cluster)
        is_shown = self.has_figure and has_room and not self._is_secret
        self.beside.setFixedWidth(round(BOX_SHARE * self._window.width()))
        was_shown = self.beside.box is not None
        self.beside.show_box(self._running_box() if is_shown else None)
        if is_shown != was_shown:
            self._window.context.arrangement.room_changed.emit()
        if self._window.context.actions["figure-box"].isChecked() != self.has_figure:
            self._window.context.update_actions()

    def _running_box(self) -> ShownBox:
        """Return the box of this moment. Playback is too fast to read, so it keeps the box and drops the marks."""
        controller, before = self._controller, self.beside.box
        is_playing = controller.session.playback.playing
        if is_playing and before:
            return attrs.evolve(
                before, status="Lines are marked at each pause.", lines={}, deciding=""
            )
        selected = controller.selected_server or 0
        name = self._planned or RUNNING
        return box_at(controller.session.moment, controller.caption, name, selected)
