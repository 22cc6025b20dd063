"""Lists which symbols the cluster diagram of a shared page shows after each event, and where.

Everything derives from the ``StageState``: a layer gets a new list of symbols when its part of the state differs.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence

from msgspec.structs import replace

from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.explain.majorities.argument import MajorityArgument
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.host import Host
from raftviz.raft.server import Leader
from raftviz.ui.help.legend_model import client_kind, kinds_in
from raftviz.ui.stage.model.ring import (
    RingState,
    ring_occupants,
    ring_state,
    shown_clients,
    shows_groups,
    voter_tints,
)
from raftviz.ui.stage.model.servers import ServerState, timer_of
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.motion.cues import Cue
from raftviz.ui.stage.ring import shapes, signs
from raftviz.ui.stage.ring.group_areas import groups_sign
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.link_glyphs import UNDER_MAJORITY
from raftviz.ui.stage.ring.motions import ring_motions, tally_id
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.scene import still_parts
from raftviz.ui.stage.ring.tally_layout import tally_signs, waiting_links
from raftviz.ui.teaching.export.drawings import Table, ValueTrack
from raftviz.ui.teaching.export.message_tracks import MessageTracks
from raftviz.ui.teaching.export.motion_tracks import MotionTrack, page_id
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols


def _layer_inputs(state: StageState) -> tuple[object, ...]:
    return state.backdrop, state.sides, state.servers, state.clients


class DiagramTracks:
    """Collects what the diagram shows. Pass all states to ``observe``, in order."""

    def __init__(
        self, symbols: ShapeSymbols, stretch: Stretch, size: tuple[float, float], text_scale: float
    ) -> None:
        self._symbols, self._start = symbols, stretch.moment(stretch.start.count)
        self._size, self._text_scale = size, text_scale
        self.kinds: set[str] = set()
        """The ids of the rows of the legend that explain the symbols so far."""
        self._inputs: tuple[object, ...] = ()
        self._plan: RingLayout | None = None
        self._lists = Table()
        self._layers: dict[str, ValueTrack] = defaultdict(ValueTrack)
        self._shown: dict[str, Hashable] = {}
        self._known: dict[Hashable, int] = {}
        self._timers: dict[int, ValueTrack] = defaultdict(ValueTrack)
        self._idle_links: set[float] = set()
        """The symbols of idle links, which the page paints fainter under a majority."""
        self._hosts: Mapping[int, Host] = {}
        self._argument: MajorityArgument | None = None
        self._motions = MotionTrack(symbols)
        self._still: tuple[object, ClusterPicture] | None = None
        self.messages = MessageTracks(symbols, stretch, self.kinds)

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        return {
            **self._layers,
            "size": self._size,
            "lists": self._lists.rows,
            "idleLinks": sorted(self._idle_links),
            "underMajority": UNDER_MAJORITY,
            "timers": [*self._timers.values()],
            "motions": self._motions.data,
            **self.messages.data,
        }

    def observe(self, steps: Iterable[tuple[int, StageState, SentenceSubject]]) -> None:
        """Add the next states. A step has its number of events in the page, and the subject of the last one."""
        planned = []
        for count, state, subject in steps:
            # Most events change only timers and messages.
            cluster, inputs = state.cluster, _layer_inputs(state)
            if self._plan is None or inputs != self._inputs:
                self._inputs, self._plan = inputs, self._observe_layers(count, state)
            around = (state.servers, waiting_links(state.clients)) if state.tallies else ()
            tallies = self._plan, state.tallies, around
            self._observe("tallies", count, tallies, self._tallies, state)
            if cluster.hosts is not self._hosts:
                self._observe_timers(count, state)
            # False says that the groups of an earlier event are outdated.
            kept = (
                self._argument if self._argument and shows_groups(state, self._argument) else None
            )
            self._argument = subject.argument or kept
            if self._argument:
                self._layers["groups"].observe(count, self.groups(subject, state))
            else:
                tints = voter_tints(state)
                self._layers["groups"].observe(count, self._areas(tints, state) if tints else False)
            planned.append((count, self._plan, state, subject))
        self.messages.observe(planned)

    def observe_motions(
        self, count: int, before: StageState, state: StageState, cues: Sequence[Cue]
    ) -> None:
        """Add the motions of an event that has been observed."""
        old = self._picture(before)
        for lost in [cue.lost for cue in cues if cue.lost]:
            old = replace(old, tokens=self.messages.last_signs(lost))
        motions = ring_motions(self._symbols.typeface, old, self._picture(state), cues)
        self._motions.observe(count, motions)

    def _picture(self, state: StageState) -> ClusterPicture:
        """Return the parts that motions need. Most changes of a log leave them the same."""
        inputs = _layer_inputs(state), state.tallies, state.moment.secrecy, state.moment.staging
        if self._still is None or self._still[0] != inputs:
            ring = ring_state(state)
            plan = signs.layout_of(ring.occupants, self._size, self._text_scale)
            self._still = inputs, still_parts(plan, ring)
        return self._still[1]

    def groups(self, subject: SentenceSubject, state: StageState) -> Hashable:
        """Return the symbol of the two groups with which a sentence argues, or None."""
        if subject.argument is None or not shows_groups(state, subject.argument):
            return None
        return self._areas(subject.argument, state)

    def _areas(self, argument: MajorityArgument, state: StageState) -> Hashable:
        plan = signs.layout_of(ring_occupants(state), self._size, self._text_scale)
        self.kinds.add("groups")
        sign = groups_sign(
            plan, argument, tally_signs(plan, state.tallies, state.servers, state.clients)
        )
        return self._symbols.spot(shapes.groups(sign, plan))

    def _observe_layers(self, count: int, state: StageState) -> RingLayout:
        """Add the symbols that stand still, and return their layout."""
        plan = signs.layout_of(ring_occupants(state), self._size, self._text_scale)
        network = state.network_view, *[server.status for server in state.servers]
        ground = plan, state.backdrop, state.sides, network, state.clients if plan.sides else ()
        self._observe("ground", count, ground, self._ground, state)
        self._observe("sideWords", count, ground, self._side_words, state)
        self._observe("clients", count, (plan, state.clients), self._clients, state)
        self._observe("servers", count, (plan, state.servers), self._servers, state)
        return plan

    def _observe_timers(self, count: int, state: StageState) -> None:
        before, self._hosts = self._hosts, state.cluster.hosts
        for server, host in self._hosts.items():
            # An option can start the timer of a leader without changing the leader.
            if before.get(server) is not host or type(host.server.role) is Leader:
                if timer := timer_of(state.moment, host, state.backdrop.around):
                    start_us, end_us = timer
                    timer = start_us - self._start.time_us, end_us - start_us
                self._timers[server].observe(count, timer)

    def _observe(
        self,
        layer: str,
        count: int,
        shown: tuple[RingLayout, *tuple[Hashable, ...]],
        rows: Callable[[RingLayout, StageState], Iterable[Hashable]],
        state: StageState,
    ) -> None:
        if shown != self._shown.get(layer):
            self._shown[layer], key = shown, (layer, shown)
            if (number := self._known.get(key)) is None:
                number = self._known[key] = self._lists.number(tuple(rows(shown[0], state)))
            self._layers[layer].observe(count, number)

    def _ground(self, plan: RingLayout, state: StageState) -> Iterable[Hashable]:
        picture = still_parts(plan, ring_state(state))
        self.kinds.update(kinds_in(picture))
        self._idle_links.update(self._symbols.spot(it)[0] for it in shapes.idle_links(picture))
        return map(self._symbols.spot, shapes.ground(picture))

    def _side_words(self, plan: RingLayout, state: StageState) -> Iterable[Hashable]:
        return map(self._symbols.spot, shapes.side_captions(still_parts(plan, ring_state(state))))

    def _clients(self, plan: RingLayout, state: StageState) -> Iterable[Hashable]:
        """Yield the address, the symbol and the outline of each client."""
        for client in shown_clients(state):
            self.kinds.add(client_kind(client))
            sign, spot = signs.client_sign(plan, client), self._symbols.spot
            yield client.id, spot(shapes.client(sign)), spot(shapes.outline(sign))

    def _tallies(self, plan: RingLayout, state: StageState) -> Iterable[Hashable]:
        """Yield the parts of the tallies. The part with the slots has an identity."""
        for sign in tally_signs(plan, state.tallies, state.servers, state.clients):
            self.kinds.add("tally")
            slots = self._symbols.spot(shapes.tally(sign))
            for spot in map(self._symbols.spot, shapes.tallies([sign])):
                yield (*spot, "", page_id(tally_id(sign))) if spot == slots else spot

    def _servers(self, plan: RingLayout, state: StageState) -> Iterable[Hashable]:
        ring = ring_state(state)
        self.kinds.update(kinds_in(still_parts(plan, ring)))
        return (self._server(plan, ring, server) for server in state.servers)

    def _server(self, plan: RingLayout, ring: RingState, server: ServerState) -> Hashable:
        """Return a server's address, disc, outline, timer and crown."""
        sign, symbols = signs.server_sign(plan, ring, server), self._symbols
        (disc, x, y), (radius, arc, knob) = shapes.server(sign), shapes.timer(sign.face)
        about = f"{server.name}: {server.words}" if server.words else server.name
        return (
            server.id,
            symbols.spot((disc._replace(key=(disc.key, about), about=about), x, y)),
            symbols.spot(shapes.outline(sign)),
            (*symbols.spot((arc, x, y)), symbols.number(knob), radius),
            symbols.spot(shapes.crown(sign)) if sign.face.has_crown else None,
        )
