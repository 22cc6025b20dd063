"""Divide a sheet into title bars, rulers, lanes and their ends. This does not depend on how the events fold."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Literal

import attrs

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.lanes import lanes_in_order, log_columns, longest_text
from raftviz.ui.stage.diagram.events.model import Diagram
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.roll_call import PlacedLine, RollColumn
from raftviz.ui.stage.diagram.layout.sizes import (
    CLIENT_PITCH,
    LEAST_PITCH,
    MOST_PITCH,
    NOTE_HEIGHT,
    ROOMY_PITCH,
    SIGN_HEIGHT,
    DiagramSizes,
    client_rows,
)

# These lengths are multiples of the text size.
FOLD_WIDTH, LINE_HEIGHT, TITLE_SCALE, FOOT_HEIGHT = 1.1, 1.45, 1.1, 1.2
ROLE_WIDTH, _RULER_HEIGHT, _TITLE_PADDING = 6.0, 1.5, 0.45
_COMMIT_WIDTH = 7.0
_NARROWEST_TILE, _WIDEST_TILE = 3.0, 5.5

_MARGIN = SIGN_HEIGHT / 2 + NOTE_HEIGHT + 0.1
"""The room for a row of notes above the first lane and below the last lane, in text sizes."""

NARROW = 36
"""Below this width, the events need the room of “time →” and of the lanes' ends."""

_ROLL_SHARES = 0.3, 0.36, 0.42
"""Fractions of the width for the column beside the lanes. The first whose text fits is used."""

_WIDEST_SHARED = 85
"""Beyond this sheet width, in text sizes, the column beside the lanes no longer grows."""

