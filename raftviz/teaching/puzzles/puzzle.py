"""Draw a puzzle: try random logs until the solver finds that they have the difficulty of a level.

Stored tests have only the numbers of their puzzles, so each number must keep its logs.
"""

from collections.abc import Generator
from random import Random
from zlib import crc32

import attrs

from raftviz.core.analysis.fates import ClusterCircumstances, FateFinder
from raftviz.core.analysis.objections import broken_shapes
from raftviz.core.analysis.origin import can_occur
from raftviz.core.analysis.position import (
    Position,
    Terms,
    Tile,
    entries_in,
    freshness,
    has,
    is_majority,
    voters_for,
)
from raftviz.core.analysis.reigns import Reign
from raftviz.core.sim.actions.possible_moves import booking
from raftviz.raft.addresses import name, names
from raftviz.raft.state_machine import passenger_of
from raftviz.system.generators import result_of
from raftviz.teaching.puzzles import kinds
from raftviz.teaching.puzzles.histories import (
    SERVERS,
    others,
    random_history,
    shape_of,
    spaced,
    written_commands,
)

_LONGEST_LOG = 5
_DIFFERENT_PUZZLES = 8
"""This many puzzles in a row have different shapes."""


@attrs.frozen
class Puzzle:
    """A ``position`` after the ``reigns``, with the ``answer`` in words and its ``reason``.

    ``topic`` is an id in ``PUZZLES``. The reason is about the log of ``server``, or about an ``entry``, which
    the moves of the ``solution`` or the reigns of the ``loss`` remove. Possible logs have an ``example`` of a
    history, and impossible logs have the ``tiles`` that decide.
    """

    topic: str
    number: int
    level: int
    position: Position
    reigns: tuple[Reign, ...]
    answer: str = ""
    reason: str = ""
    can_occur: bool = True
    server: int = 0
    entry: Terms = ()
    solution: tuple[str, ...] = ()
    loss: tuple[Reign, ...] = ()
    example: tuple[Reign, ...] = ()
    tiles: frozenset[Tile] = frozenset()

    @property
    def passenger(self) -> str:
        """The passenger whose booking is the ``entry`` in *Practice*."""
        return passenger_of(booking([*written_commands(self.reigns)].index(self.entry)))


def drawing_puzzle(
    topic: str, number: int, level: int, *, needs_trap: bool = False
) -> Generator[None, None, Puzzle]:
    """Return a puzzle. Equal arguments give equal puzzles. Yield after each few milliseconds of work."""
    chance = Random(f"{topic} {number} {level}")
    # Without cases in which the first impression is right, the level would give the answer away.
    has_trap = needs_trap or chance.random() < (0.5 if topic == kinds.OCCUR else 0.7)
    is_impossible = topic == kinds.OCCUR and has_trap
    while True:
        yield
        terms = chance.randint(level + 1, level + 2)
        reigns, logs = random_history(chance, terms, is_legal=not (is_impossible and level == 3))
        if is_impossible and level < 3:
            server = chance.choice(SERVERS)
            log = [*logs[server]]
            log[chance.randrange(len(log))] = chance.randint(1, terms)
            logs = {**logs, server: (*sorted(log),)}
        # Each shape belongs to one remainder of the number, so it cannot return earlier on any level.
        is_its_turn = (crc32(repr(shape_of(logs)).encode()) - number) % _DIFFERENT_PUZZLES == 0
        if is_its_turn and max(map(len, logs.values())) <= _LONGEST_LOG:
            draft = Puzzle(topic, number, level, Position(logs), (*reigns,))
            if puzzle := _solved(draft, chance, has_trap=has_trap):
                return puzzle


def draw_puzzle(topic: str, number: int, level: int) -> Puzzle:
    """Return the result of ``drawing_puzzle`` without pauses."""
    return result_of(drawing_puzzle(topic, number, level))


def _solved(draft: Puzzle, chance: Random, *, has_trap: bool) -> Puzzle | None:
    """Return a draft with its question and answer, or None if it does not fit its level."""
    if draft.topic == kinds.WINNERS:
        return _who_can_win(draft, chance)
    if draft.topic == kinds.SAFE:
        return _safe_entries(draft, chance.choice(SERVERS), has_trap=has_trap)
    if draft.topic == kinds.OCCUR:
        return _possible_logs(draft, is_possible=not has_trap)
    return _lose_an_entry(draft, chance.choice(entries_in(draft.position.logs.values())))


def _winners(position: Position) -> dict[int, list[int]]:
    """Return the voters of each server that can win."""
    running = {server: log for server, log in position.logs.items() if server not in position.down}
    votes = {server: voters_for(running, server) for server in running}
    return {server: votes[server] for server in votes if is_majority(votes[server], position.logs)}


def _holders(position: Position, entry: Terms) -> list[int]:
    return [server for server, log in position.logs.items() if has(log, entry)]


