"""A stage whose real time the test controls, and what a viewer sees on it."""

import warnings
from collections.abc import Iterator
from random import Random
from typing import NamedTuple

import numpy as np

from raftviz import Simulation
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs.motions import card_motions
from raftviz.ui.stage.logs.pieces import CommittedLook
from raftviz.ui.stage.motion.gestures import Gesture
from raftviz.ui.stage.widget import Stage
from tests.ui.user import ManualClock

PASSENGERS = "Ann", "Bob", "Cy", "Dan", "Eve", "Fay"
ELECTED = "timeout S1\nrun 100ms"


class Sighting(NamedTuple):
    """The visible part of a piece or an actor. ``look`` is None for a shape that is no piece."""

    look: object
    box: Box
    is_traveling: bool = False

    @property
    def is_tile(self) -> bool:
        return isinstance(self.look, TileLook | CommittedLook)


def gestures_on(stage: Stage) -> set[Gesture]:
    """Return the gestures of the running motions."""
    running = [*stage.canvas.motions._running, *stage.logs.motions._running]
    return {actor.gesture for motion, _, _ in running for actor in motion.actors}


class Viewer:
    """Stands after the scenario ``before``, with the events of ``ahead`` still to come."""

    def __init__(self, before: str, ahead: str, *, size=(1000, 400), moves=True, **settings):
        simulation = Simulation(**{"servers": 3, "seed": 1, "machine": "seats", **settings})
        with warnings.catch_warnings(action="ignore"):  # A random action can be without effect.
            simulation.do(before)
            count = simulation._session.count
            simulation.do(ahead)
        self.session, self.clock = simulation._session, ManualClock()
        self.end = self.session.count
        self.session.seek_event(count - 1)
        self.controller = SessionController(self.session, self.clock)
        self.stage = Stage()
        self.stage.motion.source = self.controller if moves else None
        self.stage.resize(*size)
        self.stage.grab()
        self.show()

    def show(self) -> None:
        self.stage.set_violations(self.session.staged_violations)
        self.stage.show_moment(self.session.moment, self.controller.caption.subject)
        self.stage.grab()

    def step(self) -> None:
        self.controller.travel(self.session.step)
        self.show()

    def wait(self, real_ms: float) -> None:
        self.clock.now_s += real_ms / 1000
        self.show()

    def steps(self) -> Iterator[None]:
        """Yield after each of the events ahead."""
        while self.session.count < self.end:
            self.step()
            yield

    def gestures_ahead(self) -> set[Gesture]:
        """Return the gestures that the events ahead begin."""
        found = set()
        for _ in self.steps():
            found |= self.gestures
            self.wait(2000)
        return found

    @property
    def gestures(self) -> set[Gesture]:
        return gestures_on(self.stage)

    def pixels(self) -> np.ndarray:
        image = self.stage.grab().toImage()
        return np.frombuffer(image.constBits(), np.uint8).reshape(-1, 4).astype(int)

    def sightings(self) -> Iterator[Sighting]:
        """Yield all that the cards show now."""
        picture = self.stage.logs._picture
        cast = self.stage.logs.motions.cast(picture, picture.grid.layout, card_motions)
        for piece in picture.pieces:
            if piece.id not in cast.hidden:
                yield Sighting(piece.look, piece.box)
            for actor, pose in cast.actors.get(piece.id, ()):
                look, (wide, high) = piece.look, piece.box[2:]
                if shape := actor.shape:
                    is_tile = shape.key[:2] == ("lock", False)
                    look = shape.key[2 if is_tile else 0]
                    wide, high = shape.wide - 4, shape.high - 4
                x, y = piece.box.moved(*actor.at).at(0.5, 0.5)
                window = actor.window or Box.around(0, 0, wide / 2 + 2, high / 2 + 2)
                dx, dy = (pose.way * way for way in actor.way)
                box = Box.around(x + dx, y + dy, pose.scale * wide / 2, pose.scale * high / 2)
                left, top = window.moved(x, y).at(pose.left, pose.top)
                right, bottom = window.moved(x, y).at(pose.right, pose.bottom)
                left, top = max(left, box.x), max(top, box.y)
                right, bottom = min(right, box.x + box.w), min(bottom, box.y + box.h)
                if min(pose.opacity, right - left, bottom - top) > 0:
                    seen = Box(left, top, right - left, bottom - top)
                    yield Sighting(look, seen, is_traveling=max(abs(dx), abs(dy)) > 3)


def random_viewer(seed: int, actions: int = 9, **options) -> Viewer:
    """Return a viewer before a run with random bookings and faults, on a stage of a random size."""
    chance = Random(seed)
    servers, lines = chance.choice((3, 3, 5)), []
    for _ in range(actions):
        server, other = (f"S{number}" for number in chance.sample(range(1, servers + 1), 2))
        bookings = [f"request book {name} to {server}" for name in chance.sample(PASSENGERS, 3)]
        lines += chance.choice(
            (
                bookings,
                [f"request book {chance.choice(PASSENGERS)}"],
                [f"partition {server}", *bookings[:2], f"timeout {other}", "run 60ms", "heal"],
                [f"crash {server}", "run 30ms", f"restart {server}"],
                [f"timeout {server}"],
                [f"compact {server}"],
            )
        )
        lines.append(f"run {chance.choice((8, 25, 70))}ms")
    size = chance.choice((760, 900, 1100)), chance.choice((260, 380, 520))
    return Viewer(ELECTED, "\n".join(lines), size=size, servers=servers, seed=seed, **options)
