"""``raftviz lessons check``: find the errors in lessons, class plans, and assignments."""

import sys
from pathlib import Path

import attrs
import click

from raftviz.bootstrap.facts import missing_libraries_sentence
from raftviz.cli import output
from raftviz.cli.open_window import need_libraries
from raftviz.cli.option_types import IntRange, force_option, json_option
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import counting_bar
from raftviz.teaching.homework.assignment_check import check_with_homework, homework_warnings
from raftviz.teaching.lessons.authoring.checker import SEEDS
from raftviz.teaching.lessons.authoring.extra_faults import find_fragile_answers
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault, PointerWarning
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import (
    LessonNotFoundError,
    LessonSource,
    LessonText,
    final_test_source,
)
from raftviz.teaching.lessons.model.final_test_numbers import NEW_TESTS
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.slides.plan_check import picture_warnings
from raftviz.ui.lesson_check.step_height import find_long_steps

_SAMPLE_TESTS = NEW_TESTS[:2]
"""The numbers of two examples of the final test. The command ``raftviz lessons check`` also checks
these examples.
"""


@click.command()
@click.argument("files", nargs=-1, type=click.Path(path_type=Path))
@click.option(
    "--seeds",
    type=IntRange(1, 1000),
    help="The number of test runs for each lesson. If the lesson has its own seed, the default is 1, and the "
    f"runs differ only in the simulated student's timing. Otherwise, the default is {SEEDS}, and each run uses "
    "a different seed.",
)
@click.option(
    "--pictures",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    metavar="FOLDER",
    help="Save a PNG of the window each time a lesson pauses: at the start of each step, after its tasks, and "
    "after each right or wrong answer.",
)
@click.option(
    "--step",
    type=IntRange(1),
    help="Check the pointers and facts of this step only, and skip the warnings and notes. With --pictures, "
    "save only this step's pictures.",
)
@json_option
@force_option
def check(
    files: tuple[Path, ...],
    seeds: int | None,
    folder: Path | None,
    step: int | None,
    *,
    json_wanted: bool,
) -> None:
    """Check lessons for errors and test their solutions.

    FILES are the lessons, class plans, and assignments to check. You can also specify a folder of
    such files or the name of a lesson. Without FILES, raftviz checks the built-in lessons and class
    plans.

    An assignment is a class plan with points. To create one, choose Home › Teach › Assign homework… in the app.

    raftviz also tries adding one extra crash or partition before each question. If an explanation
    then no longer matches what happens, raftviz prints a note. Without FILES, it prints only the
    number of notes.

    You get an error if a lesson points at something that the app doesn't draw, or if the lesson
    says something that isn't true. You get a warning for each step that needs scrolling in a
    1280×720 window.

    The exit code is 1 if any file has errors.
    """
    sources = _sources_in(files) if files else _shipped_sources()
    names = _linkable_names(sources)
    wrong = {
        source: check_with_homework(source, names, seeds or 0)
        for source in counting_bar("Checking", "files", sources)
    }
    sound = {
        source: catalog.read_file(source)
        for source in sources
        if not catalog.is_plan(source) and not wrong[source]
    }
    _check_step(sound, step or 0)
    pictures = _save_pictures(sound, folder, step or 0, wrong) if folder else {}
    pointed = _pointer_faults([source for source in sound if not wrong[source]], step or 0)
    wrong |= {
        source: [fault for fault in faults if not isinstance(fault, PointerWarning)]
        for source, faults in pointed.items()
    }
    findings = {source: _Findings(wrong[source], pictures.get(source, [])) for source in sources}
    if not step:
        folders = [*dict.fromkeys(source.parent for source in sources if isinstance(source, Path))]
        for source, lesson in counting_bar("Looking for warnings", "lessons", sound.items()):
            findings[source].warnings = _warnings(lesson, pointed.get(source, []), folders)
            findings[source].notes = find_fragile_answers(lesson)
        for source in sources:
            if isinstance(source, Path) and catalog.is_plan(source) and not wrong[source]:
                findings[source].warnings = [*homework_warnings(source), *picture_warnings(source)]
    if json_wanted:
        output.print_json(
            [findings[source].as_json(source, with_pictures=bool(folder)) for source in sources]
        )
    else:
        for source, found in findings.items():
            found.print(source, with_notes=bool(files))
        if not files and not step:
            fragile = counted(sum(len(found.notes) for found in findings.values()), "question")
            click.echo(f"An extra crash or partition changes the answer to {fragile}.")
        bad = sum(bool(faults) for faults in wrong.values())
        click.echo(f"Checked {counted(len(sources), 'file')}, {bad} with errors.")
    if any(wrong.values()):
        sys.exit(1)


