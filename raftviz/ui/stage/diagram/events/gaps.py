"""A gap stands for events that are not drawn. A long one only compares the states at its two ends."""

from collections import Counter
from collections.abc import Sequence

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.units import duration_words
from raftviz.system.plurals import counted
from raftviz.ui.stage.diagram.events.faults import fault_words
from raftviz.ui.stage.diagram.events.marks import ELECTIONS, REFUSALS
from raftviz.ui.stage.diagram.events.model import NETWORK, EventMark, LaneNote
from raftviz.ui.stage.diagram.events.tiles import shows_log
from raftviz.ui.stage.diagram.events.visibility import shown_kinds
from raftviz.ui.stage.model.messages import shown_term

_NOUNS = {
    **dict.fromkeys(ELECTIONS, "timeout"),
    **dict.fromkeys(REFUSALS, "refusal"),
    Kind.WIN: "win",
    Kind.STEP_DOWN: "step down",
    Kind.VOTE: "vote",
    Kind.PRE_VOTE: "pre-vote",
    Kind.APPEND: "entry",
    Kind.COPY: "copy",
    Kind.DELETION: "deletion",
    Kind.COMMIT: "commit",
}

_RESULTS = "win", "commit", "deletion"


def gap_mark(end: Moment, events: range, marks: Sequence[EventMark] = ()) -> EventMark:
    """Return the band across all lanes for these events. If they were read, it counts their ``marks``."""
    branch, faults = end.branch, fault_words(end, events)
    counts = _kinds(marks, 1 if faults else 2) if marks else _changes(end, events)
    texts = [
        faults,
        *(counted(count, noun) for noun, count in counts if count > 0),
    ]
    if end.history.network_at(branch, events.stop).is_whiteboard:
        length = counted(len(events), "event")
    else:
        until_us = int(min(branch.latest_us(events.stop), end.time_us))
        length = duration_words(until_us - branch.time_at(events.start))
    notes = tuple(LaneNote("words", text) for text in (length, *texts) if text)
    return EventMark(events[-1], NETWORK, Kind.DETAIL, (), notes, covered=events)


def _kinds(marks: Sequence[EventMark], most: int) -> list[tuple[str, int]]:
    """Count the ``most`` important kinds of marks, and the rest."""
    others = [mark for mark in marks if mark.is_quiet]
    counts = Counter(_NOUNS[mark.kind] for mark in others if mark.kind in _NOUNS).most_common()
    named = sorted(counts, key=lambda pair: pair[0] not in _RESULTS)[:most]
    return [*named, ("other" if named else "change", len(others) - sum(dict(named).values()))]


def _changes(end: Moment, events: range) -> list[tuple[str, int]]:
    """Count the new terms or else the win, and the entries that were committed or else stored."""
    branch, shown = end.branch, shown_kinds(end)
    old, new = (end.history.hosts_at(branch, count) for count in (events.start, events.stop))
    term = max(map(shown_term, old.values()))
    terms = (max(map(shown_term, new.values())) - term) * (Kind.TERM in shown)
    wins = branch.has_had_leader(term, events.stop) - branch.has_had_leader(term, events.start)
    elections = ("new term", terms) if terms else ("win", wins * (Kind.WIN in shown))
    commits = branch.committed(events.stop).last_index - branch.committed(events.start).last_index
    copies = sum(
        shown_log(new[server]).last_index
        - shown_log(host).last_common_index(shown_log(new[server]))
        for server, host in old.items()
        if shows_log(end, host) and shows_log(end, new[server])
    )
    entries = ("commit", commits) if commits and Kind.COMMIT in shown else ("copy", copies)
    return [elections, entries]
