"""The only way to ``extras/``. Each part is imported when it is needed, so that raftviz starts sooner.

To give an extra another command or controller, add a row to ``PARTS`` or ``TERMINAL_COMMANDS``.
"""

from pkgutil import resolve_name
from typing import TYPE_CHECKING, Any, Literal

if TYPE_CHECKING:
    from raftviz.extras.check.window.controller import CheckController as CheckController
    from raftviz.extras.check.window.page import CheckPage as CheckPage
    from raftviz.extras.report.window.panel import LogReportView

# Other modules use the types above in annotations.
# ruff: noqa: PLC0415

PartKind = Literal["window commands", "controller"]

PARTS: tuple[tuple[PartKind, str], ...] = (
    ("window commands", "raftviz.extras.report.window.commands:COMMANDS"),
    ("controller", "raftviz.extras.report.window.controller:LogController"),
)
"""What the window adds at its start. A controller is created with the ``AppContext``."""

TERMINAL_COMMANDS: dict[str, tuple[str, str]] = {
    "check": ("raftviz.extras.check.command:check", "Find out which rules your own Raft code breaks."),
    "report": ("raftviz.extras.report.command:report", "Read a Raft cluster's logs and say what happened."),
}  # fmt: skip
"""Rows for ``cli/command_list.py``."""


def parts(kind: PartKind) -> list[Any]:
    """Import and return the parts of one kind."""
    return [resolve_name(name) for other, name in PARTS if other == kind]


def check_controller_class() -> "type[CheckController]":
    """Return the class with which *Write Raft* checks a program."""
    from raftviz.extras.check.window.controller import CheckController

    return CheckController


def check_page_class() -> "type[CheckPage]":
    """Return the class with which *Write Raft* shows the findings."""
    from raftviz.extras.check.window.page import CheckPage

    return CheckPage


def report_view_class() -> "type[LogReportView]":
    """Return the class of the panel *What happened*."""
    from raftviz.extras.report.window.panel import LogReportView

    return LogReportView
