"""Calculates the positions and the appearance of everything in the cluster diagram.

Between two events, only timers and messages change. All other parts are calculated once per event.
"""

from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

import attrs

from raftviz.explain.vote_states import Votes, votes_for, votes_of
from raftviz.raft.addresses import Naming
from raftviz.raft.cluster import Cluster
from raftviz.raft.immutable import value
from raftviz.raft.plurals import counted
from raftviz.raft.quorum import majority
from raftviz.raft.server import Follower, PreCandidate
from raftviz.session.selection import Picked, PickedServer
from raftviz.sim.client import Client
from raftviz.sim.history import Moment, State
from raftviz.sim.host import Host, Status
from raftviz.sim.members import Members, cluster_at, has_lease, role_in_cluster
from raftviz.sim.partition import partition_sides, side_members
from raftviz.sim.units import NEVER
from raftviz.ui.cluster import message_layout
from raftviz.ui.cluster.badges import FreeSpace, mark, partition_labels, voter_sets, voters_key
from raftviz.ui.cluster.layout import layout, line_height, pip_pitch, two_lines
from raftviz.ui.cluster.layout_types import Layout
from raftviz.ui.cluster.links import PlannedPartition, links, partition_lines, rim_to_rim
from raftviz.ui.cluster.symbol_data import (
    ClientSign,
    ClusterPicture,
    Label,
    LinkLine,
    Messages,
    Pip,
    ServerFace,
    ServerSign,
    Tone,
)
from raftviz.ui.common.geometry import Box, text_width

_TIMER_STEPS = 12
"""If *Reduced motion* is on, the arc of a timer shrinks in this number of steps."""

Broken = Mapping[int, str]
"""For each server that violates a property of Raft, the name of this property."""

_NOTHING: Broken = {}

_SMALL = 2.5
"""A server is small if its radius is below this multiple of the size of the labels."""


class Words(NamedTuple):
    """One line of text in the label beside a server. Its position is not calculated yet."""

    text: str
    bold: bool = False
    tone: Tone = "text"


