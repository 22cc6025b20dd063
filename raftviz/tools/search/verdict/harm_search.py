"""Search for a short story of whiteboard moves in which changed rules do harm.

The search makes several passes, the cheap ones first. Each pass explores a fast board. If a position shows harm, or
is close to it, the real simulator plays the moves and an ending, which can add a term and a booking. So a story
that is found works. A search without a result proves nothing.
"""

from collections.abc import Generator, Iterator, Mapping, Sequence

import attrs

from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.server_cluster import with_rules
from raftviz.raft.cluster import Cluster
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.variants import rules_with
from raftviz.raft.variants.variant import Replacement
from raftviz.tools.search.verdict.board import Board, BoardPosition
from raftviz.tools.search.verdict.exploration import (
    Exploration,
    Moves,
    SearchLimits,
    SearchPass,
    booking_at,
    limits_of,
    others_of,
)
from raftviz.tools.search.verdict.larger_clusters import with_size
from raftviz.tools.search.verdict.server_rows import suggests_harm
from raftviz.tools.search.verdict.story import StoryScript, ToldStory, harm_story
from raftviz.tools.search.verdict.trial_run import TrialRun, changed_rules, shortened

_SIZES = range(3, 7)

PASSES = (
    # Two leaders in one term, and a new leader without a confirmed booking
    *(SearchPass(servers, terms=1, bookings=0, faults=4, steps=3_000) for servers in _SIZES),
    *(SearchPass(servers, terms=1, bookings=2, faults=0, steps=4_000) for servers in _SIZES),
    SearchPass(3, terms=2, bookings=3, faults=0, steps=10_000),
    # An old leader, a late message or a restart
    SearchPass(3, terms=2, bookings=0, faults=3, steps=8_000),
    SearchPass(3, terms=2, bookings=2, faults=1, steps=25_000),
    SearchPass(3, terms=3, bookings=2, faults=1, steps=60_000),
    # Figure 8 and its relatives
    SearchPass(3, terms=3, bookings=2, faults=0, steps=10_000),
    SearchPass(3, terms=3, bookings=3, faults=0, steps=30_000),
    SearchPass(3, terms=5, bookings=2, faults=0, steps=30_000),
    SearchPass(3, terms=3, bookings=4, faults=0, steps=40_000),
    SearchPass(4, terms=3, bookings=2, faults=0, steps=25_000),
    SearchPass(5, terms=3, bookings=2, faults=0, steps=10_000),
    SearchPass(5, terms=3, bookings=3, faults=0, steps=50_000),
    SearchPass(6, terms=3, bookings=2, faults=0, steps=30_000),
    # Several requests in flight
    SearchPass(3, terms=1, bookings=3, faults=1, steps=3_000, has_pipeline=True),
    SearchPass(3, terms=2, bookings=4, faults=1, steps=15_000, has_pipeline=True),
    # Several faults
    SearchPass(3, terms=2, bookings=2, faults=3, steps=60_000),
)
"""The passes of a search. Those that suit the changed rules keep this order, and come first."""

_FIRST_STEPS = 10_000
"""Most stories are found early in their pass. So all passes first get only this number of steps."""

_COUNTING_RULES = {
    "quorum",
    "wins_at_once",
    "add_vote",
    "has_won",
    "replicated_index",
    "leader_commit_index",
}
"""The rules that count servers. They may fail only in larger clusters."""

_LOG_RULES = {"log_is_up_to_date", "entries_match", "leader_commit_index", "quorum", "wins_at_once"}
"""The rules that rarely need a fault to lose a booking."""


def find_harm(
    changes: Sequence[str], servers: int | None = None
) -> Generator[None, None, ToldStory | SearchLimits]:
    """Return the story in which a new cluster with these changes comes to harm, or the limits of the search.

    With ``servers``, the story has this size.
    """
    passes = tried = _ordered_passes(rules_with(tuple(changes)))
    if servers:
        passes = [attrs.evolve(limits, servers=servers) for limits in passes]
        # A small cluster is searched more deeply, and its story often works in a larger one.
        both = (limits for pair in zip(tried, passes, strict=True) for limits in pair)
        tried = [
            it for it in dict.fromkeys(both) if it.servers in (min(servers, _SIZES[0]), servers)
        ]
    searches: dict[tuple[int, bool], _HarmSearch] = {}
    for limits in tried:
        if (cluster := (limits.servers, limits.has_pipeline)) not in searches:
            start = TrialRun.of_new_cluster(
                changes, limits.servers, has_pipeline=limits.has_pipeline
            )
            searches[cluster] = _HarmSearch(start)
        run = yield from searches[cluster].searching(limits)
        for script in with_size(run.script, servers) if run else ():
            if told := harm_story(changes, script):
                return told
    counted = (search for (size, _), search in searches.items() if servers in (None, size))
    return limits_of(passes, sum(search.positions for search in counted))


