"""Group significant events into *waves*. In free play, in what-ifs and on pages, one step shows one wave.

A wave is the requests that one event has sent, or the responses to them. Any other significant event
interrupts it, and the rest is a wave of its own.
So rivals are told in their true order, and each message is in flight at a stop.
A win, a commit, a step down, a deletion and a violation end a wave, too. A result never shares its wave
with a leader's retry, which it would hide.

A *side event* follows a rule without being significant, like an acknowledgment after the commit. It never
interrupts a wave. It joins the wave during which it happens, or the next one if both answer the same requests.
The other side events between two waves share one step. Playback doesn't pause for them.

The grouping depends only on the run. Therefore, steps in both directions stop at the same positions.

With a student's own Python rules, each event is a wave, because raftviz cannot run these rules ahead.
"""

from collections.abc import Collection, Iterable, Iterator
from itertools import islice
from typing import NamedTuple

import attrs

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.minor_decisions import follows_rule
from raftviz.core.session.retries import request_of, shows_retry
from raftviz.core.session.significance import (
    ends_fine_step,
    ends_short_write,
    is_significant,
    moments_ahead,
    notes_refusal,
)
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.raft.reasons import ALREADY_DURABLE, BACK_OFF

_MOST_BETWEEN = 3
"""After this number of other events for each server, a message is too late for its wave.

A round of heartbeats has two events for each server.
"""

_RESULTS = {ChangeKind.WIN, ChangeKind.COMMIT, ChangeKind.STEP_DOWN, ChangeKind.DELETION}

_Source = tuple[int, str]
"""The number of the event that has caused a wave, and which of its effects the wave contains."""


class _WaveEvent(NamedTuple):
    number: int
    record: Record


@attrs.frozen
class Wave:
    """The ``numbers`` of a wave's events, in order. ``end`` is the moment after them, or after a violation."""

    numbers: tuple[int, ...]
    end: Moment
    side_events: frozenset[int] = frozenset()
    """The ``numbers`` of the events that aren't significant."""

    @property
    def has_only_side_events(self) -> bool:
        """Whether the wave lies between the waves of significant events."""
        return len(self.side_events) == len(self.numbers)

    @property
    def main_numbers(self) -> tuple[int, ...]:
        """The significant events, or all events if none is significant."""
        return tuple(at for at in self.numbers if at not in self.side_events) or self.numbers

    @property
    def last_decision(self) -> Moment:
        """The moment after the last main event that has done more than finish a disk write. It dates the wave."""
        branch, numbers = self.end.branch, self.main_numbers
        deciding = (number for number in reversed(numbers) if not only_saves(branch[number]))
        return moment_after(self.end, next(deciding, numbers[-1]) + 1)


def belongs_to_wave(moment: Moment) -> bool:
    """Return whether the last event before a moment with a clock belongs to a wave, and is no side event."""
    last = moment.last
    if last is None or notes_refusal(last):
        return False
    if isinstance(last.event, ActionPerformed):
        is_refused_by_server = bool(last.event.note and last.because)
        return is_refused_by_server or ends_fine_step(moment)
    is_slow_write = isinstance(last.event, Wrote) and not ends_short_write(last, moment)
    return (
        is_slow_write or is_significant(moment) or (moment.staging.is_slide and shows_retry(moment))
    )


def is_side_event(moment: Moment) -> bool:
    """Return whether a server follows a rule in the last event, which isn't significant."""
    last, secrecy = moment.last, moment.secrecy
    if last is None or isinstance(last.event, ActionPerformed) or not follows_rule(moment):
        return False
    is_hidden = secrecy.precedes_terms or (last.part > 1 and not secrecy.shows("other_servers"))
    return not (is_hidden or moment.staging.is_lesson or belongs_to_wave(moment))


def is_in_step(moment: Moment) -> bool:
    """Return whether the last event is in a wave, as a significant event or as a side event."""
    return belongs_to_wave(moment) or is_side_event(moment)


def ends_wave(moment: Moment) -> bool:
    """Return whether a step stops after the last event. At the end of a branch, this simulates aside."""
    is_main = belongs_to_wave(moment)
    if not (is_main or is_side_event(moment)):
        return False
    if moment.history.own_rules:  # They cannot run aside, so each of their events is a wave.
        return True
    ahead = islice(_ahead(moment), wave_reach(moment))
    if is_main:
        following = _first_in_wave(ahead)
        return following is None or not continues_wave(moment.count - 1, following)
    following = next(filter(is_in_step, ahead), None)
    return not ((following and _leads_into(moment.count - 1, following)) or _open_wave(moment))


