"""The table of the words with which an author asks for a part of the picture or of the window.

Each step and each slide applies it once. Other code gets the resulting needs, and never searches the texts.
Teachers' files rely on every row. The guide *Writing lessons* prints the table.
"""

import re
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from enum import Flag, auto
from itertools import product
from typing import NamedTuple

from raftviz.core.sim.needs import Need, NeedKind, Needs, spaced
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.system.input_errors import ScriptError
from raftviz.system.wide_text import with_word_gaps
from raftviz.teaching.lessons.markup.pointer_marks import pointers_in, without_pointers
from raftviz.teaching.lessons.model.blocks import (
    Block,
    Hint,
    Notes,
    PlayedAction,
    Prose,
    Task,
    TextBlock,
)
from raftviz.teaching.lessons.model.panel_names import panel_id
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.model.questions import Question


class WordPlace(Flag):
    """Where an author's words stand."""

    TEXT = auto()
    """The words of a paragraph, a task or a question."""
    PASSAGE = auto()
    """The same, and the sentence of a ``{play}``, with the targets of their pointers."""
    TASK = auto()
    QUESTION = auto()
    ANSWERS = auto()
    EXPLANATION = auto()
    SLIDE = auto()
    POINTER = auto()
    QUOTE = auto()
    """The words that a pointer to a client, a value or a text looks for."""
    HINT = auto()
    """The words of a hint or an ``{attempt}``."""
    BUTTON = auto()
    """The label that a pointer to a button looks for."""


class NeedWords(NamedTuple):
    """Words that cause a need. If ``pattern`` has a group, ``subject`` turns it into the need's subject."""

    kind: NeedKind
    places: WordPlace
    pattern: str
    words: str
    effect: str
    subject: Callable[[str], str | None] = spaced


_TOOL_IDS = {
    "Crash leader": "crash-leader",
    "Partition": "partition",
    "Heal": "heal",
    "Request": "type-request",
    "Read": "read-from",
    "Send the client's command now": "wake",
    "Take a snapshot": "compact",
    "Wipe the disk": "wipe",
    "Add a server": "add-server",
    "Add to the cluster": "add-member",
    "Change members": "change-members",
    "Type an action": "act",
    **dict.fromkeys(("Network", "Network and timers", "Network and settings"), "load"),
}


def _titles(name: str) -> list[str]:
    """Return a tool's name and its rewordings. The last one is today's title."""
    return [it.rstrip("…") for it in read_pointer(f"button:{name}", MAX_SERVERS).quote.wordings]


def _tool_id(title: str) -> str | None:
    renamed = (tool for name, tool in _TOOL_IDS.items() if title in _titles(name))
    return _TOOL_IDS.get(title) or next(renamed, None)


_ON_PICTURE = WordPlace.QUESTION | WordPlace.SLIDE | WordPlace.QUOTE
_ON_CARDS = WordPlace.TASK | WordPlace.HINT | WordPlace.BUTTON
_SERVER = r"(\bS\d+\b|(?<=:)leader\b)"

