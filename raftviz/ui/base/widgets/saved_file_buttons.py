"""Buttons in the status bar that open a file that was just saved."""

from pathlib import Path

from PySide6.QtWidgets import QStatusBar, QWidget

from raftviz.ui.base.qt.default_program import open_in_default_program
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.layouts import row_layout

SAVED = "Saved: {}."

_SHOWN_MS = 30_000

_GAP = 14
"""The distance in pixels between the message in the status bar and the buttons."""


class SavedFileButtons(QWidget):
    """The buttons *Open* and *Show in folder* for a file that was just saved."""

    def __init__(self, status_bar: QStatusBar) -> None:
        super().__init__(status_bar)
        self._status_bar = status_bar
        self._path = Path()
        file = tool_button("Open", tip="Open the file with its default program.")
        file.setObjectName("open-file")
        file.clicked.connect(lambda: self._open(self._path))
        folder = tool_button("Show in folder", tip="Open the folder that contains the file.")
        folder.setObjectName("open-folder")
        folder.clicked.connect(lambda: self._open(self._path.parent))
        row_layout(self, file, folder, margins=0, spacing=2)
        status_bar.messageChanged.connect(self.hide)
        self.hide()

    def show_file(self, name: str) -> None:
        """In the status bar, show the name of a saved file and buttons that open the file."""
        self._path = Path(name).absolute()
        bar, message = self._status_bar, SAVED.format(self._path.name)
        bar.showMessage(message, _SHOWN_MS)
        self.adjustSize()
        left = bar.fontMetrics().horizontalAdvance(message) + _GAP
        self.move(min(left, bar.width() - self.width()), (bar.height() - self.height()) // 2)
        self.show()
        self.raise_()

    def _open(self, path: Path) -> None:
        if not open_in_default_program(path):
            self._status_bar.showMessage(f"No program on this computer can open {path}.", _SHOWN_MS)
