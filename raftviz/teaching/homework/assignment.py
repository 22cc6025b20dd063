"""Read an assignment: a class plan in which slides have points.

An assignment needs no other file, because it contains its lessons and its tests (``packing.py``). So a student
and the teacher read the same items in each release of raftviz, and a file from a stranger reads nothing else.
"""

from collections.abc import Generator, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from enum import StrEnum
from functools import cache, lru_cache, partial
from hashlib import blake2b, sha256

import attrs

from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.text_rules import page_id, spelling_key
from raftviz.teaching.homework.item_versions import AssignmentVersion, read_version
from raftviz.teaching.homework.own_question import question_lesson, read_question
from raftviz.teaching.homework.quiz_pool import QuizPool, pool_of
from raftviz.teaching.lessons.final_test.links import is_test_link
from raftviz.teaching.lessons.library.source import (
    GeneratedLesson,
    LessonNotFoundError,
    LessonSource,
    LessonText,
    errors_of,
)
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.blocks import MeasurementTask, SliderTask
from raftviz.teaching.lessons.model.evidence import is_task_id, step_ids
from raftviz.teaching.lessons.model.final_test_numbers import (
    ids_of_test,
    is_frozen_test,
    name_of_test,
    number_of_test,
    selection_of,
)
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.parsing.directive import blaming
from raftviz.teaching.lessons.parsing.editions import (
    COPY_OF,
    COPY_OF_EDITIONS,
    OWN_LESSON,
    WorkKeys,
    edition_of,
    with_edition_changes,
    without_explanations,
    work_keys,
)
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.parsing.rewording import first_directive
from raftviz.teaching.lessons.running.hidden_variants import draw_number
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.embedded_files import homework_lesson
from raftviz.teaching.write_raft.exercises import EXERCISES

FORMER_VERSION = "# former version: "
"""The beginning of a line in the front matter that describes a version which students may have."""

COPY_OF_VERSION = "# copy of version: "
"""Comes before the fingerprint in the students' copy, whose text differs because it has no notes."""

RUNS_CODE = "runs the student's code"
"""Why a web page cannot offer an exercise."""

PAGE_RULES = (
    "You only earn points for questions, and only your first answer counts. If a step has a task, “Play” does "
    "it for you."
)

ONE_FILE_RULE = "Answer everything on the same device so that all your answers go into one file."

PAGE_FILE_RULE = f"{ONE_FILE_RULE} Your browser and the raftviz app don't share answers."

PAGE_VARIANTS = 6
"""How many variants of a personal test a web page contains. Handed-in files depend on this number."""


class ItemKind(StrEnum):
    """What a student must do for an item."""

    LESSON = "lesson"
    STEP = "step"
    CHALLENGE = "challenge"
    EXERCISE = "exercise"
    TEST = "test"
    QUESTION = "question"


