"""Add waits and gaps to a diagram that has no explaining sentences.

Without them, readers would assume that omitted messages were never sent, or that no time passed.
"""

from bisect import bisect_left
from collections.abc import Iterator
from itertools import pairwise, permutations

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.event_words.change_words import LABELS
from raftviz.core.sim.events import Delivered, Lost, TimedOut
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Link
from raftviz.core.sim.units import duration_words
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions.reasons import LOSE_QUORUM
from raftviz.raft.messages import AppendEntriesRequest, agreement_of, carries_data
from raftviz.raft.server import Follower
from raftviz.system.plurals import counted
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.faults import faults_in, link_words
from raftviz.ui.stage.diagram.events.gaps import gap_mark
from raftviz.ui.stage.diagram.events.marks import ELECTIONS
from raftviz.ui.stage.diagram.events.messages import RESPONSES, ended_flight, serves_load
from raftviz.ui.stage.diagram.events.model import (
    NETWORK,
    Diagram,
    EventMark,
    LaneNote,
    MessageArrow,
)
from raftviz.ui.stage.diagram.events.scope import FailedTerms
from raftviz.ui.stage.diagram.events.visibility import shown_kinds

_SAMPLE = 60
"""How many events are read at each end of a gap. No state changes there, so its events repeat."""


class TimedDraft(DiagramDraft):
    """A draft with whole broadcasts, the lengths of waits, and a gap wherever nothing is drawn for long."""

    _ticks_each_term = True

    def _read(self) -> None:
        super()._read()
        decided = {it.broadcast for it in self.arrows if it.end in self._counted}
        self.arrows = [
            attrs.evolve(it, falls_short=True)
            if it.broadcast not in decided and self._adds_to_count(it)
            else it
            for it in self.arrows
        ]
        self.marks = [_with_wait(self.scope.end, mark) for mark in self.marks]
        self.marks = sorted((*self.marks, *self._silences()), key=lambda mark: mark.number)

    def _adds_to_count(self, arrow: MessageArrow) -> bool:
        agrees = arrow.is_response and agreement_of(arrow.flight.message)
        return bool(agrees) and arrow.fate == "arrived" and self._has_effect(arrow.flight)

    def _exchanges(self, requests: list[Flight]) -> dict[int, list[Flight]]:
        """Also draw the first loss at each cut link, and whole broadcasts."""
        exchanges = super()._exchanges(requests)
        if self.scope.filter.entry:
            return exchanges
        requests = [it for it in requests if not isinstance(it.message, RESPONSES)]
        first_losses = {self._cut_of(it): it for it in reversed(requests)}
        shown = [it for it in requests if it.id in exchanges]
        shown += (request for cut, request in first_losses.items() if cut)
        shown += self._last_unheard(requests)
        broadcasts = {it.cause for it in shown}
        broadcasts |= self._earlier_news(requests, broadcasts)
        exchanges = {it.id: [it] for it in requests if it.cause in broadcasts} | exchanges
        for request, *_ in exchanges.values():
            self._add_tick(request)
        return exchanges

    def _last_unheard(self, requests: list[Flight]) -> list[Flight]:
        """Return the last request of each leader that is cut off. Without it, the leader would seem to stop sending."""
        ends = self._messages.endings
        ended = [
            it for it in requests if it.id in ends and isinstance(it.message, AppendEntriesRequest)
        ]
        heard = {it.cause for it in ended if isinstance(self._branch[ends[it.id]].event, Delivered)}
        last = {it.source: it for it in ended if it.cause not in heard}
        return [*filter(self._cut_of, last.values())]

    def _earlier_news(self, requests: list[Flight], broadcasts: set[int]) -> set[int]:
        """Return the broadcasts that first told of the commits which the drawn heartbeats repeat.

        Without them, a heartbeat that ends in no tick would seem not to tell of the commit.
        """
        heartbeats = {
            it.id: (it.cause, (it.source, it.target, it.message.term, it.message.leader_commit))
            for it in requests
            if isinstance(it.message, AppendEntriesRequest) and not it.message.entries
        }
        drawn = {news for cause, news in heartbeats.values() if cause in broadcasts}
        ends = self._messages.endings
        return {
            cause
            for id_, (cause, news) in heartbeats.items()
            if news in drawn
            and id_ in ends
            and Kind.KNOWN_COMMIT in kinds_of(self._branch[ends[id_]])
        }

    def _add_tick(self, request: Flight) -> None:
        """If a drawn heartbeat tells its receiver of a commit, give the receiver a tick."""
        end = self._messages.endings.get(request.id)
        if end is None or carries_data(request.message):
            return
        if Kind.KNOWN_COMMIT in kinds_of(self._branch[end]):
            self._maker.ticked.add(end)
            if mark := self._maker.mark(end, self._messages.answer(request)):
                self._marks[mark.spot] = mark

    def _cut_of(self, request: Flight) -> tuple[int, int] | None:
        """If a cut link loses a request, return its sender and how often the network changed."""
        end = self._messages.endings.get(request.id)
        if end is None or not isinstance(self._branch[end].event, Lost):
            return None
        changes = bisect_left(self._events[NETWORK], end)
        network = self.scope.end.history.network_at(self._branch, end)
        is_cut = changes and network.is_cut(request.source, request.target)
        return (request.source, changes) if is_cut else None

    def _silences(self) -> Iterator[EventMark]:
        end, branch = self.scope.end, self.scope.end.branch
        least_us = end.history.settings.election_timeout_us[0]
        spots = Diagram(self.scope, self.since, {}, (*self.marks,), (*self.arrows,)).spots
        of_clients = (event.number for bar in self._bars for event in bar.events)
        drawn = sorted({at for at, _ in spots} | {at for at in of_clients if at >= self.since})
        if any(it.events.start < min(drawn, default=end.count) for it in self.scope.skipped):
            drawn.insert(0, self.since - 1)
        for left, right in pairwise((*drawn, end.count)):
            until_us = branch[right].time_us if right < end.count else end.time_us
            is_long = right - left > 1 and until_us - branch[left].time_us >= least_us
            failed = [it for it in self.scope.skipped if left < it.events[-1] < right]
            if failed or (is_long and not end.history.network_at(branch, right).is_whiteboard):
                gap = gap_mark(end, range(left + 1, right))
                if any(left < it.events[-1] and it.events[0] < right for it in self.scope.skipped):
                    text = _failure_words(end, failed, gap.words)
                else:
                    text = _gap_words(end, gap.covered, gap.words)
                yield attrs.evolve(gap, notes=(gap.notes[0]._replace(text=text),))


