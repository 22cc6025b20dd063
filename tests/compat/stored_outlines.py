"""Whose things a link outlines on the stage, as JSON values. The rules of ``stored_meaning.py`` apply.

The values name owners instead of coordinates or words. So they stay if a symbol replaces a text, or if it moves
between the card, the lane and the circle of one server.
"""

import math

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QWidget

from raftviz.teaching.lessons.model.pointers import TextPointer
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointed_places

CLUSTER = "cluster"
"""The owner of the lines above and below the cards."""


def outlined_owners(pointer: TextPointer, stage: Stage) -> list[str]:
    """Return the owners of all outlined things, such as “S2”. An outline around all of S2 gives “whole S2”."""
    return sorted({_owner(place.box, stage) for place in pointed_places(pointer, stage)})


def _owner(box: Box, stage: Stage) -> str:
    window = stage.window()
    widget = window.childAt(*map(round, box.at(0.5, 0.5)))
    box = _inside(widget, box)
    if widget is stage.logs.viewport():
        return _owner_in_cards(box, stage)
    if widget is stage.canvas:
        return _owner_on_ring(box, stage)
    if widget is stage.diagram:
        lanes, (_, y) = stage.diagram.sheet.panels[0].places.ys, box.at(0.5, 0.5)
        return stage.canvas.moment.naming.name(min(lanes, key=lambda lane: abs(lanes[lane] - y)))
    return "outside the stage"


def _inside(widget: QWidget, box: Box) -> Box:
    corner = widget.mapTo(widget.window(), QPoint())
    return box.moved(-corner.x(), -corner.y())


def _owner_in_cards(box: Box, stage: Stage) -> str:
    grid = stage.logs.grid
    for at in grid.places.visible:
        if (card := grid.card(at)).contains(*box.at(0.5, 0.5)):
            return _named(f"S{stage.logs.table.rows[at].server}", box, card)
    return "key" if grid.footer.contains(*box.at(0.5, 0.5)) else CLUSTER


def _owner_on_ring(box: Box, stage: Stage) -> str:
    """Return the owner of the nearest symbol. A tally belongs to the server that counts."""
    picture, moment, center = stage.canvas.picture, stage.canvas.moment, box.at(0.5, 0.5)
    owners = [(_named(f"S{sign.id}", box, sign.box), sign.box) for sign in picture.servers]
    owners += [(f"S{sign.tally.server}", sign.box) for sign in picture.tallies]
    owners += [(sign.client.name, sign.box) for sign in picture.clients]
    for sign in picture.tokens:
        if flight := moment.state.flights.get(sign.id):
            ends = map(moment.naming.name, (flight.source, flight.target))
            owners.append((" -> ".join(ends), sign.box))
    return min(owners, key=lambda owner: math.dist(owner[1].at(0.5, 0.5), center))[0]


def _named(name: str, box: Box, whole: Box) -> str:
    return f"whole {name}" if box.w >= 0.9 * whole.w and box.h >= 0.9 * whole.h else name
