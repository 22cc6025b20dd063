"""The commands that a server, a message or a link offers, on the buttons beside it and to screen readers."""

from collections.abc import Callable
from typing import Any

from raftviz.core.session.selection import Picked, PickedLink, PickedMessage, PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import HeldFlight
from raftviz.raft.server import Leader
from raftviz.system.immutable import value
from raftviz.ui.stage.ring.touch.island_moves import isolate, other_islands, rejoin
from raftviz.ui.stage.ring.touch.links import cut_link, restore_link


@value
class Offer:
    """A command of ``ring/commands.py``, with a short title.

    ``suits`` tells whether the command makes sense for the number of a server, or for a selected message
    or link. If the offer ``shares_line``, its button stands to the right of the previous one.
    """

    title: str
    command: str
    suits: Callable[[Moment, Any], bool] = lambda *_: True
    shares_line: bool = False


def _has_effect(kind: type[acts.ServerAction]) -> Callable[[Moment, int], bool]:
    return lambda moment, server: not kind(server).why_not(moment.state)


def _is_leader(moment: Moment, server: int) -> bool:
    host = moment.state.hosts[server]
    return host.is_up and isinstance(host.server.role, Leader)


def _is_shown_as_leader(moment: Moment, server: int) -> bool:
    if "roles" not in moment.secrecy.details:  # All servers look alike, so they offer the same.
        return True
    return _is_leader(moment, server) and server not in moment.secrecy.unmarked_servers


def _takes_requests(moment: Moment, server: int) -> bool:
    if moment.secrecy.precedes_raft and "other_servers" in moment.secrecy.details:
        # The lesson could not explain why a follower rejects the request.
        return _is_leader(moment, server)
    return _is_shown_as_leader(moment, server)


def _can_isolate(moment: Moment, server: int) -> bool:
    return isolate(moment.state, server) is not None


def _is_on_small_island(moment: Moment, server: int) -> bool:
    state = moment.state
    sizes = [*map(len, other_islands(state, server))]
    return rejoin(state, server) is not None and len(state.hosts) - sum(sizes) <= sizes[0]


def _is_held(moment: Moment, message: PickedMessage) -> bool:
    return isinstance(moment.state.flights[message.flight_id], HeldFlight)


def _can_start_election(moment: Moment, server: int) -> bool:
    return _has_effect(acts.Timeout)(moment, server) and not _is_shown_as_leader(moment, server)


def _can_cut(moment: Moment, picked: Picked) -> bool:
    return cut_link(moment.state, picked) is not None


def _can_restore(moment: Moment, picked: Picked) -> bool:
    return restore_link(moment.state, picked) is not None


BUTTON_COUNT = 5

_TIME_OUT = (Offer("Time out", "timeout", _can_start_election),)

_OF_SERVER = (
    (
        Offer("Restart", "restart", _has_effect(acts.Restart)),
        Offer("Resume", "resume-server", _has_effect(acts.Resume)),
        Offer("Crash", "crash", _has_effect(acts.Crash)),
    ),
    _TIME_OUT,
    (Offer("Write", "request-to", _takes_requests),),
    (Offer("Read", "read-from", _takes_requests, shares_line=True),),
    (Offer("Rejoin", "rejoin", _is_on_small_island), Offer("Isolate", "isolate", _can_isolate)),
    (Offer("Pause", "pause-server", _has_effect(acts.Pause)),),
)
_OF_MESSAGE = (
    (Offer("Drop", "drop"),),
    (Offer("Cut this link", "cut-link", _can_cut, shares_line=True),),
    (Offer("Deliver now", "deliver"),),
    (
        Offer("Release", "hold", _is_held, shares_line=True),
        Offer("Hold", "hold", lambda *of: not _is_held(*of), shares_line=True),
    ),
    (Offer("Duplicate", "duplicate"),),
)
_OF_LINK = (
    (Offer("Cut this link", "cut-link", _can_cut),),
    (Offer("Restore this link", "restore-link", _can_restore),),
    (),
)
"""Each row but the last is one button. So a command stays in its place when a server changes its role."""

OFFERS = tuple(offer for row in (*_OF_SERVER, *_OF_MESSAGE, *_OF_LINK) for offer in row)


def _rows(
    moment: Moment, picked: Picked | None
) -> tuple[tuple[tuple[Offer, ...], ...], int | Picked]:
    if isinstance(picked, PickedServer) and picked.id in moment.state.hosts:
        details = moment.secrecy.details
        rows = _OF_SERVER if "other_servers" in details else (*_OF_SERVER[:4], ())
        return tuple(row for row in rows if row is not _TIME_OUT or "roles" in details), picked.id
    if isinstance(picked, PickedMessage) and picked.flight_id in moment.state.flights:
        return _OF_MESSAGE, picked
    if isinstance(picked, PickedLink):
        return _OF_LINK, picked
    return (), 0


def suitable_offers(moment: Moment, picked: Picked) -> list[Offer]:
    """Return all commands that make sense for an object now."""
    rows, target = _rows(moment, picked)
    return [offer for row in rows for offer in row if offer.suits(moment, target)]


def button_offers(moment: Moment, picked: Picked | None) -> list[Offer]:
    """Return the command of each button: the first suitable one of its row, or else the last one."""
    rows, target = _rows(moment, picked)
    return [
        next((offer for offer in row if offer.suits(moment, target)), row[-1]) for row in rows[:-1]
    ]
