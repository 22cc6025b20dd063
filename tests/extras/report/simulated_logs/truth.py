"""What really happened in a simulated run.

People mean different things by “the cluster has a leader”, so two kinds of outages are noted. In a *certain*
outage, no running server leads in a term that a majority still accepts. In a *possible* outage, no leader
has a working disk and a majority that follows it. Each certain outage lies within a possible one.
"""

import math
from collections import defaultdict

import attrs

from raftviz.core.sim.events import Delivered
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Candidate, Leader, PreCandidate


@attrs.define
class Span:
    """A time in µs since the start of the run."""

    start: float
    end: float = math.inf

    @property
    def length(self):
        return self.end - self.start

    def overlaps(self, other):
        return self.start <= other.end and other.start <= self.end

    def widened(self, by):
        return Span(self.start - by, self.end + by)


@attrs.define
class TrueTerm:
    """The election of one term."""

    first_us: int
    """When a server first asked for votes or pre-votes."""
    candidates: set = attrs.Factory(set)
    pre_candidates: set = attrs.Factory(set)
    kinds: set = attrs.Factory(set)
    """The words that describe why one of the candidates started."""
    votes: dict = attrs.Factory(lambda: defaultdict(set))
    leaders: dict = attrs.Factory(dict)
    """The time in which each winner had the role of the leader."""


def _switch(spans, now, *, is_on):
    was_on = bool(spans) and spans[-1].end == math.inf
    if is_on and not was_on:
        spans.append(Span(now))
    elif was_on and not is_on:
        spans[-1].end = now


class Truth:
    """Notes the elections, outages and events of a run."""

    def __init__(self, view):
        self._view = view
        self.identities = view.identities
        self.terms = {}
        self.certain_outages = [Span(-math.inf)]
        self.possible_outages = [Span(-math.inf)]
        self.events = defaultdict(list)
        """For each kind of event and server, the times at which a report may place it."""
        self.without_leader = defaultdict(list)
        """For each server, the times in which it knew no leader."""
        self.slow_disks = set()
        self.is_violated = False
        """Whether a wiped server voted twice in one term. Nothing else can violate Raft in these runs."""
        self._unreachable = defaultdict(list)
        self._has_known_leader = set()
        self._last_leader = 0

    def add_event(self, kind, server, start, end=None):
        span = Span(start, start if end is None else end)
        self.events[kind, server].append(span)
        return span

    def times_of(self, kind, server):
        more = self._unreachable[server] if kind == "unreachable" else []
        return self.events[kind, server] + more

    def note_change(self, record):
        """Note an event that changed the term, the vote, the role or the leader of a server."""
        before, after, now = record.before.server, record.after.server, record.time_us
        me, term, role = after.id, after.current_term, after.role
        if isinstance(before.role, Leader) and not isinstance(role, Leader):
            self.terms[before.current_term].leaders[me].end = now
        if not record.after.is_up:
            self._has_known_leader.discard(me)
            return
        if isinstance(role, PreCandidate):
            self.terms.setdefault(term + 1, TrueTerm(now)).pre_candidates.add(me)
            self.terms[term + 1].kinds |= self._kinds(record)
        if isinstance(role, Candidate | Leader) and term > before.current_term:
            self.terms.setdefault(term, TrueTerm(now)).candidates.add(me)
            self.terms[term].kinds |= self._kinds(record)
        if after.voted_for:
            votes = self.terms[term].votes
            votes[after.voted_for].add(me)
            if self.events["lost_data", me] and sum(me in voters for voters in votes.values()) > 1:
                self.is_violated = True
        if isinstance(role, Leader) and not isinstance(before.role, Leader):
            self.terms[term].leaders[me] = Span(now)
            self._last_leader = me
        if after.leader_id:
            self._has_known_leader.add(me)

    def _kinds(self, record):
        event = record.event
        if isinstance(event, Delivered) and hasattr(event.flight.message, "leader_id"):
            return {"transfer"}
        kinds = {"timeout"}
        if record.part not in self._has_known_leader:
            kinds.add("start")
        if self.events["removed", self._last_leader]:
            kinds.add("removal")
        return kinds

    def note_state(self):
        """Note whether the cluster has a leader now, and which servers cannot be reached."""
        view = self._view
        running = view.running()
        leaders = [server for server in running if isinstance(view.server(server).role, Leader)]
        _switch(self.certain_outages, view.now, is_on=not any(map(self._is_accepted, leaders)))
        _switch(self.possible_outages, view.now, is_on=not any(map(self._works, leaders)))
        for server in view.identities:
            _switch(self.without_leader[server], view.now, is_on=not view.server(server).leader_id)
            is_cut = any(view.obstacle(other, server) for other in running if other != server)
            _switch(self._unreachable[server], view.now, is_on=is_cut)

    def _is_accepted(self, leader):
        view, term = self._view, self._view.server(leader).current_term
        accepting = {
            identity for identity in view.identities if view.server(identity).current_term <= term
        }
        return is_quorum(frozenset(accepting), view.configuration(leader))

    def _works(self, leader):
        view, term = self._view, self._view.server(leader).current_term
        following = {
            server
            for server in view.running()
            if (view.server(server).leader_id, view.server(server).current_term) == (leader, term)
            and not view.obstacle(leader, server)
            and server not in self.slow_disks
        }
        is_followed = is_quorum(frozenset(following), view.configuration(leader))
        return is_followed and leader not in self.slow_disks
