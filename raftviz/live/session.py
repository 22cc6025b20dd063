"""The session of a real cluster. It reads the events that the servers record.

The history works like a recording that becomes longer: the user can look at any time, but only the
servers add events. The *present* is the end of this history. It is a short time behind the clock,
so that the events of all servers are known.

At the present, the user can act on the servers. An action appears in the history when the servers
have recorded its effect.
"""

import time
from collections.abc import Callable
from typing import Protocol

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.session.auto_speed import SpeedLimits
from raftviz.core.session.session import LiveState, Session
from raftviz.core.session.undo import EditError
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError, NoEffect
from raftviz.core.sim.actions.cluster import asked_leader
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.history import Branch
from raftviz.core.sim.history_tail import HistoryTail
from raftviz.core.sim.staging import Permissions, Staging
from raftviz.core.sim.units import US_PER_S
from raftviz.live.actions import IMPOSSIBLE_WORDS
from raftviz.live.event_file import EventFileReader
from raftviz.live.replay import HistoryBeginning, LiveWorld
from raftviz.system.input_errors import ScriptError
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted

KEPT_EVENTS = 100_000
"""At least so many of the last events stay in the history."""

MAX_EVENTS = 200_000
"""If the history is longer, the session copies the last events into a new history."""

COPIED_EVENTS = 200
"""At least so many events are copied in each frame. This takes about 5 ms."""

READ_S = 0.008
"""The time in seconds that the session can use in each frame to compute new events."""

CATCH_UP_S = 0.03
"""The same time if the session is more than a second behind the servers. The window then shows fewer frames."""

_FEWEST_EVENTS = 50
"""The session reads so many events in each frame, even if this takes longer."""

IN_THE_PAST = native_keys(
    "you're looking at a real cluster's past. Press End to return to the present and control the servers"
)
NOT_ON_A_REAL_CLUSTER = "it only works in a simulation, not on a real cluster"


CLOCKS_DISAGREE = (
    "The servers' clocks disagree. If an event has an earlier timestamp than its cause, raftviz shows it "
    "right after the cause ({events} so far)."
)


class ActionExecutor(Protocol):
    """Performs actions on the servers of a real cluster."""

    def perform(self, act: acts.Action, leader: int) -> None:
        """Perform an action soon. This method returns at once. ``leader`` is the leader, or 0."""


