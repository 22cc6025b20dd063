"""The dialog in which the user chooses the program to check."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialogButtonBox, QFileDialog, QLineEdit, QRadioButton, QWidget

from raftviz.extras.check.window.target import CheckTarget
from raftviz.system.platforms.terminal import split_command
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout

_ABOUT = (
    "raftviz runs your program as one server, simulates the others, and tells you which Raft rules your "
    "server breaks. It doesn't change your code."
)


class TargetDialog(ScrollingDialog):
    """Asks for a program, and calls ``chosen`` with it. The fields begin with the values of ``last``."""

    def __init__(
        self, last: CheckTarget | None, chosen: Callable[[CheckTarget], object], parent: QWidget
    ) -> None:
        super().__init__("Check my implementation", parent, width=540)
        self._chosen = chosen
        self.is_lab = QRadioButton("The Go lab from MIT 6.5840")
        self.is_command = QRadioButton("A program that uses the Maelstrom protocol")
        self.folder = QLineEdit(str(last.folder) if last else "")
        self.command = QLineEdit(last.command if last else "", placeholderText="python3 raft.py")
        self.mapping = QLineEdit(
            str(last.mapping or "") if last else "",
            placeholderText="Only needed if raftviz can't read your messages",
        )
        self.fault = text_label(tone="broken")
        self._folder_label = field_label("", self.folder)
        self._command_part = QWidget()
        command_label = field_label("Command that starts one server", self.command)
        column_layout(self._command_part, command_label, self.command, margins=0, spacing=10)
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        self.check_button = buttons.addButton("Check", QDialogButtonBox.ButtonRole.AcceptRole)
        buttons.accepted.connect(self._accept)
        buttons.rejected.connect(self.reject)
        self.fill(
            text_label(_ABOUT),
            self.is_lab,
            self.is_command,
            self._command_part,
            self._folder_label,
            self._with_button(self.folder, "Choose folder", self._ask_for_folder),
            field_label("Mapping file (optional)", self.mapping),
            self._with_button(self.mapping, "Choose mapping file", self._ask_for_mapping),
            self.fault,
            None,
            foot=(buttons,),
        )
        self.check_button.setDefault(True)
        (self.is_command if last and last.command else self.is_lab).setChecked(True)
        self.is_command.toggled.connect(self._show_kind)
        self._show_kind()

    def _with_button(self, field: QLineEdit, name: str, ask: Callable[[], None]) -> QWidget:
        row, button = QWidget(), push_button("Choose…", ask)
        button.setAccessibleName(name)
        button.setAutoDefault(False)
        row_layout(row, (field, 1), button, margins=0, spacing=6)
        return row

    def _show_kind(self) -> None:
        is_command = self.is_command.isChecked()
        self._command_part.setVisible(is_command)
        self._folder_label.setText("Working folder" if is_command else "Lab folder")
        self.folder.setPlaceholderText("" if is_command else "Your repository or its raft1 folder")
        self.folder.setAccessibleName(self._folder_label.text())
        self.fault.hide()

    def _ask_for_folder(self) -> None:
        self._ask(self.folder, "Choose folder", QFileDialog.FileMode.Directory, "")

    def _ask_for_mapping(self) -> None:
        mode = QFileDialog.FileMode.ExistingFile
        self._ask(self.mapping, "Choose mapping file", mode, "Mapping files (*.toml)")

    def _ask(self, field: QLineEdit, title: str, mode: QFileDialog.FileMode, kinds: str) -> None:
        dialog = QFileDialog(self, title, self.folder.text(), kinds)
        dialog.setFileMode(mode)
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.fileSelected.connect(field.setText)
        dialog.open()

    def _accept(self) -> None:
        try:
            target = self._target()
        except (ValueError, OSError, RuntimeError) as error:  # RuntimeError: an unknown “~user”
            self.fault.setText(str(error))
            self.fault.show()
            return
        self.accept()
        self._chosen(target)

    def _target(self) -> CheckTarget:
        """Return the user's choice. Raises ValueError with a sentence if it is incomplete."""
        command = self.command.text().strip() if self.is_command.isChecked() else ""
        if self.is_command.isChecked() and not any(split_command(command)):
            raise ValueError("Enter the command that starts one server.")
        folder_name, mapping_name = self.folder.text().strip(), self.mapping.text().strip()
        folder = Path(folder_name).expanduser().resolve()
        if not folder_name or not folder.is_dir():
            raise ValueError("Choose an existing folder.")
        mapping = folder / Path(mapping_name).expanduser() if mapping_name else None
        if mapping is not None and not mapping.is_file():
            raise ValueError(
                "That mapping file doesn't exist. Choose another file or leave the field empty."
            )
        return CheckTarget(folder, command, mapping)
