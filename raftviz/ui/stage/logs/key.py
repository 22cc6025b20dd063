"""The line below the cards: the key, which explains the symbols of the stage, and the badge of a bug."""

from collections.abc import Iterator
from itertools import chain, product

from msgspec.structs import replace

from raftviz.core.sim.units import NEVER
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.tile_shape import COMMIT_WORDS
from raftviz.ui.stage.bug_badge import rules_mark
from raftviz.ui.stage.logs.grid import MISHAP_ARROW, LogGrid
from raftviz.ui.stage.logs.pieces import (
    BadgeLook,
    CapsuleLook,
    HeartbeatLook,
    Look,
    MishapsLook,
    Piece,
    PointerLook,
    TextLook,
    TimerLook,
)
from raftviz.ui.stage.logs.row_pieces import POINTER_WORDS, fitting
from raftviz.ui.stage.logs.tile_marks import is_committed_entry
from raftviz.ui.stage.model.cards.heads import HIDDEN, HIDDEN_COMMITS
from raftviz.ui.stage.model.cards.state_machines import STATE_MACHINE
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.model.detail_words import MACHINE_TITLES

_KNOWN = TileLook(0, has_term=False, commit="known", is_sample=True)
_OPEN = replace(_KNOWN, commit="open")
_HIDDEN = replace(_KNOWN, commit="hidden")
_UNSAVED = replace(_HIDDEN, is_in_memory=True)
DIFFERS_SAMPLE, _CONFIRMED = replace(_OPEN, differs=True), CapsuleLook((), "receipt")
_HIDDEN_THINGS, _HIDDEN_NETWORK = TextLook("", 12), TextLook("", 12, align=-1)
_ALL_HIDDEN = TextLook("", 12, align=1)
"""These three have no symbol. An empty tile alone would look like a checkbox."""

_KEY_WORDS: dict[Look, tuple[str, ...]] = {
    _KNOWN: (COMMIT_WORDS["known"],),
    _OPEN: (COMMIT_WORDS["open"],),
    DIFFERS_SAMPLE: ("not the committed entry",),
    _CONFIRMED: ("client was told",),
    _HIDDEN: (HIDDEN.format("known commits"),),
    _ALL_HIDDEN: (HIDDEN.format("known commits"),),
    _UNSAVED: ("not on disk yet",),
    _HIDDEN_NETWORK: ("the network is hidden",),
    TimerLook(): ("election timer", "timer"),
    HeartbeatLook(): ("heartbeat and response", "heartbeat"),
    **{PointerLook(name): (words,) for name, words in POINTER_WORDS.items()},
}

_KeyGroups = tuple[tuple[tuple[Look, tuple[str, ...]], ...], ...]
"""Groups of symbols, each symbol with its wordings."""

_KeyLine = dict[Look, str]

_PLURALS = {MACHINE_TITLES["seats"]: MACHINE_TITLES["seats"], STATE_MACHINE: "state machines"}

_SMALLEST_KEY_PX, _PROJECTED_KEY_PX = 14, 18

_LONG_KEY = 54
"""From this width on, in multiples of the text size, the arrow of the moves has its long explanation."""

_KEY_HALF_WIDTHS: dict[type, float] = {
    TileLook: 0.66,
    TimerLook: 0.5,
    HeartbeatLook: 0.7,
    CapsuleLook: 0.6,
}


