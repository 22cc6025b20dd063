"""The steps within a move, and the disk writes that steps go past. With the clock, see ``significance``."""

from collections.abc import Callable

from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import end_of_move, is_within_move
from raftviz.core.session.notability import is_notable
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.pending_events import WRITE, pending_events
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.reasons import BACK_OFF, REJECT_MISMATCH, REJECT_MISSING

MOST_SKIPPED = 200
"""The maximum number of events in one step, if raftviz cannot find out whether a significant event will follow."""


def is_write_next(moment: Moment) -> bool:
    """Return whether the last event has begun a disk write, and nothing else happens before it ends.

    Steps and clicks in the history go past such a write, unless disks are shown in detail.
    """
    last, branch, count = moment.last, moment.branch, moment.count
    if count < len(branch):
        return _is_passed_write(moment, count)
    if last is None or not isinstance(last.after, Host) or not _passes_writes(moment):
        return False
    writes = last.after.disk.writes
    if not writes or writes[0].cause != count - 1 or last.after.disk.fails:
        return False
    first = next(iter(pending_events(moment.state)), None)
    return (
        first is not None
        and (first.kind, first.address) == (WRITE, last.part)
        and not moment.history.is_recording
    )


def before_write(moment: Moment) -> Moment:
    """After a write that steps go past, return the moment after its cause, unless the write is significant itself."""
    last = moment.last
    if last is None or not _is_passed_write(moment, moment.count - 1) or is_notable(last):
        return moment
    return moment_after(moment, moment.count - 1)


def _passes_writes(moment: Moment) -> bool:
    return not moment.secrecy.shows("disks") and not moment.network.is_whiteboard


def _is_passed_write(moment: Moment, number: int) -> bool:
    record = moment.branch[number]
    is_write = isinstance(record.event, Wrote) and not record.event.failed
    return is_write and record.cause == number - 1 >= 0 and _passes_writes(moment)


def last_step(moment: Moment) -> Moment:
    """On the whiteboard, return the latest moment up to this one at which stepping stops."""
    while moment.count > 1 and moment.network.is_whiteboard and not is_step(moment):
        moment = moment_after(moment, moment.count - 1)
    return moment


def is_step(moment: Moment) -> bool:
    """Return whether the whiteboard changes: at each message, and at the end of the move."""
    last = moment.last
    if last is None or end_of_move(moment.branch, moment.count) == moment.count:
        return True
    if isinstance(last.event, ActionPerformed):
        is_whole = moment.branch.end_of_action(moment.count) == moment.count
        return is_whole and not isinstance(last.event.act, Whiteboard)
    return isinstance(last.event, Delivered | Lost)


def is_heartbeat(moment: Moment, flight: Flight) -> bool:
    """Return whether a message is a heartbeat, or confirms one."""
    message = flight.message
    if isinstance(message, AppendEntriesResponse) and message.success and flight.cause >= 0:
        cause = moment.branch[flight.cause].event
        message = cause.flight.message if isinstance(cause, Delivered) else message
    return isinstance(message, AppendEntriesRequest) and not message.entries


def backs_up(moment: Moment) -> bool:
    """Return whether a follower's log doesn't match in the last event, or the leader retries because of this."""
    return moment.last is not None and moment.last.has(REJECT_MISSING, REJECT_MISMATCH, BACK_OFF)


def step_over_move(
    step: Callable[[], None], moments: Callable[[], list[Moment]], *, shows_repair: bool = False
) -> None:
    """Take a step, and repeat it until none of the displayed ``moments`` is in the middle of a move.

    With ``shows_repair``, also stop at each rejection and each retry, which the result of a move doesn't tell.
    """
    while True:
        counts = [moment.count for moment in moments()]
        step()
        reached = moments()
        if counts == [moment.count for moment in reached] or not any(map(is_within_move, reached)):
            return
        if shows_repair and any(map(backs_up, reached)):
            return
