"""Ids of events, for tests that do not depend on the texts of explanations."""

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Record
from raftviz.raft.addresses import name

START = "start"
"""The id of a cause that is not an event: the initial state, or a random number."""


def event_id(record: Record) -> str:
    """Return an action as in scenarios, or the server and its reasons: ``S2 higher_term vote_granted``."""
    if isinstance(record.event, ActionPerformed):
        return act_to_text(record.event.act)
    return " ".join([name(record.part), *(because.reason.id for because in record.because)])
