"""Find the most detailed form in which diagrams fit a width, and then use the spare room.

The room goes first to the events, then to the logs at the ends, then to full labels and unfolded
broadcasts. Any remaining room enlarges the text, and finally widens the gaps between the columns.
"""

from bisect import bisect_left
from collections.abc import Callable, Collection, Sequence
from enum import IntEnum, auto
from functools import cache, partial
from itertools import permutations, takewhile
from math import inf
from typing import Literal

import attrs

from raftviz.ui.stage.diagram.events.answer_draft import AnswerDraft
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.model import Diagram
from raftviz.ui.stage.diagram.events.twins import Twins
from raftviz.ui.stage.diagram.layout.alignment import Abreast, aligned, sweep
from raftviz.ui.stage.diagram.layout.folding import columns_of, key_broadcasts
from raftviz.ui.stage.diagram.layout.frame import NARROW, PanelFrame, SheetFrame, frame_of
from raftviz.ui.stage.diagram.layout.placement import Placement
from raftviz.ui.stage.diagram.layout.repeats import drop_repeats
from raftviz.ui.stage.diagram.layout.sheet import DiagramPanel, DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.stage.diagram.layout.track import Track

_SHARES = 3, 2.2, 1.6, 1.25, 0.95
"""The column spacings to try, as multiples of an equal share of the spare width."""

_MOST_SPACING = 1 / 8
"""A gap gets at most this part of the width, so that a few events still belong together."""

_FILLED = 0.94
"""Enlarged diagrams fill about this part of the width, so that their columns do not touch."""

_ANSWER_GROWTH = 1.35
"""The text of a *Why?* diagram grows at most by this factor, to stay below the answer's size."""

_WIDENING = 1.1
"""A page that does not fit gets wider by this factor, until it does."""

_ENDLESS = 8
"""A diagram is measured up to this multiple of its width."""

_SCARCE = 0.85
"""If the narrowest form fills this part of the width, try the forms from narrow to wide."""


class _Form(IntEnum):
    """The forms of a diagram, from the widest to the narrowest. After the last one, it begins later."""

    OPEN = auto()
    FIRST_AND_DECISIVE_OPEN = auto()
    DECISIVE_OPEN = auto()
    FOLDED = auto()
    TIGHT = auto()
    CROWDED = auto()

    def shown(self, diagram: Diagram) -> Diagram:
        return diagram.crowded if self is _Form.CROWDED else diagram

    def open_broadcasts(self, diagram: Diagram) -> Collection[int]:
        if diagram.scope.filter.has_combs:
            return ()
        if self is _Form.OPEN:
            return range(diagram.scope.end.count)
        decisive, first = key_broadcasts(diagram)
        return {_Form.FIRST_AND_DECISIVE_OPEN: decisive | first, _Form.DECISIVE_OPEN: decisive}.get(
            self, set()
        )


