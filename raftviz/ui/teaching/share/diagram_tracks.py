"""Lists which symbols the cluster diagram of a shared page shows after each event, and where.

The positions come from ``cluster_picture``.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable
from operator import attrgetter

import attrs

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.scene import cluster_picture, with_clients
from raftviz.ui.stage.ring.symbol_data import ServerSign
from raftviz.ui.teaching.help.legend_model import kinds_in
from raftviz.ui.teaching.share.diagram_symbols import DiagramSymbols, Spot
from raftviz.ui.teaching.share.drawings import Table, Track
from raftviz.ui.teaching.share.message_tracks import MessageTracks
from raftviz.ui.teaching.share.ring_changes import RingChanges

_LAYERS: dict[str, Callable[[ClusterPicture], object]] = {
    "links": attrgetter("links", "walls"),
    "clients": attrgetter("clients"),
    "resting": attrgetter("pips", "labels", "rules", "voters"),
}
"""The methods of ``DiagramSymbols`` that return a layer, and the parts of a picture that they read."""


class DiagramTracks:
    """Collects what the diagram shows. Call ``note`` for each moment, in order."""

    def __init__(
        self, symbols: DiagramSymbols, start_us: int, size: tuple[float, float], text_scale: float
    ) -> None:
        self._symbols, self._start_us = symbols, start_us
        self._size, self._text_scale = size, text_scale
        self.kinds: set[str] = set()
        """The ids of the rows of the legend that explain the symbols so far."""
        self._lists = Table()
        self._layers = {layer: Track() for layer in _LAYERS}
        self._picture: ClusterPicture | None = None
        self._clients: dict[int, Client] = {}
        self._changes = RingChanges()
        self._servers = Track()
        self._faces: dict[Hashable, int] = {}
        """The list of the servers' symbols, by the ``writers`` of ``RingChanges``."""
        self._writers: frozenset[int] = frozenset()
        self._signs: dict[int, ServerSign] = {}
        self._spots: dict[int, dict[bool, Spot]] = {}
        """The symbol of each server, by whether the server is writing to its disk."""
        self._rings: dict[int, int] = {}
        """The list with the symbols of each server's timer."""
        self._timers: dict[int, Track] = defaultdict(Track)
        self._taken = Track()
        self._messages = MessageTracks(symbols, start_us, self.kinds)

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        return {
            **self._layers,
            "servers": self._servers,
            "size": self._size,
            "lists": self._lists.rows,
            "timers": [*self._timers.values()],
            "taken": self._taken,
            **self._messages.data,
        }

    @property
    def lacks_leader(self) -> bool:
        """Whether no running server is a leader."""
        return self._changes.lacks_leader

    def note(self, count: int, moment: Moment, broken: dict[int, str]) -> None:
        """Add the diagram after the first ``count`` events of the page."""
        changes, last = self._changes, moment.last
        if changes.follow(moment, last, broken):
            self._arrange(count, moment, broken)
        elif self._picture and last and isinstance(last.after, Client):
            self._clients[last.part] = last.after
            clients = self._clients.values()
            self._note_layers(
                count, with_clients(self._picture, self._plan, clients, moment.naming)
            )
        elif last and isinstance(last.after, Host) and last.after is not last.before:
            self._note_timer(count, last.after)
        if changes.writers is not self._writers:
            self._note_servers(count)
        self._messages.note(count, moment, last, self._plan)

    def _arrange(self, count: int, moment: Moment, broken: dict[int, str]) -> None:
        state, size, scale = moment.state, self._size, self._text_scale
        self._clients = {**state.clients}
        self._plan = layout(size, tuple(state.hosts), tuple(state.clients), scale)
        picture = cluster_picture(moment, moment.time_us, size, broken=broken, text_scale=scale)
        self._note_layers(count, picture)
        self.kinds.update(kinds_in(picture))
        self._faces.clear()
        for sign in picture.servers:
            shown = self._signs.get(sign.id)
            if shown is None or (shown.face, shown.x, shown.y) != (sign.face, sign.x, sign.y):
                self._signs[sign.id], self._spots[sign.id] = sign, {}
                self._rings[sign.id] = self._lists.number(self._symbols.timer(sign))
            self._note_timer(count, state.hosts[sign.id])
        self._note_servers(count)

    def _note_layers(self, count: int, picture: ClusterPicture) -> None:
        known, number = len(self._lists), self._lists.number
        for layer, source in _LAYERS.items():
            if self._picture is None or source(picture) != source(self._picture):
                self._layers[layer].note(
                    count, number(tuple(getattr(self._symbols, layer)(picture)))
                )
                if layer == "resting":
                    boxes = (tuple(round(at, 2) for at in box) for box in picture.keep_free)
                    self._taken.note(count, number(tuple(boxes)))
        if len(self._lists) > known:
            self.kinds.update(kinds_in(picture))
        self._picture = picture

    def _note_servers(self, count: int) -> None:
        writers = self._writers = self._changes.writers
        if writers not in self._faces:
            for server, spots in self._spots.items():
                if (writes := server in writers) not in spots:
                    sign = self._signs[server]
                    face = attrs.evolve(sign.face, unwritten=writes)
                    spots[writes] = self._symbols.server(face, sign.x, sign.y)
            shown = [spots[server in writers] for server, spots in self._spots.items()]
            self._faces[writers] = self._lists.number(tuple(shown))
            self.kinds.update(["unwritten"] if writers else ())
        self._servers.note(count, self._faces[writers])

    def _note_timer(self, count: int, host: Host) -> None:
        timer = None
        if host.is_up and host.timer_us < NEVER:
            since_us = host.timer_from_us
            timer = self._rings[host.id], since_us - self._start_us, host.timer_us - since_us
        self._timers[host.id].note(count, timer)
