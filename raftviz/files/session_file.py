"""Open and save the file of a session, detect unsaved changes, and warn before data is lost."""

from collections.abc import Generator
from pathlib import Path

from raftviz.compat.scenario_notes import in_version_of
from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.parser import ScenarioParser
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.session.session import Session
from raftviz.core.session.stop_marks import as_bookmarks
from raftviz.files.export_marks import unmarked_run
from raftviz.files.private_notes import without_notes
from raftviz.files.scenario_files import UnreadableError, path_exists, read_text
from raftviz.files.session_writer import SessionWriter, UnwritableError, outline_of
from raftviz.system.atomic_write import write_atomically

_READ, _PLAYED = 0.05, 0.97
"""The progress of opening a session, from 0 to 1, after two steps: when the file has been read, and
when all events have been simulated.
"""


class SessionLoader:
    """Opens a session from the text of its file, in small steps.

    Run the generator ``working`` until it ends. Then the session is open.
    """

    session: Session
    writer: SessionWriter
    """Writes the text of the session. It reuses the text that it has already written, so the next
    save is fast.
    """
    has_cursor: bool
    """Whether the file says which branch and which time the window should show. Only saved sessions
    do.
    """
    is_lossless: bool
    """Whether saving the session would write the same text. If the text has comments, this is
    False.
    """

    def __init__(self, text: str, *, is_for_class: bool = False) -> None:
        self.text, self._is_for_class = text, is_for_class
        self.progress = 0.0
        """How much of the session is already open, from 0 to 1."""
        self.notice = ""
        """What the window tells the user about the opened file, such as a failed ``expect`` statement.

        If there were no problems, this text is empty.
        """

    def working(self) -> Generator[None, None, None]:
        """Open the session in steps of a few milliseconds. Raises ScriptError for invalid text."""
        reader = ScenarioParser(self.text, is_for_class=self._is_for_class)
        for _ in reader.reading():
            yield
        self.has_cursor = reader.scenario.look is not None
        player = ScenarioRunner(reader.scenario)
        checker = Checker(player.history)
        player.watch(checker)
        for _ in player.playing():
            self.progress = _READ + (_PLAYED - _READ) * player.progress
            yield
        self.progress = _PLAYED
        problems = [failure.sentence for failure in player.failures]
        problems += [player.replay_difference] if player.replay_difference else []
        problems += [
            f"there's a mistake on line {warning.line}: {warning.sentence}"
            for warning in player.warnings
            if warning.is_mistake
        ]
        self.notice = f"The file opened, but {problems[0].rstrip('.')}." if problems else ""
        if not self.has_cursor:
            self.notice = self.notice or next((warning.sentence for warning in player.warnings), "")
        if not reader.scenario.events:  # The actions of a saved run are those of its user.
            for branch in player.history.branches:
                branch.scripted_count = len(branch)
        self.session = Session.of_player(player, checker)
        self.session.notice = self.notice
        self.writer = SessionWriter(player.history)
        yield from self.writer.writing(outline_of(self.session))
        saved = in_version_of(self.text, self.writer.text)
        self.is_lossless = saved.splitlines() == unmarked_run(self.text).splitlines()
        self.progress = 1.0


def as_saved(scenario: str) -> str:
    """Return the text of a scenario as the window saves it, with the checksums of all events."""
    opening = SessionLoader(scenario)
    for _ in opening.working():
        pass
    return opening.writer.text


MORE_THAN_A_SESSION = (
    "This file contains text that raftviz can't save, such as comments or “until” and “expect” lines. If you "
    "replace the file, you'll lose that text."
)
CHANGED_MEANWHILE = (
    "The file has changed since you last opened or saved it here. If you replace it, you'll lose those "
    "changes."
)
A_COPY = "This run is an automatic backup. If you replace the file, you'll lose any changes that aren't in the backup."


class SessionFile:
    """An open session and its file. ``path`` is None until the session has a file."""

    def __init__(
        self,
        session: Session,
        opening: SessionLoader | None = None,
        path: Path | None = None,
        *,
        is_copy: bool = False,
    ) -> None:
        """Create the object for a session that was opened by ``opening``, or for a session without a file.

        If ``is_copy`` is True, the session was recovered from a backup. ``path`` is then the session's own
        file, not the backup.
        """
        self.session = session
        self.path = path
        self.writer = opening.writer if opening else SessionWriter(session.history)
        self._saved_actions = self._current_actions()
        self.saved_annotations = self.annotations
        """The ``annotations`` when the session was opened, or last saved as a recording."""
        self._text = opening.text if opening else ""
        """The text of the file when it was last read or written."""
        self._known_loss = "" if opening is None or opening.is_lossless else MORE_THAN_A_SESSION
        """A warning that saving would delete data in the file. If no data would be lost, the text
        is empty.
        """
        if is_copy:
            self._saved_actions, self._known_loss = None, A_COPY
        self.written = self._written_actions = ""

    @classmethod
    def of_fresh(cls, session: Session) -> "SessionFile":
        """Create the ``SessionFile`` of a new session. All actions in the session count as unsaved."""
        filed = cls(session)
        fresh = Session.of_settings(session.history.settings, session.title)
        filed._saved_actions = SessionWriter(fresh.history).actions_text(outline_of(fresh))
        return filed

    @property
    def is_modified(self) -> bool:
        """Return whether the session has unsaved changes.

        Further simulated events are not a change: if you continue the saved session, the same events
        happen again. Recordings and clusters with the user's own rules are saved as recordings, and
        only their ``annotations`` count.
        """
        if not self.session.history.is_repeatable:
            return self.annotations != self.saved_annotations
        return self._saved_actions is None or self._current_actions() != self._saved_actions

    @property
    def annotations(self) -> list[tuple[str, str, str]]:
        """The name, note and caption of each bookmark, and of each branch that has such a text."""
        labels = (branch.label for branch in self.session.history.visible)
        described = (label for label in labels if label.note or label.caption)
        marks = *self.session.bookmarks, *as_bookmarks(self.session.stop_marks)
        return [(it.name, it.note, it.caption) for it in marks] + [
            (label.name, label.note, label.caption) for label in described
        ]

    def _current_actions(self) -> str | None:
        try:
            return self.writer.actions_text(outline_of(self.session))
        except UnwritableError:
            return ""

    def overwrite_warning(self) -> str:
        """Return a warning if saving would delete data in the file, or else an empty text."""
        if self.path is None or not path_exists(str(self.path)):
            return ""
        if self._known_loss:
            return self._known_loss
        try:
            there = read_text(str(self.path))
        except UnreadableError:
            return CHANGED_MEANWHILE
        return "" if there.splitlines() == self._text.splitlines() else CHANGED_MEANWHILE

    def writing(self) -> Generator[None, None, None]:
        """Store the text of the session in ``written``, in small steps. Raises UnwritableError."""
        outline = outline_of(self.session)
        yield from self.writer.writing(outline)
        self.written = self.writer.text
        self._written_actions = self.writer.actions_text(outline)

    @property
    def written_for_others(self) -> str:
        """The text ``written``, without its private notes."""
        return "\n".join(without_notes(self.written.split("\n"), is_recording=False))

    def save(self, path: Path) -> None:
        """Write the text ``written`` to a file.

        If this fails, raise OSError and do not change the file.
        """
        write_atomically(path, self.written.encode())
        self.path, self._text, self._known_loss = path, self.written, ""
        self._saved_actions = self._written_actions
