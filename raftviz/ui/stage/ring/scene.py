"""Calculates the positions and the appearance of everything in the cluster diagram.

Between two events, only timers and messages change. All other parts are calculated once per event.
"""

from collections.abc import Collection, Iterator, Mapping
from functools import lru_cache

from raftviz.core.explain.setting_text import badges_at
from raftviz.core.session.selection import Picked, PickedMessage
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.partition import partition_sides, side_members
from raftviz.core.sim.members import cluster_at, role_in_cluster
from raftviz.core.sim.secrecy import Secrecy
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Naming
from raftviz.system.immutable import replace
from raftviz.system.text_rules import for_display
from raftviz.ui.stage.ring import captions, message_layout
from raftviz.ui.stage.ring.badges import (
    heartbeat_key,
    mark,
    partition_labels,
    voter_sets,
    voters_key,
)
from raftviz.ui.stage.ring.free_space import FreeSpace
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.layout_types import Layout
from raftviz.ui.stage.ring.links import links, partition_lines, rim_to_rim
from raftviz.ui.stage.ring.message_data import Messages
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.planned_partition import PlannedPartition
from raftviz.ui.stage.ring.server_labels import LabelContext, is_small, role_words, server_labels
from raftviz.ui.stage.ring.symbol_data import ClientSign, LinkLine, ServerFace, ServerSign

_TIMER_STEPS = 12
"""If *Reduced motion* is on, the arc of a timer shrinks in this number of steps."""

Broken = Mapping[int, str]
"""For each server that violates a property of Raft, the name of this property."""

_NOTHING: Broken = {}


def cluster_picture(
    moment: Moment,
    time_us: float,
    size: tuple[float, float],
    *,
    selected: Picked | None = None,
    highlighted: frozenset[Picked] = frozenset(),
    broken: Broken = _NOTHING,
    reduced_motion: bool = False,
    text_scale: float = 1.0,
    planned: PlannedPartition | None = None,
) -> ClusterPicture:
    """Return the cluster diagram at ``time_us``. ``size`` is in logical pixels.

    ``time_us`` must be between the last event of ``moment`` and the next event. ``broken`` marks
    servers that violate a property. ``planned`` is a partition that the diagram shows as a preview.
    """
    still, hosts, ways = _static_parts(
        Moment(moment.history, moment.branch, moment.count, 0, moment.secrecy),
        size,
        text_scale,
        tuple(sorted(broken.items())),
        planned,
        hidden_bugs=(moment.history.hidden_variants, moment.history.is_bug_hunt),
    )
    timers = [_timer(host, time_us, reduced_motion=reduced_motion) for host in hosts]
    placed = zip(still.servers, timers, strict=True)
    messages = message_layout.message_signs(ways, time_us, reduced_motion=reduced_motion)
    lost = message_layout.lost_signs(ways, time_us, reduced_motion=reduced_motion)
    chosen = selected.flight_id if isinstance(selected, PickedMessage) else None
    wanted = message_layout.wanted_captions(ways, messages, lost, chosen)
    signs = captions.placed(wanted, still.keep_free) if wanted else ()
    return replace(
        still,
        messages=captions.uncovered(messages, signs) if signs else messages,
        lost=lost,
        captions=signs,
        servers=tuple([ServerSign(sign.face, sign.x, sign.y, timer) for sign, timer in placed]),
        jumps=message_layout.jump_signs(ways, time_us),
        selected=selected,
        highlighted=highlighted,
    )


def trajectories(
    moment: Moment, size: tuple[float, float], text_scale: float
) -> message_layout.Trajectories:
    """Return the trajectories of the messages in the diagram, including lost messages."""
    state = moment.state
    plan = layout(size, tuple(state.hosts), tuple(state.clients), text_scale)
    laid = _latest_ways["latest"] = message_layout.ways(plan, moment, _latest_ways.get("latest"))
    return laid


_latest_ways: dict[str, message_layout.Trajectories] = {}
"""The trajectories of the messages in the last diagram.

After the next event, most of these messages are still in flight, and keep their trajectories.
"""


