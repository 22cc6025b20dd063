"""Find the requests that clients repeat when Raft goes on (§8), and name the clients that wait instead.

With the clock, a client's timer causes the repetition. On the whiteboard it is a move, which leaves out the
client's search for the leader.
"""

from collections.abc import Collection, Iterator

from raftviz.core.session.due_timeouts import OWN_MOVES, leader_terms
from raftviz.core.session.leadership import working_leader
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.world import World
from raftviz.system.word_lists import listed


def due_retries(moment: Moment) -> Iterator[acts.Wake]:
    """On the whiteboard, yield the moves in which clients without a result ask again.

    If no leader can commit, a client tries the next running server once, and then each leader.
    """
    world = World.aside(moment)
    leader = working_leader(world)
    for client in world.clients.values():
        if client.operation and client.retries and not client.load:
            tried = {*_latest_retries(moment, -client.id)}
            if leader:
                if (leader, world.hosts[leader].server.current_term) not in tried:
                    yield acts.Wake(-client.id, leader)
            elif not tried and (server := _next_running(world, client.operation.asked)):
                yield acts.Wake(-client.id, server)
            for at, term in leader_terms(world).items():
                if (at, term) not in tried:
                    yield acts.Wake(-client.id, at)


def _next_running(world: World, asked: int) -> int:
    running = (server for server, host in world.hosts.items() if host.is_up)
    return min(running, key=lambda server: (server <= asked, server), default=0)


def _latest_retries(moment: Moment, client: int) -> Iterator[tuple[int, int]]:
    """Yield the servers that a client has asked again since the last disturbance.

    Each comes with the term that it led then, or 0.
    """
    branch = moment.branch
    for number in branch.act_numbers(0, moment.count):
        event = branch[number].event
        assert isinstance(event, ActionPerformed)
        if _disturbs(act := event.act):
            return
        if isinstance(act, acts.Wake) and act.client == client and isinstance(act.target, int):
            server = moment.history.host_at(branch, act.target, number).server
            yield server.id, server.current_term if server.leader_id == server.id else 0


def _disturbs(act: acts.Action) -> bool:
    """Return whether an action is more than what the timers and a working network would cause."""
    if isinstance(act, acts.ExchangeMove):
        return act.reach.mishap in (Mishap.LOSE_REQUEST, Mishap.LOSE_RESPONSE, Mishap.LOSE_RESULT)
    return not isinstance(act, OWN_MOVES)


def keeps_asking(moment: Moment) -> bool:
    """Return whether a client would repeat its request if the clock ran."""
    return any(client.retries for client in moment.state.clients.values())


def waiting_sentence(moment: Moment, omitted: Collection[int]) -> str:
    """Name the clients that were made to wait at their servers, or return an empty text."""
    names = [
        moment.naming.name(address)
        for address, client in sorted(moment.state.clients.items(), reverse=True)
        if client.operation and client.operation.waits and address not in omitted
    ]
    if not names:
        return ""
    return f"{listed(names)} will keep waiting until you choose “Retry”."
