"""Search a branch for an event of a certain kind, or for a position at which a condition becomes true.

At the end of the branch, a forward search simulates new events, but at most ``MAX_NEW_EVENTS``.
Users can stop a search at any time. If a search finds nothing, the window still shows the same
position. ``parse_position`` reads the time or the number of an event that a user has typed.
"""

import re
from collections.abc import Callable, Generator, Iterator
from typing import TYPE_CHECKING

import attrs

from raftviz.core.scenario.typed_text import TypedTextError, duration_us, keyword, whole_number
from raftviz.core.session import selection
from raftviz.core.session.branch_simulator import MAX_EVENTS_A_TICK
from raftviz.core.session.notability import is_notable
from raftviz.core.session.selection import Picked
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.time_display import DAY_US, SINCE_START, TimeDisplay
from raftviz.core.sim.units import US_PER_S
from raftviz.raft.server import Leader

if TYPE_CHECKING:
    from raftviz.core.scenario.condition_parser import Condition

# Kinds of events

Wanted = Callable[[int, Record], bool]
"""The type of a function that returns whether a search must stop at an event.

The parameters are the index of the event in its branch, and the event itself.
"""


@attrs.frozen
class EventFilter:
    """A kind of event to which users can jump, such as a commit.

    ``wanted`` returns a function that finds events of this kind. If the kind is “event of the selected
    object”, it finds only events of this object.
    """

    id: str
    title: str
    wanted: Callable[[Session, Picked | None], Wanted]


def _of_record(test: Callable[[Record], bool]) -> Callable[[Session, Picked | None], Wanted]:
    return lambda _session, _selected: lambda _number, record: test(record)


def _of_server(test: Callable[[Host, Host], bool]) -> Callable[[Record], bool]:
    """Return a function that compares a server before and after an event. For other events, it is False."""

    def is_wanted(record: Record) -> bool:
        before, after = record.before, record.after
        return isinstance(before, Host) and isinstance(after, Host) and test(before, after)

    return is_wanted


@_of_server
def changes_role(before: Host, after: Host) -> bool:
    """Return whether an event changes the role of a server, or makes a server crash, pause or restart."""
    return (
        type(before.server.role) is not type(after.server.role) or before.status is not after.status
    )


@_of_server
def commits(before: Host, after: Host) -> bool:
    """Return whether a leader commits entries in this event. Commits on followers do not count."""
    return (
        isinstance(after.server.role, Leader)
        and after.server.commit_index > before.server.commit_index
    )


@_of_server
def applies(before: Host, after: Host) -> bool:
    """Return whether a server applies an entry in this event."""
    return after.server.last_applied > before.server.last_applied


def _concerns(_: Session, selected: Picked | None) -> Wanted:
    match selected:
        case (
            selection.PickedVote(voter=one, candidate=other)
            | selection.PickedLink(source=one, target=other)
        ):
            return lambda _, record: _between(record, one, other)
        case selection.PickedMessage(flight_id=flight):
            return lambda _, record: _is_of_flight(record, flight)
    part = selection.server_of(selected)
    if isinstance(selected, selection.PickedClient):
        part = selected.id
    return lambda _, record: part in (None, record.part)


def _between(record: Record, server: int, other: int) -> bool:
    event = record.event
    return isinstance(event, Delivered | Lost) and {event.flight.source, event.flight.target} == {
        server,
        other,
    }


def _is_of_flight(record: Record, flight_id: int) -> bool:
    event = record.event
    if isinstance(event, ActionPerformed) and isinstance(event.act, acts.MessageAction):
        return event.act.choice.id == flight_id
    return record.ended == flight_id or any(f.id == flight_id for f in record.flights)


EVENT_FILTERS: tuple[EventFilter, ...] = (
    EventFilter("role", "role change", _of_record(changes_role)),
    EventFilter("commit", "commit", _of_record(commits)),
    EventFilter("apply", "applied entry", _of_record(applies)),
    EventFilter(
        "violation",
        "violation",
        lambda session, _: lambda number, _record: session.is_violation(number),
    ),
    EventFilter(
        "act", "action", _of_record(lambda record: isinstance(record.event, ActionPerformed))
    ),
    EventFilter("selected", "event for the selected item", _concerns),
)
"""The kinds of events that have commands for the next and the previous event."""

BY_ID = {kind.id: kind for kind in EVENT_FILTERS}


# Searches

MAX_NEW_EVENTS = 100_000
"""The maximum number of new events that a search simulates.

This many events cover a few minutes of simulated time, and need about 100 MB of memory.
"""

_AT_ONCE = 500
"""The number of positions to check before the window can respond again. This takes less than 0.1 s."""


_TIME_OF_DAY = re.compile(r"([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d(?:\.\d{1,9})?))?")

_EVENT = re.compile(r"(?:#|event)\s*(.*)")

LONGEST_US = 24 * 3600 * US_PER_S
"""The latest time that users can type: one day after the start."""


@attrs.frozen
class EventPosition:
    """The position directly after an event. Users type the number of the event, such as ``#412``."""

    number: int


@attrs.frozen
class TimePosition:
    """The position at this simulated time, in µs."""

    time_us: int


