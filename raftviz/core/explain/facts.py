"""The sentences about events while a question is asked: they say what happened, but not why or what follows.

Only a milestone that ``is_fact`` has its own words, so an added kind or reason cannot answer a question.
"""

from raftviz.core.explain.event_text import event_sentence
from raftviz.core.explain.milestone_text import MilestoneText
from raftviz.core.session.milestones import Milestone
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host, Status
from raftviz.raft.addresses import Naming
from raftviz.raft.sentences import Text, say

_STATUS_WORDS = {"crashed": "crashed", "stopped": "was shut down", "paused": "was paused"}


def is_told(milestone: Milestone, moment: Moment) -> bool:
    """Return whether a list of events can contain a milestone at this moment."""
    return milestone.is_fact or not moment.secrecy.shows_only_facts


def fact_sentence(record: Record, milestone: Milestone | None, moment: Moment) -> Text:
    """Return what happened in an event, without its reasons. ``milestone`` is that of this event."""
    line = MilestoneText(milestone, moment).line if milestone and milestone.is_fact else ""
    return line or status_change(record, moment.naming) or event_sentence(record, moment.naming)


def status_change(record: Record, naming: Naming) -> Text:
    """If a server has stopped or started in an event, say so. Otherwise, return an empty text."""
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)) or before.status is after.status:
        return ""
    if "status" in after.unknown:
        return say(
            "The state of {server} is unknown from here on.", server=naming.mention(after.id)
        )
    started = "restarted" if before.status is Status.CRASHED else "was resumed"
    return say(
        "{server} {change}.",
        server=naming.mention(after.id),
        change=_STATUS_WORDS.get(after.status_word, started),
    )
