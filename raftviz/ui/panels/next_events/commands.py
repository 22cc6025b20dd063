"""Commands for choosing and running the next event."""

from typing import Any

from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires


def _choose(context: AppContext) -> Any:
    """Pause the simulation, and return the panel with the next events."""
    context.session.pause()
    return context.open_panel("next-events")


@requires("Select an event in the list of next events first.")
def _can_let_happen(context: AppContext) -> bool:
    view = context.panels["next-events"].view
    return view is not None and view.row is not None


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "next", "Choose the next event", "Time", ("A",),
        "Pause the simulation, and choose from a list which event happens next.",
        _choose, formerly=("What may happen next",),
    ),
    WindowCommand(
        "let-happen", "Run the chosen event", "Time", ("E",),
        "Let the event that is selected in the list of next events happen now, even if it would usually "
        "happen later.",
        lambda c: c.panels["next-events"].view.let_happen(), _can_let_happen, short="Run event",
        formerly=("Let it happen now",),
    ),
    WindowCommand(
        "next-only", "Show only events of the selected server", "Time", ("Shift+A",),
        native_keys("In the list of next events, show only events of the selected server or client. Press "
        "Shift+A again to show all events."),
        lambda c: _choose(c).show_only(c.session.selected_address),
        formerly=("Only what concerns the selected server", "Show only the selected server"),
    ),
)  # fmt: skip
