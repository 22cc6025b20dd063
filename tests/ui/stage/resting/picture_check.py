"""Compares the lines and texts of a resting picture with its caption, without painting them."""

from collections.abc import Iterator
from functools import cache, cached_property, lru_cache
from itertools import combinations, permutations
from math import hypot, inf
from typing import NamedTuple

import attrs
from PySide6.QtGui import QFont, QFontMetricsF

from raftviz.core.explain.captions.caption import Caption
from raftviz.core.explain.findings.receipts import (
    receipts_at,
    tickets_for_one_seat,
    with_torn_tickets,
)
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedClient, PickedServer
from raftviz.core.session.significance import age_us
from raftviz.core.sim.host import shown_log
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.pieces import SUBJECT, CapsuleLook, MachineLook, Piece
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.picture import ClusterPicture

SMALLEST_TEXT = 12


class Appearance(NamedTuple):
    """The texts of a symbol with the boxes of their letters, whether it has red, and its smallest text size."""

    texts: list[tuple[str, Box]]
    is_red: bool
    smallest: float

    def moved(self, x, y):
        return Appearance(
            [(text, box.moved(x, y)) for text, box in self.texts], self.is_red, self.smallest
        )


@cache
def _letters(text, family, size, bold) -> Box:
    font = QFont(family)
    font.setPixelSize(size)
    font.setBold(bold)
    return Box(*QFontMetricsF(font).tightBoundingRect(text).getRect())


def _appearance(drawing) -> Appearance:
    texts, colors, smallest = [], set(), inf
    for part in drawing:
        if not isinstance(part, Label):
            colors |= {part.fill, part.stroke and part.stroke.color}
        elif part.text.strip():
            box = _letters(part.text, part.family, part.size, part.bold)
            texts.append((part.text, box.moved(part.x, part.y)))
            colors.add(part.color)
            smallest = min(smallest, part.size)
    return Appearance(texts, LIGHT.broken in colors, smallest)


@lru_cache(maxsize=5000)
def _of_look(look, box) -> Appearance:
    return _appearance(draw_look(look, box, LIGHT, QtTypeface(QFont().family())))


@attrs.define(slots=False)
class SeenPicture:
    """A stage at rest."""

    name: str
    caption: Caption
    state: StageState
    ring: ClusterPicture
    grid: LogGrid
    pieces: list[Piece]
    has_outlines: bool = True
    """While only the author speaks, nothing is outlined for the caption."""

    @property
    def needs_outlines(self) -> bool:
        """Whether a visible sentence tells the present event. A harm is red instead."""
        moment, number = self.state.moment, self.caption.subject.number
        is_old = 0 <= number < moment.count and age_us(moment_after(moment, number + 1), moment)
        return self.has_outlines and not is_old and not self.caption.headline.is_violation

    @cached_property
    def in_ring(self) -> list[tuple[shapes.Shape, Appearance]]:
        typeface, found = QtTypeface(QFont().family()), []
        for shape, x, y in shapes.whole(self.ring):
            drawn = _appearance(shape.draw(LIGHT, typeface))
            found.append((shape, drawn.moved(x - shape.center[0], y - shape.center[1])))
        return found

    @cached_property
    def in_logs(self) -> list[tuple[Piece, Appearance]]:
        return [(piece, _of_look(piece.look, piece.box)) for piece in self.pieces]

    def server_of(self, piece: Piece) -> int | None:
        row = self.grid.row_at(piece.box.at(0.5, 0.5)[1])
        return None if row is None else self.state.servers[row].id

    def is_struck(self, index: int) -> bool:
        """Return whether a column shows an entry that was just deleted."""
        return any(
            self.grid.index_at(piece.box.at(0.5, 0.5)[0]) == index
            for piece in self.pieces
            if isinstance(piece.look, TileLook) and piece.look.is_struck
        )

    def ticket(self, receipt) -> Appearance | None:
        """Return how a receipt looks on the seat map, or None if it isn't there."""
        tickets = (
            drawn
            for piece, drawn in self.in_logs
            if isinstance(piece.look, CapsuleLook) and piece.look.meaning == receipt.text
        )
        return next(tickets, None)

    def is_outlined(self, box: Box) -> bool:
        outlines = (piece.box for piece in self.pieces if piece.look == SUBJECT)
        return any(outline.contains(*box.at(0.5, 0.5)) for outline in outlines)


