"""The question before a command that costs points, or later results of a challenge."""

from collections.abc import Callable
from typing import Literal

from PySide6.QtWidgets import QWidget

from raftviz.ui.base.files.controller import nothing
from raftviz.ui.base.widgets.dialog import ConfirmDialog

Loss = Literal["solution", "skip", "vote"]
"""How a student loses points: with “Show me”, by skipping steps, or with a poll."""

_LOSSES: dict[Loss, tuple[str, str, tuple[str, str]]] = {
    "solution": (
        "Show the solution?",
        "this step",
        ("show-solution", "Show solution"),
    ),
    "skip": ("Skip to a later step?", "the steps you skip", ("skip", "Skip")),
    "vote": ("Use the poll result as your answer?", "this step", ("vote", "Use poll result")),
}
"""For each way to lose points: the question, the affected steps, and the id and text of the button."""

ENDS_RESULTS = (
    "You'll still be able to play this challenge, but you won't earn a new score or a star."
)


def loss_dialog(
    loss: Loss,
    go_on: Callable[[], None],
    parent: QWidget,
    *,
    costs_points: bool,
    ends_results: bool,
) -> ConfirmDialog:
    """Return a dialog that names the costs, and calls ``go_on`` if the student agrees. Enter cancels."""
    question, which, button = _LOSSES[loss]
    costs = []
    if costs_points:
        costs.append(
            f"You won't get homework points for any unfinished questions or tasks in {which}."
        )
    elif loss == "skip":
        costs.append(
            "That step could reveal the bug, so the steps you skip won't count toward your score."
        )
    if ends_results:
        costs.append(ENDS_RESULTS)
    answers = (*button, go_on), ("cancel", "Cancel", nothing)
    dialog = ConfirmDialog(question, " ".join([*costs, "You can't undo this."]), answers, parent)
    dialog.buttons[-1].setDefault(True)
    dialog.buttons[-1].setFocus()
    return dialog
