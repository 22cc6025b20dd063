"""Fit one diagram, or two above each other, on a sheet.

If they do not fit, the layout omits idle lanes, then the least important arrows, and at last the oldest events.
"""

from collections.abc import Iterator, Sequence
from itertools import chain

import attrs

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.columns import LOOSER, TIGHTEST, columns_of
from raftviz.ui.stage.diagram.lanes import in_order_of_sides, lane_name, log_columns, longest_text
from raftviz.ui.stage.diagram.model import CLIENTS, Diagram, DiagramScope
from raftviz.ui.stage.diagram.placement import Placement
from raftviz.ui.stage.diagram.selection import MOST_ARROWS, DiagramDraft, select
from raftviz.ui.stage.diagram.sizes import DiagramSizes
from raftviz.ui.stage.diagram.visibility import shown_servers

# These lengths are multiples of the text size.
_TILE_WIDTHS = 3.4, 5.0
FOLD_WIDTH, LINE_HEIGHT, RULER_HEIGHT, TITLE_SCALE = 1.1, 1.45, 1.7, 1.1
_LEAST_PITCH, _LABEL_ROW, _ROLE_WIDTH = 2.85, 2.1, 7.0

_MOST_IDLE = 7
"""In a larger cluster, only the servers that take part have lanes."""

_MOST_MARKS = 36

_NARROW = 36
"""Below this width in text sizes, the events need the room of “time →” and of the lanes' ends."""


@attrs.frozen
class DiagramPanel:
    """One diagram on a sheet: its title bar with the ``lines`` of its text, its ruler, and its parts."""

    title: Box
    lines: tuple[str, ...]
    ruler: Box
    places: Placement
    note: Box
    """The room for the note that the diagram is cut."""


@attrs.frozen
class DiagramSheet:
    """The placed diagrams. If their lanes need more than the given height, ``height`` is larger."""

    panels: tuple[DiagramPanel, ...]
    borders: tuple[float, ...]
    """Where the past and each sentence end."""
    log_columns: range
    width: float
    height: float
    sizes: DiagramSizes

    @property
    def is_narrow(self) -> bool:
        """Whether the lanes end without roles or logs."""
        return self.width < _NARROW * self.sizes.font

    @property
    def is_cut(self) -> bool:
        """Whether the sheet shows only the end of what was asked for."""
        return any(panel.places.diagram.is_cut for panel in self.panels)

    @property
    def is_whole(self) -> bool:
        """Whether the sheet is wide enough for its diagrams from their start."""
        return bool(self.panels) and not self.is_cut

    def log_cell(self, index: int, y: float) -> Box:
        """Return the place of an entry at the end of the lane at this height."""
        font, left = self.sizes.font, self.panels[0].places.area.at(1, 0)[0]
        wide = ((self.width - left) / font - 2 * FOLD_WIDTH) / len(self.log_columns)
        x = left + (FOLD_WIDTH + (index - self.log_columns[0]) * wide) * font
        return Box(x, y - 1.3 * font, wide * font - 2, 2.6 * font)


def lay_out(
    drafts: Sequence[DiagramDraft],
    width: float,
    height: float,
    sizes: DiagramSizes,
    only: int | None = None,
) -> DiagramSheet:
    """Return the fullest diagrams in which no label covers another one. A very narrow sheet has no panels.

    A sheet with ``only`` one of two diagrams leaves out the same exchanges as the sheet of the other one.
    """
    tried: list[list[Diagram]] = []
    for diagrams in _ever_smaller(drafts):
        if diagrams not in tried:
            groups = [diagrams] if only is None else [[diagram] for diagram in diagrams]
            sheets = [*filter(None, (_sheet(group, width, height, sizes) for group in groups))]
            if len(sheets) == len(groups):
                return sheets[only or 0]
        tried.append(diagrams)
    return DiagramSheet((), (), range(0), width, height, sizes)


