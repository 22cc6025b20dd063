"""Saves or copies a part of the simulation as an animated GIF, or the stage as a picture."""

import time
from collections.abc import Callable, Generator, Sequence
from math import ceil
from pathlib import Path

from PySide6.QtCore import QDir, QMimeData, QStandardPaths, QUrl, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QDialogButtonBox, QFormLayout, QWidget

from raftviz.core.session.session import Session
from raftviz.core.sim.units import US_PER_MS
from raftviz.system.progress_bar import Work
from raftviz.teaching.lessons.sharing.picture_pages import (
    PICTURE_SUFFIXES,
    PicturePage,
    logs_only,
    shown_page,
)
from raftviz.teaching.lessons.sharing.shared_run import ShareError
from raftviz.ui.base.files.controller import EXPORT_CANCELED
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT, THEMES, Theme
from raftviz.ui.base.widgets.chunked_task import BackgroundSteps
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.share.animation import SIZE, AnimationExport
from raftviz.ui.teaching.share.model import (
    AnimationError,
    duration_ms,
    each_frame_time,
    suggested_range_ms,
)
from raftviz.ui.teaching.share.picture import PictureExport, PicturePainter
from raftviz.ui.teaching.share.time_box import TimeBox

_LATEST_MS = 2**31 - 1
"""The largest number that a field of Qt can contain. Logs can cover a longer time."""

_LOGS_ONLY = "Only the logs, as"

CALCULATING = "Calculating the length of the animation…"


def time_boxes(session: Session, noun: str) -> tuple[SpinBox, SpinBox]:
    """Return fields for the times at which an animation or a page begins and ends."""
    end_ms = min(_LATEST_MS, -(-session.end_of(session.branch) // US_PER_MS))
    start, end = (min(_LATEST_MS, one) for one in suggested_range_ms(session))
    tip, times = f"The time at which the {noun}", session.history.times
    return (
        TimeBox(times, end_ms, int(start), f"{tip} begins."),
        TimeBox(times, end_ms, ceil(end), f"{tip} ends."),
    )


class AnimationDialog(ScrollingDialog):
    """Asks for the start, the end and the theme of an animation, and shows its length.

    The length is calculated in the background, because this takes seconds in a busy cluster.
    """

    animation_wanted = Signal(object, object)
    """Emitted when the user confirms the dialog.

    The arguments are a list with the simulated time of each frame in µs, and the theme.
    """

    def __init__(
        self,
        session: Session,
        theme: Theme,
        parent: QWidget | None = None,
        *,
        copies: bool = False,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        super().__init__("Copy as animation" if copies else "Export animation", parent, width=420)
        self._session = session
        self._times: list[float] = []
        self._is_confirmed = False
        """Whether the user has confirmed the dialog while the length was not known yet."""
        self._background = BackgroundSteps(self, clock, self._show_duration, (AnimationError,))
        self.finished.connect(self._background.stop)
        self.start, self.end = time_boxes(session, "animation")
        for box in (self.start, self.end):
            box.valueChanged.connect(self._calculate)
        self.theme = ComboBox("Theme", [(name, other) for name, other in THEMES.items()], theme)
        form = QFormLayout()
        for label, field in (("From", self.start), ("To", self.end), ("Theme", self.theme)):
            form.addRow(label, field)
        self.duration = text_label(tone="muted")
        self.duration.setMinimumHeight(self.fontMetrics().lineSpacing() * 3)
        self.buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        self._export = self.buttons.addButton(
            "Copy" if copies else "Export…", QDialogButtonBox.ButtonRole.AcceptRole
        )
        self.buttons.accepted.connect(self._accept)
        self.buttons.rejected.connect(self.reject)
        self.fill(form, self.duration, foot=(self.buttons,))
        self._calculate()

    def _calculate(self) -> None:
        def calculating() -> Generator[None, None, None]:
            for time_us in each_frame_time(self._session, self.start.value(), self.end.value()):
                self._times.append(time_us)
                yield

        self._times, self._is_confirmed = [], False
        self.duration.setText(CALCULATING)
        self._export.setEnabled(True)
        self._background.begin_now(calculating())

    def _show_duration(self, error: Exception | None) -> None:
        if error is not None:
            self.duration.setText(as_sentence(str(error)))
        else:
            seconds = duration_ms(self._times) / 1_000
            self.duration.setText(f"The animation is {seconds:.0f} seconds long.")
        self._export.setEnabled(error is None)
        if self._is_confirmed:
            self._accept()

    def _accept(self) -> None:
        self._is_confirmed = self._background.isActive()
        if not self._is_confirmed and self._export.isEnabled():
            self.accept()
            self.animation_wanted.emit(self._times, self.theme.currentData())


def ask_for_animation(context: AppContext, *, copies: bool) -> None:
    """Show the dialog. Then copy the animation, or ask for a file name and save it."""
    context.session.pause()
    session = context.session.session

    def export(times: list[float], theme: Theme) -> None:
        def write(path: Path, then: Callable[[Path], object]) -> None:
            run_export(
                context,
                "animation",
                AnimationExport(session, times, path, theme),
                lambda: then(path),
            )

        if copies:
            write(_copies_folder() / "raftviz.gif", lambda path: _copy_animation(context, path))
        else:
            saved = context.session.show_saved_file
            context.ask_for_new_file(
                "Export animation",
                "Animated GIF (*.gif)",
                "raftviz.gif",
                lambda path: write(path, saved),
            )

    dialog = AnimationDialog(
        session, _theme(context), context.window, copies=copies, clock=context.session.clock
    )
    dialog.animation_wanted.connect(export)
    context.open_dialog(dialog)


def _theme(context: AppContext) -> Theme:
    return THEMES.get(context.preferences.theme, LIGHT)


def _copies_folder() -> Path:
    """Return the folder for the file of a copied animation, which must still exist after raftviz has ended."""
    folder = QStandardPaths.writableLocation(QStandardPaths.StandardLocation.CacheLocation)
    QDir().mkpath(folder)  # if this fails, the export reports the cause
    return Path(folder)


def _copy_animation(context: AppContext, path: Path) -> None:
    # Many programs paste only the first frame of an image, but keep the animation of a file.
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(path))])
    data.setData("image/gif", path.read_bytes())
    QGuiApplication.clipboard().setMimeData(data)
    context.session.show_status("The animation was copied to the clipboard.")


