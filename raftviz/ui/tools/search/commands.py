"""The commands that control the search for counterexamples."""

from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires

_PANEL = "counterexample-search"


def _searches(context: AppContext) -> bool:
    view = context.panels[_PANEL].view
    return view is not None and view.job.runs


@requires(
    native_keys(
        "No counterexample has been found yet. Press Shift+F to search for a counterexample."
    )
)
def _has_found(context: AppContext) -> bool:
    view = context.panels[_PANEL].view
    return view is not None and view.has_found


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "find", "Find a counterexample…", "Cluster", ("Shift+F",),
        "Search for a short run in which a bug makes the servers violate a property of Raft.",
        lambda c: c.show_panel(_PANEL),
        formerly=("Find where it matters",),
    ),
    WindowCommand(
        "search", "Start or stop the search", "Cluster", ("Shift+S",),
        "Start or stop the search for a run that violates a property of Raft. The settings of the "
        "search are in the Counterexamples panel.",
        lambda c: c.open_panel(_PANEL).turn(),
        says=lambda c: "Stop the search" if _searches(c) else "Start the search",
        formerly=("Begin the search",),
    ),
    WindowCommand(
        "open-found", "Open the counterexample", "Cluster", ("Shift+E",),
        "Open the run in which a bug makes the servers violate a property of Raft. A second branch "
        "shows the same actions without this bug.",
        lambda c: c.open_panel(_PANEL).open_found(), _has_found, formerly=("Open what was found",),
    ),
)  # fmt: skip
