"""Draw the lanes of clients, with a bar for each request."""

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, round_stroke, rounded, segment
from raftviz.ui.stage.diagram.drawing import symbols
from raftviz.ui.stage.diagram.drawing.panel_drawing import PanelDrawing
from raftviz.ui.stage.diagram.events.model import ClientBar
from raftviz.ui.stage.diagram.layout.client_track import PlacedBar
from raftviz.ui.stage.diagram.layout.growth import shown_bars
from raftviz.ui.stage.diagram.layout.sizes import SIGN_HEIGHT


def _content(bar: ClientBar) -> object:
    """Return what a request has in common with the same one in a compared branch."""
    return bar.client, [event.note.text for event in bar.events]


class ClientDrawing(PanelDrawing):
    """Draws the clients. It comes first, so that their arrows pass behind all that servers do."""

    def clients(self) -> Drawing:
        """Draw the lanes, the arrows to and from the servers, and the bars on top of them."""
        theme, font, area = self._theme, self._font, self._area
        bars = shown_bars(self._places, self.now)
        for client, y in {it.bar.client: it.y for it in bars}.items():
            box = Box(0.4 * font, y - font, area.x - 0.5 * font, 2 * font)
            yield self._text(self.now.naming.name(client), box, theme.text, -1, bold=True)
            yield Figure(segment((area.x, y), (self._now_x, y)), Stroke(theme.edge, 1))
        for draw in self._arrows, self._bar:
            for placed in bars:
                yield from draw(placed)

    def _arrows(self, placed: PlacedBar) -> Drawing:
        marks = {it.mark.spot: it for it in self._places.marks if it.mark.number < self.now.count}
        color, half = self._theme.muted, SIGN_HEIGHT * self._font / 2
        for event, x in placed.xs.items():
            if not (event.spot and (mark := marks.get(event.spot)) and mark.signs):
                continue
            ends = mark.signs[0][1].at(0.5, 0), (x, placed.y + half)
            start, tip = ends if event is placed.bar.answer else ends[::-1]
            yield Figure(segment(start, tip), round_stroke(color, self._theme.stroke))
            if mark.mark.kind is not Kind.LOST_MESSAGE:
                yield symbols.arrow_head(start, tip, color, self._font)

    def _bar(self, placed: PlacedBar) -> Drawing:
        """Draw a bar. Without an answer, it lasts until the present and has no end."""
        if not placed.xs:
            return
        font, answer = self._font, placed.bar.answer
        others = self._other.bars if self._other else ()
        theme = self._colors(is_shared=_content(placed.bar) in map(_content, others))
        left, *later = placed.xs.values()
        right = max(box.x + box.w for box in placed.words.values())
        right = right if answer in placed.xs else max(right, self._now_x)
        box = Box(left, placed.y - SIGN_HEIGHT * font / 2, right - left, SIGN_HEIGHT * font)
        stroke = round_stroke(theme.muted, 1.0, *(() if answer in placed.xs else (3, 3)))
        yield Figure(rounded(box, 0.25 * font), stroke, theme.raised)
        for x in later[: -1 if answer in placed.xs else None]:
            yield Figure(segment((x, box.y), (x, box.y + box.h)), Stroke(theme.muted, 1))
        for event, room in placed.words.items():
            if event.note.form == "ticket":
                color = theme.broken if event.note.harmed_at < self.now.count else ""
                yield from symbols.note_drawing(event.note, room, theme, self._sizes, color)
            else:
                yield self._text(event.note.text, room, theme.text)
