"""Simulated clusters for tests of the diagrams."""

from collections.abc import Callable

import attrs

from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.properties.properties import LIVENESS, Violation
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.server import Candidate, Leader
from raftviz.ui.stage.model.cards.facts import facts_of
from raftviz.ui.stage.model.cards.notes import note_of
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.frames import RingPictures
from raftviz.ui.stage.ring.picture import NO_MARKS, ClusterPicture, Marks
from raftviz.ui.stage.timeline.index import TimelineIndex

SIZE = (1000.0, 700.0)


def world(servers: int = 5, until_ms: int = 0, **settings: object) -> World:
    """Return a simulated cluster that has run for ``until_ms``."""
    made = World.at(new_history(Settings(servers=servers, **settings)))
    made.run_until(ms(until_ms))
    return made


def timeline_index(
    history: History, branch: Branch, parent: TimelineIndex | None = None
) -> TimelineIndex:
    """Return the timeline data of all events of a branch."""
    index = TimelineIndex(history, branch, parent)
    index.extend()
    return index


def step_until(seen: World, what: Callable[[World], bool]) -> World:
    """Simulate until a condition is true."""
    for _ in range(20_000):
        if what(seen):
            return seen
        seen.step()
    raise AssertionError("it never came to that")


def now(seen: World) -> Moment:
    """Return the latest moment of a simulation."""
    return Moment(seen.history, seen.branch, len(seen.branch), seen.time_us)


def violated(seen: World, *servers: int) -> tuple[Violation, ...]:
    """Return a violation of liveness by these servers in the last event."""
    place = seen.branch.number, len(seen.branch) - 1, seen.time_us
    return (Violation(LIVENESS, *place, "", frozenset(servers)),)


def frame_at(
    moment: Moment,
    violations: tuple[Violation, ...] = (),
    *,
    subject: SentenceSubject = NO_SUBJECT,
    is_still: bool = True,
) -> StageFrame:
    """Return the frame of the stage for a moment."""
    return StageFrame(stage_state(moment, violations), moment.time_us, subject, is_still=is_still)


def picture(
    seen: World | Moment,
    time_us: float | None = None,
    *,
    size: tuple[float, float] = SIZE,
    text_scale: float = 1.0,
    marks: Marks = NO_MARKS,
    reduced_motion: bool = False,
    **looks: object,
) -> ClusterPicture:
    """Return the cluster diagram for a moment, or for the latest one. ``looks`` go to ``frame_at``."""
    frame = frame_at(now(seen) if isinstance(seen, World) else seen, **looks)
    if time_us is not None:
        frame = attrs.evolve(frame, time_us=time_us)
    return RingPictures().picture(frame, size, text_scale, marks, reduced_motion=reduced_motion)


def texts_of(shown: ClusterPicture) -> list[str]:
    """Return the words of the sides and of the badge of bugs."""
    placed = *shapes.ground(shown), *shapes.side_captions(shown)
    return [shape.about for shape, _, _ in placed if shape.about]


def leader(seen: World) -> int:
    """Return the id of the leader."""
    return next(h.id for h in seen.hosts.values() if h.is_up and isinstance(h.server.role, Leader))


def candidate(seen: World) -> int:
    """Return the id of the first candidate, or 0."""
    hosts = seen.hosts.values()
    return next((h.id for h in hosts if isinstance(h.server.role, Candidate) and h.is_up), 0)


def quiet_world() -> World:
    """Return a cluster with a leader, clients and messages between servers."""
    seen = world(until_ms=1_000, requests_us=ms(60))
    return step_until(seen, lambda it: len(it.flights) >= 4)


def election_world() -> World:
    """Return a cluster with a candidate and a crashed leader."""
    seen = world(until_ms=900)
    perform(seen, acts.Crash(leader(seen)))
    return step_until(seen, lambda it: candidate(it) > 0)


def world_with_lost_message() -> tuple[World, Flight]:
    """Return a cluster in which a message was just lost."""
    seen = world(loss=0.5, until_ms=400)
    seen = step_until(seen, lambda it: isinstance(it.branch[len(it.branch) - 1].event, Lost))
    event = seen.branch[len(seen.branch) - 1].event
    assert isinstance(event, Lost)
    return seen, event.flight


def notes_in(moment: Moment) -> dict[int, list[str]]:
    """Return the parts of the note and then the facts, for the servers that have any."""
    state = stage_state(moment)
    found = {}
    for server, host in state.cluster.hosts.items():
        note = note_of(state, host, ())
        found[server] = [*(note.lines if note else ()), *facts_of(state, host)]
    return {server: lines for server, lines in found.items() if lines}
