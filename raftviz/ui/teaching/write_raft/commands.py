"""The commands for writing rules."""

from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.teaching.write_raft.controller import LabController

COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        str(PanelId.WRITE_RAFT), panel_title(PanelId.WRITE_RAFT), "Lessons", ("Alt+Shift+W", "Ctrl+Alt+L"),
        "Write Raft's rules yourself in Python, and watch raftviz attack your code.",
        lambda c: c.get(LabController).show(),
    ),
    WindowCommand(
        "check-implementation", "Check my implementation…", "Lessons", ("Alt+0",),
        "Find out which Raft rules your own program breaks. It can be a Go lab or any program that uses "
        "Maelstrom's protocol.",
        lambda c: c.get(LabController).ask_for_check(),
    ),
)  # fmt: skip