class LiveSession(Session):
    """The history of a running cluster. Call ``read_events`` regularly, also while playback is paused."""

    def __init__(
        self,
        beginning: HistoryBeginning,
        reader: EventFileReader,
        executor: ActionExecutor,
        title: str = "",
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        """Open a history that ``reader`` continues. ``executor`` performs the user's actions."""
        history = beginning.history
        super().__init__(history, Checker(history), title)
        self._live = LiveWorld(beginning, reader, self.checker)
        self._worlds[history.root.number] = self._live
        self._executor = executor
        self._clock = clock
        self._followed_us = 0.0
        """The displayed time after the last frame in which the window followed the servers.

        The window still follows them if this is the displayed time, because then the user has not gone
        to another time.
        """
        self._new_events = 0
        """The number of events that the last call of ``read_events`` has added."""
        self._reported = 0
        """The number of violations at which playback has stopped or that it has passed."""
        self.tail: HistoryTail | None = None
        """The copy of the last events, while it is created."""
        self._checker_of_tail: Checker | None = None

    # Follow the servers

    @property
    def present_us(self) -> int:
        """The time up to which the history is known."""
        return self._live.time_us

    def read_events(self) -> bool:
        """Add the events that the servers have recorded since the last call.

        Return False if there was not enough time for all of them.
        """
        if not self.playback.playing:
            self._followed_us = -1.0
        world, before = self._live, len(self.branch)
        world.poll()
        is_late = world.horizon_us - world.time_us > US_PER_S
        until_s = self._clock() + (CATCH_UP_S if is_late else READ_S)
        self._new_events = 0
        while world.step() is not None:
            self._new_events = len(self.branch) - before
            if self._clock() > until_s and self._new_events > _FEWEST_EVENTS:
                return False
        world.time_us = max(world.time_us, world.horizon_us)
        return True

    @property
    def is_real_cluster(self) -> bool:
        """Return True, also after the cluster has ended."""
        return True

    @property
    def is_present(self) -> bool:
        """Whether the window follows the servers."""
        return self.playback.playing and self._time_us == self._followed_us

    @property
    def live_state(self) -> LiveState | None:
        """Which state of the cluster the window shows. If the cluster has ended, this is None."""
        if not self.history.is_live:
            return None
        moved = self._live.corrected
        note = CLOCKS_DISAGREE.format(events=counted(moved, "event")) if moved else ""
        age_us = max(0, self._live.horizon_us - self.time_us)
        return LiveState(self.is_present, age_us, note)

    def tick(self, wall_s: float) -> bool:
        """Continue playback. At the present, follow the servers, unless the user has chosen slow motion."""
        speed = self.playback.speed
        if self.is_present and (speed is None or speed >= 1):
            self.playback.auto_speed = 1.0
            self.play_to(self.present_us)
        elif not super().tick(wall_s):
            return False
        if self._time_us >= self.present_us:
            self._followed_us = self._time_us
        return True

    def go_to_end(self) -> None:
        """Go to the present. If playback then starts, it follows the servers."""
        super().go_to_end()
        self._followed_us = self._time_us

    def play_to(self, time_us: float) -> None:
        """Play up to a time, but not beyond the present."""
        super().play_to(min(time_us, self.present_us))
        reported, self._reported = self._reported, len(self.checker.violations)
        self._stop_at_violation(reported)

    def finish(self) -> None:
        """Note that no more events follow. The user can still look at the history, as in a recording."""
        assert self.history.recording is not None
        self.history.recording = attrs.evolve(self.history.recording, is_live=False)
        self._worlds.clear()
        self.playback.playing = False

    # Limit the length of the history

    def prepare_shorter_history(self) -> HistoryTail | None:
        """If the history is too long, copy some of its last events. Call this method in each frame.

        When all events are copied, return the copy for ``use_shorter_history``. If the user looks at a
        time that the copy does not contain, return it later. But the memory is limited, so do not wait
        forever.
        """
        count = len(self.branch)
        if self.tail is None:
            if count < MAX_EVENTS:
                return None
            self.tail = HistoryTail(self.history, count - KEPT_EVENTS)
            self._checker_of_tail = Checker(self.tail.history)
        assert self._checker_of_tail is not None
        # Copy faster than new events arrive. Otherwise, the copy would never be complete.
        count_to_copy = max(COPIED_EVENTS, 2 * self._new_events)
        if not self.tail.copy(count_to_copy, self._checker_of_tail):
            return None
        is_needed = self.count < self.tail.first and count < MAX_EVENTS + KEPT_EVENTS
        return None if is_needed else self.tail

    def use_shorter_history(self, tail: HistoryTail) -> None:
        """Replace the history by its copied end. The displayed time and the bookmarks stay the same."""
        assert self._checker_of_tail is not None
        checker, self.checker = self.checker, self._checker_of_tail
        new = len(checker.violations) - self._reported
        self._reported = max(0, len(self.checker.violations) - new)
        self._live.continue_in(tail, self.checker)
        self.history, self.branch = tail.history, tail.history.root
        self._worlds = {self.branch.number: self._live}
        self.speed_limits = (SpeedLimits(self),)
        self.count = max(0, self.count - tail.first)
        is_present = self.is_present
        self._time_us = max(self._time_us, float(self.branch.time_at(self.count)))
        if is_present:
            self._followed_us = self._time_us
        self.bookmarks = tuple(
            attrs.evolve(bookmark, branch=self.branch, count=bookmark.count - tail.first)
            for bookmark in self.bookmarks
            if bookmark.count >= tail.first
        )
        self.tail = self._checker_of_tail = None

    # Perform actions

    def open_branch(self, name: str = "") -> Branch:
        """Raise EditError, because a real cluster cannot go back to an earlier time."""
        if not self.history.is_live:
            return super().open_branch(name)
        raise EditError("a real cluster can't continue from an earlier time")

    @property
    def staging(self) -> Staging:
        """A real cluster permits only some actions, and only in the present."""
        if not self.history.is_live:
            return super().staging
        refusal = "" if self.is_present else IN_THE_PAST
        return attrs.evolve(
            super().staging,
            permissions=Permissions(refusal, IMPOSSIBLE_WORDS, NOT_ON_A_REAL_CLUSTER),
        )

    def dispatch(self, act: acts.Action) -> None:
        """Perform an action on the servers. The history contains it later.

        Raises ActionError if the action is not possible.
        """
        obstacle = self.obstacle(type(act))
        if obstacle:
            raise ActionError(obstacle)
        act.check_names(self.history.settings.servers)
        if isinstance(act, acts.Request) and (act.target or act.client):
            raise ActionError("in a real cluster, clients find the leader on their own")
        state, leader = self.moment.state, 0
        try:
            if isinstance(act, acts.ChangeMembers | acts.SetLearners | acts.TransferLeadership):
                leader = asked_leader(state, act.server).id
            resolved = act.with_targets(lambda target: resolve(state, target))
            act_from_text(act_to_text(resolved), self.history.settings.servers)
            self._executor.perform(resolved, leader)
        except NoEffect as reason:
            raise ActionError(str(reason)) from None
        except ScriptError as error:  # for example, the clients cannot send so many requests
            raise ActionError(error.message) from None
