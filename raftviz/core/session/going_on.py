"""Let Raft go on by one step without the user, and find out when nothing more would happen.

With the clock, a step is one wave. On the whiteboard, it is the move that the network or a server's
timer would cause.
"""

from collections.abc import Iterator

import attrs

from raftviz.core.changes.detection import shown_state
from raftviz.core.session.client_retries import due_retries, keeps_asking
from raftviz.core.session.due_timeouts import (
    SHOWN_ELECTIONS,
    all_get_heartbeats,
    campaigners,
    heartbeats_to_deadline,
    ignoring_voters,
    other_timeouts,
    winning_timeouts,
)
from raftviz.core.session.edits import dispatch_together
from raftviz.core.session.leadership import working_leader
from raftviz.core.session.moves import is_within_move
from raftviz.core.session.retries import failed_requests, is_repeated, sent_retries
from raftviz.core.session.session import Session
from raftviz.core.session.significance import after_main_event, matters, moments_ahead
from raftviz.core.session.steps import is_heartbeat
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import reachable, whole_copy
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import ActionPerformed, Delivered, TimedOut, Woke
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.links.reach import OF_CANDIDATE, Mishap
from raftviz.core.sim.quorum_counts import Counted, known_responses
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.core.sim.world import World
from raftviz.raft.reasons import BACK_OFF
from raftviz.raft.server import Candidate, Leader, Server

QUIET = "Nothing else will happen until you do something."
ONLY_ROUTINE = "There will only be routine messages until you do something."
NO_TIMEOUT = "Heartbeats keep arriving, so no server times out. Nothing else happens."
NO_ELECTION = "No server starts an election, so nothing else happens."
RECORDING_ENDS = "The recording ends here."
ELECTIONS_REPEAT = "The elections keep failing, and nothing else happens."
ELECTIONS_IGNORED = "Servers that have a leader ignore these elections, and nothing else happens."
REQUESTS_REPEAT = "Later requests don't get a result either, and nothing else happens."
MESSAGES_REPEAT = "The leader just keeps retrying, and nothing else happens."

ABOUT_ELECTIONS = NO_TIMEOUT, NO_ELECTION, ELECTIONS_REPEAT, ELECTIONS_IGNORED

_FUTILE_ELECTIONS = 20
"""Attempts only repeat if the cluster makes no progress for the time of this number of elections."""


def go_on(session: Session) -> bool:
    """Take the next step. If nothing more would happen, change nothing and return False."""
    if standstill(session):
        return False
    move = next_move(session.moment) if _awaits_move(session) else None
    if isinstance(move, acts.Timeout):
        dispatch_together(session, heartbeats_to_deadline(session.moment))
    elif isinstance(move, acts.Copy) and not move.mishap:
        session.dispatch(_until_rejection(move, session.moment))
    elif move:
        session.dispatch(move)
    else:
        session.step_whole()
    return True


def standstill(session: Session) -> str:
    """If nothing more would happen, return a sentence that says so. Otherwise return an empty text."""
    moment = session.moment
    if not session.at_end or is_within_move(moment):
        return ""
    if session.is_recording:
        return RECORDING_ENDS
    if not session.is_on_whiteboard:
        return _standstill_with_clock(session)
    return "" if next_move(moment) else _standstill_on_whiteboard(moment)


def _standstill_on_whiteboard(moment: Moment) -> str:
    if servers := campaigners(moment):
        is_ignored = any(ignoring_voters(World.aside(moment), server) for server in servers)
        return ELECTIONS_IGNORED if is_ignored else ELECTIONS_REPEAT
    if keeps_asking(moment):
        return REQUESTS_REPEAT
    world = World.aside(moment)
    if working_leader(world):
        return QUIET
    return NO_TIMEOUT if all_get_heartbeats(world) else NO_ELECTION


def _awaits_move(session: Session) -> bool:
    return session.at_end and session.is_on_whiteboard and not is_within_move(session.moment)


# With the clock


def quiet_sentence(moment: Moment) -> str:
    """Say that no significant event follows, without contradicting the messages that are still on their way."""
    flights = moment.state.flights.values()
    return QUIET if all(isinstance(flight, HeldFlight) for flight in flights) else ONLY_ROUTINE


def _standstill_with_clock(session: Session) -> str:
    """Return the sentence for a quiet cluster, or for one that only repeats an attempt that has failed."""
    moment = session.moment
    following = next(filter(session.is_worth_a_step, moments_ahead(moment)), None)
    if following is None:
        return QUIET
    sentence = _repetition(following.branch[after_main_event(following).count - 1])
    if not (sentence and _was_attempted(sentence, moment)):
        return ""
    ahead = moments_ahead(moment, _FUTILE_ELECTIONS)
    return "" if any(later.last and _is_progress(later.last) for later in ahead) else sentence


def _repetition(record: Record) -> str:
    """If a timer has caused an event, return the sentence for endless events of this kind."""
    event, host = record.event, record.after
    if not isinstance(host, Host):
        return REQUESTS_REPEAT if isinstance(event, Woke) else ""
    if not isinstance(event, TimedOut):
        return ""
    return MESSAGES_REPEAT if isinstance(host.server.role, Leader) else ELECTIONS_REPEAT


def _was_attempted(repetition: str, moment: Moment) -> bool:
    """Return whether such an attempt has been shown often enough since the last action."""
    missing = SHOWN_ELECTIONS if repetition == ELECTIONS_REPEAT else 1
    for record in moment.branch.records_before(moment.count):
        if isinstance(record.event, ActionPerformed):
            break
        is_attempt = repetition != MESSAGES_REPEAT or any(
            matters(sent, moment) for sent in record.flights
        )
        if is_attempt and _repetition(record) == repetition:
            missing -= 1
            if not missing:
                return True
    return False


