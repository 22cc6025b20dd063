"""Name the actions that no sign names, such as a forced timeout, a drop or a changed setting."""

import attrs

from raftviz.core.changes.change import INTERRUPTIONS
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.explain.moves.titles import move_title
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.system.text_rules import elided
from raftviz.ui.stage.diagram.events.model import DOT, NETWORK, EventMark, LaneNote
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds, shows_message

_FORCED_TIMEOUT, _DROPPED = "forced timeout", "dropped"

_LONGEST_NAME = 36
"""A tight diagram writes an action with a longer name as in a scenario, such as “loss 10%”."""

RULES_CHANGE = "rules change"
"""The name of a bug can be secret, and is too long for a label."""

_NAMED_BY_EFFECT = (
    acts.Request, acts.Drop, acts.CreateServer, acts.Appoint, acts.ExchangeMove, acts.Damage,
)  # fmt: skip
"""A tile, a cross, a label or the arrows of a move already say what these actions are."""

_LINK_CHANGES = acts.SplitAction, acts.Heal, acts.Cut, acts.Restore

_STEPS_ON_WHITEBOARD = acts.Timeout, acts.Deliver, acts.Release, acts.FinishWrite
"""Without a clock, these are the only way in which anything happens."""


def with_action_name(mark: EventMark | None, scope: DiagramScope, number: int) -> EventMark | None:
    """Add the name of an event's action to its mark, or make a mark for this name.

    A drop has its name at the cross of its message.
    """
    record = scope.end.branch[number]
    if not scope.names_actions:
        return mark
    match record.event:
        case Lost(flight=flight, why="dropped") if shows_message(flight, scope.end.secrecy):
            ends = flight.source, flight.target
            if mark is None and (min(ends) < 0 or any(map(scope.filter.excludes, ends))):
                return None
            mark, words = mark or EventMark(number, flight.target, signs=()), _DROPPED
        case ActionPerformed(note="") as event if words := _name(scope, number, event, mark):
            lane = max(record.part, NETWORK)
            mark = mark or EventMark(number, lane, Kind.DETAIL, () if lane == NETWORK else (DOT,))
        case _:
            return mark
    notes = [note for note in mark.notes if note.form != "hint"]
    short = ""
    if len(words) > _LONGEST_NAME and isinstance(record.event, ActionPerformed):
        short = elided(act_to_text(record.event.act), _LONGEST_NAME)
    return attrs.evolve(mark, notes=(*notes, LaneNote("words", words, short=short)))


def _name(scope: DiagramScope, number: int, event: ActionPerformed, mark: EventMark | None) -> str:
    """Return the name of an action, or an empty text if it is secret or its ``mark`` has the name."""
    end, act, record = scope.end, event.act, scope.end.branch[number]
    is_on_board = end.history.network_at(end.branch, number).is_whiteboard
    is_step = is_on_board and isinstance(act, _STEPS_ON_WHITEBOARD)
    begins_on_board = number == 0 and isinstance(act, acts.Whiteboard)
    interrupts = INTERRUPTIONS & kinds_of(record) and not isinstance(act, acts.RestoreBackup)
    has_name = mark and (isinstance(act, _LINK_CHANGES) or interrupts)
    if has_name or isinstance(act, _NAMED_BY_EFFECT) or is_step or begins_on_board:
        return ""
    if isinstance(act, acts.Timeout):
        return _FORCED_TIMEOUT
    if isinstance(act, acts.VariantAction):
        return RULES_CHANGE if Kind.DECISION in shown_kinds(end) else ""
    if end.secrecy.hides_conclusions:
        return ""
    if isinstance(act, acts.Wake) and act.target is not None:
        return str(move_title(act, end.history.state_at(end.branch, number), end.naming))
    message = "message"
    for flight in record.flights[:1] if isinstance(act, acts.MessageAction) else ():
        message += f" {end.naming.name(flight.source)} → {end.naming.name(flight.target)}"
    return str(event_words(event, record.part, message, naming=end.naming))