@attrs.frozen
class _Fit:
    diagrams: Sequence[Diagram]
    form: _Form
    sections: list[list[Abreast]]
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

    def fit(self, diagrams: Sequence[Diagram], form: _Form) -> _Fit | None:
        """Return the diagrams in a form without spare room, or None if they are too wide."""
        columns = [
            columns_of(it, form.open_broadcasts(it), is_tight=form >= _Form.TIGHT)
            for it in map(form.shown, diagrams)
        ]
        scopes = [diagram.scope for diagram in diagrams]
        if self.frames[0].ys != self.frames[-1].ys:
            drop_repeats(scopes, columns)
        else:  # The diagrams take turns in one place.
            for scope, own in zip(scopes, columns, strict=True):
                drop_repeats([scope], [own])
        return self.placed(diagrams, form, aligned(diagrams, columns), 0)

    def placed(
        self,
        diagrams: Sequence[Diagram],
        form: _Form,
        sections: list[list[Abreast]],
        spacing: float,
    ) -> _Fit | None:
        tracks = [
            Track(
                diagram,
                frame.ys,
                frame.client_ys,
                frame.area.x,
                self.sizes,
                is_tight=form >= _Form.TIGHT,
            )
            for diagram, frame in zip(map(form.shown, diagrams), self.frames, strict=True)
        ]
        borders = sweep(tracks, sections, self.right, self.sizes.font, spacing)
        return None if borders is None else _Fit(diagrams, form, sections, tracks, borders)

    def opened(self, tight: _Fit, widest: _Form) -> _Fit:
        """Return the most open form of diagrams whose tight form fits."""
        forms = [form for form in _Form if widest <= form < tight.form]
        fit = partial(self.fit, tight.diagrams)
        if tight.right > _SCARCE * self.right:
            return [tight, *takewhile(bool, map(fit, reversed(forms)))][-1] or tight
        return next(filter(None, map(fit, forms)), tight)

    def spread(self, fit: _Fit) -> _Fit:
        """Share the spare room among the gaps between the columns."""
        share = (self.right - fit.right) / (sum(map(len, fit.sections)) + len(fit.sections) / 2)
        if fit.right > _FILLED * self.right + self.sizes.font:
            return fit
        spacings = [min(factor * share, _MOST_SPACING * self.right) for factor in _SHARES]
        spaced = cache(partial(self.placed, fit.diagrams, fit.form, fit.sections))
        widest = bisect_left(spacings, 1, key=lambda spacing: bool(spaced(spacing)))
        return next(filter(None, map(spaced, spacings[widest:])), fit)

    def shortened(self, drafts: Sequence[DiagramDraft], starts: list[list[int]]) -> _Fit | None:
        """Return the tight diagrams with joined elections, from the earliest start with which they fit."""

        @cache
        def fit_from(place: int) -> _Fit | None:
            return self.fit(_begun(drafts, starts[place]), _Form.CROWDED)

        # The states at a later start can need more room than the first events.
        if any(draft.has_failed_elections for draft in drafts) and fit_from(0):
            return fit_from(0)
        places = range(len(starts) - 1)
        if not (places and fit_from(len(places))):
            return None
        return fit_from(bisect_left(places, 1, lo=1, key=lambda place: bool(fit_from(place))))


def _is_cut(diagrams: Sequence[Diagram]) -> bool:
    return any(diagram.is_cut for diagram in diagrams)


def _begun(drafts: Sequence[DiagramDraft], start: list[int]) -> list[Diagram]:
    return [it.diagram(at, joins_elections=True) for it, at in zip(drafts, start, strict=True)]


def _starts(drafts: Sequence[DiagramDraft]) -> list[list[int]]:
    """Return the events at which the diagrams can begin together. Only the last ones divide a broadcast."""
    whole = [draft.diagram(joins_elections=True) for draft in drafts]
    scope = whole[0].scope

    def moment_of(diagram: Diagram, number: int) -> tuple[int, int, int]:
        """Return a value that orders the events of both runs."""
        if len(whole) == 1 or number <= (scope.focus or -1):
            return 0, 0, number
        section, branch = diagram.scope.story.section_of(number), diagram.scope.end.branch
        return (
            1,
            section,
            number - diagram.scope.story.stops[section - 1] if section else branch[number].time_us,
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
        [diagram.scope.end.count for diagram in whole],
    ]


def _tight_fit(
    drafts: Sequence[DiagramDraft],
    diagrams: Sequence[Diagram],
    with_ends: Callable[..., SheetFrame],
    sizes: DiagramSizes,
    *,
    may_cut: bool,
) -> tuple[SheetFrame, _Fit | None, _Form]:
    """Return the frame and the tight diagrams that show most, and the widest form that is worth trying there.

    The lanes have all tiles, so the logs at their ends get only the room that the events leave.
    """
    short = with_ends() if drafts[0].scope.continues else with_ends(ends="short")
    fitter = _Fitter(short.panels, sizes)
    if fit := fitter.fit(diagrams, _Form.CROWDED):
        full = with_ends()
        has_room = fit.right <= _Fitter(full.panels, sizes).right
        return (full, fit, _Form.OPEN) if has_room else (short, fit, _Form.FOLDED)
    if drafts[0].scope.is_page:
        bare, whole = with_ends(ends="none"), [draft.diagram(draft.scope.first) for draft in drafts]
        return bare, _Fitter(bare.panels, sizes).fit(whole, _Form.CROWDED), _Form.TIGHT
    starts = _starts(drafts)
    if not may_cut:
        del starts[bisect_left(starts, 1, lo=1, key=lambda at: _is_cut(_begun(drafts, at))) :]
    fit = fitter.shortened(drafts, starts)
    # The logs of two branches are their outcomes, so they stay.
    if drafts[0].scope.fork is None and (fit is None or _is_cut(fit.diagrams)):
        bare, whole = with_ends(ends="none"), [draft.diagram(draft.scope.first) for draft in drafts]
        if saved := _Fitter(bare.panels, sizes).fit(whole, _Form.CROWDED):
            return bare, saved, _Form.TIGHT
    return short, fit, _Form.DECISIVE_OPEN


