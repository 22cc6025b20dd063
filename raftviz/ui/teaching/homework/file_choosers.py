"""The ways in which the dialogs for grading receive files: a file dialog and a drop."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, QTimer
from PySide6.QtGui import QDropEvent
from PySide6.QtWidgets import QFileDialog, QWidget

from raftviz.ui.base.files.session_opener import dropped_files
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext

Take = Callable[[list[str]], object]


def ask_for_files(
    context: AppContext,
    parent: QWidget,
    title: str,
    folder: Path | str,
    kinds: str,
    take: Take,
    mode: QFileDialog.FileMode = QFileDialog.FileMode.ExistingFile,
) -> None:
    """Ask for existing files, and call ``take`` with their names."""
    dialog = QFileDialog(parent, title, str(folder), kinds and f"{kinds};;All files (*)")
    dialog.setFileMode(mode)
    dialog.filesSelected.connect(take)
    context.open_dialog(dialog)


class FileDrops(QObject):
    """Calls ``take`` with the files that the user drops on a dialog, which blocks drops on its window."""

    def __init__(self, dialog: QWidget, take: Take) -> None:
        super().__init__(dialog)
        self._take = take
        dialog.setAcceptDrops(True)
        dialog.installEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if not isinstance(event, QDropEvent) or not (files := dropped_files(event.mimeData())):
            return False
        event.acceptProposedAction()
        if event.type() == QEvent.Type.Drop:
            QTimer.singleShot(0, self, lambda: self._take(files))
        return True
