"""Can these logs occur? Search for reigns that lead to them from empty logs."""

from collections.abc import Generator, Iterator, Mapping, Sequence
from itertools import pairwise
from math import inf

from raftviz.core.analysis.backward_search import (
    BackwardSearch,
    Demand,
    Era,
    PlannedReign,
    reigns_of,
)
from raftviz.core.analysis.log_sets import LogSets
from raftviz.core.analysis.objections import objections
from raftviz.core.analysis.position import Position, entries_in
from raftviz.core.analysis.reigns import NOT_DECIDED, Possibility, Reign, logs_after
from raftviz.core.analysis.retelling import retold
from raftviz.core.analysis.work_limit import WorkLimit, WorkLimitError
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import enumerated, paragraph, say

_MOST_ERAS = 100
"""Each era needs a level of recursion."""


def can_occur(position: Position, max_term: int = NEVER) -> Generator[None, None, Possibility]:
    """Find out whether correct servers can be in a position, if none has a term above ``max_term``.

    Beside a leader, servers without a given term are at most in the highest term of the position.
    """
    logs, limits = position.logs, dict.fromkeys(position.logs, max_term)
    for server in logs if position.leaders else position.terms:
        limits[server] = min(max_term, position.term_of(server))
    if objection := next(objections(position, limits), None):
        return objection
    eras = _eras(position, limits)
    try:
        return NOT_DECIDED if len(eras) > _MOST_ERAS else (yield from _search(position, eras))
    except WorkLimitError:
        return NOT_DECIDED


def _search(position: Position, eras: Sequence[Era]) -> Generator[None, None, Possibility]:
    logs, empty = position.logs, dict.fromkeys(position.logs, ())
    limit, has_doubt, reached = WorkLimit(), False, set[int]()
    # A history without unseen entries is easier to follow, and faster to find.
    for first_unseen in (inf, 1):
        sets = LogSets(logs.values(), first_unseen, limit)
        search = BackwardSearch(sets)
        for plans in _histories(search, eras, tuple(map(sets.only, logs.values())), reached):
            yield
            if plans is not None:
                reigns = [*reigns_of(sets, plans, empty, [*logs])]
                if logs_after(empty, reigns) == logs:
                    return _example(retold(reigns, position, limit), position)
                has_doubt = True
    return NOT_DECIDED if has_doubt else _no_history(position, min(reached))


def _eras(position: Position, limits: Mapping[int, int]) -> list[Era]:
    """Divide all terms into eras, newest first. Each term that must have a leader is an era of its own."""
    leaders = {position.term_of(leader): leader - 1 for leader in position.leaders}
    led = {term for log in position.logs.values() for term in log} | leaders.keys()
    ends = {0, *limits.values(), *led, *(term - 1 for term in led)}
    eras = []
    for before, last in pairwise(sorted(ends)):
        absent = frozenset(server - 1 for server, limit in limits.items() if limit < last)
        are_alike = not absent and all(term > last for term in leaders)
        eras.append(Era(before + 1, last, last in led, leaders.get(last), absent, are_alike))
    return eras[::-1]


def _histories(
    search: BackwardSearch, eras: Sequence[Era], goal: Demand, reached: set[int]
) -> Iterator[tuple[PlannedReign, ...] | None]:
    """Yield the ways from empty logs to a demand. Add the terms with a leader that were tried to ``reached``."""
    if not eras:
        yield ()
        return
    if eras[0].needs_leader:
        reached.add(eras[0].first)
    for way in search.through(eras[0], goal):
        yield None
        if way is not None:
            demand, later = way
            for earlier in _histories(search, eras[1:], demand, reached):
                yield None if earlier is None else (*earlier, *later)


def _example(reigns: tuple[Reign, ...], position: Position) -> Possibility:
    leaders = enumerated(
        say(
            "{leader} leads <term> {term}",
            leader=STANDARD_NAMING.mention(reign.leader),
            term=reign.term,
        )
        for reign in reigns
    )
    reason = (
        say("For example, {leaders}.", leaders=leaders)
        if reigns
        else "Every cluster starts out like this."
    )
    highest = max(map(position.term_of, position.logs))
    if reigns and reigns[-1].term > highest:
        reason = paragraph(
            reason, say("By then, the servers are past <term> {highest}.", highest=highest)
        )
    return Possibility(is_possible=True, reason=reason, reigns=reigns)


def _no_history(position: Position, term: int) -> Possibility:
    """Name the term at which the last of all histories has failed."""
    reason = say(
        "The <leader> of <term> {term} couldn't have won. In every history that explains the other entries, "
        "too many servers had a more up-to-date log.",
        term=term,
    )
    firsts = [entry for entry in entries_in(position.logs.values()) if entry[-1] == term][:1]
    return Possibility(
        is_possible=False, reason=reason, tiles=position.tiles_of(*firsts), lacks_votes=True
    )
