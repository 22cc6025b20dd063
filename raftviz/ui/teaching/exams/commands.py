"""The command with which a teacher prepares an exam."""

from pathlib import Path

from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand


def show_exam(context: AppContext, name: str = "") -> None:
    """Show the exam in the file with this name, or a new exam."""
    from raftviz.ui.teaching.exams.dialog import ExamDialog  # noqa: PLC0415 - rarely needed

    try:
        context.open_dialog(ExamDialog(context, Path(name) if name else None))
    except ScriptError as error:
        context.controller.show_open_failure(f"{error}.")
        return
    if name:
        context.preferences.add_recent(str(Path(name).absolute()))


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "exam", "Print an exam…", "Lessons", (),
        "Create an exam on the topics you pick, with versions for several groups and an answer key.",
        show_exam,
    ),
)  # fmt: skip
