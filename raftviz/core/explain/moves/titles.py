"""A move in a few words, for the list of moves and for the buttons that make it."""

from collections import defaultdict
from collections.abc import Iterator

import attrs

from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.event_words.event_text import flight_words
from raftviz.core.session.moves import PlayedMove, rests
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import missing_indexes
from raftviz.core.sim.actions.targets import leader_of, resolve
from raftviz.core.sim.clients.client_names import is_named_after
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Branch, History, Moment, State
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.links.reach import Mishap, Reach
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions.reasons import DOES_NOT_CAMPAIGN, HAS_NO_VOTE
from raftviz.raft.log import Log
from raftviz.raft.reasons import INSTALL, INSTALL_AND_DELETE
from raftviz.raft.sentences import Text, capitalized, joined, say
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.class_fields import with_changes
from raftviz.system.text_rules import for_display

_OF_SERVER: dict[type, str] = {
    acts.Crash: "{server} crashes",
    acts.Restart: "{server} restarts",
    acts.Wipe: "{server} loses its disk",
    acts.FinishWrite: "{server} finishes its disk write",
}
_OF_MESSAGE = (acts.Release, acts.Deliver, acts.Drop)
_OF_REQUEST = (Mishap.HOLD_REQUEST, Mishap.LOSE_REQUEST)


def played_title(history: History, branch: Branch, number: int, known: int) -> Text:
    """Return the move in the event ``number``, as far as ``known`` events show what it did."""
    event = branch[number].event
    assert isinstance(event, ActionPerformed)
    move, played = event.act, None
    if isinstance(move, acts.ExchangeMove) and not event.note:
        later = range(number + 1, known)
        count = next(
            (count for count in later if isinstance(branch[count].event, ActionPerformed)), known
        )
        end = Moment(history, branch, count, branch.time_at(count))
        if rests(end) and move.reach.mishap not in _OF_REQUEST:
            played = PlayedMove(number, move, end)
        elif not move.reach.mishap and _are_requests_lost(move.reach, branch, number, count, known):
            move = with_changes(move, mishap=Mishap.LOSE_REQUEST)
    before, naming = history.state_at(branch, number), history.naming_in(branch)
    if isinstance(move, _OF_MESSAGE):
        flight = move.flight(before)
        if ending := _ending(flight, branch, number, known):
            return _message_title(flight, naming, is_lost=isinstance(ending, Lost))
    if isinstance(move, acts.Request) and (client := branch[number].part) < 0:
        move = attrs.evolve(move, client=-client)
        if (passenger := passenger_of(move.command)) and client not in naming.clients:
            server = _receiver(move, before, naming)
            template = "A <client> books for {who} with {server}"
            return say(template, who=for_display(passenger), server=server)
    return move_title(move, before, naming, played)


def move_title(  # noqa: PLR0911 - one return for each kind of move
    move: acts.Action, before: State, naming: Naming, played: PlayedMove | None = None
) -> Text:
    """Return a move that is possible in the position ``before``, such as “S1 copies x=A to S2”.

    A leader can append entries during a move, and a receiver can reject them. Only ``played`` shows this.
    """
    if isinstance(move, acts.ExchangeMove):
        title, mishap = _exchange(move, before, played, naming), move.reach.mishap
        return say("{title}, but {clause}", title=title, clause=mishap.clause) if mishap else title
    if isinstance(move, acts.Request):
        server = _receiver(move, before, naming)
        if passenger := passenger_of(move.command):
            who = naming.clients.get(-(move.client or 0)) or for_display(passenger)
            whose = "" if is_named_after(who, passenger) else f" for {for_display(passenger)}"
            return say("{who} books{whose} with {server}", who=who, whose=whose, server=server)
        return say(
            "A <client> sends {text} to {server}", text=command_words(move.command), server=server
        )
    if isinstance(move, acts.Wake) and move.target and not move.why_not(before):
        server = naming.mention(resolve(before, move.target))
        return say("{who} retries with {server}", who=naming.mention(-move.client), server=server)
    if isinstance(move, acts.ServerAction) and type(move) in _OF_SERVER:
        return say(_OF_SERVER[type(move)], server=naming.mention(resolve(before, move.target)))
    if isinstance(move, _OF_MESSAGE):
        return _message_title(move.flight(before), naming, is_lost=loses_message(move, before))
    return capitalized(event_words(ActionPerformed(move), 0, naming=naming))


def _receiver(request: acts.Request, before: State, naming: Naming) -> Text:
    """Name the server that gets a request. With the clock, a client can also ask while no server leads."""
    if not request.target and leader_of(before.hosts) is None:
        return say("the cluster")
    return say("{server}", server=naming.mention(resolve(before, request.target or "leader")))


def loses_message(move: acts.MessageAction, before: State) -> bool:
    """Return whether a message that is released, delivered or dropped in this position will be lost."""
    flight = move.flight(before).release(before.time_us)
    if isinstance(move, acts.Release) and flight.lost_us is not None:
        return True
    receiver = before.hosts.get(flight.target)
    return isinstance(move, acts.Drop) or (receiver is not None and receiver.status is CRASHED)


