"""Put a teacher's sentences in the place of a lesson's texts, for a handout or a shared page."""

from collections import defaultdict
from collections.abc import Iterable

import attrs

from raftviz.teaching.lessons.markup.markdown import as_markdown
from raftviz.teaching.lessons.model.blocks import Block, PlayedAction, Prose
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.step_progress import StepProgress


def retold_step(step: LessonStep, stops: Iterable[tuple[StepProgress, str]]) -> LessonStep:
    """Return a step in which the sentence of each stop replaces the texts since the previous stop."""
    blocks: dict[int, Block] = dict(enumerate(step.blocks))
    before = defaultdict[int, list[str]](list)
    first, revealed = 0, set[int]()
    for progress, sentence in stops:
        end = max((progress.block_index, *(at + 1 for at in progress.answers)))
        answered = {at for at in progress.answers if progress.is_revealed(at)} - revealed
        if sentence:
            _remove_texts(blocks, range(first, end))
            if answered and progress.question is None:
                blocks[max(answered)] = _explained(blocks[max(answered)], as_markdown(sentence))
            else:
                before[end].append(as_markdown(sentence))
        first, revealed = end, revealed | answered
    retold: list[Block] = []
    for at, block in enumerate(step.blocks):
        # A handout orders texts and questions by their lines.
        retold += [Prose(block.line - 1, text) for text in before[at]]
        retold += [blocks[at]] if at in blocks else []
    last_line = max((block.line for block in step.blocks), default=step.line)
    retold += [Prose(last_line + 1, text) for text in before[len(step.blocks)]]
    return attrs.evolve(step, blocks=tuple(retold))


def _remove_texts(blocks: dict[int, Block], indexes: range) -> None:
    for at in indexes:
        block = blocks.get(at)
        if isinstance(block, Prose):
            del blocks[at]
        elif isinstance(block, PlayedAction):
            blocks[at] = attrs.evolve(block, sentence="", paper_text=None)


def _explained(question: Block, because: str) -> Question:
    assert isinstance(question, Question)
    if isinstance(question, DecisionQuestion):
        return attrs.evolve(question, because=because, own_because=because)
    return attrs.evolve(question, because=because)