def faults(seen: SeenPicture) -> Iterator[tuple[str, str]]:
    """Yield the kind of each fault of a picture, and the thing that has this fault."""
    if not seen.caption.phrase:
        yield "no caption", ""
    if seen.caption.headline.is_violation and not seen.state.violations:
        yield "red", "the sentence"
    for check in (
        _named_actors,
        _named_entries,
        _red_in_ring,
        _red_in_logs,
        _seats_sold_twice,
        _labels,
        text_faults,
    ):
        yield from check(seen)


def text_faults(seen: SeenPicture) -> Iterator[tuple[str, str]]:
    """Yield the texts that are too small, or that overlap something."""
    yield from _small_texts(seen)
    yield from _overlaps(seen)


def _named_actors(seen):
    phrase, secrecy = seen.caption.phrase, seen.state.moment.secrecy
    for actor in sorted(phrase.servers | phrase.clients):
        picked = PickedServer(actor) if actor > 0 else PickedClient(actor)
        is_drawn, is_marked = seen.ring.sign(picked), picked in seen.ring.subjects
        # Two majorities mark their servers by areas, and outline only the server in both.
        is_marked |= seen.ring.groups is not None
        # Over a tear, the areas are left out.
        is_marked |= bool(seen.ring.sides and seen.caption.subject.argument)
        would_hint = secrecy.hides_explanations or actor in secrecy.unmarked_servers
        if not is_drawn:
            if not _has_left_with_ticket(seen, actor):
                yield "not visible", str(picked)
        elif not is_marked and not would_hint and seen.needs_outlines:
            yield "not marked", str(picked)


def _has_left_with_ticket(seen, address):
    """Return whether a passenger no longer waits, and her ticket is on the seat map, or hidden by a question."""
    moment = seen.state.moment
    own = [receipt for receipt in receipts_at(moment) if receipt.command.client == address]
    if not (own and own[-1].passenger) or moment.state.clients[address].operation:
        return False
    return seen.ticket(own[-1]) is not None or not moment.secrecy.shows_receipts


def _named_entries(seen):
    moment, phrase = seen.state.moment, seen.caption.phrase
    logs = {host.id: shown_log(host) for host in moment.state.hosts.values()}
    # A server that decides does not see the other logs.
    for index in () if moment.secrecy.viewpoint else sorted(phrase.entries):
        terms = {
            log[index].term for log in logs.values() if log.snapshot_index < index <= log.last_index
        }
        terms &= phrase.terms_of(index) or terms
        is_in_snapshot = any(index <= logs[server].snapshot_index for server in phrase.servers)
        is_inside_range = {index - 1, index + 1} <= phrase.entries
        if not terms or is_in_snapshot or is_inside_range or seen.is_struck(index):
            continue
        tiles = [
            (piece, drawn)
            for piece, drawn in seen.in_logs
            if piece.entry and piece.entry.index == index and piece.entry.term in terms
        ]
        is_marked = any(drawn.is_red or seen.is_outlined(piece.box) for piece, drawn in tiles)
        holders = phrase.servers or {seen.server_of(piece) for piece, _ in tiles}
        would_hint = moment.secrecy.hides_explanations or holders <= moment.secrecy.unmarked_servers
        if not tiles:
            yield "not visible", f"entry {index}"
        elif not is_marked and not would_hint and seen.needs_outlines:
            yield "not marked", f"entry {index}"


def _harmed_clients(state):
    """Return the clients whose receipts contradict each other. A passenger's ticket is torn, or has a twin."""
    harm, waiting = state.harm, {client.id for client in state.clients if client.command}
    receipts = with_torn_tickets(receipts_at(state.moment), harm.lost)
    latest = {receipt.command.client: receipt for receipt in receipts if harm}
    decided = waiting | {receipt.command.client for receipt in harm.receipts}
    torn = [r for r in latest.values() if r.passenger and r.command.client not in decided]
    broken = [r for r in (*harm.receipts, *torn) if r.is_broken]
    twins = tickets_for_one_seat(receipts) if harm.receipts else ()
    return {r.command.client for r in (*broken, *twins)}


def _seats_sold_twice(seen):
    """Yield the tickets for one seat that aren't red, and the passengers who wrongly read “sold twice”."""
    tickets = [receipt for receipt in receipts_at(seen.state.moment) if receipt.passenger]
    twins = [
        ticket
        for ticket, other in permutations(tickets, 2)
        if ticket.result == other.result and ticket.passenger != other.passenger
    ]
    for ticket in twins if seen.state.harm else ():
        if (drawn := seen.ticket(ticket)) and not drawn.is_red:
            yield "harm not red", ticket.text
    for client in (sign.client for sign in seen.ring.clients if sign.client.flaw == "sold twice"):
        if not any(ticket.command.client == client.id for ticket in twins):
            yield "not sold twice", client.words


