"""Find out whether an entry can still be lost, and whether it can still be committed.

Both are the same question. A server that wins an election can put its log and a new entry on all servers. So an
entry can be lost if a server without it can ever win, and committed if a server with it can ever win.
“Ever” can need several elections, because a leader can replace entries by older ones.
"""

from collections.abc import Callable, Generator, Iterator, Mapping
from functools import cached_property, reduce
from itertools import product
from operator import or_

import attrs

from raftviz.core.analysis.backward_search import BackwardSearch, Era, Way, assignment, reigns_of
from raftviz.core.analysis.log_sets import LogSets, members
from raftviz.core.analysis.objections import entry_name
from raftviz.core.analysis.position import (
    Logs,
    Position,
    Terms,
    entries_in,
    freshness,
    has,
    is_majority,
    voters_for,
)
from raftviz.core.analysis.reigns import NOT_DECIDED, Possibility, Reign, logs_after
from raftviz.core.analysis.work_limit import WorkLimit, WorkLimitError
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import enumerated, say

IN_FLIGHT = Possibility(
    None, "That may depend on messages, votes, or disk writes that are still pending."
)

_NEVER_WINS = (
    "No matter what happens next, too many servers will refuse to vote for a <candidate> {} this entry. Their "
    "logs have a higher last <term>, or the same last term and more entries."
)

_Wanted = Callable[[Terms], bool]


@attrs.frozen
class ClusterCircumstances:
    """What a running cluster has besides its position.

    The ``late_winners`` are candidates that may still win an old term. A message in flight or a crash can give
    a server one of its ``other_logs``. The logs of the position lack their first ``skipped`` entries.
    """

    late_winners: frozenset[int] = frozenset()
    other_logs: Mapping[int, tuple[Terms, ...]] = attrs.field(factory=dict)
    has_no_ops: bool = False
    skipped: int = 0
    is_cut: Callable[[int, int], bool] = lambda _source, _target: False


@attrs.frozen
class _Prelude:
    """The rest of the ``reigns`` that have begun, with their copies still open.

    ``choices`` has each log that a server can then have, and the last index that each leader must copy for it.
    """

    reigns: tuple[Reign, ...]
    choices: Mapping[int, Mapping[Terms, Mapping[int, int]]]

    def leading_to(self, logs: Logs) -> Iterator[Reign]:
        for reign in self.reigns:
            senders = {server: self.choices[server][log] for server, log in logs.items()}
            copies = {
                server: sent[reign.leader]
                for server, sent in senders.items()
                if reign.leader in sent
            }
            if copies or reign.appended:
                yield attrs.evolve(reign, copies=copies)


def _preludes(
    position: Position, around: ClusterCircumstances, limit: WorkLimit
) -> Iterator[_Prelude]:
    """Yield what the current leaders can still do. Even a stale one can write, and reach servers in old terms.

    One more entry is as good as many, because the leader's log is already the longest of its term.
    """
    leaders = sorted(position.leaders | around.late_winners, key=position.term_of)
    for appended in product((0, 1), repeat=len(leaders)):
        reigns = []
        choices: dict[int, dict[Terms, Mapping[int, int]]] = {
            server: {log: {} for log in (own, *around.other_logs.get(server, ()))}
            for server, own in position.logs.items()
        }
        for leader, count in zip(leaders, appended, strict=True):
            term = position.term_of(leader)
            own = position.logs[leader] + (term,) * count
            reigns.append(Reign(term, leader, count, is_elected=leader in position.leaders))
            if count:
                del choices[leader][position.logs[leader]]
                choices[leader][own] = {}
            beginnings = [own[:last] for last in range(len(own), 0, -1)]
            for logs in (choices[server] for server in choices if position.term_of(server) <= term):
                before = [*logs]
                for sent in (sent for sent in beginnings if sent not in logs):
                    limit.spend(3)
                    replaced = next((log for log in before if not has(log, sent)), None)
                    if replaced is not None:
                        logs[sent] = {**logs[replaced], leader: len(sent)}
        yield _Prelude(tuple(reigns), choices)


