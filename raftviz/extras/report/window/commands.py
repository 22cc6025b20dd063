"""The commands for the logs of other Raft implementations."""

from raftviz.core.reference.panel_titles import PanelId
from raftviz.extras.report.window.controller import LogController
from raftviz.ui.base.session.command_type import WindowCommand

COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "import-log", "Import a log…", "File", ("Alt+Shift+O",),
        "Open logs of your own Raft implementation. You describe what their lines mean.",
        lambda c: c.get(LogController).ask_for_pattern(),
    ),
    WindowCommand.for_panel(
        PanelId.WHAT_HAPPENED, "View", ("Shift+F7",),
        "Show what happened in a cluster, according to its logs: the elections, the times without a leader, and "
        "violations of Raft.",
    ),
)  # fmt: skip
