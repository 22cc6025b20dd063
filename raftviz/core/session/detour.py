"""A copy of a displayed position, in which a teacher tries what a class asks.

The copy has only the past. So the slide keeps its run, its question and its votes, and no prepared answer can
appear in the copy.
"""

from collections.abc import Sequence

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.session.client_retries import waiting_sentence
from raftviz.core.session.due_timeouts import awaits_deadline
from raftviz.core.session.edits import dispatch_together
from raftviz.core.session.going_on import ABOUT_ELECTIONS, go_on, standstill
from raftviz.core.session.retries import shows_retry
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.session.ways_on import way_on
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.messages import MessageAction
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.actions.types import (
    Action,
    Delay,
    Drop,
    ExchangeMove,
    Hold,
    Release,
    Timeout,
    Whiteboard,
)
from raftviz.core.sim.clients.client_names import ClientPlan
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.core.sim.history import GROUP_SIZE, History, Moment
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.recorded_position import continuing_history
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.staging import Staging
from raftviz.core.sim.world import World

LOGS_STAY = "The logs stay as they are until you do something."
"""Replaces a sentence about elections, which the class doesn't know yet."""

_MOST_HIDDEN_STEPS = 40


class Detour(Session):
    """Continues the position that the session ``origin`` shows.

    A recording continues on the whiteboard. Check ``why_not_continued`` first.
    """

    def __init__(self, origin: Session) -> None:
        moment = origin.moment
        is_recorded = origin.is_recording
        checker = Checker(continuing_history(moment)) if is_recorded else checked_past(moment)
        super().__init__(checker.history, checker, origin.title)
        if is_recorded:
            self._prepare([Whiteboard(is_on=True)])
        else:
            self.use_world(World.at(self.history, self.branch, time_us=moment.time_us))
            self.restore_cursor(Cursor(self.branch, moment.count, moment.time_us))
            self._prepare([Hold(selector_of(flight)) for flight in _waiting_flights(moment)])
        self._of_slide = moment.secrecy.without_paper_words.in_detour
        self.origin, self._start = origin, self.cursor
        self._waiting = [flight.id for flight in _waiting_flights(moment)]
        self.mishaps = _later_mishaps(moment)
        """What the slide does to the messages that are in flight. It happens in the copy, too."""
        self._has_gone_on = False
        self.first_count = self.count
        """The number of events before the teacher's first action."""
        self.is_figure = False
        """Whether the class sees the copy as a figure of the paper."""
        self.spoilers.of_story = self._secrecy
        self.spoilers.staged = lambda: Staging(
            is_slide=moment.staging.is_slide, is_figure=self.is_figure, labels=moment.staging.labels
        )
        self.come_to_rest()

    def go_forward(self) -> None:
        """Let Raft take its next step. The messages that have waited for a question travel on."""
        self._has_gone_on = True
        if self.repeat_mishaps():
            return
        if releases := self._releases():
            dispatch_together(self, releases)
        before = _bookings(self.moment)
        go_on(self)
        while not self.at_end and awaits_deadline(self.moment):
            self.step_whole()
        if self.spoilers.secrecy.precedes_raft:
            self._pass_hidden_steps(before)

    def _pass_hidden_steps(self, before: list[object]) -> None:
        """Go on until a log or a client changes, because the class doesn't see elections yet."""
        for _ in range(_MOST_HIDDEN_STEPS):
            self.finish_move()
            if _bookings(self.moment) != before or not go_on(self):
                break

    def repeat_mishaps(self) -> bool:
        """Drop, hold or delay the messages as the slide does. Return whether any were still due."""
        if due := self._due_mishaps():
            dispatch_together(self, due)
        return bool(due)

    def _due_mishaps(self) -> tuple[Action, ...]:
        """Leave out the messages that have arrived, or on which anybody has acted in the copy."""
        if not (self.mishaps and self.at_end):
            return ()
        events = (record.event for record in self.branch.acts(self.first_count, self.count))
        acts = (event.act for event in events if isinstance(event, ActionPerformed))
        handled = {act.choice.id for act in acts if isinstance(act, MessageAction)}
        due = (act for flight_id, act in self.mishaps.items() if flight_id not in handled)
        return tuple(act for act in due if not act.why_not(self.moment.state))

    @property
    def tells_waves(self) -> bool:
        """Whether a step shows a whole wave, as in free play."""
        return not (self.is_on_whiteboard or self.spoilers.secrecy.hides_explanations)

    def is_worth_a_step(self, moment: Moment) -> bool:
        """Also stop at each retry and at its response, even if the cluster can do without them."""
        return super().is_worth_a_step(moment) or shows_retry(moment)

    def go_back(self) -> None:
        """Take a step back, but not into the past of the slide."""
        self.step_whole(back=True)
        while self.count > self.first_count and awaits_deadline(self.moment):
            self.step_whole(back=True)
        if self.count <= self.first_count:
            self.restore_cursor(attrs.evolve(self._start, branch=self.branch))

    @property
    def standstill(self) -> str:
        """The text that says who waits, that nothing more happens, and what would go on, or an empty text."""
        if self._releases() or self._due_mishaps() or not (sentence := standstill(self)):
            return ""
        way = way_on(self.moment)
        if self.spoilers.secrecy.precedes_raft and sentence in ABOUT_ELECTIONS:
            sentence = LOGS_STAY
        return f"{waiting_sentence(self.moment, way.served)} {sentence} {way.sentence}".strip()

    def _releases(self) -> tuple[Action, ...]:
        if self.is_on_whiteboard or not self.at_end:
            return ()
        flights = map(self.moment.state.flights.get, self._waiting)
        return tuple(Release(selector_of(held)) for held in flights if isinstance(held, HeldFlight))

    def _secrecy(self) -> Secrecy:
        """Hide what the slide hides. But as soon as servers react, show the results and a later term."""
        if not self._has_results:
            return self._of_slide
        secrecy = self._of_slide
        if not secrecy.shows_terms and self._term_at(self.count) > self._term_at(self.first_count):
            secrecy = secrecy.with_known_terms
        return secrecy.with_results

    def _term_at(self, count: int) -> int:
        hosts = self.history.hosts_at(self.branch, count).values()
        return max(host.server.current_term for host in hosts)

    @property
    def _has_results(self) -> bool:
        """Whether more has happened than the faults that the teacher has set up."""
        events = (self.branch[number].event for number in range(self.first_count, self.count))
        return self._has_gone_on or any(
            isinstance(event.act, ExchangeMove | Timeout)
            if isinstance(event, ActionPerformed)
            else not isinstance(event, Lost)
            for event in events
        )

    @property
    def _lesson_chooses_picture(self) -> bool:
        return False

    def _prepare(self, acts: Sequence[Action]) -> None:
        for act in acts:
            perform(self._world(), act)
        if acts:
            self.count = len(self.branch)
            self.finish_move()


