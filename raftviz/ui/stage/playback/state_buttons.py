"""The buttons of the play bar that show the simulated time and the age of the shown state."""

from bisect import bisect_left
from collections.abc import Iterable

from PySide6.QtCore import QEvent, QSize, Qt, QTimer
from PySide6.QtGui import QAction, QShowEvent
from PySide6.QtWidgets import QMenu, QStyleOptionToolButton, QToolButton

from raftviz.core.session.history_cursor import SimultaneousEvents
from raftviz.core.session.session import LiveState, Session
from raftviz.core.sim.units import US_PER_S
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import is_reader_active, set_description
from raftviz.ui.stage.playback.slider_model import move_ends

ORDER = (
    "Simultaneous events always run in this order: your actions, disk writes, messages, server timers, client "
    "timers."
)

_LEAST_DIGITS = "0,000.00 ms"

_NOTICEABLE_US = US_PER_S
"""If the window is further behind the servers than this, the button of the present says so."""


class SteadyButton(QToolButton):
    """A button that is at least as wide as the text ``longest``, so that its neighbors do not move."""

    def __init__(self, longest: str, name: str = "") -> None:
        """Create the button. ``name`` selects its style in the style sheet."""
        super().__init__()
        self.longest = longest
        self.setObjectName(name)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        # Measure as QToolButton does. Other methods round differently.
        longest, current = (
            self.fontMetrics().size(Qt.TextFlag.TextShowMnemonic, text).width()
            for text in (self.longest, self.text())
        )
        return super().sizeHint() + QSize(max(0, longest - current), 0)


class TimeButton(SteadyButton):
    """Shows the simulated time, or the move on the whiteboard. Its menu has commands that go to other times.

    ``commands`` are the entries of the menu. The button is always wide enough for the longest time so
    far. If it became narrower, Qt would have to lay out the window again.
    """

    _painted = _description = ""

    def __init__(self, commands: Iterable[QAction]) -> None:
        super().__init__(_LEAST_DIGITS, "time")
        self._renaming = QTimer(self, singleShot=True, interval=1_000)
        """Each ``setText`` is an event for screen readers. With one in each frame, Orca drops announcements."""
        self._renaming.timeout.connect(self._rename)
        self.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        menu = QMenu(self)
        menu.addActions(list(commands))
        self.setMenu(menu)
        self._fit()

    def show_session(self, session: Session) -> None:
        """Show the current time on the button, and the current event's number in the tooltip."""
        events = f"Event {session.count:,} of {session.moment.known_count:,}"
        words = f"{events}{instant_words(session.at_this_instant)}"
        if words != self._description:
            order = f"\n{ORDER}" if words != events else ""
            self.setToolTip(native_keys("Go to another time   Ctrl+G") + f"\n{words}{order}")
            self._description = words
        self.show_time(session)

    def show_time(self, session: Session) -> None:
        """Show the current time on the button."""
        text = session.history.times.text(session.time_us)
        if ends := move_ends(session.moment):
            text = f"move {bisect_left(ends, session.count)} of {len(ends) - 1}"
        self._painted = text
        if session.playback.playing and is_reader_active():
            self.update()
            if not self._renaming.isActive():
                self._renaming.start()
        else:
            self._rename()
        if len(text) > len(self.longest):
            self.longest = text
            self._fit()

    def _rename(self) -> None:
        self.setText(self._painted)
        set_description(self, self._description)

    @guarded
    def initStyleOption(self, option: QStyleOptionToolButton) -> None:
        """Paint the current time, even if screen readers still know an earlier one."""
        super().initStyleOption(option)
        option.text = self._painted

    def _fit(self) -> None:
        self.setFixedSize(self.sizeHint())

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._fit()  # Qt applies the style sheet only now.

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() in (QEvent.Type.FontChange, QEvent.Type.StyleChange):
            self._fit()


def instant_words(instant: SimultaneousEvents) -> str:
    """If several events are simultaneous, return a text such as “, number 2 of 3 at this time”.

    If more events can follow at this time, the text ends with “…”.
    """
    if instant.all < 2 and not instant.more:
        return ""
    more = " …" if instant.more else ""
    return f", number {instant.place} of {instant.all} at this time{more}"


class PresentButton(SteadyButton):
    """Shows how old the displayed state of a real cluster is. A click returns to the present."""

    def __init__(self) -> None:
        super().__init__("", "present")
        self.hide()

    def show_session(self, session: Session) -> None:
        """Update the text. If the session shows no real cluster, hide the button."""
        state = session.live_state
        self.setVisible(state is not None)
        if state is not None:
            text, tip = _texts(state)
            self.setText(text)
            self.setToolTip(tip)


def _texts(state: LiveState) -> tuple[str, str]:
    """Return the text and the tooltip of the button."""
    age = f"{state.age_us / US_PER_S:,.0f} s"
    if not state.is_present:
        text = f"{age} ago  ▸  Live"
        tip = native_keys(
            f"You're seeing the cluster as it was {age} ago. Return to the present   End"
        )
    elif state.age_us > _NOTICEABLE_US:
        text = f"●  Live, {age} behind"
        tip = (
            "The servers are running faster than raftviz can compute their state.\nTo catch up, lower the "
            "load under Network."
        )
    else:
        text, tip = "●  Live", "You're watching real servers as they run."
    return text, f"{tip}\n{state.note}".rstrip()
