"""Plays a continuation scene by scene, slowly enough to read the text of each scene.

The continuation has its own session, on a copy of the list of branches. So the user's run gets no branch,
no event and no undo entry, and a lesson does not see the continuation.
"""

import copy
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate, pairwise
from typing import NamedTuple

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Property, Violation
from raftviz.core.session.playback import LONGEST_TICK_S
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor, EditError
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.details import Details
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.core.sim.staging import WATCHED_STORY
from raftviz.raft.sentences import Text
from raftviz.system.wide_text import estimated_words
from raftviz.tools.consequences.consequence import Continuation
from raftviz.tools.consequences.future import HARMS

READ_ONLY = "you're watching a different run. Press Esc to go back to your cluster"

_LEAD_S = 0.8
"""The pause before the first scene."""

_SHORTEST_S, _LONGEST_S, _EVENT_S = 1.0, 2.2, 0.25
"""The limits of the time in which the events of a scene happen, and the time for each event."""

_RESULT_S, _WORD_S = 0.8, 0.25
"""The least time for which the stage rests on the result of a scene, and the time to read a word of its text."""


class _Frame(NamedTuple):
    """The position that playback reaches after ``wall_s`` real seconds."""

    wall_s: float
    events: int
    time_us: float


def side_checker(home: Session, origin: Cursor, name: str) -> Checker:
    """Return the checker of a copy of the history, in which a story can branch off at ``origin``."""
    history = copy.copy(home.history)
    history.branches = [*history.branches]
    aside = Branch(-1, name, origin.branch, origin.count, int(origin.time_us))
    checker = home.checker.on_detached_branch(aside, names_causes=False)
    checker.history = history
    return checker


