"""The commands with which teachers write their own lessons."""

from pathlib import Path

from PySide6.QtWidgets import QFileDialog

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.writing.action_recorder import ActionRecorder


def _ask_for_folder(context: AppContext) -> None:
    folder = context.preferences.lesson_folder or str(Path.cwd())
    dialog = QFileDialog(context.window, "Choose lessons folder", folder)
    dialog.setFileMode(QFileDialog.FileMode.Directory)
    dialog.fileSelected.connect(context.get(LessonController).choose_folder)
    context.open_dialog(dialog)


def _write_lesson(context: AppContext) -> None:
    from raftviz.ui.teaching.lessons.writing.own_lessons import write_lesson  # noqa: PLC0415 - rarely needed

    write_lesson(context)


def _show_own_lessons(context: AppContext) -> None:
    from raftviz.ui.teaching.lessons.writing.own_lessons import MyLessonsDialog  # noqa: PLC0415 - rarely needed

    context.open_dialog(MyLessonsDialog(context))


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "write-lesson", "Write a lesson…", "Lessons", ("Alt+Shift+E",),
        "Write a lesson that starts with the current cluster, or edit the open lesson.",
        _write_lesson,
    ),
    WindowCommand(
        "my-lessons", "Edit my lessons…", "Lessons", (),
        "Browse and edit the lessons you've written.", _show_own_lessons,
    ),
    WindowCommand(
        "record-acts", "Record actions", "Lessons", ("Alt+Shift+M", "Ctrl+Alt+R"),
        "Record what you do to the cluster, such as crashing a server, so your lesson can replay it.",
        lambda c: c.get(ActionRecorder).toggle(), says=lambda c: c.get(ActionRecorder).title,
    ),
    WindowCommand(
        "own-lessons", "Choose lessons folder…", "Lessons", ("Ctrl+Alt+O",),
        "Choose the folder that holds your own lessons. They'll appear on the home page.",
        _ask_for_folder,
    ),
    WindowCommand(
        "no-own-lessons", "Stop using my lessons folder", "Lessons", ("Ctrl+Alt+Shift+O",),
        "Remove your own lessons from the home page. The files won't be deleted.",
        lambda c: c.get(LessonController).choose_folder(""),
        requires("You haven't chosen a folder for your own lessons.")(lambda c: bool(c.preferences.lesson_folder)),
    ),
)  # fmt: skip
