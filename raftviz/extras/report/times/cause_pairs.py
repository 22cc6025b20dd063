"""Find pairs of lines of two servers in which the first one certainly precedes the second one."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, pairwise, product
from math import isqrt

from raftviz.extras.report.observations import Sight

CAUSE_FACTS = frozenset(
    {"role", "voter", "voted_for", "refuser", "refused", "from", "message", "leader", "elected"}
)
"""The facts that say something about causes."""

_MOST_PAIRS = 300
"""The maximum number of uncertain pairs that are compared for two servers. Logs can contain many thousands."""

_NOTICE_US = 500_000
"""The time in µs in which servers usually notice a new leader."""

_LATE_US = 10_000
"""The time in µs after its event in which a line is usually written."""

_AGREEING = 2
"""How many more uncertain pairs must fit a difference of two clocks than fit equal clocks."""

_Limit = tuple[int, int, int]
"""Two servers, and how many µs the clock of the second one can be ahead at most."""

_Range = tuple[int, int]
"""How many µs one clock is ahead of another one at least and at most."""

_Vote = tuple[int, int, int]
"""A candidate, a voter and a term."""


class Causes:
    """What the logs say about elections. All times are those of the first such line."""

    def __init__(self) -> None:
        self._asked: dict[tuple[int, int], int] = {}
        """For each candidate and term, when it became a candidate."""
        self._won: dict[tuple[int, int], int] = {}
        self._heard: dict[_Vote, int] = {}
        """When a server had received a message of the candidate in this term."""
        self._voted: dict[_Vote, int] = {}
        self._counted: dict[_Vote, int] = {}
        self._followed: dict[_Vote, int] = {}
        """When a server knew that the candidate leads the term."""
        self._requests: dict[int, list[tuple[int, int]]] = defaultdict(list)
        """For each server, the times and the terms of requests from unknown candidates."""
        self._wins: dict[int, list[int]] = defaultdict(list)
        self._noticed: dict[int, list[tuple[int, int]]] = defaultdict(list)
        """For each leader, the servers that noticed an election without naming its term, with the times."""
        self._terms: dict[int, int] = {}
        self._has_forgotten = False
        """Whether the term of a server has decreased, so that it can vote in an earlier term again."""

    def note(self, sight: Sight) -> None:
        """Note what a line says. Pass the lines of each server in their order."""
        facts, server, now = sight.facts, sight.server, sight.time_us
        role = facts.get("role")
        wins = self._wins[server]
        if (
            role == "leader"
            and len(wins) < _MOST_PAIRS
            and (not wins or now - wins[-1] > _NOTICE_US)
        ):
            wins.append(now)
        if elected := facts.get("elected"):
            self._noticed[elected].append((server, now))
        if term := facts.get("term", 0):
            self._note_term(sight, term)
        if facts.get("message") == "requestvote" and facts.keys().isdisjoint(("to", "from")):
            self._requests[server].append((now, term))

    def _note_term(self, sight: Sight, term: int) -> None:
        facts, server, now = sight.facts, sight.server, sight.time_us
        role = facts.get("role")
        if role:
            self._has_forgotten |= term < self._terms.get(server, 0)
            self._terms[server] = term
        # A line that repeats the whole state can be written long after the change.
        is_change = facts.keys().isdisjoint(("voted_for", "leader"))
        if role == "candidate" and is_change:
            self._asked.setdefault((server, term), now)
        if role == "leader" and is_change:
            self._won.setdefault((server, term), now)
        if voter := facts.get("voter"):
            self._counted.setdefault((server, voter, facts.get("message_term", term)), now)
        if candidate := facts.get("voted_for"):
            self._heard.setdefault((candidate, server, term), now)
            if not role:
                self._voted.setdefault((candidate, server, term), now)
        if facts.get("message") == "requestvote" and (candidate := facts.get("from")):
            self._heard.setdefault((candidate, server, facts.get("message_term", term)), now)
        if leader := facts.get("leader"):
            self._followed.setdefault((leader, server, term), now)

    def limits(self, *, uses_terms: bool = True) -> Iterator[_Limit]:
        """Yield the limits of the differences of the clocks. ``uses_terms`` adds those from the order of terms."""
        for causes, effects in ((self._asked, self._heard), (self._won, self._followed)):
            for (candidate, other, term), time_us in effects.items():
                if (candidate, term) in causes:
                    yield candidate, other, time_us - causes[candidate, term]
        for (candidate, voter, term), time_us in self._counted.items():
            if (candidate, voter, term) in self._voted:
                yield voter, candidate, time_us - self._voted[candidate, voter, term]
        if uses_terms and not self._has_forgotten:
            yield from self._successions()
        yield from _agreed_limits(self._probable_ranges())

    def _successions(self) -> Iterator[_Limit]:
        """A voter of both winners voted in the earlier term first, so the earlier election began first."""
        # A server that has lost its data can win term 1 at any time.
        wins = sorted((win for win in self._won if win[1] > 1), key=lambda win: win[1])
        for (earlier, term), (later, next_term) in pairwise(wins):
            if term < next_term and (earlier, term) in self._asked:
                yield earlier, later, self._won[later, next_term] - self._asked[earlier, term]

    def _probable_ranges(self) -> dict[tuple[int, int], list[_Range]]:
        """Return ranges for the clocks of two servers from lines that can belong to the same election."""
        found: dict[tuple[int, int], list[tuple[int, int]]] = defaultdict(list)

        def add(server: int, other: int, low: int, high: int) -> None:
            pair = min(server, other), max(server, other)
            if server != other and len(found[pair]) < _MOST_PAIRS:
                found[pair].append((low, high) if server < other else (-high, -low))

        for (candidate, voter, term), counted_us in islice(self._counted.items(), _MOST_PAIRS):
            if (asked_us := self._asked.get((candidate, term))) is not None:
                for time_us, known in self._requests[voter][:_MOST_PAIRS]:
                    if known in (0, term):
                        add(candidate, voter, time_us - counted_us, time_us - asked_us)
        for leader, wins in self._wins.items():
            for won_us, (other, now) in islice(product(wins, self._noticed[leader]), _MOST_PAIRS):
                add(leader, other, now - won_us - _NOTICE_US, now - won_us)
        return found


def _agreed_limits(ranges: Mapping[tuple[int, int], Sequence[_Range]]) -> Iterator[_Limit]:
    """If clearly more ranges fit after some clocks are moved, yield the limits of those that fit."""
    offsets = dict.fromkeys((server for pair in ranges for server in pair), 0)

    def seen_from(server: int) -> Iterator[_Range]:
        for (other_server, other), found in ranges.items():
            ahead = offsets[other] - offsets[other_server]
            if server == other:
                yield from ((low - ahead, high - ahead) for low, high in found)
            elif server == other_server:
                yield from ((ahead - high, ahead - low) for low, high in found)

    for _ in offsets:
        (gain, shift_us), server = max(
            (_best_shift([*seen_from(offset)]), offset) for offset in offsets
        )
        if gain < _AGREEING:
            break
        offsets[server] += shift_us
    for (other_server, other), found in ranges.items() if any(offsets.values()) else ():
        for low, high in found:
            if low <= offsets[other] - offsets[other_server] <= high:
                yield from ((other_server, other, high), (other, other_server, -low))


def _best_shift(ranges: Sequence[_Range]) -> tuple[int, int]:
    """Return how many more ranges contain the best value than are near 0, and this value."""
    lows, highs = sorted(low for low, _ in ranges), sorted(high for _, high in ranges)
    count, _, shift_us = max(
        ((bisect_right(lows, low) - bisect_left(highs, low), -abs(low), low) for low in lows),
        default=(0, 0, 0),
    )
    shift_us = (shift_us + highs[bisect_left(highs, shift_us)]) // 2 if ranges else 0
    # Among many ranges, some agree by chance.
    count -= isqrt(len(ranges)) // 4
    return count - sum(low - _LATE_US <= 0 <= high + _LATE_US for low, high in ranges), shift_us
