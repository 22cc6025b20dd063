"""Write a played story as a lesson, in which students play each step and answer its questions."""

import json
from collections.abc import Collection, Generator, Iterator
from pathlib import Path

import attrs

from raftviz.core.explain.moves.titles import played_title
from raftviz.core.session.significance import after_main_event
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.types import Request
from raftviz.core.sim.decisions.decision import ACCEPT
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.whiteboard import REST_US
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import MOST_WORDS, check_lesson
from raftviz.teaching.lessons.authoring.lesson_warnings import RECOMMENDED_WORDS
from raftviz.teaching.lessons.authoring.templates import free_path, start_settings
from raftviz.teaching.lessons.markup.escapes import escaped_line, one_line
from raftviz.teaching.lessons.markup.markdown import as_paragraph, words_in
from raftviz.teaching.lessons.model.ids import id_from
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Option, Question
from raftviz.teaching.lessons.parsing.directive import Directive, directive_text
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.parsing.question_parser import ALWAYS
from raftviz.teaching.lessons.running.arrival import find_arrival
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from raftviz.teaching.lessons.sharing.shared_run import Prediction
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_runs import question_directive, question_in
from raftviz.teaching.slides.story import Story
from raftviz.teaching.slides.story_draft import StoryDraft
from raftviz.teaching.slides.story_moves import MoveWriter
from raftviz.teaching.slides.story_steps import slide_moment, step_sentence

NO_OWN_RUN = "this slide has no moves of its own. To change a lesson, use “Write a lesson…”"
RECORDED = (
    "a lesson can only replay a simulation, and this run is a recording. Save it as a slide instead"
)
COMPARED = "a lesson can only show one run, and this story compares two. Save it as a slide instead"
HIDDEN_BUG = "the lesson file would give away this run's hidden bug. Save it as a slide instead"
BRANCHED = (
    "a lesson can only follow one branch. End the story before it switches to the other branch"
)
TOO_WORDY = f"a lesson can only show {MOST_WORDS} words at a time. Shorten the longest caption"

_MOST_WRONG_ANSWERS = 7
_MOST_BLOCKS = 24


def lesson_obstacle(draft: StoryDraft) -> str:
    """Return why a story cannot become a lesson, or an empty text."""
    session, stops = draft.prepared.session, draft.prepared.stops
    obstacles = {
        NO_OWN_RUN: not draft.can_ask,
        RECORDED: not session.history.is_repeatable,
        COMPARED: session.compared is not None,
        HIDDEN_BUG: bool(session.history.hidden_variants),
        BRANCHED: len({stop.cursor.branch for stop in stops}) > 1,
        TOO_WORDY: any(len(stop.sentence.split()) > MOST_WORDS for stop in stops),
    }
    return next((obstacle for obstacle, applies in obstacles.items() if applies), "")


def writing_lesson(story: Story) -> Generator[None, None, str]:
    """Return a lesson that passes the check and repeats the story. Raises SlideError."""
    if obstacle := next(filter(None, map(lesson_obstacle, story.parts)), ""):
        raise SlideError(obstacle)
    text, fault = yield from _trying(story, ())
    if fault:
        # “{decide}” cannot wait for a message that the user delivers, or within an interrupted move.
        fixed = []
        for part in story.parts:
            _, own_fault = yield from _trying(Story((part,)), ())
            if own_fault:
                fixed.append(part)
        text, fault = yield from _trying(story, fixed or story.parts)
    if fault:
        raise SlideError(f"this story can't be turned into a lesson: {fault}")
    return text


def _trying(story: Story, fixed: Collection[StoryDraft]) -> Generator[None, None, tuple[str, str]]:
    """Return a lesson and its first error. The parts in ``fixed`` ask without ``{decide}``."""
    text = _LessonWriter(story, fixed).text()
    try:
        return text, (yield from _checking(text, story))
    except ScriptError as error:
        return text, error.message


def saving_lesson(story: Story, folder: Path) -> Generator[None, None, Path]:
    """Save the lesson under a name that is still free, and return its file. Raises SlideError."""
    text = yield from writing_lesson(story)
    try:
        folder.mkdir(parents=True, exist_ok=True)
        # The prefix keeps the name apart from those of raftviz's own lessons.
        path = free_path(folder, f"my-{id_from(story.slide.title)[:40].strip('-') or 'story'}")
        write_atomically(path, text.encode())
    except OSError as error:
        raise SlideError(f"couldn't save the lesson in {folder}: {error.strerror}") from error
    return path


def _checking(text: str, story: Story) -> Generator[None, None, str]:
    """Return the first error of a lesson, or an empty text. Raises ScriptError."""
    lesson, draft = decode_lesson(text.encode(), ""), story.parts[-1]
    questions = (part.question for part in story.parts)
    if faults := check_lesson(lambda _: lesson, set()):
        return faults[0].sentence
    run = LessonRun(lesson)
    for part in walk(run, range(len(lesson.steps))):
        question = next(questions) if part.answer else None
        posed = part.answer.decision if part.answer else None
        meant = question.decision if isinstance(question, DecisionQuestion) else None
        if posed and meant and posed.flight.id != meant.flight.id:
            return "it would ask about a different message"
        yield
    end, session = draft.moment_at(draft.kept[-1]), run.session
    reached = session.history.state_at(session.branch, min(end.count, session.count))
    return "" if reached.hosts == end.state.hosts else "its moves would lead to a different result"


