"""The commands with which a teacher prepares and shows a class."""

from pathlib import Path

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans


@requires("Finish or close your homework first. A slide could give away the answers.")
def _can_keep_story(context: AppContext) -> bool:
    return not context.get(LessonController).hides_solutions


def _keep_story(context: AppContext) -> None:
    from raftviz.ui.teaching.slides.editor.opening import keep_story  # noqa: PLC0415 - rarely needed

    if (plans := context.get(ClassPlans)).shows_chapters:
        context.controller.show_status(
            "End the presentation first. A run's chapters aren't a class plan."
        )
    else:
        keep_story(context, plans)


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
        _keep_story, _can_keep_story,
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
