"""Describe an action for the timeline and for lists of events, such as “crash S1”.

The text does not say whether a user, a lesson or a file performed the action, because the history
does not store this.
"""

import attrs

from raftviz.core.explain.bug_text import bug_words
from raftviz.core.scenario.action_grammar import act_phrase
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import Acted
from raftviz.raft.addresses import Address, Naming


def event_words(event: Acted, part: Address, message: str = "", *, naming: Naming) -> str:
    """Return the description of an action. If the action had no effect, the description says why.

    ``part`` is the id of the server or client that the action changed. The description contains the
    name of this server instead of words such as “the leader”. If the action changed a message,
    ``message`` describes this message.
    """
    act = event.act
    # A transfer of the leadership changes the leader, but names the next leader.
    if isinstance(act, acts.ServerAction) and not isinstance(act, acts.TransferLeadership):
        act = attrs.evolve(act, target=part) if part > 0 else act
    elif isinstance(act, acts.Request) and part < 0:
        act = attrs.evolve(act, client=-part)
    said = {"choice": message}
    if isinstance(act, acts.VariantAction) and act.is_named:
        said["variant"] = bug_words((act.variant,))
    words = act_phrase(act, naming, **said)
    return f"{words} (no effect: {event.note})" if event.note else words


def act_sentence(event: Acted, part: Address, message: str = "", *, naming: Naming) -> str:
    """Return an action as a sentence for a list of events."""
    return f"Action: {event_words(event, part, message, naming=naming)}."
