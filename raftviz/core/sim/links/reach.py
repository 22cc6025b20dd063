"""Which messages the network lets through during a move on the whiteboard."""

from enum import StrEnum

import attrs
from msgspec.structs import replace

from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import (
    AppendEntriesRequest,
    ClientResponse,
    InstallSnapshotRequest,
    Message,
    RequestVoteRequest,
)

OF_CANDIDATE = (RequestVoteRequest,)
OF_LEADER = (AppendEntriesRequest, InstallSnapshotRequest)
"""The requests that arrive only if a move says so. Responses and the messages of clients need no move."""


class Mishap(StrEnum):
    """What can go wrong in a move, in the words of a scenario."""

    LOSE_REQUEST = "lose request"
    LOSE_RESPONSE = "lose response"
    HOLD_REQUEST = "hold request"
    HOLD_RESPONSE = "hold response"
    HOLD_WRITE = "hold write"
    LOSE_RESULT = "lose result"
    HOLD_RESULT = "hold result"

    @property
    def words(self) -> str:
        """The mishap as a command, such as “lose the response”."""
        return f"{self.split()[0]} {self._subject}"

    @property
    def clause(self) -> str:
        """The mishap as a statement, such as “the response is lost”."""
        return f"{self._subject} is {'lost' if self.startswith('lose') else 'held'}"

    @property
    def _subject(self) -> str:
        return "the disk write" if self is Mishap.HOLD_WRITE else f"the {self.split()[1]}"


OF_RESULT = (Mishap.LOSE_RESULT, Mishap.HOLD_RESULT)
"""The mishaps of the results that servers send to clients, such as tickets."""


@attrs.frozen
class Reach:
    """The ``requests`` of the ``sender`` reach the ``receivers``, with entries up to the index ``up_to``.

    If ``holds_all`` is true, every message is held instead.
    """

    sender: int = 0
    receivers: tuple[int, ...] = ()
    requests: tuple[type, ...] = ()
    up_to: int = NEVER
    mishap: Mishap | None = None
    holds_all: bool = False

    def _is_request(self, flight: Flight) -> bool:
        is_on_link = flight.source == self.sender and flight.target in self.receivers
        return is_on_link and isinstance(flight.message, self.requests)

    def _is_response(self, flight: Flight) -> bool:
        return flight.target == self.sender and flight.source in self.receivers

    def lets_through(self, flight: Flight) -> bool:
        """Return whether a message is part of the move."""
        needs_move = isinstance(flight.message, OF_CANDIDATE + OF_LEADER)
        return self.holds_all or not needs_move or self._is_request(flight)

    def holds(self, flight: Flight) -> bool:
        """Return whether a message waits for a later move."""
        if self.mishap == Mishap.HOLD_REQUEST:
            return self._is_request(flight)
        if self.mishap == Mishap.HOLD_RESPONSE:
            return self._is_response(flight)
        if self.mishap == Mishap.HOLD_RESULT:
            return isinstance(flight.message, ClientResponse)
        return self.holds_all

    def holds_write(self, server: int) -> bool:
        """Return whether the disk write of a server waits for a later move."""
        return self.mishap == Mishap.HOLD_WRITE and server in self.receivers

    def loses(self, flight: Flight) -> bool:
        """Return whether a message is lost on its way."""
        if self.mishap == Mishap.LOSE_REQUEST:
            return self._is_request(flight)
        if self.mishap == Mishap.LOSE_RESULT:
            return isinstance(flight.message, ClientResponse)
        return self.mishap == Mishap.LOSE_RESPONSE and self._is_response(flight)

    def shortened(self, message: Message) -> Message:
        """Return a message without the entries after ``up_to``. Figure 2 lets a leader send any number."""
        if not isinstance(message, AppendEntriesRequest) or message.last_new_index <= self.up_to:
            return message
        entries = tuple(entry for entry in message.entries if entry.index <= self.up_to)
        return replace(message, entries=entries)


NO_REACH = Reach()
"""The reach of a move such as a crash, in which no request arrives."""