def parse_position(text: str, times: TimeDisplay = SINCE_START) -> EventPosition | TimePosition:
    """Parse a position such as ``1284.2ms``, ``0,9 s``, ``1284.2`` (ms) or ``#412``.

    If ``times`` are times of day, the text can also be one, such as ``01:33:47.7``. Raises TypedTextError for any
    other text. Its message says how to write a position.
    """
    if times.day_us is not None and (clock := _TIME_OF_DAY.fullmatch(text.strip())):
        minutes, seconds = int(clock[1]) * 60 + int(clock[2]), float(clock[3] or 0)
        after_us = (round((minutes * 60 + seconds) * US_PER_S) - times.day_us) % DAY_US
        return TimePosition(0 if after_us > DAY_US - 3_600 * US_PER_S else after_us)
    event = _EVENT.fullmatch(keyword(text))
    found = whole_number(event[1]) if event else duration_us(text, "ms")
    if found is None:
        raise TypedTextError(
            "Enter a time (such as 1284.2ms or 1.2s) or an event number (such as #412)."
        )
    if event:
        if not found:
            raise TypedTextError("Event numbers start at 1.")
        return EventPosition(found - 1)
    found = max(0, found - times.start_us)
    if found > LONGEST_US:
        raise TypedTextError("Enter a time of 24 hours or less.")
    return TimePosition(found)


class PositionSearch:
    """A search for a position in a branch. Run the generator ``working`` until it ends.

    ``found`` is the position that was found, or None. ``cursor`` is the displayed position before
    the search. ``new`` is the number of events that the search has simulated. ``simulates`` is True if
    the next step simulates new events.
    """

    def __init__(self, session: Session, *, back: bool = False) -> None:
        self.session = session
        self.branch = session.branch
        self.cursor = session.cursor
        self.back = back
        self.new, self._most_new = 0, MAX_NEW_EVENTS
        self.found: int | None = None
        self._existing = len(self.branch)
        self.simulates = not back and session.count == self._existing

    def working(self) -> Generator[None, None, None]:
        """Search in small steps. At the end, the session shows the position that was found."""
        for checked, count in enumerate(self._positions(), 1):
            self.found = self._match(count)
            if self.found is not None:
                break
            if count == self._existing:
                self.simulates = not self.back
            if checked % _AT_ONCE == 0 or count == self._existing:
                yield
        else:
            self.found = self._nearest()
        if self.found is not None:
            self._show(self.found - 1)

    def _show(self, number: int) -> None:
        self.session.seek_event(number)

    def _positions(self) -> Iterator[int]:
        """Yield the positions to check, each as the number of earlier events."""
        if self.back:
            yield from range(self.cursor.count - 1, -1, -1)
            return
        yield from range(self.cursor.count + 1, len(self.branch) + 1)
        while self.new < self._most_new and self.session.simulate_next() is not None:
            self.new += 1
            yield len(self.branch)

    def _nearest(self) -> int | None:
        """Return the position to show if all positions have been checked without success, or None."""
        return None

    def _match(self, count: int) -> int | None:
        """Check the position after the first ``count`` events. Return the found position, or None."""
        raise NotImplementedError


class EventSearch(PositionSearch):
    """A search for the next event of a certain kind. The window then shows the time after this event."""

    def __init__(self, session: Session, wanted: Wanted, *, back: bool = False) -> None:
        super().__init__(session, back=back)
        self._wanted = wanted

    def _match(self, count: int) -> int | None:
        return count if count and self._wanted(count - 1, self.branch[count - 1]) else None


class ImportantEventSearch(EventSearch):
    """A search for the next important event, such as a commit or a crash.

    If there is none, the window shows the end of the branch, or its start after a backward search.
    """

    def __init__(self, session: Session, *, back: bool = False) -> None:
        shown = session.shown_event
        super().__init__(
            session, lambda number, record: number != shown and is_notable(record), back=back
        )
        self._most_new = MAX_EVENTS_A_TICK

    def _show(self, number: int) -> None:
        self.session.show_event(number)

    def _nearest(self) -> int | None:
        end = 0 if self.back else len(self.branch)
        return None if end == self.cursor.count else end


class ConditionSearch(PositionSearch):
    """A search for the next position at which a condition becomes true, such as ``leader.term >= 3``."""

    def __init__(self, session: Session, condition: "Condition", *, back: bool = False) -> None:
        super().__init__(session, back=back)
        self.condition = condition
        self._scenes = StateCursor(
            session.history, self.branch, session.count, watcher=session.checker
        )
        self._held = self.held_at_start = condition.holds(self._scenes)

    def _match(self, count: int) -> int | None:
        held, self._held = self._held, self.condition.holds(self._scenes.at(count))
        if not self.back:
            return count if self._held and not held else None
        if held and not self._held and count + 1 < self.cursor.count:
            return count + 1
        return 0 if count == 0 and self._held else None


class TimeSearch(PositionSearch):
    """A search for a time that has not been simulated yet. It simulates new events up to this time."""

    def __init__(self, session: Session, time_us: int) -> None:
        super().__init__(session)
        self._time_us = time_us
        self.simulates = True

    def working(self) -> Generator[None, None, None]:
        """Simulate events in small steps, until the time is reached or no more events can be simulated."""
        before = -1
        # If no event was added, the branch belongs to a recording, which cannot be simulated further.
        while self.new < MAX_NEW_EVENTS and before != len(self.branch):
            before = len(self.branch)
            is_reached = self.session.advance_to(self._time_us)
            self.new += len(self.branch) - before
            if is_reached:
                self.found = self.session.count
                return
            yield
