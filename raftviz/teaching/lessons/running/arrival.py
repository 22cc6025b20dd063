"""Find the message of a ``{decide}`` by simulating the future on a temporary branch."""

from collections.abc import Iterable, Iterator, Sequence

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import MessageSelector, NoEffect
from raftviz.core.sim.actions.targets import is_of_kind, resolve, selector_of
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import duration_text
from raftviz.core.sim.world import World
from raftviz.teaching.lessons.model.blocks import Block, LessonAction, Task
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question, message_words
from raftviz.teaching.lessons.running.correct_answer import MAX_EVENTS, CorrectAnswer

_OBVIOUS = (d.VOTE, d.LEAD, d.ACCEPT, d.COMMIT, d.STEP_DOWN)
"""If a question names no decision, it asks the first of these that the receiver makes."""


@attrs.frozen
class Arrival:
    """A message that arrives in the last of the first ``count`` events of ``future``, and its decisions."""

    decisions: dict[str, OpenDecision]
    flight: Flight
    future: Branch
    count: int

    def decision_for(self, question: DecisionQuestion) -> OpenDecision | None:
        """Return the decision that a question asks about this message, or None if the receiver does not make it."""
        names = (question.decision_name,) if question.decision_name else _OBVIOUS
        return next((self.decisions[name] for name in names if name in self.decisions), None)

    def on_its_way(self, start: Cursor) -> tuple[int, int]:
        """Return the number of events and the time at which the lesson shows the message.

        The message is half way, or further if its receiver handles another event first.
        """
        flight, future, before = self.flight, self.future, self.count - 1
        half_us = (max(flight.sent_us, flight.since_us) + flight.arrives_us) // 2
        records = (future[number] for number in range(start.count, before))
        busy = (record.time_us for record in records if record.part == flight.target)
        time_us = max(int(start.time_us), half_us, *busy)
        return min(before, future.count_at(time_us)), time_us


def arrivals(history: History, start: Cursor, question: DecisionQuestion) -> Iterator[Arrival]:
    """Yield the messages that fit the description in a question, in the order of their arrival."""
    branch, count, time_us = start.branch, start.count, int(start.time_us)
    world = World.aside(Moment(history, branch, count, time_us))
    future = world.branch
    while len(future) - count < MAX_EVENTS and world.next_us() <= time_us + question.within_us:
        next_us = world.next_us()
        due = {
            flight.id: open_decisions(world, flight)
            for flight in world.flights.values()
            if flight.arrives_us == next_us and fits(question.message, flight, world)
        }
        event = record.event if (record := world.step()) else None
        if isinstance(event, Delivered) and event.flight.id in due:
            yield Arrival(due[event.flight.id], event.flight, future, len(future))


def find_arrival(history: History, start: Cursor, question: DecisionQuestion) -> Arrival | None:
    """Return the message that a question is about, or None if it does not come."""
    return chosen_arrival(arrivals(history, start, question), question)


def chosen_arrival(fitting: Iterable[Arrival], question: DecisionQuestion) -> Arrival | None:
    """Among the messages that fit its description, return the one that a question is about, or None.

    Routine, such as a heartbeat that changes nothing, counts only if no other message fits.
    """
    routine: list[Arrival] = []
    found: list[Arrival] = []
    nth = question.message.nth
    for arrival in fitting:
        if decision := arrival.decision_for(question):
            is_routine = decision.is_trivial and question.message.kind != "Heartbeat"
            (routine if is_routine else found).append(arrival)
        if len(found) == nth:
            return found[-1]
    return routine[nth - 1] if len(routine) >= nth else None


def why_not_chosen(fitting: Sequence[Arrival], question: DecisionQuestion, remedy: str) -> str:
    """Return why ``chosen_arrival`` finds nothing. ``remedy`` says how to get a missing message."""
    words, nth = message_words(question.message), question.message.nth
    if len(fitting) < nth:
        how_often = f" {nth} times" if nth > 1 else ""
        return (
            f"the {words} doesn't arrive{how_often} within {duration_text(question.within_us)}; {remedy}, or "
            "change “message” or “within”"
        )
    names = ", ".join(dict.fromkeys(name for arrival in fitting for name in arrival.decisions))
    if not names:
        return f"the receiver has nothing to decide about the {words}; choose another message"
    return f"this decision doesn't apply to the {words}; set “decision:” to one of: {names}"


def decided(
    history: History, start: Cursor, question: DecisionQuestion, later: Sequence[Block]
) -> CorrectAnswer:
    """Return Raft's answer to the decision that is posed at ``start``, and the arrival of its message.

    ``later`` are the remaining blocks of the step. If they ask for the receiver's next decision about the
    same message, the message stays on its way.
    """
    decision, now_us = question.decision, int(start.time_us)
    if decision is None:
        return CorrectAnswer(None, now_us, 0)
    flight, right = decision.flight, float(decision.right)
    exact = attrs.evolve(question, message=selector_of(flight))
    arrival = next(
        arrival for arrival in arrivals(history, start, exact) if arrival.flight.id == flight.id
    )
    following = next(
        (block for block in later if isinstance(block, Question | Task | LessonAction)), None
    )
    remaining = {*d.DECISIONS[d.DECISIONS.index(decision.name) + 1 :]} & arrival.decisions.keys()
    if (
        isinstance(following, DecisionQuestion)
        and following.decision_name in remaining
        and following.message == attrs.evolve(question.message, nth=1)
    ):
        return CorrectAnswer(right, now_us, 0)
    return CorrectAnswer(
        right, flight.arrives_us, arrival.count - start.count, future=arrival.future
    )


def fits(message: MessageSelector, flight: Flight, world: World) -> bool:
    """Return whether a message has the kind, the sender and the receiver of a description."""
    ends = ((message.source, flight.source), (message.target, flight.target))
    try:
        return is_of_kind(flight.message, message.kind) and all(
            end in ("*", address) or (isinstance(end, str) and resolve(world, end) == address)
            for end, address in ends
        )
    except NoEffect:  # No server has the role that the description names.
        return False