@attrs.frozen
class AssignmentItem:
    """A part of an assignment that gives points. Its ``id`` stays if the teacher moves or renames it.

    Exercises have no lesson. The methods that return a lesson or its text raise LessonNotFoundError.
    """

    id: str
    kind: ItemKind
    title: str
    points: int
    assignment_id: str
    source: LessonSource | None = None
    """The lesson, if it is the same for all students. Exercises and personal tests have none."""
    pool: QuizPool | None = None
    """For a personal test, the tests from which each student gets one."""
    step: str = ""
    """The id of the only step that counts, or an empty text if all steps count."""
    rule: str = ""
    """The rule that the student writes in an exercise, such as ``may_vote``."""
    line: int = attrs.field(default=0, eq=False)
    text_hash: str = ""
    """Makes items with different texts unequal, for caches."""
    is_embedded: bool = False
    """Whether the assignment contains the text, so that the teacher can correct it."""
    is_page: bool = False
    """Whether the item is also on a web page. Then tasks give no points, and tests have fewer variants."""
    has_attacks: bool = False
    """Whether an exercise has to survive attacks, and not only its examples and random runs."""

    @property
    def is_personal_test(self) -> bool:
        """Whether each student gets other questions."""
        return self.pool is not None

    @property
    def question_noun(self) -> str:
        """What students and teachers call one question of this item."""
        if self.kind is ItemKind.TEST:
            return selection_of(self.test_number("")).question_noun
        return "question"

    @property
    def kind_title(self) -> str:
        """What students and teachers call this kind of item, such as “Rounds”."""
        if self.kind is ItemKind.TEST:
            return selection_of(self.test_number("")).title
        return "Write Raft" if self.kind is ItemKind.EXERCISE else self.kind.capitalize()

    @property
    def list_title(self) -> str:
        """The title with the kind of the item, such as “Lesson: Split votes”."""
        kind = self.kind_title
        return self.title if self.title.startswith(kind) else f"{kind}: {self.title}"

    def test_number(self, student_id: str) -> int:
        """Return the number of this student's test. Case and spaces in the id do not matter."""
        if self.pool is None:
            return number_of_test(str(self.source))
        if self.is_page:
            return self.page_numbers[self.variant(student_id)]
        return self._numbers_from(spelling_key(student_id), 1)[0]

    def _numbers_from(self, student: str, count: int) -> list[int]:
        """Return consecutive numbers of the pool. The student and the assignment choose the first one."""
        digest = blake2b(f"{self.assignment_id}\0{student}".encode(), digest_size=8).digest()
        numbers, first = self.pool.numbers if self.pool else (), int.from_bytes(digest)
        return [numbers[(first + at) % len(numbers)] for at in range(min(count, len(numbers)))]

    @property
    def page_numbers(self) -> list[int]:
        """The numbers of the variants of a personal test that a web page contains."""
        return self._numbers_from("", PAGE_VARIANTS)

    def variant(self, student_id: str) -> int:
        """Return the index of this student's test in ``page_numbers``, as ``ui/teaching/export/web/hand_in.js`` does."""
        digest = sha256(f"{self.assignment_id}\0{self.id}\0{page_id(student_id)}".encode()).digest()
        return int.from_bytes(digest[:4]) % len(self.page_numbers)

    @property
    def window_need(self) -> str:
        """Why a web page cannot offer this item, such as “is a challenge”, or an empty text."""
        if self.kind is ItemKind.EXERCISE:
            return RUNS_CODE
        if self.kind in (ItemKind.TEST, ItemKind.QUESTION):
            return ""
        lesson = self.lesson_for("", 0)
        return window_need_of(
            lesson, [lesson.steps[at] for at in self.steps_of(lesson)], is_whole=not self.step
        )

    def source_for(self, student_id: str) -> LessonSource:
        """Return where this student's lesson comes from."""
        if self.pool is not None:
            return self.pool.source(self.test_number(student_id))
        if self.source is None:
            raise LessonNotFoundError(f"the exercise “{self.title}” has no lesson")
        return self.source

    def preparing(self, student_id: str) -> Generator[None, None, None]:
        """If this student's test must be generated, do this in small steps."""
        if not self.is_embedded and is_frozen_test(number := self.test_number(student_id)):
            from raftviz.teaching.lessons.final_test import generator  # noqa: PLC0415 - slow to import

            yield from generator.prepare_questions(number)

    def work_keys(self, student_id: str) -> WorkKeys:
        """Return the names under which the student's work is stored. This generates no test."""
        if self.kind is ItemKind.TEST and is_frozen_test(number := self.test_number(student_id)):
            return (name_of_test(number),)
        return work_keys(self.lesson_for(student_id, 0))

    def is_lesson(self, lesson: Lesson, student_id: str) -> bool:
        """Return whether work on this lesson counts for the item. This generates no other lesson."""
        if self.kind is ItemKind.EXERCISE or str(self.source_for(student_id)) != lesson.name:
            return False
        return self.work_keys(student_id)[0] == work_keys(lesson)[0]

    def work_ids(self, student_id: str) -> set[str]:
        """Return the ids of the questions and tasks that give points. This generates no test."""
        if self.kind is ItemKind.TEST:
            return {*ids_of_test(self.test_number(student_id)).questions}
        lesson = self.lesson_for(student_id)
        ids = (id_ for at in self.steps_of(lesson) for id_ in step_ids(lesson.steps[at]))
        return {id_ for id_ in ids if not (self.is_page and is_task_id(id_))}

    def edition(self, student_id: str) -> str:
        """Return the edition of this student's lesson."""
        return edition_of(self.text_for(student_id, 0).data)

    def text_for(self, student_id: str, draw: int | None = None) -> LessonText:
        """Return the text of this student's lesson, with which the window can start the lesson.

        If the lesson hides a bug, ``draw`` chooses the bug. By default, the student id chooses it.
        """
        source = self.source_for(student_id)
        with errors_of(source):
            text = LessonText.read(source, draw or 0)
        if draw is not None:
            return text
        student = spelling_key(student_id)
        return text.with_draw(lambda head: draw_number(student, head) if head.candidates else 0)

    def lesson_for(self, student_id: str, draw: int | None = None) -> Lesson:
        """Return the whole lesson without its pictures, also if only one step counts. It is cached."""
        return self.text_for(student_id, draw).parse()

    def steps_of(self, lesson: Lesson) -> range:
        """Return the indexes of the steps that count in the item's lesson."""
        if not self.step:
            return range(len(lesson.steps))
        at = lesson.ids.steps.index(self.step)
        return range(at, at + 1)


