"""A gap stands for events that are not drawn. It compares the states at its ends, so its length costs nothing."""

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.units import duration_words
from raftviz.system.plurals import counted
from raftviz.ui.stage.diagram.events.model import NETWORK, EventMark, LaneNote
from raftviz.ui.stage.diagram.events.tiles import shows_log
from raftviz.ui.stage.diagram.events.visibility import shown_kinds
from raftviz.ui.stage.model.messages import shown_term


def gap_mark(end: Moment, events: range, words: str = "") -> EventMark:
    """Return the band across all lanes for these events. It has the ``words``, its changes and its duration."""
    branch = end.branch
    content = ", ".join(filter(None, (words, *_changes(end, events))))
    duration_us = int(min(branch.latest_us(events.stop), end.time_us)) - branch.time_at(
        events.start
    )
    length = duration_words(duration_us)
    if end.history.network_at(branch, events.stop).is_whiteboard:
        length = "" if content else counted(len(events), "event")
    note = LaneNote("words", ": ".join(filter(None, (length, content))), short=content)
    return EventMark(events[-1], NETWORK, Kind.DETAIL, (), (note,), covered=events)


def _changes(end: Moment, events: range) -> list[str]:
    """Say by how many terms a server has advanced at most, and how many entries were committed or else stored."""
    branch, shown, terms, copies = end.branch, shown_kinds(end), 0, 0
    for server, new in end.history.hosts_at(branch, events.stop).items():
        old = end.history.host_at(branch, server, events.start)
        if Kind.TERM in shown and "current_term" not in old.unknown:
            terms = max(terms, shown_term(new) - shown_term(old))
        if shows_log(end, old) and shows_log(end, new):
            copies += shown_log(new).last_index - shown_log(old).last_common_index(shown_log(new))
    commits = branch.committed(events.stop).last_index - branch.committed(events.start).last_index
    entries = (commits, "commit") if commits and Kind.COMMIT in shown else (copies, "copy")
    return [counted(count, noun) for count, noun in ((terms, "term"), entries) if count > 0]