def key_symbols(
    table: LogsTable, *, of_cards: bool, has_ring: bool = True, explains_timer: bool = False
) -> _KeyGroups:
    """Return the groups of symbols that the key explains, the most important first."""
    names = {name for row in table.rows for name, _ in row.pointers}
    groups: list[tuple[Look, ...]] = [tuple(map(PointerLook, sorted(names)))]
    known = [row.body.known for row in table.rows if row.body.log.last_index]
    is_mixed = of_cards and None in known and len({*known}) > 1
    if known and None not in known:
        groups.append((_KNOWN, _OPEN))
    elif is_mixed:
        groups += (_KNOWN, _OPEN), (_HIDDEN,)
    elif known and table.hides_commits:
        groups.append((_ALL_HIDDEN,))
    differing = [(DIFFERS_SAMPLE,)] if _has_marked_tile(table) else []
    groups += differing
    has_pole = any(row.read and row.read.index is not None for row in table.rows)
    groups += [(PointerLook("read_index"),)] if has_pole else []
    if any(row.body.durable < NEVER for row in table.rows) and not of_cards:
        groups.insert(1, (_UNSAVED,))  # Before the others, it moves none of them when it appears.
    # While the committed log is shown, only what each server knows of it is hidden.
    reworded = () if table.has_commits else (_HIDDEN, _ALL_HIDDEN)
    words = _KEY_WORDS | dict.fromkeys(reworded, (HIDDEN_COMMITS,))
    # On a slide, a shorter wording keeps the text of three symbols large.
    words |= {_KNOWN: (*words[_KNOWN], "committed")} if of_cards and differing else {}
    things = ["disks"] if table.hides_disks else []
    if known and (values := table.hidden_values):
        things.append(_PLURALS.get(values, "values"))
    if things:
        groups.append((_HIDDEN_THINGS,))
        wordings = HIDDEN.format(" and ".join(things)), HIDDEN.format(things[0])
        words = {**words, _HIDDEN_THINGS: wordings}
    if has_ring and not of_cards:
        groups += _other_symbols(table, explains_timer=explains_timer)
    if is_mixed and any("commit_index" in row.body.unknown for row in table.rows):
        words = {**words, _HIDDEN: ("commits are unknown",)}
    if owner := next((row.index_owner for row in table.rows if row.index_owner), ""):
        stored = {PointerLook(name): POINTER_WORDS[name] for name in names}
        words = words | {
            look: (f"{text}, tracked by {owner}", text) for look, text in stored.items()
        }
    return tuple([tuple([(it, words[it]) for it in group]) for group in groups])


def _has_marked_tile(table: LogsTable) -> bool:
    committed = table.committed
    return table.marks_differences and any(
        is_committed_entry(log, min(log.last_index, committed.last_index), committed) is False
        for log in table.extent.logs
    )


def _other_symbols(table: LogsTable, *, explains_timer: bool) -> Iterator[tuple[Look, ...]]:
    if table.hides_network:
        yield (_HIDDEN_NETWORK,)
    elif table.has_heartbeats and table.has_commands and table.has_roles:
        yield (HeartbeatLook(),)
    if explains_timer and table.has_timers:
        yield (TimerLook(),)
    if table.promises.confirmed:
        yield (_CONFIRMED,)


def bug_badge(table: LogsTable, grid: LogGrid) -> Piece | None:
    """Return the badge below the cards. Without it, the commits of a bug would seem to be those of Raft."""
    line, size = grid.footer, grid.shape.small
    free = min(grid.right - line.x, line.w - text_width(table.faults, size, bold=True) - size)
    mark = rules_mark(line._replace(w=max(free, line.w / 2)), size, table.bug_words)
    return Piece(BadgeLook(mark.words, mark.size), mark.box) if mark else None