NEED_WORDS = (
    NeedWords("commit_index", _ON_PICTURE, r"(?i)\bcommitIndex\b",
              "“commitIndex”", "Cards show their commit index."),
    NeedWords("applied", _ON_PICTURE, r"(?i)\b(?:last)?applied\b",
              "“applied”, “lastApplied”", "State machines show the last entry they applied."),
    NeedWords("members", _ON_PICTURE, r"(?i)\b(?:members|voters)\b",
              "“members”, “voters”", "Cards keep showing their members after a change."),
    NeedWords("repeat", _ON_PICTURE, r"(?i)\b(?:session|skipped)\b|'s request\b",
              "“session”, “skipped”, “Bob's request”", "A skipped request's session stays visible."),
    NeedWords("name", WordPlace.QUESTION | WordPlace.SLIDE, r"\b(?![a-z\d])(\w+)",
              "a name, such as “Bob” or “C1”", "That client stays visible, along with its seat or lock."),
    NeedWords("value", _ON_PICTURE, r"(?i)(?<!\w)(?=(\w+ ?= ?-?\w+(?:[-.:]\w+)*|seat \d+|-?\d+\b))",
              "“x=1”, “seat 2”, a number", "If a card runs out of room, it hides other values first."),
    NeedWords("quote", WordPlace.QUOTE, r"(.+)",
              "any words shown in the picture", "The note, value, client or badge with those words stays visible."),
    NeedWords("sessions", WordPlace.QUOTE, r"^remembers$",
              "“remembers”", "A card's session table stays visible during a question."),
    NeedWords("votes", WordPlace.QUOTE, r"(?i)\bvoted\b",
              "“voted”", "Cards keep showing their votes unless the step hides “votes”."),
    NeedWords("messages", WordPlace.POINTER, r"^message:",
              "“message:…”", "Responses to clients stay visible while a question hides commits."),
    NeedWords("clients", WordPlace.SLIDE, r"(?i)ticket|seat|passenger|client",
              "“ticket”, “seat”, “passenger”, “client”", "The slide keeps showing passengers who aren't doing "
              "anything."),
    NeedWords("server", WordPlace.PASSAGE, _SERVER,
              "“S2”, a link to “leader”", "If that server was highlighted earlier, it stays highlighted.", str),
    NeedWords("explained_server", WordPlace.EXPLANATION, _SERVER,
              "“S2”, a link to “leader”", "The highlight comes back with the explanation.", str),
    NeedWords("offered_server", WordPlace.ANSWERS, r"\bS(\d)\b",
              "“S1” and “S2” in two answers", "Those servers aren't highlighted unless the question mentions "
              "them.", str),
    NeedWords("tool", WordPlace.TEXT, r"[“*]([A-Z][^“”*…]*)(?=[…”*])",
              ", ".join(f"“*{_titles(name)[-1]}*”" for name in _TOOL_IDS),
              "A step with a task shows that button. Curly quotes work too.", _tool_id),
    NeedWords("crash", _ON_CARDS, r"(?i)\b(?:crash(?! a site)|restart)\b",
              "“crash” (but not “crash a site”), “restart”", "Cards keep *Crash* and *Restart*."),
    NeedWords("timeout", _ON_CARDS, r"\b(?:(?i:time out|elect|ask)|Heartbeat|Try the next term)\b",
              "“time out”, “elect”, “ask”, “Heartbeat”", "Cards keep *Time out* and the buttons that ask for votes."),
    NeedWords("copy", _ON_CARDS, r"(?i)\b(?:copy|replicate)\b",
              "“copy”, “replicate”", "Cards keep the buttons that copy entries."),
    NeedWords("write", _ON_CARDS, r"(?i)\+|\b(?:book|write)\b",
              "“+”, “book”, “write”", "A leader's card keeps its “+”."),
    NeedWords("indexes", WordPlace.TEXT | WordPlace.HINT | WordPlace.EXPLANATION | WordPlace.QUOTE,
              r"(?i)\b(?:next|match)Index\b",
              "“nextIndex”, “matchIndex”", "Cards show these indexes while a leader is selected or sends entries."),
    NeedWords("timeline", WordPlace.TEXT, r"(?i)timeline",
              "“timeline”", "The app and web pages leave room for the timeline."),
    NeedWords("rewinding", WordPlace.TEXT, r"slider|(?i:timeline)",
              "“slider”, “timeline”", "The play bar appears even before the step has any events."),
    NeedWords("panel", WordPlace.TEXT, r"\(view:([^)]+)\)",
              "a link to “view:…”", "A web page shows that panel or says it's only in the app.", panel_id),
    NeedWords("rules", WordPlace.TEXT, r"\(rule:",
              "a link to “rule:…”", "Captions offer *Why?*."),
    NeedWords("bug_badge", WordPlace.TEXT, r"(?i)\bbugs?\b|\(variant:",
              "“bug”, “bugs”, a link to “variant:…”", "In later steps, a badge shows whether a bug is on."),
    NeedWords("bug_link", WordPlace.TEXT, r"\(variant:",
              "a link to “variant:…”", "After the tasks, raftviz doesn't add a card that names the bug."),
)  # fmt: skip


