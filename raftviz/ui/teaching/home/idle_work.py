"""Prepares the suggested lesson and calculates the pictures, in short slices while the home page is shown."""

from collections.abc import Generator, Iterator
from contextlib import suppress
from functools import partial
from importlib import import_module
from time import perf_counter
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QRectF
from PySide6.QtGui import QPainter

from raftviz.ui.base.widgets.chunked_task import BackgroundSteps
from raftviz.ui.teaching.home.overview import Overview
from raftviz.ui.teaching.home.page import HomePage
from raftviz.ui.teaching.home.tiles import Miniature

if TYPE_CHECKING:
    from raftviz.ui.stage.ring.picture import ClusterPicture

# Each slow import is a slice of its own.
# ruff: noqa: PLC0415

_SLICE_S, _PAUSE_MS = 0.008, 4

_LESSON_MODULES = (
    "raftviz.teaching.lessons.parsing.parser",
    "raftviz.teaching.lessons.running.runner",
    "raftviz.teaching.lessons.catalog",
    "raftviz.ui.teaching.lessons.panel",
)
"""The modules that opening a lesson imports, in the order in which they need each other."""


class IdleWork(QObject):
    """Gives each ``Miniature`` of the page its picture. Each picture is calculated only once."""

    def __init__(self, page: HomePage) -> None:
        super().__init__(page)
        self._page = page
        self._pictures: dict[str | int, ClusterPicture] = {}
        self._steps: Iterator[None] = iter(())
        self._background = BackgroundSteps(self, perf_counter, slice_s=_SLICE_S, pause_ms=_PAUSE_MS)

    def start(self) -> None:
        """Show the known pictures on the current sheet, and begin to calculate the others."""
        self._steps = self._working(self._show_known())
        self._background.begin(self._while_visible())

    def finish(self) -> None:
        """Do the remaining work at once, for example for a screenshot."""
        for _ in self._steps:
            pass

    def _while_visible(self) -> Generator[None, None, None]:
        with suppress(StopIteration):
            while self._page.isVisible():
                yield next(self._steps)

    def _working(self, missing: list[str | int]) -> Iterator[None]:
        for module in _LESSON_MODULES:
            import_module(module)
            yield
        if isinstance(sheet := self._page.sheet, Overview):
            _read_lesson(sheet.suggestion.name)
            yield
        from raftviz.ui.teaching.home.miniatures import calculating

        for source in dict.fromkeys(missing):
            self._pictures[source] = yield from calculating(source)
            self._show_known()

    def _show_known(self) -> list[str | int]:
        """Show the pictures that are calculated, and return the sources of the others."""
        missing = []
        for miniature in self._page.sheet.findChildren(Miniature):
            if miniature.source not in self._pictures:
                missing.append(miniature.source)
            elif miniature.drawing is None:
                miniature.drawing = partial(self._paint, self._pictures[miniature.source])
                miniature.update()
        return missing

    def _paint(self, picture: "ClusterPicture", painter: QPainter, area: QRectF) -> None:
        from raftviz.ui.teaching.home.miniatures import paint_miniature

        paint_miniature(painter, area, picture, self._page.theme)


def _read_lesson(name: str) -> None:
    """Let the parser keep a lesson. Tests are left out, because generating them takes long."""
    from raftviz.teaching.lessons.catalog import find_lesson, read_file
    from raftviz.teaching.lessons.final_test.numbers import number_of_test
    from raftviz.teaching.lessons.source import LessonNotFoundError

    if not number_of_test(name):
        with suppress(LessonNotFoundError):  # Opening the lesson reports the error.
            read_file(find_lesson(name))
