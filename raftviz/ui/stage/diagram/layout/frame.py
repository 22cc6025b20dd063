"""Divide a sheet into title bars, rulers, lanes and their ends. This does not depend on how the events fold."""

from collections.abc import Sequence
from typing import Literal

import attrs

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.lanes import lanes_in_order, log_columns, longest_text
from raftviz.ui.stage.diagram.events.model import Diagram
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.sizes import (
    LEAST_PITCH,
    MOST_PITCH,
    NOTE_HEIGHT,
    ROOMY_PITCH,
    SIGN_HEIGHT,
    DiagramSizes,
)

# These lengths are multiples of the text size.
FOLD_WIDTH, LINE_HEIGHT, TITLE_SCALE, FOOT_HEIGHT = 1.1, 1.45, 1.1, 1.2
ROLE_WIDTH, _RULER_HEIGHT, _TITLE_PADDING = 6.0, 1.5, 0.45
_NARROWEST_TILE, _WIDEST_TILE = 3.0, 5.5

_MARGIN = SIGN_HEIGHT / 2 + NOTE_HEIGHT + 0.1
"""There is a row of notes above the first lane, and below the last one."""

NARROW = 36
"""Below this width, the events need the room of “time →” and of the lanes' ends."""

_WIDTH_PER_TILE = 22
"""The logs at the ends have three columns, or one for each part of the sheet with this width."""


@attrs.frozen
class PanelFrame:
    """The room of one diagram: its title bar with the ``lines`` of its text, its ruler, and its lanes."""

    title: Box
    lines: tuple[str, ...]
    ruler: Box
    area: Box
    ys: dict[int, float]


@attrs.frozen
class SheetFrame:
    """The rooms of all diagrams, the indexes of the logs at their ends, and the height that they need."""

    panels: tuple[PanelFrame, ...]
    log_columns: Sequence[int]
    height: float
    roomy_height: float = 0
    """The height at which each lane has its own rows of notes."""


def frame_of(
    diagrams: Sequence[Diagram],
    width: float,
    height: float,
    sizes: DiagramSizes,
    only: int | None,
    *,
    ends: Literal["full", "short", "none"] = "full",
    logs: Sequence[int] | None = None,
) -> SheetFrame:
    """Return the frame for diagrams. Their lanes share the height that the fixed parts leave.

    If the sheet shows ``only`` one of them, each has the whole height.
    The ends show the indexes ``logs``, or else as many as suit the width.
    """
    font, lanes = sizes.font, lanes_in_order(diagrams)
    most_columns = max(3, int(width / font / _WIDTH_PER_TILE)) - 2 * (ends == "short")
    has_ends = ends != "none" and width >= NARROW * font
    if logs is None:
        logs = log_columns(diagrams, most_columns) if has_ends else range(0)
    left, right = (
        _names_width(diagrams[0].scope, lanes, width, sizes),
        width - (_ends_width(diagrams, logs, sizes) if has_ends else 0.3 * font),
    )

    def stacked(pitch: float) -> SheetFrame:
        panels, top, bottom = list[PanelFrame](), 0.0, 0.0
        for diagram in diagrams:
            lines = _title_lines(diagram.scope, width, sizes)
            title = Box(
                0, top, width, (len(lines) * LINE_HEIGHT + _TITLE_PADDING) * font if lines else 0
            )
            ruler = Box(left, top + title.h, right - left, 0 if top else _RULER_HEIGHT * font)
            area = Box(left, ruler.y + ruler.h, ruler.w, gaps * pitch + 2 * _MARGIN * font)
            ys = {lane: area.y + _MARGIN * font + at * pitch for at, lane in enumerate(lanes)}
            panels.append(PanelFrame(title, lines, ruler, area, ys))
            bracket = LINE_HEIGHT * font * (diagram.scope.story.awaited is not None)
            gap_notes = 2 * NOTE_HEIGHT * font * bool(diagram.scope.cited)
            bottom = max(bottom, area.y + area.h + bracket + gap_notes)
            top = bottom if only is None else 0
        return SheetFrame(tuple(panels), logs, round(bottom + FOOT_HEIGHT * font, 3))

    gaps = max(0, len(lanes) - 1)
    all_gaps, fixed = gaps * (len(diagrams) if only is None else 1), stacked(0).height
    spare = (height - fixed - 0.01) / max(1, all_gaps)
    frame = stacked(min(max(spare, LEAST_PITCH * font), MOST_PITCH * font))
    return attrs.evolve(frame, roomy_height=fixed + all_gaps * ROOMY_PITCH * font)


def _names_width(scope: DiagramScope, lanes: list[int], width: float, sizes: DiagramSizes) -> float:
    end = scope.end
    texts = (
        "you" * (scope.story.you in lanes),
        *map(end.naming.name, lanes),
        *map(end.staging.label_of, lanes),
    )
    return min(max(sizes.words(text).w for text in texts), width / 5) + 0.8 * sizes.font


def _ends_width(diagrams: Sequence[Diagram], logs: Sequence[int], sizes: DiagramSizes) -> float:
    font = sizes.font
    if not logs:
        return font * ROLE_WIDTH
    text = sizes.pill(longest_text(diagrams, logs)).w
    return (
        len(logs) * min(max(text, _NARROWEST_TILE * font), _WIDEST_TILE * font)
        + 2 * FOLD_WIDTH * font
        + ROLE_WIDTH * font * bool(diagrams[0].scope.cited)
    )


def text_start(scope: DiagramScope, sizes: DiagramSizes) -> float:
    """Return where the text begins in a title bar, after the symbol and the title."""
    return (
        sizes.typeface.width(scope.heading.title, sizes.font * TITLE_SCALE, bold=True)
        + 3.2 * sizes.font
    )


def _title_lines(scope: DiagramScope, width: float, sizes: DiagramSizes) -> tuple[str, ...]:
    if not (scope.heading.title or scope.heading.text):
        return ()
    lines, room = [""], width - text_start(scope, sizes) - sizes.font / 2
    for part in sizes.typeface.line_parts(scope.heading.text):
        if (
            sizes.typeface.width((lines[-1] + part).rstrip(), sizes.font * TITLE_SCALE, bold=True)
            > room
        ):
            lines.append("")
            room = width - 2.5 * sizes.font
        lines[-1] += part
    return tuple(map(str.rstrip, lines))
