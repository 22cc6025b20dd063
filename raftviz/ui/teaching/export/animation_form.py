"""The options for exporting a part of the run as an animated GIF."""

from collections.abc import Callable, Generator
from pathlib import Path

import numpy as np
from PySide6.QtCore import QTimer
from PySide6.QtGui import QHideEvent, QImage

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.export import saving
from raftviz.ui.teaching.export.animation import AnimationExport
from raftviz.ui.teaching.export.export_form import ExportForm
from raftviz.ui.teaching.export.gif_encoder import Pixels
from raftviz.ui.teaching.export.model import FRAME_MS, AnimationError, duration_ms, each_frame_time
from raftviz.ui.teaching.export.time_box import time_boxes

CALCULATING = "Calculating the animation's length…"

_Export = Callable[[AppContext, list[float], Theme], None]


class AnimationForm(ExportForm):
    """Asks for the start, the end and the theme of an animation, and plays it once.

    The length is calculated in the background, because this takes seconds in a busy cluster.
    """

    can_copy = True

    def __init__(self, context: AppContext) -> None:
        super().__init__(
            context, "Turn part of the run into an animated GIF for a slide or a chat."
        )
        self._times: list[float] = []
        self._wanted: _Export | None = None
        """The export that the user has asked for while the length was not known yet."""
        self._frames: Generator[Pixels, None, None] | None = None
        self._background = BackgroundTask(
            self, context.controller.clock, self._show_duration, (AnimationError,)
        )
        self._player = QTimer(self, singleShot=True, interval=FRAME_MS)
        self._player.timeout.connect(self._show_frame)
        self.start, self.end = time_boxes(self.session, "animation")
        for label, box in (("From", self.start), ("To", self.end)):
            self.rows.addRow(label, box)
            box.valueChanged.connect(self.preview)
        self.theme = self.add_themes()

    def preview(self) -> None:
        """Calculate the frames, and then play them."""

        def calculating() -> Generator[None, None, None]:
            for time_us in each_frame_time(self.session, self.start.value(), self.end.value()):
                self._times.append(time_us)
                yield

        self._stop()
        self._times, self._wanted = [], None
        self.note.setText(CALCULATING)
        self.possible.emit(True)  # noqa: FBT003 - a signal
        self._background.begin_now(calculating())

    def _show_duration(self, error: Exception | None) -> None:
        self.possible.emit(error is None)
        if error is not None:
            self.note.setText(as_sentence(str(error)))
        elif self._wanted is not None:
            self._export(self._wanted)
        else:
            seconds = duration_ms(self._times) / 1_000
            self.note.setText(f"The animation is {seconds:.0f} seconds long.")
            theme = self.theme.currentData()
            self._frames = AnimationExport(self.session, self._times, Path(), theme).frames()
            self._show_frame()

    def _show_frame(self) -> None:
        pixels = next(self._frames, None) if self._frames else None
        if pixels is not None:
            height, width = pixels.shape
            opaque = (pixels | np.uint32(0xFF000000)).tobytes()
            self.previewed.emit(QImage(opaque, width, height, QImage.Format.Format_RGB32).copy())
            if not self.context.preferences.reduced_motion:
                self._player.start()

    def _stop(self) -> None:
        self._background.stop()
        self._player.stop()
        if self._frames is not None:
            self._frames.close()

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:
        """Stop working when the user chooses another kind, or closes the dialog."""
        if not event.spontaneous():
            self._stop()

    def save(self) -> None:
        """Ask for a file name, and save the animation."""
        self._export(saving.save_animation)

    def copy(self) -> None:
        """Copy the animation."""
        self._export(saving.copy_animation)

    def _export(self, export: _Export) -> None:
        if self._background.isActive():
            self._wanted = export
        else:
            self.confirmed.emit()
            export(self.context, self._times, self.theme.currentData())
