"""Calculates the token of a message. Its form does not depend on the other messages or on its position."""

from collections.abc import Sequence
from functools import lru_cache, partial
from itertools import groupby
from math import ceil

import attrs
from msgspec.structs import replace

from raftviz.core.explain.event_words.message_words import MessageWords
from raftviz.core.explain.findings.member_changes import MemberChanges, change_at
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry
from raftviz.system.text_rules import elided
from raftviz.ui.base.theme.entry_tile import NO_OP, tile_text
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.message_symbols import REFUSALS, REQUESTS, Shape
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.model.messages import ROUTINE_SHAPES, UNKNOWN_REQUEST
from raftviz.ui.stage.ring.layout_types import RingLayout, SideArea, token_font
from raftviz.ui.stage.ring.link_curves import (
    LinkCurve,
    curve_in,
    curve_of,
    free_stretch,
    has_long_labels,
    tokens_have_indexes,
    tokens_have_words,
)
from raftviz.ui.stage.ring.message_data import MessageFace, MessageLook, MessageMark, TokenTile
from raftviz.ui.stage.ring.tally_places import neighbors, tally_room

MARK = 0.95
"""The width of a mark such as ✓, in text sizes."""

_MOST_TILES, _MOST_CHARACTERS = 3, 6
"""Beyond these limits, several entries share one tile."""

_MOST_NAMED, _LONGEST_NAME = 2, 8
"""A token names the commands of at most this many entries, each with at most this many characters."""

_WIDEST_NAMED, _WIDEST_NAMED_IF_TIGHT = 0.7, 0.5
"""How much of its curve a token may cover with its commands, on a ring with long labels and on a tighter one."""

_NAME_SCALE = 0.8
"""The text size of an RPC's name, as a fraction of the usual one."""

_LEAST_TRAVEL = 1.5
"""In a ring without words, a token avoids only its likeliest tally, and only if it can still move this far.

The distance is in text sizes. On shorter paths, small tokens could not give way to each other.
"""

_ELECTIONS: dict[Shape, Counted] = {
    **dict.fromkeys(("vote", "granted", "refused"), Counted.VOTES),
    **dict.fromkeys(("pre_vote", "pre_granted", "pre_refused"), Counted.PRE_VOTES),
}

_MARKS: dict[Shape, MessageMark] = {
    **dict.fromkeys(("granted", "pre_granted", "accepted", "received", "lens_answer"), "yes"),
    **dict.fromkeys(REFUSALS, "no"),
}


def part_width(text: str, font: float) -> float:
    """Return the width of a tile or a tag. A tile without a text is a small square."""
    return text_width(text, font) + 0.35 * font if text else 0.8 * font


def tile_width(tile: TokenTile, font: float) -> float:
    """Return the width of a tile. One with a command has more padding, which sets it off from its neighbor."""
    return part_width(tile.text, font) + (0.5 * font if " " in tile.text else 0)


def plain_tiles(entries: Sequence[Entry], changes: MemberChanges) -> tuple[TokenTile, ...]:
    """Return a tile for each entry, or else for each term, or else one neutral tile for all."""
    groups: list[Sequence[Entry]] = [[entry] for entry in entries[: _MOST_TILES + 1]]
    if sum(len(f"#{group[0].index}") for group in groups) > _MOST_CHARACTERS:
        groups = [[*group] for _, group in groupby(entries, lambda entry: entry.term)]
        if len(groups) >= _MOST_TILES:
            groups = [entries]
    return tuple([_tile(group[0], group[-1], changes) for group in groups])


def _tile(first: Entry, last: Entry, changes: MemberChanges) -> TokenTile:
    text = f"#{first.index}" if first is last else f"#{first.index}–{last.index}"
    if first is last and (change := change_at(changes, first.index)) and change.words:
        text = next((label for label in change.labels if len(label) <= _MOST_CHARACTERS), text)
    return TokenTile(text, first_with_color(first.term) if first.term == last.term else 0)


