"""The buttons that turn a presenter's aids on and off, in each bar of a talk."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QPushButton

from raftviz.ui.base.qt.qt_guard import guarded

SWITCHES = ("figure-box", "paper-words", "pen")
"""The ids of their commands."""


class SwitchButton(QPushButton):
    """Shows the key and the state of a command. While it's off, it's as quiet as a link."""

    def __init__(self, command: str, action: QAction) -> None:
        super().__init__(f"{action.iconText()}  ({action.shortcut().toString()})")
        self.setCheckable(True)
        self._action = action
        self.setObjectName(command)
        self.setToolTip(action.statusTip())
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        for style in ("small", "link"):
            self.setProperty(style, "true")
        self.clicked.connect(action.trigger)
        for signal in (self.clicked, action.changed):
            signal.connect(self._follow)
        self._follow()

    @guarded
    def _follow(self, *_: object) -> None:
        self.setChecked(self._action.isChecked())
