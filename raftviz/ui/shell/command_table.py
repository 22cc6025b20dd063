"""The table of all commands, from which shortcuts, tooltips and the command palette are created.

Each feature lists its own commands in a ``commands`` module.
"""

from raftviz import extras_loader
from raftviz.ui.base.files import commands as file
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.home import commands as home
from raftviz.ui.panels.cluster_settings import commands as cluster_settings
from raftviz.ui.panels.compare import commands as compare
from raftviz.ui.panels.history import branch_commands as branches
from raftviz.ui.panels.rules import commands as rules
from raftviz.ui.panels.selection import commands as selection
from raftviz.ui.panels.sites import commands as sites
from raftviz.ui.panels.why import commands as why
from raftviz.ui.shell import undo_commands as edit
from raftviz.ui.shell import view_commands as view
from raftviz.ui.shell.command_search import ShortcutsDialog
from raftviz.ui.shell.presenter.key_list import talk_shortcuts
from raftviz.ui.shell.presenter.mode import PresenterMode
from raftviz.ui.stage.playback import commands as time
from raftviz.ui.stage.ring import commands as cluster
from raftviz.ui.teaching.exams import commands as exams
from raftviz.ui.teaching.export import commands as export
from raftviz.ui.teaching.homework import commands as homework
from raftviz.ui.teaching.lessons.menus import commands as lessons
from raftviz.ui.teaching.lessons.writing import commands as writing
from raftviz.ui.teaching.slides import commands as slides
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.student_decisions import commands as decisions
from raftviz.ui.teaching.write_raft import commands as lab
from raftviz.ui.tools.futures import commands as futures
from raftviz.ui.tools.live import commands as live


def _show_palette(context: AppContext) -> None:
    from raftviz.ui.shell.palette.dialog import CommandPalette  # noqa: PLC0415 - rarely needed

    context.open_dialog(CommandPalette(COMMANDS, context))


def _show_shortcuts(context: AppContext) -> None:
    presenter, has_slides = context.get(PresenterMode), context.get(ClassPlans).show is not None
    listed = talk_shortcuts(COMMANDS, has_slides=has_slides) if presenter.showing else COMMANDS
    context.open_dialog(ShortcutsDialog(listed, presenter.console or context.window))


COMMANDS: tuple[WindowCommand, ...] = (
    *home.COMMANDS,
    *file.COMMANDS,
    *export.COMMANDS,
    *edit.COMMANDS,
    *cluster.COMMANDS,
    *decisions.COMMANDS,
    *cluster_settings.COMMANDS,
    *sites.COMMANDS,
    *live.COMMANDS,
    *rules.COMMANDS,
    *cluster.DISK_COMMANDS,
    *cluster.MESSAGE_COMMANDS,
    *time.COMMANDS,
    *selection.COMMANDS,
    *branches.COMMANDS,
    *compare.COMMANDS,
    *why.COMMANDS,
    *futures.COMMANDS,
    *lessons.COMMANDS,
    *slides.COMMANDS,
    *homework.COMMANDS,
    *exams.COMMANDS,
    *writing.COMMANDS,
    *lab.COMMANDS,
    *(command for commands in extras_loader.parts("window commands") for command in commands),
    WindowCommand(
        "palette", "Search…", "Help", ("Ctrl+P", "Ctrl+Shift+P"),
        "Open the command palette to ask a question, find a command, or paste logs.",
        _show_palette,
    ),
    WindowCommand(
        "keys", "Keyboard shortcuts", "Help", ("?", "F1"),
        "Show all keyboard shortcuts.", _show_shortcuts,
    ),
    *view.COMMANDS,
    WindowCommand(
        "quit", "Quit", "File", ("Ctrl+Q",), "Close raftviz.",
        lambda c: c.window.close(),
    ),
)  # fmt: skip
