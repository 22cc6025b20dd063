"""Choose the one text that a class reads at a stop of a slide.

The teacher's sentence replaces the lesson's texts. Otherwise, the class reads only what the lesson has added
since the previous stop. Captions stand in a band below the picture, so that a class always finds them in
one place. Questions, sliders, lists and long texts stand in a column beside the picture. If one stop needs
the column, all stops have it, so that the picture keeps its place. Beside small cards, it can be narrow.
"""

import re
from collections.abc import Iterator
from itertools import groupby, takewhile

import attrs

from raftviz.system.wide_text import SENTENCE_END, width_in_letters
from raftviz.teaching.lessons.markup.markdown import as_markdown, markdown, text_of
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.blocks import (
    Block,
    Bugfix,
    PlayedAction,
    Prose,
    RunComparison,
    Task,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.paper_text import on_paper, rules_on_paper
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.slides.prepared_slide import PreparedSlide, Stop

CAPTION_SCALE = 1.35
"""How much larger the title and the sentence are than without slides."""

_LONGEST_CAPTION = 200
"""The number of Latin letters that fit below the picture in large text."""

_LONGEST_IN_COLUMN = 330
"""A question with more Latin letters in its text and its choices needs a wide column."""

_SHORT_TEXT = 200
"""With at most this number of Latin letters, a text and its question fit into a narrow column."""

_SHORT_ANSWER = 10
"""An answer with more Latin letters would wrap in a narrow column."""

_NARROW_COLUMN, _COLUMN, _WIDE_COLUMN = 0.22, 0.3, 0.52
"""The widths of the column, as fractions of the slide's width."""

NO_CAPTION = " "
"""Leaves the band blank. An empty caption would tell the last event."""

_SENTENCE_START = re.compile(rf"{SENTENCE_END.pattern}|(?=\n\n|\n[-*] )")


@attrs.frozen
class SlideText:
    """What a slide says. If it says nothing, the class reads the sentence about the last event."""

    given_caption: str = ""
    """The plain text below the picture."""
    sentence: str = ""
    """The teacher's plain text, if it is beside the picture."""
    blocks: tuple[Block, ...] = ()
    """The lesson's texts and code beside the picture."""
    question: int | None = None
    """The index of the question beside the picture, among the blocks of the step."""
    explains: bool = False
    """Whether the question shows its facts, or the explanation of its answer."""
    move: int | None = None
    """Before the vote on a case: the number of the shown move, or 0 for the harm."""
    tells_events: bool = False
    """Whether the sentence about the last event is beside the picture."""
    is_wide: bool = False
    """Whether the text needs more room than the picture."""
    has_small_cards: bool = False
    """Whether the usual column would make the cards too small for a hall."""
    has_image: bool = False
    """Whether the teacher's own picture takes the place of a cluster."""
    hides_picture: bool = False
    """Whether the text needs the whole screen, for code, Figure 2 or all moves of a case."""
    step: StepProgress | None = attrs.field(default=None, eq=False, repr=False)
    """The progress of the lesson at this stop."""
    frame: "SlideFrame | None" = attrs.field(default=None, repr=False)
    """What the stops share, if they have a column."""

    @property
    def asked(self) -> Question | None:
        """The question beside the picture."""
        if self.step is None or self.question is None:
            return None
        block = self.step.block_at(self.question)
        return block if isinstance(block, Question) else None

    @property
    def open_fix(self) -> Fix | None:
        """The ``{fix}`` whose rules are beside the picture."""
        return self.step.open_fix if self.step else None

    @property
    def is_beside(self) -> bool:
        """Whether a text is beside the picture."""
        has_text = self.sentence or self.blocks or self.explains or self.tells_events
        return bool(has_text) or self.move is not None

    @property
    def own_words(self) -> str:
        """The plain text of the stop, wherever it stands."""
        return self.sentence or self.given_caption.strip()

    @property
    def shows_case(self) -> bool:
        """Whether the text is the harm, a move, the vote or the answer of a case."""
        return self.move is not None or isinstance(self.asked, CaseQuestion)

    @property
    def has_column(self) -> bool:
        """Whether the picture leaves room for a column, which can be empty at this stop."""
        return self.is_beside or self.question is not None or self.frame is not None

    @property
    def has_band(self) -> bool:
        """Whether the band for the caption is below the picture."""
        if self.hides_picture:
            return False
        return not self.is_beside or (self.frame is not None and self.frame.has_band)

    @property
    def is_narrow(self) -> bool:
        """Whether the column gives room to the cards. This holds for all stops of a frame, or for none."""
        return self.has_small_cards and self.frame is not None and self.frame.is_short

    @property
    def column_share(self) -> float:
        """The fraction of the slide's width that a column gets."""
        if self.is_narrow:
            return _NARROW_COLUMN
        return _WIDE_COLUMN if self.is_wide else _COLUMN

    @property
    def for_what_if(self) -> "SlideText":
        """The sentence about the last event, in the place of this text."""
        if self.hides_picture or not self.has_column:
            return SlideText()
        return SlideText(tells_events=not self.has_band, is_wide=self.is_wide, frame=self.frame)

    def holds_at(self, positions: tuple[int, ...]) -> bool:
        """Return whether the text fits these sliders. One of several sentences fits only its own stop."""
        step, texts = self.step, self.frame.texts if self.frame else ()
        sentences = {text.own_words for text in texts if text.own_words and text.question is None}
        if step is None or step.study is None or not self.own_words or len(sentences) < 2:
            return True
        return positions == (step.slider_positions or step.study.start)


@attrs.frozen(eq=False)
class SlideFrame:
    """The room for the texts of a slide. In a whole lesson, each step has its own frame."""

    texts: tuple[SlideText, ...]
    """The texts of all stops, as they stand if the slide has a column."""
    has_column: bool
    has_band: bool
    """Whether the captions stay below the picture even if there's a column."""
    is_wide: bool
    is_short: bool
    """Whether all texts fit into a narrow column."""
    full_width_stops: frozenset[str]
    """The names of the stops that leave no room for the column."""


def slide_frame(slide: PreparedSlide, number: int) -> SlideFrame:
    """Return the frame for the step with this index. A slide run has only step 0."""
    stops, source = slide.stops_of_step(number), slide.rehearsal or slide
    texts = [_own_text(source, stop) for stop in stops]
    has_column = len(slide.steps) > 1 or source.has_list or any(map(_needs_column, texts))
    has_band = (
        slide.has_cluster
        and (slide.slide_run is not None or any(stop.sentence for stop in stops))
        and not source.has_list
        and all(width_in_letters(stop.sentence) <= _LONGEST_CAPTION for stop in stops)
    )
    placed = tuple(
        _with_column(text, stop, has_band=has_band) for text, stop in zip(texts, stops, strict=True)
    )
    measured = placed if has_band else texts
    is_wide = any(_is_wide(slide, text) for text in measured if not text.hides_picture)
    is_short = all(_is_short(slide, text) for text in placed)
    full_width_stops = _full_width_stops(slide, stops, texts) if has_band else frozenset()
    return SlideFrame(placed, has_column, has_band, is_wide, is_short, full_width_stops)


def _full_width_stops(
    slide: PreparedSlide, stops: list[Stop], texts: list[SlideText]
) -> frozenset[str]:
    """Return the stops whose picture is replaced before it needs a column.

    An empty column only keeps a picture still, and a diagram and the cards replace each other anyway.
    """
    if (diagram_at := slide.diagram_at) is None:
        return frozenset()
    needs = {stop.name for stop, text in zip(stops, texts, strict=True) if _needs_column(text)}
    pictures = groupby(stops, lambda stop: diagram_at(stop) is None)
    names = ([stop.name for stop in same] for _, same in pictures)
    return frozenset(name for same in names if needs.isdisjoint(same) for name in same)


def step_number(slide: PreparedSlide, stop: Stop | None) -> int:
    """Return the index of the step whose text the class reads."""
    if stop and stop.state:
        return stop.state.number
    return slide.run.number if slide.run else 0


def slide_text(
    slide: PreparedSlide, stop: Stop | None, frame: SlideFrame | None = None
) -> SlideText:
    """Return the text of the stop at which the slide rests, or to which it plays. Elsewhere, ``stop`` is None."""
    text, frame = _own_text(slide, stop), frame or slide_frame(slide, step_number(slide, stop))
    is_comparison = slide.session.compared is not None  # Two pictures leave no room for a column.
    is_full_width = is_comparison or (stop is not None and stop.name in frame.full_width_stops)
    if _needs_column(text) or (frame.has_column and not is_full_width):
        text = _with_column(text, stop, has_band=frame.has_band)
        return attrs.evolve(text, is_wide=frame.is_wide, frame=frame)
    return text


def _own_text(slide: PreparedSlide, stop: Stop | None) -> SlideText:
    """Return the text of a stop without regard to the other stops."""
    step = slide.run.current if slide.run else None
    if stop and stop.state:
        step = stop.state.current
    if step and step.step.fix:
        return _text_of_fix(slide, stop, step, step.step.fix)
    text = attrs.evolve(_text(slide, stop, step), step=step)
    if step and step.case:  # The moves need a large picture, so the column stays narrow.
        is_vote = step.question is not None and text.move is None
        return attrs.evolve(text, hides_picture=is_vote or any(map(_is_code, text.blocks)))
    is_code = bool(text.asked and text.asked.about_bug == "code")
    has_only_rules = bool(step and step.step.shows_only_rules and text.blocks)
    return attrs.evolve(text, hides_picture=is_code or has_only_rules)


def _text_of_fix(
    slide: PreparedSlide, stop: Stop | None, step: StepProgress, fix: Fix
) -> SlideText:
    """Return the rules, or the text that names Raft's rule. The slide's own run has no picture of that rule."""
    sentence = slide.sentences_at(stop) if stop else ""
    at = step.step.blocks.index(fix)
    if step.open_fix:
        blocks = () if sentence else tuple(_new_blocks(step, None))
        return SlideText("", sentence, blocks, at, explains=True, step=step)
    held = Prose(fix.line, f"**✓ {as_markdown(fix.rafts_option.text)}**")
    blocks = () if sentence else (held, *_new_blocks(step, attrs.evolve(step, block_index=at)))
    return SlideText("", sentence, blocks, hides_picture=True, step=step)


def _needs_column(text: SlideText) -> bool:
    has_sliders = bool(text.step and text.step.study)
    return text.has_column or has_sliders or width_in_letters(text.given_caption) > _LONGEST_CAPTION


def _with_column(text: SlideText, stop: Stop | None, *, has_band: bool) -> SlideText:
    """Divide a text between the column and the band. A lesson's own words always go into the column."""
    text = attrs.evolve(text, given_caption="", sentence=text.own_words)
    if not has_band or text.hides_picture:
        return attrs.evolve(text, tells_events=not text.is_beside)
    if stop and stop.sentence:
        return attrs.evolve(text, given_caption=stop.sentence, sentence="")
    is_silent = text.is_beside or (text.step and (text.step.study or text.step.question))
    return attrs.evolve(text, given_caption=NO_CAPTION if is_silent else "")


def _text(slide: PreparedSlide, stop: Stop | None, step: StepProgress | None) -> SlideText:
    sentence = slide.sentences_at(stop) if stop else ""
    if step is None:
        return SlideText(given_caption=sentence)
    if step.case and step.question:
        if stop is None:  # The teacher has moved the time.
            at = step.case.move_at(slide.session.count)
            return SlideText(move=0 if at is None else at + 1)
        if not step.is_before_vote:
            return SlideText(sentence=sentence, question=step.block_index, explains=True)
        blocks = () if sentence or step.slide_stop else tuple(_new_blocks(step, None))
        return SlideText(sentence=sentence, blocks=blocks, move=step.slide_stop)
    if step.hidden_answer is not None or (stop is None and step.question is not None):
        return SlideText(given_caption=sentence, question=step.block_index)
    return _text_of_step(slide, stop, step) if stop else SlideText()


def _text_of_step(slide: PreparedSlide, stop: Stop, step: StepProgress) -> SlideText:
    sentence, before = slide.sentences_at(stop), _step_before(slide, stop)
    blocks = () if sentence else tuple(_new_blocks(step, before))
    if step.question is not None:
        return SlideText("", sentence, blocks, step.block_index, explains=not (sentence or blocks))
    answered = [at for at in step.answers if not (before and before.is_revealed(at))]
    if answered:
        # The explanation of a question about a slide run is the teacher's, too, unless raftviz has generated it.
        question = step.answers[max(answered)].question
        is_generated = isinstance(question, DecisionQuestion) and not question.own_because
        explains = not sentence or (slide.slide_run is not None and not is_generated)
        return SlideText("", sentence, blocks, max(answered), explains)
    caption = sentence or _plain_text(blocks)
    if caption and width_in_letters(caption) <= _LONGEST_CAPTION and slide.has_cluster:
        return SlideText(given_caption=caption)
    return SlideText(sentence=sentence, blocks=blocks)


def _is_code(block: Block) -> bool:
    if isinstance(block, Prose):
        return any(token.type in ("fence", "code_block") for token in markdown().parse(block.text))
    return isinstance(block, Bugfix)


def _is_wide(slide: PreparedSlide, text: SlideText) -> bool:
    question = None if text.shows_case else text.asked
    if any(map(_is_code, text.blocks)):
        return True
    prose = [text.sentence, *(block.text for block in text.blocks if isinstance(block, Prose))]
    if slide.run is None or question is None:
        return sum(map(width_in_letters, prose)) > 2 * _LONGEST_IN_COLUMN
    # Without a ring, the picture can give up room. A diagram needs its width.
    if text.explains and slide.picture == "figure" and not slide.diagram_at:
        prose.append(question.because)
    choices = question.choices(slide.run.lesson.servers).values()
    return (
        sum(map(width_in_letters, (*map(without_pointers, prose), question.question, *choices)))
        > _LONGEST_IN_COLUMN
    )


def _is_short(slide: PreparedSlide, text: SlideText) -> bool:
    """Return whether a stop has only a few plain words. Sliders, cases and a lesson's prose need more room."""
    if text.blocks or text.shows_case or (text.step and text.step.study):
        return False
    words = [text.sentence]
    if slide.run and (question := text.asked):
        answers = question.choices(slide.run.lesson.servers).values()
        if any(width_in_letters(answer) > _SHORT_ANSWER for answer in answers):
            return False
        words += question.question, *answers
        if text.explains:
            words += question.because, *question.brief_facts
    return sum(map(width_in_letters, words)) <= _SHORT_TEXT


def _step_before(slide: PreparedSlide, stop: Stop) -> StepProgress | None:
    """Return the progress of the stop's step at the previous stop, or None if the step begins here."""
    earlier = [*takewhile(lambda other: other is not stop, slide.stops)]
    if stop.state and stop.state.current.slide_stop:  # The text stays while only the sliders move.
        place = stop.state.place[:-1]
        earlier = [other for other in earlier if other.state and other.state.place[:-1] != place]
    state = earlier[-1].state if earlier else None
    if state is None or stop.state is None or state.number != stop.state.number:
        return None
    return state.steps[state.number]


def _new_blocks(step: StepProgress, before: StepProgress | None) -> Iterator[Block]:
    """Yield what the step has added, without instructions for the window. Tasks become paragraphs."""
    first = before.block_index if before else 0
    for at, block in enumerate(step.step.blocks[first : step.block_index + 1], first):
        is_passed, text = at < step.block_index, ""
        match block:
            case Prose() | PlayedAction() if is_passed:
                text = _without_buttons(on_paper(block))
            case Task() if not is_passed and (before is None or at > first):
                text = on_paper(block)
            case Bugfix() | RunComparison() if is_passed:
                yield block
        if text:
            yield Prose(block.line, text)
    if step.is_done and first < step.block_index:
        yield from rules_on_paper(step.step)


def _without_buttons(text: str) -> str:
    """Omit the sentences that point at a button, because a class has no buttons."""
    sentences = _SENTENCE_START.split(text)
    return "".join(sentence for sentence in sentences if "](button:" not in sentence).strip()


def _plain_text(blocks: tuple[Block, ...]) -> str:
    """Return paragraphs as one text. With code, a list, a table or a picture, return an empty text."""
    paragraphs = []
    for block in blocks:
        if not isinstance(block, Prose):
            return ""
        for token in markdown().parse(block.text):
            has_picture = any(child.type == "image" for child in token.children or ())
            if has_picture or token.type not in ("paragraph_open", "inline", "paragraph_close"):
                return ""
            if token.type == "inline":
                paragraphs.append(text_of(token))
    return " ".join(paragraphs)
