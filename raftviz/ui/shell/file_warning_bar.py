"""The bar with warnings about files. Unlike a status message, it stays while the file opens."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QPushButton, QToolBar, QWidget

from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.teaching.home.page import HomePage

_MOST_SHOWN = 3


class FileWarningBar(QToolBar):
    """Shows the newest warnings until the user closes the bar."""

    warned = Signal(str)
    """Any thread can emit this signal to show a warning."""

    def __init__(self, window: MainWindow) -> None:
        super().__init__("Warnings about files", window, movable=False)
        self._window = window
        self.setStyleSheet("QToolBar { border: none }")  # Otherwise, Qt paints a gradient.
        self.label = text_label()
        self.label.setTextFormat(Qt.TextFormat.PlainText)
        close, row = QPushButton("Close"), QWidget()
        close.clicked.connect(self.label.clear)
        close.clicked.connect(self.hide)
        row_layout(row, (self.label, 1), close, margins=4)
        self.addWidget(row)
        window.addToolBar(Qt.ToolBarArea.BottomToolBarArea, self)
        self.hide()
        self.warned.connect(self._add, Qt.ConnectionType.QueuedConnection)

    def _add(self, warning: str) -> None:
        warnings = [*self.label.text().splitlines(), warning]
        self.label.setText("\n".join(warnings[-_MOST_SHOWN:]))
        self.show()
        announce(self.label, warning)
        if page := self._window.findChild(HomePage):  # It covers the bar.
            page.show_message(warning)