def _named_tile(entry: Entry, changes: MemberChanges) -> TokenTile:
    """Return a tile with the index and the command of an entry, in the words of its tile on a card."""
    if entry.command is UNKNOWN_COMMAND:
        name = ""
    elif change := change_at(changes, entry.index):
        plain = _tile(entry, entry, changes).text
        name = plain if plain in change.labels else tile_text(entry)
    else:
        name = NO_OP if entry.content is None else elided(tile_text(entry), _LONGEST_NAME)
    return TokenTile(f"#{entry.index} {name}".rstrip(), first_with_color(entry.term))


@lru_cache(maxsize=512)
def token_face(
    shape: Shape, term: int, words: MessageWords, font: float, *, is_small: bool = False
) -> MessageFace:
    """Return the token of a message. If it ``is_small``, it has only a mark or a tile."""
    is_request, color = shape in REQUESTS or shape == UNKNOWN_REQUEST, first_with_color(term)
    if words.is_routine:
        return MessageFace(is_request, color, 0.35 * font, 0.35 * font, font, is_routine=True)
    mark: MessageMark = "no" if words.is_refusal_by_term else _MARKS.get(shape, "")
    if words.is_uncertain:
        mark = ""
    if is_small:
        face = MessageFace(is_request, color, ceil(0.6 * font), ceil(0.6 * font), font, mark)
        if shape in {"stack", "box"}:
            last = first_with_color(words.entries[-1].term) if words.entries else color
            return replace(face, tiles=(TokenTile("", last),))
        if shape == "done" and not words.is_uncertain:
            return replace(face, mark="yes")
        return replace(face, mark="ask") if is_request else face
    if words.is_named:
        font *= _NAME_SCALE
        wide = max(text_width(line, font) for line in words.label.splitlines()) + 0.7 * font
        return MessageFace(
            is_request, color, ceil(wide / 2), ceil(1.2 * font), font, text=words.label
        )
    text = short_terms(words.label) if words.is_refusal_by_term else words.label
    wide, high = text_width(text, font) + (0.6 + (MARK if mark else 0)) * font, ceil(0.65 * font)
    face = MessageFace(is_request, color, max(high, ceil(wide / 2)), high, font, mark, text)
    return _with_tiles(face, plain_tiles(words.entries, words.changes)) if words.entries else face


def _with_tiles(face: MessageFace, tiles: tuple[TokenTile, ...]) -> MessageFace:
    wide, high = sum(tile_width(tile, face.font) for tile in tiles) + 4, ceil(0.75 * face.font)
    return replace(face, half_w=max(high, ceil(wide / 2)), half_h=high, tiles=tiles)


def with_badges(face: MessageFace, tag: str = "", *, is_held: bool = False) -> MessageFace:
    """Return a token with the two bars of a held message at its start, and a tag at its end."""
    if not tag and not is_held:
        return face
    more = (MARK * face.font if is_held else 0.0) + (part_width(tag, face.font) if tag else 0)
    high = max(face.half_h, ceil(0.65 * face.font))
    return replace(face, half_w=ceil(face.half_w + more / 2), half_h=high, tag=tag, is_held=is_held)


