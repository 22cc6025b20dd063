"""Divides the stage between the ring and the logs.

The window, comparisons, animations, handouts and pages all use this division.
"""

import attrs

from raftviz.ui.base.theme.geometry import Box

_LOGS_WIDTH = 600
"""The width in pixels of a card with seven entries and its state machine, at normal text size."""

_SHORT_LOGS_WIDTH, SHORT_LOG = 470, 4
"""The same for short logs, and the most entries that they have."""

_SHARES, _SHORT_SHARES = (0.55, 0.64), (0.5, 0.58)
"""The limits for the width of the logs, and of short logs, as fractions of the stage's width."""

_GUTTER = 12
"""The gap in pixels between the ring and the logs."""

_NARROW = 600
"""A stage below this width in pixels has the logs below the ring, unless the stage is also low."""

_STACKED_SHARE = 0.55
"""The height of logs that are below the ring, as a fraction of the stage's height."""


@attrs.frozen
class StageLayout:
    """The areas of the ring and of the logs, in whole pixels, with a gutter between them."""

    ring: Box
    logs: Box

    @property
    def size(self) -> tuple[float, float]:
        """The width and the height of the whole stage."""
        (right, bottom), ring = self.logs.at(1, 1), self.ring
        return max(right, ring.w), max(bottom, ring.h)


def stage_layout(
    size: tuple[float, float],
    text_scale: float = 1.0,
    *,
    has_ring: bool = True,
    has_short_logs: bool = False,
    logs_share: float | None = None,
) -> StageLayout:
    """Return the areas of the ring and of the logs on a stage with this width and height.

    The areas do not depend on the contents, so nothing moves when a log grows.
    """
    width, height = size
    if not has_ring:
        return StageLayout(Box(0, 0, 0, 0), Box(0, 0, width, height))
    if width < min(_NARROW * text_scale, height):
        top = round(height * (1 - _STACKED_SHARE))
        return StageLayout(
            Box(0, 0, width, max(0, top - _GUTTER)), Box(0, top, width, height - top)
        )
    wanted = _SHORT_LOGS_WIDTH if has_short_logs else _LOGS_WIDTH
    least, most = _SHORT_SHARES if has_short_logs and text_scale <= 1 else _SHARES
    logs = min(max(wanted * text_scale, least * width), most * width)
    left = round(width - (logs if logs_share is None else logs_share * width))
    return StageLayout(
        Box(0, 0, max(0, left - _GUTTER), height), Box(left, 0, width - left, height)
    )
