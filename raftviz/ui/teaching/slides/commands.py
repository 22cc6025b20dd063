"""The commands with which a teacher prepares and shows a class."""

from pathlib import Path

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.preparation_bar import play_until_settled, start_chapter


@requires("Finish or close your homework first. A slide could give away the answers.")
def _can_keep_story(context: AppContext) -> bool:
    return not context.get(LessonController).hides_solutions


def _open_editor(context: AppContext, *, edits_chapters: bool = False) -> None:
    from raftviz.ui.teaching.slides.editor import opening  # noqa: PLC0415 - rarely needed

    if (plans := context.get(ClassPlans)).shows_chapters:
        context.controller.show_status(
            "End the presentation first. A run's chapters aren't a class plan."
        )
    elif edits_chapters:
        opening.edit_chapters(context)
    else:
        opening.keep_story(context, plans)


@requires("This only works in a run of your own, while you aren't presenting or comparing.")
def _has_own_run(context: AppContext) -> bool:
    session, plans = context.controller.session, context.get(ClassPlans)
    is_other = session.staging.is_prepared or session.history.is_live or session.compared
    return not (is_other or plans.show or plans.is_presenting)


@requires("This only works in a simulation of your own, with the clock.")
def _can_settle(context: AppContext) -> bool:
    session = context.controller.session
    return _has_own_run(context) and session.history.is_repeatable and not session.is_on_whiteboard


def restore_draft(context: AppContext, path: Path) -> None:
    """Open the strip with the story in an automatic copy."""
    from raftviz.ui.teaching.slides.editor.opening import restore_story  # noqa: PLC0415 - rarely needed

    restore_story(context, context.get(ClassPlans), path)


def _set_homework(context: AppContext) -> None:
    from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog  # noqa: PLC0415 - rarely needed

    context.open_dialog(AssignmentDialog(context))


@requires("Start presenting a slide first.")
def _presents_slide(context: AppContext) -> bool:
    plans = context.get(ClassPlans)
    return plans.is_presenting and bool(plans.reachable_slides)


def _ask_what_if(context: AppContext) -> None:
    if (show := context.get(ClassPlans).show) is None:
        # The teacher's own run needs no copy. The search finds its actions, and the slides.
        context.actions["palette"].trigger()
    elif show.is_visible:
        show.detours.offer_actions()
    else:
        show.detours.choice_wanted.emit()


def list_slides(context: AppContext) -> None:
    """Show the slides of the plan that was just opened."""
    from raftviz.ui.teaching.slides.slide_list import SlideList  # noqa: PLC0415 - rarely needed

    plans = context.get(ClassPlans)
    assert plans.show is not None
    if plans.plan is not None:
        SlideList(context, plans, plans.show)


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "add-slide", "Save as slide or lesson…", "File", ("S", "Insert"),
        "Turn what you just played into a slide with a poll for your class, or into a lesson for homework.",
        _open_editor, _can_keep_story,
    ),
    WindowCommand(
        "settle", "Play until settled", "Lessons", (),
        "Let the cluster react to your last action, and pause once it has settled. If it can't, pause anyway.",
        play_until_settled, _can_settle,
    ),
    WindowCommand(
        "new-chapter", "New chapter", "Lessons", (),
        "Start the next chapter of your demo here. You can give it a title when you edit the slides.",
        start_chapter, _has_own_run,
    ),
    WindowCommand(
        "edit-chapters", "Edit slides…", "Lessons", (),
        "Choose where each chapter of your demo stops, and rewrite its title and captions.",
        lambda c: _open_editor(c, edits_chapters=True), _has_own_run, short="Edit slides…",
    ),
    WindowCommand(
        "set-homework", "Assign homework…", "Lessons", ("Ctrl+8",),
        "Pick lessons, exercises, a test, or your own questions. Then set the points and save a single file "
        "for your students.",
        _set_homework,
    ),
    WindowCommand(
        "next-part", "Next slide", "Lessons", ("F12",),
        "Go to the next slide or lesson in the class plan.",
        lambda c: c.get(ClassPlans).next_slide(),
        requires("Choose a class plan first.")(lambda c: c.get(ClassPlans).show is not None),
    ),
    WindowCommand(
        "what-if", "Presenter: what if…", "Lessons", ("/",),
        "Try out a student's question on a copy of the slide, or find a slide by its title. Use the number "
        "keys to choose and Esc to go back.",
        _ask_what_if, _presents_slide,
    ),
)  # fmt: skip
