"""The one model of the stage: what the window, pictures and pages show at a moment.

``stage_state`` calculates the whole state from the moment, so the result never depends on the way to this
moment. A page needs the state after every event, and keeps the parts whose inputs an event has not changed.

If you give the stage a new input, compare it in ``_keeps_backdrop``, or pages will reuse outdated drawings.
A view must calculate its whole content after each event, or use a cache whose key has all inputs.
``tests/ui/shell/test_way_to_a_moment.py`` checks this.
"""

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Literal

import attrs
from msgspec.structs import replace

from raftviz.core.explain.event_words.bug_text import WRONG_RULE, badge_words, lesson_badge
from raftviz.core.explain.event_words.setting_text import badges_at
from raftviz.core.explain.findings.election import ShownElection, shown_election
from raftviz.core.explain.findings.receipts import rival_receipts, with_torn_tickets
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.explain.harms.harm import NO_HARM, Harm
from raftviz.core.properties.lost_tickets import lost_bookings
from raftviz.core.properties.properties import Violation
from raftviz.core.session.moves import last_move
from raftviz.core.sim.details import Details
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.core.sim.links.partition import Groups, groups_of, partition_sides
from raftviz.core.sim.members import cluster_at
from raftviz.core.sim.moment_counts import has_own_rule, known_variants
from raftviz.core.sim.quorum_counts import Counted
from raftviz.core.sim.secrecy.viewpoint import as_seen
from raftviz.core.sim.staging import ONLY_WATCHING
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.ui.stage.model.clients import ClientState, client_states
from raftviz.ui.stage.model.kept_details import DetailId, KeptDetails
from raftviz.ui.stage.model.ring_order import Order, ring_at
from raftviz.ui.stage.model.servers import (
    ServerState,
    Surroundings,
    exclusions_at,
    seen_state,
    server_state,
)
from raftviz.ui.stage.model.sides import SideState, side_states
from raftviz.ui.stage.model.sites import SiteMap, site_map
from raftviz.ui.stage.model.tallies import Tally, tallies_at

_OF_ELECTIONS = "roles", "terms", "votes"
"""If an author hides all these details, elections are not taught yet, and their messages are hidden, too."""

_VOTE_MESSAGES = RequestVoteRequest, RequestVoteResponse


@attrs.frozen
class StageBackdrop:
    """The parts of the stage that change only with the network, a lesson's secrets, or a violation.

    ``bug_words`` are the texts for the badge of the enabled bugs, the longest first. ``groups`` are the sides
    of the partition, and ``ring_groups`` are those between which the ring is torn. A partition that ``is_planned``
    blocks no message yet.
    """

    network: Network
    groups: Groups
    ring_groups: Groups
    order: Order
    bug_words: tuple[str, ...]
    around: Surroundings
    is_quiet: bool = False
    is_planned: bool = False
    sites: SiteMap | None = None

    def side_number(self, server: int) -> int:
        """Return the number of a server's side, which decides its tint. Without a tear, return 0."""
        # The first tint is green, which would mislead on a minority.
        by_size = sorted(self.ring_groups, key=len, reverse=True)
        return next((at for at, group in enumerate(by_size, 1) if server in group), 0)

    def kept_at(self, moment: Moment, cluster: State) -> KeptDetails:
        """Return the details that stay at a moment with this backdrop."""
        return KeptDetails(moment, cluster.hosts, self.around, self.bug_words)

    def __hash__(self) -> int:
        return hash((self.groups, self.order, self.network.cuts))


@attrs.frozen
class ReservedRing:
    """All that has a place on the ring at any stop of a slide.

    ``contacts`` pairs each client with the server that it talks to, and ``groups`` are the last sides.
    If the slide ``has_bystanders``, it is not about its clients, and shows neither them nor their receipts.
    """

    servers: tuple[int, ...]
    contacts: tuple[tuple[int, int], ...]
    harmed: tuple[int, ...]
    groups: Groups
    badge: str
    has_bystanders: bool


