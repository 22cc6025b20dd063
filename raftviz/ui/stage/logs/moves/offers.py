"""The places in the rows at which the user can act: buttons, and the moves of the whiteboard."""

from collections.abc import Iterator
from enum import Enum
from itertools import islice

import attrs
from msgspec.structs import replace

from raftviz.core.analysis.position_edits import PositionEdit
from raftviz.core.explain.moves.election import Prospect, election_at
from raftviz.core.offers import moves
from raftviz.core.offers.clients import write_offer
from raftviz.core.offers.listing import offers_for, server_offer, timer_offer
from raftviz.core.offers.offer import Offer
from raftviz.core.session.moves import rests
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import missing_indexes
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft.server import Candidate, Follower
from raftviz.ui.base.theme.entry_tile import TileLook, tile_text
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.headings import receipts_line
from raftviz.ui.stage.logs.layout import MARGIN, MENU_BUTTON, TEXT_LINE, LogGrid
from raftviz.ui.stage.logs.pieces import (
    SELECTION,
    CapsuleLook,
    FactsLook,
    Look,
    NoteLook,
    Piece,
    TextLook,
)
from raftviz.ui.stage.logs.row_pieces import widest_span
from raftviz.ui.stage.model.cards.table import LogsTable, leaders_of
from raftviz.ui.stage.model.state import StageState

_BUTTONS = (4.1, 5.9, MENU_BUTTON)
"""The widths of the three buttons of a row, as multiples of the text size."""


class BoardCommand(Enum):
    """What a button does that has no fixed action."""

    MENU = "All moves of {server}…"
    MISHAPS = "Lose or hold a message…"
    SKIP = "Skip to the end of this move"
    WRITE = "Let a client write to {server}"
    ADD_SERVER = "Add a server"
    CHANGE_MEMBERS = "Change members…"


_WORDS = {
    BoardCommand.WRITE: acts.Request.word,
    BoardCommand.ADD_SERVER: acts.CreateServer.word,
    BoardCommand.CHANGE_MEMBERS: acts.ChangeMembers.word,
}

Offered = acts.Action | BoardCommand | PositionEdit

_Button = tuple[Offer, bool]
"""What a button offers, and whether it is quiet."""


@attrs.frozen
class MoveOffer:
    """A place in the row of a server. Its name ``place`` stays the same after a move, so it can keep the focus.

    Without a ``look``, something that the picture already shows is clicked. An offer that ``is_quiet`` is
    visible only while the user points at its row.
    """

    server: int
    place: str | int
    move: Offered
    box: Box
    look: Look | None = None
    is_quiet: bool = False

    @property
    def key(self) -> tuple[int, str]:
        """The name of the offer for screen readers and for the focus."""
        return self.server, str(self.place)


