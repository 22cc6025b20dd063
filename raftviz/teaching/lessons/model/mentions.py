"""Collects the words with which an author refers to the picture. The stage does not forget what they name."""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.pointer_marks import pointers_in
from raftviz.teaching.lessons.model.blocks import Block, Notes, TextBlock
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.model.questions import Question


def mentions_in(blocks: Iterable[Block]) -> Iterator[str]:
    """Yield the questions in these blocks, and the words that their pointers quote."""
    for block in blocks:
        if isinstance(block, Question):
            yield block.question
        yield from quoted_words(_text_of(block))


def points_at_messages(blocks: Iterable[Block]) -> bool:
    """Return whether a pointer in these blocks points at a message."""
    links = (link for block in blocks for link, _ in pointers_in(_text_of(block)))
    return any(link.startswith("message:") for link in links)


def _text_of(block: Block) -> str:
    """Return all texts of a block that can have pointers."""
    texts = [block.linked_text]
    if isinstance(block, Question):
        texts += block.because, *(option.because for option in block.options)
    elif isinstance(block, TextBlock) and not isinstance(block, Notes):
        texts.append(block.text)
    return "\n".join(texts)


def quoted_words(text: str) -> Iterator[str]:
    """Yield the clients, values and texts at which the pointers in a text point."""
    for link, _ in pointers_in(text):
        if link.startswith(("client:", "value:", "text:")):
            with suppress(ScriptError):  # The check of the lesson reports this link.
                yield from filter(None, [read_pointer(link, MAX_SERVERS).words])
