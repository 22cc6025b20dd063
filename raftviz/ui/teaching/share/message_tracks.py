"""Lists the messages of a shared page with their lanes and their capsules."""

from collections.abc import Hashable, Sequence

from raftviz.core.explain.subject import SentenceSubject
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.model.state import StageState, is_shown
from raftviz.ui.stage.ring import message_layout, shapes
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.message_data import Capsule, LaneSign, MessageFace, MessageLook, Way
from raftviz.ui.stage.ring.message_glyphs import lane_pens
from raftviz.ui.teaching.help.legend_model import TITLES, kind_of
from raftviz.ui.teaching.share.drawings import THEMES, Table
from raftviz.ui.teaching.share.shape_symbols import ShapeSymbols


class MessageTracks:
    """Collects the messages. Pass all states to ``note``, in order."""

    def __init__(self, symbols: ShapeSymbols, stretch: Stretch, kinds: set[str]) -> None:
        start = stretch.moment(stretch.start.count)
        self._symbols, self._start, self._kinds = symbols, start, kinds
        self._of: tuple[object, ...] = ()
        self._count, self._first_subject = 0, -2
        self._looks, self._routes = Table(), Table()
        self._known: dict[Hashable, int] = {}
        self._messages: list[list[float]] = []
        self._ids: list[int] = []
        """The flight id of each of the messages."""
        self._flying: dict[int, list[float]] = {}

    @property
    def data(self) -> dict[str, object]:
        """The messages, as the script of the page reads them."""
        self._end_all(self._count + 1)
        tables = {"looks": self._looks.rows, "routes": self._routes.rows}
        limits = message_layout.MOST_CAPSULES, message_layout.MOST_LANES
        return {**tables, "messages": self._messages, "limits": limits}

    def of_subject(self, subject: SentenceSubject) -> list[int]:
        """Return the indexes of the messages that a resting point is about."""
        return [at for at, id_ in enumerate(self._ids) if id_ in (subject.messages or ())]

    def note(self, steps: Sequence[tuple[int, RingLayout, StageState, SentenceSubject]]) -> None:
        """Add the messages of the next states. Each step begins with its number of events in the page."""
        # Separate loops are faster, because the code of each one stays in the processor's cache.
        begun = [self._new_ways(plan, state) for _, plan, state, _ in steps]
        for (count, plan, state, subject), ways in zip(steps, begun, strict=True):
            if not count:
                self._first_subject = subject.number
            self._note_state(count, plan, state, ways)

    def _new_ways(self, plan: RingLayout, state: StageState) -> Sequence[Way]:
        """Return the messages that the last event has sent."""
        if (last := state.moment.last) is None or not last.flights:
            return ()
        flights = (flight for flight in last.flights if is_shown(flight, state.details))
        ways = [message_layout.way_of(plan, state, flight) for flight in flights]
        return message_layout.shown_ways(ways, state)

    def _note_state(
        self, count: int, plan: RingLayout, state: StageState, begun: Sequence[Way]
    ) -> None:
        self._count, last = count, state.moment.last
        if last is None or self._of != message_layout.basis_of(plan, state):
            self._end_all(count)
            laid = message_layout.trajectories(plan, state, None)
            self._of, begun, last = laid.of, laid.flying, None
        for way in begun:
            self._begin(way, plan)
        if last:
            self._end(last.ended)

    def _end(self, flight_id: int | None) -> None:
        if flight_id in self._flying:
            self._flying.pop(flight_id)[1] = self._count

    def _end_all(self, count: int) -> None:
        for message in self._flying.values():
            message[1] = count
        self._flying = {}

    def _begin(self, way: Way, plan: RingLayout) -> None:
        """Store a message: its first and last event, its look, the event that it belongs to, and its motion."""
        self._end(way.flight_id)
        look, start = self._known.get(way.look) or self._look(way.look, plan), self._start
        event = way.event + 1 - start.count
        if event <= 0:
            event = 0 if way.event == self._first_subject else -1
        motion = way.since_us - start.time_us, min(NEVER, round(1 / way.rate)) if way.rate else 0
        message: list[float] = [self._count, 0, look - 1, event, *motion]
        if way.progress:
            message.append(round(way.progress, 3))
        self._messages.append(message)
        self._ids.append(way.flight_id)
        self._flying[way.flight_id] = message

    def _look(self, look: MessageLook, plan: RingLayout) -> int:
        """Store the route, the rank and the capsules of a look. Return its number plus 1."""
        key = look.lane, look.token, look.shape
        if (route := self._known.get(key)) is None:
            route = self._known[key] = self._routes.number(self._route(look, plan))
        row: tuple[Hashable, ...] = (route,)
        if look.says:
            row += look.rank, self._capsules(look, look.capsules), self._capsules(look, look.full)
        number = self._known[look] = self._looks.number(row) + 1
        return number

    def _capsules(self, look: MessageLook, capsules: Sequence[Capsule]) -> Hashable:
        """Return the symbol of each capsule, and the positions between which it has room."""
        return tuple(
            [
                (self._symbol(capsule.face, look), round(capsule.first, 4), round(capsule.last, 4))
                for capsule in capsules
            ]
        )

    def _symbol(self, face: MessageFace, look: MessageLook) -> int:
        """Return the number of a face's symbol. Its description is its words, or else the kind of message."""
        if not (symbol := self._known.get(key := (face, look.shape))):
            about = f"Says: {face.words}" if face.lines else TITLES[kind_of(look)]
            shape = shapes.message(face)._replace(key=key, about=about)
            symbol = self._known[key] = self._symbols.number(shape)
        return symbol

    def _route(self, look: MessageLook, plan: RingLayout) -> Hashable:
        """Return the lane, the token, the arrowhead, and the pens for each theme."""
        sign = LaneSign(look.lane, look.token, plan.token, look.is_cut)
        self._kinds |= {kind_of(look), "lane"}
        pens = (lane_pens(sign, theme) for theme in THEMES)
        return (
            tuple([round(at, 2) for at in look.lane]),
            self._symbol(look.token, look),
            self._symbols.spot(shapes.arrowhead(sign)),
            *(tuple([(pen.color, round(pen.width, 2)) for pen in two]) for two in pens),
        )