@lru_cache(maxsize=4096)
def message_look(
    plan: RingLayout,
    link: tuple[Address, Address],
    shape: Shape,
    term: int,
    words: MessageWords | None,
    *,
    has_tag: bool = False,
    is_held: bool = False,
    is_cut: bool = False,
    has_passed_tear: bool = False,
    tallies: tuple[Box, ...] | None = None,
) -> MessageLook:
    """Return the token and the curve of a message. In a diagram without labels, it has no ``words``.

    A resting token keeps clear of the ``tallies``. A moving one must not jump when a tally appears, so it keeps
    clear of the places where tallies are expected.
    """
    curve, font = curve_of(plan, *link, is_cut=is_cut), token_font(plan)
    # A token stays on one side, so that it never seems to cross the partition.
    area = plan.side_of(link[0]) if is_cut and plan.are_apart(*link) else None
    if has_passed_tear and (area := plan.side_of(link[1])):
        curve = curve_in(area, curve)
    if words is None:
        plain = MessageWords("", is_routine=shape in ROUTINE_SHAPES)
        size = 1.4 * plan.token if plain.is_routine else max(7.0, 1.4 * plan.token)
        face = token_face(shape, term, plain, size, is_small=True)
        return MessageLook(*link, shape, curve, with_badges(face, is_held=is_held), is_cut)
    face = _fitting_face(plan, link, shape, term, words, curve, area)
    # Beside an index, “t4” would be the term of that entry. Small tokens have no index.
    term_words = f"term {term}" if tokens_have_words(plan) else f"t{term}"
    # A message on a cut curve never arrives, so its term decides nothing.
    tag = short_terms(term_words) if has_tag and not is_cut else ""
    # A message that never arrives has only a short curve, which it shares with its neighbors.
    face = face if is_cut else _with_commands(plan, face, words, curve, tag)
    face = with_badges(face, "" if tag == face.text else tag, is_held=is_held)
    if face.is_dot:
        return MessageLook(*link, shape, curve, face, is_cut, words)
    bare = token_face(shape, term, words, font, is_small=True)
    small = with_badges(bare, tag and short_terms(f"t{term}"), is_held=is_held)
    # A tag decides what the receiver does, so a token gives up its words before its tag is covered.
    keeps_words = not face.tag or _has_room(plan, curve, face, tallies or ())
    barred = tuple([plan.crown_room(end) for end in link if min(link) < 0 < end])
    if area and shape not in _ELECTIONS:
        # Between a tear and a leader, a token gives up its words before it covers the crown or the tally.
        barred = (plan.crown_room(link[0] if shape in REQUESTS else link[1]),)
        taken = [*barred, *filter(None, _expected_tallies(plan, link, shape))]
        keeps_words &= _has_room(plan, curve, face, taken, area)
    face = face if keeps_words else small
    near = curve.box.grown(face.half_w, face.half_h)
    ahead = link[1] if has_tag else link[0] if words.is_refusal_by_term else 0
    rooms = _expected_tallies(plan, link, shape, ahead) if tallies is None else tallies
    within = 0.0, 1.0
    if face.tag and tallies is None:
        # A server can divide a curve. A token that gets its tag in flight must not cross it to the other part.
        within = message_look(
            plan, link, shape, term, words, is_held=is_held, has_passed_tear=has_passed_tear
        ).stretch
    stretch_beside = partial(free_stretch, plan, curve, face.half_w, face.half_h)
    stretch = stretch_beside(barred, area, within)
    least = 0.0
    if tallies is None and not tokens_have_words(plan):
        rooms, least = rooms[:1], _LEAST_TRAVEL * font
    for room in rooms:
        if room and room.touches(near):
            first, last = stretch_beside((*barred, room), area, within)
            token = Box.around(*curve.at(first), face.half_w, face.half_h)
            is_clear = plan.is_free(token) and not room.touches(token)
            if is_clear and (last - first) * curve.length >= least:
                stretch, barred = (first, last), (*barred, room)
    # In a crowd, a tag goes with the words. Only a heartbeat keeps it, since it has no mark.
    in_crowd = small if bare.is_routine else with_badges(bare, is_held=is_held)
    smaller = in_crowd if in_crowd.half_w < face.half_w else None
    return MessageLook(*link, shape, curve, face, is_cut, words, stretch, smaller, barred)


def _has_room(
    plan: RingLayout,
    curve: LinkCurve,
    face: MessageFace,
    taken: Sequence[Box],
    area: SideArea | None = None,
) -> bool:
    """Return whether a curve has a free place for a token, outside the ``taken`` boxes and inside the ``area``."""
    boxes = (Box.around(*curve.at(at / 32), face.half_w + 1, face.half_h + 1) for at in range(33))
    free = (box for box in boxes if plan.is_free(box) and (area is None or area.surrounds(box)))
    return any(not any(map(box.touches, taken)) for box in free)


