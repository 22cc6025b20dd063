"""What a diagram shows before its end.

The places are those of the whole diagram, so that nothing moves. The words tell only what has happened
at the present moment, and obey its secrecy.
"""

from collections.abc import Iterator

import attrs

from raftviz.core.changes.context import changes_between
from raftviz.core.sim.history import Moment
from raftviz.ui.stage.diagram.exchanges import DUPLICATE, NOT_SENT
from raftviz.ui.stage.diagram.marks import MarkMaker
from raftviz.ui.stage.diagram.model import CLIENTS
from raftviz.ui.stage.diagram.placement import PlacedArrow, PlacedMark, Placement
from raftviz.ui.stage.diagram.visibility import shown_kinds, shown_servers, shows_arrow


def lanes_at(places: Placement, present: Moment) -> dict[int, float]:
    """Return the positions of the lanes that are visible at a moment."""
    lanes = {CLIENTS, *shown_servers(places.diagram.scope.until(present))}
    return {lane: y for lane, y in places.ys.items() if lane in lanes}


def marks_at(places: Placement, present: Moment) -> Iterator[PlacedMark]:
    """Yield the marks that are visible at a moment."""
    scope, kinds, lanes = places.diagram.scope, shown_kinds(present), lanes_at(places, present)
    hides_more = not kinds >= shown_kinds(scope.end) or (
        scope.end.secrecy.shows("other_servers") and not present.secrecy.shows("other_servers")
    )
    maker = MarkMaker(scope.until(present)) if hides_more else None
    for placed in places.marks:
        mark, number = placed.mark, placed.mark.number
        if number >= present.count or mark.kind not in kinds or mark.lane not in lanes:
            continue
        if maker is None or mark.lane == CLIENTS:
            yield placed
        elif plain := maker.mark(number, [*changes_between(present.branch, number, number + 1)]):
            words = mark.words if mark.timeouts else plain.words
            mark = attrs.evolve(mark, words=words, term=plain.term)
            reworded = attrs.evolve(placed, mark=mark)
            yield (
                placed if mark == placed.mark else places.reworded_marks.setdefault(mark, reworded)
            )


def arrows_at(places: Placement, present: Moment) -> Iterator[PlacedArrow]:
    """Yield the arrows that have begun and are visible at a moment."""
    end, secrecy = places.diagram.scope.end, present.secrecy
    scope, has_terms = places.diagram.scope.until(present), secrecy.shows_terms
    for placed in places.arrows:
        arrow, note, words = placed.arrow, placed.arrow.note, placed.arrow.words
        begins = arrow.noted_at if note == DUPLICATE else arrow.origin
        if begins >= present.count or not shows_arrow(arrow, secrecy):
            continue
        if arrow.noted_at >= present.count:
            note = NOT_SENT if arrow.fate == "unsent" else ""
        if secrecy.wording_key != end.secrecy.wording_key:
            words = scope.words_of(arrow.flight)
        if (note, words, has_terms) == (arrow.note, arrow.words, end.secrecy.shows_terms):
            yield placed
            continue
        arrow = attrs.evolve(arrow, note=note, words=words)
        face = places.sizes.token(arrow, scope)
        key = placed, note, words.text, words.label, has_terms
        yield places.reworded_arrows.setdefault(key, attrs.evolve(placed, arrow=arrow, face=face))
