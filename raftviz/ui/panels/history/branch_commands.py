"""Commands for branches and bookmarks."""

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.edits import bookmark_at_cursor
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.panels.history.branch_controller import ONLY_IN_SIMULATIONS, BranchController
from raftviz.ui.panels.history.panel import HistoryView


@requires(ONLY_IN_SIMULATIONS)
def _can_have_branches(context: AppContext) -> bool:
    return not context.controller.session.is_recording


@requires("There is only one branch. In a simulation, press N to create another branch.")
def _has_several(context: AppContext) -> bool:
    return len(context.controller.session.history.visible) > 1


@requires(native_keys("There are no bookmarks. Press Ctrl+D to add a bookmark."))
def _has_bookmarks(context: AppContext) -> bool:
    return bool(context.controller.session.bookmarks)


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "open-branch", "New branch", "Branch", ("N",),
        "Create a branch that begins at the displayed time. The current branch keeps its later events.",
        lambda c: c.controller.open_branch(), _can_have_branches, short="New branch",
    ),
    WindowCommand(
        "next-branch", "Next branch", "Branch", ("Ctrl+B",),
        "Switch to the next branch, and stay at the displayed time.",
        lambda c: c.get(BranchController).look_further(1), _has_several,
    ),
    WindowCommand(
        "last-branch", "Previous branch", "Branch", ("Ctrl+Shift+B",),
        "Switch to the previous branch, and stay at the displayed time.",
        lambda c: c.get(BranchController).look_further(-1), _has_several,
    ),
    WindowCommand(
        "list-branches", "Choose a branch", "Branch", ("Alt+B", "Shift+B"),
        "Go to the next fork in History's tree of branches. Press Enter there to switch to its branch.",
        lambda c: c.open_panel(PanelId.HISTORY, HistoryView).focus_fork(), _has_several,
    ),
    WindowCommand(
        "describe-branch", "Edit the branch…", "Branch", ("Shift+F2", "Alt+Shift+B", "Ctrl+F2"),
        "Change the name, note and color of the current branch.",
        lambda c: c.get(BranchController).describe(),
    ),
    WindowCommand(
        "delete-branch", "Delete the branch…", "Branch", ("Ctrl+Delete", "Ctrl+Backspace"),
        "Delete the current branch. You can undo this.",
        lambda c: c.get(BranchController).delete(), _has_several,
    ),
    WindowCommand(
        "bookmark", "Bookmark…", "Branch", ("Ctrl+D",),
        "Add a bookmark at the displayed time. If this time already has a bookmark, edit it.",
        lambda c: c.get(BranchController).bookmark(), short="Bookmark…",
    ),
    WindowCommand(
        "next-bookmark", "Next bookmark", "Branch", ("Ctrl+Down",),
        "Go to the next bookmark of this branch.",
        lambda c: c.get(BranchController).go_further(), _has_bookmarks,
    ),
    WindowCommand(
        "last-bookmark", "Previous bookmark", "Branch", ("Ctrl+Up",),
        "Go back to the previous bookmark of this branch.",
        lambda c: c.get(BranchController).go_further(back=True), _has_bookmarks,
    ),
    WindowCommand(
        "delete-bookmark", "Delete the bookmark", "Branch", ("Ctrl+Shift+D",),
        "Delete the bookmark at the displayed time. You can undo this.",
        lambda c: c.get(BranchController).delete_bookmark(), requires(
            "There is no bookmark at the displayed time.")(lambda c: bookmark_at_cursor(c.controller.session) is not None),
    ),
)  # fmt: skip