@attrs.frozen(eq=False, slots=False)
class StageState:
    """What the stage shows after the last event of ``moment``. ``cluster`` is the state at this moment."""

    moment: Moment
    cluster: State
    backdrop: StageBackdrop
    servers: tuple[ServerState, ...]
    clients: tuple[ClientState, ...]
    sides: tuple[SideState, ...]
    harm: Harm
    violations: Sequence[Violation]
    all_hosts: Mapping[int, Host]
    """The hosts of ``cluster``, and those that a lesson hides."""
    has_brief_notes: bool
    """Whether the notes of the cards have fewer parts and simpler words, for readers at a distance."""
    reserved: ReservedRing | None = None
    tallies: tuple[Tally, ...] = ()
    named_tallies: Mapping[int, str] = {}
    """For each server whose tally has names on a ring beside the cards: the label of this tally."""

    @property
    def details(self) -> Details:
        """The details that the stage shows."""
        return self.backdrop.around.details

    @cached_property
    def whiteboard_election(self) -> ShownElection | None:
        """The election that the moves are about. Both the notes and the offers of the cards need it."""
        return shown_election(self.moment) if last_move(self.moment) else None

    @property
    def is_whiteboard(self) -> bool:
        """Whether rows fill the stage. To plan a partition, the user gets the ring."""
        return self.backdrop.network.is_whiteboard

    @property
    def network_view(self) -> Literal["shown", "hidden", "unknown"]:
        """Whether links may be drawn. A server's own view hides them, and a recording may not know them."""
        if self.moment.secrecy.hides_cluster:
            return "hidden"
        is_unknown = self.cluster.network.unknown or self.moment.history.is_from_logs
        return "unknown" if is_unknown else "shown"

    @property
    def kept(self) -> KeptDetails:
        """The details that stay although they no longer matter."""
        return self.backdrop.kept_at(self.moment, self.cluster)

    def tells(self, detail: DetailId) -> bool:
        """Return whether a note is wanted in any case. In a lesson, the author must quote it."""
        return not self.backdrop.is_quiet or self.kept.has(detail)


def quieted(state: StageState) -> StageState:
    """Return the state for a lesson, whose column tells events and bugs. Only an author adds their titles."""
    secrecy, badge = state.moment.secrecy, state.backdrop.bug_words
    if badge and not state.kept.has(("bugs",)):
        titles = badge[:-1] if secrecy.features("bugs") else ()
        badge = *titles, lesson_badge(state.moment)
    # Otherwise, the story of a wrong answer would seem to show what Raft does.
    is_story = state.moment.staging.permissions is ONLY_WATCHING
    if not badge and is_story and state.backdrop.network.is_overruled and secrecy.shows("bugs"):
        badge = (WRONG_RULE,)
    return attrs.evolve(
        state, backdrop=attrs.evolve(state.backdrop, bug_words=badge, is_quiet=True)
    )


def without_bug_badge(state: StageState) -> StageState:
    """Return a state that does not say that bugs are enabled, unless an author asks for the badge."""
    if not state.backdrop.bug_words or state.moment.secrecy.features("bugs"):
        return state
    return attrs.evolve(state, backdrop=attrs.evolve(state.backdrop, bug_words=()))


def placed_in(state: StageState, ring: ReservedRing | None) -> StageState:
    """Return a state whose servers and clients stand at the places of a slide."""
    if ring is None:
        return state
    ring = attrs.evolve(ring, servers=max(ring.servers, tuple(state.cluster.hosts), key=len))
    if not ring.has_bystanders or has_busy_client(state):
        return attrs.evolve(state, reserved=_with_newcomers(ring, state))
    clients = tuple(replace(client, is_idle=True, has_left=True) for client in state.clients)
    return attrs.evolve(state, clients=clients, reserved=ring)


def _with_newcomers(ring: ReservedRing, state: StageState) -> ReservedRing:
    """Return a reserved room with places for the clients that a what-if has added."""
    contacts = ring.contacts
    if any(not client.is_idle and client.id not in dict(contacts) for client in state.clients):
        contacts = tuple(
            (client.id, client.contact) for client in state.clients if not client.is_idle
        )
    return attrs.evolve(ring, contacts=contacts, has_bystanders=False)


def has_busy_client(state: StageState) -> bool:
    """Return whether a client waits, is harmed, or has a message in flight."""
    flights = state.cluster.flights.values()
    return any(client.asked or client.is_broken for client in state.clients) or any(
        min(flight.source, flight.target) < 0 for flight in flights
    )


