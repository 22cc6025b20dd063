"""The labels beside servers: their settings, their votes, their disks, their reads, and violated properties."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from raftviz.core.explain.field_text import log_size
from raftviz.core.explain.vote_states import Votes, votes_for, votes_of
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.history import State
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.members import Members, has_lease, role_in_cluster
from raftviz.raft.addresses import Naming
from raftviz.raft.cluster import Cluster
from raftviz.raft.quorum import majority
from raftviz.raft.server import Follower, Leader, PreCandidate, Server
from raftviz.system.immutable import value
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.ring.free_space import ATTEMPTS, SMALLEST_TEXT, FreeSpace, beside_server
from raftviz.ui.stage.ring.layout_types import Layout, line_height
from raftviz.ui.stage.ring.symbol_data import BADGE_PADDING, Label, Pip, Tone

_SMALL = 31.0
"""A server has no room for its role if its radius is below this number of pixels."""

_MOST_BADGES = 3

DAMAGED_DISK = "disk: damaged"
READ_INDEX = "read index: #{}"
AWAITS_READ_INDEX = "waits for a read index"
AWAITS_MAJORITY = "waits for a majority"
AWAITS_APPLY = "waits to apply #{}"


class Words(NamedTuple):
    """One line of text in the label beside a server. Its position is not calculated yet."""

    text: str
    bold: bool = False
    tone: Tone = "text"

    def width(self, font: float) -> float:
        """Return the width in pixels for a text size."""
        padding = 2 * BADGE_PADDING * font if self.tone == "accent" else 0.0
        return text_width(self.text, font, bold=self.bold) + padding


@value(eq=False)
class LabelContext:
    """The data of the cluster that determines the labels of all servers.

    ``cluster`` contains the initial members of the cluster and its current options. ``members``
    contains a list of the current members for each server, because the sides of a partition can know
    different lists. ``broken`` contains the names of violated properties, by server. ``badges`` say how
    each server differs from the others.
    """

    cluster: Cluster
    members: Mapping[int, Members]
    broken: Mapping[int, str]
    naming: Naming
    network: Network
    badges: Mapping[int, tuple[str, ...]]

    def has_lease(self, host: Host) -> bool:
        """Return whether a server is a leader with a valid lease, according to its own options."""
        options = self.cluster.options
        if host.id in self.network.overrides:
            options = self.network.current_options(options, host.id)
        return has_lease(host, options)


def is_small(plan: Layout) -> bool:
    """Return whether the role of a server stands beside it, because it does not fit inside."""
    return plan.radius < _SMALL


def server_labels(
    space: FreeSpace, state: State, context: LabelContext
) -> tuple[FreeSpace, tuple[Pip, ...], tuple[Label, ...]]:
    """Return the space that is left, the symbols of votes, and the labels of all servers."""
    plan, pips, labels = space.plan, list[Pip](), list[Label]()
    votes: Votes | None = None
    for host in state.hosts.values() if plan.has_labels else ():
        lines = _lines(host, context, plan)
        has_pips = _shows_votes(host) and host.id not in context.broken
        asked = votes_for(host.server, context.cluster) if has_pips else ()
        for on_links, part in ATTEMPTS if lines else ():
            font = max(SMALLEST_TEXT, part * plan.font)
            step, pitch = line_height(font), font * (1.3 if len(asked) <= 5 else 1.05)
            wide = max(len(asked) * pitch, *(words.width(font) for words in lines))
            box = beside_server(
                space, host.id, (wide, (len(lines) + has_pips) * step), on_links=on_links
            )
            if box is None:
                continue
            space = space.without(box)
            labels += _labels(host.id, lines, box, font)
            left, y = box.x + (wide - pitch * len(asked)) / 2, box.y + box.h - step / 2
            for at, vote in enumerate(asked):
                votes = votes or Votes.of(state)
                told, x = votes.of_voter(host, vote.voter), left + pitch * (at + 0.5)
                pips.append(Pip(vote, told, x, y, (0.45 * pitch, 0.45 * pitch)))
            break
    return space, tuple(pips), tuple(labels)


def _labels(server: int, lines: list[Words], box: Box, font: float) -> Iterator[Label]:
    step = line_height(font)
    for at, words in enumerate(lines):
        wide = words.width(font)
        line = Box(box.x + (box.w - wide) / 2, box.y + at * step, wide, step)
        yield Label(words.text, line, font, words.bold, 0, words.tone, PickedServer(server))


def _lines(host: Host, context: LabelContext, plan: Layout) -> list[Words]:
    """Return the lines of a server's label. A follower without details has none."""
    role, *details = role_words(host, context)
    lines = [Words(role, bold=True)] if is_small(plan) and role != "follower" else []
    badges = context.badges.get(host.id, ())
    if len(badges) > _MOST_BADGES:
        badges = *badges[: _MOST_BADGES - 1], f"and {len(badges) - _MOST_BADGES + 1} more"
    lines += [Words(badge, bold=True, tone="accent") for badge in badges]
    if broken := context.broken.get(host.id):
        return lines + [Words(line, bold=True, tone="broken") for line in _two_lines(broken)]
    return lines + [Words(detail, tone="muted") for detail in details if detail]


def _two_lines(words: str) -> list[str]:
    """Split the name of a safety property into two lines of similar length."""
    parts = words.split()
    halves = [(" ".join(parts[:cut]), " ".join(parts[cut:])) for cut in range(1, len(parts) + 1)]
    return [line for line in min(halves, key=lambda pair: max(map(len, pair))) if line]


def role_words(host: Host, context: LabelContext) -> tuple[str, ...]:
    """Return the role or the status of a server, and then details such as its votes."""
    unknown = host.unknown
    if "status" in unknown:
        return "state unknown", ""
    members = context.members[host.id].configuration
    role = "role unknown" if "role" in unknown else role_in_cluster(host, members)
    damage = DAMAGED_DISK if host.disk.bad_bits else ""
    if host.status is Status.CRASHED:
        entries = log_size(host.disk.durable.log)
        return host.status_word, damage or f"disk: {'unknown' if 'durable' in unknown else entries}"
    if host.status is Status.PAUSED:
        waiting = len(host.backlog)
        return "paused", damage, counted(waiting, "message") if waiting else role
    if context.has_lease(host):
        return role, damage, "has a lease", *read_words(host.server)
    return role, damage, _vote_words(host, context.cluster), *read_words(host.server)


def read_words(server: Server) -> tuple[str, ...]:
    """Return the read index of the server's oldest unanswered read, and what this read waits for."""
    role = server.role
    if isinstance(role, Leader) and role.tasks.reads:
        index: int | None = role.tasks.reads[0].index
    elif isinstance(role, Follower) and role.reads:
        index = role.reads[0].index
    else:
        return ()
    if index is None:
        return (AWAITS_READ_INDEX,)
    awaited = AWAITS_APPLY.format(index) if server.last_applied < index else AWAITS_MAJORITY
    return READ_INDEX.format(index), awaited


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