def _ever_smaller(drafts: Sequence[DiagramDraft]) -> Iterator[list[Diagram]]:
    most, is_story = (
        max(len(diagram.marks) for diagram in select(drafts, 0)),
        bool(drafts[0].scope.stops),
    )
    for arrows in range(MOST_ARROWS, 1 if is_story else 3, -2) if most <= _MOST_MARKS else ():
        yield select(drafts, arrows)
        if is_story and arrows + 2 < MOST_ARROWS:
            yield select(drafts, arrows + 2, has_causes=False)
    if is_story and most <= _MOST_MARKS:
        yield select(drafts, 0, has_causes=False)
    if drafts[0].scope.is_explanation and most <= _MOST_MARKS:
        yield from (select(drafts, arrows) for arrows in (2, 0))
        yield [draft.diagram({}, 0, has_causes=True) for draft in drafts]
    most = min(most, _MOST_MARKS)
    while most := most * 3 // 4:
        since = [draft.marks[-most].number if draft.marks[most:] else 0 for draft in drafts]
        shared = min(max(since), drafts[0].scope.focus or 0)  # Two runs keep the same past.
        since = [max(first, shared) for first in since]
        for arrows in (MOST_ARROWS, MOST_ARROWS // 2, 2)[: 3 if most < 6 else 2]:
            yield select(drafts, arrows, since, has_causes=not is_story)
    yield select(drafts, 0, [draft.scope.end.count - 1 for draft in drafts], has_causes=False)


def _sheet(
    diagrams: list[Diagram], width: float, height: float, sizes: DiagramSizes
) -> DiagramSheet | None:
    font, scope, is_narrow = sizes.font, diagrams[0].scope, width < _NARROW * sizes.font
    logs = range(0) if is_narrow else log_columns(diagrams)
    texts = [_title_lines(diagram.scope, width, sizes) for diagram in diagrams]
    titles = [(len(lines) * LINE_HEIGHT + 0.45) * font if lines else 0 for lines in texts]
    busy = set[int]().union(*(diagram.lanes for diagram in diagrams))
    above = (1.0 if CLIENTS in busy else _LABEL_ROW) * font
    brackets = [(diagram.scope.awaited is not None) * LINE_HEIGHT * font for diagram in diagrams]
    is_ruler_taken = bool(scope.stops or scope.focus_words)
    footnote = (is_ruler_taken and any(diagram.is_cut for diagram in diagrams)) * LINE_HEIGHT * font
    is_ruler_empty = is_narrow and scope.is_explanation and not diagrams[0].is_cut
    ruler_height = (0.3 if is_ruler_empty else RULER_HEIGHT) * font
    margins = ruler_height + above + _LABEL_ROW * font + footnote
    key = 1.1 * font * bool(logs)
    room = (height - sum(titles) - sum(brackets) - key) / len(diagrams) - margins
    lanes = sorted({*busy, *shown_servers(scope)})
    if (
        busy
        and not scope.servers
        and (len(lanes) > _MOST_IDLE + 1 or (len(lanes) - 1) * _LEAST_PITCH * font > room)
    ):
        lanes = sorted(busy)
    lanes = in_order_of_sides(lanes, diagrams[0])
    gaps = max(1, len(lanes) - 1)
    pitch = min(max(room / gaps, _LEAST_PITCH * font), sizes.most_pitch * font)
    names = (lane_name(scope.end, lane) + " you" * (0 < lane == scope.you) for lane in lanes)
    heading = "" if is_narrow else "time →"
    left = min(max(sizes.words(name).w for name in (heading, *names)), width / 5) + font
    tile = min(
        max(sizes.words(longest_text(diagrams, logs)).w / font + 0.3, _TILE_WIDTHS[0]),
        _TILE_WIDTHS[1],
    )
    ends = len(logs) * tile + 2 * FOLD_WIDTH if logs else _ROLE_WIDTH
    right = width - font * (0.3 if is_narrow else ends)
    if not (tightest := columns_of(diagrams, left, right, sizes, TIGHTEST)):
        return None
    looser = (columns_of(diagrams, left, right, sizes, looseness) for looseness in LOOSER)
    for columns in chain(filter(None, looser), (tightest,)):
        panels, top = [], 0.0
        for diagram, xs, lines, title, bracket in zip(
            diagrams, columns.positions, texts, titles, brackets, strict=True
        ):
            ruler = Box(left, top + title, right - left, ruler_height)
            area = Box(left, ruler.y + ruler.h, ruler.w, above + gaps * pitch + _LABEL_ROW * font)
            ys = {lane: area.y + above + at * pitch for at, lane in enumerate(lanes)}
            places = Placement(diagram, xs, ys, area, pitch, sizes)
            if not places.is_complete:
                break
            bottom = area.y + area.h + bracket
            note = Box(left, bottom, width - left, footnote) if footnote else ruler
            panels.append(DiagramPanel(Box(0, top, width, title), lines, ruler, places, note))
            top = bottom + footnote
        else:
            return DiagramSheet(
                tuple(panels), columns.borders, logs, width, round(top + key, 3), sizes
            )
    return None


def text_start(scope: DiagramScope, sizes: DiagramSizes) -> float:
    """Return where the text begins in a title bar, after the symbol and the title."""
    return sizes.typeface.width(scope.title, sizes.font * TITLE_SCALE, bold=True) + 3.2 * sizes.font


def _title_lines(scope: DiagramScope, width: float, sizes: DiagramSizes) -> tuple[str, ...]:
    if not (scope.title or scope.text):
        return ()
    lines, room = [""], width - text_start(scope, sizes) - sizes.font / 2
    for part in sizes.typeface.line_parts(scope.text):
        if (
            sizes.typeface.width((lines[-1] + part).rstrip(), sizes.font * TITLE_SCALE, bold=True)
            > room
        ):
            lines.append("")
            room = width - 2.5 * sizes.font
        lines[-1] += part
    return tuple(map(str.rstrip, lines))
