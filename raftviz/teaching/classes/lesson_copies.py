"""Copy the lesson that a slide shows into the slide, so that an update cannot change it."""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import attrs

from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import decode_text
from raftviz.teaching.classes.class_plan import ClassPlan, Slide, lesson_directive
from raftviz.teaching.classes.embedded_files import (
    file_directives,
    lessons_before_updates,
    linked_source,
)
from raftviz.teaching.classes.lesson_stops import preparing_best_edition
from raftviz.teaching.classes.needed_files import picture_paths
from raftviz.teaching.classes.stop_choices import read_choices
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.parsing.directive import Directive


def lesson_files(slide: Slide, folders: Sequence[Path]) -> tuple[Directive, ...]:
    """Return the directives for a slide's linked lesson. Raises ScriptError, LessonNotFoundError and OSError."""
    name = slide.lesson_name
    if {*name} & {*"/\\.:"}:  # A plan from a stranger must not read other files.
        raise ScriptError(f"“{name}” is not the name of a lesson")
    lesson = LessonText.read(linked_source(slide, folders))
    if lessons_before_updates(slide, lesson.source):
        lesson = result_of(preparing_best_edition(slide, lesson.source)).text or lesson
    text, shown = decode_text(lesson.data, kind="lesson"), lesson.parse_with_pictures().pictures
    pictures = picture_paths(text, lesson.path.parent) if lesson.path else ()
    return file_directives(
        name, text, {source: file.read_bytes() for source, file in pictures if source in shown}
    )


def with_lesson(slide: Slide, folders: Sequence[Path]) -> Slide:
    """Return the slide with a copy of its lesson. Raises the errors of ``lesson_files``."""
    has_copy = lesson_directive(slide.directives, slide.lesson_name)
    files = slide.directives if has_copy else lesson_files(slide, folders)
    stops = attrs.evolve(read_choices(slide.stops), is_current=False).directive
    if has_copy and (stops and stops.rest) == (slide.stops and slide.stops.rest):
        return slide
    return attrs.evolve(slide, directives=files, stops=stops, source="")


def can_take_lesson(slide: Slide) -> bool:
    """Return whether a copy of its lesson keeps a slide's meaning. Homework gets its lesson when it is set."""
    is_open = not slide.points or bool(lesson_directive(slide.directives, slide.lesson_name))
    return is_open and slide.lesson_name not in ("", weekly_bug.NAME)


def with_lessons_of_stops(plan: ClassPlan, folders: Sequence[Path]) -> ClassPlan:
    """Return the plan with a copy of each lesson for which it chooses stops."""
    slides = [*plan.slides]
    for at, slide in enumerate(slides):
        with suppress(ScriptError, LessonNotFoundError, OSError):  # The slide shows the error.
            if can_take_lesson(slide) and read_choices(slide.stops).names:
                slides[at] = with_lesson(slide, folders)
    return attrs.evolve(plan, slides=tuple(slides))
