"""Prepares panels while the user does nothing, so that the window does not freeze when they open."""

from collections.abc import Callable, Iterator
from importlib import import_module

from PySide6.QtCore import QObject, QTimer

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.controller import SessionController

_PAUSE_MS = 50
"""The time between two steps of the preparation, in which the window can respond."""

_LESSON_MODULES = (
    "raftviz.teaching.lessons.parsing.parser",
    "raftviz.teaching.lessons.running.runner",
    "raftviz.teaching.lessons.library.catalog",
    "raftviz.ui.teaching.lessons.column.panel",
    "raftviz.ui.teaching.home.lesson_sheets",
)
"""The modules that opening a lesson imports."""

_MODULES = (
    "raftviz.ui.panels.why.page",
    "numpy",
    "pyqtgraph",
    "raftviz.ui.panels.plots.panel",
    "raftviz.ui.tools.experiments.panel",
    "raftviz.ui.tools.experiments.study_page",
    "raftviz.ui.tools.futures.panel",
)
"""The modules whose import takes long, in the order in which they need each other."""


class PanelPreparation(QObject):
    """Imports the modules of panels and reads the lessons, in short steps, while nothing is played."""

    def __init__(
        self, controller: SessionController, is_home_playing: Callable[[], bool] = bool
    ) -> None:
        super().__init__(controller)
        self._controller = controller
        self._steps = _steps(is_home_playing)
        self._timer = QTimer(self)
        self._timer.timeout.connect(self._work)
        self._timer.start(_PAUSE_MS)

    @guarded
    def _work(self) -> None:
        if not self._controller.session.playback.playing and next(self._steps, None) is None:
            self._timer.stop()


def _steps(is_home_playing: Callable[[], bool]) -> Iterator[str]:
    """Perform one step of the preparation for each item. The item names the step."""
    for module in (*_LESSON_MODULES, *_MODULES):
        while module in _MODULES and is_home_playing():  # These imports would stop its motions.
            yield "waiting"
        import_module(module)
        yield module
    from raftviz.teaching.lessons.library.catalog import (  # noqa: PLC0415 - imported above, in a step of its own
        lessons_in,
        read_listed_file,
        shipped_folder,
    )

    for path in lessons_in(shipped_folder()):
        read_listed_file(path)
        yield path.name