def _red_in_ring(seen):
    ring, harm, clients = seen.ring, seen.state.harm, _harmed_clients(seen.state)
    harmed = [
        *(shapes.server(sign) for sign in ring.servers if sign.id in harm.servers),
        *(shapes.client(sign) for sign in ring.clients if sign.client.id in clients),
    ]
    keys = [shape.key for shape, _, _ in harmed]
    for shape, drawn in seen.in_ring:
        if drawn.is_red != (shape.key in keys):
            yield "red" if drawn.is_red else "harm not red", shape.about or str(shape.key)
    for client in clients - {sign.client.id for sign in ring.clients}:
        yield "harm not red", f"client {client}"


def _harmed_tiles(state):
    """Return each copy of the entries in conflict. A broken rule alone marks only the server that broke it."""
    harm, moment = state.harm, state.moment
    logs = {host.id: shown_log(host) for host in moment.state.hosts.values()}
    places = () if harm.servers else harm.tiles
    entries = [entry for server, index in places for entry in logs[server].slice(index, index)]
    if harm and "commits" in state.details:
        committed = moment.committed.log
        entries += [entry for index in committed.conflicts for entry in committed.entries_at(index)]
    return harm.tiles | {
        (server, entry.index)
        for entry in entries
        for server, log in logs.items()
        if entry in log.slice(entry.index, entry.index)
    }


def _has_harmed_value(state, server):
    """Return whether a server has applied one of the values that contradict each other."""
    harm, hosts = state.harm, state.moment.state.hosts
    own, *rivals = (hosts[it].server.replica.values.get(harm.key) for it in (server, *harm.values))
    return own is not None and len(rivals) > 1 and own in rivals


def _red_in_logs(seen):
    harm, red_tiles = seen.state.harm, set()
    rows = (
        harm.servers
        | harm.values
        | {server for server, _ in (*harm.tiles, *harm.gaps, *harm.notes)}
    )
    for piece, drawn in seen.in_logs:
        if not drawn.is_red:
            continue
        server = seen.server_of(piece)
        if piece.entry and server:
            red_tiles.add((server, piece.entry.index))
        elif not harm or server not in {None, *rows}:
            is_machine = server and isinstance(piece.look, MachineLook)
            if not (is_machine and _has_harmed_value(seen.state, server)):
                yield "red", str(piece.look)
    for place in sorted(red_tiles ^ _harmed_tiles(seen.state)):
        yield "red" if place in red_tiles else "harm not red", f"tile {place}"


def _labels(seen):
    """Yield the labels that their discs repeat, or that a tally covers."""
    labels = dict(seen.state.moment.staging.labels)
    for text, box in seen.ring.plan.server_labels:
        if any(
            text in sign.face.lines and labels.get(sign.id) == text for sign in seen.ring.servers
        ):
            yield "twice", f"“{text}”"
        for sign in seen.ring.tallies:
            if box.touches(sign.box) or (sign.tail and box.meets(sign.tail[:2], sign.tail[2:])):
                yield "overlap", f"“{text}” and a tally"


def _small_texts(seen):
    for _, drawn in (*seen.in_ring, *seen.in_logs):
        if drawn.smallest < SMALLEST_TEXT:
            yield "small", drawn.texts[0][0]


def passed_tokens(ring):
    """Return the tokens that lie partly below another one."""
    return {low for low, high in combinations(ring.tokens, 2) if low.box.touches(high.box)}


def _overlaps(seen):
    for symbols in (seen.in_ring, seen.in_logs):
        texts = [text for _, drawn in symbols for text in drawn.texts]
        for (text, box), (other, other_box) in combinations(texts, 2):
            if box.touches(other_box):
                yield "overlap", f"“{text}” and “{other}”"
    for shape, drawn in seen.in_ring:
        for text, box in drawn.texts:
            yield from (
                ("overlap", f"“{text}” and {sign.face.name}")
                for sign in seen.ring.servers
                if hypot(*box.distances(sign.x, sign.y)) < sign.radius and shape.key != sign.face
            )
    tiles = [piece.box for piece, _ in seen.in_logs if isinstance(piece.look, TileLook)]
    for piece, drawn in seen.in_logs:
        # The word “skipped” belongs on its tile, but it must not cover a text.
        for text, box in () if isinstance(piece.look, TileLook) else drawn.texts:
            if any(map(box.touches, tiles)):
                yield "overlap", f"“{text}” and a tile"