def _is_progress(record: Record) -> bool:
    """Return whether an event changes more than terms and votes. Another copy of a command is no progress."""
    before, after = record.before, record.after
    if isinstance(before, Client) and isinstance(after, Client):
        return (before.serial, before.answered) != (after.serial, after.answered)
    if not (isinstance(before, Host) and isinstance(after, Host)):
        return False
    old, new = before.server, after.server
    if before.status is not after.status or _results(old) != _results(new):
        return True
    return old.log is not new.log and _commands(old) != _commands(new)


def _results(server: Server) -> tuple[int, ...]:
    return server.leader_id, server.commit_index, server.last_applied


def _commands(server: Server) -> set[object]:
    """Return the uncommitted commands. Their sessions are omitted, because each copy of a registration has its own."""
    entries = server.log.slice(server.commit_index + 1, server.log.last_index)
    return {
        (entry.term, entry.text, entry.command and (entry.command.client, entry.command.serial))
        for entry in entries
    }


# On the whiteboard


def next_move(moment: Moment) -> acts.Action | None:
    """Return the move that Raft would make by itself on a resting whiteboard, or None."""
    return next(due_moves(moment), None)


def due_moves(moment: Moment) -> Iterator[acts.Action]:
    """Yield the moves that lead somewhere, in the order in which a clock would cause them."""
    world = World.aside(moment)
    for flight in held_flights(world):
        is_routine = is_heartbeat(moment, flight) and not is_repeated(flight, moment.branch)
        if matters(flight, moment) or not is_routine:
            yield acts.Release(selector_of(flight))
    for host in world.hosts.values():
        if has_held_write(host) and not acts.FinishWrite(host.id).why_not(world):
            yield acts.FinishWrite(host.id)
    yield from _retries(moment)
    for move in _exchanges(world):
        trial = World.aside(moment)
        play_move(trial, move)
        if _position(trial) != _position(world):
            yield move
    yield from winning_timeouts(moment)
    yield from other_timeouts(moment)
    yield from due_retries(moment)
    yield from heartbeats_to_deadline(moment)[:1]


def _retries(moment: Moment) -> Iterator[acts.Action]:
    """Yield the moves that send a failed request again. They hold it, so that its result is another step."""
    for request in failed_requests(moment.branch, moment.count):
        kind = acts.ReachVoters if isinstance(request.message, OF_CANDIDATE) else acts.Copy
        move = kind(request.source, (request.target,), mishap=Mishap.HOLD_REQUEST)
        trial = World.aside(moment)
        if request.target in ignoring_voters(trial, request.source):
            continue
        play_move(trial, move)
        if sent_retries(trial.branch, moment.count):
            yield move


def _until_rejection(copy: acts.Copy, moment: Moment) -> acts.Copy:
    """Return the first part of a copy, so that each rejection and each lower nextIndex is a step.

    If the other followers are enough for a commit, they come first, because the leader does not wait.
    """
    trial = World.aside(moment)
    play_move(trial, copy)
    rejecting = [
        record.event.flight.source
        for record in trial.branch.records(moment.count, len(trial.branch))
        if isinstance(record.event, Delivered) and record.has(BACK_OFF)
    ]
    if not rejecting:
        return copy
    if accepting := tuple(server for server in copy.receivers if server not in rejecting):
        accepted = attrs.evolve(copy, receivers=accepting)
        if _commits(accepted, moment):
            return accepted
    return attrs.evolve(copy, receivers=(rejecting[0],), mishap=Mishap.HOLD_RESPONSE)


def _exchanges(world: World) -> Iterator[acts.Action]:
    """Yield the requests of all candidates and leaders, beginning with the highest term."""
    servers = [host.server for host in world.hosts.values()]
    for server in sorted(servers, key=lambda server: (-server.current_term, not server.leader_id)):
        if isinstance(role := server.role, Candidate):
            open_voters = (
                {*world.cluster.configuration_of(server).members} - role.granted - role.refused
            )
            open_voters -= ignoring_voters(world, server.id)
            if voters := open_voters.intersection(reachable(world, acts.ReachVoters, server.id)):
                yield acts.ReachVoters(server.id, tuple(sorted(voters)))
        elif followers := reachable(world, acts.Copy, server.id):
            yield whole_copy(world, server.id, followers)


def _commits(copy: acts.Copy, moment: Moment) -> bool:
    trial, leader = World.aside(moment), copy.reach.sender
    before = trial.hosts[leader].server.commit_index
    play_move(trial, copy)
    return trial.hosts[leader].server.commit_index > before


def _position(world: World) -> list[object]:
    servers = [host.server for host in world.hosts.values()]
    answered = (client.answered for client in world.clients.values())
    return [*map(shown_state, servers), *map(_confirmations, servers), *answered]


def _confirmations(server: Server) -> list[object]:
    """Return who has confirmed a leader's waiting reads, and the uncommitted entries of its term."""
    if not isinstance(server.role, Leader):
        return []
    counts = [(Counted.READ, read.round) for read in server.role.tasks.reads]
    entries = server.log.slice(server.commit_index + 1, server.log.last_index)
    own = (entry for entry in entries if entry.term == server.current_term)
    counts += ((Counted.COPIES, entry.index) for entry in own)
    return [known_responses(server, *count) for count in counts]
