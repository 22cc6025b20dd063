"""The one list of what can be done to a thing at a moment.

Cards, *Selection*, menus, slides, screen readers and the search only lay this list out. It also has the offers
that are not possible now, so that each offer keeps its position, which is its digit on a slide. Opposites,
such as *Crash* and *Restart*, share a position.
"""

from collections.abc import Iterator
from functools import partial

from raftviz.core.offers import clients, members, moves, network
from raftviz.core.offers.mishaps import LOSE_OR_HOLD, failing_moves, mishap_offers
from raftviz.core.offers.offer import Offer, group_of, offer_of, possible
from raftviz.core.offers.sites import place_offers, server_moves, site_crashes, site_offers
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedEntry,
    PickedLink,
    PickedMachine,
    PickedMessage,
    PickedServer,
    PickedSite,
    has_servers_of,
)
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, PAUSED
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.raft.server import Leader

_WORDS: dict[type[acts.ServerAction], tuple[str, str, str]] = {
    acts.Crash: ("crash", "Crash", "Crash {}"),
    acts.Restart: ("restart", "Restart", "Restart {}"),
    acts.Timeout: ("timeout", "Time out", "Make {} time out now"),
    acts.Pause: ("pause-server", "Pause", "Pause {}"),
    acts.Resume: ("resume-server", "Resume", "Resume {}"),
    acts.Compact: ("compact", "Snapshot", "Take a snapshot on {}"),
    acts.Wipe: ("wipe", "Wipe", "Wipe {}'s disk"),
    acts.Damage: ("damage", "Damage", "Damage {}'s disk"),
    acts.Tear: ("tear", "Crash during a write", "Crash {} during a write"),
    acts.FillDisk: ("fill-disk", "Fill", "Fill {}'s disk"),
    acts.FreeDisk: ("fill-disk", "Free", "Free up space on {}'s disk"),
    acts.FailWrite: ("fail-write", "Fail a write", "Make {}'s next write fail"),
    acts.FailApply: ("fail-apply", "Fail a command", "Make {}'s next command fail"),
    acts.Backup: ("backup", "Back up", "Back up {}'s disk"),
    acts.RestoreBackup: ("restore-backup", "Restore", "Restore {}'s backup"),
    acts.FinishWrite: ("finish-write", "Finish the write", "Finish {}'s write"),
    acts.SendBatch: ("send-batch", "Send the batch", "Send {}'s batch"),
    acts.FinishApply: ("finish-apply", "Apply now", "Have {} apply now"),
}
"""The id, the label and the title of each action that needs only a server."""

_RECEIVE, _MISHAPS = ("receive", "Receive"), ("mishaps", LOSE_OR_HOLD)


def offers_for(moment: Moment, picked: Picked | None) -> Iterator[Offer]:
    """Yield what can be done to a thing, or for None to the whole cluster."""
    state = moment.state
    if not has_servers_of(picked, state.hosts):
        return
    match picked:
        case None:
            yield from (find_offer(moment) for find_offer in CLUSTER_OFFERS.values())
        case PickedServer(id=server):
            yield from _server_offers(moment, server)
        case PickedMachine(server=server):
            yield clients.read_offer(moment, server)
            yield server_offer(moment, acts.Compact, server, has_button=False)
            yield server_offer(moment, acts.FailApply, server, has_button=False)
        case PickedClient(id=client):
            yield from clients.client_offers(moment, client)
            yield _messages(moment, client)
        case PickedMessage(flight_id=flight) if flight in state.flights:
            yield from network.message_offers(moment, state.flights[flight])
        case PickedLink(source=source, target=target) if min(source, target) > 0:
            yield from network.link_offers(moment, source, target)
        case PickedSite(name=site) if site in state.network.sites.names:
            yield from site_offers(moment, site)
        case PickedEntry() if state.network.is_whiteboard:
            yield from moves.entry_offers(moment, picked)


def server_offer(
    moment: Moment, kind: type[acts.ServerAction], server: int, *, has_button: bool = True
) -> Offer:
    """Return the offer of an action that needs only a server."""
    id_, label, title = _WORDS[kind]
    names = id_, label, title.format(moment.naming.name(server))
    return offer_of(moment, names, kind(server), has_button=has_button)


def _leader_crash(moment: Moment) -> Offer:
    names = "crash-leader", "Crash leader", "Crash the leader"
    return offer_of(moment, names, acts.Crash("leader"))


CLUSTER_OFFERS = {
    "crash-leader": _leader_crash,
    "heal": network.heal_offer,
    "add-server": members.growth_offer,
    "crash-a-site": site_crashes,
    "move-a-server": server_moves,
}
"""The function that returns each offer for the whole cluster, by its id."""