@attrs.frozen
class Assignment:
    """Homework. ``id`` stays when the teacher edits it. ``fingerprint`` changes with what affects points."""

    id: str
    title: str
    items: tuple[AssignmentItem, ...]
    fingerprint: str
    data: bytes = attrs.field(eq=False, repr=False)
    """The contents of the file. Send these to another process, because items cannot be pickled."""
    former_versions: tuple[AssignmentVersion, ...] = attrs.field(default=(), eq=False, repr=False)
    """The versions that this file has replaced, the oldest first. See ``corrections.py``."""

    @property
    def points(self) -> int:
        """The possible points."""
        return sum(item.points for item in self.items)

    @property
    def is_page(self) -> bool:
        """Whether students can also do the assignment on a web page. See ``page_form.py``."""
        return any(item.is_page for item in self.items)

    @property
    def file_rule(self) -> str:
        """The warning for students that only one of their files counts."""
        return PAGE_FILE_RULE if self.is_page else ONE_FILE_RULE

    def grades_without_attacks(self, rule: str) -> bool:
        """Return whether a rule earns points if it only passes its examples and random runs."""
        return any(item.rule == rule and not item.has_attacks for item in self.items)

    def item(self, item_id: str) -> AssignmentItem | None:
        """Return the item with this id, or None."""
        return next((item for item in self.items if item.id == item_id), None)


def window_need_of(lesson: Lesson, steps: Sequence[LessonStep], *, is_whole: bool) -> str:
    """Return why a web page cannot offer these steps of a lesson, or an empty text."""
    if lesson.is_challenge and is_whole:
        return "is a challenge"
    if lesson.candidates:
        return "is a bug hunt"
    if any(
        not isinstance(task, SliderTask) for step in steps for task in step.all(MeasurementTask)
    ):
        return "includes a measurement"
    return "" if any(step.predictions for step in steps) else "has tasks but no questions"


