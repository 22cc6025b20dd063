"""Store a lesson and its pictures inside a slide, as directives ``{file}``.

Each line of the lesson begins with ``|``, so that its own directives do not end the block. Pictures are in
Base64. The files stay in memory: their names are never used as paths.
"""

import base64
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path

import attrs

from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import (
    GeneratedLesson,
    LessonNotFoundError,
    LessonSource,
    final_test_source,
)
from raftviz.teaching.lessons.markup.markdown import is_safe_picture
from raftviz.teaching.lessons.model.final_test_numbers import is_frozen_test, number_of_test
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.editions import COPY_OF
from raftviz.teaching.slides.class_plan import FILE, Slide
from raftviz.teaching.slides.needed_files import picture_paths


def file_directives(name: str, text: str, pictures: Mapping[str, bytes]) -> tuple[Directive, ...]:
    """Return the directives that contain the lesson with this name, and its pictures."""
    lesson = Directive(FILE, f"{name}.md", [f"| {line}".rstrip() for line in text.splitlines()], 0)
    encoded = {source: base64.encodebytes(data).decode() for source, data in pictures.items()}
    return lesson, *(
        Directive(FILE, file_name, encoded[file_name].splitlines(), 0) for file_name in encoded
    )


def is_of_raftviz(slide: Slide) -> bool:
    """Return whether the lesson or test of a slide with points came with raftviz."""
    name, copy = slide.lesson_name, slide.lesson_copy
    is_marked = copy is not None and f"{COPY_OF}{name}@" in copy.text
    return is_marked or slide.was_shipped or bool(number_of_test(name))


def homework_lesson(slide: Slide, prefix: str = "") -> GeneratedLesson | None:
    """Return the lesson of a slide with points, which is the same in each release. Raises ScriptError.

    Progress in a teacher's own lesson is stored under a name that begins with ``prefix``.
    """
    name, default = slide.lesson_name, slide.default_homework
    if embedded := embedded_lesson(slide):
        if is_of_raftviz(slide):
            return attrs.evolve(embedded, embedded_name=prefix and prefix + name)
        return attrs.evolve(embedded, name=prefix + name)
    if is_frozen_test(number := number_of_test(name)):
        return final_test_source(number)
    return None if default is None else GeneratedLesson(default[0], lambda: default[1])


def linked_sources(slide: Slide, folders: Sequence[Path]) -> list[LessonSource]:
    """Return the lessons a slide's link may stand for, the likeliest first. Raises LessonNotFoundError."""
    name, _, step = slide.lesson.partition("#")
    sources: list[LessonSource] = [
        GeneratedLesson(name, partial(str, text), _shipped_pictures(text))
        for text in filter(None, slide.lesson_versions)
    ]
    if "" not in slide.lesson_versions:
        return sources
    try:
        found = catalog.find_lesson(name, folders, step)
    except LessonNotFoundError:
        if sources:
            return sources
        raise
    return [found] if catalog.own_file(found) else [*sources, found]


def _shipped_pictures(text: str) -> dict[str, bytes]:
    paths = picture_paths(text, catalog.classes_folder())
    return {source: file.read_bytes() for source, file in paths}


def embedded_lesson(slide: Slide) -> GeneratedLesson | None:
    """Return the slide's copy of its lesson, or None. Raises ScriptError."""
    lesson = slide.lesson_copy
    if lesson is None:
        return None
    for at, line in enumerate(lesson.lines):
        if not line.startswith("|"):
            raise lesson.error("every line of a lesson in “{file}” must start with “|”", at)
    text = "".join(f"{line[1:].removeprefix(' ')}\n" for line in lesson.lines)
    pictures = {
        directive.rest: _picture(directive)
        for directive in slide.directives
        if directive.name == FILE and directive is not lesson
    }
    return GeneratedLesson(slide.lesson_name, lambda: text, pictures)


def _picture(directive: Directive) -> bytes:
    if not is_safe_picture(directive.rest):
        raise directive.error(f"“{directive.rest}” isn't this slide's lesson or a picture")
    try:
        return base64.b64decode("".join(directive.text.split()), validate=True)
    except ValueError:
        raise directive.error(f"the picture “{directive.rest}” is damaged") from None
