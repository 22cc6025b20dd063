"""The offers that change the members or the leader of a cluster."""

from collections.abc import Iterator

import attrs

from raftviz.core.offers.offer import Offer, offer_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.cluster import asked_leader
from raftviz.core.sim.history import Moment
from raftviz.core.sim.members import members_at, members_of, wanted_voters_at
from raftviz.raft.server import Leader


def membership_offers(moment: Moment, server: int) -> tuple[Offer, Offer]:
    """Return *Remove* and *Add*. For a server without a vote, *Add* comes first."""
    name, members = moment.naming.name(server), members_at(moment).configuration
    voters, has_button = wanted_voters_at(moment), not moment.secrecy.precedes_terms
    through = acting_leader_words(moment)
    names = "add-member", "Add", f"Add {name} to the cluster{through}"
    obstacle = f"{name} is already a voter" if server in voters else ""
    adding = offer_of(
        moment, names, acts.ChangeMembers((*voters, server)), obstacle, has_button=has_button
    )
    removal: acts.Action = acts.ChangeMembers(
        tuple(voter for voter in members.voters if voter != server)
    )
    if server in members.permanent and server not in members.promoted:
        removal = acts.SetLearners(tuple(other for other in members.permanent if other != server))
    obstacle = "" if server in members.members else f"{name} isn't a member"
    if members.voters == (server,):
        obstacle = f"{name} is the only voter"
    names = "remove-member", "Remove", f"Remove {name} from the cluster{through}"
    removing = offer_of(moment, names, removal, obstacle, has_button=has_button)
    return (removing, adding) if server in voters else (adding, removing)


def acting_leader_words(moment: Moment) -> str:
    """If several servers lead, return words such as “ through S2” for the one that changes the members."""
    hosts = moment.state.hosts.values()
    leaders = sum(host.is_up and isinstance(host.server.role, Leader) for host in hosts)
    if leaders < 2 or not moment.secrecy.shows("roles"):
        return ""
    return f" via {moment.naming.name(asked_leader(moment.state, None).id)}"


def leaders_changes(moment: Moment, leader: int) -> Iterator[Offer]:
    """Yield each change of one voter, starting from the members that this leader knows."""
    name, initial = moment.naming.name, moment.history.cluster.configuration
    voters = {*members_of([moment.state.hosts[leader]], initial).configuration.voters}
    for server in moment.servers:
        verb = "remove" if server in voters else "add"
        names = f"{verb}-member", verb.capitalize(), f"Have {name(leader)} {verb} {name(server)}"
        if changed := tuple(sorted(voters ^ {server})):
            yield offer_of(moment, names, acts.ChangeMembers(changed, leader))


def member_offers(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield the other changes of the members."""
    name, members = moment.naming.name(server), members_at(moment).configuration
    obstacle = "" if members.has_vote(server) else f"{name} isn't a voter"
    yield offer_of(
        moment,
        ("transfer", "Make leader", f"Make {name} the leader"),
        acts.TransferLeadership(server),
        obstacle,
    )
    yield growth_offer(moment)
    obstacle = f"{name} is already a member" if server in members.members else ""
    names = "learner", "Add as a learner", f"Add {name} as a learner"
    yield offer_of(moment, names, acts.SetLearners((*members.permanent, server)), obstacle)
    yield membership_offers(moment, server)[1]


def transfer_offers(moment: Moment, leader: int) -> Iterator[Offer]:
    """Yield a leader's transfer to each other voter. If roles are hidden, this would reveal the leader."""
    host, name = moment.state.hosts[leader], moment.naming.name
    if host.is_up and isinstance(host.server.role, Leader) and moment.secrecy.shows("roles"):
        for voter in members_at(moment).configuration.voters:
            names = "transfer-to-server", name(voter), f"Transfer leadership to {name(voter)}"
            yield offer_of(moment, names, acts.TransferLeadership(voter, leader)).for_server(voter)


def growth_offer(moment: Moment) -> Offer:
    """Return the offer to add a spare server, or else a new one."""
    spare, members = _spare_server(moment), members_at(moment).configuration
    server, obstacle = spare or len(moment.servers) + 1, ""
    if members.joining:
        obstacle = f"the leader has to copy its log to {moment.naming.names(members.joining)} first"
    elif members.outgoing:
        obstacle = "another membership change is in progress"
    elif not spare and moment.staging.is_lesson and server > moment.history.planned_servers:
        obstacle = "this lesson doesn't have a spare server"
    elif not spare:
        obstacle = moment.permissions.obstacle(
            acts.CreateServer.word
        ) or acts.CreateServer().why_not(moment.state)
    change = acts.ChangeMembers((*wanted_voters_at(moment), server))
    offer = offer_of(moment, ("add-server", "Add a server", "Add a server"), change, obstacle)
    return offer if offer.obstacle else attrs.evolve(offer, after=creation(moment, server))


def _spare_server(moment: Moment) -> int | None:
    """Return a running server that is not a member, or None."""
    hosts, members = moment.state.hosts, members_at(moment).configuration.members
    return next((server for server in hosts if server not in members and hosts[server].is_up), None)


def creation(moment: Moment, last: int) -> tuple[acts.Action, ...]:
    """Return the actions that start the servers up to ``last``. During a partition, they join the leader's side."""
    new, leader = {*range(len(moment.servers) + 1, last + 1)}, asked_leader(moment.state, None).id
    groups = (group | new if leader in group else group for group in moment.network.groups)
    sides = tuple(tuple(sorted(group)) for group in groups)
    starts: list[acts.Action] = []
    sites = moment.network.sites
    for server in sorted(new):
        starts.append(acts.CreateServer())
        home = sites.site_of(server)
        if moment.network.are_apart(home, sites.site_of(leader)):
            home = sites.site_of(leader)
            starts.append(acts.PlaceServer(server, home))
        sites = sites.with_server_in(server, home)
    return (*starts, acts.Partition(sides)) if sides and new else tuple(starts)