def read_assignment(data: bytes, *, is_strict: bool = False) -> Assignment:
    """Read an assignment from the bytes of its file. Raises ScriptError.

    This simulates nothing. So some errors in the teacher's own questions appear only in ``lesson_for``.
    A wrong item without a bullet is an error only with ``is_strict``, because earlier releases open such a file.
    """
    plan = read_plan(data)
    if not plan.has_points:
        message = "this class plan isn't an assignment yet; give at least one slide some points, as in “- 3 points: …”"
        raise ScriptError(message, plan.slides[0].line, 1)
    own_id, items, contents = plan.assignment_id, dict[str, AssignmentItem](), []
    lessons: dict[str, list[str]] = {}
    homework = (slide for slide in plan.slides if slide.points)
    for slide in sorted(homework, key=lambda slide: not slide.has_bullet):
        try:
            with blaming(slide.markup_mistakes):
                item = _checked_item(slide, plan, items, lessons)
        except ScriptError:
            if is_strict or slide.has_bullet or not items:
                raise
            continue
        items[item.id] = item
        contents.append((item.id, item.points, _graded_text(slide)))
    fingerprint = _digest(["page", *sorted(contents)] if plan.is_page else sorted(contents))
    fingerprint = next(_comments(plan, COPY_OF_VERSION), fingerprint)
    former = tuple(filter(None, map(read_version, _comments(plan, FORMER_VERSION))))
    in_order = sorted(items.values(), key=lambda item: item.line)
    return Assignment(own_id, plan.title, tuple(in_order), fingerprint, data, former)


@lru_cache(maxsize=64)
def linked_item(assignment: Assignment, item_id: str) -> AssignmentItem | None:
    """Return a lesson's item as it was before the lesson was copied into the file, or None."""
    item = assignment.item(item_id)
    for slide in read_plan(assignment.data).slides:
        if item and slide.line == item.line and slide.lesson_copy:
            with suppress(ScriptError):
                return _item(attrs.evolve(slide, directives=()), assignment.id)
    return None


def _comments(plan: ClassPlan, start: str) -> Iterator[str]:
    """Yield the rest of each line in the front matter that has this start."""
    return (line.removeprefix(start) for line in plan.head.splitlines() if line.startswith(start))


def _checked_item(
    slide: Slide,
    plan: ClassPlan,
    items: Mapping[str, AssignmentItem],
    lessons: dict[str, list[str]],
) -> AssignmentItem:
    """Return the item of a slide that follows ``items``, and add its text to ``lessons``. Raises ScriptError."""
    item = _item(slide, plan.assignment_id)
    if first := items.get(item.id):
        message = f"“{item.title}” assigns the same work as “{first.title}”; delete one of them"
        raise ScriptError(message, slide.line, 1)
    if plan.is_page and (need := item.window_need):
        message = (
            f"“{item.title}” {need}, so it can't be assigned on a web page; remove its points or delete the "
            "“form: page” line"
        )
        raise ScriptError(message, slide.line, 1)
    text = _graded_text(slide)
    if slide.lesson and lessons.setdefault(slide.lesson_name, text) != text:
        message = (
            f"this file has two different lessons named “{slide.lesson_name}”; rename one of them"
        )
        raise ScriptError(message, slide.line, 1)
    changes, source = "".join(_comments(plan, f"{COPY_OF_EDITIONS}{item.id} ")), item.source
    if changes and isinstance(source, GeneratedLesson):
        generate = source.generate
        source = attrs.evolve(source, generate=lambda: with_edition_changes(generate(), changes))
    return attrs.evolve(
        item,
        source=source,
        text_hash=_digest((slide.content, changes)),
        is_embedded=bool(item.source and slide.directives),
        is_page=plan.is_page,
        has_attacks=plan.has_attacks and bool(item.rule),
    )


def _digest(value: object) -> str:
    return blake2b(ascii(value).encode(), digest_size=8).hexdigest()


def _graded_text(slide: Slide) -> list[str]:
    """Return the teacher's own texts that affect the points of a slide."""
    if slide.lesson:
        lines = slide.lesson_copy.lines if slide.lesson_copy else []
        return " ".join(line for line in lines if not line.startswith(f"| {COPY_OF}")).split()
    if slide.pool:
        return slide.pool.text.split()
    return [
        word
        for directive in slide.directives
        for word in without_explanations(
            first_directive(directive).whole_text, directive.name
        ).split()
    ]


