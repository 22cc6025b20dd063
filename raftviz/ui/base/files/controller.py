"""Saves the open session, and keeps its unsaved changes."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

import attrs
from PySide6.QtCore import QObject, Signal
from PySide6.QtGui import QGuiApplication

from raftviz.core.session.session import Session, is_fresh
from raftviz.core.session.stop_marks import as_bookmarks
from raftviz.core.sim.units import US_PER_MS
from raftviz.files.scenario_files import SUFFIX, file_name_for
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.dialog import Answer, ConfirmDialog
from raftviz.ui.base.widgets.save_dialog import SaveDialog

if TYPE_CHECKING:
    from raftviz.files.backups import UnsavedSession
    from raftviz.files.session_file import SessionFile

EXPORT_CANCELED = "Export canceled. No files were changed."
ONLY_LATEST_EVENTS = "The history got too long, so only the latest events are included."
KEPT = "Your previous run has been kept. You can restore it from File › Recent files."

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

Then = Callable[[], object]
"""A function to call after the user has answered a question, or after a file was written."""

_RECORDINGS = "Recordings (*.jsonl)"
_KINDS = f"Runs and scenarios (*{SUFFIX})"

UNTITLED = "New cluster"
"""The name of a session that has no title and no file."""


def nothing() -> None:
    """Do nothing. This is the default value of arguments of type ``Then``."""


@attrs.frozen
class _SavedRecording:
    """The last recording that was saved of a real cluster. It has ``count`` events, from ``begins_us`` on."""

    session: Session
    path: Path
    begins_us: int
    count: int
    is_for_others: bool


class OpenDraft(Protocol):
    """An editor whose unsaved edits are kept with the session."""

    def unsaved_text(self) -> str:
        """Return the edits for the automatic copy, or an empty text if there are none."""

    def close_before(self, then: Then) -> None:
        """Ask about unsaved edits. Unless the user continues editing, close the editor and call ``then``."""


class SessionCopies:
    """Automatic copies of sessions with unsaved changes.

    This base class makes no copies, because it has no folder for them. ``AutosaveController`` does.
    """

    def save_now(self) -> bool:
        """Save all changes to the automatic copy now. Return False if this fails."""
        return False

    def close_copy(self) -> None:
        """Stop updating the copy. If the session has no unsaved changes, delete the copy."""

    def reopen_copy(self) -> None:
        """If the session was open before, continue its copy instead of making a second one."""

    def unsaved_sessions(self, most: int | None = None) -> "list[UnsavedSession]":  # noqa: ARG002 - for subclasses
        """Return the newest copies of sessions that are not open in any window, or all of them."""
        return []

    def restore(self, unsaved: "UnsavedSession") -> None:
        """Open the session in an automatic copy. Later changes are saved to the same copy."""

    def finish(self) -> None:
        """Stop the automatic copies, because the window closes."""


class DocumentController(QObject):
    """Saves the session of a window, and stores the path of its file."""

    changed = Signal()
    """Emitted when the session gets another file or title, or when ``is_modified`` changes."""
    question_closed = Signal()
    """Emitted after the user has answered a question of ``ask``."""
    draft_found = Signal(Path)
    """Emitted with the file of an ``OpenDraft`` that the user restores."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context = context
        self._window = context.window
        self._controller = context.controller
        self._preferences = context.preferences
        self.session = self._controller.session
        """The session that the user opened. A comparison with a file does not change this value."""
        self.lesson_session: Session | None = None
        """The session of the open lesson, or None. Its changes only count once the user writes a note."""
        self.is_modified = False
        """Whether the session has unsaved changes."""
        self.edits = 0
        """A counter that increases with each change, each Undo, and each opened or saved file."""
        self._known: SessionFile | None = None
        self._next: SessionFile | None = None
        self.autosave = SessionCopies()
        self.draft: OpenDraft | None = None
        self._first_notes: set[str] = set()
        self._is_discarded = False
        self._recording: _SavedRecording | None = None
        self._question: QObject | None = None
        self._controller.session_changed.connect(self._session_changed)
        self._controller.edits.edited.connect(self._edited)
        if not is_fresh(self.session):
            self._session_changed()

    @property
    def filed(self) -> "SessionFile":
        """The open session, with the path of its file and the data that is needed to save it."""
        if self._known is None:  # The ``SessionFile`` is created when it is first needed.
            from raftviz.files.session_file import SessionFile

            self._known = SessionFile.of_fresh(self.session)
        return self._known

    @property
    def has_file(self) -> bool:
        """Whether the session belongs to a file."""
        return self._known is not None and self._known.path is not None

    @property
    def own_run(self) -> "SessionFile | None":
        """The open session, unless it belongs to a lesson or a slide, or cannot be opened again."""
        session = self.session
        is_slide = session.spoilers.is_slide and not self.is_modified
        is_gone = session.is_real_cluster or self._is_discarded
        return None if is_slide or is_gone or session is self.lesson_session else self.filed

    @property
    def title(self) -> str:
        """The title of the session and the name of its file."""
        title, path = self.session.title, self._known.path if self._known else None
        if path is None:
            return title or UNTITLED
        return f"{title} ({path.name})" if title else path.name

    # Update the file of the open session

    def adopt(self, filed: "SessionFile") -> None:
        """Store which file the window has opened at startup."""
        self._known = filed
        if filed.path is not None:
            self._preferences.add_recent(str(filed.path))
        self._update_modified()

    def take(self, filed: "SessionFile") -> None:
        """Show a session in the window, and store to which file the session belongs."""
        self._next = filed
        self._controller.open(filed.session)

    def _session_changed(self) -> None:
        # At this point, ``self.session`` is still the previous session.
        self.autosave.close_copy()
        self._is_discarded = False
        session = self.session = self._controller.session
        self._first_notes = self._notes
        known, self._next = self._next, None
        if known is None or known.session is not session:
            known = None
            if not is_fresh(session):
                from raftviz.files.session_file import SessionFile

                known = SessionFile(session)
        self._known = known
        self.autosave.reopen_copy()
        self._update_modified()

    def _edited(self) -> None:
        self._is_discarded = False  # ``let_go`` only discards the changes so far.
        self._update_modified()

    def _update_modified(self) -> None:
        self.edits += 1
        untouched = self._known is None and is_fresh(self.session)
        is_scratch = self.session is self.lesson_session and self._notes <= self._first_notes
        has_changes = not (untouched or is_scratch) and self.filed.is_modified
        self.is_modified = has_changes and not self._is_discarded
        self.changed.emit()

    @property
    def _notes(self) -> set[str]:
        notes = {branch.label.note for branch in self.session.history.visible}
        return (notes | {mark.note for mark in self.session.bookmarks}) - {""}

    # Keep unsaved changes before the session or the window closes

    def keep_before(self, then: Then, *, tells: bool = False) -> None:
        """Save the unsaved changes to the automatic copy. Then call ``then``.

        ``then`` opens another session. If the copy cannot be written, for example because the disk
        is full, ask the user first. Real clusters have no automatic copy, so always ask.
        With ``tells``, say where the copy is, because the user has not asked to leave the run.
        """
        self._controller.pause()
        if self._has_unsaved_cluster:
            self._ask_to_close_cluster(then)
        elif not self.keep_silently():
            self._ask_to_save(then)
        else:
            is_kept = self.is_modified
            then()
            if is_kept and tells:
                self._controller.show_status(KEPT)

    def keep_silently(self) -> bool:
        """Save the unsaved changes to the automatic copy. Return False if only a question can keep the run."""
        return not self._has_unsaved_cluster and (not self.is_modified or self.autosave.save_now())

    def _ask_to_save(self, then: Then) -> None:
        self.ask(
            f"Save your changes to “{self.title}”?",
            "Your changes will be lost if you discard them.",
            ("save", "Save", lambda: self.save(then)),
            ("discard", "Discard", then),
            ("cancel", "Cancel", nothing),
        )

    @property
    def _has_unsaved_cluster(self) -> bool:
        """Whether the session shows a real cluster that still runs, or whose events are in no file."""
        session = self.session
        if not session.is_real_cluster or self._is_discarded:
            return False
        saved = self._replaceable_recording
        return session.history.is_live or saved is None or saved.count != len(session.branch)

    @property
    def _replaceable_recording(self) -> _SavedRecording | None:
        """The session's saved recording, unless it has events that the history has dropped since."""
        saved, session = self._recording, self.session
        if saved and saved.session is session and saved.begins_us == session.branch.begins_us:
            return saved
        return None

    def _ask_to_close_cluster(self, then: Then) -> None:
        is_live = self.session.history.is_live
        self.ask(
            "Stop this cluster's servers?" if is_live else "Close this cluster?",
            "Unless you save a recording, you won't be able to see this cluster's events again.",
            ("save", "Save recording…", lambda: self.save(then)),
            ("discard", "Stop without saving" if is_live else "Close without saving", then),
            ("cancel", "Cancel", nothing),
        )

    def may_close(self) -> bool:
        """Return whether the window can close now.

        If the session has unsaved changes but no file, keep the changes in the automatic copy. If
        it has a file, return False and ask whether to save the changes. After the answer, the
        window closes. For a real cluster, ask whether to stop its servers. An edited draft asks first.
        """
        if self.draft and not self._is_discarded and self.draft.unsaved_text():
            self.draft.close_before(self._window.close)
            return False
        is_kept = not self.is_modified or (self.filed.path is None and self.autosave.save_now())
        if is_kept and not self._has_unsaved_cluster:
            return True
        if self._question is None:  # if the question is already open, do not ask again
            self._controller.pause()
            ask = self._ask_to_close_cluster if self._has_unsaved_cluster else self._ask_to_save
            ask(self._close)
        return False

    def let_go(self) -> None:
        """Discard the changes, so that the window can close without a question."""
        self._is_discarded = True
        self._update_modified()

    def _close(self) -> None:
        self.let_go()
        self._window.close()

    # Restore unsaved sessions

    def restore(self, unsaved: "UnsavedSession") -> None:
        """Open the automatic copy of a session."""
        self.keep_before(lambda: self.autosave.restore(unsaved))

    # Save the open session

    def save(self, then: Then = nothing) -> None:
        """Save the session to its file, and then call ``then``.

        If the session has no file yet, ask the user for a file name. For a real cluster, save a
        recording.
        """
        saved = self._replaceable_recording
        if saved and not (saved.is_for_others and self.filed.annotations):
            self.write_recording(saved.path, then, keeps_notes=not saved.is_for_others)
            return
        path = self.filed.path
        if path is None or not self.session.history.is_repeatable:
            self.save_as(then)
            return
        lost = self.filed.overwrite_warning()
        if not lost:
            self._write(path, then)
            return
        self.ask(
            f"Replace “{path.name}”?",
            lost,
            ("save-elsewhere", "Save as…", lambda: self.save_as(then)),
            ("overwrite", "Replace", lambda: self._write(path, then)),
            ("cancel", "Cancel", nothing),
        )

    def save_as(self, then: Then = nothing) -> None:
        """Ask for a file name, and save the session to this file."""
        path = self.filed.path
        name = path.name if path else f"{file_name_for(self.session.title)}{SUFFIX}"
        if self.session.history.needs_own_rules:
            self._offer_export(then)
        elif self.session.is_recording or self.session.is_real_cluster:
            self._save_recording(then)
        else:
            self._ask_for_file("Save as", _KINDS, name, lambda path: self._write(path, then))

    def _save_recording(self, then: Then = nothing) -> None:
        write = partial(self.write_recording, then=then, keeps_notes=True)
        self._ask_for_recording("Save recording", _RECORDINGS, write)

    def _ask_for_recording(
        self, title: str, kinds: str, write: Callable[[Path], object], suffix: str = ".jsonl"
    ) -> None:
        name = file_name_for(self.session.title)
        if self.session.is_real_cluster and (begins_us := self.session.branch.begins_us):
            name += f"-from-{begins_us // US_PER_MS}-ms"
        self._ask_for_file(title, kinds, name + suffix, write)

    def _ask_for_file(
        self, title: str, kinds: str, name: str, write: Callable[[Path], object]
    ) -> None:
        """Ask for the name of a new file, suggest ``name``, and call ``write`` with the path."""
        self._controller.pause()
        savers = dict.fromkeys(kinds.split(";;"), write)
        SaveDialog(self._window, title, savers).open(Path(self.folder, name))

    def _offer_export(self, then: Then) -> None:
        """Offer to save a recording of a session that needs rules that the user wrote."""
        self.ask(
            "This run can't be saved.",
            "This cluster uses rules you wrote, and a .raft file can't store them. You can save a recording "
            "instead. It includes every event and opens without your code.",
            ("export", "Save recording…", lambda: self._save_recording(then)),
            ("cancel", "Cancel", nothing),
        )

    def _write(self, path: Path, then: Then) -> None:
        filed = self.filed

        def done() -> None:
            try:
                filed.save(path)
            except OSError as error:
                self._fail(path, error.strerror or str(error), then)
                return
            self._preferences.add_recent(str(path))
            self._update_modified()
            self._controller.show_status(f"Saved the run as {path.name}.")
            then()

        self._create_text(done, lambda error: self._fail(path, str(error), then))

    def _create_text(self, done: Then, failed: Callable[[Exception], object]) -> None:
        from raftviz.files.session_writer import UnwritableError

        self._context.run_task(
            "Saving…",
            self.filed.writing(),
            done=done,
            failed=failed,
            cancelled=lambda: self._controller.show_status("Canceled. No files were changed."),
            failures=(UnwritableError,),
        )

    def _fail(self, path: Path, reason: str, then: Then) -> None:
        self._controller.show_status(f"Couldn't save the run: {reason}.")
        self.ask(
            f"Couldn't save “{path.name}”.",
            f"{reason[:1].upper()}{reason[1:]}. The file hasn't changed, and your work is still here.",
            ("save-elsewhere", "Save as…", lambda: self.save_as(then)),
            ("close", "Close", nothing),
        )

    def export(self, suffix: str = ".jsonl") -> None:
        """Ask for a file name, and write all events to this file. Suggest the format with this suffix."""
        kinds = sorted(
            (_RECORDINGS, "Logs for ShiViz (*.shiviz)"),
            key=lambda file_filter: suffix not in file_filter,
        )
        self._ask_for_recording("Export recording", ";;".join(kinds), self.write_recording, suffix)

    def write_recording(
        self, path: Path, then: Then = nothing, *, keeps_notes: bool = False
    ) -> None:
        """Write all events to a recording, or to a log for ShiViz if the file name ends in .shiviz.

        Then call ``then``.
        """
        from raftviz.files.trace_files import Export, format_of

        session, form = self.session, format_of(path) or "jsonl"
        saved = _SavedRecording(
            session, path, session.branch.begins_us, len(session.branch), not keeps_notes
        )
        is_shortened = session.is_real_cluster and saved.begins_us > 0
        # Without a title, the window later shows the name of the file.
        title = "" if session.is_real_cluster else session.title
        marks = *session.bookmarks, *as_bookmarks(session.stop_marks)
        writing = Export(
            session.history, title, path, form, keeps_notes=keeps_notes, bookmarks=marks
        )
        filed, annotations = self.filed, self.filed.annotations
        said = self._controller.show_status

        def done() -> None:
            is_complete = form == "jsonl" and (keeps_notes or not annotations)
            if is_complete:
                filed.saved_annotations = annotations
                self._update_modified()
            if session.is_real_cluster and is_complete:
                self._recording = saved
            notice = "" if keeps_notes else session.history.export_notice
            self._controller.show_saved_file(path, ONLY_LATEST_EVENTS if is_shortened else notice)
            then()

        self._context.run_task(
            "Exporting the recording…",
            writing.working(),
            done=done,
            failed=lambda error: said(
                f"Couldn't export the recording: {getattr(error, 'strerror', None) or error}. No files were changed."
            ),
            cancelled=lambda: said(EXPORT_CANCELED),
            failures=(OSError,),
            progress=lambda: writing.progress,
        )

    def copy(self) -> None:
        """Copy the session to the clipboard as text, for other people."""
        filed = self.filed

        def done() -> None:
            QGuiApplication.clipboard().setText(filed.written_for_others)
            notice = filed.session.history.export_notice
            self._controller.show_status(f"Copied the run to the clipboard. {notice}".rstrip())

        self._create_text(
            done,
            lambda error: self._controller.show_status(f"Couldn't copy the run: {error}."),
        )

    # Dialogs

    @property
    def folder(self) -> str:
        """The folder in which file dialogs start."""
        path = self.filed.path
        recent = self._preferences.recent
        if path:
            return str(path.parent)
        return str(Path(recent[0]).parent if recent else Path.cwd())

    @property
    def is_asking(self) -> bool:
        """Whether a question of ``ask`` is open."""
        return self._question is not None

    def ask(self, question: str, details: str, *answers: Answer) -> None:
        """Ask the user a question. While it is open, the window does not ask about unsaved changes."""
        asking = self._question = ConfirmDialog(question, details, answers, self._window)
        asking.finished.connect(lambda: self._answered(asking))
        asking.open()

    def _answered(self, asking: QObject) -> None:
        if self._question is asking:  # after the answer, another dialog may already be open
            self._question = None
            self.question_closed.emit()
