"""The offers that let clients write, read and ask again."""

from collections.abc import Callable, Iterator
from functools import partial

import attrs

from raftviz.core.offers.offer import Offer, group_of, offer_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import next_command, read_command
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.clients.client import generate_command
from raftviz.core.sim.history import Moment
from raftviz.core.sim.members import members_at
from raftviz.raft.addresses import LOAD_CLIENTS
from raftviz.raft.server import Leader, Server

NO_RUNNING_SERVER = "no servers are running"


def leader_write_offer(moment: Moment, command: str) -> Offer:
    """Return the write of a client that asks the leader, and waits there."""
    names = "request", "Write", "Write to"
    return _at_leader(moment, names, lambda server: acts.Request(command, server, waits=True))


def _at_leader(
    moment: Moment, names: tuple[str, str, str], action_at: Callable[[int], acts.Action]
) -> Offer:
    """Return the offer of an action at the leader, or a group if several servers lead.

    ``names`` are the id, the label, and the words of the title before the server.
    """
    id_, label, words = names
    servers = _servers_to_ask(moment)
    if not servers:
        return offer_of(moment, (id_, label, label), action_at(1), NO_RUNNING_SERVER)
    offers = []
    for server in servers:
        title = f"{words} {moment.naming.name(server.id)}"
        if isinstance(server.role, Leader):
            title += f" (leader of term {server.current_term})"
        offers.append(offer_of(moment, (id_, label, title), action_at(server.id)))
    if len(offers) == 1:
        return offers[0]
    # With the id of the command, a menu would show this command in the place of each choice.
    return group_of(id_, label, lambda: (attrs.evolve(offer, id="ask-at") for offer in offers))


def _servers_to_ask(moment: Moment) -> list[Server]:
    """Return the running leaders, the newest first.

    Without a leader, return one running server: if possible, a member that names no former leader.
    """
    running = [host.server for host in moment.state.hosts.values() if host.is_up]
    if leaders := [server for server in running if isinstance(server.role, Leader)]:
        return sorted(leaders, key=lambda server: -server.current_term)
    members = members_at(moment).configuration.members
    running.sort(key=lambda server: (server.id not in members, bool(server.leader_id)))
    return running[:1]


def write_offer(moment: Moment, server: int) -> Offer:
    """Return the write of a new command. Finding this command reads all logs, so that happens last."""
    names = "request-to", "Write", f"Write to {moment.naming.name(server)}"
    machine = moment.history.settings.options.machine
    target = _receiver(moment, server)
    # A slide continues its example. The tasks of a lesson can rely on the key x.
    bookings, keeps_key = moment.staging.bookings, moment.staging.is_slide
    command = partial(next_command, moment.state, machine, bookings, keeps_key=keeps_key)
    return attrs.evolve(
        _request(moment, names, server, generate_command(machine, "x", 1, -1)),
        find_action=lambda: acts.Request(command(), target),
    )


def read_offer(moment: Moment, server: int) -> Offer:
    """Return the read at a server."""
    names = "read-from", "Read", f"Read from {moment.naming.name(server)}"
    command = read_command(moment.state, moment.history.settings.options.machine)
    return _request(
        moment,
        names,
        server,
        command,
        "" if has_reads(moment) else "this state machine doesn't support reads",
    )


def has_reads(moment: Moment) -> bool:
    """Return whether the state machine has a command that only reads. A lock has none."""
    options = moment.history.settings.options
    return options.blank.is_read(read_command(moment.state, options.machine))


def _receiver(moment: Moment, server: int) -> int | None:
    return None if moment.history.is_live else server


def _request(
    moment: Moment, names: tuple[str, str, str], server: int, command: str, obstacle: str = ""
) -> Offer:
    hosts, secrecy = moment.state.hosts, moment.secrecy
    host = hosts[server]
    if moment.history.is_live and host is not leader_of(hosts):
        obstacle = "in a real cluster, clients find the leader on their own"
    # Such a lesson could not explain why a follower rejects the request.
    needs_leader = secrecy.precedes_raft and secrecy.shows("other_servers")
    has_button = host.is_up and (isinstance(host.server.role, Leader) or not needs_leader)
    return offer_of(
        moment,
        names,
        acts.Request(command, _receiver(moment, server)),
        obstacle,
        has_button=has_button,
    )


def client_offers(moment: Moment, client: int) -> Iterator[Offer]:
    """Yield what the client with this address can do."""
    if client in LOAD_CLIENTS:
        return
    yield ask_again_offer(moment, client)
    known = moment.state.clients.get(client)
    # “Send now” would let a waiting client search for the leader from then on.
    waits = moment.is_free_play and known and known.operation and known.operation.waits
    names = "wake", "Send now", f"Send {moment.naming.name(client)}'s command now"
    has_button = not (moment.network.is_whiteboard or waits)
    yield offer_of(moment, names, acts.Wake(-client), has_button=has_button)
    if moment.is_free_play:
        choices = partial(repetitions, moment, client)
        yield group_of("ask-server", "Retry with", choices, has_button=False)


def ask_again_offer(moment: Moment, client: int) -> Offer:
    """Return the repetition of a request. In free play it goes to the leader, and elsewhere the user chooses."""
    if not moment.is_free_play:
        return group_of("ask-again", "Retry", partial(repetitions, moment, client))
    names = "ask-again", "Retry", f"Have {moment.naming.name(client)} retry with"
    return _at_leader(moment, names, partial(acts.Wake, -client))


def repetitions(moment: Moment, client: int) -> Iterator[Offer]:
    """Yield the repetition of a client's request at each visible server."""
    for server in moment.servers if moment.secrecy.shows("other_servers") else (1,):
        yield repetition(moment, client, server).for_server(server)


def repetition(moment: Moment, client: int, server: int) -> Offer:
    """Return the offer to let a waiting client ask a server again."""
    host, secrecy, name = moment.state.hosts[server], moment.secrecy, moment.naming.name
    shows_role = secrecy.shows("roles") and server not in secrecy.unmarked_servers
    label = title = f"{name(client)} retries with {name(server)}"
    if not host.is_up:
        title += f" ({host.status_word})"
    elif shows_role and host.server.leader_id == server:
        title += " (leader)"
    return offer_of(moment, ("ask-at", label, title), acts.Wake(-client, server))
