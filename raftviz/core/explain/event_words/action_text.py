"""Describe an action for the timeline and for lists of events, such as “crash S1”.

The text does not say whether a user, a lesson or a file performed the action, because the history
does not store this.
"""

import attrs

from raftviz.core.explain.event_words.bug_text import bug_words
from raftviz.core.scenario.action_grammar import act_phrase
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.units import ms_words
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.sentences import Mention, Phrase, Text, as_phrase, needing, say
from raftviz.system.plurals import counted

ACTION_LABEL = as_phrase("Action: ")


def event_words(
    event: ActionPerformed, part: Address, message: Text = "", *, naming: Naming
) -> Phrase:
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
    said = {"choice": str(message)}
    if isinstance(act, acts.VariantAction) and act.is_named:
        said["variant"] = bug_words((act.variant,))
    words = naming_targets(act_phrase(act, naming, **said), act)
    note = event.note_words(naming)
    return Phrase((words, f" (no effect: {note})")) if note else words


def naming_targets(words: str, act: acts.Action) -> Phrase:
    """Return words about an action, which name its servers."""
    targets = tuple(target for target in act.targets if isinstance(target, int))
    named = Phrase((words,), act.word, mention=Mention("address", targets))
    return needing("other_servers", named) if named.servers - {1} else named


def act_sentence(event: ActionPerformed, part: Address, *, naming: Naming) -> Phrase:
    """Return an action as a sentence for a list of events."""
    if isinstance(act := event.act, acts.SetRequests) and act.every_us and not event.note:
        # The commands get no captions during playback, so this sentence stays, and must not read as an order.
        return say("A client now writes every {interval}.", interval=ms_words(act.every_us))
    if isinstance(act, acts.SetLoad) and act.rate and not event.note:
        rate = counted(act.rate, "write")
        deadline = (
            f", each with a deadline of {ms_words(act.deadline_us)}" if act.deadline_us else ""
        )
        return say("Clients now send {rate} per second{deadline}.", rate=rate, deadline=deadline)
    return say("{label}{words}.", label=ACTION_LABEL, words=event_words(event, part, naming=naming))
