"""Writes an assignment as one HTML file, in which students answer by touch and hand in.

The page has no simulator. It shows prepared pictures, and stores first answers.
It also contains the assignment for the window. If the assignment needs the window, the page only says so.
"""

from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import attrs

from raftviz.core.reference.glossary import GLOSSARY, plain_meaning
from raftviz.core.sim.needs import Need
from raftviz.files import page_file
from raftviz.files.export_marks import TextMark
from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.homework.assignment import (
    PAGE_FILE_RULE,
    PAGE_RULES,
    Assignment,
    AssignmentItem,
    ItemKind,
)
from raftviz.teaching.homework.gradebook import ItemScore
from raftviz.teaching.homework.page_form import PageItem, PageLesson, hand_in_data, page_variants
from raftviz.teaching.homework.student_copy import student_copy
from raftviz.teaching.lessons.model.blocks import Block, PlayedAction, SliderBlock, SliderTask, Task
from raftviz.teaching.lessons.model.highlights import highlighted_objects
from raftviz.teaching.lessons.parsing.editions import COPY_OF_EDITIONS
from raftviz.teaching.lessons.running.attacks import solution_attack
from raftviz.teaching.lessons.running.attention import ends_without_text
from raftviz.teaching.lessons.running.passage_texts import is_same_moment
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import StepPart, walk
from raftviz.teaching.lessons.sharing.lesson_parts import omission_texts, panels_below_stage
from raftviz.teaching.lessons.sharing.page_passages import (
    check_case,
    is_lasting,
    line_of,
    narrated_blocks,
    only_closes,
    played_blocks,
    proof_texts,
    result_position,
    work_sentence,
)
from raftviz.teaching.lessons.sharing.part_pictures import part_pictures
from raftviz.teaching.lessons.sharing.shared_run import block_text
from raftviz.ui.teaching.export.drawings import Drawings
from raftviz.ui.teaching.export.fix_pictures import prepared_fix
from raftviz.ui.teaching.export.homework_questions import HomeworkQuestions, tapped_answers
from raftviz.ui.teaching.export.page_html import cover_html, page_html, text_tree
from raftviz.ui.teaching.export.page_panels import PagePanels
from raftviz.ui.teaching.export.stage_pictures import StagePictures
from raftviz.ui.teaching.export.story_pictures import Preparing
from raftviz.ui.teaching.lessons.handouts.slider_pictures import prepared_pictures

_SCRIPTS = (
    "passages",
    "hand_in",
    "homework_store",
    "homework_delivery",
    "picture_stage",
    "wrong_decision",
    "case",
    "fix",
    "homework_step",
)


