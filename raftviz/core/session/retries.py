"""Recognize the request that a server sends again, because the first one or its response was dropped."""

from collections.abc import Iterator

from raftviz.core.session.moves import end_of_move
from raftviz.core.sim.actions.types import Drop
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.links.reach import OF_CANDIDATE, OF_LEADER
from raftviz.raft.messages import AppendEntriesRequest, PreVoteRequest

_RETRIED = (*OF_CANDIDATE, *OF_LEADER)

REQUESTS = (*_RETRIED, PreVoteRequest)
"""The requests that a server sends to several others."""

_SEARCHED_EVENTS = 500
"""A loss is searched among this number of events before its retry."""


def failed_requests(branch: Branch, count: int) -> Iterator[Flight]:
    """Yield the requests that have failed among ``count`` events, and were not sent again yet."""
    for number, lost in _losses(branch, count):
        request = request_of(lost, branch)
        if request and isinstance(request.message, _RETRIED):
            sent = (flight for record in branch.records(number, count) for flight in record.flights)
            if not any(flight.cause > number and _repeats(flight, request) for flight in sent):
                yield request


def is_repeated(flight: Flight, branch: Branch) -> bool:
    """Return whether a message is the first retry of a failed request."""
    return isinstance(flight.message, _RETRIED) and any(
        _repeats(flight, request) for request in failed_requests(branch, flight.cause)
    )


def sent_retries(branch: Branch, number: int) -> list[Flight]:
    """Return the retries that the event with this number has sent."""
    flights = branch[number].flights
    return [flight for flight in flights if flight.cause == number and is_repeated(flight, branch)]


def shows_retry(moment: Moment) -> bool:
    """Return whether the last event sends a retry, or delivers the response to one."""
    last, branch = moment.last, moment.branch
    if last is None:
        return False
    if isinstance(last.event, Delivered):
        request = request_of(last.event.flight, branch)
        if request and request.source == last.part and is_repeated(request, branch):
            return True
    return bool(sent_retries(branch, moment.count - 1))


def _losses(branch: Branch, count: int) -> Iterator[tuple[int, Flight]]:
    """Yield the messages that actions have dropped, with the numbers of these events."""
    for first in branch.act_numbers(max(0, count - _SEARCHED_EVENTS), count):
        event = branch[first].event
        assert isinstance(event, ActionPerformed)
        if isinstance(event.act, Drop):
            end = first + 2
        elif event.act.reach and event.act.reach.mishap:
            end = end_of_move(branch, first + 1)
        else:
            continue
        for number, record in enumerate(branch.records(first, min(end, count)), first):
            if isinstance(record.event, Lost) and record.event.why == "dropped":
                yield number, record.event.flight


def request_of(flight: Flight, branch: Branch) -> Flight | None:
    """Return a server's request itself, or the request to which a message responds."""
    if isinstance(flight.message, REQUESTS):
        return flight
    if flight.cause < 0 or flight.target < 0:
        return None
    record = branch[flight.cause]
    if isinstance(record.event, Wrote) and record.cause >= 0:
        record = branch[record.cause]
    if isinstance(record.event, Delivered) and isinstance(record.event.flight.message, REQUESTS):
        return record.event.flight
    return None


def _repeats(flight: Flight, request: Flight) -> bool:
    """Return whether a message asks the same server for the same as an earlier request."""
    new, old = flight.message, request.message
    if not (isinstance(new, _RETRIED) and isinstance(old, type(new))):
        return False
    if (flight.source, flight.target, new.term) != (request.source, request.target, old.term):
        return False
    if isinstance(new, AppendEntriesRequest) and isinstance(old, AppendEntriesRequest):
        return new.entries == old.entries or any(entry in new.entries for entry in old.entries)
    return True
