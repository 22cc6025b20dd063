"""Builds the window behind the home page, while the page's cluster already plays and reacts."""

from collections.abc import Callable
from functools import partial
from importlib import import_module

from PySide6.QtCore import QEvent, QObject, SignalInstance
from PySide6.QtWidgets import QApplication

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.home.page import HomePage

MODULES = tuple(
    f"raftviz.ui.{module}"
    for module in (
        "base.session.app_context",
        "base.files.controller",
        "base.files.session_opener",
        "stage.timeline.widget",
        "stage.ring.commands",
        "panels.compare.controller",
        "teaching.lessons.control.controller",
        "teaching.slides.plans",
        "teaching.homework.controller",
        "home.controller",
        "shell.panel_table",
        "shell.view_commands",
        "shell.command_table",
        "shell.view_updater",
        "stage.caption.widget",
        "panels.history.panel",
        "panels.selection.panel",
    )
)
"""Modules that divide the imports of the window into short steps."""


class DeferredBuild(QObject):
    """Calls ``build`` after the imports, or as soon as a click or a key needs the whole window."""

    def __init__(self, page: HomePage, build: Callable[[], object]) -> None:
        super().__init__()
        self._page, self._build, self._is_built = page, build, False

    def run(self) -> None:
        """Return when the window is built. Handle the user's input in the meantime."""
        page, wanted = self._page, self._page.wanted
        signals = wanted.command, wanted.lesson, wanted.file, wanted.sheet, wanted.tools
        relays = [signal.connect(partial(self._repeat, signal)) for signal in signals]
        for widget in (page, page.window()):
            widget.installEventFilter(self)
        for module in MODULES:
            QApplication.processEvents()
            import_module(module)
        QApplication.processEvents()
        for widget in (page, page.window()):
            widget.removeEventFilter(self)
        for relay in relays:
            QObject.disconnect(relay)
        self._finish()

    def _finish(self) -> None:
        if not self._is_built:
            self._is_built = True
            self._build()

    def _repeat(self, signal: SignalInstance, *arguments: object) -> None:
        """Emit a signal again for the controller, which did not exist at the click."""
        if not self._is_built:
            self._finish()
            signal.emit(*arguments)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() in (QEvent.Type.ShortcutOverride, QEvent.Type.Close):
            self._finish()
        return False
