"""The commands for lessons, and for teachers: students, polls and handouts."""

from functools import partial
from typing import TYPE_CHECKING

from raftviz.teaching.lessons.model import weekly_bug
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.menus.final_tests import FinalTestDialog
from raftviz.ui.teaching.lessons.menus.students import Students

if TYPE_CHECKING:
    from raftviz.teaching.lessons.model.lesson import Lesson


@requires("Open a lesson first.")
def _in_lesson(context: AppContext) -> bool:
    return context.get(LessonController).run is not None


@requires("Open a lesson first. Tests don't show their solutions.")
def _has_solutions(context: AppContext) -> bool:
    return _in_lesson(context) and not _lesson(context).is_test


@requires(
    "Open a lesson first. Handouts reveal answers, so you can't save one for unfinished homework."
)
def _has_handout(context: AppContext) -> bool:
    return _in_lesson(context) and not context.get(LessonController).hides_solutions


@requires("Finish the current lesson step first, and wait for its answers to appear.")
def _can_go_on(context: AppContext) -> bool:
    lessons = context.get(LessonController)
    run = lessons.run
    has_next = run is not None and run.current.is_done and not run.is_finished
    return has_next or lessons.can_finish or bool(lessons.steps.reading_text)


@requires("First, open a challenge you've already solved.")
def _has_solution(context: AppContext) -> bool:
    lessons = context.get(LessonController)
    lesson = lessons.run.lesson if lessons.run else None
    return bool(
        lesson and lesson.is_challenge and lessons.progress.store.progress_in(lesson.ids).best
    )


def _lesson(context: AppContext) -> "Lesson":
    """Return the open lesson. Call this only in commands that need an open lesson."""
    run = context.get(LessonController).run
    assert run is not None
    return run.lesson


def _ask_for_handout(context: AppContext) -> None:
    from raftviz.ui.teaching.lessons.handouts.handout import ask_for_handout  # noqa: PLC0415 - rarely needed

    ask_for_handout(context, _lesson(context))


def _start_poll(context: AppContext) -> None:
    audience = context.get(LessonController).audience
    if not audience.polling:
        audience.set_polling(polling=True)
        leave = partial(audience.set_polling, polling=False)
        context.modes.enter(Mode("End the poll", lambda: audience.polling, leave))
    audience.ask_for_votes()


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "final-test", "Final test…", "Lessons", ("Ctrl+Shift+T", "Ctrl+Alt+T"),
        "Answer ten questions to test what you've learned.",
        lambda c: c.open_dialog(FinalTestDialog(c)),
    ),
    WindowCommand(
        "weekly-bug", "Bug of the week", "Lessons", ("Alt+Shift+U",),
        "Find and fix a hidden bug. There's a new one every week, and everyone gets the same one.",
        lambda c: c.get(LessonController).ask_to_open(weekly_bug.NAME),
    ),
    WindowCommand(
        "lesson-next", "Next step", "Lessons", ("Ctrl+PgDown",),
        "Go to the next step of the lesson.", lambda c: c.get(LessonController).go_forward(), _can_go_on,
    ),
    WindowCommand(
        "lesson-back", "Previous step", "Lessons", ("Ctrl+PgUp",),
        "Go back to the previous step of the lesson.", lambda c: c.get(LessonController).go_back(), _in_lesson,
    ),
    WindowCommand(
        "lesson-hint", "Show hint", "Lessons", ("Ctrl+I",),
        "Get a hint for this step.",
        lambda c: c.get(LessonController).tasks.open_hint(), _in_lesson,
    ),
    WindowCommand(
        "lesson-show", "Show me", "Lessons", ("Ctrl+J",),
        "Watch this step's solution in a separate branch. You won't earn points for the step.",
        lambda c: c.get(LessonController).steps.show_me(), _has_solutions,
    ),
    WindowCommand(
        "lesson-reset", "Restart step", "Lessons", ("Ctrl+Shift+R",),
        "Reset the current step and start it over. What you've done so far is kept in a separate branch.",
        lambda c: c.get(LessonController).steps.reset(), _in_lesson,
    ),
    WindowCommand(
        "lesson-start-again", "Restart lesson", "Lessons", (),
        "Start the lesson over with a new cluster. You keep your first answers and your points.",
        lambda c: c.get(LessonController).start_again(), _in_lesson,
    ),
    WindowCommand(
        "lesson-close", "Close lesson", "Lessons", ("Ctrl+Shift+W",),
        "Close the lesson but keep its cluster open.",
        lambda c: c.get(LessonController).close(), _in_lesson,
    ),
    WindowCommand(
        "students", "Choose student…", "Lessons", ("Ctrl+Alt+P",),
        "Switch to another student. Each student's progress is saved separately.",
        lambda c: c.get(Students).show(),
    ),
    WindowCommand(
        "student-add", "Add student…", "Lessons", ("Alt+Shift+N", "Ctrl+Alt+A"),
        "Add a new student on this computer.",
        lambda c: c.get(Students).show(add=True),
    ),
    WindowCommand(
        "student-remove", "Remove this student…", "Lessons", ("Alt+Shift+K", "Ctrl+Alt+K"),
        "Delete this student and all their progress.",
        lambda c: c.get(Students).ask_to_remove(c.get(Students).progress.student),
    ),
    WindowCommand(
        "forget-lesson", "Reset progress in this lesson…", "Lessons", ("Ctrl+Alt+F",),
        "Delete the current student's progress in this lesson.",
        lambda c: c.get(Students).ask_to_forget(_lesson(c)), _in_lesson,
    ),
    WindowCommand(
        "forget-lessons", "Reset all progress…", "Lessons", ("Ctrl+Alt+Shift+F",),
        "Delete the current student's progress in all lessons and practice.",
        lambda c: c.get(Students).ask_to_forget(),
    ),
    WindowCommand(
        "class-report", "Class report…", "Lessons", ("Ctrl+Alt+I",),
        "See how many questions your students answered correctly and which Raft mistakes are most common.",
        lambda c: c.get(Students).show_report(),
    ),
    WindowCommand(
        "progress-table", "Export progress…", "Lessons", ("Ctrl+Alt+E",),
        "Save every student's progress as a table you can open in a spreadsheet.",
        lambda c: c.get(Students).ask_for_table(),
    ),
    WindowCommand(
        "poll", "Poll the class", "Lessons", ("Ctrl+Alt+V",),
        "Ask the class a question and enter how many students chose each answer. Press Esc to end the poll.",
        _start_poll, _in_lesson,
    ),
    WindowCommand(
        "handout", "Save handout…", "Lessons", ("Ctrl+Alt+H",),
        "Save this lesson as a printable handout with space for answers.",
        _ask_for_handout, _has_handout,
    ),
    WindowCommand(
        "replay-best", "Replay my best solution", "Lessons", ("Ctrl+Alt+B",),
        "Watch your best solution to this challenge.",
        lambda c: c.get(LessonController).replay_best(_lesson(c)), _has_solution,
    ),
)  # fmt: skip