def _fitting_face(
    plan: RingLayout,
    link: tuple[Address, Address],
    shape: Shape,
    term: int,
    words: MessageWords,
    curve: LinkCurve,
    area: SideArea | None,
) -> MessageFace:
    """Return the token for which a ring has room. Long words could cross the tear or cover a tally."""
    if words.is_named:
        return token_face(shape, term, words, token_font(plan))
    is_narrow = area is not None and len(area.servers) == 1
    # A short curve along the edge of the ring crosses no other one, so a “no” on it needs no name.
    is_clear = shape in REFUSALS and min(link) > 0 and link[1] in neighbors(plan, link[0])
    if words.long_label and has_long_labels(plan) and not (is_narrow or is_clear):
        face = token_face(shape, term, replace(words, label=words.long_label), token_font(plan))
        rooms = () if area else _expected_tallies(plan, link, shape)
        taken = [room.grown(0.75 * face.font, 0) for room in rooms if room]
        if _has_room(plan, curve, face, taken, area):
            return face
    is_small = not tokens_have_words(plan) or (is_narrow and shape == "pre_vote")
    face = token_face(shape, term, words, token_font(plan), is_small=is_small)
    if is_small and words.entries and face.tiles and tokens_have_indexes(plan):
        # One tile is hardly wider than a blank one.
        text = f"#{words.entries[0].index}{'+' if words.entries[1:] else ''}"
        return _with_tiles(face, (TokenTile(text, first_with_color(words.entries[-1].term)),))
    return face


def _with_commands(
    plan: RingLayout, face: MessageFace, words: MessageWords, curve: LinkCurve, tag: str
) -> MessageFace:
    """Return a token whose tiles name their commands, unless these are hidden or have no room."""
    if words.hides_commands or not (
        0 < len(words.entries) <= _MOST_NAMED and tokens_have_words(plan)
    ):
        return face
    named = _with_tiles(face, tuple([_named_tile(entry, words.changes) for entry in words.entries]))
    whole = with_badges(named, tag)
    share = _WIDEST_NAMED if has_long_labels(plan) else _WIDEST_NAMED_IF_TIGHT
    fits = 2 * whole.half_w <= share * curve.length and _has_room(plan, curve, whole, ())
    return named if fits else face


@lru_cache(maxsize=256)
def faint_look(look: MessageLook) -> MessageLook:
    """Return the look of a message while the sentence tells another wave."""
    small = look.small and replace(look.small, is_faint=True)
    return attrs.evolve(look, token=replace(look.token, is_faint=True), small=small)


@lru_cache(maxsize=1024)
def small_look(look: MessageLook) -> MessageLook:
    """Return the look of a message in a crowd, where it has no words."""
    return attrs.evolve(look, token=look.small, small=None) if look.small else look


def _expected_tallies(
    plan: RingLayout, link: tuple[Address, Address], shape: Shape, ahead: int = 0
) -> list[Box | None]:
    """Return the room for the tally of the server that counts, and in an election also that of its rival.

    A server whose term is ``ahead`` of the other one's has probably started an election, too.
    """
    if min(link) < 0:
        # In a partition, other servers count, too. The curves of clients pass them from the top down.
        passed = sorted(plan.servers, key=lambda server: plan.servers[server].y)
        servers = (max(link), *passed) if plan.sides else (max(link),)
        return [tally_room(plan, server, Counted.COPIES) for server in servers]
    ends = link if shape in REQUESTS else link[::-1]
    if what := _ELECTIONS.get(shape):
        return [tally_room(plan, server, what) for server in ends]
    # A heartbeat is a token only if a read waits for it.
    own = tally_room(plan, ends[0], Counted.READ if shape == "dot" else Counted.COPIES)
    return [own, tally_room(plan, ahead, Counted.VOTES)] if ahead else [own]
