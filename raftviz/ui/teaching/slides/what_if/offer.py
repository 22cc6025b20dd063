"""One choice of *What if…*."""

from collections.abc import Callable, Sequence

import attrs


@attrs.frozen
class WhatIfOffer:
    """A button with a digit. ``choose`` acts. For a group, it only returns the choices that follow."""

    name: str
    choose: Callable[[], "Sequence[WhatIfOffer] | None"]
    is_possible: bool = True
    """An impossible choice stays in its list, so that the others keep their digits."""
    label: str | None = None
    """What the search writes before the choices of this group, instead of its name."""
    is_group: bool = False
    """Whether other choices follow."""
    is_action: bool = False
    """Whether it acts on the cluster that's shown, instead of opening another run or slide."""

    @property
    def title(self) -> str:
        """The text of the button. The title of a group ends with an ellipsis."""
        return f"{self.name}…" if self.is_group else self.name
