"""A story with any number of questions.

A slide has at most one question, so a story has one ``StoryDraft`` for each: a *part*. Every part contains
the whole run and gets every edit. The story shows each part up to its answer, and then continues with the
next part. So a question can come or go without changing the others. All generators raise SlideError.
"""

from collections.abc import Callable, Generator, Iterable, Mapping
from itertools import pairwise

import attrs

from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.prepared_slide import PreparedSlide, SlideError, Stop
from raftviz.teaching.slides.slide_run_stops import ADDED_STOPS
from raftviz.teaching.slides.story_draft import Drafting, StoryDraft

OVERLAP = (
    "two questions would be open at the same time. Remove one, or wait until the first is answered before "
    "asking the second"
)

StoryChange = Generator[None, None, "Story"]


@attrs.frozen
class StoryStep:
    """A step of a story: its part, its index in this part, and a name that no other step has."""

    part: StoryDraft
    index: int
    name: str

    @property
    def stop(self) -> Stop:
        """The stop in the part's slide."""
        return self.part.steps[self.index]

    @property
    def is_vote(self) -> bool:
        """Whether the class votes here on the part's own question."""
        return self.part.question is not None and self.index == self.part.asked


@attrs.frozen(eq=False)
class Story:
    """The parts in the order of their questions. A story without a question has one part."""

    parts: tuple[StoryDraft, ...]

    def is_proposal(self, step: StoryStep) -> bool:  # noqa: ARG002
        """Return whether a step's caption is known to be raftviz's own."""
        return False

    def layout_of(self, step: StoryStep) -> PreparedSlide:
        """Return the slide whose stops decide what the picture of a step makes room for."""
        return step.part.prepared

    @property
    def slide(self) -> Slide:
        """The slide with the story's title, minutes and note."""
        return self.parts[0].slide

    @property
    def steps(self) -> list[StoryStep]:
        """All steps, with the votes and with those that are left out."""
        steps: dict[str, StoryStep] = {}
        for number, part in enumerate(self.parts):
            for index in self._shown_by(number):
                name = part.steps[index].name
                while name in steps or name in ADDED_STOPS:
                    name += f": {part.settings.get('ask', '')}"
                steps[name] = StoryStep(part, index, name)
        return [*steps.values()]

    @property
    def kept(self) -> list[int]:
        """The steps that the class sees."""
        kept = {part: {*part.kept} for part in self.parts}
        return [at for at, step in enumerate(self.steps) if step.index in kept[step.part]]

    @property
    def votes(self) -> list[int]:
        """The steps at which the class votes on the story's own questions."""
        asked = {(part, part.asked) for part in self.parts if part.question}
        return [at for at, step in enumerate(self.steps) if (step.part, step.index) in asked]

    def described(self, title: str, minutes: int, note: str) -> "Story":
        """Return the story with these texts. An empty title changes nothing."""
        return Story(tuple(part.described(title, minutes, note) for part in self.parts))

    def changing(self, edit: Callable[[StoryDraft], Drafting]) -> StoryChange:
        """Make the same edit in each part."""
        return _joining(map(edit, self.parts))

    def setting(self, settings: Mapping[str, str]) -> StoryChange:
        """Change settings of ``{moment}``. An empty value removes its setting."""
        return self.changing(lambda part: part.setting(settings))

    def beginning_at(self, index: int) -> StoryChange:
        """Let the story begin with a step."""
        return self._keeping(range(index), [index, *range(index, self.kept[0])])

    def ending_at(self, index: int) -> StoryChange:
        """Let the story end with a step."""
        later = range(index + 1, len(self.steps))
        return self._keeping(later, [*range(self.kept[-1], index), index])

    def leaving_out(self, index: int, *, is_left_out: bool = True) -> StoryChange:
        """Play a step without stopping at it, or stop at it again."""
        return self._keeping([index], []) if is_left_out else self._keeping([], [index])

    def rewording(self, index: int, text: str) -> StoryChange:
        """Give a step the teacher's sentence. An empty text restores the usual one."""

        def rewording(part: StoryDraft) -> Drafting:
            found = self._indexes_in(part, [index])
            return (yield from part.rewording(found[0], text)) if found else part

        return self.changing(rewording)

    def asking(self, index: int, question: Question | None) -> StoryChange:
        """Add a question as ``StoryDraft.asking`` does. At a vote, replace or remove its question."""
        step = self.steps[index]
        current = step.part.question if step.is_vote else None
        others = [part for part in self.parts if part.question and part.question is not current]
        if question is current:
            return self
        if question is None and others:
            return Story(tuple(others))
        # A vote on a decision stands before the step that contains this decision.
        is_before = isinstance(question, DecisionQuestion) and isinstance(current, DecisionQuestion)
        place = step.index + 1 if is_before else step.index
        return (yield from self._adding(step.part, place, question, others))

    def running_on(self, ending: str) -> StoryChange:
        """Continue the story after its last step, up to one of the last part's ``endings``."""
        return self.changing(lambda part: part.running_on(ending))

    def finishing(self) -> Generator[None, None, list[Slide]]:
        """Return a slide for each part. Each begins with the last picture of the previous one."""
        slides = []
        minutes, spare = divmod(self.slide.minutes, len(self.parts))
        for number, part in enumerate(self.parts):
            shown = self._shown_by(number)
            start = _place(_answer(self.parts[number - 1])) if number else None
            outside = [
                at for at in part.kept if at not in shown and _place(part.steps[at]) != start
            ]
            cut = (yield from part.keeping(outside, [])) if outside else part
            slide = yield from cut.finishing()
            slides.append(attrs.evolve(slide, minutes=minutes + 1 if number < spare else minutes))
        return slides

    def _shown_by(self, number: int) -> list[int]:
        """Return the indexes of a part's steps after the previous answer, and up to its own answer."""
        part = self.parts[number]
        steps, shown = part.steps, [*range(len(part.steps))]
        if number:
            start, asked = _place(_answer(self.parts[number - 1])), part.asked or 0
            shown = [at for at in shown if at >= asked or _place(steps[at]) > start]
        if part is not self.parts[-1]:
            end = _place(_answer(part))
            shown = [at for at in shown if part.is_on_first_branch(at) and _place(steps[at]) <= end]
        return shown

    def _indexes_in(self, part: StoryDraft, indexes: Iterable[int]) -> list[int]:
        """Return where steps of the story are in a part. The votes of other parts are not in it."""
        steps = self.steps
        chosen = [steps[at] for at in indexes]
        names = {step.stop.name for step in chosen if step.name == step.stop.name}
        names -= {step.stop.name for step in steps if step.part is part}
        own = [step.index for step in chosen if step.part is part]
        return own + [at for at, stop in enumerate(part.steps) if stop.name in names]

    def _keeping(self, left_out: Iterable[int], kept: Iterable[int]) -> StoryChange:
        steps, left_out, kept = self.steps, [*left_out], [*kept]
        gone = {steps[at].part for at in self.votes if at in left_out}
        parts = [part for part in self.parts if part not in gone]
        return _joining(
            part.keeping(self._indexes_in(part, left_out), self._indexes_in(part, kept))
            for part in parts or [steps[(kept or left_out)[0]].part]
        )

    def _adding(
        self, source: StoryDraft, index: int, question: Question | None, others: list[StoryDraft]
    ) -> StoryChange:
        added = yield from source.asking(index, question)
        returned = source.choices.removed - added.choices.removed

        def returning(part: StoryDraft) -> Drafting:
            if not returned & part.choices.removed:
                return part
            removed = part.choices.removed - returned
            return (yield from part.choosing(attrs.evolve(part.choices, removed=removed)))

        return (yield from _joining(map(returning, [*others, added])))


def starting_story(reading: Drafting) -> StoryChange:
    """Return the story of one slide."""
    return _joining([reading])


def _joining(edits: Iterable[Drafting]) -> StoryChange:
    parts = []
    for edit in edits:
        part = yield from edit
        parts.append(part)
    parts.sort(key=_vote_place)
    for part, following in pairwise(parts):
        answer = _answer(part)
        is_elsewhere = answer.cursor.branch is not part.steps[part.asked or 0].cursor.branch
        if is_elsewhere or _place(answer) > _vote_place(following):
            raise SlideError(OVERLAP)
    return Story(tuple(parts))


def _place(stop: Stop) -> tuple[int, float]:
    return stop.cursor.count, stop.cursor.time_us


def _vote_place(part: StoryDraft) -> tuple[int, float]:
    return _place(part.steps[part.asked or 0])


def _answer(part: StoryDraft) -> Stop:
    """Return the first stop at which the class sees the answer."""
    later = (part.steps[at] for at in part.kept if at > (part.asked or 0))
    answers = (stop for stop in later if stop.state and stop.state.current.is_done)
    return next(answers, part.prepared.stops[-1])