def _answer_fit(
    draft: AnswerDraft, with_ends: Callable[..., SheetFrame], sizes: DiagramSizes
) -> tuple[SheetFrame, _Fit | None, _Form]:
    """Do the work of ``_tight_fit`` for a *Why?* answer. Drop details, but never the beginning."""
    diagrams, short = draft.diagrams(), with_ends(ends="short")
    # The logs give way to legible arrows, unless the answer compares them.
    with_logs = _Form.CROWDED if draft.scope.cited.outlined else _Form.TIGHT
    roles, bare, outline = with_ends(logs=()), with_ends(ends="none"), [draft.outline()]
    for frame, form, choices in (
        (with_ends(), _Form.OPEN, diagrams[:-1]),
        (short, _Form.OPEN, diagrams[:-1]),
        (short, with_logs, diagrams[-2:]),
        (roles, _Form.CROWDED, diagrams[-2:]),
        (roles, _Form.CROWDED, outline),
        (bare, _Form.CROWDED, outline),
    ):
        for diagram in choices:
            if fit := _Fitter(frame.panels, sizes).fit([diagram], form):
                return frame, fit, _Form.OPEN
    return bare, None, _Form.TIGHT


def _enlarged(
    fit: _Fit,
    frame: SheetFrame,
    framed: Callable[..., SheetFrame],
    height: float,
    sizes: DiagramSizes,
) -> tuple[SheetFrame, _Fit, DiagramSizes]:
    """Return the same diagrams in the same form and with the same logs, in the largest text that fits."""
    width, spare = frame.panels[0].title.w, _Fitter(frame.panels, sizes).right - fit.right
    growth = min(sizes.most_growth, _FILLED * width / (width - spare), height / frame.roomy_height)
    # Nearly all lengths are multiples of the text size, so the first size fits in most cases.
    for font in range(int(min(growth * sizes.font, width / NARROW)), sizes.font, -2):
        larger = attrs.evolve(sizes, font=font)
        room = framed(larger, logs=frame.log_columns)
        if room.roomy_height <= height and (
            grown := _Fitter(room.panels, larger).placed(fit.diagrams, fit.form, fit.sections, 0)
        ):
            return room, grown, larger
    return frame, fit, sizes


def filled_part(
    diagram: Diagram, width: float, height: float, sizes: DiagramSizes, *, is_roomy: bool
) -> float:
    """Return the part of the room after the starting states that the narrowest form needs. It can exceed 1.

    If the diagram ``is_roomy``, only forms with whole labels and logs count.
    """
    ends: Literal["full", "short"] = "full" if is_roomy else "short"
    (frame,) = frame_of([diagram], width, height, sizes, None, ends=ends).panels
    endless = attrs.evolve(frame, area=frame.area._replace(w=_ENDLESS * width))
    fit = _Fitter([endless], sizes).fit([diagram], _Form.FOLDED if is_roomy else _Form.CROWDED)
    if fit is None:
        return _ENDLESS
    edge = fit.tracks[0].edge
    return (fit.right - edge) / max(frame.area.at(1, 0)[0] - edge, sizes.font)


