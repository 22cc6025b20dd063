"""One choice of *What if…*."""

from collections.abc import Callable, Sequence

import attrs


@attrs.frozen
class WhatIfOffer:
    """A button with a digit. ``choose`` acts and returns None, or returns the choices that follow."""

    title: str
    choose: Callable[[], "Sequence[WhatIfOffer] | None"]
