"""Notes what the events between two states of the stage have changed. Routine heartbeats leave no note.

A cue never tells more than the stage shows, so that no motion gives an answer away.
"""

from collections.abc import Iterator

import msgspec

from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Address
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.ui.stage.model.cards.consistency_checks import ConsistencyCheck, check_in
from raftviz.ui.stage.model.cards.known_commits import known_commit, waiting_reads
from raftviz.ui.stage.model.messages import LostMessage, lost_message
from raftviz.ui.stage.model.state import StageState, is_shown

_MOST_EVENTS = 400
"""Nobody can follow more events than this at once, so they count as a jump."""

_RECALLED_EVENTS = 4
"""The rejection that a repair began with is among this many of the follower's latest events."""


class Cue(msgspec.Struct, frozen=True, gc=False):
    """An event that has changed a server or a client. The ``part`` is 0 for the network."""

    part: Address
    sender: Address = 0
    """Whose message has visibly changed the server, or 0."""
    kept_index: int = NEVER
    """The entries after this index are new, or gone."""
    applied: range = range(0)
    check: ConsistencyCheck | None = None
    lost: LostMessage | None = None


def is_continuous(before: Moment, after: Moment) -> bool:
    """Return whether a few events lead from one moment to the other, and the viewer may see them."""
    return (
        before.history is after.history
        and 0 <= after.count - before.count <= _MOST_EVENTS
        and after.time_us >= before.time_us
        and after.branch.shared_with(before.branch) >= before.count
        and not (before.secrecy.hides_cluster or after.secrecy.hides_cluster)
    )


def hides_more(before: Secrecy, after: Secrecy) -> bool:
    """Return whether a question or a step has begun to hide something. Earlier motions must then end."""
    has_question = after.hides_marks and not before.hides_marks
    return has_question or not after.shown_details >= before.shown_details


def cues_between(before: StageState, after: StageState) -> Iterator[Cue]:
    """Yield the cues of the events between two continuous states."""
    moment = after.moment
    counted = _counted(before, after) if before.tallies != after.tallies else set()
    for number in range(before.moment.count, moment.count):
        record = moment.branch[number]
        event, new = record.event, record.after
        if type(event) is Lost:
            if lost := _noticed_loss(after, number, event):
                yield Cue(0, lost=lost)
        elif type(new) is Host:
            if new.id in after.cluster.hosts and (cue := _cue(after, number, new.id in counted)):
                yield cue
        elif type(event) in (ActionPerformed, Delivered):
            yield Cue(record.part)


def _counted(before: StageState, after: StageState) -> set[int]:
    """Return the servers whose tally has another name."""
    old = {
        (tally.server, tally.label): sum(len(row.names) for row in tally.rows)
        for tally in before.tallies
    }
    return {
        tally.server
        for tally in after.tallies
        if sum(len(row.names) for row in tally.rows) > old.get((tally.server, tally.label), NEVER)
    }


def _noticed_loss(state: StageState, number: int, event: Lost) -> LostMessage | None:
    """Return a lost message, unless it's a heartbeat that ends at a barrier or a crashed server, as they all do."""
    lost = lost_message(state, number, has_words=True)
    is_routine = lost and lost.message.words and lost.message.words.is_routine
    return None if is_routine and event.why in ("cut", "crashed") else lost


def _cue(state: StageState, number: int, has_counted: bool) -> Cue | None:  # noqa: FBT001
    record = state.moment.branch[number]
    event, old, new = record.event, record.before, record.after
    assert isinstance(old, Host)
    assert isinstance(new, Host)
    flight = event.flight if type(event) is Delivered else None
    check = _notable_check(state, number) if flight else None
    if record.keeps_server and not (check or has_counted):
        return None
    has_changed = bool(check) or has_counted or _seen(state, old) != _seen(state, new)
    has_read = waiting_reads(old.server) != waiting_reads(new.server)
    if not (has_changed or has_read or old.disk is not new.disk or record.creates_server):
        return None
    is_seen = flight and is_shown(flight, state.details) and not state.moment.secrecy.hides_marks
    kept_index = shown_log(new).last_common_index(old_log := shown_log(old))
    is_hidden = kept_index < old_log.last_index and not state.moment.secrecy.shows_deletions
    return Cue(
        new.id,
        flight.source if flight and is_seen and has_changed else 0,
        NEVER if is_hidden else kept_index,
        range(old.server.last_applied + 1, new.server.last_applied + 1),
        check,
    )


def _seen(state: StageState, host: Host) -> tuple[object, ...]:
    """Return what the stage shows of a server."""
    server, details, log = host.server, state.details, shown_log(host)
    return (
        host.status,
        (log.snapshot_index, log.last_index, log.last_term),
        server.current_term if "terms" in details or "roles" in details else None,
        type(server.role) if "roles" in details else None,
        server.voted_for if state.moment.secrecy.shows_votes else None,
        known_commit(state, host),
        server.last_applied if state.moment.secrecy.shows_values else None,
    )


def _notable_check(state: StageState, number: int) -> ConsistencyCheck | None:
    """Return a consistency check that has failed or has ended a repair, if the viewer knows about checks."""
    moment = state.moment
    check = check_in(moment.branch, number)
    if check is None or moment.secrecy.hides_marks or moment.hides_bug:
        return None
    if moment.secrecy.untaught & {"terms", "log_checks"} or "log_checks" not in state.details:
        return None
    return check if not check.matches or _follows_rejection(moment.branch, number) else None


def _follows_rejection(branch: Branch, number: int) -> bool:
    """Return whether a follower had failed the check of the request before this one."""
    follower, earlier = branch[number].part, number
    for _ in range(_RECALLED_EVENTS):
        if (found := branch.last_change(follower, earlier)) is None:
            break
        earlier, event = found, branch[found].event
        if type(event) is Delivered and type(event.flight.message) is AppendEntriesRequest:
            check = check_in(branch, earlier)
            return check is not None and not check.matches
    return False
