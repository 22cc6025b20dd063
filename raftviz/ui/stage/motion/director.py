"""Decides when the stage moves: it hands the cues of events to the players, and keeps their clock."""

from collections.abc import Callable, Sequence
from fractions import Fraction
from typing import Any

from PySide6.QtCore import QObject, Qt, QTimer

from raftviz.ui.base.session.player import FRAME_MS, SessionPlayer
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.motion.cues import cues_between, hides_more, is_continuous
from raftviz.ui.stage.motion.player import MotionPlayer

TOO_FAST = Fraction(1, 2)
"""From this playback speed on, the next event comes before a motion could end."""

_OVERDUE_MS = 25
"""Playback paints its own frames. The director steps in only if one takes longer than this."""


class MotionDirector(QObject):
    """Follows the states that a stage shows. While something moves, it calls ``paint_frame`` for each frame."""

    def __init__(
        self, parent: QObject, players: Sequence[MotionPlayer[Any]], paint_frame: Callable[[], None]
    ) -> None:
        super().__init__(parent)
        self.source: SessionPlayer | None = None
        """Plays the run, and has the real clock. Without it, nothing moves."""
        self.is_reduced = False
        self.now_ms: float | None = None
        """The real time of the present frame, or None if it must be still."""
        self._players = players
        self._state: StageState | None = None
        self._timer = QTimer(self, singleShot=True, timerType=Qt.TimerType.PreciseTimer)
        self._timer.timeout.connect(paint_frame)

    @property
    def is_enabled(self) -> bool:
        """Whether the stage may move at all."""
        return self.source is not None and not self.is_reduced

    @property
    def is_busy(self) -> bool:
        """Whether something is moving."""
        return any(player.is_busy for player in self._players)

    def follow(self, state: StageState) -> None:
        """Advance to the present frame, which shows this state."""
        before, self._state = self._state, state
        if before is None or self.source is None or not self._leads_on(self.source, before, state):
            self.now_ms = None
            for player in self._players:
                player.stop(is_jump=True)
            return
        self.now_ms = 1000 * self.source.clock()
        is_new = state is not before
        is_hiding = is_new and hides_more(before.moment.secrecy, state.moment.secrecy)
        cues = [*cues_between(before, state)] if is_new else []
        for player in self._players:
            player.advance(self.now_ms)
            if is_hiding:
                player.stop(is_jump=False)
            player.cue(cues)

    def _leads_on(self, source: SessionPlayer, before: StageState, state: StageState) -> bool:
        session, playback = source.session, source.session.playback
        if self.is_reduced or (playback.playing and (playback.speed or 0) >= TOO_FAST):
            return False
        if state is before:
            return True
        has_events = state.moment.count != before.moment.count
        if has_events and session.jumped_to == session.cursor and not playback.playing:
            return False
        return is_continuous(before.moment, state.moment)

    def ask_for_frame(self, *, is_playing: bool) -> None:
        """Have another frame painted soon, unless playback does that."""
        self._timer.start(_OVERDUE_MS if is_playing else FRAME_MS)
