"""Decide which events are *significant*.

A significant event changes more than a timer, or sends a message that will do so. So a user sees each such
message in flight, and can drop it. Where users explore freely, ``waves`` groups these events into steps. In
lessons and stored stories, an author can refer to any of them, so they take *fine steps* (``ends_fine_step``).
"""

from collections.abc import Iterator

import attrs

from raftviz.core.changes.detection import UNSEEN, kinds_of
from raftviz.core.properties.time_limits import max_election_us
from raftviz.core.session.milestone_index import Milestones, moment_after
from raftviz.core.session.milestones import MilestoneKind, milestone_at
from raftviz.core.session.notability import is_notable
from raftviz.core.session.steps import before_write, is_step
from raftviz.core.sim.actions.types import Drop, Wake
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, UnexplainedChange, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.pending_events import pending_events
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.extensions.reasons import NOTE_PRE_REFUSAL
from raftviz.raft.messages import (
    VOTE_REQUESTS,
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientRequest,
)
from raftviz.raft.reasons import NOTE_REFUSAL
from raftviz.raft.server import Leader, Server

MOST_EVENTS_A_STEP = 5_000
"""A step ends after this number of insignificant events, so that the window stays responsive."""

_QUIET_ELECTIONS = 4
"""A cluster is quiet if it has no significant event for the time of this number of elections."""

_SEARCHED_EVENTS = 100
"""After a milestone, a significant event is searched among this number of the first and of the last minor events."""


def ends_fine_step(moment: Moment) -> bool:
    """Return whether a step of a lesson, a story or the whiteboard stops after the last event."""
    last, branch = moment.last, moment.branch
    if last is None or moment.network.is_whiteboard:
        return is_step(moment)
    if branch.end_of_action(moment.count) > moment.count:
        return False
    if isinstance(last.event, ActionPerformed):
        # The next event of the same instant shows the effect of these actions.
        is_followed = moment.count < len(branch) and branch[moment.count].time_us == last.time_us
        return not (last.event.note or (is_followed and isinstance(last.event.act, Drop | Wake)))
    return bool(_significant_in_step(moment))


def after_main_event(moment: Moment) -> Moment:
    """Return the moment after the event that a step's caption describes: the significant one of highest priority."""
    last, branch = moment.last, moment.branch
    if last is None or moment.network.is_whiteboard or not ends_short_write(last, moment):
        return before_write(moment)

    def rank(number: int) -> tuple[int, bool, int]:
        milestone = milestone_at(moment.history, branch, number)
        return milestone.priority if milestone else -1, is_notable(branch[number]), number

    worth_telling = (
        number
        for number in _significant_in_step(moment)
        if is_notable(branch[number]) or not isinstance(branch[number].event, Wrote)
    )
    return moment_after(moment, max(worth_telling, key=rank, default=last.cause) + 1)


def after_last_significant(
    moment: Moment, milestones: Milestones, checked: dict[int, bool] | None = None
) -> Moment:
    """Return the moment after the last significant event, even if its step still waits for a disk write.

    A heartbeat counts only when it has changed something. A violation stays until the next milestone.
    Calls for the same branch can share ``checked``, which remembers whether each searched event is significant.
    """
    checked = {} if checked is None else checked
    branch, count = moment.branch, moment.count
    milestone = milestones.newest(branch, count)
    known = milestone.number + 1 if milestone else 0
    if milestone and milestone.kind is MilestoneKind.VIOLATION:
        return moment_after(moment, known)
    later = milestones.minor_between(branch, known, count)
    for number in sorted({*later[:_SEARCHED_EVENTS], *later[-_SEARCHED_EVENTS:]}, reverse=True):
        if number not in checked:
            after = moment_after(moment, number + 1)
            is_minor = ends_short_write(branch[number], after) or notes_refusal(branch[number])
            checked[number] = not is_minor and is_significant(after)
        if checked[number]:
            return moment_after(moment, number + 1)
    return moment_after(moment, known)


