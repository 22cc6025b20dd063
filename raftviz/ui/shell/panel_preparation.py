"""Prepares panels while the user does nothing, so that the window does not freeze when they open."""

from collections.abc import Callable, Iterable, Iterator
from importlib import import_module
from inspect import getmembers

from PySide6.QtCore import QObject, QTimer
from PySide6.QtWidgets import QApplication

from raftviz.system.garbage_collection import promote_new_objects
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.controller import SessionController

_PAUSE_MS = 50
"""The time between two steps of the preparation, in which the window can respond."""

_LESSON_MODULES = (
    "ui.stage.ring.course_search",
    "core.scenario.condition_parser",
    "teaching.lessons.markup.markdown",
    "teaching.lessons.model.blocks",
    "teaching.lessons.model.need_words",
    "teaching.lessons.model.lesson",
    "ui.stage.diagram.layout.pages",
    "ui.stage.diagram_panel",
    "teaching.lessons.parsing.case_parser",
    "teaching.lessons.parsing.parser",
    "teaching.lessons.running.assumptions",
    "teaching.lessons.running.runner",
    "teaching.lessons.library.catalog",
    "ui.stories.player",
    "files.page_file",
    "teaching.slides.slide_text",
    "ui.teaching.lessons.column.step_widgets",
    "ui.teaching.lessons.column.step_page",
    "ui.teaching.lessons.column.panel",
    "teaching.lessons.progress.carried_places",
    "ui.teaching.lessons.window.view",
    "ui.teaching.lessons.window.sizes",
)
"""The modules that a lesson needs. They come first, because most users begin with one."""

_MODULES = (
    "ui.home.lesson_sheets",
    "tools.search.verdict.judge",
    "ui.panels.rules.searches",
    "ui.panels.rules.panel",
    "ui.teaching.export.animation",
    "ui.teaching.export.stop_painter",
    "ui.teaching.slides.slide_show",
    "ui.teaching.slides.slide_list",
    "ui.shell.presenter.projected_bar",
    "ui.shell.presenter.slide_layout",
    "ui.shell.presenter.picture_cover",
    "ui.shell.presenter.demo_bar",
    "ui.shell.presenter.pen",
    "ui.tools.experiments.study_page",
    "core.analysis.ignored_text",
    "core.analysis.position_text",
    "ui.panels.selection.answers",
    "ui.panels.why.page",
    "ui.tools.futures.panel",
    "ui.teaching.write_raft.outcome_card",
    "ui.teaching.write_raft.panel",
)
"""The modules of raftviz that other first clicks need, in steps that each take about one frame.

None of them may import pyqtgraph, because its import cannot be divided and would freeze the window.
"""


class PanelPreparation(QObject):
    """Imports the modules of panels and reads the lessons, in short steps, unless a run plays or a dialog is open."""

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
        is_busy = self._controller.session.playback.playing or QApplication.activeModalWidget()
        if not is_busy and next(self._steps, None) is None:
            self._timer.stop()


def _steps(is_home_playing: Callable[[], bool]) -> Iterator[str]:
    """Perform one step of the preparation for each item. The item names the step."""
    yield from _importing(_LESSON_MODULES)
    from raftviz.teaching.lessons.library import catalog  # noqa: PLC0415 - imported above, in a step of its own

    first, *others = catalog.lessons_in(catalog.shipped_folder())
    yield catalog.read_listed_file(first).name
    yield from _importing(_MODULES)
    # PySide creates each class at its first use, and the import of pyqtgraph uses all of them.
    for module in ("QtCore", "QtGui", "QtWidgets"):
        getmembers(import_module(f"PySide6.{module}"))
        yield module
    for path in others:
        while is_home_playing():  # Reading more than the first lesson would disturb its motions.
            yield "waiting"
        yield catalog.read_listed_file(path).name


def _importing(modules: Iterable[str]) -> Iterator[str]:
    for module in modules:
        promote_new_objects()  # Checking all objects of the start would freeze the window.
        import_module(f"raftviz.{module}")
        yield module