class HomeworkPageExport:
    """Writes the page of an assignment in small steps."""

    def __init__(self, assignment: Assignment, path: Path) -> None:
        self.progress = 0.0
        """The finished part of the export, from 0 to 1."""
        self._assignment, self._path = assignment, path
        self._pictures = StagePictures(Drawings())
        self._questions = HomeworkQuestions(self._pictures)

    def working(self) -> Generator[None, None, None]:
        """Write the file. Raises OSError or ScriptError. If the export does not finish, no file changes."""
        title, copy = self._assignment.title, student_copy(self._assignment)
        version = page_file.VERSION_WITH_EDITIONS if COPY_OF_EDITIONS in copy else page_file.VERSION
        assignment = {"version": version, "text": copy}
        if self._assignment.is_page:
            data = yield from self._data()
            html = page_html("homework", title, *_SCRIPTS, data=data, assignment=assignment)
        else:
            html = cover_html(title, assignment)
        write_atomically(self._path, TextMark.HOMEWORK.add_to(html.decode()))
        self.progress = 1.0

    def _data(self) -> Preparing:
        """Return what the scripts of the page read."""
        assignment, prepared, items = self._assignment, [], []
        for item in assignment.items:
            lessons, variants = [], []
            share = 0.99 / len(assignment.items) / max(1, len(item.page_numbers))
            for lesson in page_variants(item):
                lessons.append(lesson)
                variants += [(yield from self._lesson(lesson, share))]
            prepared.append(PageItem(item, tuple(lessons)))
            items.append(
                {
                    "id": item.id,
                    "title": item.title,
                    "listTitle": item.list_title,
                    "points": item.points,
                    "earned": _earned(item, len(lessons[0].questions)),
                    "isTest": item.kind is ItemKind.TEST,
                    "noun": item.question_noun,
                    "variants": variants,
                }
            )
        glossary = sorted(GLOSSARY, key=lambda entry: entry.word.lower())
        return {
            "id": assignment.id,
            "title": assignment.title,
            "items": items,
            "rules": PAGE_RULES,
            "fileRule": PAGE_FILE_RULE,
            "handIn": hand_in_data(assignment, prepared),
            "glossary": [(entry.word, plain_meaning(entry)) for entry in glossary],
            **self._pictures.data,
        }

    def _lesson(self, variant: PageLesson, share: float) -> Preparing:
        """Solve the assigned steps of a lesson, and return their texts, pictures and questions for the page."""
        run, steps = LessonRun(variant.lesson), []
        keys = {question.answer.question.id: question.key for question in variant.questions}
        parts: list[dict[str, Any]] = []
        panels: PagePanels | None = None
        before: StepPart | None = None
        for solved in _without_slider_tasks(walk(run, variant.steps)):
            step, part = run.current.step, attrs.evolve(solved, result=result_position(solved))
            check_case(part)
            if panels is None:
                ids = [*panels_below_stage(step)]
                if Need("timeline") in step.needs:
                    ids.append("timeline")
                panels = PagePanels(self._pictures.charts, run.session, ids)
            stage = {} if step.case or step.fix else self._stage(run, part, panels)
            parts.append(_words(run, part, before) | stage)
            before = None if part.is_last else part
            if answer := part.answer:
                question = yield from self._questions.preparing(run, part, answer, panels)
                parts[-1]["question"] = {**question, "key": keys[answer.question.id]}
            if fix := part.start.state.current.open_fix:
                attack = solution_attack(run.lesson, fix)
                parts[-1]["fix"] = yield from prepared_fix(self._pictures, run.session, fix, attack)
            if part.is_last:
                proof = [text_tree(line, {}) for line in proof_texts(step)]
                steps.append({"title": step.title, "parts": parts, "proof": proof})
                parts, panels = [], None
                self.progress += share / len(variant.steps)
            yield
        return {"steps": steps}

    def _stage(self, run: LessonRun, part: StepPart, panels: PagePanels) -> dict[str, Any]:
        if part.start.state.current.study or not run.lesson.has_cluster:
            return {"playback": []}
        answer = part.answer
        tapped = tapped_answers(run, part, answer) if answer else {}
        first, *later = part_pictures(run, part)
        position = part.end if part.is_last else part.start
        view, step = position.view_directive, position.state.current
        if not ends_without_text(step):  # As in the window, the author's text has the word.
            first = attrs.evolve(first, phrase="", is_violation=False)
            if position.cursor == step.student_start:
                first = attrs.evolve(first, subject=first.subject.without_outlines())
        names = (*view.highlight, *view.select) if view and view in part.blocks else ()
        highlighted = frozenset(highlighted_objects(names, first.moment))
        rest = self._pictures.stage(first, tapped, panels, highlighted)
        playback = [self._pictures.stage(picture, panels=panels) for picture in later]
        return {"rest": rest, "playback": playback}


def _without_slider_tasks(parts: Iterator[StepPart]) -> Iterator[StepPart]:
    """Join the goal of sliders with the next part, because the page has nothing to play for it."""
    waiting: tuple[Block, ...] = ()
    for part in parts:
        if part.start.state.current.slider_task:
            waiting = part.blocks
        else:
            yield attrs.evolve(part, blocks=(*waiting, *part.blocks))
            waiting = ()


def _earned(item: AssignmentItem, questions: int) -> list[float]:
    """Return the points for each number of correct answers, because a browser rounds differently."""
    return [ItemScore(item.id, item.points, questions, at).points for at in range(questions + 1)]


def _words(run: LessonRun, part: StepPart, before: StepPart | None) -> dict[str, Any]:
    """Return the texts of a part, and how it follows the part ``before`` it in its step."""
    step, played = part.start.state.current, played_blocks(part)
    pictures = {**run.lesson.pictures, **prepared_pictures(step.study)}
    texts = [*filter(None, map(_text, narrated_blocks(part)))]
    texts += omission_texts(step.step, ()) if before is None else ()
    return {
        "texts": [text_tree(text, pictures) for text in texts],
        "line": line_of(texts),
        "isLasting": is_lasting(texts),
        "work": [text_tree(_text(block), {}) for block in played],
        "workLine": line_of(map(work_sentence, played)),
        "isPlay": any(isinstance(block, PlayedAction) for block in played),
        "hasSliders": any(isinstance(block, SliderBlock) for block in part.blocks),
        "closes": before is not None and only_closes(part),
        "sharesMoment": before is not None and is_same_moment(before.result, part.start.cursor),
    }


def _text(block: Block) -> str:
    """Return a text in Markdown, without instructions that need the window."""
    if not isinstance(block, Task):
        return block_text(block)
    label = "Task" if isinstance(block, SliderTask) else "Task (this page does it for you)"
    return f"> *{label}:* {work_sentence(block)}"
