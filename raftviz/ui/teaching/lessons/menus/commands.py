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


@requires("Open a lesson first. A test shows no solutions.")
def _has_solutions(context: AppContext) -> bool:
    return _in_lesson(context) and not _lesson(context).is_test


@requires("Open a lesson first. A handout reveals answers, so open homework has none.")
def _has_handout(context: AppContext) -> bool:
    return _in_lesson(context) and not context.get(LessonController).hides_solutions


@requires("First finish the current step of a lesson, and wait until its answers are visible.")
def _can_go_on(context: AppContext) -> bool:
    lessons = context.get(LessonController)
    run = lessons.run
    has_next = run is not None and run.current.is_done and not run.is_finished
    return has_next or lessons.can_finish or bool(lessons.steps.reading_text)


@requires("First open a challenge that you have solved.")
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
        context.modes.enter(Mode("Stop the poll", lambda: audience.polling, leave))
    audience.ask_for_votes()


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "final-test", "Final test…", "Lessons", ("Ctrl+Shift+T", "Ctrl+Alt+T"),
        "Answer ten questions to test what you have learned.",
        lambda c: c.open_dialog(FinalTestDialog(c)),
    ),
    WindowCommand(
        "weekly-bug", "Bug of the week", "Lessons", ("Alt+Shift+U",),
        "Find and repair a hidden bug. Each week has another bug, which is the same for all students.",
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
        "Show a hint for the current step of the lesson.",
        lambda c: c.get(LessonController).tasks.open_hint(), _in_lesson,
    ),
    WindowCommand(
        "lesson-show", "Show me", "Lessons", ("Ctrl+J",),
        "Play the solution of the current lesson step in a separate branch. The step then earns no points.",
        lambda c: c.get(LessonController).steps.show_me(), _has_solutions,
    ),
    WindowCommand(
        "lesson-reset", "Restart the step", "Lessons", ("Ctrl+Shift+R",),
        "Reset the current lesson step and start it again. Your previous actions stay in a separate branch.",
        lambda c: c.get(LessonController).steps.reset(), _in_lesson,
    ),
    WindowCommand(
        "lesson-start-again", "Start the lesson again", "Lessons", (),
        "Go back to the start of the lesson, with a new cluster. Your first answers and your points stay.",
        lambda c: c.get(LessonController).start_again(), _in_lesson,
    ),
    WindowCommand(
        "lesson-close", "Close the lesson", "Lessons", ("Ctrl+Shift+W",),
        "Close the lesson, but keep its cluster open.",
        lambda c: c.get(LessonController).close(), _in_lesson,
    ),
    WindowCommand(
        "students", "Choose student…", "Lessons", ("Ctrl+Alt+P",),
        "Switch to another student. raftviz stores the progress of each student separately.",
        lambda c: c.get(Students).show(),
    ),
    WindowCommand(
        "student-add", "Add a student…", "Lessons", ("Alt+Shift+N", "Ctrl+Alt+A"),
        "Add a student to the list of students.",
        lambda c: c.get(Students).show(add=True),
    ),
    WindowCommand(
        "student-remove", "Remove this student…", "Lessons", ("Alt+Shift+K", "Ctrl+Alt+K"),
        "Delete the current student and all progress of this student.",
        lambda c: c.get(Students).ask_to_remove(c.get(Students).progress.student),
    ),
    WindowCommand(
        "forget-lesson", "Reset progress in this lesson…", "Lessons", ("Ctrl+Alt+F",),
        "Delete the current student's progress in the open lesson.",
        lambda c: c.get(Students).ask_to_forget(_lesson(c)), _in_lesson,
    ),
    WindowCommand(
        "forget-lessons", "Reset progress in all lessons…", "Lessons", ("Ctrl+Alt+Shift+F",),
        "Delete the current student's progress in all lessons.",
        lambda c: c.get(Students).ask_to_forget(),
    ),
    WindowCommand(
        "class-report", "Class report…", "Lessons", ("Ctrl+Alt+I",),
        "Show how many answers of the students are correct, and which mistakes about Raft are the most "
        "frequent.",
        lambda c: c.get(Students).show_report(),
    ),
    WindowCommand(
        "progress-table", "Export progress…", "Lessons", ("Ctrl+Alt+E",),
        "Save the progress of all students as a table for a spreadsheet.",
        lambda c: c.get(Students).ask_for_table(),
    ),
    WindowCommand(
        "poll", "Poll the class", "Lessons", ("Ctrl+Alt+V",),
        "Enter how many students chose each answer to a question. Press Esc to end the poll.",
        _start_poll, _in_lesson,
    ),
    WindowCommand(
        "handout", "Save handout…", "Lessons", ("Ctrl+Alt+H",),
        "Save the open lesson as a document to print, with space for answers.",
        _ask_for_handout, _has_handout,
    ),
    WindowCommand(
        "replay-best", "Replay my best solution", "Lessons", ("Ctrl+Alt+B",),
        "Play your best solution of the open challenge.",
        lambda c: c.get(LessonController).replay_best(_lesson(c)), _has_solution,
    ),
)  # fmt: skip