def _leads_into(side_event: int, following: Moment) -> bool:
    """Return whether a side event shares its wave with the next event that a step shows."""
    return is_side_event(following) or continues_wave(side_event, following)


def _open_wave(moment: Moment) -> Moment | None:
    """Return the moment after the previous significant event, if its wave goes on after the last event."""
    earlier = _first_in_wave(_after(moment, _earlier(moment)[: wave_reach(moment)]))
    return None if earlier is None or ends_wave(earlier) else earlier


def wave_at(moment: Moment, violating: Collection[int] = (), until: int = 0) -> Wave | None:
    """Return the wave of the last event before a moment, or None if this event is in no wave.

    The wave reaches up to this event, or up to the count ``until``. The ``violating`` events end their waves.
    """
    while is_side_event(moment):
        numbers = range(moment.count, until)[: wave_reach(moment)]
        later = next(filter(is_in_step, _after(moment, numbers)), None)
        if (
            later is None
            or _is_parted(moment.count - 1, later.count - 1, violating)
            or ends_wave(moment)
        ):
            return _wave_up_to_side_event(moment, violating)
        moment = later
    if not belongs_to_wave(moment):
        return _interrupted_wave(moment, violating) if moment.count - 1 in violating else None
    numbers_of_wave = _significant_numbers(moment, violating, until)
    end = moment_after(moment, numbers_of_wave[-1] + 1)
    return _with_side_events(numbers_of_wave, end, violating)


def _wave_up_to_side_event(moment: Moment, violating: Collection[int]) -> Wave:
    earlier = _open_wave(moment)
    if earlier is None or _is_parted(earlier.count - 1, moment.count - 1, violating):
        return _with_side_events([], moment, violating)
    return _with_side_events(_significant_numbers(earlier, violating), moment, violating)


def _with_side_events(significant: list[int], end: Moment, violating: Collection[int]) -> Wave:
    """Return the wave of these significant events, with the side events among and before them."""
    first = moment_after(end, significant[0] + 1) if significant else end
    others = {*range(first.count - 1, end.count)}.difference(significant)
    side = {at.count - 1 for at in _after(end, others) if is_side_event(at)}
    while not end.history.own_rules:
        before = _after(end, _earlier(first)[: wave_reach(end)])
        earlier = next((at for at in before if at.count - 1 in violating or is_in_step(at)), None)
        if earlier is None or earlier.count - 1 in violating or not is_side_event(earlier):
            break
        # A violation can have cut off the start of the wave during which the side event has happened.
        if not (_leads_into(earlier.count - 1, first) or (violating and _open_wave(earlier))):
            break
        side.add(earlier.count - 1)
        first = earlier
    return Wave(tuple(sorted({*significant, *side})), end, frozenset(side))


def _significant_numbers(moment: Moment, violating: Collection[int], until: int = 0) -> list[int]:
    """Return the significant events in the wave of the last event, which is one of them."""
    number, record = moment.count - 1, moment.branch[moment.count - 1]
    source = _source(number, record, moment)
    events = [_WaveEvent(number, record)]
    for earlier in _adjacent_events(source, moment, _earlier(moment, since=source[0])):
        if not _joins(earlier, events[0], moment, violating):
            break
        events.insert(0, earlier)
    for later in _adjacent_events(source, moment, range(moment.count, until)):
        if not _joins(events[-1], later, moment, violating):
            break
        events.append(later)
    return [number for number, _ in events]


def _interrupted_wave(moment: Moment, violating: Collection[int]) -> Wave | None:
    """Return the wave that would go on, if the last event had not exceeded the time limit of a property."""
    earlier = next(filter(is_in_step, _after(moment, _earlier(moment)[: wave_reach(moment)])), None)
    if (
        earlier is None
        or _is_parted(earlier.count - 1, moment.count - 1, violating)
        or ends_wave(earlier)
    ):
        return None
    wave = wave_at(earlier, violating)
    return wave and attrs.evolve(wave, end=moment)


def _is_parted(earlier: int, later: int, violating: Collection[int]) -> bool:
    return any(earlier <= number < later for number in violating)


