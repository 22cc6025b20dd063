"""The parts of ``raftviz lessons check`` that need a window: following pointers, and saving pictures."""

import glob
from collections.abc import Iterable, Iterator
from pathlib import Path

from raftviz.cli import output
from raftviz.cli.run_source import RunSource
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.system.progress_bar import counting_bar
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.library.source import LessonSource, LessonText
from raftviz.ui.base.qt.image_file import save_png
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.lesson_check.pointer_check import check_pointers
from raftviz.ui.lesson_check.resting_pictures import WindowStudent, versions_of
from raftviz.ui.screenshot import dispose, image_of, still_window

_SIZE = (1280, 720)


def pointer_faults(
    sources: Iterable[LessonSource], step: int
) -> dict[LessonSource, list[LessonFault]]:
    """Return the errors in the pointers and facts of a step, or of all steps for 0. The lessons have no other errors."""
    window = still_window(Session.of_settings(Settings()), LIGHT, _SIZE)
    window.setUpdatesEnabled(False)
    try:
        lessons = counting_bar("Checking pointers", "lessons", sources)
        return {source: check_pointers(window, LessonText.read(source), step) for source in lessons}
    finally:
        dispose(window)


def check_picture_files(source: LessonSource, folder: Path, step: int) -> None:
    """Exit if a protected file is named like a picture of this step, or of any step for 0.

    Only playing the lesson shows the exact names, and by then the first pictures are written.
    """
    inputs = RunSource.of_lesson(source).files
    number = f"{step:02}" if step else "[0-9][0-9]"
    for name in versions_of(LessonText.read(source)):
        paths = sorted(folder.glob(f"{glob.escape(name)}-{number}-*.png"))
        output.check_existing(OutputFile(path, OutputKind.PNG, inputs) for path in paths)


def saving_pictures(source: LessonSource, folder: Path, step: int) -> Iterator[dict[str, str]]:
    """Save the pictures of a step, or of all steps for 0. Yield each file and what raftviz says in its column.

    Raises ScriptError if the lesson cannot be played in the window.
    """
    window = still_window(Session.of_settings(Settings()), LIGHT, _SIZE)
    student = WindowStudent(window)
    try:
        for name, text in versions_of(LessonText.read(source)).items():
            for picture in student.resting_pictures(text, step):
                window.lessons.tasks.finish_looking()
                file = folder / f"{name}-{picture.step:02}-{picture.name}.png"
                with output.writing(OutputFile(file, OutputKind.PNG), creates_folder=True) as path:
                    save_png(image_of(window), path)
                sentence = window.panels[PanelId.LESSON].view.sentence.text
                yield {"file": str(file), "sentence": sentence}
    finally:
        dispose(window)