_ANSWER_SPREAD = 2.2
"""The diagram of *Why?* has a page to itself, so its lanes can be further apart by this factor."""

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
    right: float
    """Where the roles and logs end, and the ``roll_call`` begins."""
    roll_call: tuple[PlacedLine, ...] = ()
    client_ys: dict[int, float] = attrs.Factory(dict)
    """The lanes of the clients that have bars, above those of the servers."""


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

    With ``only``, the sheet shows a single diagram, so each diagram gets the whole height.
    The logs at the ends of the lanes show the indexes in ``logs``, or else as many as fit.
    """
    scope, font, lanes = diagrams[0].scope, sizes.font, lanes_in_order(diagrams)
    lanes[:0] = scope.cited.clients if lanes else ()
    clients = sorted({bar.client for it in diagrams for bar in it.bars}, reverse=True)
    rows = client_rows(len(clients)) * font
    column, least_pitch, head, foot = _roll_column(scope, lanes, width, height, sizes)
    most_columns = max(3, int(width / font / _WIDTH_PER_TILE)) - (2 if ends == "short" else 0)
    has_ends = ends != "none" and width >= NARROW * font
    if logs is None:
        logs = log_columns(diagrams, most_columns) if has_ends else range(0)
    left, right = (
        _names_width(scope, [*clients, *lanes], width, sizes),
        column.left - (_ends_width(diagrams, logs, sizes) if has_ends else 0.3 * font),
    )

    def stacked(pitch: float) -> SheetFrame:
        panels, top, bottom = list[PanelFrame](), 0.0, 0.0
        for diagram in diagrams:
            lines = _title_lines(diagram.scope, width, sizes)
            title = Box(
                0, top, width, (len(lines) * LINE_HEIGHT + _TITLE_PADDING) * font if lines else 0
            )
            ruler = Box(
                left, top + title.h + head, right - left, 0 if top else _RULER_HEIGHT * font
            )
            area = Box(left, ruler.y + ruler.h, ruler.w, rows + gaps * pitch + 2 * _MARGIN * font)
            ys = {
                lane: area.y + rows + _MARGIN * font + at * pitch for at, lane in enumerate(lanes)
            }
            client_ys = {
                it: area.y + (at + 0.45) * CLIENT_PITCH * font for at, it in enumerate(clients)
            }
            roll = column.lines(ys, top + title.h + 2, area.y + area.h - top - title.h)
            panels.append(
                PanelFrame(title, lines, ruler, area, ys, column.left, tuple(roll), client_ys)
            )
            bracket = LINE_HEIGHT * font if diagram.scope.story.awaited is not None else 0.0
            bottom = max(bottom, area.y + area.h + bracket + foot)
            top = bottom if only is None else 0
        return SheetFrame(tuple(panels), logs, round(bottom + FOOT_HEIGHT * font, 3))

    gaps = max(0, len(lanes) - 1)
    all_gaps, fixed = gaps * (len(diagrams) if only is None else 1), stacked(0).height
    spare = (height - fixed - 0.01) / max(1, all_gaps)
    most_pitch = MOST_PITCH * font * (_ANSWER_SPREAD if scope.cited else 1)
    frame = stacked(max(min(spare, most_pitch), least_pitch))
    listed = max((it.box.at(0, 1)[1] for it in frame.panels[0].roll_call), default=0)
    listed += FOOT_HEIGHT * font
    overflowing = listed if listed > height else 0.0
    roomy = max(fixed + all_gaps * max(ROOMY_PITCH * font, least_pitch), overflowing)
    return attrs.evolve(frame, height=max(frame.height, listed), roomy_height=roomy)


def least_height(scopes: Sequence[DiagramScope], width: float, sizes: DiagramSizes) -> float:
    """Return the height that the diagrams of these scopes need even without events."""
    empty = [Diagram(scope, scope.end.count, {}, (), ()) for scope in scopes]
    return frame_of(empty, width, 0, sizes, None, ends="none").height


def _roll_column(
    scope: DiagramScope,
    lanes: list[int],
    width: float,
    height: float,
    sizes: DiagramSizes,
    shares: Sequence[float] = _ROLL_SHARES,
) -> tuple[RollColumn, float, float, float]:
    """Return the column after the lanes, the least distance of the lanes, and the room to add above and below."""
    font, margin = sizes.font, _MARGIN * sizes.font
    column = RollColumn.at_right(scope, sizes, width, shares[0] * min(width, _WIDEST_SHARED * font))
    own = {line.server: column.line(line, 0).box.h / 2 for line in scope.cited.lines}
    halves = [own.get(lane, 0) for lane in lanes] or [0]
    pitch = max([LEAST_PITCH * font, *(sum(pair) + 0.3 * font for pair in pairwise(halves))])
    tally = sum(it.box.h + 0.6 * font for it in column.tally(0))
    head = max(0, tally + halves[0] - margin - _RULER_HEIGHT * font)
    foot = max(0, halves[-1] - margin)
    steps = sum(it.box.h + 0.3 * font for it in column.lines({}, 0, 0))
    lanes_height = head + foot + (len(lanes) - 1) * pitch + 2 * margin + _RULER_HEIGHT * font
    if column.width and shares[1:] and max(steps, lanes_height) + FOOT_HEIGHT * font > height:
        return _roll_column(scope, lanes, width, height, sizes, shares[1:])
    return column, pitch, head, foot


def _names_width(scope: DiagramScope, lanes: list[int], width: float, sizes: DiagramSizes) -> float:
    end = scope.end
    texts = (
        "you" if scope.story.you in lanes else "",
        *map(end.naming.name, lanes),
        *map(end.staging.label_of, lanes),
    )
    return min(max(sizes.words(text).w for text in texts), width / 5) + 0.8 * sizes.font


def commit_width(scope: DiagramScope, font: int) -> float:
    """Return the width of the column of commit indexes. It keeps its room while a question hides them."""
    secrecy = scope.end.secrecy
    return _COMMIT_WIDTH * font if secrecy.paper_words or secrecy.names_commit_indexes else 0.0


def _ends_width(diagrams: Sequence[Diagram], logs: Sequence[int], sizes: DiagramSizes) -> float:
    font = sizes.font
    commits = commit_width(diagrams[0].scope, font)
    if not logs:
        return commits + font * ROLE_WIDTH
    text = sizes.pill(longest_text(diagrams, logs)).w
    return (
        len(logs) * min(max(text, _NARROWEST_TILE * font), _WIDEST_TILE * font)
        + 2 * FOLD_WIDTH * font
        + commits
        + (ROLE_WIDTH * font if diagrams[0].scope.cited else 0.0)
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