def copy_picture(context: AppContext) -> None:
    """Copy the stage with its sentence. In a comparison, copy both stages side by side."""
    page, painter = shown_page(context.session.session), PicturePainter(_theme(context), SIZE)
    QGuiApplication.clipboard().setImage(painter.image(page, painter.whole(page)))
    context.session.show_status("The picture was copied to the clipboard.")


def ask_for_picture(context: AppContext) -> None:
    """Ask for a file name and a format, and save the stage with its sentence."""
    context.session.pause()
    session = context.session.session
    ask_to_save_pages(context, "Export picture", [shown_page(session)], session.title)


def ask_to_save_pages(
    context: AppContext,
    caption: str,
    pages: Sequence[PicturePage],
    title: str,
    suffixes: Sequence[str] = PICTURE_SUFFIXES,
) -> None:
    """Ask for a file name with one of these suffixes, and save pictures. ``caption`` names the dialog."""
    kinds = {f"{suffix[1:].upper()} (*{suffix})": suffix for suffix in suffixes}
    kinds |= {f"{_LOGS_ONLY} {kind}": suffix for kind, suffix in kinds.items()}

    def save(path: Path) -> None:
        if path.suffix.lower() not in suffixes:
            path = path.with_name(path.name + kinds[dialog.selectedNameFilter()])
            if path.exists():  # The dialog has not asked whether to replace this file.
                context.session.show_status(f"{path} already exists. Choose another name.")
                return
        is_logs_only = dialog.selectedNameFilter().startswith(_LOGS_ONLY)
        chosen = [*map(logs_only, pages)] if is_logs_only else pages
        export = PictureExport(chosen, path, PicturePainter(_theme(context)), title)
        run_export(context, "picture", export, lambda: context.session.show_saved_file(path))

    dialog = context.ask_for_new_file(caption, ";;".join(kinds), f"raftviz{suffixes[0]}", save)
    dialog.filterSelected.connect(lambda kind: dialog.setDefaultSuffix(kinds[kind][1:]))


def run_export(context: AppContext, noun: str, export: Work, done: Callable[[], object]) -> None:
    """Write a page, a picture or an animation, and show the progress."""
    say = context.session.show_status
    context.run_task(
        f"Exporting the {noun} …",
        export.working(),
        done=done,
        failed=lambda error: say(
            f"The {noun} was not saved: {getattr(error, 'strerror', None) or error}."
        ),
        cancelled=lambda: say(EXPORT_CANCELED),
        failures=(OSError, ShareError),
        progress=lambda: export.progress,
    )
