"""The rows of *Keyboard shortcuts* during a talk."""

from collections.abc import Iterable

import attrs

from raftviz.ui.base.session.command_type import WindowCommand

_OF_TALK = (
    "present-next",
    "present-back",
    "play",
    "figure-box",
    "paper-words",
    "pen",
    "blank",
    "spotlight",
    "speaker-note",
    "palette",
    "leave-mode",
    "present",
)
_OF_SLIDES = ("next-part", "what-if", "add-slide", "swap-screens")

_OF_BAR = (
    ("Tab", "Select the next item", "Select the next server, message, client, entry or network link."),
    ("1", "Choose by number (1 to 9)", "Choose an action. If the bar has none, select the server with that number."),
    ("0", "Select the cluster", "Show the actions for the whole cluster."),
    ("Backspace", "Previous actions", "Go back to the previous list of actions, or clear the selection."),
)  # fmt: skip
"""The bar below a slide handles these keys itself, so their rows run nothing."""


def talk_shortcuts(commands: Iterable[WindowCommand], *, has_slides: bool) -> list[WindowCommand]:
    """Return the keys that a teacher needs in front of a class."""
    by_id = {command.id: command for command in commands}
    rows = [attrs.evolve(by_id[name], group="Presenting") for name in _OF_TALK]
    if has_slides:
        rows += (attrs.evolve(by_id[name], group="Slides") for name in _OF_SLIDES)
        rows += (
            WindowCommand(key, title, "What if…", (key,), about, lambda _: None)
            for key, title, about in _OF_BAR
        )
    return rows
