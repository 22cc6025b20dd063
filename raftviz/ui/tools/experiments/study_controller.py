"""Runs a study again whenever one of its sliders moves."""

import time
from collections.abc import Generator

from PySide6.QtCore import QObject, Signal

from raftviz.tools.experiments.studies import Positions, SliderStudy
from raftviz.tools.experiments.sweep import StudyResult, run_study, running_study
from raftviz.ui.base.widgets.chunked_task import BackgroundTask


class StudyController(QObject):
    """The positions of a study's sliders, and the run that belongs to them.

    The run is simulated in short steps, and another move abandons it. Until it ends, ``result`` is the previous run.
    """

    moved = Signal()
    """Emitted as soon as ``positions`` changes."""
    changed = Signal()
    """Emitted when ``result`` or ``kept`` changes."""

    def __init__(
        self, study: SliderStudy, positions: Positions | None = None, parent: QObject | None = None
    ) -> None:
        super().__init__(parent)
        self.study = study
        self.positions = study.start if positions is None else positions
        self.result = run_study(study, self.positions)
        self.kept: StudyResult | None = None
        """The run that the user has kept for comparison."""
        self._steps = BackgroundTask(self, time.monotonic, lambda _: self.changed.emit())

    def move(self, slider: int, position: int) -> None:
        """Move one slider, but not beyond its ends."""
        position = min(max(position, 0), len(self.study.sliders[slider].values) - 1)
        self.set_positions((*self.positions[:slider], position, *self.positions[slider + 1 :]))

    def set_positions(self, positions: Positions) -> None:
        """Move all sliders, and return before the study runs."""
        if positions != self.positions:
            self.positions = positions
            self._steps.begin(self._running())
            self.moved.emit()

    def _running(self) -> Generator[None, None, None]:
        self.result = yield from running_study(self.study, self.positions)

    def finish(self) -> None:
        """If the run of the current positions has not ended yet, simulate it now."""
        self._steps.stop()
        if self.result.positions != self.positions:
            self.result = run_study(self.study, self.positions)
            self.changed.emit()

    def keep(self) -> None:
        """Keep the shown run for comparison, instead of the run that was kept before."""
        self.kept = self.result
        self.changed.emit()

    def remove_kept(self) -> None:
        """End the comparison."""
        self.kept = None
        self.changed.emit()
