"""Remembers the cluster that was open before a lesson, so that the student can return to it."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from raftviz.core.session.session import Session
from raftviz.ui.base.files.controller import DocumentController

if TYPE_CHECKING:
    from raftviz.files.backups import UnsavedSession
    from raftviz.files.session_file import SessionFile


class OwnCluster:
    """The session that was open before the first of several lessons, with its file."""

    def __init__(self, filing: DocumentController) -> None:
        self._filing = filing
        self._filed: SessionFile | None = None
        self._copies: list[UnsavedSession] = []
        """The automatic copy of the unsaved changes. If there were none, the list is empty."""
        self._lesson: Session | None = None
        """The session of the last opened lesson."""

    def open_lesson(self, open_session: Callable[[], object], *, keeps: bool) -> None:
        """Call ``open_session``, which opens the session of a lesson.

        If ``keeps`` is True and no lesson was open before, remember the previous session.
        """
        filing = self._filing
        if keeps and filing.session is not self._lesson:
            before = filing.autosave.unsaved_sessions()
            self._filed = filing.filed if _is_own(filing.filed) else None
            open_session()
            after = filing.autosave.unsaved_sessions()
            self._copies = [copy for copy in after if copy not in before]
        else:
            open_session()
        self._lesson = filing.session

    @property
    def can_reopen(self) -> bool:
        """Whether the window shows the cluster of a lesson, and another cluster was open before."""
        return self._filed is not None and self._filing.session is self._lesson

    def reopen(self) -> None:
        """Open the cluster again, with its unsaved changes."""
        filing, filed = self._filing, self._filed
        if filed is None:
            return
        filing.keep_before(lambda: filing.take(filed))
        # The session now gets a new automatic copy, so the old copy is no longer needed. If there
        # are several new copies, another window has created one of them at the same time.
        if (
            filing.session is filed.session
            and len(self._copies) == 1
            and filing.autosave.save_now()
        ):
            self._copies[0].delete()


def _is_own(filed: "SessionFile") -> bool:
    """Return whether the user has opened, changed or played a session, and can return to it."""
    session = filed.session
    is_used = filed.path or len(session.branch) or filed.is_modified
    return bool(is_used) and not session.is_real_cluster
