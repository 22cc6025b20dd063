"""Divide a step into passages: the texts of one moment, and then a question, a ``{play}`` or tasks.

Passages are derived from the blocks, because stored moves contain the indexes of blocks.

The positions at which a student has reached the passages are not stored, because replaying the moves finds
them again.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence

import attrs

from raftviz.system.wide_text import SENTENCE_END
from raftviz.teaching.lessons.markup.markdown import markdown, text_of
from raftviz.teaching.lessons.markup.pointer_marks import POINTER, link_of
from raftviz.teaching.lessons.model.blocks import (
    Block,
    Bugfix,
    LessonAction,
    PlayedAction,
    ProofLine,
    Prose,
    SliderTask,
    Task,
    ViewDirective,
)
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.questions import Question

_STALE = "\ue000"
"""A character for private use, which marks the place of a stale link while the markup is removed."""


def passages_in(blocks: Sequence[Block]) -> Iterator[range]:
    """Yield the indexes of each passage's blocks. The last passage waits for nothing, and can be empty."""
    first = 0
    for at, block in enumerate(blocks):
        if is_work(block) and not (isinstance(block, Task) and _adds_task(blocks[at + 1 :])):
            yield range(first, at + 1)
            first = at + 1
    yield range(first, len(blocks))


def _adds_task(later: Sequence[Block]) -> bool:
    for block in later:
        if isinstance(block, Prose) or waits_for_tasks(block):
            return False
        if isinstance(block, Task):
            return True
    return False


def waits_for_tasks(block: Block) -> bool:
    """Return whether the tasks before a block must be finished first. Sliders would cover their stage."""
    pauses = isinstance(block, ViewDirective) and block.pause
    return pauses or acts_at_once(block) or isinstance(block, Question | SliderTask)


def acts_at_once(block: Block) -> bool:
    """Return whether a block is an action that waits for no condition."""
    return isinstance(block, LessonAction) and block.when is None


def is_work(block: Block) -> bool:
    """Return whether a block waits for the student."""
    return isinstance(block, Question | PlayedAction | Task | Fix)


def is_narration(block: Block) -> bool:
    """Return whether a block is prose or code that folds with its passage. The proof never folds."""
    return isinstance(block, Prose | Bugfix) and not isinstance(block, ProofLine)


def is_timeless(blocks: Sequence[Block]) -> bool:
    """Return whether a step, such as a summary, waits for nothing and has no link to the picture."""
    texts = (block.text for block in blocks if isinstance(block, Prose))
    return not (any(map(is_work, blocks)) or any(map(POINTER.search, texts)))


def folded_line(blocks: Iterable[Block]) -> str:
    """Return the words of these blocks as one line of plain text."""
    return " ".join(plain_paragraphs(blocks)) or "Illustration"


def plain_paragraphs(blocks: Iterable[Block]) -> list[str]:
    """Return the paragraphs and the sentences of these blocks without markup."""
    texts = []
    for block in blocks:
        match block:
            case Prose():
                tokens = markdown().parse(block.text)
                texts += [text_of(token) for token in tokens if token.type == "inline"]
            case Task() | PlayedAction():
                texts.append(block.sentence)
            case Question() | Fix():
                texts.append(block.question)
    return [" ".join(text.split()) for text in texts if text.strip()]


def lasting_paragraphs(blocks: Iterable[Block], stale_links: Collection[str]) -> list[str]:
    """Return the plain paragraphs, with an ellipsis in place of the sentences that have a stale link.

    The first sentence always stays, because students recognize a passage by its beginning.
    """

    def marked(pointer: re.Match[str]) -> str:
        return (
            pointer[0].replace("[", f"[{_STALE}", 1)
            if link_of(pointer) in stale_links
            else pointer[0]
        )

    marked_blocks = (
        attrs.evolve(block, text=POINTER.sub(marked, block.text))
        if isinstance(block, Prose)
        else block
        for block in blocks
    )
    paragraphs: list[str] = []
    for paragraph in plain_paragraphs(marked_blocks):
        kept = ""
        for sentence in SENTENCE_END.split(paragraph):
            is_first = not (paragraphs or kept)
            if is_first or _STALE not in sentence:
                kept += sentence.replace(_STALE, "")
            elif not kept.endswith("…"):
                kept += " …"
        paragraphs.append(kept.strip())
    return paragraphs


def has_only_words(block: Block) -> bool:
    """Return whether plain paragraphs can show a block. They cannot show code, a table or an image."""
    if not isinstance(block, Prose):
        return is_work(block)
    tokens = markdown().parse(block.text)
    kinds = {part.type for token in tokens for part in (token, *(token.children or ()))}
    return kinds.isdisjoint({"fence", "code_block", "table_open", "image"})