def _message_title(flight: Flight, naming: Naming, *, is_lost: bool) -> Text:
    template = "{message} is lost" if is_lost else "{message} arrives"
    return say(template, message=capitalized(flight_words(flight, naming)))


def _ending(flight: Flight, branch: Branch, first: int, known: int) -> Delivered | Lost | None:
    """Return the event from ``first`` on in which a message arrives or is lost, unless it is held again."""
    for record in branch.records(first, known):
        event = record.event
        if isinstance(event, Delivered | Lost) and event.flight.id == flight.id:
            return event
        if any(isinstance(held, HeldFlight) and held.id == flight.id for held in record.flights):
            break
    return None


def _are_requests_lost(reach: Reach, branch: Branch, first: int, end: int, known: int) -> bool:
    """Return whether all requests of a move were lost, after the action ``end`` has interrupted it."""
    sent = (flight for record in branch.records(first, end) for flight in record.flights)
    requests = [flight for flight in sent if isinstance(flight.message, reach.requests)]
    endings = (_ending(request, branch, first, known) for request in requests)
    return bool(requests) and all(isinstance(ending, Lost) for ending in endings)


def _exchange(
    move: acts.ExchangeMove, before: State, played: PlayedMove | None, naming: Naming
) -> Text:
    reach = move.reach
    server = before.hosts[reach.sender].server
    receivers = {*reach.receivers}
    if played:  # A candidate asks only the voters that its own log names.
        receivers &= {record.part for _, record in played.records}
    if played and played.end.branch[played.first].has(HAS_NO_VOTE, DOES_NOT_CAMPAIGN):
        template = "{sender} times out but doesn't start an <election>"
    elif isinstance(move, acts.Elect):
        template = "{sender} times out[ for <term> {term}]"
        verb = "asks" if reach.mishap in _OF_REQUEST else "reaches"
        template += f" and {verb} {{receivers}}" if receivers else ""
    elif isinstance(move, acts.ReachVoters) and reach.mishap in _OF_REQUEST:
        template = "{sender} asks {receivers} for a <vote>"
    elif isinstance(move, acts.ReachVoters):
        template = "{sender}'s <vote> request reaches "
        template += "{receivers}" if receivers else "no voters"
    else:
        clauses = joined(" and ", _copy_clauses(reach, before, played, naming))
        return say("{sender} {clauses}", sender=naming.mention(server.id), clauses=clauses)
    return say(
        template,
        sender=naming.mention(server.id),
        term=server.current_term + 1,
        receivers=naming.mentions(receivers),
    )


def _copy_clauses(
    reach: Reach, before: State, played: PlayedMove | None, naming: Naming
) -> Iterator[Text]:
    """Yield a clause for each group of receivers with the same result."""
    after, records = (played.end.state, played.records) if played else (None, [])
    installed = {
        record.part: record.after.server.log.snapshot_index
        for _, record in records
        if record.has(INSTALL, INSTALL_AND_DELETE) and isinstance(record.after, Host)
    }
    old, new = (state.hosts[reach.sender].server.log for state in (before, after or before))
    planned = min(reach.up_to, old.last_index)
    groups: defaultdict[tuple[str, int, int, bool], list[int]] = defaultdict(list)
    firsts = {}
    for receiver in reach.receivers:
        log = before.hosts[receiver].server.log
        firsts[receiver] = missing_indexes(before, reach.sender, receiver).start
        last, verb = planned, "sends" if reach.mishap is Mishap.LOSE_REQUEST else "copies"
        if after is not None:
            reached = missing_indexes(after, reach.sender, receiver).start - 1
            has_failed = needs_snapshot(after.hosts[receiver].server.log, old) or reached < planned
            last = max(planned, min(reached, reach.up_to, new.last_index))
            verb = "tries to copy" if has_failed else verb
        snapshot = installed.get(receiver, old.snapshot_index if needs_snapshot(log, old) else 0)
        lacks_entries = firsts[receiver] <= last
        groups[verb, snapshot, last, lacks_entries].append(receiver)
    for (verb, snapshot, last, _), receivers in groups.items():
        starts = {firsts[receiver] for receiver in receivers}
        entries = old.slice(min(starts), planned) + new.slice_with_compacted(planned + 1, last)
        if snapshot:
            entries = tuple(entry for entry in entries if entry.index > snapshot)
            template = (
                "{verb} its snapshot and then {entries}" if entries else "{verb} its snapshot"
            )
        elif entries and len(starts) > 1:
            template, entries = "{verb} its log up to {entries}", entries[-1:]
        else:
            template = "{verb} {entries}" if entries else "sends a <heartbeat>"
        yield say(
            template + " to {receivers}",
            verb=verb,
            entries=entries_words(entries),
            receivers=naming.mentions(receivers),
        )


def needs_snapshot(log: Log, of_leader: Log) -> bool:
    """Return whether a log lacks entries that the leader has only in its snapshot."""
    index = of_leader.snapshot_index
    return log.snapshot_index < index and log.term_at(index) != of_leader.snapshot_term
