"""The run of a slide, and the stops between which a teacher moves."""

import base64
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import takewhile

import attrs

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.session.selection import Picked, PickedMessage, server_of
from raftviz.core.session.session import Session
from raftviz.core.session.staged_diagram import StagedDiagram
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import MessageSelector, NoEffect
from raftviz.core.sim.actions.messages import Drop
from raftviz.core.sim.history import Branch
from raftviz.core.sim.needs import Need, Needs
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.secrecy.sources import of_slide
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.markup.markdown import as_markdown
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.need_words import needs_of_block, needs_of_sentence
from raftviz.teaching.lessons.model.pointing import without_answers
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.run_progress import LessonState
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.sharing.shared_run import (
    CaptionedStop,
    DiagramCue,
    Prediction,
    SharedRun,
    shared_step,
    sides_of,
)
from raftviz.teaching.slides.figure_boxes import ShownBox, box_at, box_markdown
from raftviz.teaching.slides.retold_step import retold_step
from raftviz.teaching.slides.slide_runs import SPEEDS, SlideRun
from raftviz.teaching.slides.stop_choices import StopChoices
from raftviz.teaching.slides.story_steps import STEP_NAME

_FIGURE_SPEED = Fraction(1, 5)
"""A figure shows no messages, so the class need not wait for them."""

_LIST_ITEM = re.compile(r"\d+\. ")


class SlideError(ValueError):
    """Raised if a slide cannot be shown. The message says what is missing."""


@attrs.frozen
class ExportedPicture:
    """A picture for a handout, a web page or a PDF file. ``kind`` is the format of ``data``."""

    kind: str
    data: bytes
    size: tuple[int, int]

    @property
    def url(self) -> str:
        """A URL that contains the picture."""
        return f"data:image/{self.kind};base64,{base64.b64encode(self.data).decode()}"

    def added_to(self, run: SharedRun) -> SharedRun:
        """Return a run whose text begins with the picture."""
        passages = f"![{as_markdown(run.title)}](picture)", *run.passages
        return attrs.evolve(run, passages=passages, pictures={"picture": self.url})


@attrs.frozen
class Stop:
    """A position in a slide. If the slide has a lesson or a question, ``state`` is what the class sees of it.

    ``approach`` is what the class sees while the run plays from the previous stop to this one.
    """

    cursor: Cursor
    state: LessonState | None = None
    approach: LessonState | None = None
    name: str = ""
    """The name in the plan's file: a bookmark, a time, or the step of a lesson and what the stop shows."""
    numbered_name: str = ""
    """The step of a lesson, and the stop's position in it. Older plans have this name."""
    sentence: str = ""
    """The teacher's sentence, or else the bookmark's public note. It replaces the sentence about the event."""
    is_main: bool = True
    """Whether the stop is at a bookmark, a question, an answer, or a new text of a lesson."""
    follows_pause: bool = False
    """Whether the stop asks a question, and the previous one shows the same events.

    Stored plans can rely on either of the two to ask it. So the question stays unless both are removed.
    """


