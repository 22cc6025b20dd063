"""The base class of the ring's widget, which paints the cluster diagram and handles no input."""

from functools import partial

from msgspec.structs import replace
from PySide6 import QtGui
from PySide6.QtCore import QPointF, Qt, Signal
from PySide6.QtWidgets import QWidget

from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedMessage,
    PickedServer,
)
from raftviz.core.sim.history import Branch, Moment
from raftviz.raft.addresses import Address
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import set_description
from raftviz.ui.base.qt.reader_focus import say_selected
from raftviz.ui.base.session.picture_input import PictureInput
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.motion.player import MotionPlayer
from raftviz.ui.stage.ring.frames import RingPictures
from raftviz.ui.stage.ring.motions import ring_motions
from raftviz.ui.stage.ring.painter import Painter
from raftviz.ui.stage.ring.partition_planner import PartitionPlanner
from raftviz.ui.stage.ring.picture import ClusterPicture, Marks
from raftviz.ui.stage.ring.screen_reader_text import summary


class RingDisplay(QWidget):
    """Shows the frames of the stage as a cluster diagram, with the objects that are marked."""

    acted = Signal(object)
    """Emitted with the ``Action`` that the user chose in the diagram."""
    renewed = Signal()
    """Emitted when the diagram has changed."""

    def __init__(self) -> None:
        super().__init__()
        self._moment: Moment | None = None
        self._frame: StageFrame | None = None
        self._pictures = RingPictures()
        self.motions = MotionPlayer[ClusterPicture]()
        self._marks = Marks()
        self._theme = LIGHT
        self._highlights: dict[str, frozenset[Picked]] = {}
        self._reduced_motion = False
        self._text_scale = 1.0
        self._picture: ClusterPicture | None = None
        self._painter: Painter | None = None
        self._described: object = None
        self.answers = PictureInput(self, (PickedServer, PickedMessage), self._show_answers)
        self.planner = PartitionPlanner(self)
        self.planner.changed.connect(self._renew)
        self.planner.accepted.connect(self.acted)
        self.setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)

    def show_frame(self, frame: StageFrame) -> None:
        """Show a frame of the stage."""
        moment = frame.state.moment
        before, self._frame, self._moment = self._frame, frame, moment
        if before is None or before.state is not frame.state:
            self.planner.show_moment(moment)
        self._renew()
        is_covered = self.window().isVisible() and not self.isVisible()
        if frame.is_still and not is_covered:  # Otherwise, the next painting does this.
            self._describe()

    def _describe(self) -> None:
        frame, picture = self._frame, self.picture
        if frame is None or picture is None:
            return
        basis = frame.state, frame.subject, picture.plan
        if basis != self._described:
            self._described = basis
            words = summary(picture, frame.state.servers, frame.state.moment.naming)
            set_description(self, words)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme, self._painter = theme, None
        self.update()

    def set_selected(self, selected: Picked | Address | None) -> None:
        """Mark an object as selected. To select a server or a client, you can also pass its address."""
        if isinstance(selected, int):
            selected = PickedServer(selected) if selected > 0 else PickedClient(selected)
        self._mark(selected=selected)
        say_selected(self, selected)

    def set_watched(self, watched: frozenset[Picked]) -> None:
        """If these are two servers, show the fields of a request between them, as if they were highlighted."""
        self._mark(watched=watched)

    def set_highlighted(self, highlighted: frozenset[Picked], by: str = "") -> None:
        """Highlight objects in the diagram. ``by`` identifies the feature that highlights them.

        This call replaces earlier highlights of the same feature, but not those of other features.
        """
        self._highlights[by] = highlighted
        self._mark(highlighted=frozenset[Picked]().union(*self._highlights.values()))

    def set_hovered(self, hovered: Picked | None) -> None:
        """Show that the object under the mouse pointer can be touched."""
        self._mark(hovered=hovered)

    def set_stuck(self, clients: frozenset[Address]) -> None:
        """Leave room for a button in these clients."""
        self._mark(stuck=clients)

    def set_dragged(self, dragged: Picked | None, x: float = 0.0, y: float = 0.0) -> None:
        """Show a server or a message at a point instead of at its place."""
        self._mark(dragged=dragged, pointer=(x, y))

    def _show_answers(self) -> None:
        marks, pointed = (*self.answers.marks.items(),), self.answers.pointed
        self._marks = replace(self._marks, answers=marks, hovered=pointed)
        self._renew()

    @property
    def only_answers(self) -> bool:
        """Whether a question is open on the diagram, so that the user can neither select nor drag."""
        is_deciding = self._moment is not None and self._moment.secrecy.hides_cluster
        return is_deciding or self.answers.question is not None

    def _mark(self, **changes: object) -> None:
        if (marks := replace(self._marks, **changes)) != self._marks:
            self._marks = marks
            self._renew()

    @property
    def _selected(self) -> Picked | None:
        return self._marks.selected

    @property
    def _time_us(self) -> float:
        return self._frame.time_us if self._frame else 0.0

    def set_reduced_motion(self, *, reduced: bool) -> None:
        """Set whether messages and timers move in steps instead of smoothly."""
        self._reduced_motion = reduced
        self._renew()

    def set_text_scale(self, scale: float) -> None:
        """Set the text size of the labels, as a factor of the normal size."""
        self._text_scale = scale
        self._renew()

    def _renew(self) -> None:
        self._picture = None
        self.update()
        self.renewed.emit()

    @property
    def moment(self) -> Moment | None:
        """The displayed moment, or None."""
        return self._moment

    @property
    def branch(self) -> Branch | None:
        """The displayed branch, or None."""
        return self._moment.branch if self._moment is not None else None

    @property
    def diagram_size(self) -> tuple[int, int]:
        """The width and the height of the diagram."""
        return self.width(), self.height() - self.planner.bar_height

    @property
    def picture(self) -> ClusterPicture | None:
        """The displayed diagram, or None before the first call of ``show_frame``."""
        if self._picture is None and self._frame is not None:
            self._picture = self._pictures.picture(
                self._frame,
                self.diagram_size,
                self._text_scale,
                self._marks,
                reduced_motion=self._reduced_motion,
            )
            self._describe()
        return self._picture

    def picked_at(self, where: QPointF) -> Picked | None:
        """Return the object at a point of the widget, or None."""
        picture, has_links = self.picture, not self.only_answers  # No link answers a question.
        return picture.at(where.x(), where.y(), has_links=has_links) if picture else None

    def _paint_picture(self, p: QtGui.QPainter) -> None:
        picture = self.picture
        if picture is None or self.planner.bar_height:
            p.fillRect(self.rect(), self._theme.surface)
        if picture is not None:
            # If the widget is painted into an image, this is not the pixel ratio of the screen.
            painter = self._painter_for(p.deviceTransform().m11())
            plan = partial(ring_motions, QtTypeface(painter.family))
            painter.paint(p, picture, self.motions.cast(picture, picture.plan.servers, plan))

    def _painter_for(self, ratio: float) -> Painter:
        """Return a painter for the current theme and font, and for a device pixel ratio."""
        family = self.font().family()
        kept = self._painter
        if kept is None or kept.family != family or kept.ratio != ratio:
            kept = self._painter = Painter(self._theme, family, ratio)
        return kept

    @guarded
    def resizeEvent(self, event: QtGui.QResizeEvent) -> None:
        """Adapt the diagram to the new size of the widget."""
        self.planner.place_bar()
        self._renew()
        super().resizeEvent(event)