def _with_wait(end: Moment, mark: EventMark) -> EventMark:
    """If a mark is a timeout, add a note that says how long the server has waited."""
    record, secrecy = end.branch[mark.number], end.secrecy
    host, is_told = record.before, secrecy.shows("heartbeats") and not secrecy.hides_explanations
    if not (is_told and isinstance(record.event, TimedOut) and isinstance(host, Host)):
        return mark
    if end.history.is_recording or end.history.network_at(end.branch, mark.number).is_whiteboard:
        return mark
    if mark.kind in ELECTIONS:
        length = duration_words(record.time_us - max(host.timer_from_us, host.heard_us or 0))
        missing = "heartbeat" if isinstance(host.server.role, Follower) else "majority"
        text = f"{LABELS[Kind.PRE_ELECTION]}: no {missing} for {length}"
        wait = LaneNote("words", text, short=f"waited {length}")
    elif record.has(LOSE_QUORUM) and (faults := faults_in(end, range(mark.number))):
        length = duration_words(record.time_us - end.branch[max(faults)].time_us)
        wait = LaneNote("words", f"{length} after the last failure or recovery")
    else:
        return mark
    return attrs.evolve(mark, notes=(*(it for it in mark.notes if it.form != "hint"), wait))


def _failure_words(end: Moment, failed: list[FailedTerms], length: str) -> str:
    """Return the label of a gap that stands for failed elections."""
    elections, pre_votes = sum(it.elections for it in failed), sum(it.pre_votes for it in failed)
    if not (failed and Kind.ELECTION in shown_kinds(end)):
        return length
    noun = "more failed election" if elections else "more failed pre-vote"
    return f"{counted(elections or pre_votes, noun)} in {length}"


def _gap_words(end: Moment, events: range, length: str) -> str:
    """Return the label of a gap: what was sent and lost in it, unless that is unknown or hidden."""
    sample = {*events[:_SAMPLE], *events[-_SAMPLE:]}
    ended = {at: it for at in sample if (it := ended_flight(end.branch[at]))}
    if any(map(serves_load, ended.values())):
        return f"no log changed for {length}"
    ended = {at: it for at, it in ended.items() if min(it.source, it.target) > 0}
    if not any(isinstance(end.branch[at].event, Delivered) for at in sample):
        is_certain = len(sample) == len(events) or _is_disconnected(end, events.stop)
        is_known = is_certain and not end.history.is_recording
        words = f"{'no message arrived' if is_known else 'no change'} for {length}"
        leaders = {
            it.source
            for it in ended.values()
            if isinstance(it.message, AppendEntriesRequest) and it.cause in events
        }
        if is_known and len(leaders) == 1 and end.secrecy.shows("heartbeats"):
            return f"{end.naming.name(*leaders)} keeps sending, but {words}"
        return words
    # The last round of a leader can arrive after its crash, so only what is sent in the gap counts.
    contents = {
        "heartbeats"
        if isinstance(it.message, AppendEntriesRequest) and not it.message.entries
        else "retries"
        for it in ended.values()
        if it.cause in events and not isinstance(it.message, RESPONSES)
    }
    if not end.secrecy.shows("heartbeats"):
        return f"no change for {length}"
    if not contents:
        is_known = len(sample) == len(events) and not end.history.is_recording
        is_silent = is_known and not any(
            isinstance(it.message, AppendEntriesRequest) and it.cause in events
            for it in end.branch.flights(events.stop).values()
        )
        return f"{'no heartbeat sent' if is_silent else 'no change'} for {length}"
    words = f"{' and '.join(sorted(contents))} for {length}"
    # The lane of a crashed server already shows that nothing reaches it.
    lossy = frozenset(
        (it.source, it.target)
        for at, it in ended.items()
        if isinstance(event := end.branch[at].event, Lost)
        and event.why != "untold"
        and end.history.host_at(end.branch, it.target, at).is_up
    )
    return (
        f"{words}, with messages lost {_loss_words(lossy, end.naming)}"
        if lossy
        else f"only {words}"
    )


def _loss_words(links: frozenset[Link], naming: Naming) -> str:
    """Return where messages were lost. If all links meet at one server, name only this server."""
    common, *others = set.intersection(*map(set, links)) or [0]
    if others or not common:
        return f"on {link_words(links, naming)}"
    directions = {"from" if source == common else "to" for source, _ in links}
    return f"{' and '.join(sorted(directions, reverse=True))} {naming.name(common)}"


def _is_disconnected(end: Moment, count: int) -> bool:
    """Return whether no running server can reach another one after ``count`` events."""
    running = (it.id for it in end.history.hosts_at(end.branch, count).values() if it.is_up)
    network = end.history.network_at(end.branch, count)
    return all(network.loses_all(*link) for link in permutations(running, 2))
