"""The commands for the logs of other Raft implementations."""

from raftviz.core.reference.panel_titles import PanelId
from raftviz.extras.report.window.controller import LogController
from raftviz.ui.base.session.command_type import WindowCommand

COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "import-log", "Import a log…", "File", ("Alt+Shift+O",),
        "Open logs from your own Raft implementation and describe what their lines mean.",
        lambda c: c.get(LogController).ask_for_pattern(),
    ),
    WindowCommand.for_panel(
        PanelId.WHAT_HAPPENED, "View", ("Shift+F7",),
        "Show what a cluster's logs say about its elections, periods without a leader, and Raft violations.",
    ),
)  # fmt: skip
