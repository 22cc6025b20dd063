"""Choose the event that the *Why* panel explains. This panel shows why an event happened."""

import attrs

from raftviz.session.notability import Notability, notability
from raftviz.session.session import Session
from raftviz.sim.history import Branch, Moment

HOLD_S = 2.0
"""During playback, the *Why* panel shows an event for this number of seconds.

If a more notable event happens, the panel switches to that event earlier.
"""

_MOST_READ = 200
"""In each frame, the event to explain is chosen from at most this number of new events.

If more events happen in one frame, the *Why* panel does not explain the earliest of these events.
"""


_RatedEvent = tuple[Notability, int]
"""How notable an event is, and the number of events in the branch up to and including this event."""

_NO_EVENT = (Notability.ROUTINE, 0)


class HeldEvent:
    """Chooses the event that the *Why* panel explains.

    During playback, this is a notable event. Otherwise, it is the last event before the displayed
    time. Call ``follow`` whenever the displayed time changes, and when playback starts or stops.
    """

    def __init__(self) -> None:
        self._branch: Branch | None = None
        self._read = 0
        """The number of events in the branch that have been read so far."""
        self._shown: _RatedEvent = _NO_EVENT
        self._next: _RatedEvent = _NO_EVENT
        """The most notable event that happened after the event in the *Why* panel. It may be shown next."""
        self._since_s = 0.0

    def follow(self, session: Session, now_s: float) -> bool:
        """Choose an event for the new displayed time. Return whether the chosen event has changed.

        ``now_s`` is the real time in seconds.
        """
        before = self._branch, self._shown
        is_next = session.branch is self._branch and self._read <= session.count
        if session.playback.playing and is_next:
            self._read_on(session)
            if self._next[1] and self._is_next_due(now_s):
                self._show(self._next, now_s)
        else:
            self._branch, self._read = session.branch, session.count
            self._show(_rated_event(session, session.count), now_s)
        return before != (self._branch, self._shown)

    def _read_on(self, session: Session) -> None:
        first = max(self._read, session.count - _MOST_READ)
        events = [_rated_event(session, count) for count in range(first + 1, session.count + 1)]
        self._next = max([self._next, *events])
        self._read = session.count

    def _is_next_due(self, now_s: float) -> bool:
        level, shown = self._next[0], self._shown[0]
        if level > shown or level >= Notability.ACTION:
            return True
        is_over = now_s - self._since_s >= HOLD_S
        return is_over and level >= min(shown, Notability.HEARTBEAT)

    def _show(self, event: _RatedEvent, now_s: float) -> None:
        self._shown, self._since_s, self._next = event, now_s, _NO_EVENT

    def moment(self, session: Session) -> Moment:
        """Return the state of the cluster after the chosen event."""
        count = self._shown[1]
        if count == session.count:
            return session.moment
        return attrs.evolve(session.moment, count=count, time_us=session.branch.time_at(count))


def _rated_event(session: Session, count: int) -> _RatedEvent:
    """Return how notable the last of the first ``count`` events is, together with ``count``."""
    if not count:
        return _NO_EVENT
    is_violation = session.is_violation(count - 1)
    level = Notability.VIOLATION if is_violation else notability(session.branch[count - 1])
    return level, count
