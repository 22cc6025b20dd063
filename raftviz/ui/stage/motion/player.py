"""Runs the motions of one view in real time."""

from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from typing import Generic, NamedTuple, TypeVar

from raftviz.ui.stage.motion.actors import Actor, Motion
from raftviz.ui.stage.motion.cues import Cue
from raftviz.ui.stage.motion.gestures import Pose, pose_at
from raftviz.ui.stage.motion.piece_id import PieceId

Picture = TypeVar("Picture")

_PATIENCE_MS = 500
"""If a view isn't painted for this long after an event, it's hidden, and has missed the motion."""


class Cast(NamedTuple):
    """What moves in one frame: the pieces to leave out, and the actors of each anchor in their poses."""

    hidden: Set[PieceId]
    actors: Mapping[PieceId, list[tuple[Actor, Pose]]]


NO_CAST = Cast(frozenset(), {})


class _Running(NamedTuple):
    motion: Motion
    start_ms: float
    end_ms: float


class MotionPlayer(Generic[Picture]):
    """Starts motions when a view paints the first picture after their cues.

    A motion leads on from the picture that was painted last, so it can't show what the viewer has never seen.
    """

    def __init__(self) -> None:
        self._painted: Picture | None = None
        self._layout: object = None
        self._cues: list[Cue] = []
        self._cued_ms = self._now_ms = 0.0
        self._running: list[_Running] = []
        self._origins: list[tuple[Picture, Sequence[Cue], float]] = []
        """The pictures, the cues and the times with which the running motions have begun."""

    @property
    def is_busy(self) -> bool:
        """Whether a motion is running, or may start with the next picture."""
        return bool(self._running or self._cues)

    def advance(self, now_ms: float) -> None:
        """Go to a real time, and forget the motions that have ended."""
        self._now_ms = now_ms
        if self._origins:
            self._running = [running for running in self._running if now_ms < running.end_ms]
            starts = {running.start_ms for running in self._running}
            self._origins = [origin for origin in self._origins if origin[2] in starts]
        if self._cues and now_ms - self._cued_ms > _PATIENCE_MS:
            self._cues, self._painted = [], None

    def cue(self, cues: Sequence[Cue]) -> None:
        """Note that events have just happened."""
        if cues:
            self._cues += cues
            self._cued_ms = self._now_ms

    def stop(self, *, is_jump: bool) -> None:
        """End all motions. After a jump, the picture that was painted last leads nowhere."""
        self._cues, self._running, self._origins = [], [], []
        if is_jump:
            self._painted = None

    def cast(
        self,
        picture: Picture,
        layout: object,
        plan: Callable[[Picture, Picture, Sequence[Cue]], Iterable[Motion]],
    ) -> Cast:
        """Return what moves in a picture that is about to be painted. ``plan`` finds the motions that lead to it.

        If the ``layout`` has changed, the running motions would miss their places, so they're planned again.
        """
        before, self._painted, cues, self._cues = self._painted, picture, self._cues, []
        earlier_layout, self._layout = self._layout, layout
        if self._running and layout != earlier_layout:
            self._running = []
            for origin, earlier_cues, start_ms in self._origins:
                self._start(plan(origin, picture, earlier_cues), start_ms)
        if before is not None and cues:
            self._origins.append((before, cues, self._cued_ms))
            self._start(plan(before, picture, cues), self._cued_ms)
        elif before is not None and self._running and before is not picture:
            self._start(plan(before, picture, ()), self._now_ms)
        return self._posed() if self._running else NO_CAST

    def _start(self, motions: Iterable[Motion], start_ms: float) -> None:
        for motion in motions:
            claims = set(motion.claims)
            others = [it for it in self._running if claims.isdisjoint(it.motion.claims)]
            if len(others) == len(self._running) or not motion.yields:
                self._running, end_ms = others, start_ms + motion.duration_ms
                if self._now_ms < end_ms:
                    self._running.append(_Running(motion, start_ms, end_ms))

    def _posed(self) -> Cast:
        hidden: set[PieceId] = set()
        actors: dict[PieceId, list[tuple[Actor, Pose]]] = {}
        for motion, start_ms, _ in self._running:
            hidden.update(motion.claims)
            for actor in motion.actors:
                pose = pose_at(actor.gesture, self._now_ms - start_ms - actor.delay_ms)
                actors.setdefault(actor.anchor, []).append((actor, pose))
        return Cast(hidden, actors)