def harms_with(own_rules: Mapping[str, Replacement]) -> Iterator[StoryScript | None]:
    """Yield the scripts in which functions that replace Raft's do harm. In between, regularly yield None."""
    searches: dict[tuple[int, bool], _HarmSearch] = {}
    rules = with_rules(Cluster.of_size(_SIZES[0]), (), own_rules).rules
    for limits in _ordered_passes(rules):
        if (cluster := (limits.servers, limits.has_pipeline)) not in searches:
            start = TrialRun.of_new_cluster(
                (), limits.servers, has_pipeline=limits.has_pipeline, own_rules=own_rules
            )
            searches[cluster] = _HarmSearch(start)
        if run := (yield from searches[cluster].searching(limits)):
            yield run.script


def _ordered_passes(rules: Rules) -> list[SearchPass]:
    changed = changed_rules(rules)

    def is_unlikely(limits: SearchPass) -> bool:
        if limits.servers > _SIZES[0]:
            return not changed & _COUNTING_RULES
        return bool(limits.faults) and bool(limits.bookings) and changed <= _LOG_RULES

    ordered = sorted(PASSES, key=is_unlikely)
    short = [attrs.evolve(limits, steps=min(limits.steps, _FIRST_STEPS)) for limits in ordered]
    return short + [limits for limits in ordered if limits.steps > _FIRST_STEPS]


def harm_from(start: TrialRun) -> Generator[None, None, Moves | None]:
    """Return moves that lead from a position on the whiteboard to harm, or None.

    The result is empty if the position already shows harm. Positions with snapshots are not searched.
    """
    if not start.fits_board:
        return None
    search = _HarmSearch(start)
    for limits in _ordered_passes(start.world.cluster.rules):
        if limits.servers == _SIZES[0] and (run := (yield from search.searching(limits))):
            return run.moves
    return None


class _HarmSearch:
    """Searches from the end of the run ``start``. All passes share the effects that the board has calculated."""

    def __init__(self, start: TrialRun) -> None:
        self._start = start
        self._healthy = start.repaired()
        tickets = [it.command for it in receipts_at(self._healthy.end) if it.passenger]
        self._board = Board(self._healthy.world, [(it.client, it.serial) for it in tickets])
        self.positions = 0

    def searching(self, limits: SearchPass) -> Generator[None, None, TrialRun | None]:
        """Make one pass. Return a short run that ends in harm, or None."""
        for paths in Exploration(self._board, limits).paths():
            self.positions += len(paths)
            for path in paths:
                for ending in self._endings(path.position) if path.position else ():
                    run = self._healthy.after(path.moves + ending)
                    if run.harm:
                        return (yield from shortened(self._start, run))
                    self._board.count_events(run.new_events)
                    yield
            yield
        return None

    def _endings(self, position: BoardPosition) -> Iterator[Moves]:
        """Yield the last moves that may lead from a position to harm."""
        rows = self._board.rows(position)
        if suggests_harm(rows, position.confirmed):
            yield ()
        cluster, confirmed = self._board.cluster, position.confirmed
        for server, row in enumerate(rows, 1):
            if not confirmed.issubset(row.entries):
                yield from self._takeover(position, server)
            if not row.leads:
                continue
            copy = acts.Copy(server, others_of(server, len(rows)))
            if cluster.options.reads != "log" and not confirmed.issubset(row.applied):
                yield acts.Request("get", server), copy
            if cluster.rules.execute is not RULES.execute and not confirmed.issuperset(row.entries):
                yield attrs.evolve(copy, mishap=Mishap.LOSE_RESPONSE), self._healthy.retry, copy

    def _takeover(self, position: BoardPosition, server: int) -> Iterator[Moves]:
        """If a server can become the newest leader, yield the moves with which it overwrites the other logs."""
        rows = self._board.rows(position)
        row, others = rows[server - 1], others_of(server, len(rows))
        newest = max(other.term for other in rows)
        # A server in an old term needs one election to learn the current term.
        attempts = 2 if row.term < newest else 1
        elections = () if row.leads else (acts.Elect(server, others),) * attempts
        if after := self._board.after(position, elections):
            row = self._board.rows(after)[server - 1]
            if row.leads and row.term >= newest:
                yield *elections, booking_at(server), acts.Copy(server, others)
