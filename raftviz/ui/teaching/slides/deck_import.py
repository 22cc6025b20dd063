"""Adds a slide for each page of a teacher's PDF files, and for each picture."""

from collections.abc import Callable, Generator, Sequence
from pathlib import Path

from PySide6.QtWidgets import QFileDialog

from raftviz.files.document_kind import SLIDE_ENDINGS
from raftviz.teaching.slides.class_plan import MAX_SLIDES, Slide
from raftviz.teaching.slides.needed_files import place_in
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_pictures import page_titles, picture_link
from raftviz.ui.base.activities import (
    Activities,
    Activity,
    Occupation,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.teaching.slides.plans import ClassPlans


def ask_for_decks(context: AppContext) -> None:
    """Ask for PDF files or pictures, and add them to the open class plan, or to a new one."""
    kinds = f"PDF files and pictures ({' '.join(f'*{ending}' for ending in SLIDE_ENDINGS)})"
    folder = context.get(DocumentController).folder
    dialog = QFileDialog(context.window, "Add a PDF or pictures", folder, kinds)
    dialog.setFileMode(QFileDialog.FileMode.ExistingFiles)
    dialog.filesSelected.connect(lambda names: add_decks(context, names))
    context.open_dialog(dialog)


def _copy_beside_plan(path: Path, folder: Callable[[], Path]) -> str:
    try:
        return place_in(folder(), path)
    except OSError as error:
        raise SlideError(
            f"couldn't copy “{path.name}” to the plan's folder ({error.strerror or error}). Save the plan in a "
            "different folder"
        ) from error


def add_decks(context: AppContext, names: Sequence[str]) -> None:
    """Add the pages of these files after the selected slide, or begin a plan. After an error, add nothing."""
    plans, slides = context.get(ClassPlans), list[Slide]()
    titles: dict[Path, list[str]] = {Path(name).absolute(): [] for name in names}
    activities = context.get(Activities)
    extended = plans.plan if activities.current is Activity.CLASS else None
    folder = plans.own_folder if extended else context.preferences.folder_for_own_files

    def reading() -> Generator[None, None, None]:
        count = len(extended.slides) if extended else 0
        for path, found in titles.items():
            for title in page_titles(path):
                found.append(title)
                yield
        if (count := count + sum(map(len, titles.values()))) > MAX_SLIDES:
            raise SlideError(f"the plan would have {count} slides, but the limit is {MAX_SLIDES}")
        for path, found in titles.items():
            name = _copy_beside_plan(path, folder)
            for page, title in enumerate(found, 1):
                slides.append(Slide(2, title, picture=picture_link(name, page)))

    def add() -> None:
        if extended is None:
            activities.begin(Occupation(Activity.CLASS))
        plans.add(*slides, title="" if plans.plan else Path(names[0]).stem[:60])
        if plans.show is not None:
            plans.show.open(plans.show.number)

    context.run_task(
        "Reading the pages…",
        reading(),
        done=add,
        failed=lambda error: context.controller.show_open_failure(
            f"No slides were added: {error}."
        ),
        failures=(SlideError,),
    )
