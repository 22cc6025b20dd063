"""Which moves the cards offer at a moment, and what each move would do."""

from collections.abc import Iterator, Sequence
from itertools import islice
from operator import itemgetter

import attrs
from msgspec.structs import replace

from raftviz.core.analysis.position import MOST_SERVERS
from raftviz.core.analysis.position_edits import PositionEdit, PositionPart
from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.core.explain.findings.election import Prospect, ShownElection, election_at
from raftviz.core.offers import moves
from raftviz.core.offers.clients import read_offer, write_offer
from raftviz.core.offers.listing import offers_for, server_offer, timer_offer
from raftviz.core.offers.mishaps import LOSE_OR_HOLD, may_go_wrong
from raftviz.core.offers.offer import Offer
from raftviz.core.session.moves import rests
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import missing_indexes
from raftviz.core.sim.needs import CardControl
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft.log import Entry
from raftviz.raft.server import Candidate, Follower
from raftviz.ui.stage.model.cards.edits import edit_offers
from raftviz.ui.stage.model.cards.offers import (
    PLUS,
    BoardCommand,
    CardOffer,
    MishapChoice,
    Offered,
    VisibleCards,
)
from raftviz.ui.stage.model.cards.table import LogsTable, election_of, leaders_of
from raftviz.ui.stage.model.state import StageState

_FIRST_OFFERS = 2
"""This number of a server's offers have a button. The next button opens the menu."""

_RIVAL_OFFERS = 2
"""In a challenge, this number of the moves that arrive at a server have a button, besides vote requests."""

_WORDS = {
    BoardCommand.WRITE: acts.Request.word,
    BoardCommand.ADD_SERVER: acts.CreateServer.word,
    BoardCommand.CHANGE_MEMBERS: acts.ChangeMembers.word,
}

_CONTROLS: dict[str, CardControl] = {
    **dict.fromkeys((acts.Crash.word, acts.Restart.word), "crash"),
    **dict.fromkeys((acts.Timeout.word, acts.Elect.word, acts.ReachVoters.word), "timeout"),
    acts.Copy.word: "copy",
    acts.Request.word: "write",
}
"""The kind of control to which a button belongs, by the first word of its action."""


@attrs.frozen
class _ArrivalButton:
    """A button at the end of a card. Without a move, its place stays empty."""

    move: Offered | None
    label: str
    is_quiet: bool = False
    room: str = ""
    """The label for which the next button leaves room, if this is not the button's own label."""


