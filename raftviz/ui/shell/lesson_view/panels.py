"""Opens and closes the panels of the lesson view, and gives them their sizes."""

from functools import cache, partial

from PySide6.QtCore import QByteArray, QObject, Qt, QTimer
from PySide6.QtWidgets import QBoxLayout, QMainWindow, QSpacerItem

from raftviz.teaching.lessons.model import Lesson
from raftviz.ui.base.widgets.dock import SEPARATOR, Dock
from raftviz.ui.shell.docks import (
    AREA,
    BESIDE_TIMELINE,
    placeholder,
    resize_docks,
    restore_state,
    save_state,
    settle,
)
from raftviz.ui.shell.lesson_view import sizes
from raftviz.ui.shell.panel_table import PANELS
from raftviz.ui.shell.window_parts import WindowParts

_ACROSS, _DOWN = Qt.Orientation.Horizontal, Qt.Orientation.Vertical


@cache
def _state(below_stage: frozenset[str]) -> QByteArray:
    """Return a layout in which only the stage and the lesson are open."""
    model = QMainWindow()
    cluster, lesson = placeholder(model, "cluster"), placeholder(model, "lessons")
    model.addDockWidget(AREA, cluster, _ACROSS)
    model.addDockWidget(AREA, lesson, _ACROSS)
    others = [*(row.id for row in PANELS if row.id != "lessons"), BESIDE_TIMELINE]
    for above in (cluster, lesson):
        ids = [id_ for id_ in others if (id_ in below_stage) == (above is cluster)]
        first, *rest = (placeholder(model, id_) for id_ in ids)
        model.splitDockWidget(above, first, _DOWN)
        for dock in rest:
            model.tabifyDockWidget(first, dock)
        for dock in (first, *rest):
            dock.hide()
    return save_state(model)


class LessonPanels(QObject):
    """Shows the panels that a step names or that the student opens, and hides all others."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window)
        self._window = window
        self._docks = {id_: dock for id_, dock in window.docks.items() if id_ != "lessons"}
        self._room = 0.0
        self._below_stage = frozenset[str]()
        self._is_active, self._has_cluster = False, True
        self._named: set[str] = set()
        self._gap = QSpacerItem(0, 0)
        """Takes the reserved room in steps without a panel."""
        card = window.cluster_dock.card.layout()
        assert isinstance(card, QBoxLayout)
        card.insertSpacerItem(1, self._gap)
        for id_, dock in self._docks.items():
            dock.toggleViewAction().toggled.connect(partial(self._follow_student, id_))

    def arrange(self, lesson: Lesson) -> None:
        """Close all panels except the lesson, and give them their places for this lesson."""
        self.leave()
        self._room = sizes.reserved_room(lesson)
        self._below_stage = sizes.panels_below_stage(lesson)
        restore_state(self._window, _state(self._below_stage))
        self._is_active, self._has_cluster = True, lesson.has_cluster
        self._window.cluster_dock.setVisible(lesson.has_cluster)

    def leave(self) -> None:
        """Stop arranging the panels, because the window gets another layout."""
        if self._is_active:
            for dock in self._docks.values():
                if dock.titleBarWidget() is None:
                    dock.show_handle(shown=False)
        self._is_active, self._named = False, set()
        self._window.docks["lessons"].widget().setContentsMargins(0, 0, 0, 0)
        self._set_gap(0)
        self._place_buttons(None)

    def close_all(self) -> None:
        """Close the panels of the previous step, including those that the student has opened."""
        self._named = set()
        for dock in self._docks.values():
            dock.hide()

    def show(self, named: set[str]) -> None:
        """Show the panels with these ids, instead of those that the step has named before."""
        named = named & self._docks.keys()
        before, self._named = self._named, named
        for panel in before - named:
            self._docks[panel].hide()
        for panel in named:
            self._docks[panel].show()
        self.fit()

    def _follow_student(self, panel: str, is_open: bool) -> None:  # noqa: FBT001 - a slot
        """If the student opens a panel, let it replace the panel at its place, with a button that closes it."""
        if not self._is_active:
            return
        if is_open:
            dock = self._docks[panel]
            dock.show_handle(shown=dock.isFloating() or panel not in self._named)
        QTimer.singleShot(0, self, partial(self._make_room, panel))

    def _make_room(self, panel: str) -> None:
        if not self._is_active:
            return
        mates = self._docked(below_stage=panel in self._below_stage)
        opened = [
            id_ for id_ in mates if id_ not in self._named and not self._docks[id_].isHidden()
        ]
        wanted = [panel] if panel in opened else opened or self._named
        for id_ in mates:
            self._docks[id_].setVisible(id_ in wanted)
        self.fit()

    def fit(self, width: int = 0) -> None:
        """Set the heights of the open panels. The text gets this width, or else keeps its width."""
        window, lesson = self._window, self._window.docks["lessons"]
        if width and not self._has_cluster:
            side = (window.width() - width) // 2
            lesson.widget().setContentsMargins(side, 0, side, 0)
        width = (width or lesson.width()) if self._has_cluster else window.width()
        below_stage, below_text = self._open(below_stage=True), self._open(below_stage=False)
        room = round((self._room or sizes.FOR_CHART) * window.height())
        keeps_room = 0 < self._room < sizes.FOR_CHART
        self._set_gap(room + SEPARATOR if keeps_room and not below_stage else 0)
        self._place_buttons(below_text[0] if below_text else None)
        settle()
        resize_docks(window, [lesson], [width], _ACROSS)
        is_named = any(self._docks[panel] in below_text for panel in self._named)
        share = sizes.BELOW_TEXT if is_named else sizes.OPENED_BELOW_TEXT
        for above, docks, height in (
            (window.cluster_dock, below_stage, room),
            (lesson, below_text, round(share * window.height())),
        ):
            if docks:
                total = max(dock.geometry().bottom() for dock in (above, *docks)) + 1 - above.y()
                resize_docks(window, [above, docks[0]], [total - height - SEPARATOR, height], _DOWN)
        settle()

    def _docked(self, *, below_stage: bool) -> dict[str, Dock]:
        """Return the panels that share a place. A floating panel takes no room in the window."""
        return {
            id_: dock
            for id_, dock in self._docks.items()
            if (id_ in self._below_stage) == below_stage and not dock.isFloating()
        }

    def _open(self, *, below_stage: bool) -> list[Dock]:
        here = self._docked(below_stage=below_stage).values()
        return [dock for dock in here if not dock.isHidden()]

    def _place_buttons(self, dock: Dock | None) -> None:
        """Keep the buttons of the step in the corner of the window, also if a panel is below the text."""
        if (panel := self._window.panels["lessons"].view) is not None:
            panel.place_buttons(dock.card if dock else None)

    def _set_gap(self, height: int) -> None:
        self._gap.changeSize(0, height)
        if layout := self._window.cluster_dock.card.layout():
            layout.invalidate()
