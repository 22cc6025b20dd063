"""What a lane shows of its server: its term and role along the way, and its role or log at the end."""

from collections import defaultdict
from collections.abc import Sequence
from itertools import permutations
from operator import ne
from typing import NamedTuple

from raftviz.core.explain.findings.member_changes import change_at, changes_in_log
from raftviz.core.explain.harms.harm import Harm
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.core.sim.links.network import Network
from raftviz.raft.server import Leader, role_name
from raftviz.ui.base.theme.entry_tile import TileLook, tile_text, with_change
from raftviz.ui.base.theme.tile_shape import Commitment
from raftviz.ui.stage.diagram.events.model import NETWORK, TILE_FORMS, Diagram, LaneSign
from raftviz.ui.stage.diagram.events.tiles import entry_label, is_unsaved
from raftviz.ui.stage.diagram.events.visibility import shown_servers
from raftviz.ui.stage.model.messages import shown_term

_MOST_OUTLINED = 4
"""This number of compared indexes get a column even if the room is scarce."""

_MOST_PERMUTED = 6
"""For more blocks of lanes, trying each order would take too long."""


class LaneState(NamedTuple):
    """How a lane looks. A hidden or unknown ``term`` is 0, and such a ``role`` is empty."""

    term: int = 0
    role: str = ""
    is_up: bool = True
    leads: bool = False


def lane_state(moment: Moment, lane: int, count: int) -> LaneState | None:
    """Return the state of a lane after ``count`` events, or None if its server does not exist yet."""
    host, secrecy = moment.history.part_at(moment.branch, lane, count), moment.secrecy
    if not isinstance(host, Host):
        return None
    term = shown_term(host) if secrecy.shows_terms else 0
    if not host.is_up and "status" not in host.unknown:
        return LaneState(term, host.status_word, is_up=False)
    if "role" in host.unknown or not secrecy.shows("roles"):
        return LaneState(term)
    return LaneState(term, role_name(host.server), leads=isinstance(host.server.role, Leader))


def term_signs(term: int) -> tuple[LaneSign, ...]:
    """Return the sign “term 5” for a current term above 0. Only entries use the short form “t5”."""
    return (LaneSign("term", f"term {term}", term),) if term else ()


def sides_of(lanes: Sequence[int], network: Network) -> list[int]:
    """Return the number of each lane's side. As on the ring, the largest side is 1. Without a partition, all are 0."""
    if not network.groups:
        return [0] * len(lanes)
    # A server that was created during the partition is in no group, so it's alone.
    sides = [*sorted(network.groups, key=len, reverse=True), *({lane} for lane in sorted(lanes))]
    return [next(at for at, side in enumerate(sides, 1) if lane in side) for lane in lanes]


def are_neighbors(sides: Sequence[int]) -> bool:
    """Return whether each side's lanes are next to each other, so that a tear would split no side."""
    return sum(map(ne, sides, sides[1:])) < len({*sides})


def lanes_in_order(diagrams: Sequence[Diagram]) -> list[int]:
    """Return the lanes in an order in which each side's servers are neighbors.

    If no order suits all partitions, the earlier ones win, because the first one may have no label.
    """
    lanes = sorted({lane for diagram in diagrams for lane in shown_servers(diagram.scope)})
    partitions: dict[object, list[int]] = {}
    for diagram in diagrams:
        end, changes = (
            diagram.scope.end,
            (it.number + 1 for it in diagram.marks if it.lane == NETWORK),
        )
        networks = (
            end.history.network_at(end.branch, count) for count in (diagram.since, *changes)
        )
        partitions |= {it.groups: sides_of(lanes, it) for it in networks if it.groups}
    # Lanes that are on one side in every partition stay together as a block.
    blocks = defaultdict[tuple[int, ...], list[int]](list)
    for at, lane in enumerate(lanes):
        blocks[tuple(lanes[sides.index(sides[at])] for sides in partitions.values())].append(lane)

    def split_partitions(order: Sequence[tuple[int, ...]]) -> list[bool]:
        return [not are_neighbors(sides) for sides in zip(*order, strict=True)]

    orders = permutations(blocks) if len(blocks) <= _MOST_PERMUTED else [(*sorted(blocks),)]
    return [lane for block in min(orders, key=split_partitions) for lane in blocks[block]]


