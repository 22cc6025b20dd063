"""The toolbar buttons that show the speed, the simulated time, the branch and the age of the shown state."""

from collections.abc import Callable, Iterable
from fractions import Fraction
from functools import partial

from PySide6.QtCore import QEvent, QPoint, QSize, Qt
from PySide6.QtGui import QAction, QActionGroup, QFontMetricsF, QShowEvent
from PySide6.QtWidgets import QMenu, QToolButton

from raftviz.core.session.event_search import EVENT_FILTERS, EventFilter
from raftviz.core.session.history_cursor import SimultaneousEvents
from raftviz.core.session.playback import SPEEDS, Playback, speed_text
from raftviz.core.session.session import LiveState, Session
from raftviz.core.sim.units import US_PER_S
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.base.theme.icons import branch_icon
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import literal

ORDER = (
    "Events at the same time have a fixed order: your actions, disk writes, messages, timers of "
    "servers, timers of clients."
)

_LEAST_DIGITS = "0,000.00 ms"
_WIDEST_BRANCH_PX = 130

_NOTICEABLE_US = US_PER_S
"""If the window is further behind the servers than this, the button of the present says so."""


class _StateButton(QToolButton):
    """Base class of the buttons. ``name`` selects the style of the button in the style sheet."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.setObjectName(name)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)


class SpeedButton(_StateButton):
    """Shows the playback speed, and whether raftviz chooses this speed automatically.

    If the user clicks the button, a menu of speeds opens. ``choose`` is called with one of ``SPEEDS``, or
    with None for *Auto*.
    """

    def __init__(self, choose: Callable[[Fraction | None], object]) -> None:
        super().__init__("speed")
        self._kind = text_label(wraps=False)
        self._speed = text_label(tone="muted", wraps=False)
        self._speed.setFont(mono_font(9.5))
        for label in (self._kind, self._speed):
            label.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self._row = row_layout(self, self._kind, self._speed, margins=(12, 0, 12, 0), spacing=10)
        self.setAccessibleName("Playback speed")
        self.setToolTip(
            native_keys(
                "Choose the playback speed. Auto slows down for elections, commits, failures and your actions. "
                "Keys: [ for slower, ] for faster, Shift+Space for Auto."
            )
        )
        self._choices = QActionGroup(self)
        for speed in (None, *SPEEDS):
            action = self._choices.addAction(speed_text(speed))
            action.setCheckable(True)
            action.triggered.connect(partial(choose, speed))
        menu = QMenu(self)
        menu.addActions(self._choices.actions())
        menu.insertSeparator(self._choices.actions()[1])
        self.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.setMenu(menu)

    def show_playback(self, playback: Playback) -> None:
        """Show the current speed on the button. In the menu, mark the speed that the user chose."""
        is_auto = playback.speed is None
        self._kind.setText("Auto" if is_auto else "Speed")
        self._speed.setText(speed_text(playback.current_speed))
        # Reserve room for the longest speed, so that the next buttons do not move.
        longest = self._speed.fontMetrics().horizontalAdvance(speed_text(SPEEDS[0]))
        self._speed.setMinimumWidth(longest)
        set_style_property(self, "auto", is_auto)
        set_style_property(self._kind, "tone", "accent" if is_auto else "strong")
        chosen = speed_text(playback.speed)
        self.setAccessibleDescription(chosen)
        for action in self._choices.actions():
            action.setChecked(action.text() == chosen)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(self._row.sizeHint().width(), super().sizeHint().height())

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()


class TimeButton(_StateButton):
    """Shows the simulated time. A click opens a menu with commands that go to other times.

    ``commands`` are the entries at the top of the menu. ``choose`` is called when the user has chosen a
    kind of event in the menu *Step by*. The button is always wide enough for the longest time so far. If
    it became narrower, Qt would have to lay out the toolbar again.
    """

    def __init__(
        self, commands: Iterable[QAction], choose: Callable[[EventFilter], object]
    ) -> None:
        super().__init__("time")
        self._longest = _LEAST_DIGITS
        # Set the font before ``_fit`` makes Qt apply the style sheet. Otherwise, Qt discards the
        # font when the button is added to the window.
        self.setFont(mono_font(11, bold=True))
        self.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        menu = QMenu(self)
        menu.addActions(list(commands))
        group = QActionGroup(self)
        self.kinds = {kind.id: group.addAction(kind.title) for kind in EVENT_FILTERS}
        """The entries of the menu *Step by*, by the id of the kind of event."""
        for kind, action in zip(EVENT_FILTERS, group.actions(), strict=True):
            action.setCheckable(True)
            action.triggered.connect(partial(choose, kind))
        menu.addMenu("Step by").addActions(group.actions())
        self.setMenu(menu)
        self._fit()

    def show_session(self, session: Session) -> None:
        """Show the current time on the button, and the current event's number in the tooltip."""
        self.show_time(session)
        events = f"Event {session.count:,} of {session.moment.known_count:,}"
        words = f"{events}{instant_words(session.at_this_instant)}"
        if words != self.accessibleDescription():
            order = f"\n{ORDER}" if words != events else ""
            self.setToolTip(native_keys("Go to another time   Ctrl+G") + f"\n{words}{order}")
            self.setAccessibleDescription(words)

    def show_time(self, session: Session) -> None:
        """Show the current time on the button."""
        text = session.history.times.text(session.time_us)
        self.setText(text)
        if len(text) > len(self._longest):
            self._longest = text
            self._fit()

    def _fit(self) -> None:
        measure = self.fontMetrics().horizontalAdvance
        hint, missing = self.sizeHint(), measure(self._longest) - measure(self.text())
        self.setFixedSize(hint.width() + missing, hint.height())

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


