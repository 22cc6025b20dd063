"""The dialog *Open*, in which the user chooses a file, several files or a folder."""

from pathlib import Path

from PySide6.QtWidgets import QDialogButtonBox, QFileDialog, QWidget

from raftviz.ui.base.widgets.buttons import push_button


class OpenDialog(QFileDialog):
    """Emits ``filesSelected`` with the chosen files, or with the chosen folder.

    It lists all files, because the contents decide what a file is. This is Qt's own dialog: those of
    the desktops accept either files or a folder.
    """

    def __init__(self, parent: QWidget, folder: str) -> None:
        super().__init__(parent, "Open", folder)
        self.setOption(QFileDialog.Option.DontUseNativeDialog)
        self.setFileMode(QFileDialog.FileMode.ExistingFiles)
        self.folder_button = push_button(
            "Open whole folder",
            self._open_folder,
            tip="Open the log files or homework in the selected folder, or in the current folder if none is selected.",
        )
        self.folder_button.setAutoDefault(False)
        buttons = self.findChild(QDialogButtonBox)
        assert buttons is not None
        buttons.addButton(self.folder_button, QDialogButtonBox.ButtonRole.ActionRole)

    def _open_folder(self) -> None:
        folders = [name for name in self.selectedFiles() if Path(name).is_dir()]
        chosen = folders or [self.directory().absolutePath()]
        self.reject()  # ``accept`` would enter the folder
        self.filesSelected.emit(chosen)