@attrs.define(eq=False)
class PreparedSlide:
    """The run of a slide, and its stops. A question about a slide run is a lesson with one step and no text."""

    session: Session
    choices: StopChoices
    run: LessonRun | None = None
    slide_run: SlideRun | None = None
    text: LessonText | None = None
    """The text of the lesson, if the slide shows a lesson."""
    steps: range = range(0)
    """The indexes of the lesson's steps that the slide shows."""
    _coming: Iterator[Sequence[Stop]] = attrs.field(factory=lambda: iter(()))
    stops: list[Stop] = attrs.field(factory=list)
    all_stops: list[Stop] = attrs.field(factory=list)
    """The stops, and those that the teacher has removed."""
    unknown_stops: list[ScriptError] = attrs.field(factory=list)
    """The lines that name stops, or parts of a diagram, that the run lacks. The slide is shown without them."""
    step_fault: str = ""
    """An error message if the slide links to an unknown step. The slide then shows the whole lesson."""
    rehearsal: "PreparedSlide | None" = None
    """A separate run of the slide's lesson. It finds later stops while the class sees an earlier one."""
    diagram_at: Callable[[Stop], StagedDiagram | None] | None = None
    """If a slide run has a diagram, a function that returns it for the stops that show it."""
    image: ExportedPicture | None = None
    """In an export, the picture beside a poll that has no cluster."""

    def __attrs_post_init__(self) -> None:
        guard, names = self.session.spoilers, self.session.moment.naming.clients.values()
        for sentence in self.choices.sentences.values():
            guard.needs |= needs_of_sentence(sentence, names)
        if self.slide_run and self.slide_run.prediction:
            guard.needs |= needs_of_block(self.slide_run.prediction.question, names)

    def needs_at(self, stop: Stop) -> Needs:
        """Return the needs of a stop's sentence. Without one, raftviz tells the event, and can name any client."""
        if not stop.sentence:
            return frozenset({Need("clients")})
        return needs_of_sentence(stop.sentence, self.session.moment.naming.clients.values())

    def add(self, stops: Iterable[Stop]) -> None:
        """Append stops, with the teacher's choices."""
        for stop in stops:
            choices = self.choices = self.choices.renamed({stop.numbered_name: stop.name})
            chosen = attrs.evolve(stop, sentence=choices.sentences.get(stop.name, stop.sentence))
            self.all_stops.append(chosen)
            if stop.name not in choices.removed and (stop.is_main or not choices.only_bookmarks):
                self.stops.append(chosen)
            elif stop.follows_pause and self.stops and self.stops[-1] is self.all_stops[-2]:
                self.stops[-1] = attrs.evolve(chosen, sentence=self.stops[-1].sentence)

    @property
    def current_stop(self) -> Stop | None:
        """The stop at which the session is, or None."""
        cursor, run = self.session.cursor, self.run
        here = (stop for stop in self.stops if stop.cursor == cursor)
        return next(
            (
                stop
                for stop in here
                if not (run and stop.state) or stop.state.place == run.state.place
            ),
            None,
        )

    @property
    def has_list(self) -> bool:
        """Whether a sentence begins with a number, such as “1.”."""
        return any(_LIST_ITEM.match(stop.sentence) for stop in self.stops)

    def sentences_at(self, stop: Stop) -> str:
        """Return the sentence of a stop. A numbered sentence follows the earlier ones, so that a list grows."""
        if not _LIST_ITEM.match(stop.sentence):
            return stop.sentence
        stops = *takewhile(lambda other: other is not stop, self.stops), stop
        return "\n\n".join(item.sentence for item in stops if _LIST_ITEM.match(item.sentence))

    @property
    def has_cluster(self) -> bool:
        """Whether the slide shows a cluster, and not only a question or Figure 2."""
        return not self.shows_only_figure and (self.run is None or self.run.lesson.has_cluster)

    @property
    def shows_only_figure(self) -> bool:
        """Whether boxes of Figure 2 take the place of a cluster."""
        return self.slide_run is not None and not self.slide_run.has_run

    def figure_at(self, stop: Stop) -> str:
        """Return the name of the box of Figure 2 that the plan asks for at a stop, or an empty text."""
        if self.shows_only_figure:
            return stop.name
        return self.slide_run.figure if self.slide_run else ""

    def _figure_passages(self) -> list[str]:
        """Return each box of Figure 2 that the stops show, once. They come after the slide's question."""
        if self.shows_only_figure:
            return [box_markdown(ShownBox.whole(stop.name)) for stop in self.stops]
        boxes = []
        for stop in filter(self.figure_at, self.stops):
            cursor = self.session.second_cursor()
            cursor.restore_cursor(stop.cursor)
            moment = attrs.evolve(cursor.moment, secrecy=NO_SECRETS)
            box = box_at(moment, shown_caption(cursor, cursor.told_moment), self.figure_at(stop))
            boxes.append(box_markdown(box))
        return [*dict.fromkeys(boxes)]

    @property
    def shows_cluster(self) -> bool:
        """Whether the slide has a cluster, and no sliders cover it now."""
        return self.has_cluster and not (self.run and self.run.current.study)

    @property
    def picture(self) -> str:
        """One of ``PICTURES``. A diagram takes the place of each of them."""
        return self.slide_run.picture if self.slide_run else "stage"

    @property
    def labels(self) -> tuple[str, ...]:
        """The words before the rows of a figure."""
        return self.slide_run.labels if self.slide_run else ()

    @property
    def panels(self) -> tuple[str, ...]:
        """The ids of the panels that belong to a slide run."""
        return self.slide_run.panels if self.slide_run else ()

    @property
    def selected(self) -> Picked | None:
        """The object that the slide selects. If this could answer the question, it waits for the answer."""
        selected = (self.slide_run.selected or self._named_message) if self.slide_run else None
        unmarked = self.session.spoilers.secrecy.unmarked_servers
        return None if unmarked and server_of(selected) in (None, *unmarked) else selected

    @property
    def _named_message(self) -> PickedMessage | None:
        selectors = self.slide_run.selected_messages if self.slide_run else ()
        return next(filter(None, map(self.message_in_flight, selectors)), None)

    def message_in_flight(self, selector: MessageSelector) -> PickedMessage | None:
        """Return the message that this name means now, as it would after “drop”."""
        with suppress(NoEffect):
            return PickedMessage(Drop(selector).flight(self.session.moment.state).id)
        return None

    @property
    def selects_message(self) -> bool:
        """Whether a stop can show the fields of a message."""
        run = self.slide_run
        return bool(run and (run.selected_messages or isinstance(run.selected, PickedMessage)))

    @property
    def speed(self) -> Fraction | None:
        """The playback speed, or None for the automatic speed."""
        speed = SPEEDS[self.slide_run.play] if self.slide_run else None
        return speed or (_FIGURE_SPEED if self.picture == "figure" else None)

    @property
    def is_outdated(self) -> bool:
        """Whether the lesson's file has changed or is gone."""
        try:
            return self.text is not None and LessonText.read(self.text.source) != self.text
        except LessonNotFoundError:
            return True

    def has_stop(self, index: int) -> bool:
        """Return whether the stop with this index exists. This can move the session. Raises SlideError.

        A lesson is simulated only when it is needed, so that a teacher can also do its tasks by hand.
        """
        try:
            while index >= len(self.stops) and self.find_more_stops():
                pass
        except ScriptError as error:
            raise SlideError(f"the lesson has an error: {error}") from error
        return 0 <= index < len(self.stops)

    def find_more_stops(self) -> bool:
        """Simulate the lesson up to its next stops. Return False at its end. Raises ScriptError."""
        if self.text is None:
            return False
        if self.all_stops:
            self.restore(self.all_stops[-1])
        more = next(self._coming, None)
        self.add(more or ())
        return more is not None

    def stops_of_step(self, number: int) -> list[Stop]:
        """Return all stops in a step of the lesson, or of a slide run. The session does not move."""
        if (other := self.rehearsal) is None:
            return self.stops
        with suppress(SlideError):  # The class hears of an error when the slide reaches it.
            while all(stop.state and stop.state.number <= number for stop in other.stops[-1:]):
                if not other.has_stop(len(other.stops)):
                    break
        return [stop for stop in other.stops if stop.state and stop.state.number == number]

    def restore(self, stop: Stop) -> None:
        """Move the session and the lesson to a stop."""
        self.session.restore_cursor(stop.cursor)
        self.session.come_to_rest()
        if self.run is not None and stop.state is not None:
            self.run.restore(stop.state)

    def correct_answer(self, question: Question) -> float | None:
        """Return the correct answer to the open question. The session must be at this question."""
        assert self.run is not None
        if self.slide_run is not None and self.slide_run.prediction is not None:
            return self.slide_run.prediction.correct
        try:
            return self.run.questions.correct_answer(question).value
        except ScriptError:
            return None

    def retold_lesson(self) -> Lesson:
        """Return the slide's lesson with the teacher's sentences. This can move the session. Raises SlideError."""
        assert self.run is not None
        lesson = self.run.lesson
        if not self.choices.sentences:
            return lesson
        while self.has_stop(len(self.stops)):
            pass
        steps = [*lesson.steps]
        for number in self.steps:
            stops = [
                (stop.state.steps[number], stop.sentence)
                for stop in self.stops
                if stop.state and stop.state.number == number
            ]
            steps[number] = retold_step(steps[number], stops)
        return attrs.evolve(lesson, steps=tuple(steps))

    def _passages(
        self, prediction: Prediction | None, names: Collection[str]
    ) -> Iterator[str | Prediction]:
        """Yield the sentences of the stops with these names, and the question at its place among them."""
        sentences = []
        for stop in self.all_stops:
            if stop.sentence and stop.name in names and stop.name not in self.choices.removed:
                sentences.append(stop.sentence)
            is_vote = stop.state and stop.state.is_asking
            # The many short sentences of played steps share a paragraph.
            ends = is_vote or stop.name in self.choices.sentences or stop is self.all_stops[-1]
            if sentences and ends:
                yield as_markdown(" ".join(sentences))
                sentences = []
            if prediction and is_vote:
                yield prediction

    def shared_runs(self, title: str) -> list[SharedRun]:
        """Return what a page shows of the slide. The session must be at the first stop. Raises ScriptError."""
        if self.slide_run is None:
            lesson = self.retold_lesson()
            # The title of a step on a page begins with the title of its lesson.
            if all(title != lesson.steps[number].title for number in self.steps):
                lesson = attrs.evolve(lesson, title=title)
            return [
                shared_step(lesson, number, self.session.spoilers.level) for number in self.steps
            ]
        passed = self.stops[:1] if self.choices.only_bookmarks else ()
        # Without a cluster, a page has nothing to play, so it shows the sentences as texts.
        shared = self._shared_run(title, passed, () if self.has_cluster else self.choices.sentences)
        if self.has_cluster:
            return [*self._with_stops(shared, self.slide_run.end)]
        return [self.image.added_to(shared) if self.image else shared]

    def _with_stops(self, shared: SharedRun, end: Cursor) -> Iterator[SharedRun]:
        """Yield a slide run with its stops. Captions that it doesn't lead to follow in a slide for each branch."""
        played: list[Stop] = []
        others: dict[Branch, list[Stop]] = {}
        for stop in self.stops:
            if stop.cursor.branch is end.branch and stop.cursor.count <= end.count:
                played.append(stop)
            elif stop.sentence:
                others.setdefault(stop.cursor.branch, []).append(stop)
        yield attrs.evolve(shared, stops=tuple(self.captioned_stops(played)))
        for stops in others.values():
            stretch = Stretch(self.session, stops[0].cursor, stops[-1].cursor)
            captioned = tuple(self.captioned_stops(stops))
            yield attrs.evolve(
                shared, stretches=(stretch,), passages=(), diagrams=(), stops=captioned
            )

    def captioned_stops(self, stops: Iterable[Stop]) -> Iterator[CaptionedStop]:
        """Yield those of the stops that have a sentence, for a page."""
        follows_question = False
        for stop in stops:
            if stop.sentence:
                caption = self.sentences_at(stop).replace("\n\n", "\n")
                yield CaptionedStop(stop.cursor, caption, follows_question)
            if stop.state and stop.state.is_asking:
                follows_question = True

    def printed_run(self, title: str) -> SharedRun:
        """Return a slide run for a handout, whose one picture follows the teacher's sentences and played steps."""
        played = (stop.name for stop in self.stops if STEP_NAME.fullmatch(stop.name))
        names = {*self.choices.sentences, *played}
        return self._shared_run(title, [stop for stop in self.stops if stop.name in names], names)

    def _shared_run(self, title: str, passed: Sequence[Stop], names: Collection[str]) -> SharedRun:
        """Return the slide run from the last of the ``passed`` stops on, but not from after its question."""
        assert self.slide_run is not None
        start, end, prediction = self.slide_run.start, self.slide_run.end, self.slide_run.prediction
        limit = prediction.asked if prediction else end
        for cursor in (stop.cursor for stop in passed if stop.cursor.branch is limit.branch):
            if (cursor.count, cursor.time_us) <= (limit.count, limit.time_us):
                start = cursor
        stretches = tuple(
            Stretch(side, start, end)
            if side is self.session
            else Stretch.of_times(side, start.time_us, side.simulate_until(end.time_us))
            for side in sides_of(self.session)
        )
        questions = tuple(filter(None, [prediction]))
        guard = self.session.spoilers
        secrecy = of_slide(guard.level, guard.of_slide, guard.needs)
        secrecy = without_answers(secrecy, (prediction.question for prediction in questions))
        passages = (*self._passages(prediction, names), *self._figure_passages())
        shared = SharedRun(title, stretches, passages, shows_notes=False, secrecy=secrecy)
        return attrs.evolve(
            shared, has_cluster=self.has_cluster, diagrams=tuple(self._diagram_cues(end))
        )

    def _diagram_cues(self, end: Cursor) -> Iterator[DiagramCue]:
        """Yield the picture on the way to each stop of a slide run. The stage follows the last one."""
        if self.diagram_at is None:
            return
        first = answers = 0
        for stop in (stop for stop in self.stops if stop.cursor.branch is end.branch):
            count = stop.cursor.count
            # If no event leads to the answer, its picture must not replace that of the question.
            if count < first and stop.state and stop.state.current.is_revealed(0):
                answers = 1
            yield DiagramCue(min(first, count), answers, self.diagram_at(stop))
            first = count + 1
        yield DiagramCue(first, 0, None)