def _with_rivals(harm: Harm, moment: Moment) -> Harm:
    """Add two receipts for one index to a harm, unless the harm is about other receipts."""
    rivals = rival_receipts(moment)
    numbers = {rival.number for rival in rivals}
    if not rivals or any(receipt.number not in numbers for receipt in harm.receipts):
        return harm
    lost = harm.lost or lost_bookings(moment)
    return attrs.evolve(harm, receipts=with_torn_tickets(rivals, lost), lost=lost)


def stage_state(
    moment: Moment,
    violations: Sequence[Violation] = (),
    preview: Network | None = None,
    before: StageState | None = None,
) -> StageState:
    """Return what the stage shows at a moment.

    ``preview`` is a network with a planned partition, which the stage shows instead of the real one.
    If a student decides for a server, the state and its moment contain only what this server knows.
    The state ``before`` the last event only saves work.
    """
    if moment.secrecy.hides_cluster:
        moment, preview = as_seen(moment), None
    whole = moment.state
    history, secrecy = moment.history, moment.secrecy
    hides_harm = secrecy.hides_harm_on_stage(moment.count)
    harm = NO_HARM if hides_harm else harm_at(moment, violations)
    # Before terms are introduced, tickets are facts, so a question keeps them as they were.
    keeps_tickets = secrecy.precedes_terms and history.settings.options.machine == "seats"
    if keeps_tickets or (whole.network.is_whiteboard and not hides_harm):
        harm = _with_rivals(harm, moment)
    cluster = _shown_part(whole, secrecy.shown_details)
    network, hosts = preview or cluster.network, cluster.hosts
    if before and _keeps_backdrop(before, moment, network, harm):
        backdrop = before.backdrop
        servers, tallies = _after_event(before, moment, cluster)
        clients = (
            _clients(moment, cluster, backdrop) if harm or _has_client(moment) else before.clients
        )
        sides = (
            before.sides if _keeps_sides(moment, backdrop) else _sides(moment, cluster, backdrop)
        )
    else:
        backdrop = _backdrop(moment, tuple(hosts), network, harm)
        servers = _servers(moment, cluster, backdrop.around)
        tallies = tuple(tallies_at(moment, hosts.values()))
        clients = _clients(moment, cluster, backdrop)
        sides = _sides(moment, cluster, backdrop)
    return StageState(
        moment,
        cluster,
        backdrop,
        servers,
        clients,
        sides,
        harm,
        violations,
        all_hosts=whole.hosts,
        has_brief_notes=moment.staging.is_slide,
        tallies=tallies,
    )


def is_shown(flight: Flight, details: Details) -> bool:
    """Return whether a stage with these details shows a message."""
    if details.isdisjoint(_OF_ELECTIONS) and isinstance(flight.message, _VOTE_MESSAGES):
        return False
    return "other_servers" in details or max(flight.source, flight.target) == 1


def _shown_part(state: State, details: Details) -> State:
    """Return the state of the cluster without the servers and the messages that a lesson hides."""
    has_others = "other_servers" in details
    if has_others and not details.isdisjoint(_OF_ELECTIONS):
        return state
    flights = {key: flight for key, flight in state.flights.items() if is_shown(flight, details)}
    return attrs.evolve(
        state, hosts=state.hosts if has_others else {1: state.hosts[1]}, flights=flights
    )


def _keeps_backdrop(before: StageState, moment: Moment, network: Network, harm: Harm) -> bool:
    """Return whether a moment directly follows a state, and all inputs of ``_backdrop`` are the same."""
    earlier, last = before.moment, moment.last
    if not last or moment.secrecy.hides_cluster:
        return False
    if (earlier.branch, earlier.count + 1) != (moment.branch, moment.count):
        return False
    old, new = last.before, last.after
    if isinstance(old, Host) and isinstance(new, Host) and old.disk.lost_by != new.disk.lost_by:
        return False
    around = before.backdrop.around
    if (
        last.part > 0
        and not last.keeps_server
        and around.exclusions != exclusions_at(moment, around.cluster.configuration)
    ):
        return False
    is_same = (earlier.secrecy, earlier.staging, before.harm) == (
        moment.secrecy,
        moment.staging,
        harm,
    )
    return (
        is_same and network is before.backdrop.network and type(last.event) is not ActionPerformed
    )


