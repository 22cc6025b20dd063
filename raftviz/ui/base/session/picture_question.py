"""A question that users answer on the stage: with a click on servers, entries or messages, or on a button.

A feature passes it to ``SessionController.ask_on_picture``. The value never changes, so to mark an object or
to show the result, the feature passes a changed copy.

The candidates get rings, and a click chooses one instead of selecting it. In the ring and in the
logs, the arrow keys move between the candidates, and Space or Enter chooses one.
"""

from collections.abc import Callable
from typing import Literal

from raftviz.core.session.selection import Picked, PickedEntry
from raftviz.system.immutable import value

Verdict = Literal["right", "wrong", "missed"]


@value
class PictureButton:
    """A button with a short text, such as “Yes”, and the function that it calls."""

    text: str
    press: Callable[[], object]


@value
class PictureQuestion:
    """While this question is asked, a click on the stage selects nothing.

    - ``candidates``: the servers, entries and messages that can be clicked. An entry that a message brings
      belongs to the receiver.
    - ``choose``: the function that a click calls with the candidate.
    - ``marked``: the objects that the user has chosen.
    - ``reach``: whether an entry also stands for all later entries of its log, or for all earlier ones.
    - ``correct``: after the answer, the right objects. Then the marks show verdicts, and clicks do nothing.
    - ``buttons``: answers that appear beside the server of the ``Viewpoint``, below the ``heading``.
    - ``describe``: a function that says what a click on a candidate does, for tooltips and screen readers.
    - ``next_index_of``: a follower whose next_index can be dragged to the column of a candidate, or 0.
    """

    candidates: frozenset[Picked] = frozenset()
    choose: Callable[[Picked], object] = lambda _: None
    marked: frozenset[Picked] = frozenset()
    reach: Literal["one", "from", "up to"] = "one"
    correct: frozenset[Picked] | None = None
    buttons: tuple[PictureButton, ...] = ()
    describe: Callable[[Picked], str] = lambda _: ""
    next_index_of: int = 0
    heading: str = ""

    def can_choose(self, picked: Picked | None) -> bool:
        """Return whether a click on an object answers or changes a mark."""
        return self.correct is None and picked in self.candidates

    def verdict(self, picked: Picked) -> Verdict | None:
        """Return how the answer has judged an object, or None if it is neither marked nor right."""
        if self.correct is None:
            return None
        if picked in self.marked:
            return "right" if picked in self.correct else "wrong"
        return "missed" if picked in self.correct else None

    def reached_by(self, picked: Picked | None) -> frozenset[Picked]:
        """Return the candidates that a click on an object would affect."""
        if picked is None or not self.can_choose(picked):
            return frozenset()
        if self.reach == "one" or not isinstance(picked, PickedEntry):
            return frozenset({picked})
        sign = 1 if self.reach == "from" else -1
        return frozenset(
            other_picked
            for other_picked in self.candidates
            if isinstance(other_picked, PickedEntry)
            and sign * (other_picked.index - picked.index) >= 0
        )