class MoveOffers:
    """Places the offers of one position. The ``selected`` leader or candidate acts, or else the newest."""

    def __init__(
        self,
        state: StageState,
        table: LogsTable,
        grid: LogGrid,
        selected: int,
        *,
        adds_servers: bool,
    ) -> None:
        self.state, self.table, self.grid = state, table, grid
        self._cluster, self._size = state.cluster, grid.shape.small
        leaders = [host.id for host in leaders_of(state.cluster.hosts)]
        self._leaders = sorted(leaders, key=lambda leader: leader != selected)
        self._election, self._selected = table.election, selected
        host = state.cluster.hosts.get(selected) if state.is_whiteboard else None
        if selected in leaders:
            self._election = None
        elif host and host.is_up and isinstance(host.server.role, Candidate):
            self._election = election_at(state.moment, selected, host.server.current_term)
        self._plus = CapsuleLook(("+",), "slot", round(1.7 * self._size))
        self._rests = not state.is_whiteboard or rests(state.moment)
        is_watched = state.moment.staging.hides_moves or grid.room.has_bar
        rows = () if is_watched else grid.places.visible
        self.all = [offer for at in rows for offer in self._of_row(at)]
        if rows and adds_servers:
            self.all += self._below_rows()
        if forbidden := state.moment.permissions.forbidden:
            self.all = [offer for offer in self.all if _word_of(offer.move) not in forbidden]
        if rows and (link := grid.room.mishaps_link):
            wide = text_width(link, self._size, bold=True) + self._size / 2
            box = grid.footer.moved(sum(place.w for place in grid.links), 0)._replace(w=wide)
            look = CapsuleLook((link,), "link", self._size)
            self.all.append(MoveOffer(0, "mishaps", BoardCommand.MISHAPS, box, look))
        if not self._rests:
            wide = _BUTTONS[0] * self._size
            box = receipts_line(grid)._replace(x=grid.room.width - wide - MARGIN, w=wide)
            look = CapsuleLook(("Skip",), "button", self._size)
            self.all.append(MoveOffer(0, "skip", BoardCommand.SKIP, box, look))

    def _below_rows(self, move: Offered = BoardCommand.ADD_SERVER) -> Iterator[MoveOffer]:
        look = CapsuleLook((f"+ {BoardCommand.ADD_SERVER.value}",), "link", self._size)
        first, *others = self.grid.links
        yield MoveOffer(0, "add", move, first, look)
        if others and move is BoardCommand.ADD_SERVER:
            look = CapsuleLook((BoardCommand.CHANGE_MEMBERS.value,), "link", self._size)
            yield MoveOffer(0, "members", BoardCommand.CHANGE_MEMBERS, others[0], look)

    def _of_row(self, at: int) -> Iterator[MoveOffer]:
        server = self.table.rows[at].server
        yield from self._buttons(server, at)
        if self.state.is_whiteboard:
            yield from self._beside_tiles(server, at)
            election, role = self._election, self._cluster.hosts[server].server.role
            # A click on a rival selects it, so that it acts.
            if election and server in election.unasked and isinstance(role, Follower):
                move = acts.ReachVoters(election.candidate, (server,))
                yield MoveOffer(server, "server", move, self.grid.head(at))
        yield from self._write(server, at)
        if self.state.is_whiteboard:
            yield from self._slots(server, at)

    def _buttons(self, server: int, at: int) -> Iterator[MoveOffer]:
        """Yield the buttons below the name. A row without room for them has only the menu of its moves."""
        menu = ("…", BoardCommand.MENU) if self.state.is_whiteboard else None
        if not self.grid.places.has_buttons:
            if menu:
                head, wide = self.grid.head(at), MENU_BUTTON * self._size
                box = Box(head.x + head.w + 2, head.y, wide, min(head.h, wide))
                if self.grid.places.lines:
                    y, high = self._bottom_line(at, head.h)
                    box = Box(head.x, y, wide, high)
                look = CapsuleLook(menu[:1], "button", self._size)
                yield MoveOffer(server, "button 2", menu[1], box, look)
            return
        first = islice(offers_for(self.state.moment, PickedServer(server)), len(_BUTTONS) - 1)
        buttons = (
            (offer.label, offer.action) if offer.has_button and not offer.obstacle else None
            for offer in first
        )
        yield from self._button_row(at, *buttons, menu)

    def _button_row(self, at: int, *buttons: tuple[str, Offered] | None) -> Iterator[MoveOffer]:
        """Yield buttons below the name, or else at the end of the row."""
        server, size, grid = self.table.rows[at].server, self._size, self.grid
        x, (y, high) = grid.head(at).x, self._bottom_line(at, grid.head(at).h)
        if not grid.places.has_buttons:
            x = grid.right - sum(_BUTTONS) * size
            y, high = self._bottom_line(at, grid.shape.high)
        for number, button in enumerate(buttons):
            wide = round(_BUTTONS[number] * size)
            if button:
                look = CapsuleLook((button[0],), "button", size)
                box = Box(x, y, wide - 3, high)
                yield MoveOffer(server, f"button {number}", button[1], box, look)
            x += wide

    def _beside_tiles(self, server: int, at: int) -> Iterator[MoveOffer]:
        """Yield a button for the first waiting message, and one for the first other move that arrives.

        They stand at the end of the second line. The menu of the card also has those that do not fit.
        """
        buttons = [
            (offer, False) for offer in islice(moves.held_deliveries(self.state.moment, server), 1)
        ]
        buttons += islice(
            (button for button in self._arrivals(server) if not button[0].obstacle), 1
        )
        grid, size = self.grid, self._size
        y, high = self._bottom_line(at, grid.machine.h if grid.machine else grid.shape.high)
        x, left = grid.note.x + grid.note.w, min(grid.note.x, grid.shape.right)
        for offer, is_quiet in buttons:
            title, move = offer.label, offer.action
            wide = round(text_width(title, size) + size / 2)
            if x - wide >= left:
                place = "waiting" if isinstance(move, acts.Release) else "note"
                look = CapsuleLook((title,), "offer", size)
                yield MoveOffer(server, place, move, Box(x - wide, y, wide, high), look, is_quiet)
                x -= wide + 4

    def _bottom_line(self, at: int, taken: float) -> tuple[float, float]:
        """Return the top and the height of buttons at the bottom of a card, below the ``taken`` height."""
        places = self.grid.places
        bottom = places.high + places.gap
        high = min(round(1.75 * self._size), bottom - (taken + 1 if places.lines else 0))
        return places.tops[at] + bottom - high, high

    def _arrivals(self, server: int) -> Iterator[_Button]:
        """Yield what can arrive at a server. There is room only for the first."""
        moment = self.state.moment
        if has_held_write(self._cluster.hosts[server]):
            yield server_offer(moment, acts.FinishWrite, server), False
        yield from ((offer, False) for offer in self._votes(server))
        if leader := self._leader_of(server):
            is_needed = self._rests and self._has_no_slot(leader, server)
            yield moves.copy_offer(moment, leader, server), not is_needed
        if not self.grid.places.has_buttons and server in self._leaders:
            yield timer_offer(moment, server), False

    def _votes(self, server: int) -> Iterator[Offer]:
        moment, election = self.state.moment, self._election
        if election is None:
            return
        candidate, unasked = election.candidate, moves.unasked_voters(moment, election)
        if server == candidate and election.prospect is Prospect.NEXT_TERM:
            yield moves.move_offer(moment, "timeout", "Try the next term", acts.Elect(server))
        if unasked and (election.prospect is Prospect.OPEN or candidate == self._selected):
            if server == candidate:
                yield moves.all_votes_offer(moment, candidate)
            elif server in unasked:
                yield moves.vote_offer(moment, candidate, server)

    def _has_no_slot(self, leader: int, server: int) -> bool:
        """Return whether a copy brings something for which the row has no free slot."""
        missing = missing_indexes(self._cluster, leader, server)
        replaces = (
            bool(missing) and missing[-1] <= self._cluster.hosts[server].server.log.last_index
        )
        return replaces or moves.lacks_snapshot(self._cluster, leader, server)

    def _leader_of(self, server: int) -> int:
        """Return the leader whose entries a click in the row of a server copies, or 0."""
        if server in self._leaders[:1]:
            return 0
        able = (leader for leader in self._leaders if self.copy(leader, server, 0))
        return next(able, 0)

    def copy(self, leader: int, server: int, index: int) -> acts.Copy | None:
        """Return the move that copies up to an index, or all entries for 0. Return None if it is impossible."""
        move = moves.copy_up_to(self._cluster, leader, server, index)
        return None if move.why_not(self._cluster) else move

    def _next_cell(self, server: int, at: int) -> Box | None:
        """Return the place of the next entry of a leader, or of the only server that a lesson shows."""
        host = self._cluster.hosts[server]
        is_alone = host.is_up and "other_servers" not in self.state.details
        box = self.grid.cell(host.server.log.last_index + 1, at)
        return box if server in self._leaders or is_alone else None

    def _write(self, server: int, at: int) -> Iterator[MoveOffer]:
        state, box = self.state, self._next_cell(server, at)
        if box is None or (
            not state.is_whiteboard and server in state.moment.secrecy.unmarked_servers
        ):
            return
        if (server, self.table.rows[at].body.log.last_index + 1) in self.table.harm.gaps:
            box = box._replace(y=box.y + 0.55 * box.h, h=0.45 * box.h)
        # With the clock, logs are long, and it takes too long to find a new command at each event.
        move = (
            write_offer(state.moment, server).action if state.is_whiteboard else BoardCommand.WRITE
        )
        yield MoveOffer(server, "write", move, box, self._plus)

    def _slots(self, server: int, at: int) -> Iterator[MoveOffer]:
        cluster, grid, new = self._cluster, self.grid, self._next_cell(server, at)
        end = cluster.hosts[server].server.log.last_index
        struck = {entry.index for entry in self.table.focus.deleted_by(server)}
        leader = self._leader_of(server)
        missing = missing_indexes(cluster, leader, server) if leader else range(0)
        for index in filter(missing.__contains__, grid.indexes):
            box, move = grid.cell(index, at), self.copy(leader, server, index)
            if box and move and box != new:
                name = self.state.moment.naming.name(leader)
                source = ("from", name) if self._leaders[1:] else ("copy", "here")
                words = source if box.w >= 2.7 * grid.shape.small else ()
                slot = CapsuleLook(words, "slot", grid.shape.small)
                is_taken = index in struck or (server, index) in self.table.harm.gaps
                is_free = index > end and not is_taken
                yield MoveOffer(server, index, move, box, slot if is_free and self._rests else None)

    def pieces(self, pointed: MoveOffer | None, row: int) -> Iterator[Piece]:
        """Yield the visible offers, while the user points at an offer and at the row of a server."""
        for offer in self.all:
            look = offer.look
            if offer == pointed and isinstance(look, CapsuleLook) and look.kind != "link":
                look = attrs.evolve(look, kind="pointed")
            if look and (not offer.is_quiet or offer.server == row):
                yield Piece(look, offer.box)
        if pointed and isinstance(pointed.move, acts.Copy):
            yield from self.preview(pointed.move)
        if pointed:
            yield Piece(SELECTION, pointed.box.grown(1, 1))

    def preview(self, move: acts.Copy) -> Iterator[Piece]:
        """Yield the outlines of the places at which a move would store entries."""
        reach = move.reach
        for server in reach.receivers:
            missing = missing_indexes(self._cluster, reach.sender, server)
            for index in filter(missing.__contains__, self.grid.indexes):
                box = self.grid.cell(index, self.table.place_of(server))
                if box and index <= reach.up_to:
                    yield Piece(SELECTION, box.grown(1, 1))

    def tile(self, server: int, index: int) -> TileLook:
        """Return the look of an entry that the user drags."""
        entry, shape = self._cluster.hosts[server].server.log[index], self.grid.shape
        has_term = "terms" in self.table.details
        return TileLook(entry.term, tile_text(entry), (shape.size, shape.small), has_term)


