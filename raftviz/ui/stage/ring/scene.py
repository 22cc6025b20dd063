"""Calculates the cluster diagram for a frame of the stage.

Between two events, only timers, messages and motions change. All other parts are calculated once per event.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedLink,
    PickedMessage,
    PickedServer,
)
from raftviz.core.sim.details import Details
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.raft.server import Leader
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.ring import signs
from raftviz.ui.stage.ring.group_areas import groups_sign
from raftviz.ui.stage.ring.lanes import Lane, link_of
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.message_data import LaneSign, Way
from raftviz.ui.stage.ring.message_layout import (
    MOST_CAPSULES,
    MOST_LANES,
    TokenPlacer,
    Trajectories,
    fitted_signs,
    trajectories,
)
from raftviz.ui.stage.ring.picture import NO_MARKS, ClusterPicture, Marks
from raftviz.ui.stage.ring.symbol_data import LinkSign, ServerSign

_TIMER_STEPS, _LANE_STEPS = 12, 4
"""With *Reduced motion*, timers and messages have only this number of positions."""


def cluster_picture(
    frame: StageFrame, size: tuple[float, float], text_scale: float = 1.0, marks: Marks = NO_MARKS
) -> ClusterPicture:
    """Return the cluster diagram for a single frame. ``size`` is in logical pixels."""
    return RingScene().picture(frame, size, text_scale, marks)


def has_timer(host: Host, details: Details) -> bool:
    """Return whether the election timer of a server is running, and the stage shows it."""
    is_running = host.is_up and host.timer_us < NEVER and type(host.server.role) is not Leader
    return is_running and "timers" in details


class RingScene:
    """Calculates the diagrams of successive frames, and keeps the parts that stay the same."""

    def __init__(self) -> None:
        self._of: tuple[object, ...] = ()
        self._laid: Trajectories | None = None

    def picture(
        self,
        frame: StageFrame,
        size: tuple[float, float],
        text_scale: float = 1.0,
        marks: Marks = NO_MARKS,
        *,
        reduced_motion: bool = False,
    ) -> ClusterPicture:
        """Return the cluster diagram for a frame."""
        state, time_us, clock = frame.state, frame.time_us, frame.clock
        of = (state, size, text_scale, frame.subject, frame.is_still, marks)
        if of != self._of:
            plan = signs.layout_of(state, size, text_scale)
            self._laid = trajectories(plan, state, self._laid)
            self._of, self._still = of, still_parts(plan, frame, marks)
            self._rank(self._laid.flying, frame, marks)
        steps, plan = _LANE_STEPS * reduced_motion, self._still.plan
        tokens = self._tokens.at(time_us, steps)
        parts = [way.part(time_us, steps) for way, _ in self._wishes]
        # A capsule would flicker if it gave way to each heartbeat that passes.
        dots = [sign.box for sign in tokens] if frame.is_still else []
        dots += [box for _, box, _ in self._still.groups.names] if self._still.groups else ()
        regrouping, offsets = state.setting.regrouping, None
        if (glide := clock.remaining(regrouping.start if regrouping else None)) and regrouping:
            before = signs.layout_of(state, size, text_scale, regrouping.before)
            offsets = [(glide * dx, glide * dy) for dx, dy in signs.glide_offsets(plan, before)]
        return replace(
            self._still,
            servers=tuple(self._servers(frame, offsets, _TIMER_STEPS * reduced_motion)),
            lanes=self._lanes,
            passed=tuple([way.part(time_us, steps) for way in self._leading]),
            tokens=tokens,
            capsules=fitted_signs(self._wishes, parts, dots) if parts else (),
            opacity=(1 - glide) ** 3,
        )

    def _rank(self, ways: Sequence[Way], frame: StageFrame, marks: Marks) -> None:
        """Order the messages by their right to have words, and find the lanes in use."""
        selected = marks.selected.flight_id if isinstance(marks.selected, PickedMessage) else None
        number, named = frame.subject.number, frame.subject.messages or ()

        def is_wanted(way: Way) -> bool:
            is_subject = way.event == number or way.flight_id in named or way.flight_id == selected
            return frame.is_still and is_subject

        worded = [way for way in ways if way.look.says]
        if len(worded) > MOST_CAPSULES:
            worded = [way for way in worded if way.flight_id == selected or is_wanted(way)]
        worded.sort(key=lambda way: (way.flight_id != selected, not is_wanted(way), way.look.rank))
        del worded[MOST_CAPSULES:]
        self._wishes = [
            (way, way.look.full + way.look.capsules if is_wanted(way) else way.look.capsules)
            for way in worded
        ]
        ids = {way.flight_id for way in worded}
        self._tokens = TokenPlacer([way for way in ways if way.flight_id not in ids])
        # On a lane with several messages, the solid part ends at the most important one.
        leading: dict[Lane, Way] = {}
        for way in (*worded, *(self._tokens.ways if frame.is_still else ())):
            leading.setdefault(way.look.lane, way)
        self._leading = [*leading.values()] if len(leading) <= MOST_LANES else worded
        looks, size = (way.look for way in self._leading), self._still.plan.token
        self._lanes = tuple([LaneSign(look.lane, look.token, size, look.is_cut) for look in looks])

    def _servers(
        self, frame: StageFrame, offsets: list[signs.Offset] | None, steps: int
    ) -> Iterator[ServerSign]:
        state, time_us = frame.state, frame.time_us
        every = zip(self._still.servers, state.servers, state.cluster.hosts.values(), strict=True)
        for at, (sign, server, host) in enumerate(every):
            timer, crown, (dx, dy) = None, sign.crown, offsets[at] if offsets else (0, 0)
            if has_timer(host, state.details):
                span = host.timer_us - host.timer_from_us
                timer = max(0.0, min(1.0, (host.timer_us - time_us) / span)) if span > 0 else 0.0
                timer = round(timer * steps) / steps if steps else timer
            elif server.election and (rest := frame.clock.remaining(server.election.start)):
                from_x, from_y = signs.crown_offset(self._still.plan, server, sign)
                crown = rest * from_x, rest * from_y
            x, y = sign.x + dx, sign.y + dy
            yield ServerSign(sign.id, sign.face, x, y, sign.words, sign.votes, timer, crown)


def still_parts(plan: RingLayout, frame: StageFrame, marks: Marks = NO_MARKS) -> ClusterPicture:
    """Return the diagram without the parts that move between two events."""
    state, actors, argument = frame.state, frame.subject.actors, frame.subject.argument
    links = [*signs.link_signs(plan, state.setting.network)]
    for link in {marks.selected, marks.hovered}:
        if isinstance(link, PickedLink) and {link.source, link.target} <= {
            *plan.servers,
            *plan.clients,
        }:
            lane = link_of(plan, link.source, link.target)
            links.append(LinkSign(link.source, link.target, lane, "pointed", plan.token))
    subjects: list[Picked] = [*marks.highlighted]
    # If a lesson or an explanation highlights servers, these are the subject, except at a resting point.
    is_resting = frame.subject.messages is not None
    if is_resting or not any(isinstance(picked, PickedServer) for picked in subjects):
        subjects += [PickedServer(actor) if actor > 0 else PickedClient(actor) for actor in actors]
    return ClusterPicture(
        plan,
        tuple([signs.server_sign(plan, state, server) for server in state.servers]),
        signs.client_signs(plan, state, actors),
        signs.island_signs(plan, state),
        tuple(links),
        signs.rules_mark(plan, state.setting.bug_words),
        groups_sign(plan, argument) if argument and argument.holds_in(state.cluster) else None,
        subjects=tuple(dict.fromkeys(subjects)),
        marks=marks,
    )
