"""Find a client's request, each attempt to send it, and the log entries that leaders appended for it (§8)."""

from collections.abc import Iterable, Sequence
from itertools import islice, takewhile

import attrs

from raftviz.core.explain.causes.entry_facts import commit_event
from raftviz.core.explain.causes.fates import Exchange, copies_of, exchange_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.sim.clients.client import Client
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import ClientRequest
from raftviz.raft.server import Leader

_MOST_FOLLOWED = 8
"""Of a request's attempts, and of its entries, the first two and this many of the latest are examined."""


@attrs.frozen
class SentRequest:
    """A command that a client first sent in the event ``first``.

    ``done`` is the event in which the result arrived, or -1. ``end`` is the event of the client's next request, or
    ``moment.count`` if there is none.
    """

    command: Command
    first: int
    done: int
    end: int

    @property
    def client(self) -> Address:
        """The address of the client."""
        return self.command.client


@attrs.frozen
class AppendedRequest:
    """A log entry that contains a client's request. ``leader`` appended it in ``event``."""

    event: int
    leader: int
    entry: Entry


def request_at(past: RunPast, client: Address, event: int = -1) -> SentRequest | None:
    """Return the last request that a client had sent at an event, or by default at the moment."""
    count = past.moment.count
    last = past.index.facts.last(("asked", client), min(event + 1, count) if event >= 0 else count)
    return request_with(past, client, last[1]) if last else None


def request_with(past: RunPast, client: Address, serial: int) -> SentRequest | None:
    """Return a client's request with this serial number, if the history shows that it was sent."""
    facts, count = past.index.facts, past.moment.count
    first = facts.first_reaching(("asked", client), serial, 0, count)
    sender = None if first is None else past.moment.branch[first].after
    if first is None or not isinstance(sender, Client) or sender.operation is None:
        return None
    if sender.operation.command.serial != serial:
        return None
    end = facts.first_reaching(("asked", client), serial + 1, first, count) or count
    done = facts.first_reaching(("done", client), serial, first, min(end + 1, count))
    return SentRequest(sender.operation.command, first, -1 if done is None else done, end)


def attempts_of(
    past: RunPast, request: SentRequest, repeats: Sequence[AppendedRequest] = ()
) -> list[Exchange]:
    """Return what became of each time that a client sent a request, oldest first, as limited by ``_MOST_FOLLOWED``.

    If the network duplicated a request, the copy that got furthest stands for the attempt. Given ``repeats``, the
    attempts end with the last of them, and always include those that led to the first two and the last two.
    """
    appends = {appended.event for appended in (*entries_of(past, request), *repeats)}
    needed = {past.record(it.event).cause for it in (*repeats[:2], *repeats[-2:])} - {-1}
    request = attrs.evolve(request, end=max(needed) + 1) if needed else request
    followed = [event for event, _ in _followed(past, request, "asked") if event not in needed]
    sendings = {*needed, *followed[:2], *followed[len(needed) - _MOST_FOLLOWED :]}

    def shortfall(copy: Exchange) -> tuple[bool, bool, bool, int]:
        if copy.arrived in appends:
            return False, False, False, copy.arrived
        return True, copy.is_stopped, copy.arrived < 0, copy.ended

    attempts = []
    for event in sorted(sendings):
        flights = (it for it in past.record(event).flights if isinstance(it.message, ClientRequest))
        if flight := next(flights, None):
            copies = (exchange_of(past, copy) for copy in copies_of(past, flight))
            attempts.append(min(copies, key=shortfall))
    return attempts


def entries_of(past: RunPast, request: SentRequest) -> list[AppendedRequest]:
    """Return the entries that leaders appended for a request, oldest first, as limited by ``_MOST_FOLLOWED``."""
    found = []
    for event, index in _followed(past, request, "appended for"):
        entry = past.index.entry_at(event, index)
        if entry and entry.command and entry.command.serial == request.command.serial:
            found.append(AppendedRequest(event, past.moment.branch[event].part, entry))
    return found


def in_order(entries: Iterable[AppendedRequest]) -> list[AppendedRequest]:
    """Return each of these entries once, oldest first."""
    return sorted({it.event: it for it in entries}.values(), key=lambda it: it.event)


def deletion_of(past: RunPast, appended: AppendedRequest) -> int:
    """Return the event in which the server that appended an entry deleted it, or -1. A committed entry gives -1."""
    key = "stored", "cut", appended.leader
    cuts = past.index.facts.forwards(key, appended.event + 1, past.moment.count)
    deletion = next((event for event, kept in cuts if kept < appended.entry.index), -1)
    return deletion if deletion >= 0 and commit_of(past, appended) < 0 else -1


def commit_of(past: RunPast, appended: AppendedRequest) -> int:
    """Return the event in which an entry was committed, or -1."""
    event = commit_event(past.moment, appended.entry)
    return -1 if event is None else event


def open_entry(past: RunPast, entries: list[AppendedRequest]) -> AppendedRequest | None:
    """Return the entry of a request that its leader still tries to commit, unless the request is committed."""
    if not entries or any(commit_of(past, entry) >= 0 for entry in entries):
        return None
    server, term = past.host(entries[-1].leader).server, entries[-1].entry.term
    if not isinstance(server.role, Leader) or server.current_term != term:
        return None
    return next(entry for entry in entries if entry.entry.term == term)


def _followed(past: RunPast, request: SentRequest, fact: str) -> list[tuple[int, int]]:
    """Return the first two and the latest events that set a client's ``fact`` during a request, each with the value."""
    facts, key = past.index.facts, (fact, request.client)
    latest = takewhile(lambda noted: noted[0] >= request.first, facts.backwards(key, request.end))
    first = islice(facts.forwards(key, request.first, request.end), 2)
    return sorted({*first, *islice(latest, _MOST_FOLLOWED)})