class BranchSwitcher(_StateButton):
    """A button with the symbol and the name of the current branch. A click opens a list of all branches."""

    def __init__(self) -> None:
        super().__init__("pill")
        self.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextBesideIcon)
        self.setIconSize(QSize(16, 16))
        self.list = QMenu(self)
        self.clicked.connect(self.open_list)
        self._theme = LIGHT
        self._shown: tuple[object, ...] = ()
        self._name, self._color = "", 0

    def set_theme(self, theme: Theme) -> None:
        """Draw the branch symbol in the colors of a theme."""
        if theme is not self._theme:
            self._theme = theme
            self.setIcon(branch_icon(theme, self._color))

    def show_session(self, session: Session) -> None:
        """Show the name and the color of the current branch."""
        label, several = session.branch.label, len(session.history.visible)
        shown = (label.name, label.note, label.color, several)
        if shown == self._shown:
            return
        self._shown, self._name, self._color = shown, label.name, label.color
        self._show_name()
        self.setIcon(branch_icon(self._theme, label.color))
        count = "the only branch" if several == 1 else f"one of {several} branches"
        current = f"Current branch: “{label.name}” ({count})"
        self.setToolTip(
            native_keys("Choose another branch   Alt+B") + f"\n{current}\n{label.note}".rstrip()
        )
        self.setAccessibleName(f"Branch {label.name}, {count}")

    def _show_name(self) -> None:
        """Show the name of the branch. If the name is too long, replace its middle by “…”."""
        elide = Qt.TextElideMode.ElideMiddle
        short = QFontMetricsF(self.font()).elidedText(self._name, elide, _WIDEST_BRANCH_PX)
        self.setText(f"{literal(short)} ▾")

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        """If the text size has changed, shorten the name of the branch again."""
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange:
            self._show_name()

    def open_list(self) -> None:
        """Open the list of branches below the button."""
        self.list.popup(self.mapToGlobal(QPoint(0, self.height() + 2)))


class PresentButton(_StateButton):
    """Shows how old the displayed state of a real cluster is. A click returns to the present."""

    def __init__(self) -> None:
        super().__init__("present")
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
        tip = native_keys(f"You see the cluster as it was {age} ago. Return to the present   End")
    elif state.age_us > _NOTICEABLE_US:
        text = f"●  Live, {age} behind"
        tip = (
            "The servers work faster than raftviz can compute their states.\n"
            "To catch up, reduce the load (Cluster › Network and timers…)."
        )
    else:
        text, tip = "●  Live", "You see real servers while they work."
    return text, f"{tip}\n{state.note}".rstrip()
