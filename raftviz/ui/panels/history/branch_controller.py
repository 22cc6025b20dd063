"""Commands and context menus for branches and bookmarks.

All changes go through the session controller, so that the user can undo them.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial

from PySide6.QtCore import QObject, QPoint, Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QDialog, QDialogButtonBox, QLineEdit, QMenu, QPlainTextEdit, QWidget

from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session import edits
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_tree import branch_tree_of
from raftviz.core.session.session import Session
from raftviz.core.session.undo import EditError, free_name
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Branch, BranchLabel
from raftviz.system.plurals import counted
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.icons import branch_icon
from raftviz.ui.base.theme.theme import BRANCH_COLORS, LIGHT, Theme, shape_words
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ConfirmDialog, ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import add_items
from raftviz.ui.base.widgets.plain_text import as_sentence, literal
from raftviz.ui.stage.timeline.click_target import ClickTarget
from raftviz.ui.stage.timeline.widget import TimelineView

_LISTED = 20
"""The maximum number of bookmarks in a menu. *History* has no such limit."""

ONLY_IN_SIMULATIONS = (
    "Only simulations can have more than one branch. Real clusters and recordings can't."
)
ONLY_BRANCH = "You can't delete the only branch."
STARTS_CHAPTER = (
    "When you present this run, a chapter starts here. Name it after what happens next."
)
NO_NEXT_BOOKMARK = "There are no later bookmarks on this branch."
NO_PREVIOUS_BOOKMARK = "There are no earlier bookmarks on this branch."


class BranchController(QObject):
    """Changes branches and bookmarks, and creates their context menus."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context = context
        self._window = context.window
        self._controller = context.controller
        self._theme = LIGHT

    def connect_timeline(self, timeline: TimelineView) -> None:
        """Connect the signals of the timeline, such as a click on a bookmark."""
        timeline.bookmark_picked.connect(self.go_to)
        timeline.context_wanted.connect(
            lambda target, at: self.pop_up(self.target_actions(target), at)
        )

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme`` for icons and dialogs."""
        self._theme = theme

    # Branches

    @property
    def _session(self) -> Session:
        return self._controller.session

    @property
    def _here(self) -> Branch:
        return self._session.branch

    def _title(self, branch: Branch) -> str:
        return branch_title(self._session.history, branch)

    def look_at(self, branch: Branch) -> None:
        """Switch to another branch, and stay at the displayed time.

        If the other branch ends before this time, show the end of that branch.
        """
        if branch is not self._here:
            self._controller.switch(branch)
            self._controller.show_status(f"Switched to the branch “{self._title(branch)}”.")

    def look_further(self, step: int) -> None:
        """Show the next branch in the tree if ``step`` is 1, or the previous branch if it is -1."""
        branches = branch_tree_of(self._session.history).branches
        at = branches.index(self._here)
        self.look_at(branches[(at + step) % len(branches)])

    def _way_to(self, target: ClickTarget) -> Callable[[], None]:
        """Return a function that moves to the time or event at this position on the timeline."""
        if target.event is not None:
            return partial(self._controller.seek_event, target.event)
        return partial(self._controller.seek, target.time_us)

    def compare_with(self, branch: Branch) -> None:
        """Compare the current branch with another branch."""
        self._controller.comparing.start(branch)

    def describe(self, branch: Branch | None = None) -> None:
        """Open the dialog for a branch's name, note and color."""
        session, edited = self._session, branch or self._here
        self._ask(
            f"Branch “{self._title(edited)}”",
            lambda label: edits.edit_branch_label(session, edited, label, self._title(edited)),
            edited.label,
            has_color=True,
        )

    def _ask(
        self,
        title: str,
        change: Callable[[BranchLabel], object],
        label: BranchLabel,
        *,
        has_color: bool = False,
    ) -> None:
        """Open a dialog in which the user edits a name and a note. It calls ``change`` with them."""
        dialog = NameAndNoteDialog(
            title, change, label, self._theme, self._window, has_color=has_color
        )
        dialog.accepted.connect(self._controller.refresh)
        self._show(dialog)

    def delete(self, branch: Branch | None = None) -> None:
        """Ask for confirmation and delete a branch."""
        branch, session = branch or self._here, self._session
        if len(session.history.visible) == 1:
            self._controller.show_status(ONLY_BRANCH)
            return
        delete = partial(edits.delete_branch, session, branch, self._title(branch))
        contents = counted(len(branch) - branch.fork, "event")
        if lost := edits.bookmarks_lost_with(session, branch):
            contents += f" and {counted(len(lost), 'bookmark')}"
        dialog = ConfirmDialog(
            f"Delete the branch “{self._title(branch)}”?",
            f"This deletes the branch with its {contents}. Any branches you created from it will stay. You can "
            "undo this.",
            [
                ("confirm", "Delete", lambda: self._controller.edits.apply(delete)),
                ("cancel", "Cancel", lambda: None),
            ],
            self._window,
        )
        self._show(dialog)

    # Bookmarks

    def bookmark(self) -> None:
        """Open the dialog for a bookmark at the displayed time.

        If this time already has a bookmark, edit that bookmark.
        """
        self._controller.pause()
        session = self._session
        old = edits.bookmark_at_cursor(session)
        if old is not None:
            self.change_bookmark(old)
            return
        name = free_name("bookmark 1", {bookmark.name for bookmark in session.bookmarks})
        self._ask(
            f"Bookmark{session.history.times.when('at', session.time_us)}",
            lambda label: edits.add_bookmark(session, label.name, label.note, label.caption),
            BranchLabel(name),
        )

    def change_bookmark(self, bookmark: Bookmark) -> None:
        """Open the dialog for the name and note of an existing bookmark."""
        session = self._session
        self._ask(
            f"Bookmark “{bookmark.name}”",
            lambda label: edits.change_bookmark(
                session, bookmark, label.name, label.note, label.caption
            ),
            BranchLabel(bookmark.name, bookmark.note, caption=bookmark.caption),
        )

    def delete_bookmark(self, bookmark: Bookmark | None = None) -> None:
        """Delete a bookmark. Without an argument, delete the bookmark at the displayed time.

        The user can undo this, so this method does not ask for confirmation.
        """
        session = self._session
        gone = bookmark or edits.bookmark_at_cursor(session)
        if gone is not None:
            self._controller.edits.apply(lambda: edits.delete_bookmark(session, gone))
            self._controller.show_status(f"Deleted the bookmark “{gone.name}”. You can undo this.")

    def go_to(self, bookmark: Bookmark) -> None:
        """Go to the time of a bookmark.

        If the current branch includes the bookmark, stay on this branch.
        """
        branch = edits.branch_for_bookmark(self._session, bookmark)
        if branch is not None:
            self._controller.go(branch, bookmark.count, bookmark.time_us)
            caption = " ".join(bookmark.caption.split())
            ending = f": {caption}" if caption else "."
            self._controller.show_status(f"Bookmark “{bookmark.name}”{ending}")

    def go_further(self, *, back: bool = False) -> None:
        """Go to the next bookmark on the current branch.

        If ``back`` is True, go to the previous bookmark.
        """
        found = edits.next_bookmark(self._session, back=back)
        if found is not None:
            self.go_to(found)
        else:
            self._controller.show_status(NO_PREVIOUS_BOOKMARK if back else NO_NEXT_BOOKMARK)

    # Menus

    def branch_actions(self, branch: Branch) -> Iterator[QAction]:
        """Yield the entries of a branch's context menu, such as *Rename* and *Delete*."""
        yield self._action(
            "compare-with",
            "Compare with current branch",
            lambda: self.compare_with(branch),
            can=branch is not self._here,
        )
        yield self._action("describe", "Rename or add a note…", lambda: self.describe(branch))
        several = len(self._session.history.visible) > 1
        yield self._action("delete", "Delete…", lambda: self.delete(branch), can=several)

    def bookmark_actions(self, bookmarks: Sequence[Bookmark]) -> Iterator[QAction]:
        """Yield the menu entries for bookmarks.

        If there is more than one bookmark, each bookmark has a submenu. If there is none, the user
        can add a bookmark.
        """
        if not bookmarks:
            yield self._context.actions["bookmark"]
        if len(bookmarks) > 1:
            for bookmark in bookmarks[:_LISTED]:
                yield self.submenu(literal(bookmark.name), self.bookmark_actions([bookmark]))
            return
        for bookmark in bookmarks:
            yield self._action("go-to", "Go to bookmark", partial(self.go_to, bookmark))
            yield self._action("change", "Edit…", partial(self.change_bookmark, bookmark))
            yield self._action("delete", "Delete", partial(self.delete_bookmark, bookmark))

    def instant_actions(self, go: Callable[[], object]) -> Iterator[QAction]:
        """Yield the menu entries for a time, such as *New branch from here*.

        ``go`` is a function that moves to this time.
        """
        yield self._action("go-here", "Go to this time", go)
        yield self._branch_action("branch-here", "New branch from here", go)
        yield self._action("bookmark-here", "Add bookmark here…", go, self.bookmark)

    def _branch_action(self, id_: str, words: str, go: Callable[[], object]) -> QAction:
        """Return a menu entry that calls ``go`` to move to another time, and creates a branch there."""
        can = not self._session.is_recording
        return self._action(id_, words, go, self._controller.edits.open_branch, can=can)

    def sending_actions(self, flight_id: int) -> Iterator[QAction]:
        """Yield menu entries for the time when a message was sent, such as *New branch*."""
        go = partial(self._controller.seek_event, flight_id // FLIGHTS_PER_EVENT)
        yield self._action("go-to-sending", "Go to when this message was sent", go)
        words = "New branch from when this message was sent"
        yield self._branch_action("branch-at-sending", words, go)

    def submenu(self, title: str, actions: Iterable[QAction]) -> QAction:
        """Return a menu entry that opens a submenu. ``actions`` are the entries of the submenu."""
        menu = QMenu(title, self._window)
        self._fill(menu, actions)
        return menu.menuAction()

    def pop_up(self, actions: Iterator[QAction], at: QPoint) -> None:
        """Show a context menu with these entries. ``at`` is the position on the screen."""
        menu = QMenu(self._window)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        # The menu entries act on the open session, so close the menu when another session is opened.
        self._controller.session_changed.connect(menu.close)
        self._fill(menu, actions)
        menu.popup(at)

    def _fill(self, menu: QMenu, actions: Iterable[QAction]) -> None:
        """Add entries to a context menu.

        The entry of a command, such as *Add bookmark…*, is also part of other menus. Therefore, it is
        not deleted with this menu. All other entries are deleted with the menu.
        """
        for action in actions:
            submenu = action.menu()
            if isinstance(submenu, QMenu):
                submenu.setParent(menu, submenu.windowFlags())
            elif self._context.actions.get(action.objectName()) is not action:
                action.setParent(menu)
            menu.addAction(action)

    def _action(
        self, id_: str, words: str, *runs: Callable[[], object], can: bool = True
    ) -> QAction:
        """Return a menu entry that calls each function in ``runs``."""
        action = QAction(literal(words), self._window)
        action.setObjectName(id_)
        action.setEnabled(can)
        for run in runs:
            action.triggered.connect(lambda _=False, run=run: run())
        return action

    def target_actions(self, target: ClickTarget) -> Iterator[QAction]:
        """Yield the menu entries for the bookmark or the time at a position on the timeline."""
        if target.marked:
            yield from self.bookmark_actions(target.marked)
        else:
            when = self._session.history.times.when("At", target.time_us).strip()
            words = target.words or when or "Here"
            yield self._action("place", words, can=False)
            asked = target.subject
            if asked is not None:
                yield self._action(
                    "explain", "Why?", lambda: self._context.show_in_panel(PanelId.WHY, asked)
                )
            yield from self.instant_actions(self._way_to(target))

    def _show(self, dialog: QDialog) -> None:
        # The dialog edits the open session, so close the dialog when another session is opened.
        self._controller.session_changed.connect(dialog.reject)
        self._context.open_dialog(dialog)


class NameAndNoteDialog(ScrollingDialog):
    """A dialog that asks for the name, the caption and the note of a branch or bookmark.

    If ``has_color`` is True, the dialog also asks for the color of the branch. When the user confirms
    the dialog, it calls ``change``. If this raises ``EditError``, the user can correct the input.
    """

    def __init__(
        self,
        title: str,
        change: Callable[[BranchLabel], object],
        label: BranchLabel,
        theme: Theme,
        parent: QWidget,
        *,
        has_color: bool,
    ) -> None:
        super().__init__(title, parent, width=440)
        self._change = change
        self.name = QLineEdit(label.name)
        self.name.selectAll()
        self.caption = self._text_field(label.caption, "It appears on slides and shared pages.")
        self.note = self._text_field(label.note, "It's just for you. Your audience never sees it.")
        fields: dict[str, QWidget] = {"Name": self.name, "Note": self.note, "Caption": self.caption}
        self.color: ComboBox | None = None
        if has_color:
            places = range(len(BRANCH_COLORS))
            colors = [(shape_words(place), place) for place in places]
            self.color = ComboBox("Color", colors, label.color % len(BRANCH_COLORS))
            for place in places:
                self.color.setItemIcon(place, branch_icon(theme, place, 20))
            fields["Color"] = self.color
        else:
            self.column.addWidget(text_label(STARTS_CHAPTER))
        for words, field in fields.items():
            add_items(self.column, field_label(words, field, tone="muted"), field)
        self._error = text_label(tone="broken")
        self._error.setMinimumHeight(self.fontMetrics().lineSpacing())
        self.column.addWidget(self._error)
        choices = QDialogButtonBox.StandardButton
        buttons = QDialogButtonBox(choices.Ok | choices.Cancel)
        buttons.accepted.connect(self._try)
        buttons.rejected.connect(self.reject)
        self.foot.addWidget(buttons)
        self.name.setFocus()

    def _text_field(self, text: str, purpose: str) -> QPlainTextEdit:
        field = QPlainTextEdit(text, tabChangesFocus=True, placeholderText=f"Optional. {purpose}")
        field.setFixedHeight(self.fontMetrics().lineSpacing() * 4)
        return field

    def _try(self) -> None:
        color = 0 if self.color is None else self.color.currentData()
        note, caption = self.note.toPlainText(), self.caption.toPlainText()
        try:
            self._change(BranchLabel(self.name.text(), note, color, caption))
        except EditError as error:
            self._error.setText(as_sentence(str(error)))
            self.name.setFocus()
            return
        self.accept()