def _check_step(sound: dict[LessonSource, Lesson], step: int) -> None:
    for source, lesson in sound.items():
        if step > len(lesson.steps):
            output.exit_with_error(
                f"{source} doesn't have a step {step}. Choose one from 1 to {len(lesson.steps)}."
            )


def _shipped_sources() -> list[LessonSource]:
    return [
        *(lesson_file.path for lesson_file in catalog.all_lessons()),
        *map(final_test_source, _SAMPLE_TESTS),
        *catalog.plans_in(catalog.shipped_folder()),
    ]


def _lesson_of(path: Path) -> LessonSource:
    """Return a lesson's file, or a generated lesson. ``path`` is the file or the name of the lesson.

    If the lesson does not exist, print an error and exit.
    """
    if path.exists():
        return path
    try:
        return catalog.find_lesson(str(path))
    except LessonNotFoundError as error:
        output.exit_with_error(f"{path} doesn't exist, and {error}")


def _sources_in(paths: tuple[Path, ...]) -> list[LessonSource]:
    sources: list[LessonSource] = []
    for path in paths:
        if path.is_dir():
            sources += [*catalog.lessons_in(path), *catalog.plans_in(path)]
        else:
            sources.append(_lesson_of(path))
    return sources


def _linkable_names(sources: list[LessonSource]) -> set[str]:
    """Return the names of the lessons and steps to which the checked files can link."""
    own = (source for source in sources if isinstance(source, Path) and not catalog.is_plan(source))
    names = catalog.linkable_names(own)
    return {*names, *(source.name for source in sources if not isinstance(source, Path))}


@attrs.define
class _Findings:
    """What ``check`` reports about one file."""

    faults: list[LessonFault]
    pictures: list[dict[str, str]]
    warnings: list[LessonFault] = attrs.field(factory=list)
    notes: list[LessonFault] = attrs.field(factory=list)

    def as_json(self, source: LessonSource, *, with_pictures: bool) -> dict[str, object]:
        return {
            "file": str(source),
            "faults": list(map(attrs.asdict, self.faults)),
            "warnings": list(map(attrs.asdict, self.warnings)),
            "notes": list(map(attrs.asdict, self.notes)),
            **({"pictures": self.pictures} if with_pictures else {}),
        }

    def print(self, source: LessonSource, *, with_notes: bool) -> None:
        for picture in self.pictures:
            click.echo(": ".join(filter(None, (picture["file"], picture["sentence"]))))
        _print_faults(source, self.faults)
        _print_faults(source, self.warnings, "warning: ")
        if with_notes:
            _print_faults(source, self.notes, "note: ")


def _print_faults(source: LessonSource, faults: list[LessonFault], label: str = "") -> None:
    for fault in faults:
        click.echo(f"{source}:{fault.line}: {label}{fault.sentence}")


def _pointer_faults(
    sources: list[LessonSource], step: int
) -> dict[LessonSource, list[LessonFault]]:
    """Return the errors in pointers and facts. Lessons without them need no window."""
    pointing = [source for source in sources if LessonText.read(source).has_pointers]
    if not pointing:
        return {}
    if missing := missing_libraries_sentence():
        output.print_warning(f"pointers and facts weren't checked. {missing}")
        return {}
    from raftviz.cli.lesson_pictures import pointer_faults  # noqa: PLC0415 - imports Qt

    return pointer_faults(pointing, step)


def _save_pictures(
    sound: dict[LessonSource, Lesson],
    folder: Path,
    step: int,
    wrong: dict[LessonSource, list[LessonFault]],
) -> dict[LessonSource, list[dict[str, str]]]:
    """Save and return the pictures of the lessons. Add the errors that only the window has to ``wrong``."""
    need_libraries()
    from raftviz.cli.lesson_pictures import check_picture_files, saving_pictures  # noqa: PLC0415 - imports Qt

    for source in sound:
        check_picture_files(source, folder, step)
    for source in (source for source in wrong if source not in sound):
        reason = "it has errors" if wrong[source] else "it isn't a lesson"
        output.print_warning(f"no pictures were saved for {source} because {reason}")
    pictures: dict[LessonSource, list[dict[str, str]]] = {source: [] for source in sound}
    for source, saved in pictures.items():
        try:
            saved.extend(counting_bar("Saving", "pictures", saving_pictures(source, folder, step)))
        except ScriptError as error:
            wrong[source].append(LessonFault(error.line, error.message))
    return pictures


def _warnings(
    lesson: Lesson, of_pointers: list[LessonFault], folders: list[Path]
) -> list[LessonFault]:
    pointers = (fault for fault in of_pointers if isinstance(fault, PointerWarning))
    found = [*pointers, *find_warnings(lesson, folders), *find_long_steps(lesson)]
    return sorted(found, key=lambda fault: fault.line)
