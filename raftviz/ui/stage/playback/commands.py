"""Commands for playback and for moving to other times and events."""

from collections.abc import Iterator
from functools import partial

from raftviz.core.session.event_search import BY_ID
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.stage.playback.navigation import Navigation

_KINDS = {
    "role": ("R", "a server changes its role, crashes or restarts"),
    "commit": ("C", "a leader commits an entry"),
    "apply": ("A", "a server applies an entry"),
    "violation": ("P", "a property of Raft is violated"),
    "act": ("D", "you or a scenario performed an action, such as a crash"),
    "selected": ("S", "the selected server, client or message takes part"),
}
"""For each kind of event: the key of its commands and a description."""


def _of_each_kind(word: str, go: str, modifiers: str, *, back: bool) -> Iterator[WindowCommand]:
    """Yield the commands that go to the next or previous event of a kind, such as the next commit."""
    for kind, (key, about) in _KINDS.items():
        yield WindowCommand(
            f"{'last' if back else 'next'}-{kind}", f"{word} {BY_ID[kind].title}", "Time", (f"{modifiers}+{key}",),
            f"{go} event in which {about}.",
            partial(_go_to, kind=kind, back=back),
        )  # fmt: skip


def _go_to(context: AppContext, *, kind: str, back: bool) -> None:
    context.get(Navigation).to_kind(BY_ID[kind], back=back)


def _play_from_start(context: AppContext) -> None:
    context.controller.home()
    context.controller.play()


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "play", "Play or pause", "Time", ("Space",), "Start or pause the simulation.",
        lambda c: c.controller.toggle(),
    ),
    WindowCommand(
        "play-from-start", "Play from the start", "Time", (),
        "Go to the start of the simulation, and play it.", _play_from_start,
    ),
    WindowCommand(
        "step", "Next event", "Time", ("Alt+Shift+Right",),
        "Go to the next event. On the whiteboard, go to the next message.",
        lambda c: c.controller.step(),
    ),
    WindowCommand(
        "step-back", "Previous event", "Time", ("Alt+Shift+Left",),
        "Go back by one event. On the whiteboard, go back by one message.",
        lambda c: c.controller.step_back(),
    ),
    WindowCommand(
        "step-notable", "Next important event", "Time", ("Shift+Right",),
        "Go to the next important event: an action (such as a crash), a commit, or a change of role or "
        "term.",
        lambda c: c.get(Navigation).to_important(),
    ),
    WindowCommand(
        "step-back-notable", "Previous important event", "Time", ("Shift+Left",),
        "Go back to the previous important event: an action (such as a crash), a commit, or a change of "
        "role or term.",
        lambda c: c.get(Navigation).to_important(back=True),
    ),
    WindowCommand(
        "step-by", "Step forward", "Time", ("Right", "Ctrl+Right"),
        "Show what happens next, such as all votes for one request. On the whiteboard, play the next move.",
        lambda c: c.controller.step_whole(),
    ),
    WindowCommand(
        "step-back-by", "Step back", "Time", ("Left", "Ctrl+Left"),
        "Go back to the previous stop of “Step forward”. On the whiteboard, go back by one move.",
        lambda c: c.controller.step_whole(back=True),
    ),
    *_of_each_kind("Next", "Go to the next", "Alt", back=False),
    *_of_each_kind("Previous", "Go back to the previous", "Alt+Shift", back=True),
    WindowCommand(
        "go-to", "Go to…", "Time", ("Ctrl+G",),
        "Enter a time, such as 1284.2ms, or the number of an event, such as #412. raftviz then goes to "
        "this time or event.",
        lambda c: c.get(Navigation).ask_place(),
    ),
    WindowCommand(
        "until", "Find a moment…", "Time", ("Ctrl+F",),
        "Go to the next or previous time at which a condition becomes true, such as "
        "“leader.term >= 3”.",
        lambda c: c.get(Navigation).ask_condition(),
    ),
    WindowCommand(
        "home", "Go to the start", "Time", ("Home",), "Go to the start of the simulation.",
        lambda c: c.controller.home(),
    ),
    WindowCommand(
        "end", "Go to the end", "Time", ("End",),
        "Go to the last event that has been simulated so far.",
        lambda c: c.controller.end(),
    ),
    WindowCommand(
        "auto-speed", "Auto speed", "Time", ("Shift+Space",),
        "Wait at each important event while you read its caption, and play other events fast.",
        lambda c: c.controller.set_speed(None),
    ),
    WindowCommand(
        "slower", "Slower", "Time", ("[",), "Play the simulation more slowly.",
        lambda c: c.controller.change_speed(-1),
    ),
    WindowCommand(
        "faster", "Faster", "Time", ("]",), "Play the simulation faster.",
        lambda c: c.controller.change_speed(1),
    ),
)  # fmt: skip