def _item(slide: Slide, assignment_id: str) -> AssignmentItem:
    """Return a slide with points as a lesson, a test, an exercise or a question. Raises ScriptError."""
    item = AssignmentItem(
        slide.activity, ItemKind.TEST, slide.title, slide.points, assignment_id, line=slide.line
    )
    # Teachers' lessons often have equal names, and each must have its own progress.
    prefix = f"{OWN_LESSON}{assignment_id}-"
    if slide.lesson:
        return _lesson_item(slide, item, prefix)
    if is_test_link(slide.activity):
        if (pool := pool_of(slide, assignment_id)) is None:
            message = (
                f"the questions for “{slide.title}” haven't been generated yet; open this file in “Assign "
                "homework…” and save it"
            )
            raise ScriptError(message, slide.line, 1)
        return attrs.evolve(item, pool=pool)
    scheme, _, rule = slide.activity.partition(":")
    if scheme and rule not in EXERCISES:
        message = f"there's no exercise for the rule “{rule}”" + did_you_mean(rule, EXERCISES)
        raise ScriptError(message, slide.line, 1)
    if scheme:
        return attrs.evolve(item, kind=ItemKind.EXERCISE, rule=rule)
    question = read_question(slide)
    if question is None:
        message = (
            f"“{slide.title}” is worth points but gives students nothing to do; add a question, or link to a "
            "lesson, exercise or test"
        )
        raise ScriptError(message, slide.line, 1)
    name = question.id[:100]
    # Progress stores the position of an answer, so each version has its own. See ``carry_over``.
    lesson = f"{prefix}question-{name}-{_digest(_graded_text(slide))[:6]}"
    text = cache(partial(question_lesson, slide))
    source = GeneratedLesson(lesson, text, has_cluster=len(slide.directives) > 1)
    return attrs.evolve(item, id=f"question:{name}", kind=ItemKind.QUESTION, source=source)


def _lesson_item(slide: Slide, item: AssignmentItem, prefix: str) -> AssignmentItem:
    """Complete ``item`` with the lesson or the step to which its slide links. Raises ScriptError."""
    name, _, step = slide.lesson.partition("#")
    if {*name} & {*"/\\.:"}:  # An assignment from a stranger must not read other files.
        raise ScriptError(f"“{name}” isn't a valid lesson name", slide.line, 1)
    if name == weekly_bug.NAME:
        week = weekly_bug.name_of_week(weekly_bug.today())
        message = f"this lesson changes every week; choose a specific week, such as “{week}”"
        raise ScriptError(message, slide.line, 1)
    source = homework_lesson(slide, prefix)
    if source is None:
        known = [summary.name for summary in shipped_summaries() if summary.name != name]
        message = (
            f"can't find the lesson “{name}”{did_you_mean(name, known) or '.'} To include a lesson in this "
            "file, save the file from “Assign homework…”"
        )
        raise ScriptError(message, slide.line, 1)
    item = attrs.evolve(item, id=f"lesson:{slide.lesson}", source=source)
    if number_of_test(str(source)) and not step:
        return item
    with _lines_in_plan(slide):
        text = LessonText.read(source)
        lesson = text.decode() if slide.directives else text.parse()
    step = lesson.ids.former_steps.get(step, step)
    if step and step not in lesson.ids.steps:
        message = f"the lesson “{lesson.title}” doesn't have a step called “{step}”"
        raise ScriptError(message + did_you_mean(step, lesson.ids.steps), slide.line, 1)
    whole = ItemKind.CHALLENGE if lesson.is_challenge else ItemKind.LESSON
    item = attrs.evolve(item, kind=ItemKind.STEP if step else whole, step=step)
    if not any(lesson.steps[at].has_work for at in item.steps_of(lesson)):
        message = f"“{slide.title}” has no questions or tasks, so it can't be worth points"
        raise ScriptError(message, slide.line, 1)
    return item


@contextmanager
def _lines_in_plan(slide: Slide) -> Iterator[None]:
    """Let an error in a slide's lesson name a line of the class plan."""
    try:
        yield
    except ScriptError as error:
        embedded = slide.lesson_copy
        line = embedded.line + error.line if embedded else slide.line
        raise ScriptError(error.message, line, 1) from error