def age_us(told: Moment, shown: Moment) -> int:
    """Return how long before the ``shown`` time the last event of ``told`` happened, or 0 without a clock."""
    if (
        not 0 < told.count <= shown.count
        or shown.network.is_whiteboard
        or shown.secrecy.hides_cluster
    ):
        return 0
    if not shown.history.times.is_exact:
        return 0
    is_on_event = told.count < shown.count and shown.time_us == shown.branch.time_at(shown.count)
    if is_on_event and (_saves_since(told, shown) or told.count == after_main_event(shown).count):
        return 0  # One step shows events together with their disk writes.
    return max(0, shown.time_us - shown.branch.time_at(told.count))


def _saves_since(told: Moment, shown: Moment) -> bool:
    """Return whether the last event ends a short write that was running at the moment ``told``."""
    last = shown.branch[shown.count - 1]
    return last.cause < told.count and ends_short_write(last, shown)


def _significant_in_step(moment: Moment) -> list[int]:
    """Return the numbers of the significant events that a step shows if it stops at this moment.

    The messages of an event leave when its disk write ends. So the event is shown after a short write.
    To keep their order, the events during this write are shown then, too.
    """
    branch, count = moment.branch, moment.count
    last = branch[count - 1]
    first = last.cause if ends_short_write(last, moment) else count - 1
    # The step of an action has already shown all earlier events.
    first = max(branch.act_numbers(first, count), default=first)
    hosts = moment.history.hosts_at(branch, count).values()
    writes = (
        write
        for host in hosts
        if host.can_write and not host.disk.fails
        for write in host.disk.writes
    )
    unsaved = (write.cause for write in writes if _is_short(write.cause, write.done_us, moment))
    numbers = range(first, min(unsaved, default=count))
    moments = (moment_after(moment, number + 1) for number in numbers)
    return [
        at.count - 1 for at in moments if is_significant(at) and not _awaits_other_followers(at)
    ]


def ends_short_write(record: Record, moment: Moment) -> bool:
    """Return whether an event ends a disk write that steps show together with its cause."""
    return record.event == Wrote(record.part) and _is_short(record.cause, record.time_us, moment)


def _is_short(cause: int, done_us: int, moment: Moment) -> bool:
    """Return whether the disk write of an event is not shown, and is faster than a message."""
    if cause < 0 or moment.secrecy.shows("disks"):
        return False
    return done_us - moment.branch[cause].time_us < moment.network.quality.latency_us[0]


def is_significant(moment: Moment) -> bool:
    """Return whether the last event is significant. An action is not counted, because it has a step of its own."""
    last = moment.branch[moment.count - 1]
    event = last.event
    is_hidden = not moment.secrecy.shows("other_servers") and last.part > 1
    if is_hidden or isinstance(event, ActionPerformed):
        return False
    return any(matters(flight, moment) for flight in last.flights) or _has_effect(last, moment)


def notes_refusal(record: Record) -> bool:
    """Return whether a candidate only receives a refusal. Neither its card nor its tally shows this."""
    return len(record.because) == 1 and record.has(NOTE_REFUSAL, NOTE_PRE_REFUSAL)


def _has_effect(last: Record, moment: Moment) -> bool:
    event = last.event
    match event:
        case UnexplainedChange():
            return moment.history.is_recording
        case Lost():
            return event.why == "dropped" or matters(event.flight, moment)
        case Wrote() if event.failed or moment.secrecy.shows("disks"):
            return True
        case Delivered() if isinstance(event.flight.message, (*VOTE_REQUESTS, ClientRequest)):
            # A request can arrive although its link was cut behind it.
            return matters(event.flight, moment) or _changes_state(last, moment)
    return _changes_state(last, moment)


def _changes_state(record: Record, moment: Moment) -> bool:
    event, before = record.event, record.before
    if not kinds_of(record) <= UNSEEN or (record.part > 0 and is_notable(record)):
        return True
    if not isinstance(event, Delivered):
        return False
    if isinstance(before, Client):
        return before.operation is not None
    return isinstance(before, Host) and _counts(event.flight, before.server, moment)


