"""Ids of events, for tests that do not depend on the texts of explanations."""

from collections.abc import Iterable

from raftviz.core.explain.pages.page import PageLink
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.events import Acted
from raftviz.core.sim.history import Branch, Record
from raftviz.raft.addresses import name

START = "start"
"""The id of a cause that is not an event: the initial state, or a random number."""


def event_id(record: Record) -> str:
    """Return an action as in scenarios, or the server and its reasons: ``S2 higher_term vote_granted``."""
    if isinstance(record.event, Acted):
        return act_to_text(record.event.act)
    return " ".join([name(record.part), *(because.reason.id for because in record.because)])


def linked_events(branch: Branch, links: Iterable[PageLink]) -> list[str]:
    """Return the ids of the events that causes or effects on a page lead to."""
    return [
        event_id(branch[link.target.number]) if isinstance(link.target, PickedEvent) else START
        for link in links
    ]
