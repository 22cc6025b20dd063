"""Add the events of a recording to a branch. Update the state of the cluster after each event."""

from array import array
from bisect import bisect_left
from collections.abc import Hashable
from heapq import heappop, heappush

from raftviz.core.recordings.json_validation import InvalidValue, Json, shown
from raftviz.core.sim.events import Event, Lost
from raftviz.core.sim.fault_reasons import LOST
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, NETWORK, Branch, History, Part, Record
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.world import Watcher
from raftviz.raft.addresses import Address
from raftviz.raft.reasons import Explanation


class BranchBeingRead:
    """A branch of a recording that is being read, with the state of the cluster after the last event.

    - ``numbers``: the number of each event in the recording. It can differ from the index of the
      event in the branch, because the reader adds an event for each message that never arrives.
    - ``next_number``: the number that the next event gets if its line in the recording contains no
      number.
    - ``parts``: the servers, the clients and the network, by address.
    - ``sent``: the messages in flight, by their id in the recording.
    """

    def __init__(
        self, history: History, branch: Branch, parent: "BranchBeingRead | None", first: int = 0
    ) -> None:
        self.branch = branch
        self.parent = parent
        self.numbers = array("q")
        self.next_number = first
        self.time_us = branch.forked_us
        state = history.state_at(branch, branch.fork)
        self.parts: dict[Address, Part] = {**state.hosts, **state.clients, NETWORK: state.network}
        self.flying = dict(state.flights)
        self.watcher: Watcher | None = None
        # Another branch can start at a time when a message is still in flight. So keep the ids of
        # all messages, even after they have arrived.
        self.recorded_ids: dict[int, Hashable] = {}
        self.loss_times_us: dict[int, int] = {}
        for flight_id in self.flying:
            self._inherit(flight_id)
        self.sent = {self.recorded_ids.get(flight, flight): flight for flight in self.flying}
        waiting = [(self.loss_times_us[f], f) for f in self.flying if f in self.loss_times_us]
        self._waiting = sorted(waiting)

    def _inherit(self, flight_id: int) -> None:
        """Copy the recorded id and the time of loss of a message that an earlier branch has sent.

        After their fork, two branches give equal ids to different messages. So they share no tables.
        """
        sent_at, ancestor = flight_id // FLIGHTS_PER_EVENT, self.parent
        while ancestor is not None and sent_at < ancestor.branch.fork:
            ancestor = ancestor.parent
        for track in (ancestor, self.parent):
            if track is not None and flight_id in track.recorded_ids:
                self.recorded_ids[flight_id] = track.recorded_ids[flight_id]
            if track is not None and flight_id in track.loss_times_us:
                self.loss_times_us[flight_id] = track.loss_times_us[flight_id]

    def __len__(self) -> int:
        return len(self.branch)

    def event(self, number: int) -> int:
        """Return the index of the event that has this number in the recording.

        Raises InvalidValue if no earlier line of the recording contains the event.
        """
        line: BranchBeingRead | None = self
        bound = len(self)
        while line is not None:
            at = bisect_left(line.numbers, number)
            place = line.branch.fork + at
            if at < len(line.numbers) and line.numbers[at] == number and place < bound:
                return place
            bound = min(bound, line.branch.fork)
            line = line.parent
        raise InvalidValue(f"no earlier line contains event {number}")

    # Append events to the branch

    def append(
        self,
        number: int,
        event: Event,
        cause: int,
        part: Address,
        after: Part,
        because: tuple[Explanation, ...],
        flights: tuple[Flight, ...] = (),
    ) -> None:
        """Add an event to the branch, and update the state of the cluster.

        ``flights`` contains the messages that the event sends. The event happens at the time
        ``self.time_us``.
        """
        before, self.parts[part] = self.parts.get(part), after
        record = Record(self.time_us, event, cause, part, before, after, because, flights)
        self.numbers.append(number)
        self.next_number = number + 1
        place = self.branch.append(record, self.flying)
        if self.watcher is not None:
            self.watcher(self.branch, place, (record,))

    # Add and remove messages in flight

    def add_flight(self, called: Hashable, flight: Flight) -> None:
        """Add a message in flight, or replace it if its arrival time has changed.

        ``called`` is the id of the message in the recording.
        """
        if flight.id in self.flying and self.sent.get(called) != flight.id:
            raise InvalidValue("this message is already in flight with a different ID", "id")
        self.flying[flight.id] = flight
        self.sent[called] = flight.id
        if called != self.recorded_ids.get(flight.id, flight.id):
            self.recorded_ids[flight.id] = called

    def schedule_loss(self, flight: Flight, time_us: int) -> None:
        """Schedule the loss of a message, because the recording does not say when the message arrives."""
        self.loss_times_us[flight.id] = time_us
        heappush(self._waiting, (time_us, flight.id))

    def advance_to(self, time_us: int) -> None:
        """Move to the time ``time_us``. For each message that is lost before this time, add an event."""
        while self._waiting and self._waiting[0][0] < time_us:
            self.time_us, flight_id = heappop(self._waiting)
            flight = self.flying.get(flight_id)
            if flight is None:
                continue  # the message has already arrived in this branch
            self.end(flight)
            because = (Explanation(LOST["untold"], {}),)
            lost = Lost(flight, "untold")
            number = self.next_number - 1
            self.append(number, lost, flight.cause, NETWORK, self.parts[NETWORK], because)
        self.time_us = time_us

    def end(self, flight: Flight) -> None:
        """Remove a message from the messages in flight, because the message has arrived or was lost."""
        del self.flying[flight.id]
        del self.sent[self.recorded_ids.get(flight.id, flight.id)]

    def flight_with_id(self, called: Json) -> Flight:
        """Return the message in flight that has this id. Raises InvalidValue if there is no such message."""
        flight_id = self.sent.get(called) if isinstance(called, int | str) else None
        if flight_id is None:
            raise InvalidValue(
                f"no message with ID {shown(called)} is in flight when this event happens"
            )
        return self.flying[flight_id]
