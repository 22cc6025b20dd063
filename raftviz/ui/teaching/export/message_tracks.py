"""Lists the messages of a shared page with their curves and their tokens."""

from collections import defaultdict
from collections.abc import Hashable, Sequence

from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.units import NEVER
from raftviz.ui.help.legend_model import TITLES, kind_of
from raftviz.ui.stage.model.messages import (
    LostMessage,
    faint_messages,
    lost_message,
    needs_all_words,
    sending_events,
)
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.traffic import TrafficTracker
from raftviz.ui.stage.ring import message_layout, shapes
from raftviz.ui.stage.ring.course_search import best_course
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.link_curves import is_on_link
from raftviz.ui.stage.ring.message_data import MessageFace, MessageLook, MessageSign, Trajectory
from raftviz.ui.stage.ring.message_fields import fields_sign
from raftviz.ui.stage.ring.message_glyphs import curve_pen, drawn_part, line_color, nose_reach
from raftviz.ui.stage.ring.passing import MOST_PASSING
from raftviz.ui.stage.ring.shrinking import MOST_WITH_WORDS
from raftviz.ui.stage.ring.tally_layout import tally_signs
from raftviz.ui.stage.ring.token_faces import faint_look, small_look
from raftviz.ui.stage.ring.trajectories import TrajectoryPlanner
from raftviz.ui.teaching.export.drawings import THEMES, Table, ValueTrack
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols


class MessageTracks:
    """Collects the messages. Pass all states to ``observe``, in order."""

    def __init__(self, symbols: ShapeSymbols, stretch: Stretch, kinds: set[str]) -> None:
        start = stretch.moment(stretch.start.count)
        self._symbols, self._start, self._kinds = symbols, start, kinds
        self._tracker, self._planner = TrafficTracker(), TrajectoryPlanner(best_course)
        self._plan: RingLayout | None = None
        self._laid: dict[int, Trajectory] = {}
        self._count = 0
        self._looks, self._routes, self._courses = Table(), Table(), Table()
        self._known: dict[Hashable, int] = {}
        self._messages: list[list[float]] = []
        self._trajectories: list[tuple[Trajectory, RingLayout]] = []
        """The trajectory and the layout of each of the messages."""
        self._flying: dict[int, list[float]] = {}
        self._losses: dict[str, Hashable] = {}
        self._wave_losses: dict[int, list[int]] = {}
        """For each count at which a wave is told, the counts after its losses."""
        self._rows: dict[int, list[int]] = defaultdict(list)
        """The places of each flight among the messages, if it can be faint. Each new course adds a place."""
        self._faint: dict[int, list[int]] = {}
        """For each count at which a wave is outlined, the places of the faint messages."""
        self._faint_looks: dict[int, int] = {}
        self._wave_events: dict[int, list[int]] = {}
        """For each count at which a wave is outlined among many messages, the counts after its events."""
        self._needs_all_words = ValueTrack()

    @property
    def data(self) -> dict[str, object]:
        """The messages, as the script of the page reads them."""
        self._end_all(self._count + 1)
        return {
            "looks": self._looks.rows,
            "routes": self._routes.rows,
            "courses": self._courses.rows,
            "messages": self._messages,
            "losses": self._losses,
            "waveLosses": self._wave_losses,
            "faint": self._faint,
            "faintLooks": self._faint_looks,
            "mostLanes": message_layout.MOST_CURVES,
            "mostPassing": MOST_PASSING,
            "mostWithWords": MOST_WITH_WORDS,
            "waveEvents": self._wave_events,
            "needsAllWords": self._needs_all_words,
        }

    def named(self, subject: SentenceSubject) -> list[int]:
        """Return the places of the messages that a resting caption is about."""
        return sorted(
            row for number in subject.messages or () for row in self._rows.get(number, ())
        )

    def last_signs(self, lost: LostMessage) -> tuple[MessageSign, ...]:
        """Return the token of a message at the time of its loss, if the page has shown it."""
        rows = self._rows.get(lost.message.id, [])[-1:]
        return tuple(self._trajectories[row][0].sign(lost.time_us) for row in rows)

    def fields(self, subject: SentenceSubject, state: StageState) -> Hashable:
        """Return the symbol with the fields of the message that a resting caption is about, or None."""
        if not subject.messages:
            return None
        moment = state.moment
        count = moment.count - self._start.count
        every = zip(self._trajectories, self._messages, strict=True)
        flying = [laid for laid, (first, end, *_) in every if first <= count < (end or NEVER)]
        signs = [trajectory.sign(moment.time_us) for trajectory, _ in flying]
        if not flying:
            return None
        plan = flying[0][1]
        taken = [
            tally.box for tally in tally_signs(plan, state.tallies, state.servers, state.clients)
        ]
        sign = fields_sign(plan, signs, subject.messages, taken)
        return sign and self._symbols.spot(shapes.fields(sign))

    def observe(self, steps: Sequence[tuple[int, RingLayout, StageState, SentenceSubject]]) -> None:
        """Add the messages of the next states. Each step begins with its number of events in the page."""
        for count, plan, state, subject in steps:
            self._count = count
            self._observe_state(plan, state)
            self._needs_all_words.observe(count, needs_all_words(state))
            if plan.has_labels and (lost := lost_message(state, subject.number, has_words=True)):
                loss = message_layout.loss_sign(plan, lost)
                self._losses[str(count)] = self._symbols.spot(shapes.loss(loss))
                self._kinds.add("lost")

    def observe_wave(self, subject: SentenceSubject, state: StageState) -> None:
        """Add which messages are lost or faint while the sentence tells a wave. The state has been observed."""
        count = state.moment.count - self._start.count
        if subject.losses:
            self._wave_losses[count] = [number + 1 - self._start.count for number in subject.losses]
        if not subject.wave or state.moment.secrecy.hides_marks:
            return
        if self._rows and len(state.cluster.flights) > MOST_WITH_WORDS:
            self._wave_events[count] = [number + 1 - self._start.count for number in subject.wave]
        self._faint[count] = []
        faint = faint_messages(state, subject) if self._rows else ()
        for row in sorted(row for flight_id in faint for row in self._rows.get(flight_id, ())):
            (first, end, look, *_), (trajectory, plan) = (
                self._messages[row],
                self._trajectories[row],
            )
            if first <= count < (end or NEVER):
                self._faint[count].append(row)
                if look not in self._faint_looks:
                    self._faint_looks[int(look)] = self._look(faint_look(trajectory.look), plan) - 1

    def _observe_state(self, plan: RingLayout, state: StageState) -> None:
        # A large cluster has thousands of messages, which do not depend on each other.
        last = state.moment.last if plan is self._plan and not plan.has_labels else None
        if last and (sent := self._tracker.sent_in(last, state)) is not None:
            for message in sent:
                self._begin(message_layout.trajectory_of(plan, message), plan, state)
            self._end(last.ended)
            return
        trajectories = self._planner.trajectories(
            plan, self._tracker.traffic(state, has_words=plan.has_labels)
        )
        old, self._laid, self._plan = (
            self._laid,
            {trajectory.flight_id: trajectory for trajectory in trajectories},
            plan,
        )
        for flight_id in self._flying.keys() - self._laid.keys():
            self._end(flight_id)
        for trajectory in trajectories:
            if old.get(trajectory.flight_id) != trajectory:
                self._begin(trajectory, plan, state)

    def _end(self, flight_id: int | None) -> None:
        if flight_id in self._flying:
            self._flying.pop(flight_id)[1] = self._count

    def _end_all(self, count: int) -> None:
        for message in self._flying.values():
            message[1] = count
        self._flying = {}

    def _begin(self, trajectory: Trajectory, plan: RingLayout, state: StageState) -> None:
        """Store a message: its first and last event, its look, its course, and its motion.

        If its token can shrink, add how many events before the first one it was sent.
        """
        self._end(trajectory.flight_id)
        look, start = (
            self._known.get(trajectory.look) or self._look(trajectory.look, plan),
            self._start,
        )
        course = self._courses.number(
            tuple([round(1000 * at) for at in trajectory.course or trajectory.look.stretch])
        )
        motion = (
            trajectory.since_us - start.time_us,
            min(NEVER, round(1 / trajectory.rate)) if trajectory.rate else 0,
        )
        message: list[float] = [self._count, 0, look - 1, course, *motion]
        if (
            trajectory.progress
            or trajectory.look.small
            or (plan.has_labels and trajectory.last_part < 1)
        ):
            message += round(trajectory.progress, 3) or 0, round(trajectory.last_part, 3)
        if trajectory.look.small:
            events = sending_events(state, state.cluster.flights[trajectory.flight_id].cause)
            message += (state.moment.count - 1 - number for number in events)
        if plan.has_labels:
            self._rows[trajectory.flight_id].append(len(self._messages))
        self._messages.append(message)
        self._trajectories.append((trajectory, plan))
        self._flying[trajectory.flight_id] = message

    def _look(self, look: MessageLook, plan: RingLayout) -> int:
        """Store the route, the token, its size, its nose and its small look. Return the number plus 1."""
        face = look.token
        key = look.curve, face.color, face.is_dot, face.is_faint
        if (route := self._known.get(key)) is None:
            route = self._known[key] = self._routes.number(self._route(look, plan))
        self._kinds |= {kind_of(look), "lane"}
        if face.tag:
            self._kinds.add("outdated")
        sizes = face.half_w, face.half_h, round(nose_reach(face), 2) if look.has_nose else 0
        small = (self._look(small_look(look), plan) - 1,) if look.small else ()
        row = route, self._symbol(face, look), *sizes, *small
        number = self._known[look] = self._looks.number(row) + 1
        return number

    def _symbol(self, face: MessageFace, look: MessageLook) -> int:
        """Return the number of a face's symbol. Its description is the kind of message and its words."""
        if not (symbol := self._known.get(key := (face, look.shape))):
            about = TITLES[kind_of(look)] + (f": {face.words}" if face.words.strip("?") else "")
            shape = shapes.message(face)._replace(key=key, about=about)
            symbol = self._known[key] = self._symbols.number(shape)
        return symbol

    def _route(self, look: MessageLook, plan: RingLayout) -> Hashable:
        """Return the curve, its arrowhead, its line, and the two servers if its tokens swerve.

        Then follow, for each theme, the pen and the color of noses.
        """
        sign, link = message_layout.curve_sign(plan, look), (look.source, look.target)
        face = sign.face
        pens = (
            (curve_pen(sign, theme), line_color(face.color, theme, is_faint=face.is_faint))
            for theme in THEMES
        )
        return (
            tuple([round(at, 2) for at in look.curve]),
            self._symbols.spot(shapes.arrowhead(sign)),
            tuple([round(at, 1) for at in drawn_part(sign)]),
            link if is_on_link(plan, *link) and not look.token.is_dot else 0,
            *((pen.color, round(pen.width, 2), nose) for pen, nose in pens),
        )
