"""Choose the one text that a class reads at a stop of a slide.

The teacher's sentence replaces the lesson's texts. Otherwise, the class reads only what the lesson has added
since the previous stop. A short text stands below the picture. A question or a long text stands beside it.
"""

from collections.abc import Iterator
from itertools import takewhile

import attrs

from raftviz.teaching.lessons.blocks import Block, Bugfix, PlayedAction, Prose, RunComparison, Task
from raftviz.teaching.lessons.parsing.markdown import markdown, text_of
from raftviz.teaching.lessons.parsing.pointer_marks import without_pointers
from raftviz.teaching.lessons.questions import Question
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.sharing.paper_text import on_paper
from raftviz.teaching.lessons.slides.prepared_slide import PreparedSlide, Stop

_LONGEST_CAPTION = 200
"""The number of characters that fit below the picture in large text."""

_LONGEST_IN_COLUMN = 330
"""A question with more characters in its text and its choices needs a wide column."""


@attrs.frozen
class SlideText:
    """What a slide says. If it says nothing, the sentence about the last event is below the picture."""

    caption: str = ""
    """The plain text below the picture."""
    sentence: str = ""
    """The teacher's plain text, if it is beside the picture."""
    blocks: tuple[Block, ...] = ()
    """The lesson's texts and code beside the picture."""
    question: int | None = None
    """The index of the question beside the picture, among the blocks of the step."""
    explains: bool = False
    """Whether the question shows its facts, or the explanation of its answer."""
    keeps_column: bool = False
    """Whether the room for the text is beside the picture, even if there is no text."""
    is_wide: bool = False
    """Whether the text needs more room than the picture."""
    hides_picture: bool = False
    """Whether the text needs the whole screen, because its choices are code."""

    @property
    def is_beside(self) -> bool:
        """Whether the text is beside the picture, so that no sentence is below it."""
        return bool(self.sentence or self.blocks or self.explains or self.keeps_column)

    @property
    def has_column(self) -> bool:
        """Whether anything is beside the picture."""
        return self.is_beside or self.question is not None


def slide_text(slide: PreparedSlide, stop: Stop | None) -> SlideText:
    """Return the text of the stop at which the slide rests, or to which it plays. Elsewhere, ``stop`` is None."""
    step = slide.run.current if slide.run else None
    if stop and stop.state:
        step = stop.state.steps[stop.state.number]
    text = _text(slide, stop, step)
    question = step.block_at(text.question) if step and text.question is not None else None
    assert isinstance(question, Question | None)
    has_code = question is not None and question.about_bug == "code"
    is_wide = has_code or _is_wide(slide, text, question)
    text = attrs.evolve(text, is_wide=is_wide, hides_picture=has_code)
    # Many rows are high and narrow. They keep their place while the texts beside them change.
    has_many_rows = slide.session.is_on_whiteboard and slide.session.history.most_servers > 3
    is_narrow = slide.picture == "figure" or has_many_rows
    if (
        slide.has_list
        or (step and step.story)
        or (is_narrow and any(other.sentence for other in slide.stops))
    ):
        text = attrs.evolve(text, keeps_column=True)
    if text.caption and (text.keeps_column or len(text.caption) > _LONGEST_CAPTION):
        return attrs.evolve(text, caption="", sentence=text.caption)
    return text


def _text(slide: PreparedSlide, stop: Stop | None, step: StepProgress | None) -> SlideText:
    sentence = slide.sentences_at(stop) if stop else ""
    if step is None:
        return SlideText(caption=sentence)
    if step.hidden_answer is not None or (stop is None and step.question is not None):
        return SlideText(caption=sentence, question=step.block_index)
    return _text_of_step(slide, stop, step) if stop else SlideText()


def _text_of_step(slide: PreparedSlide, stop: Stop, step: StepProgress) -> SlideText:
    sentence, before = slide.sentences_at(stop), _step_before(slide, stop)
    blocks = () if sentence else tuple(_new_blocks(step, before))
    if step.question is not None:
        return SlideText("", sentence, blocks, step.block_index, explains=not (sentence or blocks))
    answered = [at for at in step.answers if not (before and before.is_revealed(at))]
    if answered and sentence and slide.run and not slide.run.current.is_revealed(max(answered)):
        # The run still plays to the answer. The vote is over, and the sentence tells what happens.
        return SlideText(sentence=sentence)
    if answered:
        # The teacher has also written the explanation of a question about a moment.
        explains = not sentence or slide.moment is not None
        return SlideText("", sentence, blocks, max(answered), explains)
    caption = sentence or _plain_text(blocks)
    if caption and len(caption) <= _LONGEST_CAPTION and slide.has_cluster:
        return SlideText(caption=caption)
    return SlideText(sentence=sentence, blocks=blocks)


def _is_code(block: Block) -> bool:
    if isinstance(block, Prose):
        return any(token.type in ("fence", "code_block") for token in markdown().parse(block.text))
    return isinstance(block, Bugfix)


def _is_wide(slide: PreparedSlide, text: SlideText, question: Question | None) -> bool:
    if any(map(_is_code, text.blocks)):
        return True
    prose = [text.sentence, *(block.text for block in text.blocks if isinstance(block, Prose))]
    if slide.run is None or question is None:
        return sum(map(len, prose)) > 2 * _LONGEST_IN_COLUMN
    choices = question.choices(slide.run.lesson.servers).values()
    return (
        sum(map(len, (*map(without_pointers, prose), question.question, *choices)))
        > _LONGEST_IN_COLUMN
    )


def _step_before(slide: PreparedSlide, stop: Stop) -> StepProgress | None:
    """Return the progress of the stop's step at the previous stop, or None if the step begins here."""
    earlier = [*takewhile(lambda other: other is not stop, slide.stops)]
    if stop.state and stop.state.current.slider_stop:  # The text stays while only the sliders move.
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
                text = on_paper(block)
            case Task() if not is_passed and (before is None or at > first):
                text = on_paper(block)
            case Bugfix() | RunComparison() if is_passed:
                yield block
        if text:
            yield Prose(block.line, text)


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