def detour_from(moment: Moment, secrecy: Secrecy) -> Detour:
    """Return a slide's detour from a position that no session shows."""
    checker = checked_past(moment)
    session = Session(checker.history, checker)
    session.restore_cursor(Cursor(session.branch, moment.count, moment.time_us))
    session.spoilers.staged = lambda: Staging(is_slide=True)
    session.spoilers.of_story = lambda: secrecy
    detour = Detour(session)
    detour.mishaps = _later_mishaps(moment)
    return detour


def _bookings(moment: Moment) -> list[object]:
    logs = (host.server.log for host in moment.state.hosts.values())
    answered = (client.answered for client in moment.state.clients.values())
    return [*((log.last_index, log.last_term) for log in logs), *answered]


def _later_mishaps(moment: Moment) -> dict[int, Action]:
    """Return the first later drop, hold or delay of each message in flight, unless a question is near."""
    mishaps: dict[int, Action] = {}
    if moment.history.is_recording or moment.secrecy.hides_conclusions:
        return mishaps
    for record in moment.branch.acts(moment.count, len(moment.branch)):  # The newest comes first.
        act = record.event.act if isinstance(record.event, ActionPerformed) else None
        if isinstance(act, Drop | Hold | Delay) and act.choice.id is not None:
            mishaps[act.choice.id] = act
    return {number: act for number, act in mishaps.items() if number in moment.state.flights}


def _waiting_flights(moment: Moment) -> list[Flight]:
    """Return the messages that wait for the teacher, because their arrival would answer an open question.

    On the whiteboard, all messages wait. Otherwise, any action would play the running move to its end.
    """
    secrecy, flights = moment.secrecy, moment.state.flights.values()
    moving = [flight for flight in flights if not isinstance(flight, HeldFlight)]
    own = moment.staging.own_server
    is_undecided = own and moment.count <= moment.staging.decided_count
    if moment.network.is_whiteboard:
        return moving
    if secrecy.viewpoint:
        return [flight for flight in moving if flight.id == secrecy.viewpoint.flight_id]
    return [flight for flight in moving if is_undecided and flight.target == own]


def checked_past(moment: Moment) -> Checker:
    """Return the checker of a new history, whose only branch has the events up to a moment."""
    source = moment.history
    history = History(source.settings, source.start)
    history.hidden_variants, history.is_bug_hunt = source.hidden_variants, source.is_bug_hunt
    history.own_rules = source.own_rules
    # A client keeps its neutral name, even if its second passenger comes after this moment.
    neutral = source.passengers_in(moment.branch).keys() - moment.naming.clients.keys()
    history.client_plan = ClientPlan(dict.fromkeys(neutral, ""))
    checker = Checker(history)
    for first in range(0, moment.count, GROUP_SIZE):
        end = min(first + GROUP_SIZE, moment.count)
        records = [*moment.branch.records(first, end)]
        history.root.extend(records, moment.branch.flights(end))
        checker(history.root, first, records)
    return checker
