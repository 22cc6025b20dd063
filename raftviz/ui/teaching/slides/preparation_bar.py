"""The buttons with which a lecturer prepares a demo: start a chapter, let the cluster react, and edit the slides."""

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QPushButton, QWidget

from raftviz.core.session import edits
from raftviz.core.session.settling_goal import settling_goal
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import mark_command, push_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout

EMPTY_CHAPTER = "A chapter already starts here. Act it out, for example with “Write”."


def play_until_settled(context: AppContext) -> None:
    """Play from the end of the branch until the cluster has settled, or for a limited time."""
    controller = context.controller
    if not controller.session.at_end:
        controller.end()
    controller.session.playback.goal = settling_goal(controller.session)
    controller.play()


def start_chapter(context: AppContext) -> None:
    """Add a bookmark without asking for its name. The slide editor proposes a title."""
    controller, session = context.controller, context.controller.session
    controller.pause()
    if edits.bookmark_at_cursor(session):
        controller.show_status(EMPTY_CHAPTER)
    else:
        controller.edits.apply(lambda: edits.add_chapter(session))


class PreparationBar(QWidget):
    """Stands below the caption while the window shows a demo that isn't being presented."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._new_chapter = context, context.actions["new-chapter"]
        self.chapter = text_label(tone="muted", wraps=False)
        self.buttons: dict[str, QPushButton] = {}
        for command in ("settle", "new-chapter", "edit-chapters"):
            action = context.actions[command]
            button = push_button(action.iconText(), action.trigger, tip=action.statusTip())
            button.setObjectName(command)
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # Space still plays after a click.
            mark_command(button, command)
            self.buttons[command] = button
        row_layout(self, *self.buttons.values(), self.chapter, None, margins=(10, 0, 10, 2))
        self.hide()
        controller = context.controller
        for signal in (controller.state_changed, self._new_chapter.enabledChanged):
            signal.connect(self._follow)
        controller.edits.edited.connect(self._aim_again)
        if controller.session.is_demo:  # The app was started with its file.
            QTimer.singleShot(0, self, self._follow)

    @guarded
    def _follow(self, *_: object) -> None:
        session = self._context.controller.session
        self.setVisible(session.is_demo and self._new_chapter.isEnabled())
        if self.isHidden():
            return
        marks = edits.bookmarks_on(session, session.branch)
        passed = [mark for mark in marks if mark.count <= session.count]
        self.chapter.setText(f"Chapter {len(passed)} of {len(marks)}" if passed else "Setup")
        has_acted = bool([*session.branch.act_numbers(max(0, session.count - 1), session.count)])
        set_style_property(self.buttons["settle"], "primary", has_acted and session.at_end)
        self.buttons["settle"].setHidden(session.is_on_whiteboard)
        self.buttons["edit-chapters"].setVisible(bool(marks))

    def _aim_again(self) -> None:
        """An action on the way changes when the cluster settles."""
        session = self._context.controller.session
        if session.playback.goal and session.at_end:
            session.playback.goal = settling_goal(session)
