"""The command that opens *Sites*."""

from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.session.command_type import WindowCommand

COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand.for_panel(
        PanelId.SITES, "Cluster", (),
        "Place the servers, and see which site you can lose and how long a write takes.",
        title="Sites: data centers, zones, regions", short="Sites",
    ),
)  # fmt: skip
