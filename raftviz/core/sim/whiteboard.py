"""The whiteboard, on which the user plays the network and the timers, move by move.

A move is an action that gives one server an input, together with a ``Reach``: the requests that the network
lets through. All that follows are ordinary events of the simulator. So a position in the middle of a move is as
good as any other, and a user can crash a server or make its decision there. Only two things differ from a run
with the clock:

- No timer is set. So after the last message of a move, no event is pending, and the cluster *rests*.
- Messages travel one after another, in the order of sending, and chance decides nothing. A request that the
  move does not let through gets no record. To the servers it is lost, but it is no part of the chronicle.
"""

from collections.abc import Iterable

import attrs
from msgspec.structs import replace

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History, Part, State
from raftviz.core.sim.host import Host, begins_with_part
from raftviz.core.sim.links.network import Flight, Network
from raftviz.core.sim.links.reach import NO_REACH, Reach
from raftviz.core.sim.links.routes import CUT_PLACE
from raftviz.core.sim.pending_events import pending_events
from raftviz.core.sim.units import NEVER, ms
from raftviz.raft.extensions.reasons import RESEND_LOST_ENTRIES
from raftviz.raft.reasons import Because

MESSAGE_US = ms(20)
"""The simulated time of each message. It only gives pictures and files an order of the events."""

REST_US = ms(40)
"""The simulated time from the last event of a move to the next move."""

MOST_EVENTS = 2_000
"""After this number of events, a move sends no more messages. With a bug, two servers may never finish."""


def is_at_rest(state: State) -> bool:
    """Return whether nothing happens in a state until the next action."""
    return all(event.due_us >= NEVER for event in pending_events(state))


@attrs.frozen
class RunningMove:
    """The move that began with the event ``first``. It changes what the simulator would do by itself."""

    first: int
    reach: Reach = NO_REACH

    @classmethod
    def at(cls, history: History, branch: Branch, count: int) -> "RunningMove":
        """Return the last move among ``count`` events. Other actions in its middle do not end it."""
        for number in branch.act_numbers(0, count):
            event = branch[number].event
            assert isinstance(event, ActionPerformed)
            if event.note:
                continue
            if event.act.reach or is_at_rest(history.state_at(branch, number)):
                return cls(number, event.act.reach or NO_REACH)
        return cls(count)

    def routed(self, flight: Flight, others: Iterable[Flight], network: Network) -> Flight | None:
        """Return a new message as it travels after the ``others``, or None if it reaches no server."""
        reach, now = self.reach, flight.sent_us
        if not reach.lets_through(flight) or flight.cause - self.first > MOST_EVENTS:
            return None
        is_held = reach.holds(flight)
        ends = [other.due_us for other in others if other.due_us < NEVER]
        start_us = now if is_held else max([now, *ends])
        flight = replace(
            flight,
            message=reach.shortened(flight.message),
            since_us=start_us,
            arrives_us=start_us + MESSAGE_US,
        )
        if network.is_cut(flight.source, flight.target):
            flight = replace(flight, lost_us=flight.time_of(CUT_PLACE), lost_why="cut")
        elif reach.loses(flight):
            flight = replace(flight, lost_us=flight.time_of(CUT_PLACE), lost_why="dropped")
        return flight.hold(now) if is_held else flight

    def without_timers(self, part: Part, because: Because, now_us: int) -> Part:
        """Return a server or client after an event, without the timers that the event has set."""
        if isinstance(part, Client):
            return replace(part, wake_us=NEVER, next_us=NEVER)
        if not isinstance(part, Host):
            return part
        # A leader repairs a wiped follower only with its next heartbeat, which belongs to the retries of a copy.
        retries = any(explanation.reason is RESEND_LOST_ENTRIES for explanation in because)
        host = replace(part, timer_us=now_us if retries else NEVER, batch_us=NEVER, heard_us=None)
        if self.reach.holds_write(host.id):
            # If a change needs two writes, the server stops between them.
            writes = host.disk.writes
            finishing = writes[:1] if begins_with_part(writes) else ()
            held = (replace(write, done_us=NEVER) for write in writes[len(finishing) :])
            return host.with_disk(writes=(*finishing, *held))
        return with_released_writes(host, now_us)


def has_held_write(host: Host) -> bool:
    """Return whether a move has kept a disk write of a server from finishing."""
    return any(write.done_us >= NEVER for write in host.disk.writes)


def with_released_writes(host: Host, now_us: int) -> Host:
    """Return a host whose held disk writes finish now."""
    if not has_held_write(host):
        return host
    return host.with_disk(
        writes=tuple(replace(write, done_us=now_us) for write in host.disk.writes)
    )