class FateFinder:
    """Answers for the entries of one position. All its searches share one limit of work.

    The last reign of a “yes” names only the winner. What it does then is obvious.
    """

    def __init__(self, position: Position, around: ClusterCircumstances | None = None) -> None:
        self._position, self._around = position, around or ClusterCircumstances()
        self._limit = WorkLimit()
        try:
            self._preludes = [*_preludes(position, self._around, self._limit)]
        except WorkLimitError:
            self._preludes = []
        self._possible = {
            server: {own}.union(*(prelude.choices[server] for prelude in self._preludes))
            for server, own in position.logs.items()
        }
        self._next_term = 1 + max(
            freshness(log)[0] for logs in self._possible.values() for log in logs
        )

    def can_be_lost(self, entry: Terms) -> Generator[None, None, Possibility]:
        """Find out whether an entry can vanish from all logs."""
        for guard in self._guarded:
            if has(guard, entry):
                ending = " Any log with that entry also has every entry before it."
                return self._refusal(guard, "" if guard == entry else ending)
        reason = _NEVER_WINS.format("without")
        return (yield from self._can_win(lambda log: not has(log, entry), reason))

    def can_be_committed(self, entry: Terms) -> Generator[None, None, Possibility]:
        """Find out whether an entry can become a part of all logs for ever."""
        for guard in self._guarded:
            if not has(guard, entry) and not has(entry, guard):
                return self._refusal(guard, " No log can have both entries.")
        reason = _NEVER_WINS.format("with")
        return (yield from self._can_win(lambda log: has(log, entry), reason))

    def guard_of(self, entry: Terms) -> tuple[Terms, list[int]] | None:
        """Return the first entry from this one on that a majority protects, and the servers that keep it."""
        guard = next((guard for guard in self._guarded if has(guard, entry)), None)
        return None if guard is None else (guard, self._keepers(guard))

    @cached_property
    def _guarded(self) -> list[Terms]:
        """The entries that a majority keeps, while each log without them is less up-to-date (§5.4.3)."""
        logs, possible = self._position.logs, set().union(*self._possible.values())
        return [
            entry
            for entry in entries_in(logs.values())
            if self._preludes  # Without them, the possible logs are unknown.
            and is_majority(self._keepers(entry), logs)
            and all(has(log, entry) or freshness(log) < freshness(entry) for log in possible)
        ]

    def _keepers(self, entry: Terms) -> list[int]:
        return [
            server
            for server, logs in self._possible.items()
            if all(has(log, entry) for log in logs)
        ]

    def _refusal(self, guard: Terms, ending: str) -> Possibility:
        keepers = self._keepers(guard)
        template = (
            "Every <candidate> needs a vote from {keepers}, and each of them has {guard}. They won't vote for "
            "a candidate without that entry. Such a candidate's log would have a lower last <term>, or the "
            "same last term and fewer entries."
        )
        if len(keepers) == len(self._possible):
            template = "Every server has {guard}, so every future <leader> will too."
        reason = say(
            template + ending,
            keepers=enumerated(map(STANDARD_NAMING.mention, keepers), "or"),
            guard=entry_name(guard, self._around.skipped),
        )
        return Possibility(is_possible=False, reason=reason, tiles=self._position.tiles_of(guard))

    @cached_property
    def _winners(self) -> list[int]:
        """The servers that can win at once, those first that need the fewest moves."""
        position, logs = self._position, self._position.logs
        highest = max(map(position.term_of, logs))

        def effort(server: int) -> tuple[bool, bool, bool]:
            leads = server in position.leaders and position.term_of(server) == highest
            has_voters = is_majority({*voters_for(logs, server)} - position.down, logs)
            return server in position.down, not leads, not has_voters

        able = (server for server in logs if is_majority(voters_for(logs, server), logs))
        return sorted(able, key=effort)

    @cached_property
    def _sets(self) -> LogSets:
        return LogSets(set().union(*self._possible.values()), self._next_term, self._limit)

    @cached_property
    def _conceivable(self) -> set[Terms]:
        """All logs with which a server may ever win, and some more. This spares most searches.

        It pretends that a server keeps each log that it can get, and uses the best one for each purpose.
        """
        sets, winning = self._sets, set()
        held = {server: sets.only(*logs) for server, logs in self._possible.items()}
        while True:
            before, sendable, existing = {**held}, 0, reduce(or_, held.values())
            self._limit.spend(len(sets.forms) * len(held))
            for start, end in sets.careers(NEVER):
                voters = (server for server, logs in held.items() if logs & sets.voting_for(start))
                if existing >> start & 1 and is_majority(voters, self._position.logs):
                    winning.add(sets.forms[start].seen)
                    sendable |= sets.sent_by(end)
            for sent, server in product(members(sendable), held):
                if held[server] & sets.changed_by(sent):
                    held[server] |= 1 << sent
            if held == before:
                return winning

    def _can_win(self, is_wanted: _Wanted, reason: str) -> Generator[None, None, Possibility]:
        """Find out whether a server with a wanted log can ever win an election."""
        logs = self._position.logs
        for winner in self._winners:
            if is_wanted(logs[winner]):
                return Possibility(is_possible=True, reigns=(Reign(self._next_term, winner),))
        yield
        try:
            if any(map(is_wanted, self._conceivable)) and (
                found := (yield from self._search(is_wanted))
            ):
                return found
        except WorkLimitError:
            return NOT_DECIDED
        best = max(map(freshness, filter(is_wanted, logs.values())), default=(0, 0))
        refusing = (log for log in logs.values() if freshness(log) > best)
        return Possibility(
            is_possible=False, reason=say(reason), tiles=self._position.tiles_of(*refusing)
        )

    def _search(self, is_wanted: _Wanted) -> Generator[None, None, Possibility | None]:
        """Search all futures for a winner with a wanted log. Return None if there is none."""
        logs, has_doubt = self._position.logs, False
        goal = (self._sets.where(lambda form: is_wanted(form.seen)),) * len(logs)
        for way in BackwardSearch(self._sets).through(Era(self._next_term, NEVER), goal):
            yield
            for reigns in self._futures(way) if way else ():
                end = logs_after(logs, reigns)
                if (
                    end is not None
                    and is_wanted(end[reigns[-1].leader])
                    and self._are_certain(reigns)
                ):
                    return Possibility(is_possible=True, reigns=reigns)
                has_doubt = True
        if has_doubt and (self._around.late_winners or self._around.other_logs):
            return IN_FLIGHT
        return NOT_DECIDED if has_doubt else None

    def _are_certain(self, reigns: tuple[Reign, ...]) -> bool:
        return all(reign.is_elected or reign.term >= self._next_term for reign in reigns)

    def _futures(self, way: Way) -> Iterator[tuple[Reign, ...]]:
        """Yield the reigns of a way, for each prelude after which the servers meet its demand in some order."""
        (demand, plans), sets = way, self._sets
        for prelude in self._preludes:
            self._limit.spend(len(demand) + sum(map(len, prelude.choices.values())) // 4)
            offered = [sets.only(*choices) for choices in prelude.choices.values()]
            places = assignment(len(demand), lambda server, place: offered[server] & demand[place])  # noqa: B023
            if places is None:
                continue
            servers = [place + 1 for place in places]
            logs = {
                server: next(log for log in prelude.choices[server] if sets.only(log) & allowed)
                for server, allowed in zip(servers, demand, strict=True)
            }
            newest = max(logs, key=lambda server: freshness(logs[server]))
            later = [*reigns_of(sets, plans, logs, servers)] or [Reign(self._next_term, newest)]
            if self._around.has_no_ops:
                later = [attrs.evolve(reign, appended=1) for reign in later]
            yield *prelude.leading_to(logs), *later