def _awaits_other_followers(moment: Moment) -> bool:
    """Return whether the same request is about to change another follower.

    If their responses do not matter, one step shows the change of all followers.
    """
    record = moment.branch[moment.count - 1]
    flight = record.event.flight if isinstance(record.event, Delivered) else None
    if flight is None or not isinstance(flight.message, AppendEntriesRequest):
        return False
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)):
        return False
    sender = moment.history.host_at(moment.branch, flight.source, moment.count)
    if isinstance(before.server.role, Leader) or (sender.is_up and after.disk.writes):
        return False
    if any(matters(sent, moment) for sent in record.flights):
        return False
    latest_us = flight.sent_us + moment.network.longest_usual_latency_us
    return any(
        (other.cause, other.message) == (flight.cause, flight.message)
        and other.lost_us is None
        and other.arrives_us <= latest_us
        and matters(other, moment)
        for other in moment.state.flights.values()
    )


def matters(flight: Flight, moment: Moment) -> bool:
    """Return whether a message belongs to a client, or can change more than a timer if it arrives now."""
    source, target, message = flight.source, flight.target, flight.message
    if min(source, target) < 0:
        return True
    host = moment.history.host_at(moment.branch, target, moment.count)
    if not host.is_up or moment.network.is_cut(source, target):
        return False
    if isinstance(message, AppendEntriesResponse):
        is_newer = message.term > host.server.current_term
        return is_newer or not message.success or _counts(flight, host.server, moment)
    if isinstance(message, AppendEntriesRequest):
        return _request_matters(flight, message, host.server, moment)
    return True


def _request_matters(
    flight: Flight, request: AppendEntriesRequest, receiver: Server, moment: Moment
) -> bool:
    sender = moment.history.host_at(moment.branch, flight.source, moment.count)
    is_answered = sender.is_up and not moment.network.is_cut(flight.target, flight.source)
    if request.term < receiver.current_term:
        return is_answered
    if (request.term, flight.source) != (receiver.current_term, receiver.leader_id):
        return True
    if not _stores(receiver, request.prev_log_index, request.prev_log_term):
        return is_answered
    last_index = request.last_new_index
    if request.entries and not _stores(receiver, last_index, request.entries[-1].term):
        return True
    if min(request.leader_commit, last_index) > receiver.commit_index:
        return True
    return is_answered and _is_awaited(
        sender.server, receiver.id, last_index, request.round, moment
    )


def _stores(server: Server, index: int, term: int) -> bool:
    return index <= server.log.snapshot_index or server.log.term_at(index) == term


def _counts(flight: Flight, leader: Server, moment: Moment) -> bool:
    """Return whether a message is a confirmation for which a leader waits."""
    response = flight.message
    return (
        isinstance(response, AppendEntriesResponse)
        and response.success
        and _is_awaited(leader, flight.source, response.match_index, response.round, moment)
    )


def _is_awaited(leader: Server, follower: int, index: int, round_: int, moment: Moment) -> bool:
    """Return whether a leader waits for a follower to confirm this entry, or this round of heartbeats."""
    role = leader.role
    if not isinstance(role, Leader):
        return False
    confirmed = role.tasks.confirmed.get(follower, 0)
    if any(confirmed < read.round <= round_ for read in role.tasks.reads):
        return True
    is_open = index > leader.commit_index or role.tasks.change
    is_new = index > role.match_index.get(follower, index)
    return is_new and bool(is_open or moment.secrecy.shows("indexes"))


def moments_ahead(moment: Moment, elections: int = _QUIET_ELECTIONS) -> Iterator[Moment]:
    """Simulate aside, and yield the moment after each event.

    After the events that are pending now, go on for the time of this number of ``elections``.
    """
    world = World.aside(moment)
    due = (event.due_us for event in pending_events(moment.state) if event.due_us < NEVER)
    end_us = max(due, default=0) + elections * max_election_us(world)
    if any(quality.loss for quality in (world.network.quality, *world.network.own_qualities)):
        end_us = NEVER  # Lost heartbeats can cause an election at any time.
    for count in range(moment.count + 1, moment.count + MOST_EVENTS_A_STEP + 1):
        if world.next_us() >= end_us or world.step() is None:
            return
        yield attrs.evolve(moment, branch=world.branch, count=count, time_us=world.time_us)
