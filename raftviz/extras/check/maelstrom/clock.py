"""A clock that omits the time in which a busy computer kept raftviz or a program from running.

So a time limit passes later on a busy computer. The clock does not simply subtract the time in which a
program waits for a processor. Programs measure their timeouts in real time, and react soon enough if they
get a small share of a processor.
"""

import threading
import time
from collections.abc import Callable, Sequence

from raftviz.system.platforms.process_tree import ProcessorUse

LOOK_S = 0.2
"""The longest time that a caller may sleep between two calls of ``advance``."""

_TOLERANCE_S = 0.05
_ENOUGH_SHARE = 0.1
"""A program that gets this share of a processor does not starve."""
_SLOWEST = 0.05
"""The lowest speed of the clock, so that each time limit passes."""
_LIMIT_STEP_S = 1.0
_FULL_USE = 0.85
"""The share of the processors that the measurements show if a check uses them alone."""


class FairClock:
    """``measure`` returns how each program has used the processors. Programs can only be added."""

    def __init__(
        self,
        measure: Callable[[], Sequence[ProcessorUse]],
        real_time: Callable[[], float] = time.monotonic,
    ) -> None:
        self.time_s = 0.0
        self._measure, self._real_time = measure, real_time
        self._advanced_s = self._measured_s = real_time()
        self._uses: Sequence[ProcessorUse] = ()
        self._owed_s = 0.0
        """Time of starvation that the clock has counted, and must omit from now on."""

    def advance(self, slept_s: float = 0.0) -> None:
        """Count the time since the previous call, in which the caller meant to sleep at most ``slept_s``."""
        now_s = self._real_time()
        passed_s = min(now_s - self._advanced_s, slept_s + _TOLERANCE_S)
        self._advanced_s = now_s
        if (span_s := now_s - self._measured_s) >= LOOK_S:
            uses = self._measure()
            starved_s = [_starved_s(*pair, span_s) for pair in zip(self._uses, uses, strict=False)]
            self._owed_s = min(self._owed_s + max(starved_s, default=0.0), 5 * LOOK_S)
            self._uses, self._measured_s = uses, now_s
        omitted_s = min(self._owed_s, (1 - _SLOWEST) * passed_s)
        self._owed_s -= omitted_s
        self.time_s += passed_s - omitted_s


def _starved_s(before: ProcessorUse, after: ProcessorUse, span_s: float) -> float:
    running_s = max(after.running_s - before.running_s, 0.0)
    # Linux adds a waiting time only at its end.
    is_waiting = before.is_runnable and after.is_runnable and not running_s
    waiting_s = span_s if is_waiting else min(after.waiting_s - before.waiting_s, span_s)
    return max(waiting_s - running_s / _ENOUGH_SHARE, 0.0)


class TimeLimit:
    """The time of a whole check, counted as on a computer that does nothing else. Any thread can use it."""

    def __init__(
        self, seconds: float, cores: int, real_time: Callable[[], float] = time.monotonic
    ) -> None:
        self._left_s, self._cores, self._real_time = seconds, cores, real_time
        self._since_s, self._own_s = real_time(), time.process_time()
        self._running_s = self._waiting_s = 0.0
        self._lock = threading.Lock()

    def add(self, before: ProcessorUse, after: ProcessorUse) -> None:
        """Count how a copy has used the processors between two measurements."""
        with self._lock:
            self._running_s += max(after.running_s - before.running_s, 0.0)
            self._waiting_s += max(after.waiting_s - before.waiting_s, 0.0)

    def has_passed(self) -> bool:
        """Return whether the time is over. It passes as fast as the check gets the processors it needs."""
        with self._lock:
            if (span_s := self._real_time() - self._since_s) >= _LIMIT_STEP_S:
                own_s = time.process_time()
                got_s = self._running_s + own_s - self._own_s
                needed_s = min(got_s + self._waiting_s, _FULL_USE * self._cores * span_s)
                # A few late wake-ups delay nothing.
                is_delayed = self._waiting_s > _ENOUGH_SHARE * span_s
                self._left_s -= span_s * (min(got_s / needed_s, 1.0) if is_delayed else 1.0)
                self._since_s, self._own_s = self._since_s + span_s, own_s
                self._running_s = self._waiting_s = 0.0
            return self._left_s <= 0