@lru_cache(maxsize=6)
def _static_parts(
    moment: Moment,
    size: tuple[float, float],
    text_scale: float,
    violations: tuple[tuple[int, str], ...],
    planned: PlannedPartition | None,
    *,
    hidden_bugs: object,  # noqa: ARG001 - a part of the key of the cache
) -> tuple[ClusterPicture, tuple[Host, ...], message_layout.Trajectories]:
    """Return the diagram without the parts that move between two events.

    Also return the servers with their timers, and the trajectories of the messages.
    """
    state = moment.state
    network = state.network if planned is None else planned.preview(state.network)
    laid = trajectories(moment, size, text_scale)
    plan, broken = laid.plan, dict(violations)
    cluster = cluster_at(moment)
    members = side_members(state.hosts, network, cluster.configuration)
    sides = partition_sides(state.hosts, network, cluster)
    walls = partition_lines(plan, tuple([frozenset(side.servers) for side in sides]))
    badge = mark(plan, state.network.all_variants, is_named=bool(moment.named_variants))
    context = LabelContext(
        cluster, members, broken, moment.naming, state.network, badges_at(moment)
    )
    space, pips, labels = server_labels(FreeSpace(plan, walls), state, context)
    if plan.has_labels:
        space, names = partition_labels(space, sides, moment.secrecy)
        labels += names + heartbeat_key(plan, badge)
    key = voters_key(space, [side.configuration for side in members.values()])
    still = ClusterPicture(
        plan.width,
        plan.height,
        (*links(plan, network), *_client_links(plan, state.clients.values())),
        walls,
        Messages((), [], [], 0.0),
        (),
        tuple(_server(host, plan, context, moment.secrecy) for host in state.hosts.values()),
        tuple(_client(plan, client, moment.naming) for client in state.clients.values()),
        pips,
        labels,
        laid.tags,
        rules=badge,
        voters=key,
        routes=laid.routes,
    )
    return still, tuple(state.hosts.values()), laid


def with_clients(
    picture: ClusterPicture, plan: Layout, clients: Collection[Client], naming: Naming
) -> ClusterPicture:
    """Return a diagram with other states of its clients, and with their links."""
    between = [link for link in picture.links if link.source > 0]
    signs = tuple([_client(plan, client, naming) for client in clients])
    return replace(picture, clients=signs, links=(*between, *_client_links(plan, clients)))


def _client_links(plan: Layout, clients: Collection[Client]) -> Iterator[LinkLine]:
    """Yield the links of clients.

    While a client waits for a response, the diagram shows a link to the server that must respond.
    """
    for client in clients:
        if client.operation is not None:
            server = client.operation.asked
            yield LinkLine(client.id, server, rim_to_rim(plan, client.id, server))


_face = lru_cache(maxsize=256)(ServerFace)
"""Equal faces are the same object, so that comparing two diagrams is fast."""


def _server(host: Host, plan: Layout, context: LabelContext, secrecy: Secrecy) -> ServerSign:
    members = context.members[host.id]
    crashed = host.status is Status.CRASHED
    on_disk = crashed and "durable" not in host.unknown
    term = host.disk.durable.current_term if on_disk else host.server.current_term
    number = "?" if "current_term" in host.unknown and not on_disk else str(term)
    face = _face(
        host.id,
        context.naming.name(host.id),
        term,
        "" if secrecy.hides_terms else f"term {number}" if plan.has_labels else number,
        "follower" if crashed else role_in_cluster(host, members.configuration),
        host.status,
        plan.radius,
        is_small(plan),
        bool(host.disk.writes),
        context.broken.get(host.id, ""),
        voter_sets(host.id, members.configuration),
        context.has_lease(host),
        role_words(host, context)[0],
    )
    return ServerSign(face, plan.servers[host.id].x, plan.servers[host.id].y)


def _timer(host: Host, time_us: float, *, reduced_motion: bool) -> float | None:
    """Return the remaining fraction of a server's timer, or None if no timer is running."""
    if not host.is_up or host.timer_us >= NEVER:
        return None
    span = host.timer_us - host.timer_from_us
    left = max(0.0, min(1.0, (host.timer_us - time_us) / span)) if span > 0 else 0.0
    return round(left * _TIMER_STEPS) / _TIMER_STEPS if reduced_motion else left


def _client(plan: Layout, client: Client, naming: Naming) -> ClientSign:
    spot, operation = plan.clients[client.id], client.operation
    command = "" if operation is None else for_display(operation.command.text)
    command = command if len(command) <= 10 else command[:9] + "…"
    size = plan.client_width, plan.client
    return ClientSign(client.id, naming.name(client.id), command, spot.x, spot.y, size)
