"""Saves pages, pictures and animations to files that the user names, or copies them to the clipboard."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Protocol

from PySide6.QtCore import QDir, QMimeData, QRect, QStandardPaths, QUrl
from PySide6.QtGui import QGuiApplication

from raftviz.files.scenario_files import file_name_for
from raftviz.system.progress_bar import Work
from raftviz.teaching.lessons.sharing.picture_pages import shown_page
from raftviz.teaching.lessons.sharing.run_choices import omission_text
from raftviz.teaching.lessons.sharing.shared_run import SharedRun, ShareError
from raftviz.ui.base.files.controller import EXPORT_CANCELED, DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT, THEMES, Theme
from raftviz.ui.teaching.export.animation import SIZE, AnimationExport
from raftviz.ui.teaching.export.picture import (
    PagesExport,
    PictureContents,
    PictureExport,
    PicturePainter,
)

_PICTURE_KINDS = ("PNG (*.png)", "SVG (*.svg)", "PDF (*.pdf)")
ALL_PAGES = "PDF with all pages (*.pdf)"


class PaintingExport(Work, Protocol):
    """An export that paints texts. If a font is missing, ``font_warning`` names it afterwards."""

    font_warning: str


def chosen_theme(context: AppContext) -> Theme:
    """Return the theme that exports have at first."""
    return THEMES.get(context.preferences.theme, LIGHT)


def save_animation(context: AppContext, times: list[float], theme: Theme) -> None:
    """Ask for a file name, and save an animation. ``times`` has the time of each frame in µs."""
    session = context.controller.session

    def save(path: Path) -> None:
        export = AnimationExport(session, times, path, theme)
        save_painted(context, "animation", export, path)

    context.ask_for_new_file("Save animation", "Animated GIF (*.gif)", "raftviz.gif", save)


def copy_animation(context: AppContext, times: list[float], theme: Theme) -> None:
    """Copy an animation as a file. Many programs paste only the first frame of an image."""
    path = _copies_folder() / "raftviz.gif"

    def copy() -> None:
        data = QMimeData()
        data.setUrls([QUrl.fromLocalFile(str(path))])
        data.setData("image/gif", path.read_bytes())
        QGuiApplication.clipboard().setMimeData(data)
        message = f"Copied the animation to the clipboard. {export.font_warning}"
        context.controller.show_status(message.rstrip())

    export = AnimationExport(context.controller.session, times, path, theme)
    run_export(context, "animation", export, copy)


def _copies_folder() -> Path:
    """Return the folder for the file of a copied animation, which must still exist after raftviz has ended."""
    folder = QStandardPaths.writableLocation(QStandardPaths.StandardLocation.CacheLocation)
    QDir().mkpath(folder)  # if this fails, the export reports the cause
    return Path(folder)


def copy_picture(
    context: AppContext, page: PictureContents, painter: PicturePainter, area: QRect
) -> None:
    """Copy an area of a picture."""
    QGuiApplication.clipboard().setImage(painter.image(page, area))
    advice = painter.font_warning(page) or "You can paste it into a slide now."
    context.controller.show_status(f"Copied the picture. {advice}")


def copy_stage(context: AppContext) -> None:
    """Copy the stage with its sentence. A comparison has both stages side by side."""
    page = shown_page(context.controller.session)
    painter = PicturePainter(chosen_theme(context), SIZE)
    copy_picture(context, page, painter, painter.whole(page))


def ask_to_save_picture(
    context: AppContext,
    page: PictureContents,
    title: str,
    painter: PicturePainter,
    all_pages: Sequence[Callable[[], PictureContents]] = (),
) -> None:
    """Ask for a file name, and save a picture. If it is one of several pages, offer to save all."""

    def save(path: Path) -> None:
        save_painted(context, "picture", PictureExport(page, path, painter, title), path)

    def save_all(path: Path) -> None:
        if path.suffix.lower() == ".pdf":
            save_painted(context, "diagram", PagesExport(all_pages, path, painter, title), path)
        else:
            save(path)

    kinds = dict.fromkeys(_PICTURE_KINDS, save)
    if len(all_pages) > 1:
        kinds[ALL_PAGES] = save_all
    context.ask_for_file_and_kind("Save picture", kinds, "raftviz.png")


def save_page(context: AppContext, title: str, runs: Sequence[SharedRun]) -> None:
    """Ask for a file name, and save a page. If the page lacks choices, say so first."""
    from raftviz.ui.teaching.export.page import PageExport  # noqa: PLC0415 - pictures do not need it

    def save(path: Path) -> None:
        export, show = PageExport(title, runs, path), context.controller.show_saved_file
        notices = {stretch.history.export_notice for run in runs for stretch in run.stretches}
        run_export(context, "page", export, lambda: show(path, "".join(notices)))

    def ask() -> None:
        name = f"{file_name_for(title)}.html"
        context.ask_for_new_file("Save page", "Web page (*.html)", name, save)

    if omission := omission_text(runs):
        answers = ("save-page", "Save page…", ask), ("cancel", "Cancel", nothing)
        context.get(DocumentController).ask(
            "Save the page with some choices left out?", omission, *answers
        )
    else:
        ask()


def save_painted(context: AppContext, noun: str, export: PaintingExport, path: Path) -> None:
    """Run an export. Then show the name of the saved file, and a warning if a font is missing."""
    show = context.controller.show_saved_file
    notice = context.controller.session.history.export_notice
    run_export(context, noun, export, lambda: show(path, export.font_warning or notice))


def run_export(context: AppContext, noun: str, export: Work, done: Callable[[], object]) -> None:
    """Write a page, a picture or an animation, and show the progress."""
    say = context.controller.show_status
    context.run_task(
        f"Exporting the {noun}…",
        export.working(),
        done=done,
        failed=lambda error: say(
            f"Couldn't save the {noun}: {getattr(error, 'strerror', None) or error}."
        ),
        cancelled=lambda: say(EXPORT_CANCELED),
        failures=(OSError, ShareError),
        progress=lambda: export.progress,
    )
