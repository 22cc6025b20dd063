"""Lists which symbols the cluster diagram of a shared page shows after each event, and where.

The positions come from ``cluster_picture``.
"""

from collections.abc import Callable, Hashable
from operator import attrgetter

from raftviz.sim.history import Moment
from raftviz.sim.host import Host
from raftviz.sim.units import NEVER
from raftviz.ui.cluster.picture import ClusterPicture
from raftviz.ui.cluster.scene import cluster_picture, trajectories, with_clients
from raftviz.ui.help.legend_model import kinds_in
from raftviz.ui.share.diagram_symbols import DiagramSymbols
from raftviz.ui.share.drawings import Table, Track
from raftviz.ui.share.message_tracks import MessageTracks
from raftviz.ui.share.ring_changes import RingChanges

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
        self._changes = RingChanges()
        self._servers = Track()
        self._faces: dict[Hashable, int] = {}
        """The list of the servers' symbols, by the ``writers`` of ``RingChanges``."""
        self._rings: dict[int, int] = {}
        """The list with the symbols of each server's timer."""
        self._timers: dict[int, Track] = {}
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
        is_new = changes.follow(moment, broken)
        if is_new:
            self._faces.clear()
            self._plan = trajectories(moment, self._size, self._text_scale).plan
        if changes.writers not in self._faces:
            picture = cluster_picture(
                moment, moment.time_us, self._size, broken=broken, text_scale=self._text_scale
            )
            self._note_layers(count, picture)
            self._note_servers(picture)
        elif self._picture and last and last.part < 0:
            self._note_layers(count, with_clients(self._picture, self._plan, moment))
        self._servers.note(count, self._faces[changes.writers])
        if is_new:
            for host in moment.state.hosts.values():
                self._note_timer(count, host)
        elif last and isinstance(last.after, Host):
            self._note_timer(count, last.after)
        self._messages.note(count, moment, self._plan)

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

    def _note_servers(self, picture: ClusterPicture) -> None:
        known, number = len(self._lists), self._lists.number
        self._faces[self._changes.writers] = number(tuple(self._symbols.servers(picture)))
        self._rings = {sign.id: number(self._symbols.timer(sign)) for sign in picture.servers}
        if len(self._lists) > known:
            self.kinds.update(kinds_in(picture))

    def _note_timer(self, count: int, host: Host) -> None:
        timer = None
        if host.is_up and host.timer_us < NEVER:
            since_us = host.timer_from_us
            timer = self._rings[host.id], since_us - self._start_us, host.timer_us - since_us
        self._timers.setdefault(host.id, Track()).note(count, timer)