def _word_of(move: Offered) -> str:
    """Return the first word of the action that a button performs, or "" if it has none."""
    if isinstance(move, BoardCommand):
        return _WORDS.get(move, "")
    return move.word if isinstance(move, acts.Action) else ""


def with_buttons(pieces: list[Piece], buttons: list[Piece]) -> Iterator[Piece]:
    """Yield the pieces of the rows, and then the buttons. Lines of text and gaps give way to them."""
    boxes = [button.box for button in buttons if isinstance(button.look, CapsuleLook)]
    for piece in pieces:
        box = piece.box
        if isinstance(piece.look, NoteLook | FactsLook):
            box = _free_part(box, round(TEXT_LINE * piece.look.size), boxes)
        if isinstance(piece.look, CapsuleLook) and piece.look.kind == "conflict":
            tops = [button.y for button in boxes if button.x == box.x and button.touches(box)]
            box = box._replace(h=tops[0] - box.y - 2) if tops and tops[0] > box.y else box
        is_covered = isinstance(piece.look, TextLook) and any(map(box.touches, boxes))
        if box.w and not is_covered:
            yield replace(piece, box=box)
    yield from buttons


def _free_part(box: Box, line: int, taken: list[Box]) -> Box:
    """Return the largest free part of a text's box: beside the ``taken`` boxes, or in its first or last line."""
    parts = box, box._replace(y=box.y + box.h - line, h=line), box._replace(h=line)
    return max([widest_span(part, taken) for part in parts], key=lambda part: part.w * part.h)
