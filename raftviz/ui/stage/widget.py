"""The widget that shows the ring of servers and their logs side by side."""

from collections.abc import Iterable

from PySide6.QtCore import QRectF, QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.properties.properties import Violation
from raftviz.core.session.selection import Picked, PickedEntry, server_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy import UNNAMED_VIOLATION
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.ring.widget import ClusterCanvas


def violation_labels(violations: Iterable[Violation], *, named: bool) -> dict[int, str]:
    """Return a label for each server that violates a property, with its name if ``named`` is true."""
    return {
        server: one.property.title if named else UNNAMED_VIOLATION
        for one in violations
        for server in one.servers
    }


class Stage(QWidget):
    """Shows the servers, the messages and the logs of one branch at one time."""

    def __init__(self) -> None:
        super().__init__()
        self._text_scale = 1.0
        self.canvas, self.logs = ClusterCanvas(), LogsView()
        for part in (self.canvas, self.logs):
            part.setParent(self)
        self.canvas.planner.move_bar_to(self)
        self.canvas.planner.changed.connect(self._place_parts)
        self.canvas.pointed.connect(self.logs.set_pointed)
        self.logs.pointed.connect(self.canvas.set_pointed)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self.setMinimumSize(320, 200)

    def sizeHint(self) -> QSize:
        """Return a size that suits a cluster of five servers."""
        return QSize(940, 520)

    def show_moment(self, moment: Moment) -> None:
        """Show the cluster at this moment. If only the time has changed, this is fast."""
        self.canvas.show_picture(moment, moment.time_us)
        self.logs.show_moment(moment)

    def set_violations(self, violations: Iterable[Violation], *, named: bool = True) -> None:
        """Mark the servers that violate a property of Raft, with its name if ``named`` is true."""
        self.canvas.set_broken(violation_labels(violations, named=named))

    def set_selected(self, selected: Picked | None) -> None:
        """Mark an object as selected, in the ring and in the logs."""
        self.canvas.set_selected(selected)
        index = selected.index if isinstance(selected, PickedEntry) else 0
        self.logs.set_selected(server_of(selected) or 0, index)

    def set_highlighted(self, highlighted: frozenset[Picked], by: str = "") -> None:
        """Highlight objects. See ``ClusterCanvas.set_highlighted``."""
        self.canvas.set_highlighted(highlighted, by)
        self.logs.set_highlighted(highlighted, by)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self.canvas.set_theme(theme)
        self.logs.set_theme(theme)

    def set_reduced_motion(self, *, reduced: bool) -> None:
        """Set whether messages, timers and entries move in steps instead of smoothly."""
        self.canvas.set_reduced_motion(reduced=reduced)
        self.logs.set_reduced_motion(reduced=reduced)

    def set_text_scale(self, scale: float) -> None:
        """Set the text size, as a factor of the normal size. The logs use the widget's font."""
        self._text_scale = scale
        self.canvas.set_text_scale(scale)
        self._place_parts()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Divide the new size between the ring and the logs."""
        self._place_parts()
        super().resizeEvent(event)

    def _place_parts(self) -> None:
        areas = stage_layout((self.width(), self.height()), self._text_scale)
        # The ring itself leaves room for the bar with which the user plans a partition.
        self.canvas.planner.place_bar()
        logs = areas.logs._replace(h=areas.logs.h - self.canvas.planner.bar_height)
        for part, box in ((self.canvas, areas.ring), (self.logs, logs)):
            part.setGeometry(QRectF(box.x, box.y, box.w, box.h).toRect())
