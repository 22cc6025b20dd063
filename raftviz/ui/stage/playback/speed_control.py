"""The playback speed in the play bar: the button *Auto*, a slider, and the current speed."""

from collections.abc import Callable
from contextlib import nullcontext
from fractions import Fraction

from PySide6.QtCore import QSignalBlocker, QSize, Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from raftviz.core.session.playback import SPEEDS, Playback, nearest_speed, speed_text
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import set_description, without_reader_events
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.step_slider import StepSlider

_SPACING, _LEAST_SLIDER_WIDTH, _SLIDER_WIDTH = 4, 50, 110
"""In pixels. Even the shortest slider has two for each speed."""


class SpeedControl(QWidget):
    """Shows the playback speed. At *Auto*, the slider is gray and follows the speed that raftviz chooses.

    ``choose`` is called with one of ``SPEEDS``, or with None for *Auto*.
    """

    def __init__(self, choose: Callable[[Fraction | None], object]) -> None:
        super().__init__()
        tip = native_keys(
            "Slow down for elections, commits, failures, and your actions.   Shift+Space"
        )
        self.auto = tool_button(speed_text(None), tip=tip, name="Auto speed")
        self.auto.setObjectName("auto-speed")
        self.auto.setProperty("bare", "true")
        self.auto.setCheckable(True)
        self.slider, self.label = _SpeedSlider(), _SpeedLabel()
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        row_layout(self, self.auto, self.slider, self.label, margins=0, spacing=_SPACING)
        self.auto.clicked.connect(
            lambda is_on: choose(None if is_on else SPEEDS[self.slider.value()])
        )
        self.slider.valueChanged.connect(lambda step: choose(SPEEDS[step]))

    def fit_into(self, width: int) -> None:
        """Fit into a width in pixels: shorten the slider, then omit the label, and then everything."""
        room = width - self.auto.sizeHint().width() - _SPACING
        beside_label = room - self.label.sizeHint().width() - _SPACING
        has_label = beside_label >= _LEAST_SLIDER_WIDTH
        slider_width = beside_label if has_label else max(room, _LEAST_SLIDER_WIDTH)
        self.label.setVisible(has_label)
        self.slider.setFixedWidth(min(slider_width, _SLIDER_WIDTH))
        self.setVisible(room >= _LEAST_SLIDER_WIDTH)

    def show_playback(self, playback: Playback) -> None:
        """Show the current speed."""
        is_auto, text = playback.speed is None, speed_text(playback.current_speed)
        self.setToolTip(f"The playback speed is {text}. Press [ for slower or ] for faster.")
        self.auto.setChecked(is_auto)
        set_style_property(self.slider, "quiet", is_auto)
        # Auto changes the speed so often that a screen reader would drop announcements.
        events = nullcontext() if self.slider.hasFocus() else without_reader_events()
        with events, QSignalBlocker(self.slider):
            self.slider.setValue(SPEEDS.index(nearest_speed(float(playback.current_speed))))
            self.label.setText(text)
        set_description(self.slider, f"Auto, now {text}" if is_auto else text)


class _SpeedSlider(StepSlider):
    """A click doesn't give it the focus, so that the arrow keys still step through the run."""

    def __init__(self) -> None:
        super().__init__(len(SPEEDS))
        self.setAccessibleName("Playback speed")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Leave *Auto* even if the handle is already under the pointer."""
        super().mousePressEvent(event)
        if event.button() is Qt.MouseButton.LeftButton:
            self.valueChanged.emit(self.value())


class _SpeedLabel(QLabel):
    """It is as wide as the longest speed, so that its neighbors don't move."""

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return self.fontMetrics().size(0, speed_text(SPEEDS[0]))

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()
