"""The moves that are possible in a position of the whiteboard, for the window and for searches."""

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain, count
from string import ascii_uppercase

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionContext
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.clients.client import generate_command
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.core.sim.world import World
from raftviz.raft.server import Leader

_FIRST_PASSENGERS = ("Ann", "Bob", "Dan")


def possible_moves(context: ActionContext, machine: str) -> Iterator[acts.Action]:
    """Yield the smallest moves, without mishaps. A move with several receivers is a series of these."""
    return (move for move in _all_moves(context, machine) if not move.why_not(context))


def _all_moves(context: ActionContext, machine: str) -> Iterator[acts.Action]:
    for server, host in context.hosts.items():
        yield from (acts.Elect(server), acts.Crash(server), acts.Restart(server))
        if host.server.leader_id == server:
            yield acts.Request(next_command(context, machine), server)
        if has_held_write(host):
            yield acts.FinishWrite(server)
        for receiver in reachable(context, acts.ReachVoters, server):
            yield acts.ReachVoters(server, (receiver,))
        for receiver in reachable(context, acts.Copy, server):
            yield whole_copy(context, server, (receiver,))
            for index in missing_indexes(context, server, receiver)[:-1]:
                yield acts.Copy(server, (receiver,), index)
    for flight in held_flights(context):
        yield from (acts.Release(selector_of(flight)), acts.Drop(selector_of(flight)))
    for server, host in context.hosts.items():
        if host.server.leader_id == server:
            yield from (acts.Wake(-it.id, server) for it in context.clients.values() if not it.load)


def election_attempts(world: World, candidate: int) -> Iterator[None]:
    """Yield before each election that the caller should play to make a server the leader.

    If the server's term is too low, it loses the first election. The refusals tell it the term for a second one.
    """
    for _ in range(2):
        host = world.hosts[candidate]
        if not (host.is_up and isinstance(host.server.role, Leader)):
            yield


def whole_copy(context: ActionContext, leader: int, receivers: tuple[int, ...]) -> acts.Copy:
    """Return the move that copies the log of a leader, and stops before its next configuration.

    During a change of the members, the responses let the leader append the next configuration. A copy
    without a limit would deliver that entry too, and so run through the whole change.
    """
    log = context.hosts[leader].server.log
    members = log.configuration
    is_changing = members and (
        members.outgoing or members.joining or members.learners != members.permanent
    )
    return acts.Copy(leader, receivers, log.last_index if is_changing else None)


def reachable(
    context: ActionContext, kind: type[acts.ReachVoters | acts.Copy], sender: int
) -> tuple[int, ...]:
    """Return the servers that can be receivers of such a move."""
    return tuple(server for server in context.hosts if not kind(sender, (server,)).why_not(context))


def connected_members(world: World, server: int) -> tuple[int, ...]:
    """Return the other running members with which a server can exchange messages."""
    hosts, is_cut = world.hosts, world.network.is_cut
    members = world.cluster.configuration_of(hosts[server].server).members
    running = (other for other in members if other != server and hosts[other].is_up)
    return tuple(other for other in running if not (is_cut(server, other) or is_cut(other, server)))


def missing_indexes(context: ActionContext, leader: int, follower: int) -> range:
    """Return the indexes at which a follower lacks the entry of a leader."""
    log, other = (context.hosts[server].server.log for server in (leader, follower))
    same = max(log.last_common_index(other), log.snapshot_index, other.snapshot_index)
    return range(same + 1, log.last_index + 1)


def next_request(world: World, leader: int) -> acts.Action:
    """Return a request with a new command for a story. A new passenger gets a new client."""
    request = acts.Request(next_command(world, world.cluster.options.machine), leader)
    return with_own_client(request, world, is_aside=True)


def next_command(
    context: ActionContext, machine: str, preferred: Iterable[str] = (), *, keeps_key: bool = False
) -> str:
    """Return a command that no log has yet. For a map, it writes x, or the last written key if ``keeps_key`` is true.

    If the last written key is a word, such as “gate”, it is always reused, because x would not fit the scenario.
    """
    sent = sum(client.serial for client in context.clients.values())
    if machine not in ("map", "seats"):
        return generate_command(machine, "x", sent + 1, -1)
    logs = (host.server.log for host in context.hosts.values())
    used = {entry.text for log in logs for entry in log}
    used |= {
        client.operation.command.text for client in context.clients.values() if client.operation
    }
    last_key = _last_key(context) if machine == "map" else "x"
    key = last_key if keeps_key or len(last_key) > 1 else "x"
    numbered = partial(lettered_command, key=key) if machine == "map" else booking
    commands = chain(preferred, map(numbered, count(sent)))
    return next(command for command in commands if command not in used)


def read_command(context: ActionContext, machine: str) -> str:
    """Return a read. In a map, it reads the key that was written last."""
    return f"get {_last_key(context)}" if machine == "map" else "get"


def _last_key(context: ActionContext) -> str:
    """Return the key that was assigned last in the most up-to-date log with an assignment.

    If no log has one, return the last key in the most up-to-date server's state machine, or else “x”.
    """
    servers = sorted(
        (host.server for host in context.hosts.values()),
        key=lambda server: (-server.log.last_term, -server.log.last_index),
    )
    logs = (server.log for server in servers)
    texts = (log[at].text for log in logs for at in range(log.last_index, log.snapshot_index, -1))
    keys = (text.partition("=")[0] for text in texts if "=" in text and " " not in text)
    return next(keys, "") or ["x", *servers[0].replica.machine.values][-1]


def booking(number: int) -> str:
    """Return “book Ann” for 0, “book Bob” for 1, and then the commands of other passengers."""
    if number < len(_FIRST_PASSENGERS):
        return f"book {_FIRST_PASSENGERS[number]}"
    return generate_command("seats", "", number - len(_FIRST_PASSENGERS) + 1, -1)


def lettered_command(number: int, key: str = "x") -> str:
    """Return “x=A” for 0. The value is a letter, because a number would look like a term."""
    return f"{key}={_letters(number)}"


def _letters(number: int) -> str:
    """Return A for 0, B for 1, and AA after Z."""
    higher, last = divmod(number, len(ascii_uppercase))
    return (_letters(higher - 1) if higher else "") + ascii_uppercase[last]
