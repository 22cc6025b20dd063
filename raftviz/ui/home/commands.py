"""The commands that lead to the home page."""

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.home.controller import HomeController
from raftviz.ui.home.entrances import CLASSES, LEARN


def _toggle_at_start(context: AppContext) -> None:
    context.preferences.welcome = not context.preferences.welcome


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "home-page", "Home", "File", (),
        "Go to the home page, where you'll find a live cluster, the course, and everything else. You can come "
        "back here afterward.",
        lambda c: c.get(HomeController).show(),
    ),
    WindowCommand(
        "welcome", "Course", "Help", ("Ctrl+Shift+H",),
        "See all the lessons and challenges, and how you did on each.",
        lambda c: c.get(HomeController).show_at(LEARN),
    ),
    WindowCommand(
        "lessons", "Lessons", "Lessons", ("Ctrl+Shift+L",),
        "Go to your current lesson, or to the course if no lesson is open.",
        lambda c: c.get(HomeController).show_course(),
    ),
    WindowCommand(
        "class-plans", "Teach a class…", "Lessons", ("Ctrl+Alt+C",),
        "Present a ready-made class, or add live slides to your own PDF.",
        lambda c: c.get(HomeController).show_at(CLASSES),
    ),
    WindowCommand(
        "new-demo", "Prepare a demo", "Lessons", (),
        "Act out your own talk in a cluster, chapter by chapter, and then present it.",
        lambda c: c.get(HomeController).start_demo(),
    ),
    WindowCommand(
        "welcome-at-start", "Show the home page at startup", "Help", ("Ctrl+Alt+W",),
        "Show the home page each time raftviz starts.",
        _toggle_at_start, checked=lambda c: c.preferences.welcome,
    ),
)  # fmt: skip