def _server_offers(moment: Moment, server: int) -> Iterator[Offer]:
    host, secrecy = moment.state.hosts[server], moment.secrecy
    knows_terms = not secrecy.precedes_terms
    yield server_offer(moment, acts.Restart if host.status is CRASHED else acts.Crash, server)
    yield timer_offer(moment, server)
    yield clients.write_offer(moment, server)
    yield clients.read_offer(moment, server)
    yield network.side_offers(moment, server)[0]
    yield server_offer(moment, acts.Compact, server, has_button=knows_terms)
    yield members.membership_offers(moment, server)[0]
    yield from _exchange_offers(moment, server)
    yield server_offer(moment, acts.Pause, server, has_button=not secrecy.precedes_raft)
    yield group_of(
        "network", "Network", partial(network.network_offers, moment, server), has_button=False
    )
    yield group_of(
        "members", "Members", partial(members.member_offers, moment, server), has_button=False
    )
    yield group_of("disk", "Disk", partial(_disk_offers, moment, server), has_button=False)
    yield _messages(moment, server)
    # These are possible only for a while. At the end, they move no other offer.
    yield server_offer(
        moment, acts.FinishWrite, server, has_button=knows_terms and secrecy.shows_saving
    )
    yield server_offer(moment, acts.SendBatch, server, has_button=knows_terms)
    yield server_offer(moment, acts.FinishApply, server, has_button=knows_terms)
    transfers = partial(members.transfer_offers, moment, server)
    yield group_of("transfer-to", "Transfer leadership", transfers, has_button=False)
    if site := moment.network.sites.site_of(server):
        yield from site_offers(moment, site)
        yield from place_offers(moment, server)


def _exchange_offers(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield the groups of moves. They keep their positions with the clock, so that later offers do, too."""
    is_leader = isinstance(moment.state.hosts[server].server.role, Leader)
    send = "send", "Copy to" if is_leader else "Ask to vote"
    if moment.network.is_whiteboard:
        yield group_of(*send, partial(moves.sent_moves, moment, server))
        yield group_of(*_RECEIVE, partial(moves.received_moves, moment, server))
        yield _mishaps(moment, server)
    else:
        for id_, title in (send, _RECEIVE, _MISHAPS):
            yield Offer(
                id_,
                f"{title}…",
                title,
                "moves are only available on the whiteboard",
                has_button=False,
            )


def timer_offer(moment: Moment, server: int) -> Offer:
    """Return what a server does when its timer expires. A paused server must resume first."""
    state, secrecy = moment.state, moment.secrecy
    host, has_roles = state.hosts[server], secrecy.shows("roles")
    is_leader = isinstance(host.server.role, Leader)
    if host.status is PAUSED:
        return server_offer(moment, acts.Resume, server)
    if state.network.is_whiteboard and is_leader:
        if host.server.as_leader.tasks.transfer:  # Only the timer cancels a transfer.
            return server_offer(moment, acts.Timeout, server)
        return moves.all_copies_offer(moment, server)
    if state.network.is_whiteboard:
        return moves.move_offer(moment, "timeout", "Time out", acts.Elect(server))
    if is_leader and has_roles:
        names = "timeout", "Heartbeat", f"Have {moment.naming.name(server)} send heartbeats"
        return offer_of(
            moment, names, acts.Timeout(server), has_button=secrecy.shows_heartbeat_button
        )
    configuration = moment.history.cluster.configuration_of(host.server)
    may_start = configuration.has_vote(server) or (
        known_cluster(moment, server).rules.may_start_election(host.server, configuration)
    )
    return server_offer(moment, acts.Timeout, server, has_button=has_roles and may_start)


def _messages(moment: Moment, address: int) -> Offer:
    return group_of(
        "messages", "Messages", partial(network.messages_of, moment, address), has_button=False
    )


def _mishaps(moment: Moment, server: int) -> Offer:
    """Return the group of all mishaps. Each move needs a trial, so they are found when the group opens."""
    offers = (
        timer_offer(moment, server),
        *moves.sent_moves(moment, server),
        *moves.received_moves(moment, server),
    )
    actions = [offer.action for offer in possible(offers)]
    can_fail = any(any(failing_moves(action, moment)) for action in actions)
    obstacle = "" if can_fail else "this server can't send or receive a request right now"
    id_, title = _MISHAPS
    return Offer(id_, f"{title}…", title, obstacle, None, partial(mishap_offers, moment, actions))


def _crash_and_wipe(moment: Moment, server: int) -> Offer:
    """Return the way to wipe the disk of a running server, which must crash first."""
    crash, wipe = server_offer(moment, acts.Crash, server), acts.Wipe(server)
    title = f"Crash {moment.naming.name(server)} and wipe its disk"
    obstacle = crash.obstacle or moment.permissions.obstacle(*wipe.needed_permissions)
    return Offer(
        "crash-and-wipe", "Crash and wipe", title, obstacle, lambda: wipe, after=(crash.action,)
    )


def _disk_offers(moment: Moment, server: int) -> Iterator[Offer]:
    filling = acts.FreeDisk if moment.state.hosts[server].disk.full else acts.FillDisk
    if moment.state.hosts[server].status is not CRASHED:
        yield _crash_and_wipe(moment, server)
    for kind in (
        acts.Wipe,
        acts.Damage,
        acts.Tear,
        filling,
        acts.FailWrite,
        acts.FailApply,
        acts.Backup,
        acts.RestoreBackup,
    ):
        yield server_offer(moment, kind, server)
