"""A gap stands for events that are not drawn."""

from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import duration_words
from raftviz.system.plurals import counted
from raftviz.ui.stage.diagram.events.model import NETWORK, EventMark, LaneNote


def gap_mark(end: Moment, events: range) -> EventMark:
    """Return the band across all lanes for these events. Its note is their duration, or else their number."""
    branch = end.branch
    if end.history.network_at(branch, events.stop).is_whiteboard:
        length = counted(len(events), "event")
    else:
        until_us = int(min(branch.latest_us(events.stop), end.time_us))
        length = duration_words(until_us - branch.time_at(events.start))
    notes = (LaneNote("words", length),)
    return EventMark(events[-1], NETWORK, signs=(), notes=notes, covered=events)