def _who_can_win(draft: Puzzle, chance: Random) -> Puzzle | None:
    """From level 2, the lengths of the logs mislead. Level 3 adds crashed servers."""
    down = frozenset(chance.sample(SERVERS, chance.randint(1, 2) if draft.level == 3 else 0))
    position = attrs.evolve(draft.position, down=down)
    lengths = {server: (1,) * len(log) for server, log in position.logs.items()}
    winners, by_length = _winners(position), _winners(attrs.evolve(position, logs=lengths))
    losers = [server for server in SERVERS if server not in {*winners, *down}]
    if not losers or (winners.keys() != by_length.keys()) != (draft.level > 1):
        return None
    weakest = min(winners, key=lambda server: len(winners[server]))
    term, index = freshness(position.logs[weakest])
    reason = (
        f"Voters compare last terms first, then log lengths. {name(weakest)}'s log ends at index {index} with "
        f"term {term}, so it can get {len(winners[weakest])} votes ({names(winners[weakest])}). "
        f"{names(losers)} can't get a majority because too many voters have a more up-to-date log."
    )
    return attrs.evolve(
        draft, position=position, server=weakest, answer=names([*winners]), reason=reason
    )


def _safe_entries(draft: Puzzle, server: int, *, has_trap: bool) -> Puzzle | None:
    """From level 2, logs conflict. The trap of level 3 is an unsafe entry on a majority (Figure 8)."""
    position, log = draft.position, draft.position.logs[server]
    entries = entries_in([log])
    on_majority = sum(is_majority(_holders(position, entry), position.logs) for entry in entries)
    has_conflict = any(not (has(log, other) or has(other, log)) for other in position.logs.values())
    if len(log) < 3 or has_conflict != (draft.level > 1):
        return None
    finder = FateFinder(position, ClusterCircumstances())
    losses = [result_of(finder.can_be_lost(entry)) for entry in entries]
    verdicts = [loss.is_possible for loss in losses]
    safe = verdicts.count(False)
    if None in verdicts or (safe < on_majority) != (has_trap and draft.level == 3):
        return None
    if has_trap and draft.level < 3 and log[safe - 1] == 1:
        return None  # Otherwise, “only term 1 is safe” would solve most puzzles.
    reason = f"Every server has entry {safe}."
    if len(holders := _holders(position, log[:safe])) < len(SERVERS):
        reason = (
            f"Entry {safe} is on {names(holders)}. A server without it can never win an election. Too many "
            "voters have a higher last term, or the same last term and a longer log."
        )
    if safe < len(log):
        draft = attrs.evolve(draft, entry=entries[safe], loss=losses[safe].reigns)
        *helpers, winner = (reign.leader for reign in draft.loss)
        start = (
            f"But {names(sorted({*helpers}))} can get elected first and copy entries. After that,"
            if helpers
            else "But"
        )
        reason += f" {start} {name(winner)} can win without entry {safe + 1} and overwrite it."
    if safe < on_majority:
        reason += " Even if a majority has an entry, a candidate with a higher last term can win without it."
    return attrs.evolve(draft, server=server, answer=f"up to index {safe}", reason=reason)


def _possible_logs(draft: Puzzle, *, is_possible: bool) -> Puzzle | None:
    """Each level has more terms. On level 3, all logs match, and only an election can be impossible."""
    logs = draft.position.logs.values()
    needs_mismatch = not is_possible and draft.level < 3
    has_enough_terms = len({term for log in logs for term in log}) > draft.level
    if not has_enough_terms or any(broken_shapes(draft.position)) != needs_mismatch:
        return None
    origin = result_of(can_occur(draft.position))
    if origin.is_possible != is_possible:
        return None
    answer = "yes" if is_possible else "no"
    return attrs.evolve(
        draft,
        can_occur=is_possible,
        answer=answer,
        reason=str(origin.reason),
        example=origin.reigns,
        tiles=origin.tiles,
    )


def _lose_an_entry(draft: Puzzle, entry: Terms) -> Puzzle | None:
    """On level 2, the new leader must write first. On level 3, the entry is on a majority."""
    logs, holders = draft.position.logs, _holders(draft.position, entry)
    winners = _winners(draft.position)
    lacking = [server for server in winners if server not in holders]
    if not lacking or len(holders) != draft.level:
        return None
    # A leader whose log is a beginning of the holders' logs has no conflicting entry yet.
    winner = min(lacking, key=lambda server: has(entry, logs[server]))
    leader, must_write = name(winner), has(entry, logs[winner])
    if must_write != (draft.level == 2):
        return None
    moves = {f"elect {leader} with {spaced(others(winner))}": f"elect {leader}"}
    if must_write:
        moves[f"request y=1 to {leader}"] = "write"
    moves[f"copy {leader} -> {spaced(holders)}"] = f"copy to {names(holders)}"
    reason = (
        f"{names(lacking)} can win without the entry. For example, {leader} can get {len(winners[winner])} "
        f"votes ({names(winners[winner])}). Its {'new entry' if must_write else 'log'} then conflicts with the "
        f"entry on {names(holders)}."
    )
    answer = ", ".join(moves.values())
    return attrs.evolve(draft, entry=entry, solution=(*moves,), answer=answer, reason=reason)
