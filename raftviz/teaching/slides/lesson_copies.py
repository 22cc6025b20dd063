"""Copy the lesson that a slide shows into the slide, so that an update cannot change it."""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import attrs

from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.editions import marked_as_copy
from raftviz.teaching.slides.class_plan import ClassPlan, Slide
from raftviz.teaching.slides.embedded_files import file_directives, linked_sources
from raftviz.teaching.slides.lesson_stops import preparing_best
from raftviz.teaching.slides.needed_files import picture_paths
from raftviz.teaching.slides.stop_choices import read_choices


def lesson_files(slide: Slide, folders: Sequence[Path]) -> tuple[Directive, ...]:
    """Return the directives for a slide's linked lesson. Raises ScriptError, LessonNotFoundError and OSError."""
    name = slide.lesson_name
    if {*name} & {*"/\\.:"}:  # A plan from a stranger must not read other files.
        raise ScriptError(f"“{name}” isn't a valid lesson name")
    sources = linked_sources(slide, folders)
    lesson = LessonText.read(sources[0])
    if len(sources) > 1:
        lesson = result_of(preparing_best(slide, sources)).text or lesson
    text, shown = decode_text(lesson.data, kind="lesson"), lesson.parse_with_pictures().pictures
    paths = picture_paths(text, lesson.path.parent if lesson.path else catalog.classes_folder())
    pictures = {source: file.read_bytes() for source, file in paths if source in shown}
    is_installed = lesson.path is not None and catalog.is_bundled(lesson.path)
    return file_directives(name, marked_as_copy(name, text) if is_installed else text, pictures)


def with_lesson(slide: Slide, folders: Sequence[Path]) -> Slide:
    """Return the slide with a copy of its lesson. Raises the errors of ``lesson_files``."""
    if slide.lesson_copy:
        return slide
    return attrs.evolve(slide, directives=lesson_files(slide, folders))


def can_take_lesson(slide: Slide) -> bool:
    """Return whether a copy of its lesson keeps a slide's meaning. Homework gets its lesson when it is set."""
    is_open = not slide.points or slide.lesson_copy is not None
    return is_open and slide.lesson_name not in ("", weekly_bug.NAME)


def with_lessons(plan: ClassPlan, folders: Sequence[Path]) -> ClassPlan:
    """Return the plan with copies of its lessons. A teacher's own lesson is copied only for named stops."""
    slides = [*plan.slides]
    for at, slide in enumerate(slides):
        with suppress(ScriptError, LessonNotFoundError, OSError):  # The slide shows the error.
            if slide.directives or not can_take_lesson(slide):
                continue
            has_stops = read_choices(slide.stops).names
            if has_stops or not catalog.own_file(linked_sources(slide, folders)[0]):
                slides[at] = with_lesson(slide, folders)
    return attrs.evolve(plan, slides=tuple(slides))