def key_line(
    grid: LogGrid, groups: _KeyGroups, faults: str, badge: Piece | None
) -> Iterator[Piece]:
    """Yield the line below the cards. It counts hidden cards, or else explains as many symbols as fit."""
    if not grid.places.has_footer:
        return
    size, line = grid.shape.small, grid.footer
    if grid.room.needs:  # The key of a slide is smaller than its cards, so that it is complete.
        shortest = sum(text_width(texts[-1], size) / size + 2 for _, texts in chain(*groups))
        wanted = max(0.85 * size, min(size, _PROJECTED_KEY_PX))
        size = max(_SMALLEST_KEY_PX, int(min(wanted, line.w / (shortest + 0.5))))
    left = line.x + (sum(box.w for box in grid.links) + size / 2 if grid.room.has_menus else 0.0)
    if grid.room.has_mishaps:
        arrow = line._replace(x=left, w=MISHAP_ARROW * size)
        words = "lose or hold a message" if line.w >= _LONG_KEY * size else "lose or hold"
        label = line._replace(x=left + arrow.w, w=text_width(words, size) + 2)
        yield Piece(MishapsLook(is_button=False), arrow)
        yield Piece(TextLook(words, size, align=-1), label)
        left = label.x + label.w
    if badge:
        yield badge
        left = line.x + badge.box.w + size
        line = line._replace(x=left, w=line.x + line.w - left)
    if faults and not grid.room.has_ring:
        wide = min(text_width(faults, size, bold=True), line.w)
        yield Piece(TextLook(faults, size, "text", -1, bold=True), line._replace(w=wide))
        left = line.x + wide
    # Where a slide has room, its key reaches the wanted size, which is 24 pixels at 1920×1080.
    can_grow = grid.room.needs and grid.room.has_key_of_cards
    largest = min(grid.shape.small, grid.room.size) if can_grow else 0
    room = line._replace(x=left, w=line.x + line.w - left)
    if wordings := _scroll_wordings(grid):
        yield Piece(TextLook(fitting(wordings, size, room.w), size, "text", 1, bold=True), room)
        return
    below = grid.footer.moved(0, line.h)
    if not grid.room.needs and below.y + below.h <= grid.room.height:
        # A key that has no room beside the links takes the free line below them, as far as it fits there.
        below = below.moved(0, min(size // 2, grid.room.height - below.y - below.h))
        groups, lower = _split(groups, room.w, below.w, size)
        for key in _key_lines(lower, below, size, 0)[1] if lower else ():
            yield from _key_pieces(key, below, size)
    size, lines = _key_lines(groups, room, size, largest)
    for at, key in enumerate(lines):
        high = room.h / len(lines)
        yield from _key_pieces(key, room._replace(y=room.y + at * high, h=high), size)


def _split(
    groups: _KeyGroups, beside: float, below: float, size: int
) -> tuple[_KeyGroups, _KeyGroups]:
    """Return the groups that stand ``beside`` the links, and those ``below``. The least important drop out."""

    def fits(part: _KeyGroups, width: float) -> bool:
        return sum(_key_widths(_worded(part, -1), size)) <= width

    if fits(groups, beside):
        return groups, ()
    cuts = range(len(groups) + 1)
    cut = next(at for at in cuts if fits(groups[at:], below))
    if fits(groups[:cut], beside):
        return groups[:cut], groups[cut:]
    cut = max(at for at in cuts if fits(groups[:at], below))
    return groups[cut:], groups[:cut]


def _scroll_wordings(grid: LogGrid) -> tuple[str, ...]:
    """Return the wordings that count the cards which are scrolled out of view, the longest first."""
    places = grid.places
    above, below = places.visible.start, len(places.tops) - places.visible.stop
    if grid.room.needs or not (
        above or below
    ):  # A slide also has rows for servers that join later.
        return ()
    arrows = "↑↓" if above and below else "↑" if above else "↓"
    servers = counted(above + below, "more server")
    return (
        f"Scroll to see {servers} {arrows}",
        f"{servers} {arrows}",
        f"{above + below} more {arrows}",
    )


def _key_lines(
    groups: _KeyGroups, room: Box, size: int, largest: int
) -> tuple[int, list[_KeyLine]]:
    """Return the text size and the lines of the legend.

    If the whole legend fits, its text grows up to the size ``largest``, on two lines if necessary.
    Its words are never shortened to allow a larger size.
    """

    def fits(key: _KeyLine, size: int) -> bool:
        return sum(_key_widths(key, size)) <= room.w

    wording = next((at for at in (0, 1) if fits(_worded(groups, at), size)), -1)
    for larger, count in product(range(largest, size - 1, -1), range(len(groups), 0, -1)):
        lines = [_worded(part, wording) for part in (groups[:count], groups[count:]) if part]
        if len(lines) * larger <= room.h and all(fits(key, larger) for key in lines):
            return larger, lines
    for count, wording in product(range(len(groups), 0, -1), (0, 1, -1)):
        if (key := _worded(groups[:count], wording)) and fits(key, size):
            return size, [key]
    first = _worded((tuple(chain(*groups))[:1],), -1)
    return size, [first] if fits(first, size) else []


def _worded(groups: _KeyGroups, wording: int) -> _KeyLine:
    return {look: texts[min(wording, len(texts) - 1)] for look, texts in chain(*groups)}


def _key_widths(key: _KeyLine, size: int) -> list[int]:
    return [round(text_width(text, size) + 2 * size) for text in key.values()]


def _key_pieces(key: _KeyLine, line: Box, size: int) -> Iterator[Piece]:
    """Yield the symbols and words of one line of the legend, aligned to the right."""
    widths = _key_widths(key, size)
    x = line.x + line.w - sum(widths)
    for (look, text), wide in zip(key.items(), widths, strict=True):
        half = min(_KEY_HALF_WIDTHS.get(type(look), 0.36) * size, line.h / 2)
        high = 0.55 * half if look == _CONFIRMED else half
        yield Piece(look, Box.around(x + 1.5 * size - half, line.at(0, 0.5)[1], half, high))
        box = line._replace(x=x + 1.9 * size, w=wide - 1.9 * size)
        yield Piece(TextLook(text, size, align=-1), box)
        x += wide
