"""Keeps a copy of the unsaved text in the lesson editor, and offers to restore it after a crash."""

import time
import zlib
from collections.abc import Callable
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.files.backups import SessionBackup, UnsavedSession, unsaved_sessions
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.dialog import ConfirmDialog

if TYPE_CHECKING:
    from concurrent.futures import ThreadPoolExecutor

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

DELAY_MS = 1_000
"""The time in ms from a change of the text to its copy."""

NO_COPIES = "raftviz can't autosave this text, so save your lesson often."


def checksum(data: bytes) -> str:
    """Return a text that shows whether a file has changed since a draft began."""
    return f"{zlib.crc32(data):08x}"


class DraftEditor(Protocol):
    """What restoring a draft needs from the lesson editor."""

    def after_saving(self, then: Callable[[], object]) -> None:
        """Call ``then`` when the current text is saved or discarded."""

    def restore(self, path: Path, base: str, text: str) -> None:
        """Show the draft ``text`` of a file whose checksum was ``base``."""


class LessonDrafts(QObject):
    """Stores drafts as backups in ``folder``. Another thread writes them, so that typing never waits.

    A draft has three parts: a line with the checksum of the lesson's file, a line with its path, and the text.
    """

    failed = Signal()
    """Emitted when a draft cannot be written."""

    def __init__(
        self, context: AppContext, folder: Path, open_editor: Callable[[], DraftEditor]
    ) -> None:
        super().__init__(context.window)
        self._open_editor = open_editor
        self._context, self._folder, self._backup = context, folder, SessionBackup(folder)
        self._draft: Callable[[], tuple[Path, bytes, str]] | None = None
        self.timer = QTimer(self, singleShot=True, interval=DELAY_MS)
        self.timer.timeout.connect(self._write)

    @cached_property
    def _thread(self) -> "ThreadPoolExecutor":
        from concurrent.futures import ThreadPoolExecutor

        return ThreadPoolExecutor(max_workers=1, thread_name_prefix="drafts")

    def keep(self, draft: Callable[[], tuple[Path, bytes, str]]) -> None:
        """Write a draft soon. ``draft`` returns the lesson's path, the contents of its file, and the text."""
        self._draft = draft
        if not self.timer.isActive():
            self.timer.start()

    def _write(self) -> None:
        assert self._draft is not None
        path, data, text = self._draft()

        def write(backup: SessionBackup) -> None:
            try:
                backup.keep(f"{checksum(data)}\n{text}", path.absolute())
            except (OSError, UnicodeError):
                self.failed.emit()

        self._thread.submit(write, self._backup)

    def drop(self) -> None:
        """Delete the draft, because the text was saved or discarded."""
        self.timer.stop()
        if self._draft is not None:
            self._draft = None
            self._thread.submit(self._backup.drop).result()

    def offer(self) -> None:
        """Offer to restore the drafts that a crash has left, until the user restores one."""
        self._offer([session for session in unsaved_sessions(self._folder) if session.origin])

    def offer_for(self, path: Path) -> None:
        """If a crash has left a draft of this lesson, offer to restore it."""
        self._offer(
            [
                session
                for session in unsaved_sessions(self._folder)
                if session.origin == path.absolute()
            ]
        )

    def _offer(self, drafts: list[UnsavedSession]) -> None:
        if not drafts:
            return
        found, *others = drafts
        assert found.origin is not None
        path = found.origin

        def discard() -> None:
            found.delete()
            self._offer(others)

        ConfirmDialog(
            f"raftviz didn't close properly. Do you want to restore your changes to {path.name}?",
            f"{found.age_text(time.time())} If you choose Later, you'll be asked again when you edit the lesson.",
            (
                ("restore", "Restore", lambda: self._restore(found, path)),
                ("discard", "Discard", discard),
                ("later", "Later", lambda: self._offer(others)),
            ),
            self._context.window,
        ).open()

    def _restore(self, found: UnsavedSession, path: Path) -> None:
        def restore() -> None:
            try:
                base, _, text = found.path.read_bytes().decode().split("\n", 2)
                backup = found.take()
            except (OSError, ValueError):
                self._context.controller.show_status(
                    f"Couldn't restore your changes to {path.name}. {found.path} is either damaged or open in "
                    "another window."
                )
                return
            editor.restore(path, base, text)
            self._backup = backup

        editor = self._open_editor()
        editor.after_saving(restore)
