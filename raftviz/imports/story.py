"""Tell what happened in a cluster: its elections, and the times without a leader.

Only what the logs say counts. What raftviz concludes from several lines is marked as concluded.
"""

import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence

import attrs

from raftviz.imports.cluster_log import STEP, ClusterLog
from raftviz.imports.observations import Sight
from raftviz.sim.units import US_PER_MS, US_PER_S, ms_words

LEADER_CRASHED = "The leader {} crashed or was killed{}."

STEPPED_DOWN = "The leader {} became a follower."

_PAUSE_US = US_PER_S
"""If a leader writes nothing for this time and then loses its role, it was probably paused."""

_DATE_US = 10**15
"""Times after this number of µs are dates. Smaller numbers count from the start of the program."""

_FACTS = frozenset({
    "role", "voter", "voted_for", "from", "message", "elected",
    "term", "leader", "refuser", "refused", "alive", "gone", "event", "election_timeout",
})  # fmt: skip
"""The facts that tell the story. Large logs contain many lines without them."""

_REGULAR = 5
"""If a log contains this number of messages from the leader, it probably contains all of them."""


@attrs.define
class Election:
    """All that the logs say about the election of one term."""

    term: int
    time_us: int
    """When the first candidate started the election. If the logs do not say this: the first vote."""
    candidates: dict[int, int] = attrs.Factory(dict)
    """The candidates, and when they started their election."""
    leaders: dict[int, int] = attrs.Factory(dict)
    """The servers that became leaders in this term, and when. More than one leader violates Raft."""
    votes: dict[int, set[int]] = attrs.Factory(lambda: defaultdict(set))
    """For each candidate, the servers that voted for it."""
    refusals: dict[int, set[int]] = attrs.Factory(lambda: defaultdict(set))
    """For each candidate, the servers that refused to vote for it."""
    silences_us: dict[int, int] = attrs.Factory(dict)
    """For each candidate, the time without a message from the previous leader, as far as its log tells."""
    is_concluded: bool = False
    """Whether only the logs of other servers mention the leader."""
    cause: str = ""
    without_leader_us: int | None = None
    """The time from the last sign of life of the previous leader to the next leader."""
    is_open: bool = False
    """Whether the logs end before there is a next leader. Then the time without a leader was longer."""
    least_us: int | None = None
    """How long the cluster had no leader at least, if the previous leader may have worked longer than the last
    sign of life shows. This is the time since the first server noticed that the leader was missing.
    """

    @property
    def leader(self) -> int:
        """The server that won the election, or 0."""
        return min(self.leaders, key=self.leaders.__getitem__, default=0)

    @property
    def candidate(self) -> int:
        """The first candidate, or 0."""
        return min(self.candidates, key=self.candidates.__getitem__, default=0)

    @property
    def silence_us(self) -> int:
        """How long the first candidate had heard nothing from the last leader, or 0 if this is unknown."""
        return self.silences_us.get(self.candidate, 0)

    @property
    def voters(self) -> Sequence[int]:
        """The servers that voted for the winner. Without a winner: for the most successful candidate."""
        best = self.leader or max(self.votes, key=lambda one: len(self.votes[one]), default=0)
        return sorted(self.votes.get(best, ()))


@attrs.define
class Outage:
    """A time in which a server did not run."""

    server: int
    from_us: int
    until_us: int | None = None
    """When the server started again, or None if it did not."""
    reason: str = "crash"
    """“stop” if the server logged that it was going to stop, and “crash” if others noticed its end.

    “vanish” means that its log only ends. So it crashed at ``from_us`` or later. “pause” means that it wrote
    nothing and lost its role, but did not start again.
    """


def span_text(duration_us: int) -> str:
    """Return a duration for a sentence: “250 ms”, “1.3 s” or “2 min 5 s”."""
    if duration_us < US_PER_S:
        return ms_words(round(duration_us, -3))
    seconds = round(duration_us / US_PER_S, 1)
    if seconds < 60:
        return f"{seconds:g} s"
    minutes, rest = divmod(round(seconds), 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours} h {minutes} min" if hours else f"{minutes} min {rest} s"


def _duration_us(text: str) -> int:
    """Return a duration in a log, such as “1.5s”, “1000ms” or “300”, which are ms."""
    parts = re.findall(r"([\d.]+)(ms|m|s)?", text)
    return round(sum(float(number) * _UNITS_US[unit] for number, unit in parts))


_UNITS_US = {"": US_PER_MS, "ms": US_PER_MS, "s": US_PER_S, "m": 60 * US_PER_S}


def spoken_name(name: str) -> str:
    """Return the name of a server in a sentence."""
    return f"Server {name}" if name.isdecimal() else name


