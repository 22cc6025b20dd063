"""The settings dialog, with a row for every setting in ``Preferences``."""

from collections.abc import Callable, Sequence
from fractions import Fraction
from typing import TypeVar

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFormLayout, QPushButton

from raftviz.core.session.playback import SPEEDS, speed_text
from raftviz.ui.base.preferences import SCALES
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import THEMES
from raftviz.ui.base.widgets.buttons import action_check_box, push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.shell.appearance import AppearanceController
from raftviz.ui.shell.layouts import Layouts
from raftviz.ui.shell.presenter.mode import PresenterMode
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.menus.students import Students, visible_name

Choice = TypeVar("Choice")

_LONGEST = 34
"""The maximum number of characters of a value in the dialog. Longer values are shortened."""


class SettingsDialog(ScrollingDialog):
    """Shows all settings. Each change takes effect immediately."""

    def __init__(self, context: AppContext) -> None:
        """Create a row for each setting, with the functions that read and change its value."""
        super().__init__("Settings", context.window)
        self._context = context
        self._preferences = preferences = context.preferences
        self._looks = looks = context.get(AppearanceController)
        self._lessons = context.get(LessonController)
        self._updates: list[Callable[[], object]] = []
        self._form = QFormLayout(horizontalSpacing=20)
        self.theme = self._add_choice(
            "Theme",
            ("system", *THEMES),
            lambda name: context.actions[f"theme-{name}"].text(),
            lambda: preferences.theme,
            looks.choose_theme,
        )
        self.text_size = self._add_choice(
            "Text size",
            SCALES,
            lambda scale: f"{scale:.0%}",
            lambda: preferences.text_scale,
            looks.choose_text_scale,
        )
        self.motion = action_check_box(context.actions["reduced-motion"])
        self._form.addRow("", self.motion)
        self.speed = self._add_choice(
            "Playback speed",
            (None, *SPEEDS),
            speed_text,
            lambda: preferences.speed,
            self._choose_speed,
        )
        self.speed.setToolTip(
            "Set the current and default playback speed. The speed button in the play bar only changes it "
            "until you quit."
        )
        self._add_value(
            "Lessons folder",
            lambda: preferences.lesson_folder or "None",
            self._command_button("Change…", "own-lessons"),
            self._command_button("Clear", "no-own-lessons"),
        )
        self._add_value(
            "Student",
            lambda: visible_name(self._lessons.progress.store.student),
            self._command_button("Change…", "students"),
        )
        self.clear_recent = push_button("Clear", lambda: self._change(preferences.forget_recent))
        self._add_value("Recent files", lambda: str(len(preferences.recent)), self.clear_recent)
        self.welcome = action_check_box(context.actions["welcome-at-start"])
        self._form.addRow("", self.welcome)
        self.reset = push_button(
            "Reset to defaults",
            self._reset,
            tip=(
                "Reset all settings and the panel layout. You'll keep your files and your progress."
            ),
        )
        close = push_button("Close", self.accept)
        close.setDefault(True)
        self.fill(self._form, foot=(self.reset, None, close))
        # The buttons of this dialog can change the lesson folder and the student. After such a
        # change, show the new values.
        self._lessons.changed.connect(self.update_values)
        self.update_values()

    def _add_choice(
        self,
        label: str,
        choices: Sequence[Choice],
        text: Callable[[Choice], str],
        current: Callable[[], Choice],
        choose: Callable[[Choice], object],
    ) -> ComboBox:
        box = ComboBox()
        box.addItems([text(choice) for choice in choices])
        box.activated.connect(lambda at: self._change(lambda: choose(choices[at])))
        self._updates.append(lambda: box.setCurrentIndex(choices.index(current())))
        self._form.addRow(label, box)
        return box

    def _add_value(self, title: str, value: Callable[[], str], *buttons: QPushButton) -> None:
        """Add a setting with its current value and with the buttons that change the value."""
        label = text_label(wraps=False)

        def update() -> None:
            metrics, text = label.fontMetrics(), value()
            room = metrics.averageCharWidth() * _LONGEST
            label.setText(metrics.elidedText(text, Qt.TextElideMode.ElideMiddle, room))
            label.setToolTip(text)

        self._updates.append(update)
        self._form.addRow(title, row_layout(None, (label, 1), *buttons, spacing=8))

    def _command_button(self, text: str, command: str) -> QPushButton:
        action = self._context.actions[command]
        button = push_button(text, action.trigger, tip=action.statusTip())
        button.setAccessibleName(action.text())
        self._updates.append(lambda: button.setEnabled(action.isEnabled()))
        return button

    def _change(self, change: Callable[[], object]) -> None:
        change()
        self.update_values()

    def update_values(self) -> None:
        """Show the current values of all settings."""
        self._context.update_actions()
        for update in self._updates:
            update()

    def _choose_speed(self, speed: Fraction | None) -> None:
        self._preferences.speed = speed
        self._context.controller.set_speed(speed)

    def _reset(self) -> None:
        preferences = self._preferences
        preferences.reset()
        presenter = self._context.get(PresenterMode)
        if presenter.showing:
            presenter.toggle()
        self._looks.apply_style()
        self._context.controller.set_speed(preferences.speed)
        self._lessons.choose_folder(preferences.lesson_folder)
        self._context.get(Students).choose(preferences.student, is_chosen=False)
        self._context.get(Layouts).reset()
        self._context.controller.show_status("All settings have been reset to their defaults.")
        self.update_values()
