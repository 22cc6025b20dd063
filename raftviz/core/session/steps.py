"""Decide at which events the step buttons stop: at those that change what the stage shows."""

from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import end_of_move
from raftviz.core.session.notability import is_notable
from raftviz.core.session.waiting_messages import longest_wait_us
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.core.sim.events import Acted, Delivered, Lost, TimedOut, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse

MOST_SKIPPED = 200
"""The maximum number of events in one step. If a lesson hides heartbeats, the stage may never change."""


def is_step(moment: Moment) -> bool:
    """Return whether the last event before a moment changes what the stage shows."""
    last = moment.last
    if last is None:
        return True
    if moment.network.is_whiteboard:
        return _is_step_of_move(moment, last)
    event, details = last.event, moment.secrecy.details
    if "other_servers" not in details and last.part > 1:
        return isinstance(event, Acted)
    if isinstance(event, Wrote):
        shows_write = event.failed or "disks" in details
        return shows_write or is_notable(last) or _sends_unseen_message(moment, last)
    if isinstance(event, Delivered | Lost | TimedOut):
        flights = last.flights if isinstance(event, TimedOut) else (event.flight, *last.flights)
        resets_timer = "timers" in details and _resets_timer(last)
        return (
            resets_timer or is_notable(last) or any(_is_drawn(moment, flight) for flight in flights)
        )
    return True


def last_step(moment: Moment) -> Moment:
    """Return the latest moment up to this one at which stepping stops."""
    while moment.count > 1 and not is_step(moment):
        moment = moment_after(moment, moment.count - 1)
    return moment


def _is_step_of_move(moment: Moment, last: Record) -> bool:
    """Return whether the whiteboard changes: at each message, and at the end of the move."""
    if end_of_move(moment.branch, moment.count) == moment.count:
        return True
    if isinstance(last.event, Acted):
        return not isinstance(last.event.act, Whiteboard)
    return isinstance(last.event, Delivered | Lost)


def _sends_unseen_message(moment: Moment, wrote: Record) -> bool:
    """Return whether a disk write sends a message that was not drawn while it waited."""
    writes = wrote.before.disk.writes if isinstance(wrote.before, Host) else ()
    seen = [
        addressed
        for write in writes[:1]
        if wrote.time_us - moment.branch.time_at(write.cause + 1) <= longest_wait_us(moment)
        for addressed in write.messages
    ]
    return any(
        (flight.target, flight.message) not in seen and _is_drawn(moment, flight)
        for flight in wrote.flights
    )


def _resets_timer(record: Record) -> bool:
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)):
        return False
    return isinstance(record.event, Delivered) and before.timer_us != after.timer_us


def _is_drawn(moment: Moment, flight: Flight) -> bool:
    details = moment.secrecy.details
    if "other_servers" not in details and max(flight.source, flight.target) > 1:
        return False
    return "heartbeats" in details or not is_heartbeat(moment, flight)


def is_heartbeat(moment: Moment, flight: Flight) -> bool:
    """Return whether a message is a heartbeat, or confirms one."""
    message = flight.message
    if isinstance(message, AppendEntriesResponse) and message.success and flight.cause >= 0:
        cause = moment.branch[flight.cause].event
        message = cause.flight.message if isinstance(cause, Delivered) else message
    return isinstance(message, AppendEntriesRequest) and not message.entries
