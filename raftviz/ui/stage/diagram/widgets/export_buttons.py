"""The buttons and the menu that copy and save a diagram by running the window's commands."""

from functools import partial

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QWidget

from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.layouts import row_layout

_TEXTS = {"copy-diagram": "Copy", "save-diagram": "Save…"}
"""The ids of the commands, with the texts of their buttons."""


class ExportButtons(QWidget):
    """A button and an item in ``menu`` for each export command that the diagram's window offers."""

    def __init__(self, diagram: QWidget) -> None:
        super().__init__(diagram)
        self.is_clicked = False
        """True while a command runs from here, so that it knows which diagram to export."""
        self.menu = QMenu(diagram)
        row = row_layout(self, margins=2, spacing=4)
        previous = diagram
        for action in _export_actions(diagram):
            command = action.objectName()
            button = tool_button(_TEXTS[command], tip=action.statusTip(), name=action.text())
            button.setObjectName(command)
            button.setProperty("compact", "true")
            button.clicked.connect(partial(self._run, action))
            self.menu.addAction(action.text(), partial(self._run, action))
            row.addWidget(button)
            self.setTabOrder(previous, button)
            previous = button

    def _run(self, action: QAction) -> None:
        self.is_clicked = True
        action.trigger()
        self.is_clicked = False


def _export_actions(widget: QWidget) -> list[QAction]:
    while parent := widget.parentWidget():
        widget = parent
    return [action for action in widget.actions() if action.objectName() in _TEXTS]