class ContinuationSession(Session):
    """Plays the history of a checker. Users can move in it, but not change it.

    ``stops`` are the positions before the first scene and after each scene. Each scene has one of the ``phrases``.
    """

    def __init__(
        self, checker: Checker, stops: Sequence[Cursor], phrases: Sequence[Text], secrecy: Secrecy
    ) -> None:
        super().__init__(checker.history, checker)
        start, *self._ends = stops
        self._start, self.phrases = start, phrases
        self.harms: tuple[Property, ...] = HARMS
        """The properties whose violations the stage shows. Lesser ones on the way would cover the story."""
        self.turning_stop = 0
        """The number of a stop at which playback waits for the user, or 0."""
        self.pace = 1.0
        """How many times faster than usual the scenes play."""
        self.spoilers.of_story = lambda: secrecy
        self.spoilers.staged = lambda: WATCHED_STORY
        self._frames = [_Frame(at_s, start.count, start.time_us) for at_s in (0, _LEAD_S)]
        self._begins_s = [_LEAD_S]
        for number in range(len(self._ends)):
            self._frames += self._frames_of(number)
            self._begins_s.append(self._frames[-1].wall_s)
        self._stop_s = self._begins_s[-1]
        self._wall_s, self._played = 0.0, self._start
        """How far playback has come, and its last position. The user can move away from this position."""
        self.restore_cursor(self._start)
        self.come_to_rest()

    @classmethod
    def of_continuation(
        cls,
        home: Session,
        start: Cursor,
        continuation: Continuation,
        name: str,
        me: int,
        details: Details | None = None,
    ) -> "ContinuationSession":
        """Continue the session ``home`` from ``start``, where the student has decided for the server ``me``."""
        checker = side_checker(home, continuation.origin(start), name)
        stops, known = continuation.open(checker, start, name), home.spoilers.secrecy
        secrecy = of_story(known, details)
        session = cls(checker, stops, continuation.phrases, secrecy)
        staging = attrs.evolve(
            WATCHED_STORY,
            own_server=me,
            decided_count=stops[0].count,
            labels=home.spoilers.staging.labels,
        )
        session.spoilers.staged = lambda: staging
        session.title = home.title
        return session

    def _frames_of(self, number: int) -> Iterator[_Frame]:
        """Yield the frames of a scene. No wait between two events takes longer than a message."""
        (begin_s, count, time_us), end = self._frames[-1], self._ends[number]
        words = estimated_words(str(self.phrases[number])) if self.phrases else 0
        moving_s = min(max(_SHORTEST_S, (end.count - count) * _EVENT_S), _LONGEST_S)
        # A lesson shows each text only while the stage rests on its result.
        length_s = moving_s + max(_RESULT_S, words * _WORD_S)
        counts = [*range(count, end.count + 1), end.count]
        times = [time_us, *map(end.branch.time_at, counts[1:-1]), end.time_us]
        longest_us = self.history.network_at(end.branch, count).longest_usual_latency_us
        gaps = (min(later - earlier, longest_us) for earlier, later in pairwise(times))
        passed = [*accumulate(gaps, initial=0.0)]
        for events, at_us, part in zip(counts, times, passed, strict=True):
            moved_s = moving_s * part / (passed[-1] or 1)
            yield _Frame(begin_s + moved_s, events, at_us)
        yield _Frame(begin_s + length_s, end.count, end.time_us)

    @property
    def length_s(self) -> float:
        """How long all scenes take at the usual pace."""
        return self._begins_s[-1]

    @property
    def texts(self) -> list[str]:
        """The ``phrases`` as plain words."""
        return [*map(str, self.phrases)]

    @property
    def stops(self) -> tuple[Cursor, ...]:
        """The positions before the first scene and after each scene."""
        return self._start, *self._ends

    @property
    def scene(self) -> int:
        """The index of the displayed scene, or -1 before the decision."""
        if self.branch is not self._start.branch or self.count <= self._start.count:
            return -1
        ends = [(end.count, end.time_us) for end in self._ends]
        return min(bisect_left(ends, (self.count, self._time_us)), len(ends) - 1)

    def is_in_scene(self, scene: int) -> bool:
        """Return whether playback has begun a scene and not passed it, even if nothing has moved yet."""
        begin_s, end_s = self._begins_s[scene : scene + 2]
        return self.cursor == self._played and begin_s <= self._wall_s < end_s

    def has_shown(self, scene: int) -> bool:
        """Return whether all effects of a scene have happened at the displayed moment."""
        return self.count >= self._ends[scene].count

    @property
    def is_over(self) -> bool:
        """Whether playback rests after the last scene."""
        return not self.playback.playing and self.cursor == self._ends[-1]

    @property
    def can_play(self) -> bool:
        """True, because playback begins again after the last scene."""
        return True

    @property
    def is_time_moving(self) -> bool:
        """Whether playback runs, and does not rest on the result of a scene."""
        at = bisect_right(self._frames, self._wall_s, key=lambda frame: frame.wall_s)
        times = {frame.time_us for frame in self._frames[at - 1 : at + 1]}
        return self.playback.playing and len(times) > 1

    def rewind(self, scene: int | None = None) -> None:
        """Go to the start. With ``scene``, go to the start of this scene, and let playback stop after it."""
        self._go(0 if scene is None else self._begins_s[scene])
        self._stop_s = self._begins_s[-1 if scene is None else scene + 1]

    def play_from(self, scene: int) -> None:
        """Play this scene and the later ones."""
        self._go(self._begins_s[scene])
        self._stop_s, self.playback.playing = self._begins_s[-1], True

    def finish(self, scene: int) -> None:
        """Go to the end of a scene."""
        self.restore_cursor(self._ends[scene])
        self.come_to_rest()

    def go_to_answer(self) -> None:
        """Go to the moment at which the server has just followed the answer."""
        branch, me = self._start.branch, self.moment.staging.own_server
        first, end = self._start.count, self._ends[0].count
        count = next((at + 1 for at in range(first, end) if branch[at].part == me), end)
        self.restore_cursor(Cursor(branch, count, branch.time_at(count)))

    def tick(self, wall_s: float) -> bool:
        """Continue playback at the pace of the scenes. After the last scene, begin again."""
        if not self.playback.playing or not wall_s:
            return False
        if self.cursor != self._played:
            at = bisect_left(self._frames, (self.count, self._time_us), key=lambda frame: frame[1:])
            is_end = self.cursor == self._ends[-1]
            self._wall_s = self._frames[-1 if is_end else min(at, len(self._frames) - 1)].wall_s
            self._stop_s = self._begins_s[-1]
        if self._wall_s >= self._begins_s[-1]:
            self.rewind()
        if self.turning_stop and self._wall_s < self._begins_s[self.turning_stop]:
            self._stop_s = min(self._stop_s, self._begins_s[self.turning_stop])
        self._go(min(self._wall_s + min(wall_s, LONGEST_TICK_S) * self.pace, self._stop_s))
        if self._wall_s >= self._stop_s:
            self.finish(self._begins_s.index(self._stop_s) - 1)
            self.playback.playing, self._played = False, self.cursor
            self._stop_s = self._begins_s[-1]
        return True

    def _go(self, wall_s: float) -> None:
        at = bisect_right(self._frames, wall_s, key=lambda frame: frame.wall_s)
        last = self._frames[at - 1]
        time_us = last.time_us
        if at < len(self._frames):
            coming = self._frames[at]
            part = (wall_s - last.wall_s) / (coming.wall_s - last.wall_s)
            time_us += part * (coming.time_us - time_us)
        self.restore_cursor(Cursor(self._start.branch, last.events, time_us))
        self._wall_s, self._played = wall_s, self.cursor
        if any(
            (end.count, end.time_us) == (self.count, time_us) for end in (self._start, *self._ends)
        ):
            self.come_to_rest()

    @property
    def violations(self) -> list[Violation]:
        """Only the violations of ``harms``."""
        return [violation for violation in super().violations if violation.property in self.harms]

    # The continuation never changes

    def end_of(self, branch: Branch) -> int:
        """Return the time at which a branch ends."""
        end = self._ends[-1]
        return int(end.time_us) if branch is end.branch else super().end_of(branch)

    def simulate_until(self, time_us: float, most: int = 0) -> float:  # noqa: ARG002 - an override
        """Simulate nothing, and return the time that can be shown."""
        return min(time_us, self.end_of(self.branch))

    def simulate_next(self) -> Record | None:
        """Simulate nothing."""
        return None

    def obstacle(self, *_: type) -> str:
        """Return why no action is possible."""
        return READ_ONLY

    def dispatch(self, act: Action) -> Record | None:  # noqa: ARG002 - an override
        """Raise ActionError."""
        raise ActionError(READ_ONLY)

    def open_branch(self, name: str = "") -> Branch:  # noqa: ARG002 - an override
        """Raise EditError."""
        raise EditError(READ_ONLY)

    def perform_edit(self, title: str, redo: Callable[[], None], undo: Callable[[], None]) -> None:  # noqa: ARG002 - an override
        """Raise EditError, because the earlier branches belong to the user's session, too."""
        raise EditError(READ_ONLY)
