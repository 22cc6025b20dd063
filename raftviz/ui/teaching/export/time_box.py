"""An input field for a time of a run, which shows it as the timeline does."""

from math import ceil

from PySide6.QtGui import QValidator

from raftviz.core.scenario.typed_text import TypedTextError
from raftviz.core.session.event_search import TimePosition, parse_position
from raftviz.core.session.session import Session
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay, time_of_day_text
from raftviz.core.sim.units import US_PER_MS
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.input_guard import INVALID
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.teaching.export.model import suggested_range_ms

_LATEST_MS = 2**31 - 1
"""The largest number that a field of Qt can contain. Logs can cover a longer time."""


class TimeBox(SpinBox):
    """The value is in ms since the start of the run. For logs, the text has the times of their lines."""

    _times = SINCE_START

    def __init__(self, times: TimeDisplay, end_ms: int, value_ms: int, tip: str) -> None:
        super().__init__(0, end_ms, value_ms, tip)
        self._times = times
        self.setSuffix(" ms" if times.day_us is None else "")  # this also renews the text
        self.setKeyboardTracking(False)

    @property
    def _is_plain(self) -> bool:
        return self._times.day_us is None and not self._times.start_us

    def limits_text(self) -> str:
        """Return a sentence that says which times the field accepts."""
        first, last = map(self.textFromValue, (self.minimum(), self.maximum()))
        return f"Enter a time from {first} to {last}{self.suffix()}."

    @guarded(default="")
    def textFromValue(self, value: int) -> str:
        """Return the text of a time."""
        if self._times.day_us is None:
            return str(value + self._times.start_us // US_PER_MS)
        return time_of_day_text(self._times.day_us + value * US_PER_MS)

    @guarded(default=0)
    def valueFromText(self, text: str) -> int:
        """Return the time that a valid text means."""
        return super().valueFromText(text) if self._is_plain else self._parsed(text) or 0

    @guarded(default=INVALID)
    def validate(self, text: str, position: int) -> tuple[QValidator.State, str, int]:
        """Return whether the text is a time of the run."""
        if self._is_plain:
            return super().validate(text, position)
        time_ms, states = self._parsed(text), QValidator.State
        is_valid = time_ms is not None and time_ms <= self.maximum()
        return states.Acceptable if is_valid else states.Intermediate, text, position

    def _parsed(self, text: str) -> int | None:
        if text.removesuffix(self.suffix()) == self.textFromValue(self.value()):
            return self.value()  # in logs of several days, a time of day has several meanings
        try:
            place = parse_position(text, self._times)
        except TypedTextError:
            return None
        return -(-place.time_us // US_PER_MS) if isinstance(place, TimePosition) else None


def time_boxes(session: Session, noun: str) -> tuple[TimeBox, TimeBox]:
    """Return fields for the times at which an animation or a page begins and ends."""
    end_ms = min(_LATEST_MS, -(-session.end_of(session.branch) // US_PER_MS))
    start, end = (min(_LATEST_MS, time_ms) for time_ms in suggested_range_ms(session))
    tip, times = f"When the {noun}", session.history.times
    return (
        TimeBox(times, end_ms, int(start), f"{tip} starts."),
        TimeBox(times, end_ms, ceil(end), f"{tip} ends."),
    )