def continues_wave(number: int, later: Moment) -> bool:
    """Return whether the last event before a moment joins the wave of the previous significant event, ``number``."""
    previous, following = (_WaveEvent(at, later.branch[at]) for at in (number, later.count - 1))
    return (
        following.number - number <= wave_reach(later)
        and _source(*previous, later) == _source(*following, later)
        and _joins(previous, following, later)
    )


def _joins(
    previous: _WaveEvent, following: _WaveEvent, moment: Moment, violating: Collection[int] = ()
) -> bool:
    """Return whether a wave goes on between two adjacent significant events of the same source."""
    number, record = previous
    if (
        moment.history.own_rules
        or _is_by_user(record)
        or _is_by_user(following.record)
        or _is_parted(number, following.number, violating)
    ):
        return False
    if isinstance(following.record.event, Wrote) and following.record.cause == number:
        return True
    if not _RESULTS.isdisjoint(kinds_of(following.record)) and _has_retry(previous, moment):
        return False
    decision = kinds_of(moment.branch[record.cause]) if ends_short_write(record, moment) else ()
    return _RESULTS.isdisjoint(kinds_of(record).union(decision))


def _has_retry(last: _WaveEvent, moment: Moment) -> bool:
    """Return whether a leader has lowered a next index in this event, or in a recent one of the same source."""
    source = _source(*last, moment)
    first = max(source[0], last.number - wave_reach(moment))
    return any(
        record.has(BACK_OFF) and _source(number, record, moment) == source
        for number, record in enumerate(moment.branch.records(first, last.number + 1), first)
    )


def only_saves(record: Record) -> bool:
    """Return whether an event finishes a disk write, and the server decides nothing because of it."""
    is_write = isinstance(record.event, Wrote) and not record.event.failed
    return is_write and all(because.reason is ALREADY_DURABLE for because in record.because)


def _source(number: int, record: Record, moment: Moment) -> _Source:
    """Return a value that is equal for the events that can share a wave."""
    match record.event:
        case Wrote(failed=False) if record.cause >= 0:
            # The writes of slow disks are a wave of their own.
            source = _source(record.cause, moment.branch[record.cause], moment)
            return (
                source
                if ends_short_write(record, moment)
                else (source[0], f"writes for {source[1]}")
            )
        case Delivered(flight=flight) | Lost(flight=flight) if flight.cause >= 0:
            request = request_of(flight, moment.branch)
            if request and request.source == flight.target:
                return request.cause, "responses"
            return flight.cause, "requests" if request is flight else "other messages"
    return number, "the event itself"


def _is_by_user(record: Record) -> bool:
    event = record.event
    return isinstance(event, ActionPerformed) or (
        isinstance(event, Lost) and event.why == "dropped"
    )


def wave_reach(moment: Moment) -> int:
    """Return the number of events after a wave among which further events can still join it."""
    return _MOST_BETWEEN * moment.history.settings.servers


def _first_in_wave(moments: Iterable[Moment]) -> Moment | None:
    return next(filter(belongs_to_wave, moments), None)


def _adjacent_events(source: _Source, moment: Moment, numbers: range) -> Iterator[_WaveEvent]:
    """Yield the significant events of a source, until another significant event or a long gap interrupts them.

    A source is faster to check than significance, so other events are only checked if they lie inside the wave.
    """
    passed: list[int] = []
    reach, last = wave_reach(moment), moment.count - 1
    for number in numbers:
        if abs(number - last) > reach:
            return
        record = moment.branch[number]
        if not (_can_follow(source, number, record) and _source(number, record, moment) == source):
            passed.append(number)
        elif belongs_to_wave(moment_after(moment, number + 1)):
            if _first_in_wave(_after(moment, passed)):
                return
            yield _WaveEvent(number, record)
            passed, last = [], number


def _can_follow(source: _Source, number: int, record: Record) -> bool:
    """Return False if a message alone shows that it has another source, so that no cause must be read."""
    cause, effects = source
    if not isinstance(record.event, Delivered | Lost) or effects == "responses":
        return True
    return cause in (number, record.event.flight.cause)


def _earlier(moment: Moment, since: int = 0) -> range:
    return range(since, moment.count - 1)[::-1]


def _after(moment: Moment, numbers: Iterable[int]) -> Iterator[Moment]:
    return (moment_after(moment, number + 1) for number in numbers)


def _ahead(moment: Moment) -> Iterator[Moment]:
    end = len(moment.branch)
    yield from _after(moment, range(moment.count, end))
    if not moment.history.is_recording:
        yield from moments_ahead(moment_after(moment, end))
