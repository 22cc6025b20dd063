"""The commands with which students do homework and teachers grade it."""

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.teaching.homework.controller import HomeworkController


@requires("Open an assignment first.")
def _has_homework(context: AppContext) -> bool:
    return bool(context.preferences.homework)


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "homework", "Homework…", "Lessons", ("Alt+7",),
        "See what's left to do in your homework, or open an assignment.",
        lambda c: c.get(HomeworkController).show_list(),
    ),
    WindowCommand(
        "hand-in", "Hand in…", "Lessons", ("Alt+9",),
        "Save your homework as a file to give to your teacher.",
        lambda c: c.get(HomeworkController).hand_in(), _has_homework,
    ),
    WindowCommand(
        "grade-homework", "Grade…", "Lessons", ("Ctrl+Alt+U",),
        "Score the homework your students handed in and save the results as a table.",
        lambda c: c.get(HomeworkController).grade(),
    ),
)  # fmt: skip
