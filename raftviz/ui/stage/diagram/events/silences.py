"""Give a diagram a gap wherever it draws nothing for a long time, and say what has happened there."""

from collections.abc import Iterator
from itertools import pairwise, permutations

import attrs

from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment, Record
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.gaps import gap_mark
from raftviz.ui.stage.diagram.events.model import EventMark

_SAMPLE = 60
"""No state changes in a silence, so it repeats itself. Only this number of events at each end is read."""


class TimedDraft(DiagramDraft):
    """A draft with a gap wherever nothing is drawn for as long as an election timeout."""

    def _read(self) -> None:
        super()._read()
        self.marks = sorted((*self.marks, *self._silences()), key=lambda mark: mark.number)

    def _silences(self) -> Iterator[EventMark]:
        end, branch = self.scope.end, self.scope.end.branch
        least_us = end.history.settings.election_timeout_us[0]
        drawn = sorted({number for number, _ in self.diagram().spots})
        for left, right in pairwise((*drawn, end.count)):
            until_us = branch[right].time_us if right < end.count else end.time_us
            is_long = right - left > 1 and until_us - branch[left].time_us >= least_us
            if is_long and not end.history.network_at(branch, right).is_whiteboard:
                gap = gap_mark(end, range(left + 1, right))
                text = f"{_content(end, gap.covered)} for {gap.words}"
                yield attrs.evolve(gap, notes=(gap.notes[0]._replace(text=text),))


def _content(end: Moment, events: range) -> str:
    """Say which messages have arrived in a silence, unless that is unknown or hidden."""
    sample = {*events[:_SAMPLE], *events[-_SAMPLE:]}
    arrivals = [end.branch[at] for at in sample if isinstance(end.branch[at].event, Delivered)]
    if not arrivals:
        is_certain = len(sample) == len(events) or _is_disconnected(end, events.stop)
        return "no message arrived" if is_certain and not end.history.is_recording else "no change"
    # A response to a client is drawn as a ticket, at the event that has sent it.
    contents = {"heartbeats" if _is_heartbeat(it) else "retries" for it in arrivals if it.part >= 0}
    is_told = contents and end.secrecy.shows("heartbeats")
    return f"only {' and '.join(sorted(contents))}" if is_told else "no change"


def _is_heartbeat(record: Record) -> bool:
    """Return whether a request without entries arrives, or a response to AppendEntries."""
    assert isinstance(record.event, Delivered)
    message = record.event.flight.message
    if isinstance(message, AppendEntriesRequest):
        return not message.entries
    return isinstance(message, AppendEntriesResponse)


def _is_disconnected(end: Moment, count: int) -> bool:
    """Return whether no running server can reach another one after ``count`` events."""
    running = (it.id for it in end.history.hosts_at(end.branch, count).values() if it.is_up)
    network = end.history.network_at(end.branch, count)
    return all(network.loses_all(*link) for link in permutations(running, 2))