def longest_text(diagrams: Sequence[Diagram], columns: Sequence[int]) -> str:
    """Return the longest text among the tiles at the ends of the lanes."""
    texts = (
        entry_label(entry, log, diagram.scope.end)
        for diagram in diagrams
        for log in map(shown_log, diagram.scope.end.state.hosts.values())
        for index in columns
        for entry in log.slice(index, index)
    )
    return max(texts, key=len, default="")


def log_columns(diagrams: Sequence[Diagram], most: int) -> Sequence[int]:
    """Return the indexes that the ends of the lanes show. If logs do not matter, there are none."""
    forms = {sign.form for diagram in diagrams for mark in diagram.marks for sign in mark.signs}
    scope = diagrams[0].scope
    harm = scope.harm
    wanted = (
        [scope.filter.entry.index]
        if scope.filter.entry
        else [index for _, index in harm.tiles | harm.gaps]
    )
    if scope.cited and not wanted:  # The last entry of the lanes matters more than later ones.
        wanted = [at for it in diagrams[0].marks for sign in it.signs for at in sign.indexes[-1:]][
            -1:
        ]
    hosts = [host for diagram in diagrams for host in diagram.scope.end.state.hosts.values()]
    is_unknown = any("log" in host.unknown for host in hosts)
    log_ends = {(log.last_index, log.last_term) for log in map(shown_log, hosts)}
    may_explain_refusal = "no" in forms and len(log_ends) > 1
    logs_matter = wanted or forms.intersection(TILE_FORMS) or scope.cited or may_explain_refusal
    if not logs_matter or is_unknown or scope.end.secrecy.hides_cards:
        return range(0)
    last = max(shown_log(host).last_index for host in hosts)
    if outlined := sorted({index for _, index, _ in scope.cited.outlined if 0 < index <= last}):
        # The compared entries can be far from each other, and from the ends of the logs.
        ranked = outlined[0], *outlined[::-1], *wanted, *range(last, 0, -1)[:most]
        return sorted([*dict.fromkeys(ranked)][: max(len(outlined[:_MOST_OUTLINED]), most)])
    first = max(1, min([last - most + 1, *wanted]))
    columns = range(first, min(first + most, last + 1))
    # The last commit rests on the copies of its own entry, so this entry takes a spare column.
    counted = min(last, max(host.server.commit_index for host in hosts))
    if columns[1:] and counted > columns[-1] and columns[-1] not in wanted:
        return [*columns[:-1], counted]
    return columns


def log_tiles(
    moment: Moment, lane: int, columns: Sequence[int], harm: Harm, font: int
) -> dict[int, TileLook]:
    """Return the tiles at the end of a server's lane, by their indexes."""
    host, secrecy, tiles = moment.state.hosts[lane], moment.secrecy, {}
    members = changes_in_log(moment, host)
    has_memory = host.status is not CRASHED
    for entry in (entry for index in columns for entry in shown_log(host).slice(index, index)):
        commit: Commitment = "known" if entry.index <= host.server.commit_index else "open"
        look = TileLook(
            entry.term if secrecy.shows_terms else 0,
            tile_text(entry),
            (font, font),
            has_term=secrecy.shows_terms,
            is_no_op=not tile_text(entry),
            commit=commit
            if has_memory and secrecy.shows_known_commits and "commit_index" not in host.unknown
            else "hidden",
            is_in_memory=is_unsaved(moment, host, entry.index),
            is_harmed=(lane, entry.index) in harm.tiles,
        )
        if change := change_at(members, entry.index):
            look = with_change(look, change)
        tiles[entry.index] = look
    return tiles