class _LessonWriter:
    """Writes a ``{play}`` and a paragraph for each step of a story."""

    def __init__(self, story: Story, fixed: Collection[StoryDraft]) -> None:
        self._story, self._fixed, draft = story, fixed, story.parts[-1]
        self._session, self._branch = draft.prepared.session, draft.prepared.stops[0].cursor.branch
        self._writer = MoveWriter(self._session.history, self._branch)
        self._reached = Cursor(self._branch, 0, 0)
        self._parts: list[list[str]] = [[]]
        self._words = 0
        self._waiting: list[tuple[int, str]] = []
        """The sentences of steps within a move that has not been played yet, with their counts."""

    def text(self) -> str:
        """Return the text of the file."""
        draft, steps, kept = self._story.parts[0], self._story.steps, self._story.kept
        start = self._statements(self._pause_before(steps[kept[0]].stop.cursor))
        for at in kept:
            self._tell(steps[at].part, steps[at].index)
        if note := draft.slide.note.strip():
            self._parts[0].insert(0, directive_text("notes", map(escaped_line, note.splitlines())))
        head = [
            f"title: {json.dumps(one_line(draft.slide.title), ensure_ascii=False)}",
            f"minutes: {max(1, draft.slide.minutes)}",
            *(f"{key}: {text}" for key, text in draft.settings.items() if key in ("show", "hide")),
            start_settings(self._session.history.settings, start),
        ]
        parts = ("\n".join((f"# Part {at}\n", *part)) for at, part in enumerate(self._parts, 1))
        return "\n".join(("---", *head, "---\n", *parts))

    def _tell(self, draft: StoryDraft, at: int) -> None:
        assert draft.prepared.slide_run is not None
        step, prediction, asked = draft.steps[at], draft.prepared.slide_run.prediction, draft.asked
        if at == asked and prediction:
            self._ask(draft, prediction, step.sentence)
            return
        if step.cursor.count < self._reached.count and not step.sentence:
            return  # The answer has already played this step.
        pause = self._pause_after(step.cursor)
        is_early = asked is not None and at < asked
        usual = step_sentence(draft.prepared.session, step.cursor, is_before_vote=is_early)
        sentence = step.sentence or usual
        if is_early and prediction and pause.count > prediction.asked.count:
            self._waiting.append((step.cursor.count, sentence))
            return
        told = after_main_event(draft.moment_at(at)).count - 1
        self._add(pause, sentence, () if step.name in draft.choices.sentences else (told,))

    def _ask(self, draft: StoryDraft, prediction: Prediction, sentence: str) -> None:
        """Add the moves that lead to a story's question, and then the question, to the lesson."""
        question, asked = prediction.question, prediction.asked
        if self._words:  # A question hides commits and values from the start of its part.
            self._begin_part()
        if (
            isinstance(question, DecisionQuestion)
            and question.decision
            and draft not in self._fixed
        ):
            # The title of a copy would say that its receiver accepts it.
            untitled = range(asked.count) if question.decision.name == ACCEPT else ()
            start = self._decision_start(asked)
            self._add(
                start, sentence or "Now it's your turn to decide for a server.", untitled, asked
            )
            directive = question_directive(self._counted_from(start, question))
            self._reached = prediction.known
        else:
            if isinstance(question, DecisionQuestion):
                asked = self._position(asked.count - 1)
            pause = attrs.evolve(self._pause_before(asked), branch=self._branch)
            if pause.count < asked.count and sentence not in draft.choices.sentences.values():
                sentence = ""  # It tells a move that students play after their answer.
            usual = step_sentence(self._session, pause, is_before_vote=True)
            told = after_main_event(slide_moment(self._session, pause)).count - 1
            self._add(pause, sentence or usual, (told,))
            directive = self._fixed_question(draft, prediction)
        self._parts[-1].append(directive_text(directive.name, directive.lines, directive.rest))

    def _decision_start(self, asked: Cursor) -> Cursor:
        """Return where ``{decide}`` begins to wait. On the whiteboard, this is the start of the move."""
        numbers = [number for number, _ in self._actions(asked)]
        if numbers and self._session.history.network_at(self._branch, asked.count).is_whiteboard:
            return self._position(numbers[-1] + 1)
        return attrs.evolve(asked, branch=self._branch)

    def _counted_from(self, start: Cursor, question: DecisionQuestion) -> DecisionQuestion:
        """Return the question with the number that its message has among those after a position."""
        assert question.decision is not None
        nth = 1
        while True:
            counted = attrs.evolve(question, message=attrs.evolve(question.message, nth=nth))
            arrival = find_arrival(self._session.history, start, counted)
            if arrival is None or arrival.flight.id == question.decision.flight.id:
                return counted
            nth += 1

    def _fixed_question(self, draft: StoryDraft, prediction: Prediction) -> Directive:
        """Mark the answer that the story gives, because it depends on moves that students play later."""
        question, right = prediction.question, prediction.correct
        choices = question.choices(self._session.history.most_servers)
        if isinstance(question, PointQuestion) or right not in choices:
            written = question_in(draft.slide.directives)
            assert written is not None
            return written
        wrong = [value for value in choices if value != right][:_MOST_WRONG_ANSWERS]
        options = tuple(
            Option(text, ALWAYS, 0)
            if value == right
            else Option(text, ALWAYS.negated, 0, question.belief(value), question.why_wrong(value))
            for value, text in choices.items()
            if value in (right, *wrong)
        )
        number = self._story.parts.index(draft) + 1
        name = f"question-{number}" if number > 1 else "question"
        fixed = Question(0, prediction.text, name, options, question.because, is_marked=True)
        return question_directive(attrs.evolve(fixed, is_shuffled=question.is_shuffled))

    def _add(
        self, end: Cursor, sentence: str, untitled: Collection[int], asked: Cursor | None = None
    ) -> None:
        """Play up to a position, and describe it. A decision then runs on to ``asked``.

        The ``{play}`` announces its actions, except for those in the events ``untitled``.
        """
        shown = (asked or end).count
        earlier = [text for count, text in self._waiting if count <= shown]
        del self._waiting[: len(earlier)]
        sentence = " ".join((*earlier, sentence))
        paragraph = as_paragraph(sentence)
        is_full = self._words and self._words + words_in(paragraph) > RECOMMENDED_WORDS
        if is_full or len(self._parts[-1]) >= _MOST_BLOCKS:
            self._begin_part()
        titles = dict(self._move_titles(asked or end))
        is_title = bool(self._words) and sentence == " ".join(titles.values())
        new = (
            title
            for number, title in titles.items()
            if is_title or not (number in untitled or title[:-1].lower() in sentence.lower())
        )
        has_events = end.count > self._reached.count
        if lines := self._statements(end, is_timed=asked is None or asked.time_us == end.time_us):
            title = " ".join(new) or "Watch the next step."
            self._parts[-1].append(directive_text("play", lines, title))
        elif has_events:
            # Without a “{do}”, the text would stand beside the picture of the decision within this move.
            name = f"move of part {len(self._parts)}"
            self._parts[-1].append(directive_text("do", [f'bookmark "{name}"']))
        if not is_title:
            self._parts[-1].append(f"{paragraph}\n")
            self._words += words_in(paragraph)

    def _begin_part(self) -> None:
        """Go back to where the previous part ended, because students may have played on."""
        name = f'"part {len(self._parts) + 1}"'
        self._parts[-1].append(directive_text("do", [f"bookmark {name}"]))
        self._parts.append([directive_text("do", [f"branch {name} from {name}"])])
        self._words = 0

    def _actions(self, end: Cursor) -> Iterator[tuple[int, ActionPerformed]]:
        for number in sorted(self._branch.act_numbers(self._reached.count, end.count)):
            event = self._branch[number].event
            assert isinstance(event, ActionPerformed)
            yield number, event

    def _move_titles(self, end: Cursor) -> Iterator[tuple[int, str]]:
        history, branch = self._session.history, self._branch
        for number, event in self._actions(end):
            lacks_server = isinstance(event.act, Request) and not event.act.target
            if not (event.note or lacks_server):
                yield number, f"{played_title(history, branch, number, end.count)}."

    def _statements(self, end: Cursor, *, is_timed: bool = True) -> list[str]:
        """Return the statements that lead on to a position. Unless it ``is_timed``, only the actions."""
        if (end.count, end.time_us) <= (self._reached.count, self._reached.time_us):
            return []
        lines = [self._writer.action(number) for number, _ in self._actions(end)]
        if is_timed and (position := self._writer.position(end.count, end.time_us)):
            lines.append(position)
        self._reached = end
        return lines

    def _position(self, count: int) -> Cursor:
        return Cursor(self._branch, count, self._branch.time_at(count))

    def _can_pause(self, count: int) -> bool:
        """Return whether a lesson can wait here. On the whiteboard, it first finishes the move."""
        branch = self._branch
        if (
            count == len(branch)
            or not self._session.history.network_at(branch, count).is_whiteboard
        ):
            return True
        return (
            self._writer.rests(count) and branch[count].time_us >= branch.time_at(count) + REST_US
        )

    def _pause_before(self, cursor: Cursor) -> Cursor:
        while not self._can_pause(cursor.count):
            cursor = self._position(cursor.count - 1)
        return cursor

    def _pause_after(self, cursor: Cursor) -> Cursor:
        while not self._can_pause(cursor.count):
            cursor = self._position(cursor.count + 1)
        return cursor
