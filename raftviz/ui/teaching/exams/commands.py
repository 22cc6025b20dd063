"""The command with which a teacher prepares an exam."""

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand


def _create_exam(context: AppContext) -> None:
    from raftviz.ui.teaching.exams.dialog import ExamDialog  # noqa: PLC0415 - rarely needed

    context.open_dialog(ExamDialog(context))


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "exam", "Create an exam…", "Lessons", (),
        "Choose topics, and save sheets to print for several groups, with a separate key.",
        _create_exam,
    ),
)  # fmt: skip