def _backdrop(
    moment: Moment, servers: tuple[int, ...], network: Network, harm: Harm
) -> StageBackdrop:
    """Calculate the backdrop. A ``network`` other than that of the moment has a planned partition."""
    cluster = cluster_at(moment)
    options = {
        server: network.current_options(cluster.options, server)
        if server in network.overrides
        else cluster.options
        for server in servers
    }
    details, exclusions = moment.secrecy.shown_details, exclusions_at(moment, cluster.configuration)
    around = Surroundings(details, cluster, options, badges_at(moment), harm, exclusions)
    groups = groups_of(servers, network)
    ring_groups, order = ring_at(moment, servers)
    if is_planned := network is not moment.network:
        # While the user plans a partition, no server moves away from the mouse.
        ring_groups = groups
    bugs = network.all_variants if "bugs" in around.details else ()
    return StageBackdrop(
        network,
        groups,
        ring_groups,
        order,
        badge_words(bugs, are_named=bool(moment.named_variants)) if bugs else (),
        around,
        is_planned=is_planned,
        sites=site_map(network.sites, servers),
    )


def _servers(moment: Moment, cluster: State, around: Surroundings) -> tuple[ServerState, ...]:
    servers = [server_state(moment, host, around) for host in cluster.hosts.values()]
    if moment.secrecy.hides_cluster:
        return tuple([seen_state(moment, state) for state in servers])
    return tuple(servers)


def _clients(moment: Moment, cluster: State, backdrop: StageBackdrop) -> tuple[ClientState, ...]:
    kept = backdrop.kept_at(moment, cluster)
    return client_states(moment, backdrop.around.harm, lambda client: kept.has(("client", client)))


def _has_client(moment: Moment) -> bool:
    """Return whether the last event changed a client or its server, or began or ended its message's flight."""
    last = moment.branch[moment.count - 1]
    operations = (client.operation for client in moment.state.clients.values())
    if not last.keeps_server and any(
        it and it.waits and it.asked == last.part for it in operations
    ):
        return True
    ended = [last.event.flight] if isinstance(last.event, (Delivered, Lost)) else []
    return last.part < 0 or any(min(it.source, it.target) < 0 for it in (*ended, *last.flights))


def _after_event(
    before: StageState, moment: Moment, cluster: State
) -> tuple[tuple[ServerState, ...], tuple[Tally, ...]]:
    """Return the servers and the tallies. Of an unchanged server, only a full tally expires."""
    last, hosts, around = moment.branch[moment.count - 1], cluster.hosts, before.backdrop.around
    changed = set() if last.keeps_server else {last.part}
    servers = [
        server_state(moment, hosts[shown.id], around) if shown.id in changed else shown
        for shown in before.servers
    ]
    changed.update([tally.server for tally in before.tallies if not tally.rows[0].empty])
    tallies = [tally for tally in before.tallies if tally.server not in changed]
    tallies += tallies_at(moment, [hosts[server] for server in changed if server in hosts])
    return tuple(servers), tuple(sorted(tallies))


def _keeps_sides(moment: Moment, backdrop: StageBackdrop) -> bool:
    """Return whether the last event neither changed a server nor ended a flight that had passed the barrier."""
    if not backdrop.groups:
        return True
    last = moment.branch[moment.count - 1]
    if isinstance(last.event, Lost):
        return last.event.flight.lost_why == "cut"
    if isinstance(last.event, Delivered) and (source := last.event.flight.source) > 0:
        is_outside = backdrop.network.is_cut(source, last.part)
        if is_outside or not moment.state.hosts[source].is_up:
            return False
    return last.keeps_server and backdrop.network is moment.network


def _sides(moment: Moment, cluster: State, backdrop: StageBackdrop) -> tuple[SideState, ...]:
    if not backdrop.groups:
        return ()
    sides = partition_sides(
        cluster.hosts,
        backdrop.network,
        cluster_at(moment),
        known_variants(moment),
        limits_protection=moment.history.settings.limits_protection,
    )
    is_hidden = backdrop.is_planned or not moment.secrecy.shows_commit_hints
    is_hidden |= has_own_rule(moment, Counted.VOTES) or has_own_rule(moment, Counted.COPIES)
    return side_states(
        moment, cluster, backdrop.network, backdrop.groups, sides, hides_conclusions=is_hidden
    )
