"""The sentences about events while a question is asked: they say what happened, but not why or what follows.

Only a milestone that ``is_fact`` has its own words, so an added kind or reason cannot answer a question.
"""

from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.explain.events.milestone_text import milestone_words
from raftviz.core.session.milestones import Milestone
from raftviz.core.sim.history import Moment, Record
from raftviz.raft.sentences import Text


def is_told(milestone: Milestone, moment: Moment) -> bool:
    """Return whether a list of events can contain a milestone at this moment."""
    return milestone.is_fact or not moment.secrecy.hides_explanations


def fact_sentence(record: Record, milestone: Milestone | None, moment: Moment) -> Text:
    """Return what happened in an event, without its reasons. ``milestone`` is that of this event."""
    line = milestone_words(milestone, moment).sentence if milestone and milestone.is_fact else ""
    return line or event_sentence(record, moment.naming)