class CardMoves:
    """Finds the offers of one position. The ``selected`` leader or candidate acts, or else the newest.

    Each candidate can ask for votes. A challenge needs unusual moves, so there each leader can copy too.
    In a step that ``is_guided``, no button appears only under the pointer. Such moves are in the menu,
    like those that are ``unneeded`` in this step.
    """

    def __init__(
        self,
        state: StageState,
        table: LogsTable,
        selected: int = 0,
        *,
        is_editing: bool = False,
        is_guided: bool = False,
        unneeded: frozenset[CardControl] = frozenset(),
    ) -> None:
        self._unneeded = unneeded
        self.state, self._table, self._selected = state, table, selected
        self._cluster, self._is_whiteboard = state.cluster, state.is_whiteboard
        self._is_editing = is_editing and self._is_whiteboard
        self._shows_rivals = self._is_whiteboard and state.moment.permissions.is_strict
        self._is_guided = is_guided and not self._shows_rivals
        leaders = [host.id for host in leaders_of(state.cluster.hosts)]
        self._leaders = sorted(leaders, key=lambda leader: leader != selected)
        self._rests = not self._is_whiteboard or rests(state.moment)
        self._election = self._acting_election()
        self._elections = [*self._open_elections()]

    def _open_elections(self) -> Iterator[ShownElection]:
        """Yield the elections in the order of their buttons, from right to left."""
        if (
            not self._is_whiteboard
            or self._selected in self._leaders
            or "timeout" in self._unneeded
        ):
            return
        moment, acting = self.state.moment, self._election
        for server, host in sorted(self._cluster.hosts.items(), reverse=True):
            is_candidate = host.is_up and isinstance(host.server.role, Candidate)
            if acting and acting.candidate == server and acting.prospect is not Prospect.WON:
                yield acting
            elif is_candidate and moment.secrecy.shows_elections:
                election = election_at(moment, server, host.server.current_term)
                # An earlier attempt has no buttons left, so its place would only push the others aside.
                is_earlier = acting is not None and election.term < acting.term
                if election.is_going_on or not (is_earlier and self._is_guided):
                    yield election

    def _acting_election(self) -> ShownElection | None:
        if not self._is_whiteboard or self._selected in self._leaders:
            return None
        host = self._cluster.hosts.get(self._selected)
        if host and host.is_up and isinstance(host.server.role, Candidate):
            return election_at(self.state.moment, host.id, host.server.current_term)
        return election_of(self.state, NO_SUBJECT)

    def offers(self, visible: VisibleCards, *, adds_servers: bool) -> list[CardOffer]:
        """Return the permitted offers, in the order in which the Tab key visits them."""
        moment = self.state.moment
        offers: list[CardOffer] = []
        if visible.servers and not moment.staging.hides_moves:
            for server in visible.servers:
                if self._is_editing:
                    offers += edit_offers(self.state, server, visible.indexes)
                else:
                    offers += filter(self._is_needed, self._of_card(server, visible))
            if adds_servers:
                offers += self._links()
            if visible.has_mishaps:
                offers = [*map(self._with_mishaps, offers)]
        if not self._rests:
            offers.append(CardOffer(0, "skip", BoardCommand.SKIP, ("Skip",)))
        if forbidden := moment.permissions.forbidden:
            return [offer for offer in offers if _word_of(offer.move) not in forbidden]
        return offers

    def _is_needed(self, offer: CardOffer) -> bool:
        return _CONTROLS.get(_word_of(offer.move)) not in self._unneeded

    @property
    def _unused_places(self) -> tuple[int, ...]:
        """The places in the row of buttons that no card uses in this step."""
        places = {0: {"crash"}, 1: {"timeout", "copy"}}
        return tuple(number for number, controls in places.items() if controls <= self._unneeded)

    def _with_mishaps(self, offer: CardOffer) -> CardOffer:
        if offer.spot != "server" and may_go_wrong(offer.move, self.state.moment):
            return replace(offer, mishaps=MishapChoice(offer.move))
        return offer

    def _links(self) -> Iterator[CardOffer]:
        addition, change = BoardCommand.ADD_SERVER, BoardCommand.CHANGE_MEMBERS
        words = (f"+ {addition.value}",)
        if not self._is_editing:
            yield CardOffer(0, "add", addition, words)
            yield CardOffer(0, "members", change, (change.value,), 1)
        elif len(self._table.rows) < MOST_SERVERS:
            yield CardOffer(0, "add", PositionEdit(PositionPart.ADDED), words)

    def _of_card(self, server: int, visible: VisibleCards) -> Iterator[CardOffer]:
        moment, new, unused = self.state.moment, self._next_index(server), self._unused_places
        if visible.has_buttons:
            first = islice(offers_for(moment, PickedServer(server)), _FIRST_OFFERS)
            for number, offer in enumerate(first):
                if offer.has_button and not offer.obstacle:
                    yield CardOffer(
                        server, "button", offer.action, (offer.label,), number, unused_places=unused
                    )
        if not self._is_whiteboard:
            # With the clock, logs are long, and it takes too long to find a new command at each event.
            if new in visible.indexes and server not in moment.secrecy.unmarked_servers:
                yield CardOffer(server, "write", BoardCommand.WRITE, PLUS, new)
            return
        yield CardOffer(
            server, "button", BoardCommand.MENU, ("…",), _FIRST_OFFERS, unused_places=unused
        )
        leader = self._leader_of(server)
        yield from self._first_arrivals(server, leader, visible)
        election, role = self._election, self._cluster.hosts[server].server.role
        # A click on a rival selects it, so that it acts.
        if election and server in election.unasked and isinstance(role, Follower):
            yield CardOffer(server, "server", acts.ReachVoters(election.candidate, (server,)))
        if new in visible.indexes:
            yield CardOffer(server, "write", write_offer(moment, server).action, PLUS, new)
        if leader:
            yield from self._slots(server, leader, visible.indexes, new)

    def _first_arrivals(
        self, server: int, leader: int, visible: VisibleCards
    ) -> Iterator[CardOffer]:
        """Yield the first waiting message, and the first other moves that arrive. The menu has all."""
        beside: tuple[str, ...] = ()
        if held := next(moves.held_deliveries(self.state.moment, server), None):
            beside = (held.label,)
            yield CardOffer(server, "waiting", held.action, beside)
        arrivals = self._arrivals(server, leader, visible)
        possible = ((offer, is_quiet) for offer, is_quiet in arrivals if not offer.obstacle)
        if self._shows_rivals:
            chosen = sorted(possible, key=itemgetter(1))[:_RIVAL_OFFERS]
        else:
            chosen = [*islice(possible, 1)]
        first = [_ArrivalButton(move, label) for move, label in self._requests_to_leader(server)]
        last: list[_ArrivalButton] = []
        for offer, is_quiet in chosen:
            group = first if isinstance(offer.action, acts.FinishWrite) else last
            group.append(_ArrivalButton(offer.action, offer.label, is_quiet))
        votes: list[_ArrivalButton] = []
        for short_label in ("", "Vote for {}?", "Elect {}?"):
            votes = self._vote_buttons(server, leader, short_label)
            line = first + votes + [button for button in last if not button.is_quiet]
            if visible.fits([*beside, *(button.room or button.label for button in line)]):
                break
        for number, button in enumerate(first + votes + last):
            if button.move is not None:
                words = (button.label,)
                yield CardOffer(server, "note", button.move, words, number, button.is_quiet, beside)
            beside += (button.room or button.label,)

    def _requests_to_leader(self, server: int) -> Iterator[tuple[Offered, str]]:
        """Yield the read and the change of members with their labels, if a challenge allows them."""
        if not (self._shows_rivals and server in self._leaders):
            return
        moment = self.state.moment
        if not (read := read_offer(moment, server)).obstacle:
            yield read.action, read.title
        if not moment.permissions.obstacle(acts.ChangeMembers.word):
            yield BoardCommand.LEADERS_CHANGE, "Members…"

    def _arrivals(
        self, server: int, leader: int, visible: VisibleCards
    ) -> Iterator[tuple[Offer, bool]]:
        """Yield what can arrive at a server, and whether its button is quiet."""
        moment = self.state.moment
        if has_held_write(self._cluster.hosts[server]):
            yield server_offer(moment, acts.FinishWrite, server), False
        if leader:
            is_needed = self._rests and self._has_no_slot(leader, server)
            if self._is_guided and self._rests:
                is_needed |= self._lacks_visible_slot(leader, server, visible)
            if is_needed or not self._is_guided:
                yield moves.copy_offer(moment, leader, server), not is_needed
        if not visible.has_buttons and server in self._leaders:
            yield timer_offer(moment, server), False
        if self._shows_rivals and self._selected not in self._leaders:
            yield from ((offer, False) for offer in self._rival_copies(server, leader))

    def _rival_copies(self, server: int, leader: int) -> Iterator[Offer]:
        """Yield the copies from the leaders that do not act."""
        for rival in self._leaders:
            if rival not in (server, leader) and missing_indexes(self._cluster, rival, server):
                yield moves.copy_offer(self.state.moment, rival, server)

    def _vote_buttons(self, server: int, leader: int, short_label: str) -> list[_ArrivalButton]:
        """Return a place for each candidate, so that a click on one button does not move the others."""
        moment, buttons = self.state.moment, []
        for election in self._elections:
            room = moves.vote_offer(moment, election.candidate, server).label
            if short_label:
                room = short_label.format(moment.naming.name(election.candidate))
            offer, is_quiet = next(self._votes(election, server, leader), (None, False))
            if offer is None or offer.obstacle:
                buttons.append(_ArrivalButton(None, room))
            elif short_label:
                label = {"reach-all": "Ask all", "timeout": "Time out"}.get(offer.id, room)
                buttons.append(_ArrivalButton(offer.action, label, is_quiet, room))
            else:
                buttons.append(_ArrivalButton(offer.action, offer.label, is_quiet, room))
        return buttons if self._is_guided or any(button.move for button in buttons) else []

    def _votes(
        self, election: ShownElection, server: int, leader: int
    ) -> Iterator[tuple[Offer, bool]]:
        """Yield the moves of an election on a card, the most useful first, and whether each is quiet."""
        moment = self.state.moment
        candidate, unasked = election.candidate, moves.unasked_voters(moment, election)
        is_acting = election is self._election
        if is_acting and server == candidate and election.prospect is Prospect.NEXT_TERM:
            yield (
                moves.move_offer(moment, "timeout", "Try the next term", acts.Elect(server)),
                False,
            )
        may_win = election.prospect in (Prospect.OPEN, Prospect.UNKNOWN)
        if unasked and (may_win or candidate == self._selected):
            if server == candidate:
                yield moves.all_votes_offer(moment, candidate), False
            elif server in unasked:
                yield moves.vote_offer(moment, candidate, server), False
        is_offered = not self._is_guided or self._counts_repeats(candidate)
        if is_offered and server in (*election.answers, *election.unasked):
            yield from self._further_vote(election, server, leader)

    def _counts_repeats(self, candidate: int) -> bool:
        """Return whether a candidate is known to count a repeated vote, so that asking again matters."""
        return any(it.server == candidate and it.counts_repeats for it in self.state.tallies)

    def _further_vote(
        self, election: ShownElection, server: int, leader: int
    ) -> Iterator[tuple[Offer, bool]]:
        """Yield a repeated or hopeless vote request. It's quiet unless it's likely to be needed."""
        moment, candidate = self.state.moment, election.candidate
        offer, name = moves.vote_offer(moment, candidate, server), moment.naming.name
        if server not in moves.unasked_voters(moment, election):
            # This label has to fit in the place of the first request's label.
            offer = attrs.evolve(offer, label=f"Resend {name(candidate)}'s request")
        is_shown = (
            self._shows_rivals or candidate == self._selected or self._counts_repeats(candidate)
        )
        if is_shown or not (leader or server in self._leaders):
            yield offer, not is_shown

    def _has_no_slot(self, leader: int, server: int) -> bool:
        """Return whether a copy brings something for which the row has no free slot."""
        missing = missing_indexes(self._cluster, leader, server)
        replaces = (
            bool(missing) and missing[-1] <= self._cluster.hosts[server].server.log.last_index
        )
        return replaces or moves.lacks_snapshot(self._cluster, leader, server)

    def _lacks_visible_slot(self, leader: int, server: int, visible: VisibleCards) -> bool:
        """Return whether a server lacks entries, and all their slots are folded or covered."""
        slots = self._slots(server, leader, visible.indexes, self._next_index(server))
        is_behind = bool(missing_indexes(self._cluster, leader, server))
        return is_behind and not any(slot.words for slot in slots)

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

    def _next_index(self, server: int) -> int:
        """Return the index of the next entry of a leader or of the only shown server, or else 0."""
        host = self._cluster.hosts[server]
        is_alone = host.is_up and "other_servers" not in self.state.details
        return host.server.log.last_index + 1 if server in self._leaders or is_alone else 0

    def _slots(
        self, server: int, leader: int, indexes: Sequence[int], new: int
    ) -> Iterator[CardOffer]:
        """Yield the copies up to each missing entry, except at the index of the server's own ``new`` entry."""
        end = self._cluster.hosts[server].server.log.last_index
        struck = {entry.index for entry in self._table.focus.deleted_by(server)}
        missing = missing_indexes(self._cluster, leader, server)
        naming = self.state.moment.naming
        words = ("from", naming.name(leader)) if self._leaders[1:] else ("copy", "here")
        for index in filter(missing.__contains__, indexes):
            if index != new and (move := self.copy(leader, server, index)):
                is_taken = index in struck or (server, index) in self._table.harm.gaps
                is_shown = index > end and not is_taken and self._rests
                yield CardOffer(server, "slot", move, words if is_shown else (), index)

    def preview(self, move: Offered | None) -> dict[int, range]:
        """Return for each receiver of a copy the indexes at which it would store entries."""
        if not isinstance(move, acts.Copy):
            return {}
        reach, stored = move.reach, {}
        for server in reach.receivers:
            missing = missing_indexes(self._cluster, reach.sender, server)
            stored[server] = range(missing.start, min(missing.stop, reach.up_to + 1))
        return stored

    def draggable_entry(self, server: int, index: int) -> Entry | None:
        """Return an entry if the user may drag it to another card."""
        is_refused = self.state.moment.permissions.obstacle(acts.Copy.word)
        if is_refused or self._is_editing or not self._is_whiteboard:
            return None
        log = self._cluster.hosts[server].server.log
        return log[index] if log.snapshot_index < index <= log.last_index else None

    def title(self, server: int, move: Offered) -> str:
        """Return what an offer in the card of a server does."""
        moment = self.state.moment
        if isinstance(move, BoardCommand):
            return move.value.format(server=moment.naming.name(server))
        if isinstance(move, MishapChoice):
            return f"{LOSE_OR_HOLD}: {self.title(server, move.move)}"
        return move.title if isinstance(move, PositionEdit) else moves.move_words(move, moment)


def _word_of(move: Offered) -> str:
    """Return the first word of the action that a button performs, or "" if it has none."""
    if isinstance(move, BoardCommand):
        return _WORDS.get(move, "")
    return move.word if isinstance(move, acts.Action) else ""
