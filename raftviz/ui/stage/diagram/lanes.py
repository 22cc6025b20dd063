"""What a lane shows of its server: its term and role along the way, and its role or log at the end."""

from collections.abc import Sequence
from typing import NamedTuple

from raftviz.core.changes.change import ChangeKind
from raftviz.core.explain.findings.member_changes import change_at, changes_in_log
from raftviz.core.explain.harms.harm import Harm
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.raft.server import Leader, role_name
from raftviz.ui.base.theme.entry_tile import Commitment, TileLook, tile_text, with_change
from raftviz.ui.stage.diagram.model import CLIENTS, Diagram
from raftviz.ui.stage.model.messages import shown_term

_MOST_COLUMNS = 3


class LaneState(NamedTuple):
    """How a lane looks. A hidden or unknown ``term`` is 0, and such a ``role`` is empty."""

    term: int = 0
    role: str = ""
    is_up: bool = True
    leads: bool = False


def lane_state(moment: Moment, lane: int, count: int) -> LaneState | None:
    """Return the state of a lane after ``count`` events, or None if its server does not exist yet."""
    if lane == CLIENTS:
        return LaneState()
    host, secrecy = moment.history.part_at(moment.branch, lane, count), moment.secrecy
    if not isinstance(host, Host):
        return None
    term = shown_term(host) if secrecy.shows_terms else 0
    if not host.is_up and "status" not in host.unknown:
        return LaneState(term, host.status_word, is_up=False)
    if "role" in host.unknown or not secrecy.shows("roles"):
        return LaneState(term)
    return LaneState(term, role_name(host.server), leads=isinstance(host.server.role, Leader))


def lane_name(moment: Moment, lane: int) -> str:
    """Return the name at the start of a lane."""
    return "clients" if lane == CLIENTS else moment.naming.name(lane)


def in_order_of_sides(lanes: list[int], diagram: Diagram) -> list[int]:
    """Return lanes so that the servers of each side of the last partition are neighbors."""
    end = diagram.scope.end
    networks = (end.history.network_at(end.branch, number) for number in reversed(diagram.events))
    network = next((network for network in networks if network.groups), None)
    if network is None:
        return lanes
    servers = [lane for lane in lanes if lane != CLIENTS]
    return sorted(
        lanes,
        key=lambda lane: (
            lane
            and min(
                other for other in servers if other == lane or not network.is_parted(lane, other)
            )
        ),
    )


def longest_text(diagrams: Sequence[Diagram], columns: range) -> str:
    """Return the longest command among the tiles at the ends of the lanes."""
    hosts = (host for diagram in diagrams for host in diagram.scope.end.state.hosts.values())
    entries = (
        entry for host in hosts for entry in shown_log(host).slice(columns.start, columns.stop - 1)
    )
    return max(map(tile_text, entries), key=len, default="")


def log_columns(diagrams: Sequence[Diagram]) -> range:
    """Return the indexes that the ends of the lanes show. If logs do not matter, there are none."""
    marks = (mark for diagram in diagrams for mark in diagram.marks if mark.lane != CLIENTS)
    carried = (
        entry for diagram in diagrams for arrow in diagram.arrows for entry in arrow.words.entries
    )
    scope = diagrams[0].scope
    harm = scope.harm
    wanted = [scope.entry.index] if scope.entry else [index for _, index in harm.tiles | harm.gaps]
    has_entries = any(mark.tile or mark.kind is ChangeKind.INSTALL for mark in marks) or any(
        entry.command for entry in carried
    )
    hosts = [host for diagram in diagrams for host in diagram.scope.end.state.hosts.values()]
    is_unknown = any("log" in host.unknown for host in hosts)
    if not (wanted or has_entries) or is_unknown or scope.end.secrecy.hides_cards:
        return range(0)
    last = max(shown_log(host).last_index for host in hosts)
    first = max(1, min([last - _MOST_COLUMNS + 1, *wanted]))
    return range(first, min(first + _MOST_COLUMNS, last + 1))


def log_tiles(
    moment: Moment, lane: int, columns: range, harm: Harm, font: int
) -> dict[int, TileLook]:
    """Return the tiles at the end of a server's lane, by their indexes."""
    host, secrecy, tiles = moment.state.hosts[lane], moment.secrecy, {}
    members = changes_in_log(moment, host)
    for entry in shown_log(host).slice(columns[0], columns[-1]):
        commit: Commitment = "known" if entry.index <= host.server.commit_index else "open"
        look = TileLook(
            entry.term if secrecy.shows_terms else 0,
            tile_text(entry),
            (font, font),
            has_term=secrecy.shows_terms,
            is_no_op=not tile_text(entry),
            commit=commit
            if secrecy.shows_known_commits and "commit_index" not in host.unknown
            else "hidden",
            is_harmed=(lane, entry.index) in harm.tiles,
        )
        tiles[entry.index] = with_change(look, change_at(members, entry.index))
    return tiles