@value(eq=False)
class LabelContext:
    """The data of the cluster that determines the labels of all servers.

    ``cluster`` contains the initial members of the cluster and its current options. ``members``
    contains a list of the current members for each server, because the sides of a partition can know
    different lists. ``broken`` contains the names of violated properties, by server.
    """

    cluster: Cluster
    members: Mapping[int, Members]
    broken: Mapping[int, str]
    naming: Naming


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
        attrs.evolve(moment, time_us=0),
        size,
        text_scale,
        tuple(sorted(broken.items())),
        planned,
        names_bugs=bool(moment.named_variants),
    )
    timers = [_timer(host, time_us, reduced_motion=reduced_motion) for host in hosts]
    placed = zip(still.servers, timers, strict=True)
    return attrs.evolve(
        still,
        messages=message_layout.message_signs(ways, time_us, reduced_motion=reduced_motion),
        lost=message_layout.lost_signs(ways, time_us, reduced_motion=reduced_motion),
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
    names_bugs: bool,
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
    badge = mark(plan, state.network.variants, is_named=names_bugs)
    context = LabelContext(cluster, members, broken, moment.naming)
    pips, labels = _words(plan, state, context)
    marks = [badge.box] if badge is not None else []
    known = [side.configuration for side in members.values()]
    key = voters_key(FreeSpace(plan, labels, walls, marks), known)
    if plan.slots and sides:
        marks += [key.box] if key is not None else []
        labels += partition_labels(FreeSpace(plan, labels, walls, marks), sides, moment.secrecy)
    still = ClusterPicture(
        plan.width,
        plan.height,
        (*links(plan, network), *_client_links(plan, state)),
        walls,
        Messages((), [], [], 0.0),
        (),
        tuple(_server(host, plan, context) for host in state.hosts.values()),
        tuple(_client(plan, client, moment.naming) for client in state.clients.values()),
        pips,
        labels,
        laid.tags,
        rules=badge,
        voters=key,
    )
    return still, tuple(state.hosts.values()), laid


def _words(
    plan: Layout, state: State, context: LabelContext
) -> tuple[tuple[Pip, ...], tuple[Label, ...]]:
    if not plan.slots:
        return (), ()
    labels: tuple[Label, ...] = ()
    for server, host in state.hosts.items():
        broken = context.broken.get(server, "")
        lines = tuple(_server_words(host, context, broken, plan.lines))
        labels += _labels(plan, server, lines, is_broken=bool(broken))
    if not any(map(_shows_votes, state.hosts.values())):
        return (), labels
    return tuple(_pips(plan, state.hosts, Votes.of(state), context)), labels


def _client_links(plan: Layout, state: State) -> Iterator[LinkLine]:
    """Yield the links of clients.

    While a client waits for a response, the diagram shows a link to the server that must respond.
    """
    for client in state.clients.values():
        if client.operation is not None:
            server = client.operation.asked
            yield LinkLine(client.id, server, rim_to_rim(plan, client.id, server))


_face = lru_cache(maxsize=256)(ServerFace)
"""Equal faces are the same object, so that comparing two diagrams is fast."""


def _server(host: Host, plan: Layout, context: LabelContext) -> ServerSign:
    members = context.members[host.id]
    crashed = host.status is Status.CRASHED
    on_disk = crashed and "durable" not in host.unknown
    term = host.disk.durable.current_term if on_disk else host.server.current_term
    number = "?" if "current_term" in host.unknown and not on_disk else str(term)
    face = _face(
        host.id,
        context.naming.name(host.id),
        term,
        f"term {number}" if plan.slots else number,
        "follower" if crashed else role_in_cluster(host, members.configuration),
        host.status,
        plan.radius,
        plan.radius < _SMALL * plan.font,
        bool(host.disk.writes),
        context.broken.get(host.id, ""),
        voter_sets(host.id, members.configuration),
        has_lease(host, context.cluster.options),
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
    command = "" if operation is None else operation.command.text
    command = command if len(command) <= 8 else command[:7] + "…"
    size = plan.client_width, plan.client
    return ClientSign(client.id, naming.name(client.id), command, spot.x, spot.y, size)


def _server_words(host: Host, context: LabelContext, broken: str, most: int) -> list[Words]:
    """Return the lines of a server's label: its role, and details such as its votes.

    ``broken`` is the name of a violated property, or empty. ``most`` is the maximum number of
    lines.
    """
    first, second = _role_words(host, context)
    told = not host.unknown & {"status", "role"}
    bold = told and not (host.is_up and isinstance(host.server.role, Follower))
    role = Words(first, bold, "text" if bold else "muted")
    if broken:
        name = [Words(line, bold=True, tone="broken") for line in two_lines(broken)]
        return [role, *name][-most:]
    counts = _shows_votes(host) and most < 3
    return [role] if not second or counts else [role, Words(second, tone="muted")]


def _role_words(host: Host, context: LabelContext) -> tuple[str, str]:
    unknown = host.unknown
    if "status" in unknown:
        return "state unknown", ""
    members = context.members[host.id].configuration
    role = "role unknown" if "role" in unknown else role_in_cluster(host, members)
    if host.status is Status.CRASHED:
        entries = counted(host.disk.durable.log.last_index, "entry")
        return "crashed", f"disk: {'unknown' if 'durable' in unknown else entries}"
    if host.status is Status.PAUSED:
        waiting = len(host.backlog)
        return "paused", counted(waiting, "message") if waiting else role
    if has_lease(host, context.cluster.options):
        return role, "has a lease"
    return role, _vote_words(host, context.cluster)


def _vote_words(host: Host, cluster: Cluster) -> str:
    """Return how many votes a candidate has and how many it needs, such as “2 of 3 votes”.

    The second number depends on the members of the cluster, according to the candidate's log.
    """
    role = votes_of(host.server)
    if role is None:
        return ""
    members = cluster.configuration_of(host.server)
    is_unknown = "votes" in host.unknown

    def granted(voters: tuple[int, ...]) -> str:
        return "?" if is_unknown else str(sum(voter in role.granted for voter in voters))

    old, new = members.outgoing, members.voters
    if old:
        return f"old {granted(old)}/{majority(len(old))}, new {granted(new)}/{majority(len(new))}"
    noun = "pre-vote" if isinstance(role, PreCandidate) else "vote"
    return f"{granted(new)} of {counted(majority(len(new)), noun)}"


def _shows_votes(host: Host) -> bool:
    return host.is_up and votes_of(host.server) is not None and "votes" not in host.unknown


@lru_cache(maxsize=256)
def _labels(
    plan: Layout, server: int, lines: tuple[Words, ...], *, is_broken: bool
) -> tuple[Label, ...]:
    """Return the text lines of a server's label."""
    step, slot, labels = line_height(plan.font), plan.slots[server], []
    y = slot.box.y
    if slot.upwards:
        y += slot.box.h - len(lines) * step
        if not is_broken or plan.lines > 2:
            lines = (*lines[1:], lines[0])
    for words in lines:
        size = plan.font
        while (wide := text_width(words.text, size, bold=words.bold)) > slot.box.w:
            size -= 0.5
        x = slot.box.x + (slot.box.w - wide) * (slot.align + 1) / 2
        box, of = Box(x, y, wide, step), PickedServer(server)
        labels.append(Label(words.text, box, size, words.bold, slot.align, words.tone, of))
        y += step
    return tuple(labels)


def _pips(
    plan: Layout, hosts: Mapping[int, Host], votes: Votes, context: LabelContext
) -> Iterator[Pip]:
    """Yield the vote symbols of all candidates: a row with one symbol for each voter."""
    step, pitch = line_height(plan.font), pip_pitch(plan)
    for server, host in hosts.items():
        if server in context.broken or not _shows_votes(host):
            continue
        slot, asked = plan.slots[server], votes_for(host.server, context.cluster)
        rows = len(_server_words(host, context, "", plan.lines)) + 0.5
        y = slot.box.y + (slot.box.h - rows * step if slot.upwards else rows * step)
        left = slot.box.x + (slot.box.w - pitch * len(asked)) * (slot.align + 1) / 2
        for i, vote in enumerate(asked):
            state, x = votes.of_voter(host, vote.voter), left + pitch * (i + 0.5)
            yield Pip(vote, state, x, y, (0.45 * pitch, 0.45 * pitch))
