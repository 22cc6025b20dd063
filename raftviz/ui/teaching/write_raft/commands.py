"""The commands for writing rules."""

from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.teaching.write_raft.controller import LabController


@requires(
    "No run with an error in your code is open. To write code for the rules of Raft, choose Home › Build your own Raft › Write Raft."
)
def _is_watching(context: AppContext) -> bool:
    return context.get(LabController).is_watching


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        str(PanelId.WRITE_RAFT), panel_title(PanelId.WRITE_RAFT), "Lessons", ("Alt+Shift+W", "Ctrl+Alt+L"),
        "Write parts of the Raft algorithm yourself, in Python. raftviz tests your code, and can simulate "
        "a cluster that runs your code.",
        lambda c: c.get(LabController).show(),
    ),
    WindowCommand(
        "check-implementation", "Check my implementation…", "Lessons", ("Alt+0",),
        "Find out which rules of Raft your own program breaks. The program can be a Go lab, or use "
        "Maelstrom's protocol.",
        lambda c: c.get(LabController).ask_for_check(),
    ),
    WindowCommand(
        "leave-counterexample", "Return to your cluster", "Lessons", ("Ctrl+Alt+Y",),
        "Close the run that shows an error in your code, and show the cluster that runs your code.",
        lambda c: c.get(LabController).go_back(), _is_watching,
        says=lambda c: c.get(LabController).way_back_title,
    ),
)  # fmt: skip
