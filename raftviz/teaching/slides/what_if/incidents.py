"""The prepared stories of *What if…*, which would take many clicks or exact timing.

A story adds no write or retry that its title does not name. So its clients wait at the server that they have asked.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from raftviz.core.session.leadership import reaches_majority
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform, play_move
from raftviz.core.sim.actions.possible_moves import read_command
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.links.reach import Mishap
from raftviz.raft import messages
from raftviz.raft.log import Command
from raftviz.raft.quorum import is_quorum
from raftviz.raft.sentences import capitalized
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import passenger_of
from raftviz.teaching.slides.what_if.outcome import outcome_of
from raftviz.teaching.slides.what_if.recovery import Recovery


class ImpossibleIncidentError(Exception):
    """An incident cannot happen in a position. The message is a sentence for the class."""


class Incident(NamedTuple):
    """``clause`` completes “What if …?”. ``script`` can return a sentence that begins the outcome."""

    clause: str
    script: Callable[[Recovery], str | None]

    @property
    def title(self) -> str:
        """The text of its button."""
        return str(capitalized(self.clause))

    def play(self, run: Recovery) -> str:
        """Add the scenes to a run, and return the outcome. Raises ImpossibleIncidentError."""
        finding = self.script(run)
        _require(run.texts, "it wouldn't change anything")
        return f"{finding or ''} {outcome_of(run)}".strip()


def _require(condition: object, reason: str) -> None:
    """Raise ImpossibleIncidentError unless a condition holds."""
    if not condition:
        raise ImpossibleIncidentError(f"That can't be shown here because {reason}.")


def _current_leader(run: Recovery) -> int:
    """Return the leader. If there is none, an election comes first."""
    if not run.leader:
        run.await_leader()
    _require(run.leader, "the cluster can't elect a leader")
    return run.leader


def _running_followers(run: Recovery) -> list[int]:
    """Return the running voters that do not lead, beginning with the most up-to-date log."""
    _current_leader(run)
    followers = [server for server in run.running if not run.has_role(server, Leader)]
    _require(followers, "no followers are running")
    return followers


def _crash_leader(run: Recovery, command: Command) -> str:
    """Crash the leader, let the others elect a new one, and say what became of a command."""
    leader, hosts = _current_leader(run), run.world.hosts
    entries = entries_with(command, hosts[leader])
    run.play(f"{run.name(leader)} crashes", acts.Crash(leader))
    rival = run.winner_without(command)
    run.await_leader()
    if not (winner := run.working_leader):
        return ""
    log = hosts[winner].server.log
    run.settle()
    if not entries or entries[0].index < log.snapshot_index:
        return ""  # The log does not show which entry was at this index.
    words = f"{run.name(command.client)}'s {'booking' if passenger_of(command.text) else 'command'}"
    if log.term_at(entries[0].index) != entries[0].term:
        return f"The winner didn't have {words}."
    risk = f", but {run.name(rival)} could have won without it" if rival else ""
    return f"{words} survived{risk}."


def _possible(run: Recovery, *kinds: Callable[[int], acts.Action]) -> list[acts.Action]:
    actions = (kind(server) for kind in kinds for server in run.world.hosts)
    return [action for action in actions if not action.why_not(run.world)]


def _restart_all(run: Recovery) -> None:
    run.play("all the servers crash", *_possible(run, acts.Crash))
    run.play("they restart with only what's on disk", *_possible(run, acts.Restart))
    run.settle()


def _end_faults(run: Recovery) -> None:
    if not acts.Heal().why_not(run.world):
        run.play("the network heals", acts.Heal())
    run.play("the failed servers come back", *_possible(run, acts.Restart, acts.Resume))


def _rivals(run: Recovery) -> list[tuple[int, int]]:
    """Return the pairs of servers that would be candidates in the same term."""
    able = [server for server in run.running if not run.has_role(server, Leader)]
    return [(a, b) for a in able for b in able if a != b and run.term(a) == run.term(b)]


def _two_candidates(run: Recovery) -> str:
    """Let two followers time out at once, and say how their election ends."""
    if not _rivals(run):
        _end_faults(run)
        run.settle()
        run.merge_scenes("First, every server rejoins and learns the current term.")
    pairs = _rivals(run)
    _require(pairs, "no two running followers are in the same term")
    pair = max(pairs, key=lambda pair: run.term(pair[0]))
    voters = [server for server in run.running if server not in pair]
    camps, term = {pair[0]: voters[::2], pair[1]: voters[1::2]}, run.term(pair[0]) + 1
    run.play(f"{run.names(pair)} time out at the same time", *map(run.timeout, pair))
    _ask_camps(run, camps)
    first, second = map(_await_votes(run, pair, term).count, pair)
    if not (first or second):
        run.play("the others are still hearing from a leader, so no election starts")
        return "The timeouts didn't start an election."
    score = f"the vote between {run.name(pair[0])} and {run.name(pair[1])} was {first} to {second}"
    run.play("the others each answer whichever request arrives first")
    is_decided = run.leader in pair and run.term(run.leader) == term
    run.settle()
    if is_decided:
        return f"Only one could win: {score}."
    return f"Neither won: {score}.{' A later election produced a leader.' if run.working_leader else ''}"


def _ask_camps(run: Recovery, camps: dict[int, list[int]]) -> None:
    """Let the vote requests of each candidate reach the voters of its camp first."""
    world = run.world
    if run.is_whiteboard:
        for candidate, camp in camps.items():
            if voters := tuple(voter for voter in camp if voter in run.peers(candidate)):
                play_move(world, acts.ReachVoters(candidate, voters))
        return

    def is_for_other_camp(flight: Flight) -> bool:
        is_request = isinstance(flight.message, messages.RequestVoteRequest)
        return is_request and flight.target not in (*camps, *camps.get(flight.source, world.hosts))

    delayed: set[int] = set()
    while flight := _await_flight(
        run, lambda f: is_for_other_camp(f) and f.id not in delayed, 0.15
    ):
        delayed.add(flight.id)
        perform(world, acts.Delay(selector_of(flight), world.network.quality.latency_us[1]))


def _await_votes(run: Recovery, candidates: tuple[int, int], term: int) -> list[int | None]:
    """Continue until the election of a term is over, and return for whom the servers have voted in it."""
    world = run.world
    votes: dict[int, int | None] = {}

    def is_over() -> bool:
        for server, host in world.hosts.items():
            if run.term(server) == term:  # A later term clears the vote.
                votes[server] = host.server.voted_for
        if run.is_whiteboard or run.leader in candidates or min(map(run.term, candidates)) > term:
            return True
        moving = (f.message for f in world.flights.values() if not isinstance(f, HeldFlight))
        is_saving = any(host.disk.writes for host in world.hosts.values())
        return not (is_saving or any(map(messages.is_about_votes, moving)))

    run.wait(is_over)
    return [*votes.values()]


def _await_flight(
    run: Recovery, is_wanted: Callable[[Flight], bool], timeouts: float = 1
) -> Flight | None:
    def find() -> Flight | None:
        moving = (f for f in run.world.flights.values() if not isinstance(f, HeldFlight))
        return next(filter(is_wanted, moving), None)

    run.wait(find, timeouts)
    return find()


def _intercept(run: Recovery, is_wanted: Callable[[Flight], bool]) -> Flight:
    """Let the leader copy its log, and stop when a wanted message is on its way."""
    if run.is_whiteboard and (followers := run.peers(_current_leader(run))):
        perform(run.world, acts.Copy(run.leader, followers))
    flight = _await_flight(run, is_wanted)
    _require(flight, "the leader can't reach enough followers")
    assert flight is not None
    return flight


def _read_at_old_leader(run: Recovery) -> None:
    """Write at a new leader, and read at the old one. Unless both exist, the leader is cut off first."""
    world = run.world
    leaders = (server for server in run.running if run.has_role(server, Leader))
    old = next((server for server in leaders if not reaches_majority(world, server)), 0)
    if not old:
        _end_faults(run)
        _running_followers(run)
        old = run.leader
        run.play(f"a partition cuts {run.name(old)} off from the others", acts.Partition(((old,),)))
    run.await_leader()
    _require(run.working_leader, "the other servers can't elect a new leader")
    run.write()
    run.settle()
    client = run.send(read_command(world, world.cluster.options.machine), old)
    run.wait(lambda: world.clients[client].operation is None, 1)
    world.finish_move()
    run.play(f"{run.name(client)} sends a read to {run.name(old)}")


def _retry_at_new_leader(run: Recovery) -> str:
    _end_faults(run)
    command = _lose_response(run)
    finding = _crash_leader(run, command)
    if (leader := run.working_leader) and command in run.waiting:
        perform(run.world, acts.Wake(-command.client, leader, waits=True))
        run.await_entry(leader)
        run.play(
            f"{run.name(command.client)} never got a response and retries with {run.name(leader)}"
        )
        run.await_copies(is_routine=True)
    return finding


def _lose_response(run: Recovery) -> Command:
    """Let the leader commit a command, lose the response to its client, and return the command."""
    run.await_leader()
    leader = _current_leader(run)
    host = run.world.hosts[leader]
    server = host.server
    for command in run.waiting:
        if not run.world.flights and any(run.executions(command, host)):
            return command  # Its response is already lost.
    is_pending = server.commit_index < server.log.last_index
    if not (run.waiting and is_pending and server.log.last_term == server.current_term):
        run.write()

    def commands_of(flight: Flight) -> list[Command]:
        is_result = isinstance(flight.message, messages.ClientResponse)
        return [command for command in run.waiting if is_result and command.client == flight.target]

    result = _intercept(run, lambda flight: bool(commands_of(flight)))
    (command,) = commands_of(result)
    text = f"{run.name(leader)} commits the entry, but its response to {run.name(result.target)} gets lost"
    run.play(text, acts.Drop(selector_of(result)))
    return command


def _accept_next_request(run: Recovery) -> bool:
    """Return whether the leader can copy its log to each follower without a rejection or a snapshot."""
    hosts = run.world.hosts
    leader = hosts[run.leader].server
    return all(
        index > leader.log.snapshot_index
        and hosts[follower].server.log.term_at(index - 1) == leader.log.term_at(index - 1)
        for follower, index in leader.as_leader.next_index.items()
    )


def _uncopied_write(run: Recovery) -> Command:
    """Return a waiting command that only the leader stores. If there is none, a client sends one."""

    def uncopied() -> list[Command]:
        return [command for command in run.waiting if run.holders(command) == [run.leader]]

    leader, hosts = run.working_leader, run.world.hosts
    is_whole = leader and len(run.peers(leader)) == len(hosts) - 1
    if not (is_whole and uncopied() and _accept_next_request(run)):
        _end_faults(run)
        if run.texts or run.waiting or not (leader and _accept_next_request(run)):
            run.settle()
        run.merge_scenes("First, all the servers run normally until their logs match.")
        _running_followers(run)
        run.write()
    _require(uncopied(), "no command is waiting to be replicated")
    return uncopied()[0]


def copy_unconfirmed(run: Recovery, command: Command, followers: tuple[int, ...]) -> None:
    """Let a command reach only these followers, without the leader learning of any copy."""
    world, leader = run.world, run.leader

    def unwanted() -> list[Flight]:
        links = {(holder, leader) for holder in run.holders(command)}
        links |= {(leader, other) for other in world.hosts if other not in followers}
        return [f for f in world.flights.values() if (f.source, f.target) in links]

    def lacking() -> tuple[int, ...]:
        return tuple(sorted({*followers}.difference(run.holders(command))))

    if run.is_whiteboard and followers:
        play_move(world, acts.Copy(leader, followers, mishap=Mishap.LOSE_RESPONSE))
    # With a changed rule, a follower may never store the command.
    end_us = world.time_us + 2 * world.current_settings.election_timeout_us[1]
    while world.time_us < end_us:
        for flight in unwanted():
            perform(world, acts.Drop(selector_of(flight)))
        run.wait(lambda: unwanted() or not lacking(), 1)
        if not (unwanted() and run.leader == leader):
            break
    _require(not lacking(), "the leader can't reach enough followers")
    copied = f"the entry reaches {run.names(followers)}, but no response comes back"
    run.play(copied if followers else "the entry doesn't reach any followers")


def _crash_with_copies(run: Recovery, *, most: int | None) -> str:
    """Crash the leader when a command has reached ``most`` followers, or else a majority."""
    command = _uncopied_write(run)
    leader, members = run.leader, run.members(run.leader)
    followers: tuple[int, ...] = ()
    for voter in filter(members.has_vote, run.peers(leader)):
        if not is_quorum((leader, *followers), members):
            followers += (voter,)
    copy_unconfirmed(run, command, followers[:most])
    return _crash_leader(run, command)


def _late_entries(run: Recovery) -> str:
    run.await_leader()
    _current_leader(run)
    run.write()
    followers = run.peers(run.leader)
    late = _intercept(run, lambda f: f.target in followers and bool(messages.entries_of(f.message)))
    return _deliver_late(run, late, "AppendEntries")


def _late_snapshot(run: Recovery) -> str:
    """Delay a snapshot. If no follower needs one, a follower first misses an entry."""
    _end_faults(run)
    run.await_leader()
    leader, hosts = _current_leader(run), run.world.hosts
    follower = _running_followers(run)[-1]
    if hosts[follower].server.log.last_index >= hosts[leader].server.log.snapshot_index:
        run.play(f"{run.name(follower)} crashes", acts.Crash(follower))
        run.write()
        run.settle()
        compact = acts.Compact(_current_leader(run))
        _require(
            not compact.why_not(run.world), "the leader has no new entries to put in a snapshot"
        )
        run.play(f"{run.name(run.leader)} takes a snapshot", compact)
        run.play(f"{run.name(follower)} restarts", acts.Restart(follower))
        run.merge_scenes(
            f"First, {run.name(follower)} misses an entry, and the leader takes a snapshot."
        )
    late = _intercept(run, lambda f: isinstance(f.message, messages.InstallSnapshotRequest))
    return _deliver_late(run, late, "InstallSnapshot")


def _deliver_late(run: Recovery, late: Flight, kind: str) -> str:
    """Hold a request of the leader until its receiver has a newer entry."""
    follower, hosts = run.name(late.target), run.world.hosts
    run.play(f"the {kind} request to {follower} is delayed", acts.Hold(selector_of(late)))
    run.write()
    run.settle()
    log = hosts[late.target].server.log
    run.play(f"now the old request reaches {follower}", acts.Deliver(selector_of(late)))
    verb = "didn't change" if hosts[late.target].server.log == log else "changed"
    return f"The late request {verb} {follower}'s log."


INCIDENTS = (
    Incident("two candidates start at the same time", _two_candidates),
    Incident("all the servers crash and restart", _restart_all),
    Incident(
        "the leader crashes after a write reaches one follower", partial(_crash_with_copies, most=1)
    ),
    Incident(
        "the leader crashes after a write reaches a majority",
        partial(_crash_with_copies, most=None),
    ),
    Incident("a client retries a write with a new leader", _retry_at_new_leader),
    Incident("the old leader misses a write and then gets a read", _read_at_old_leader),
    Incident("a copy of one write arrives after the next write", _late_entries),
    Incident("a snapshot of one write arrives after the next write", _late_snapshot),
)
