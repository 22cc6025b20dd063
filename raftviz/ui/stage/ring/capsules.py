"""Calculates how a message looks: the capsules that fit on its lane, and its tokens."""

import re
from collections.abc import Iterable
from functools import lru_cache
from itertools import product
from math import ceil

from msgspec.structs import replace

from raftviz.core.explain.message_words import Importance, MessageWords
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.message_symbols import REFUSALS, REQUESTS, Shape
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.ring.lanes import Lane, free_stretch, lane_of, lane_with_room
from raftviz.ui.stage.ring.layout_types import SMALLEST_FONT, RingLayout, halves, line_height
from raftviz.ui.stage.ring.message_data import Capsule, MessageFace, MessageLook, MessageMark

PADDING, MARK = 0.55, 1.0
"""The space beside the words, and the width of a mark such as ✓, in text sizes."""

UNKNOWN_REQUEST, UNKNOWN_RESPONSE = "request", "response"
"""The shapes of messages whose deciding field a recording lacks."""

_LONGEST_COMMANDS, _LONGEST_UNSPLIT = 12, 12
"""The maximum number of characters of the commands in a capsule, and of words that keep to one line."""

_MARKS: dict[Shape, MessageMark] = {
    **dict.fromkeys(("granted", "pre_granted", "accepted"), "yes"),
    **dict.fromkeys(REFUSALS, "no"),
}

_Lines = tuple[str, ...]


@lru_cache(maxsize=256)
def token_face(
    shape: Shape, term: int, size: float, *, is_routine: bool = False, is_held: bool = False
) -> MessageFace:
    """Return the appearance of a message without a text. It is a dot, unless it is held."""
    is_request = shape in REQUESTS or shape == UNKNOWN_REQUEST
    half = size if is_held else size * (0.5 if is_routine else 0.7)
    mark = "held" if is_held else _MARKS.get(shape, "")
    return MessageFace(is_request, first_with_color(term), half, half, mark, is_routine)


@lru_cache(maxsize=256)
def capsule_face(token: MessageFace, lines: _Lines, font: float) -> MessageFace:
    """Return the capsule with these lines for a token."""
    sides = (2 * PADDING + MARK * bool(token.mark)) * font
    wide = ceil((max(text_width(line, font) for line in lines) + sides) / 2)
    high = ceil(len(lines) * line_height(font) / 2 + 0.22 * font)
    return replace(token, half_w=wide, half_h=high, lines=lines, font=font)


@lru_cache(maxsize=256)
def numbered_face(token: MessageFace, sender: str, font: float) -> MessageFace:
    """Return a token with the number of its sender. Names without a number usually differ at their ends."""
    found = re.search(r"(^C)?\d\d?$", sender)
    number, high = found[0] if found else for_display(sender)[-2:], ceil(0.68 * font)
    wide = max(high, ceil(text_width(number, font) / 2 + 2))
    return replace(token, half_w=wide, half_h=high, number=number, font=font)


@lru_cache(maxsize=4096)
def message_look(
    plan: RingLayout,
    link: tuple[Address, Address],
    shape: Shape,
    term: int,
    words: MessageWords | None,
    *,
    sender: str = "",
    is_held: bool = False,
    is_cut: bool = False,
) -> MessageLook:
    """Return the token and the capsules of a message. In a diagram without labels, it has no ``words``."""
    lane = lane_of(plan, *link, is_cut=is_cut)
    is_routine = words.importance >= Importance.ROUTINE if words else shape in {"dot", "accepted"}
    token = token_face(shape, term, plan.token, is_routine=is_routine, is_held=is_held)
    if words is None or token.is_dot:
        return MessageLook(*link, shape, lane, token, is_cut)
    if words.is_asked and (asked := _asked_capsule(plan, link, token, words)):
        return MessageLook(*link, shape, asked[0], token, is_cut, words.text, 0, (asked[1],))
    text, own = short_terms(words.text), plan.island_of(link[0])
    plain = ((text,), halves(text)) if len(text) > _LONGEST_UNSPLIT else ((text,),)
    # On another island, the words would seem to have crossed the partition.
    barred = tuple([area.box for area in plan.islands if area is not own]) if is_cut else ()
    if min(link) < 0 < max(link) and (crown := plan.crown_room(max(link))):
        barred += (crown,)
    short, full = (
        _first_fitting(
            plan, lane, (capsule_face(token, lines, plan.font) for lines in choices), barred
        )
        for choices in (plain, _full_wordings(words)[1:])
    )
    if not is_held:
        short += _first_fitting(plan, lane, [numbered_face(token, sender, plan.font)])
    return MessageLook(*link, shape, lane, token, is_cut, words.text, words.importance, short, full)


@lru_cache(maxsize=16)
def _full_wordings(words: MessageWords) -> tuple[_Lines, ...]:
    """Return the possible lines of a capsule with the values that decide, the widest first."""
    text = f"{short_terms(words.text)} {_commands(words)}".strip()
    term = (short_terms(f"term {words.term}"),) if words.term else ()
    head, brief = ": ".join((*term, text)), [line.brief for line in words.values]
    return (head, *(line.text for line in words.values)), (head, *brief), (*term, text, *brief)


def _commands(words: MessageWords) -> str:
    """Return the commands of the entries that a request carries, in parentheses."""
    texts = [
        "config" if entry.configuration else for_display(passenger_of(entry.text) or entry.text)
        for entry in words.entries[:3]
    ]
    text = ", ".join(texts)
    if len(text) > _LONGEST_COMMANDS:
        text = f"{texts[0][: _LONGEST_COMMANDS - 2]}{', ' * (len(texts) > 1)}…"
    return text and f"({text})"


def _asked_capsule(
    plan: RingLayout, link: tuple[Address, Address], token: MessageFace, words: MessageWords
) -> tuple[Lane, Capsule] | None:
    """Return a capsule and a lane that has room for it, unless the diagram is tiny. A row has the values."""
    fonts = plan.font, max(SMALLEST_FONT, round(0.8 * plan.font))
    for font, lines in product(fonts, _full_wordings(replace(words, entries=(), values=()))):
        face = capsule_face(token, lines, font)
        if lane := lane_with_room(plan, *link, (face.half_w, face.half_h)):
            return lane, Capsule(face, 0.5, 0.5)
    return None


def _first_fitting(
    plan: RingLayout, lane: Lane, faces: Iterable[MessageFace], barred: tuple[Box, ...] = ()
) -> tuple[Capsule, ...]:
    """Return the first of these faces that fits on a lane, or an empty tuple."""
    for face in faces:
        if stretch := free_stretch(plan, lane, 2 * ceil(face.half_w / 2), face.half_h, barred):
            return (Capsule(face, *stretch),)
    return ()
