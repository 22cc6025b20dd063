"""Make the copy of an assignment that students get: its items, without notes and comments."""

import base64
from collections.abc import Iterator
from contextlib import suppress

import attrs

from raftviz.teaching.homework.assignment import (
    COPY_OF_VERSION,
    FORMER_VERSION,
    Assignment,
    read_assignment,
)
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.editions import COPY_OF_EDITIONS, edition_changes
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.lessons.parsing.teacher_notes import (
    public_directive,
    public_front_matter,
    without_teacher_notes,
)
from raftviz.teaching.slides.class_plan import FILE, HEAD_KEYS, ClassPlan, Slide, read_plan
from raftviz.teaching.slides.embedded_files import embedded_lesson


def student_copy(assignment: Assignment) -> str:
    """Return the text of the copy, which has the assignment's fingerprint and editions.

    Raises ScriptError or LessonNotFoundError.
    """
    plan, lines = read_plan(assignment.data), {item.line for item in assignment.items}
    slides = tuple(_public_slide(slide) for slide in plan.slides if slide.line in lines)
    written = plan.head.splitlines()
    head = public_front_matter(written, FrontMatter(written, HEAD_KEYS))
    copy = attrs.evolve(plan, slides=slides, head="\n".join(head))
    comments = (
        COPY_OF_VERSION + assignment.fingerprint,
        *_edition_comments(assignment, copy),
        *(FORMER_VERSION + version.text for version in assignment.former_versions),
    )
    first, *rest = copy.head.lstrip().splitlines()
    return attrs.evolve(copy, head="\n".join((first, *comments, *rest))).text


def _edition_comments(assignment: Assignment, copy: ClassPlan) -> Iterator[str]:
    """Yield a line for each item whose edition depends on the notes and comments it has lost."""
    for item in read_assignment(copy.text.encode()).items:
        if item.is_embedded and (original := assignment.item(item.id)):
            with suppress(LessonNotFoundError):  # The list of the items reports the error.
                texts = item.text_for("", 0).data, original.text_for("", 0).data
                if changes := edition_changes(*texts):
                    yield f"{COPY_OF_EDITIONS}{item.id} {changes}"


def _public_slide(slide: Slide) -> Slide:
    directives = [*map(public_directive, _with_bare_pictures(slide))]
    if lesson := slide.lesson_copy:
        kept = without_teacher_notes([line[1:].removeprefix(" ") for line in lesson.lines])
        lines = [f"| {line}".rstrip() for line in kept]
        directives[directives.index(lesson)] = attrs.evolve(lesson, lines=lines)
    if not slide.note and tuple(directives) == slide.directives:
        return slide
    return attrs.evolve(slide, note="", directives=tuple(directives), source="")


def _with_bare_pictures(slide: Slide) -> tuple[Directive, ...]:
    """Return the slide's directives, with only the pixels of the pictures that its lesson shows."""
    lesson = embedded_lesson(slide)
    if lesson is None or not lesson.pictures:
        return slide.directives
    shown, kept = LessonText.read(lesson).parse_with_pictures().pictures, []
    for directive in slide.directives:
        if directive.name != FILE or directive is slide.lesson_copy:
            kept.append(directive)
        elif url := shown.get(directive.rest):
            lines = (
                base64.encodebytes(base64.b64decode(url.partition(",")[2])).decode().splitlines()
            )
            kept.append(attrs.evolve(directive, lines=lines))
    return tuple(kept)
