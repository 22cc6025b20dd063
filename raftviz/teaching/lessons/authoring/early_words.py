"""Find words of the glossary that a lesson of the course uses before a later lesson introduces them.

The first lesson that links to a word, or has it among its goals, introduces this word.
Students can skip an optional lesson, so no other lesson can rely on its words.
Teachers' lessons have no place in the course, so no word is too early for them.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path

from raftviz.core.explain.rule_checks.decision_text import verdict_text
from raftviz.core.reference.glossary import GlossaryEntry, entry_of, words_in
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.blocks import Block, Hint, PlayedAction, Prose, Task
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.parsing.outline import lesson_numbers, main_path, shipped_summaries
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.tools.consequences.consequence import Consequence
from raftviz.tools.search.verdict.stored import stored_verdict

_EVERYDAY_WORDS = frozenset({"crash", "election", "vote"})
"""Beginners understand these words before a lesson teaches their rules."""


class LaterWords:
    """The words that the course introduces after a lesson."""

    def __init__(self, lesson: Lesson) -> None:
        self._lesson, self._numbers = lesson, _later_words(lesson)

    def in_texts(self) -> Iterator[LessonFault]:
        """Yield a warning for each of these words in a title or a block."""
        for step in self._lesson.steps:
            yield from self._warnings([step.title], step.line, "the title")
            for block in step.blocks:
                texts = map(without_markup, _written_texts(block))
                yield from self._warnings(texts, block.line, "the text")

    def in_pictures(self) -> Iterator[LessonFault]:
        """Yield a warning if the pictures compare logs before the course explains this."""
        details = self._lesson.steps[-1].details
        is_hidden = not details.postponed.isdisjoint(("terms", "log_checks"))
        if entry_of("consistency check") in self._numbers and not is_hidden:
            message = "students don't learn how servers compare logs until a later lesson; add “log_checks” to “hide”"
            yield LessonFault(1, message)

    def in_feedback(self, answer: Answer, found: Consequence | None) -> Iterator[LessonFault]:
        """Yield a warning for each of these words that raftviz writes after a wrong answer."""
        texts = _generated_texts(answer, found)
        return self._warnings(texts, answer.question.line, "the feedback for a wrong answer")

    def _warnings(self, texts: Iterable[str], line: int, place: str) -> Iterator[LessonFault]:
        for entry in words_in("\n".join(texts)) if self._numbers else ():
            if number := self._numbers.get(entry):
                message = (
                    f"{place} uses “{entry.word}”, which isn't introduced until lesson {number}; avoid the "
                    f"word or explain it with a link to “word:{entry.word}”"
                )
                yield LessonFault(line, message)


def _later_words(lesson: Lesson) -> dict[GlossaryEntry, int]:
    """Return each word that students may not know yet, with the number of the lesson that introduces it."""
    is_shipped = bool(lesson.folder) and catalog.is_bundled(Path(lesson.folder))
    numbers = lesson_numbers() if is_shipped else {}
    if lesson.name not in numbers:
        return {}
    main = main_path()
    offered_by = {found.name: found.optional_after for found in shipped_summaries()}[lesson.name]
    reached = numbers.get(offered_by, numbers[lesson.name])
    known = [name for name in main if numbers[name] <= reached] + [lesson.name]
    first: dict[GlossaryEntry, str] = {}
    for name in dict.fromkeys((*known, *numbers)):
        path = catalog.find_lesson(name)
        assert isinstance(path, Path)
        other = lesson if name == lesson.name else catalog.read_listed_file(path).lesson
        for entry in _introduced_words(other) if other else ():
            first.setdefault(entry, name)
    return {entry: numbers[name] for entry, name in first.items() if name not in known}


def _introduced_words(lesson: Lesson) -> Iterator[GlossaryEntry]:
    links = (target.partition(":") for _, target in lesson.links)
    words = *lesson.goals, *(word for kind, _, word in links if kind == "word")
    return (entry for entry in map(entry_of, words) if entry and entry.word not in _EVERYDAY_WORDS)


def _written_texts(block: Block) -> Iterator[str]:
    """Yield the author's texts that students read."""
    match block:
        case Prose() | Hint():
            yield block.text
        case PlayedAction():
            yield block.sentence
        case Task():
            yield from (block.sentence, *(result.sentence for result in block.results))
        case DecisionQuestion():
            yield from (block.own_question, block.own_because)
        case Question():
            yield from (block.question, block.because)
            for option in block.options:
                yield from (option.text, option.because)
                if idea := option.idea:
                    yield from (idea.opening, *(scene.text for scene in idea.scenes), idea.ending)


def _generated_texts(answer: Answer, found: Consequence | None) -> Iterator[str]:
    if answer.decision and found:
        yield str(verdict_text(answer.decision))
        yield from (*found.yours.texts, found.yours.ending, found.rafts.ending)
    for option in answer.question.options:
        verdict = stored_verdict([option.belief]) if option.belief and not option.idea else None
        if verdict and verdict.story:
            yield from (*(move.text for move in verdict.story.moves), str(verdict.ending))
