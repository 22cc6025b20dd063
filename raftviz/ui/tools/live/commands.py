"""The commands that start a real cluster, and that replace servers without data."""

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.tools.live.controller import LiveController


@requires("This only works when a server in a real cluster has lost its data.")
def _has_lost_servers(context: AppContext) -> bool:
    return context.get(LiveController).has_lost_servers


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "new-live", "New live cluster…", "File", ("Ctrl+Shift+N",),
        "Start real servers on this computer and watch them work.",
        lambda c: c.get(LiveController).new_cluster(),
    ),
    WindowCommand(
        "replace-lost", "Replace servers without data", "Cluster", ("Ctrl+Alt+N",),
        "In a real cluster, remove the servers that lost their data and add new ones with the same names.",
        lambda c: c.get(LiveController).replace_lost(), _has_lost_servers,
    ),
)  # fmt: skip
