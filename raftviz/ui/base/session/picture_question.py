"""A question that users answer on the stage: with marks on servers, entries or messages.

A feature passes it to ``SessionController.ask_on_picture``. The value never changes, so to mark an object or
to show the result, the feature passes a changed copy.

The candidates get outlines, and a click chooses one instead of selecting it. In the ring and in the
logs, the arrow keys move between the candidates, and Space or Enter chooses one.
"""

from collections.abc import Callable
from typing import Literal

import attrs

from raftviz.core.session.selection import Picked, PickedEntry

Verdict = Literal["right", "wrong", "missed"]
Reach = Literal["one", "from", "up to"]


@attrs.frozen
class PictureQuestion:
    """While this question is asked, a click on the stage selects nothing.

    - ``candidates``: the servers, entries and messages that can be clicked. An entry that a message brings
      belongs to the receiver.
    - ``choose``: the function that a click calls with the candidate.
    - ``marked``: the objects that the user has chosen.
    - ``tried``: the objects of an earlier, wrong answer. They cannot be chosen again.
    - ``reach``: whether an entry also stands for all later entries of its log, or for all earlier ones.
    - ``correct``: after the answer, the right objects. Then the marks show verdicts, and clicks do nothing.
    - ``leave``: the function that Tab calls on the stage. Its argument is false for Shift+Tab.
    """

    candidates: frozenset[Picked] = frozenset()
    choose: Callable[[Picked], object] = lambda _: None
    marked: frozenset[Picked] = frozenset()
    reach: Reach = "one"
    correct: frozenset[Picked] | None = None
    leave: Callable[[bool], object] = lambda _: None
    tried: frozenset[Picked] = frozenset()

    def can_choose(self, picked: Picked | None) -> bool:
        """Return whether a click on an object changes a mark."""
        return self.correct is None and picked in self.candidates - self.tried

    def verdict(self, picked: Picked) -> Verdict | None:
        """Return how the answer has judged an object, or None if it is neither marked nor right."""
        if self.correct is None:
            return "wrong" if picked in self.tried else None
        if picked in self.marked:
            return "right" if picked in self.correct else "wrong"
        return "missed" if picked in self.correct else None

    def reached_by(self, picked: Picked) -> frozenset[Picked]:
        """Return the candidates for which a mark on an object stands."""
        if self.reach == "one" or not isinstance(picked, PickedEntry):
            return frozenset({picked})
        sign = 1 if self.reach == "from" else -1
        return frozenset(
            other_picked
            for other_picked in self.candidates
            if isinstance(other_picked, PickedEntry)
            and sign * (other_picked.index - picked.index) >= 0
        )