def booked_names(script: str) -> frozenset[str]:
    """Return the names for which a script books or locks. They count as names even without a capital."""
    return frozenset(re.findall(r"\b(?:book|lock) +([^\s\"`;]+)", script))


def needs_in(text: str, place: WordPlace, names: Collection[str] = ()) -> Iterator[Need]:
    """Yield the needs of a text at a place. ``names`` are the known passengers."""
    text = " ".join(text.split())
    # The gaps reveal “S2” in “让S2崩溃”, but they divide a value such as “x=苹果”.
    for row, words in product(NEED_WORDS, dict.fromkeys((text, with_word_gaps(text)))):
        for found in re.finditer(row.pattern, words) if place in row.places else ():
            if not found.groups():
                yield Need(row.kind)
            elif subject := row.subject(found[1]):
                yield Need(row.kind, subject)
    if place in _ON_PICTURE:
        yield from (Need("name", name) for name in map(spaced, names) if name in spaced(text))


def needs_of_sentence(sentence: str, names: Collection[str] = ()) -> Needs:
    """Return the needs of a sentence on a slide."""
    return frozenset((*needs_in(sentence, WordPlace.SLIDE, names), *_of_pointers(sentence)))


def needs_of_block(block: Block, names: Collection[str] = ()) -> Needs:
    """Return the needs of all texts of a block that students see."""
    needs, words = {*_of_pointers(block.linked_text)}, ""
    if isinstance(block, Question):
        words = block.question
        needs.update(_of_question(block, names))
    elif isinstance(block, Task | PlayedAction):
        words = block.sentence
        for attempt in block.results if isinstance(block, Task) else ():
            needs.update(needs_in(attempt.sentence, WordPlace.HINT))
    elif isinstance(block, TextBlock) and not isinstance(block, Notes):
        words = block.text if isinstance(block, Prose) else ""
        needs.update(_of_pointers(block.text))
        if isinstance(block, Hint):
            needs.update(needs_in(without_pointers(block.text), WordPlace.HINT))
    if isinstance(block, Task):
        needs.update(needs_in(without_pointers(words), WordPlace.TASK))
    if not isinstance(block, PlayedAction):
        needs.update(needs_in(without_pointers(words), WordPlace.TEXT))
    return frozenset((*needs, *needs_in(block.linked_text or words, WordPlace.PASSAGE)))


def _of_question(question: Question, names: Collection[str]) -> Iterator[Need]:
    yield from needs_in(question.question, WordPlace.QUESTION, names)
    yield from needs_in(question.because, WordPlace.EXPLANATION)
    for explanation in (question.because, *(option.because for option in question.options)):
        yield from _of_pointers(explanation)
    offered = {frozenset(needs_in(option.text, WordPlace.ANSWERS)) for option in question.options}
    if sum(map(bool, offered)) > 1:
        yield from (need for needs in offered for need in needs)


def _of_pointers(text: str) -> Iterator[Need]:
    for link, _ in pointers_in(text):
        yield from needs_in(link, WordPlace.POINTER)
        if link.startswith("button:"):
            with suppress(ScriptError):
                for wording in read_pointer(link, MAX_SERVERS).quote.wordings:
                    yield from needs_in(wording, WordPlace.BUTTON)
        elif link.startswith(("client:", "value:", "text:")):
            with suppress(ScriptError):  # The check of the lesson reports this link.
                quote = read_pointer(link, MAX_SERVERS).quote
                for wording in quote.wordings:
                    yield from needs_in(wording, WordPlace.QUOTE)
                yield from (Need("quote", spaced(guess)) for guess in quote.guesses)
