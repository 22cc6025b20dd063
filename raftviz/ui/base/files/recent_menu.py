"""The menu of recent files and unsaved sessions, and the dialog that lists all unsaved sessions."""

import time
from pathlib import Path

from PySide6.QtCore import QDate, QDateTime, QLocale, Qt
from PySide6.QtWidgets import QListWidget, QMenu, QWidget

from raftviz.files.backups import UnsavedSession
from raftviz.files.scenario_files import path_exists
from raftviz.system.plurals import counted
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ConfirmDialog, Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal

UNSAVED_IN_MENU = 5
"""How many unsaved sessions the menu lists. ``UnsavedRunsDialog`` lists all of them."""


def session_label(session: UnsavedSession) -> str:
    """Return the name of an unsaved session, such as “Unsaved run, 12:03, 5 servers”."""
    if session.origin is not None:
        name = f"Unsaved changes to {session.origin.name}"
    elif session.title:
        name = f"Unsaved run “{session.title}”"
    else:
        name = "Unsaved run"
    when = short_time(session.changed_s)
    if not session.has_run:
        return f"Unsaved story, {when}"
    return f"{name}, {when}, {counted(session.servers, 'server')}"


def short_time(unix_s: float) -> str:
    """Return a time in the user's format, with its date unless that's today."""
    time = QDateTime.fromSecsSinceEpoch(int(unix_s))
    is_today = time.date() == QDate.currentDate()
    return QLocale().toString(time.time() if is_today else time, QLocale.FormatType.ShortFormat)


class RecentMenu(QMenu):
    """A menu with unsaved sessions and recent files. Entries of deleted files are disabled."""

    def __init__(
        self,
        filing: DocumentController,
        opener: SessionOpener,
        preferences: Preferences,
        menu_bar: QWidget,
    ) -> None:
        super().__init__("Recent files", menu_bar)
        self._menu_bar = menu_bar
        self._filing = filing
        self._opener = opener
        self._preferences = preferences
        self.setToolTipsVisible(True)
        self.aboutToShow.connect(self.fill)

    def open(self) -> None:
        """Show the menu below the menu bar."""
        self.popup(self._menu_bar.mapToGlobal(self._menu_bar.rect().bottomLeft()))

    def fill(self) -> None:
        """List the latest unsaved sessions, then the recent files, newest first."""
        self.clear()
        for session in self._filing.autosave.unsaved_sessions(UNSAVED_IN_MENU):
            action = self.addAction(literal(session_label(session)))
            action.setObjectName("unsaved-session")
            action.setToolTip(
                "Restore this run with its branches, bookmarks and notes. "
                + session.age_text(time.time())
            )
            action.triggered.connect(lambda _=False, session=session: self._filing.restore(session))
        if not self.isEmpty():
            action = self.addAction("All unsaved runs…")
            action.setObjectName("all-unsaved")
            action.setToolTip("See all the runs you haven't saved, and restore or discard them.")
            action.triggered.connect(
                lambda: UnsavedRunsDialog(self._filing, self._menu_bar.window()).open()
            )
        files = self._preferences.recent
        if files and not self.isEmpty():
            self.addSeparator()
        for number, file in enumerate(files, 1):
            path = Path(file)
            text = literal(f"{path.name} — {path.parent}")
            action = self.addAction(f"&{number % 10}  {text}")
            action.setData(file)
            exists = path_exists(file)
            action.setEnabled(exists)
            action.setToolTip(file if exists else f"{file} no longer exists.")
            action.triggered.connect(lambda _=False, file=file: self._opener.open_path(file))
        if files:
            self.addSeparator()
            self.addAction("Clear recent files").triggered.connect(self._preferences.forget_recent)
        if self.isEmpty():
            self.addAction("No recent files").setEnabled(False)


class UnsavedRunsDialog(Dialog):
    """Lists all unsaved sessions. The user can restore one, or discard several."""

    def __init__(self, filing: DocumentController, parent: QWidget) -> None:
        super().__init__("Unsaved runs", parent, width=560, height=420)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._filing = filing
        self._sessions: list[UnsavedSession] = []
        self.runs = QListWidget()
        self.runs.setSelectionMode(QListWidget.SelectionMode.ExtendedSelection)
        self.runs.setAccessibleName("Unsaved runs")
        self.runs.setUniformItemSizes(True)
        self.discard = push_button("Discard…", self._ask_to_discard)
        self.restore = push_button("Restore", self._restore)
        self.restore.setProperty("primary", "true")
        column_layout(
            self,
            text_label("raftviz keeps these runs until you save or discard them."),
            (self.runs, 1),
            row_layout(None, self.discard, None, push_button("Close", self.reject), self.restore),
            margins=(20, 18, 20, 18),
            spacing=10,
        )
        self.restore.setDefault(True)
        self.runs.itemDoubleClicked.connect(self.restore.click)
        self.runs.itemSelectionChanged.connect(self._enable_buttons)
        self._fill()

    @property
    def _selected(self) -> list[UnsavedSession]:
        return [self._sessions[index.row()] for index in self.runs.selectedIndexes()]

    def _fill(self) -> None:
        self.runs.clear()
        self._sessions = self._filing.autosave.unsaved_sessions()
        self.runs.addItems([session_label(session) for session in self._sessions])
        self.runs.setCurrentRow(0)
        self.runs.setFocus()
        self._enable_buttons()

    def _enable_buttons(self) -> None:
        count = len(self.runs.selectedIndexes())
        self.discard.setEnabled(count > 0)
        self.restore.setEnabled(count == 1)

    def _restore(self) -> None:
        (session,) = self._selected
        self.accept()
        self._filing.restore(session)

    def _ask_to_discard(self) -> None:
        sessions = self._selected

        def discard() -> None:
            for session in sessions:
                session.delete()
            self._fill()

        ConfirmDialog(
            f"Discard {counted(len(sessions), 'unsaved run')}?",
            "You can't undo this.",
            (("discard", "Discard", discard), ("cancel", "Cancel", nothing)),
            self,
        ).open()
