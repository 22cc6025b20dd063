"""Make the copy of an assignment that students get: its items, without anything private."""

import base64

import attrs

from raftviz.teaching.homework.assignment import COPY_OF_VERSION, FORMER_VERSION, Assignment
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.outline import front_matter_lines
from raftviz.teaching.lessons.parsing.teacher_notes import without_teacher_notes
from raftviz.teaching.slides.class_plan import FILE, Slide, read_plan
from raftviz.teaching.slides.embedded_files import embedded_lesson
from raftviz.teaching.slides.slide_notes import without_run_notes


def student_copy(assignment: Assignment) -> str:
    """Return the text of the copy, which has the same fingerprint as the assignment.

    Raises ScriptError or LessonNotFoundError.
    """
    plan, lines = read_plan(assignment.data), {item.line for item in assignment.items}
    head = [
        line
        for line in plan.head.splitlines()
        if line.startswith(FORMER_VERSION) or not line.startswith("#")
    ]
    head.insert(front_matter_lines(head)[0], COPY_OF_VERSION + assignment.fingerprint)
    slides = tuple(_without_notes(slide) for slide in plan.slides if slide.line in lines)
    return attrs.evolve(plan, slides=slides, head="\n".join(head)).text


def _without_notes(slide: Slide) -> Slide:
    directives = [*without_run_notes(_with_bare_pictures(slide))]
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
