"""The commands that lead to the home page."""

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.teaching.home.controller import HomeController
from raftviz.ui.teaching.home.entrances import CLASSES, LEARN


def _toggle_at_start(context: AppContext) -> None:
    context.preferences.welcome = not context.preferences.welcome


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "home-page", "Home", "File", (),
        "Show the home page with a running cluster, the course and all other jobs. It leads back to what you leave.",
        lambda c: c.get(HomeController).show(),
    ),
    WindowCommand(
        "welcome", "Course", "Help", ("Ctrl+Shift+H",),
        "Show all lessons and challenges with your results.",
        lambda c: c.get(HomeController).show_at(LEARN),
    ),
    WindowCommand(
        "lessons", "Lessons", "Lessons", ("Ctrl+Shift+L",),
        "Show the open lesson. If no lesson is open, show the course.",
        lambda c: c.get(HomeController).show_course(),
    ),
    WindowCommand(
        "class-plans", "Give a class…", "Lessons", ("Ctrl+Alt+C",),
        "Present your own PDF with live slides between its pages, or a class that is ready.",
        lambda c: c.get(HomeController).show_at(CLASSES),
    ),
    WindowCommand(
        "welcome-at-start", "Show the home page at startup", "Help", ("Ctrl+Alt+W",),
        "Show the home page each time raftviz starts.",
        _toggle_at_start, checked=lambda c: c.preferences.welcome,
    ),
)  # fmt: skip