def _framing(
    diagrams: Sequence[Diagram], width: float, height: float, only: int | None
) -> Callable[..., SheetFrame]:
    """Return ``frame_of`` for these diagrams, which still needs the sizes."""
    framed = partial(frame_of, diagrams, width, height, only=only)
    if diagrams[0].scope.continues and not any(diagram.scope.harms for diagram in diagrams):
        return partial(framed, ends="none")  # The next page begins with the roles and logs.
    return framed


def page_fits(
    drafts: Sequence[DiagramDraft], width: float, height: float, sizes: DiagramSizes
) -> bool:
    """Return whether the sheet of a story's page needs no more than this width."""
    diagrams = [draft.diagram() for draft in drafts]
    with_ends = partial(_framing(diagrams, width, height, None), sizes)
    return _tight_fit(drafts, diagrams, with_ends, sizes, may_cut=False)[1] is not None


def needed_width(
    drafts: Sequence[DiagramDraft], most: float, height: float, sizes: DiagramSizes
) -> float:
    """Return about the least width at which two branches are whole, or infinity if it exceeds ``most``."""
    for draft, compared in permutations(drafts):
        draft.join_like(compared)
    diagrams = _begun(drafts, [draft.scope.first for draft in drafts])
    if _is_cut(diagrams):
        return inf
    frame = frame_of(diagrams, most, height, sizes, None, ends="none")
    fit = _Fitter(frame.panels, sizes).fit(diagrams, _Form.CROWDED)
    return fit.right if fit else inf


def lay_out(
    drafts: Sequence[DiagramDraft],
    width: float,
    height: float,
    sizes: DiagramSizes,
    only: int | None = None,
    *,
    may_cut: bool = True,
) -> DiagramSheet:
    """Return the sheet with the diagrams of one or two runs. A very narrow sheet has no panels.

    The text has at least the given ``sizes``. If ``may_cut`` is false, the sheet can omit only the
    events before the scope begins.
    With ``only``, the sheet shows the diagram with this index. If both diagrams fit, it keeps the
    columns that they would share.
    """
    are_branches = len(drafts) > 1 and drafts[0].scope.fork is not None
    for draft, compared in permutations(drafts) if are_branches else ():
        draft.join_like(compared)
    diagrams = [draft.diagram() for draft in drafts]
    framed = _framing(diagrams, width, height, only)
    with_ends = partial(framed, sizes)
    if isinstance(drafts[0], AnswerDraft):
        sizes = attrs.evolve(sizes, most_growth=min(sizes.most_growth, _ANSWER_GROWTH))
        frame, fit, widest = _answer_fit(drafts[0], with_ends, sizes)
    else:
        cuts = may_cut and only is None
        frame, fit, widest = _tight_fit(drafts, diagrams, with_ends, sizes, may_cut=cuts)
    if only is not None and (fit is None or _is_cut(fit.diagrams)):
        return lay_out([drafts[only]], width, height, sizes, may_cut=may_cut)
    if fit is None and drafts[0].scope.is_page:
        return lay_out(drafts, round(_WIDENING * width) + sizes.font, height, sizes)
    if fit is None:
        return DiagramSheet((), (), range(0), width, height, sizes)
    fit = _Fitter(frame.panels, sizes).opened(fit, widest)
    if widest is _Form.OPEN and fit.form < _Form.CROWDED:  # Otherwise, the room is scarce.
        frame, fit, sizes = _enlarged(fit, frame, framed, height, sizes)
    fit = _Fitter(frame.panels, sizes).spread(fit)
    twins = None
    is_asking = any(draft.scope.end.secrecy.hides_explanations for draft in drafts)
    if are_branches and not is_asking:
        joins = fit.diagrams[0].joins_elections
        twins = Twins([draft.diagram(joins_elections=joins) for draft in drafts])
    panels = (
        DiagramPanel(
            room,
            Placement(drafts[side], fit.tracks[side], room.ys, room.area, sizes),
            twins.shared(side) if twins else None,
        )
        for side, room in enumerate(frame.panels)
        if only in (None, side)
    )
    borders = *fit.borders[:-1], frame.panels[0].area.at(1, 0)[0]
    return DiagramSheet(tuple(panels), borders, frame.log_columns, width, frame.height, sizes)
