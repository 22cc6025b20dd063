"""Find the files that a class plan or a lesson needs beside it, and copy them to another folder."""

import contextlib
import filecmp
import os
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import count
from pathlib import Path

import attrs

from raftviz.files.document_kind import SLIDE_ENDINGS, slide_ending
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import LessonNotFoundError, read_bytes
from raftviz.teaching.lessons.markup.markdown import is_safe_picture, references
from raftviz.teaching.lessons.parsing.outline import name_of
from raftviz.teaching.lessons.parsing.pictures import file_in
from raftviz.teaching.slides.class_plan import ClassPlan, Slide
from raftviz.teaching.slides.slide_pictures import (
    SlidePicture,
    picture_files,
    remembering_pages,
    with_link,
)
from raftviz.teaching.slides.slide_runs import own_scenario


@attrs.frozen
class FileCopy:
    """A needed file, and the path of its copy."""

    source: Path
    target: Path

    @property
    def replaces(self) -> bool:
        """Whether another file already has the path of the copy."""
        return os.path.lexists(self.target)

    def write(self) -> None:
        """Write the copy. Raises OSError."""
        self.target.parent.mkdir(parents=True, exist_ok=True)
        write_atomically(self.target, self.source.read_bytes())


def copies_for_plan(plan: ClassPlan, folders: Sequence[Path], target: Path) -> list[FileCopy]:
    """Return the lessons, pictures and scenarios of a plan that the folder ``target`` lacks.

    ``folders`` are the folder of the plan, and then other folders with lessons.
    """
    scenarios = (own_scenario(slide.directives, folders[0]) for slide in plan.slides if folders)
    links = [link for slide in plan.slides for link in slide.links]
    return _lacking(
        *(FileCopy(path, target / path.name) for path in scenarios if path),
        *(copies_for_pictures(plan.slides, folders[0], target) if folders else ()),
        *_linked_lessons(links, folders, target),
    )


def copies_for_pictures(slides: Iterable[Slide], folder: Path, target: Path) -> list[FileCopy]:
    """Return the copies with which ``target`` gets the PDF files and pictures of a plan in ``folder``."""
    paths = picture_files(slides, folder)
    return _lacking(*(FileCopy(path, target / path.relative_to(folder)) for path in paths))


def with_pictures_in(target: Path, slides: Iterable[Slide], folder: Path) -> tuple[Slide, ...]:
    """Return slides that show the same pictures in ``target`` as these slides in ``folder``. Raises OSError.

    Copy the files that ``target`` lacks. If another file has the name of a copy, the copy gets a free name.
    The slides remember their pages as they are now.
    """
    if target != folder:
        slides = (_with_picture_in(target, slide, folder) for slide in slides)
    return tuple(remembering_pages(slide, target) for slide in slides)


def _with_picture_in(target: Path, slide: Slide, folder: Path) -> Slide:
    for copy in copies_for_pictures([slide], folder, target):
        if copy.replaces:
            picture = SlidePicture.find(slide.picture, folder)
            return with_link(slide, place_in(target, copy.source), picture)
        copy.write()
    return slide


def place_in(folder: Path, source: Path) -> str:
    """Return the name under which a plan in ``folder`` finds a PDF file or a picture. Raises OSError.

    If necessary, copy the file into the folder. The copy never replaces another file.
    """
    inside, real = folder.resolve(), source.resolve()
    name = real.relative_to(inside).as_posix() if real.is_relative_to(inside) else ""
    if is_safe_picture(name, SLIDE_ENDINGS):
        return name
    stem = re.sub(r'[\0-\x1f\x7f\ud800-\udfff:\\*?"<>|]', "-", source.stem)
    ending = slide_ending(source)
    names = (f"{stem}-{number}{ending}" if number > 1 else stem + ending for number in count(1))
    copies = (FileCopy(source, folder / name) for name in names)
    copy = next(
        copy
        for copy in copies
        if not copy.replaces or (_is_done(copy) and not copy.target.is_symlink())
    )
    if not copy.replaces:
        copy.write()
    return copy.target.name


def copies_for_text(text: str, folder: Path, target: Path) -> list[FileCopy]:
    """Return the pictures that the folder ``target`` lacks for the text of a lesson in ``folder``."""
    return _lacking(*_pictures(text, folder, target))


def names_text(copies: Iterable[FileCopy]) -> str:
    """Return the names of the first files, for a sentence."""
    names = [copy.target.name for copy in copies]
    return ", ".join(names[:5]) + (f" and {len(names) - 5} more" if names[5:] else "")


def _linked_lessons(links: list[str], folders: Sequence[Path], target: Path) -> Iterator[FileCopy]:
    """Yield the lessons to which the links lead, also through other lessons, and their pictures."""
    own: dict[str, catalog.LessonFile] = {}
    for lesson_file in catalog.own_lessons(folders):
        former_names = lesson_file.lesson.former_names if lesson_file.lesson else ()
        for name in (lesson_file.name, *former_names):
            own.setdefault(name, lesson_file)
    # Two files with different numbers, such as 01-votes.md and 02-votes.md, are the same lesson.
    taken = {name_of(path): path for path in reversed([*catalog.lessons_in(target)])}
    while links:
        scheme, _, name = links.pop(0).partition("#")[0].partition(":")
        found = own.pop(name, None) if scheme == "lesson" else None
        if found is None:
            continue
        yield FileCopy(found.path, taken.get(found.name, target / found.path.name))
        with contextlib.suppress(LessonNotFoundError, ScriptError):
            text = decode_text(read_bytes(found.path), kind="lesson")
            yield from _pictures(text, found.path.parent, target)
            links += [link for kind, link, _ in references(text) if kind == "link"]


def _pictures(text: str, folder: Path, target: Path) -> Iterator[FileCopy]:
    for _, path in picture_paths(text, folder):
        yield FileCopy(path, target / path.relative_to(folder))


def picture_paths(text: str, folder: Path) -> Iterator[tuple[str, Path]]:
    """Yield the name and file of each picture in a text. This does not parse the lesson, because it can have errors."""
    for kind, source, _ in references(text):
        if kind != "picture" or not is_safe_picture(source):
            continue
        with contextlib.suppress(OSError):
            path = file_in(folder, source)
            # A lesson from a stranger must not copy other files through a symbolic link.
            if path.is_file() and path.resolve().is_relative_to(folder.resolve()):
                yield source, path


def _lacking(*copies: FileCopy) -> list[FileCopy]:
    return [copy for copy in dict.fromkeys(copies) if not _is_done(copy)]


def _is_done(copy: FileCopy) -> bool:
    try:
        return filecmp.cmp(copy.source, copy.target, shallow=False)
    except OSError:
        return False
