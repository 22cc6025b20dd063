"""The marks of the events that an answer cites. Even a heartbeat, a loss or a changed setting gets one."""

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.actions.messages import MessageAction
from raftviz.core.sim.actions.variants import VariantAction
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.history import Moment
from raftviz.raft.messages import NotLeader
from raftviz.system.text_rules import elided
from raftviz.ui.stage.diagram.events.action_names import RULES_CHANGE
from raftviz.ui.stage.diagram.events.model import DOT, NETWORK, EventMark, LaneNote, LaneSign
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds

_LONGEST_ACTION = 26


def time_words(end: Moment, number: int) -> str:
    """Return the time of an event, or an empty text if there is no clock."""
    times, is_on_board = end.history.times, end.history.network_at(end.branch, number).is_whiteboard
    return times.text(end.branch[number].time_us, 0) if times.is_known and not is_on_board else ""


def with_citation(mark: EventMark, scope: DiagramScope) -> EventMark:
    """Add to a mark the numbers of the answer's steps that begin there, and its time if blamed."""
    steps = enumerate(scope.cited.steps, 1)
    numbers = tuple(at for at, step in steps if step.events[:1] == (mark.number,))
    time = time_words(scope.end, mark.number) if mark.number in scope.cited.blamed else ""
    if not (numbers or time):
        return mark
    notes = [*mark.notes]
    has_words = notes and notes[0].form in ("words", "hint")
    first = notes.pop(0) if has_words else LaneNote("words", "")
    text = ", ".join(filter(None, (first.text, time)))
    kept = "" if time else first.short
    first = first._replace(form="words", text=text, short=kept, numbers=numbers)
    return attrs.evolve(mark, notes=(first, *notes))


def plain_mark(scope: DiagramScope, number: int) -> EventMark:
    """Return a mark for a cited event that normally has none.

    If the event belongs to a client without a lane, the mark is on the lane of the client's server.
    """
    record, shown = scope.end.branch[number], shown_kinds(scope.end)
    lane, words = max(record.part, NETWORK), ""
    signs: tuple[LaneSign, ...] = (DOT,)
    match record.event:
        case _ if record.part in scope.cited.clients:
            lane = record.part
        case Lost(flight=flight, why=why):
            lane = flight.target if flight.target > 0 else flight.source
            if why != "untold":
                signs, words = (LaneSign("symbol", kind=Kind.LOST_MESSAGE),), "lost"
        case _ if record.part < 0 and record.flights:
            lane = record.flights[0].target
            if Kind.RESPONSE in shown:
                words = f"“{scope.words_of(record.flights[0]).label}” is sent"
        case Delivered(flight=flight) if record.part < 0:
            noun = "rejection" if isinstance(flight.message, NotLeader) else "result"
            lane, words = flight.source, f"{noun} arrives" if Kind.RESPONSE in shown else ""
        case Delivered(waits=True):
            words = "message is queued"
        case Wrote(failed=failed) if Kind.FINISHED_WRITE in shown:
            words = "write fails" if failed else "saves"
        case ActionPerformed(act=act) if record.part >= 0:
            words = _action_words(act) if Kind.DECISION in shown else "action"
    notes = (LaneNote("words", words),) if words else ()
    return EventMark(number, lane, Kind.DETAIL, () if lane == NETWORK else signs, notes)


def _action_words(act: Action) -> str:
    if isinstance(act, VariantAction):
        return RULES_CHANGE
    if isinstance(act, MessageAction):
        return f"{act.word} message"
    return elided(act_to_text(act), _LONGEST_ACTION)
