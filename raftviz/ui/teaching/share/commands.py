"""The commands that save or copy a page, a picture or an animation."""

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import Command, requires
from raftviz.ui.teaching.lessons.controller import LessonController

# These commands are rarely needed, so import their modules when they run.
# ruff: noqa: PLC0415


def _share(context: AppContext) -> None:
    from raftviz.ui.teaching.share.page_dialog import ask_for_page

    ask_for_page(context)


def _animation(context: AppContext, *, copies: bool) -> None:
    from raftviz.ui.teaching.share.dialog import ask_for_animation

    ask_for_animation(context, copies=copies)


def _export_picture(context: AppContext) -> None:
    from raftviz.ui.teaching.share.dialog import ask_for_picture

    ask_for_picture(context)


def _copy_picture(context: AppContext) -> None:
    from raftviz.ui.teaching.share.dialog import copy_picture

    copy_picture(context)


@requires("The simulation has not started yet. Press Space to start it.")
def _has_events(context: AppContext) -> bool:
    return len(context.session.session.branch) > 0


@requires(_has_events.hint)
def _can_share(context: AppContext) -> bool:
    return _has_events(context) or context.get(LessonController).run is not None


COMMANDS: tuple[Command, ...] = (
    Command(
        "share", "Share…", "File", ("Ctrl+Shift+X",),
        "Save the run, the comparison or the step of the lesson as one file that plays in every browser.",
        _share, _can_share,
    ),
    Command(
        "export-picture", "Export picture…", "File", ("Shift+Z",),
        "Save the ring, the logs and the sentence as a PDF, SVG or PNG file, for example for a slide.",
        _export_picture,
    ),
    Command(
        "export-animation", "Export animation…", "File", ("Ctrl+Shift+E",),
        "Save a part of the simulation as an animated GIF.",
        lambda c: _animation(c, copies=False), _has_events,
    ),
    Command(
        "copy-picture", "Copy as picture", "Edit", ("Alt+Shift+X",),
        "Copy the diagram and its sentence to the clipboard, for example for a slide.",
        _copy_picture,
    ),
    Command(
        "copy-animation", "Copy as animation…", "Edit", ("Ctrl+Alt+G",),
        "Copy a part of the simulation to the clipboard as an animated GIF.",
        lambda c: _animation(c, copies=True), _has_events,
    ),
)  # fmt: skip
