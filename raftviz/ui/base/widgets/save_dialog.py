"""Asks for the name of a new file, and ensures that the name fits the format of the file."""

import os
import re
from collections.abc import Callable, Mapping
from pathlib import Path

import attrs
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFileDialog, QWidget

from raftviz.system.unused_path import unused_path
from raftviz.system.word_lists import listed
from raftviz.ui.base.widgets.dialog import Answer, ConfirmDialog

Save = Callable[[Path], object]

CANNOT_WRITE = "raftviz can't save this as a {} file."

_EXPORTED = {".png", ".svg", ".pdf", ".gif", ".html", ".csv"}
"""Other programs recognize these formats by their suffix. raftviz opens its own files under any name."""
_FORMAT_SUFFIX = re.compile(r"\.[a-z]{2,4}\d?")
"""Matches the suffixes of “a.jpg” and “a.mp4”, but not the end of a name such as “lesson-1.2”."""


@attrs.frozen
class SaveDialog:
    """A dialog for saving a file. ``kinds`` maps types such as “PDF (*.pdf)” to save functions."""

    parent: QWidget
    title: str
    kinds: Mapping[str, Save]
    needs_suffix: bool = False
    """Whether the suffix must match the file type even if the format is raftviz's own."""

    def open(self, suggestion: Path, kind: str = "") -> None:
        """Show the dialog, which never suggests an existing file. ``kind`` is the file type selected at first."""
        suggestion = unused_path(suggestion, _suffix_of(kind or next(iter(self.kinds))))
        # No default suffix is set. Qt would add it after the system's dialog has asked about the name without it.
        dialog = QFileDialog(self.parent, self.title, str(suggestion.parent), ";;".join(self.kinds))
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
        dialog.selectNameFilter(kind)
        dialog.selectFile(suggestion.name)
        dialog.fileSelected.connect(
            lambda name: self._save(Path(name), dialog.selectedNameFilter())
        )
        dialog.open()

    @property
    def _suffixes(self) -> list[str]:
        return [*dict.fromkeys(map(_suffix_of, self.kinds))]

    def _save(self, path: Path, kind: str) -> None:
        kind = kind if kind in self.kinds else next(iter(self.kinds))
        save, suffix = self.kinds[kind], path.suffix.lower()
        known = [Path(f"name{ending}").suffix for ending in self._suffixes]
        is_free = suffix and not (self.needs_suffix or _EXPORTED.intersection(known))
        if is_free or {".htm": ".html"}.get(suffix, suffix) in known:
            save(path)
            return
        is_foreign = _FORMAT_SUFFIX.fullmatch(suffix)
        fitting = path.with_name((path.stem if is_foreign else path.name) + _suffix_of(kind))
        again = "rename", "Choose another name…", lambda: self.open(fitting, kind)
        if is_foreign:
            details = f"Choose a name that ends in {listed(self._suffixes, 'or')}."
            self._ask(CANNOT_WRITE.format(suffix), details, again)
        elif os.path.lexists(fitting):  # The file dialog has not asked about this name.
            replace = "replace", "Replace", lambda: save(fitting)
            self._ask(f"Replace “{fitting.name}”?", "This file already exists.", again, replace)
        else:
            save(fitting)

    def _ask(self, question: str, details: str, *answers: Answer) -> None:
        cancel = "cancel", "Cancel", lambda: None
        ConfirmDialog(question, details, (*answers, cancel), self.parent).open()


def _suffix_of(kind: str) -> str:
    return kind.rpartition("*")[2].rstrip(")")