class Story:
    """What happened in a cluster, according to its logs."""

    def __init__(self, log: ClusterLog) -> None:
        self.log = log
        self.outages: list[Outage] = []
        self._elections: dict[int, Election] = {}
        self._signs: dict[int, list[int]] = defaultdict(list)
        """For each server, when other servers noticed that it was running."""
        self._ends: dict[int, list[tuple[int, str]]] = defaultdict(list)
        """For each server, when it stopped, or lost the role of the leader, and why."""
        self._leader = 0
        self._heard: dict[int, list[int]] = defaultdict(list)
        """For each server, when it received messages from the last leader."""
        self._timeouts_us: dict[int, int] = {}
        """The election timeouts of the servers, if the logs contain them."""
        self._terms: dict[int, int] = defaultdict(int)
        self._away: dict[int, Outage] = {}
        """The servers that do not run at the moment."""
        self._pre_votes: set[tuple[int, int]] = set()
        """The candidates that won the pre-vote, each with the term of the election that followed."""
        self._running: set[int] = set()
        """The servers that have logged something about Raft since their last start."""
        self.start_us = self.end_us = 0
        """The times of the first and of the last line about Raft."""
        self.elections: Sequence[Election] = []

    def reading(self) -> Iterator[None]:
        """Use all lines, in small steps."""
        yield from self.log.correct_clocks()
        self.start_us, self.end_us = self.log.span_us()
        for number, sight in enumerate(self.log.sights(_FACTS)):
            self._note(sight)
            if number % STEP == 0:
                yield
        self._remove_pre_votes()
        self.elections = sorted(self._elections.values(), key=lambda one: one.term)
        for ends in self._ends.values():
            ends.sort()
        self._explain()

    @property
    def has_dates(self) -> bool:
        """Whether the times are dates. Otherwise, they count from the start of the programs."""
        return self.start_us > _DATE_US

    @property
    def zero_us(self) -> int:
        """The time in the logs that the window shows as 0 ms. Short times are the same in both."""
        return 0 if 0 <= self.start_us < self.end_us - self.start_us else self.start_us

    def name(self, server: int) -> str:
        """Return the name of a server in a sentence: “n1”, but “Server 1” instead of “1”."""
        return spoken_name(self.log.servers[server - 1])

    # Collect what the lines say

    def _note(self, sight: Sight) -> None:
        facts, server, now = sight.facts, sight.server, sight.time_us
        has_term = isinstance(facts.get("term"), int)
        if has_term:
            self._terms[server] = facts["term"]
        self._note_role(sight, self._terms[server])
        if has_term:
            self._note_votes(sight, self._terms[server])
        if timeout := facts.get("election_timeout"):
            self._timeouts_us[server] = _duration_us(timeout)
        self._note_others(sight)
        match facts.get("event"):
            case "start":
                self._note_start(server, now)
            case "stop":
                self._note_end(server, now, "stop")
            case "pre-vote":
                self._pre_votes.add((server, self._terms[server]))
            case "no-majority":
                self._ends[server].append((now, "no-majority"))
        if facts.keys() - {"event", "alive", "gone", "cluster", "election_timeout"}:
            self._running.add(server)

    def _note_others(self, sight: Sight) -> None:
        facts, now = sight.facts, sight.time_us
        for key in ("alive", "from", "voter", "gone"):
            if other := facts.get(key):
                self._signs[other].append(now)
        if facts.get("from") == self._leader:
            self._heard[sight.server].append(now)
        if gone := facts.get("gone"):
            self._note_end(gone, now, "crash")

    def _note_role(self, sight: Sight, term: int) -> None:
        server, now = sight.server, sight.time_us
        match sight.facts.get("role"):
            case "candidate":
                election = self._election(term, now)
                election.candidates.setdefault(server, now)
                election.silences_us.setdefault(server, self._silence(server, now))
                election.votes[server].add(server)
            case "leader":
                election = self._election(term, now)
                if election.is_concluded:
                    election.leaders.clear()
                    election.is_concluded = False
                self._note_leader(server)
                election.leaders.setdefault(server, now)
                election.votes[server].add(server)
            case "follower":
                self._ends[server].append((now, "follower"))

    def _note_leader(self, leader: int) -> None:
        self._leader = leader
        self._heard.clear()

    def _silence(self, candidate: int, now: int) -> int:
        """Return how long a candidate has heard nothing from the last leader. If this is unknown, return 0."""
        heard = self._heard[candidate]
        # Some logs contain only special messages from the leader.
        return now - heard[-1] if len(heard) >= _REGULAR else self._timeouts_us.get(candidate, 0)

    def _note_votes(self, sight: Sight, term: int) -> None:
        facts, server, now = sight.facts, sight.server, sight.time_us
        if voter := facts.get("voter"):
            self._election(term, now).votes[server].add(voter)
        if candidate := facts.get("voted_for"):
            self._election(term, now).votes[candidate].add(server)
        if refuser := facts.get("refuser"):
            self._election(term, now).refusals[server].add(refuser)
        if refused := facts.get("refused"):
            self._election(term, now).refusals[refused].add(server)
        leader = facts.get("leader")
        if leader and not (election := self._election(term, now)).leaders:
            election.leaders[leader] = now
            self._note_leader(leader)
            election.is_concluded = leader != server

    def _election(self, term: int, now: int) -> Election:
        if not term:  # the logs do not say which election this was
            return Election(term, now)
        if term not in self._elections:
            self._elections[term] = Election(term, now)
        return self._elections[term]

    def _remove_pre_votes(self) -> None:
        """Remove the candidates that lost the pre-vote, because they did not start an election.

        Some programs log the start of a pre-vote in the same way as the start of an election.
        """
        first = min((term for _, term in self._pre_votes), default=None)
        for term, election in list(self._elections.items()):
            if first is None or term < first:  # an older version wrote this, without pre-votes
                continue
            for server in election.candidates.keys() - election.leaders.keys():
                if (server, term) not in self._pre_votes and len(election.votes[server]) == 1:
                    del election.candidates[server], election.votes[server]
            if election.candidates:
                election.time_us = min(election.candidates.values())
            elif not election.leaders:
                del self._elections[term]

    def _note_start(self, server: int, now: int) -> None:
        if server in self._running:
            self._running.remove(server)
            last_us = self.log.last_line_until(server, now - 1) or 0
            self._note_end(server, max(last_us, self._last(server, now)), "vanish")
        if outage := self._away.pop(server, None):
            outage.until_us = now

    def _last(self, server: int, now: int) -> int:
        """Return when another server last noticed before a time that a server was running, or 0."""
        signs = self._signs[server]
        at = bisect_left(signs, now)
        return signs[at - 1] if at else 0

    def _note_end(self, server: int, now: int, reason: str) -> None:
        if server not in self._away:
            self._ends[server].append((now, reason))
            self._away[server] = Outage(server, now, None, reason)
            self.outages.append(self._away[server])

    # Find out how long the cluster had no leader, and why

    def _explain(self) -> None:
        previous: Election | None = None
        waiting: list[Election] = []
        for election in self.elections:
            earlier = self._elections.get(election.term - 1)
            if earlier is not None and not earlier.leader:
                election.cause = f"The election of term {earlier.term} had no winner."
            elif previous is None:
                election.cause = "There was no leader yet."
            else:
                election.cause = self._cause(election, previous)
            waiting.append(election)
            if election.leader:
                self._measure(previous, waiting, election.leaders[election.leader])
                previous, waiting = election, []
        if waiting:
            self._measure(previous, waiting, self.end_us)
            for one in waiting:
                one.is_open = True

    def _measure(self, previous: Election | None, elections: list[Election], until_us: int) -> None:
        """Note how long the cluster had no leader before ``until_us``."""
        if previous is None:
            return
        _, why = self._end(previous, until_us)
        precision_us = self.log.precision_us
        for one in elections:
            longest = until_us - self._last_sign(previous, until_us)
            one.without_leader_us = longest + precision_us
            if why in ("", "vanish"):
                first = elections[0]
                # The next heartbeat was possibly due, and the timers of some programs only count ticks.
                silence_us = first.silence_us * 8 // 10
                one.least_us = max(0, until_us - first.time_us + silence_us - precision_us)
            elif precision_us:
                one.least_us = max(0, longest - precision_us)

    def _end(self, election: Election, until_us: int) -> tuple[int, str]:
        """Return when and why the leader of a term lost its role. If this is unknown, return ``until_us``."""
        until_us += self.log.precision_us
        ends = self._ends[election.leader]
        at = bisect_right(ends, (election.leaders[election.leader], "~"))
        return min(ends[at], (until_us, "")) if at < len(ends) else (until_us, "")

    def _last_sign(self, election: Election, until_us: int) -> int:
        """Return when the leader of a term last showed that it was running, in any log."""
        leader, since_us = election.leader, election.leaders[election.leader]
        end_us, _ = self._end(election, until_us)
        own = self.log.last_line_until(leader, end_us) or 0
        return max(since_us, min(max(own, self._last(leader, end_us + 1)), until_us))

    def _cause(self, election: Election, previous: Election) -> str:
        """Return why the leader of an earlier term had to be replaced, as far as the logs tell."""
        now, leader = election.time_us, self.name(previous.leader)
        _, why = self._end(previous, now)
        if why == "stop":
            return f"The leader {leader} was shut down."
        if why in ("crash", "vanish"):
            unsure = ", but its log does not say exactly when" if why == "vanish" else ""
            return LEADER_CRASHED.format(leader, unsure)
        if why == "no-majority":
            return f"The leader {leader} gave up its role, because it could not reach a majority."
        if election.candidate == previous.leader:
            return STEPPED_DOWN.format(leader)
        heard = f"{self.name(election.candidate)} heard nothing from the leader {leader}"
        if election.silence_us:
            heard += f" for at least {span_text(election.silence_us)}"
        own_us = self.log.last_line_until(previous.leader, now) or now
        next_us = self.log.next_line_after(previous.leader, now) or now
        if next_us - own_us >= _PAUSE_US:
            self.outages.append(Outage(previous.leader, own_us, next_us, "pause"))
            return (
                f"{heard}. The log of {leader} contains no line for {span_text(next_us - own_us)}, so "
                f"{leader} was probably paused or overloaded."
            )
        return f"{heard}." if election.silence_us else f"{heard} in time."
