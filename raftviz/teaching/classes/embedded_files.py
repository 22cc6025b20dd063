"""Store a lesson and its pictures inside a slide, as directives ``{file}``.

Each line of the lesson begins with ``|``, so that its own directives do not end the block. Pictures are in
Base64. The files stay in memory: their names are never used as paths.
"""

import base64
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path

import attrs

from raftviz.compat.archived_lessons import first_edition
from raftviz.compat.plans import text_of_replaced_step, text_of_stops, texts_of_current_stops
from raftviz.core.scenario.typed_text import keyword
from raftviz.teaching.classes.class_plan import FILE, Slide, lesson_directive
from raftviz.teaching.classes.stop_choices import read_choices
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import GeneratedLesson, LessonSource, final_test_source
from raftviz.teaching.lessons.markup.markdown import is_safe_picture
from raftviz.teaching.lessons.model.final_test_numbers import is_frozen_test, number_of_test
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.outline import shipped_summaries


def file_directives(name: str, text: str, pictures: Mapping[str, bytes]) -> tuple[Directive, ...]:
    """Return the directives that contain the lesson with this name, and its pictures."""
    lesson = Directive(FILE, f"{name}.md", [f"| {line}".rstrip() for line in text.splitlines()], 0)
    encoded = {source: base64.encodebytes(data).decode() for source, data in pictures.items()}
    return lesson, *(
        Directive(FILE, file_name, encoded[file_name].splitlines(), 0) for file_name in encoded
    )


def is_of_raftviz(name: str) -> bool:
    """Return whether a lesson or a test with this name comes with raftviz."""
    first = first_edition(name)
    is_shipped = name in (summary.name for summary in shipped_summaries())
    return is_shipped or bool(number_of_test(name) or (first and first[0] == name))


def homework_lesson(slide: Slide, prefix: str = "") -> GeneratedLesson | None:
    """Return the lesson of a slide with points, which is the same in each release. Raises ScriptError.

    Progress in a teacher's own lesson is stored under a name that begins with ``prefix``.
    """
    name, _, step = slide.lesson.partition("#")
    first = first_edition(name, step)
    if embedded := embedded_lesson(slide.directives, name):
        if is_of_raftviz(name):
            return attrs.evolve(embedded, embedded_name=prefix and prefix + name)
        return attrs.evolve(embedded, name=prefix + name)
    if is_frozen_test(number := number_of_test(name)):
        return final_test_source(number)
    return None if first is None else GeneratedLesson(first[0], lambda: first[1])


def lesson_of_stops(slide: Slide) -> GeneratedLesson | None:
    """If the stops of a slide belong to an archived lesson, return this lesson. Raises ScriptError."""
    choices = read_choices(slide.stops)
    if not slide.stops or not choices.names or choices.is_current or slide.directives:
        return None
    text = text_of_stops(slide.lesson, keyword(slide.stops.rest), choices.names)
    return GeneratedLesson(slide.lesson_name, lambda: text) if text else None


def linked_source(slide: Slide, folders: Sequence[Path]) -> LessonSource:
    """Return the lesson that a slide links to.

    If an update has replaced the step or the stops that the slide names, return the archived
    lesson. Raises ScriptError and LessonNotFoundError.
    """
    if archived := lesson_of_stops(slide):
        return archived
    name, _, step = slide.lesson.partition("#")
    source = catalog.find_lesson(name, folders, step)
    installed = next((found.ids for found in shipped_summaries() if found.path == source), None)
    if installed is None or read_choices(slide.stops).names:
        return source  # With named stops, ``lessons_before_updates`` has the alternatives.
    text = text_of_replaced_step(slide.lesson, installed)
    return GeneratedLesson(name, lambda: text) if text else source


def lessons_before_updates(slide: Slide, source: LessonSource) -> list[GeneratedLesson]:
    """Return the archived lessons for which ``{stops} current`` may have been written. Raises ScriptError."""
    choices = read_choices(slide.stops)
    if not (choices.is_current and isinstance(source, Path) and catalog.is_bundled(source)):
        return []
    texts = texts_of_current_stops(slide.lesson)
    return [GeneratedLesson(slide.lesson_name, partial(str, text)) for text in texts]


def embedded_lesson(directives: Sequence[Directive], name: str) -> GeneratedLesson | None:
    """Return the lesson with this name, or None if the directives lack it. Raises ScriptError."""
    lesson = lesson_directive(directives, name)
    if lesson is None:
        return None
    for at, line in enumerate(lesson.lines):
        if not line.startswith("|"):
            raise lesson.error("each line of a lesson in “{file}” must begin with “|”", at)
    text = "".join(f"{line[1:].removeprefix(' ')}\n" for line in lesson.lines)
    pictures = {
        directive.rest: _picture(directive)
        for directive in directives
        if directive.name == FILE and directive is not lesson
    }
    return GeneratedLesson(name, lambda: text, pictures)


def _picture(directive: Directive) -> bytes:
    if not is_safe_picture(directive.rest):
        raise directive.error(f"“{directive.rest}” is neither this slide's lesson nor a picture")
    try:
        return base64.b64decode("".join(directive.text.split()), validate=True)
    except ValueError:
        raise directive.error(f"the picture “{directive.rest}” is damaged") from None
