"""Find the most open form in which diagrams fit a width."""

from bisect import bisect_left
from collections.abc import Container, Sequence
from enum import IntEnum, auto

import attrs

from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.model import Diagram
from raftviz.ui.stage.diagram.layout.alignment import aligned, sweep
from raftviz.ui.stage.diagram.layout.folding import columns_of, key_broadcasts
from raftviz.ui.stage.diagram.layout.frame import PanelFrame, frame_of
from raftviz.ui.stage.diagram.layout.placement import Placement
from raftviz.ui.stage.diagram.layout.sheet import DiagramPanel, DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.stage.diagram.layout.track import Track

_MOST_SPACING = 2.5
"""Spare room widens the gaps between columns by at most this number of text sizes, so that arrows stay steep."""


class _Form(IntEnum):
    """The forms of a diagram, from the widest to the narrowest. After the last one, it begins later."""

    OPEN = auto()
    FIRST_AND_DECISIVE_OPEN = auto()
    DECISIVE_OPEN = auto()
    FOLDED = auto()
    TIGHT = auto()

    def open_broadcasts(self, diagram: Diagram) -> Container[int]:
        if self is _Form.OPEN:
            return range(diagram.scope.end.count)
        decisive, first = key_broadcasts(diagram)
        return {_Form.FIRST_AND_DECISIVE_OPEN: decisive | first, _Form.DECISIVE_OPEN: decisive}.get(
            self, set()
        )


@attrs.frozen
class _Fit:
    tracks: list[Track]
    borders: list[float]

    @property
    def right(self) -> float:
        return max(self.borders[-1], *(track.overhang for track in self.tracks))


@attrs.frozen
class _Fitter:
    frames: Sequence[PanelFrame]
    sizes: DiagramSizes

    @property
    def right(self) -> float:
        return self.frames[0].area.at(1, 0)[0]

    def fit(
        self, diagrams: Sequence[Diagram], form: _Form, *, spreads: bool = False
    ) -> _Fit | None:
        """Return the diagrams in a form, or None if they are too wide. If it ``spreads``, they use the spare room."""
        is_tight = form is _Form.TIGHT
        sections = aligned(
            diagrams,
            [columns_of(it, form.open_broadcasts(it), is_tight=is_tight) for it in diagrams],
        )

        def with_spacing(spacing: float) -> _Fit | None:
            tracks = [
                Track(diagram, frame.ys, frame.area.x, self.sizes, is_tight=is_tight)
                for diagram, frame in zip(diagrams, self.frames, strict=True)
            ]
            borders = sweep(tracks, sections, self.right, self.sizes.font, spacing)
            return None if borders is None else _Fit(tracks, borders)

        narrowest = with_spacing(0)
        if narrowest is None or not spreads:
            return narrowest
        share = (self.right - narrowest.right) / (sum(map(len, sections)) + len(sections) / 2)
        # Many gaps are wide already, because of their notes. So more than an equal share can fit.
        spacings = dict.fromkeys(
            min(factor * share, _MOST_SPACING * self.sizes.font) for factor in (1.7, 1)
        )
        return next(filter(None, map(with_spacing, spacings)), narrowest)

    def most_open(self, diagrams: Sequence[Diagram], widest: _Form = _Form.OPEN) -> _Fit | None:
        fits = (self.fit(diagrams, form, spreads=True) for form in _Form if form >= widest)
        return next(filter(None, fits), None)

    def shortened(self, drafts: Sequence[DiagramDraft]) -> list[Diagram]:
        """Return the diagrams with joined elections, from the earliest start with which they fit."""

        def beginning_at(since: Sequence[int]) -> list[Diagram]:
            return [
                draft.diagram(at, joins_elections=True)
                for draft, at in zip(drafts, since, strict=True)
            ]

        def fits(since: Sequence[int]) -> bool:
            return self.fit(beginning_at(since), _Form.TIGHT) is not None

        starts = _starts(drafts)
        return beginning_at(
            starts[0 if fits(starts[0]) else bisect_left(starts, 1, 0, len(starts) - 1, key=fits)]
        )


def _starts(drafts: Sequence[DiagramDraft]) -> list[list[int]]:
    """Return the events at which the diagrams can begin together. Only the last ones divide a broadcast."""
    whole = [draft.diagram(joins_elections=True) for draft in drafts]
    scope = whole[0].scope

    def moment_of(diagram: Diagram, number: int) -> tuple[int, int, int]:
        """Return a value that orders the events of both runs."""
        if len(whole) == 1 or number <= (scope.focus or -1):
            return 0, 0, number
        section, branch = diagram.scope.section_of(number), diagram.scope.end.branch
        return (
            1,
            section,
            number - diagram.scope.stops[section - 1] if section else branch[number].time_us,
        )

    moments = set()
    for diagram in whole:
        inside = {arrow.end for arrow in diagram.arrows if not arrow.note}
        inside -= {
            scope.focus,
            *(arrow.origin for arrow in diagram.arrows if not arrow.is_response),
        }
        numbers = [number for number, _ in diagram.spots]
        between = [number for number in numbers if number not in inside]
        last = (mark.number for mark in diagram.marks if mark.number > max(between, default=-1))
        moments |= {moment_of(diagram, number) for number in (*between, *last)}

    def first_event(diagram: Diagram, moment: tuple[int, int, int]) -> int:
        return bisect_left(
            range(diagram.scope.end.count), moment, key=lambda at: moment_of(diagram, at)
        )

    return [
        [0] * len(whole),
        *([first_event(it, moment) for it in whole] for moment in sorted(moments)),
    ]


def lay_out(
    drafts: Sequence[DiagramDraft],
    width: float,
    height: float,
    sizes: DiagramSizes,
    only: int | None = None,
) -> DiagramSheet:
    """Return the sheet with the diagrams of one or two runs. A very narrow sheet has no panels.

    A sheet with ``only`` one of two diagrams has the same columns as the sheet of the other one, if they fit.
    """
    diagrams = [draft.diagram() for draft in drafts]
    frame = frame_of(diagrams, width, height, sizes, only)
    fit = _Fitter(frame.panels, sizes).most_open(diagrams)
    if fit is None:  # The lanes have all tiles, so the logs at their ends give way to the events.
        frame = frame_of(diagrams, width, height, sizes, only, has_short_ends=True)
        fitter = _Fitter(frame.panels, sizes)
        fit = fitter.most_open(diagrams, _Form.FOLDED) or fitter.most_open(
            fitter.shortened(drafts), _Form.DECISIVE_OPEN
        )
    if only is not None and (fit is None or any(track.diagram.is_cut for track in fit.tracks)):
        return lay_out([drafts[only]], width, height, sizes)
    if fit is None:
        return DiagramSheet((), (), range(0), width, height, sizes)
    panels = (
        DiagramPanel(room, Placement(drafts[side], fit.tracks[side], room.ys, room.area, sizes))
        for side, room in enumerate(frame.panels)
        if only in (None, side)
    )
    borders = *fit.borders[:-1], frame.panels[0].area.at(1, 0)[0]
    return DiagramSheet(tuple(panels), borders, frame.log_columns, width, frame.height, sizes)
