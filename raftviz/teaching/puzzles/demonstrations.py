"""The moves with which the real algorithm shows the answer to a puzzle."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from raftviz.core.analysis.clusters import commands_of
from raftviz.core.analysis.position import Logs, entries_in, has, is_majority, voters_for
from raftviz.core.analysis.reigns import Reign
from raftviz.raft.addresses import name, names
from raftviz.raft.sentences import enumerated
from raftviz.system.plurals import counted
from raftviz.teaching.puzzles.histories import spaced
from raftviz.teaching.puzzles.kinds import SAFE, WINNERS
from raftviz.teaching.puzzles.puzzle import Puzzle


class PuzzleScene(NamedTuple):
    """A ``sentence`` that announces some ``moves``."""

    sentence: str
    moves: list[str]


def demonstration_of(puzzle: Puzzle) -> Iterator[PuzzleScene]:
    """Yield the scenes that follow the answer to a question about the future of the logs."""
    if puzzle.topic == WINNERS:
        yield from _elections(puzzle)
    elif puzzle.loss:
        yield from _loss(puzzle)
    elif puzzle.topic == SAFE:
        logs = puzzle.position.logs
        if lacking := [server for server in logs if not has(logs[server], logs[puzzle.server])]:
            yield _defeat(logs, lacking)


def history_of(puzzle: Puzzle) -> Iterator[PuzzleScene]:
    """Yield the scenes that build possible logs in a new cluster, one for each leader."""
    logs: Logs = dict.fromkeys(puzzle.position.logs, ())
    commands, previous = commands_of(puzzle.position), Reign(0, 0)
    for reign in puzzle.example:
        leader, after = name(reign.leader), reign.applied_to(logs)
        deeds, moves = [], []
        if reign.leader == previous.leader:
            deeds.append("restarts")
            moves += [f"crash {leader}", f"restart {leader}"]
        if failures := reign.term - previous.term - 1:
            deeds.append(f"loses {counted(failures, 'election')}")
            moves += [f"elect {leader}"] * failures
        deeds.append(f"wins term {reign.term}")
        moves.append(_election(reign.leader, logs))
        if reign.appended:
            entries = entries_in([after[reign.leader]])[-reign.appended :]
            written = [commands.get(entry, f"z={len(entry)}") for entry in entries]
            deeds.append(f"appends {counted(len(written), 'booking')}")
            moves += [f"request {command} to {leader}" for command in written]
        if reached := [server for server in sorted(reign.copies) if logs[server] != after[server]]:
            deeds.append(f"copies entries to {names(reached)}")
            for last in sorted({reign.copies[server] for server in reached}):
                receivers = spaced(server for server in reached if reign.copies[server] == last)
                moves.append(f"copy {leader} -> {receivers} up to {last}")
        yield PuzzleScene(f"{leader} {enumerated(deeds)}.", moves)
        logs, previous = after, reign


def _election(candidate: int, running: Iterable[int]) -> str:
    voters = (server for server in running if server != candidate)
    return f"elect {name(candidate)} with {spaced(voters)}"


def _defeat(running: Logs, losers: list[int]) -> PuzzleScene:
    """Return the election of the loser with the longest log, which looks most promising."""
    loser = max(losers, key=lambda server: len(running[server]))
    sentence = f"{name(loser)} starts an election but doesn't get enough votes."
    return PuzzleScene(sentence, [_election(loser, running)])


def _elections(puzzle: Puzzle) -> Iterator[PuzzleScene]:
    logs = puzzle.position.logs
    running = {server: logs[server] for server in logs if server not in puzzle.position.down}
    losers = [server for server in running if not is_majority(voters_for(running, server), logs)]
    yield _defeat(running, losers)
    sentence = f"{name(puzzle.server)} starts the next election and wins."
    yield PuzzleScene(sentence, [_election(puzzle.server, running)])


def _loss(puzzle: Puzzle) -> Iterator[PuzzleScene]:
    logs, command = puzzle.position.logs, f"{puzzle.passenger}'s booking"
    for number, reign in enumerate(puzzle.loss[:-1], 1):
        leader, logs = name(reign.leader), reign.applied_to(logs)
        moves = [_election(reign.leader, logs)]
        moves += [f"request z={number} to {leader}"] * reign.appended
        moves += [f"copy {leader} -> {name(to)} up to {last}" for to, last in reign.copies.items()]
        yield PuzzleScene(
            f"{leader} wins and copies entries to {names(sorted(reign.copies))}.", moves
        )
    winner = puzzle.loss[-1].leader
    leader, holders = name(winner), [server for server in logs if has(logs[server], puzzle.entry)]
    yield PuzzleScene(
        f"{leader} wins even though it doesn't have {command}.", [_election(winner, logs)]
    )
    copy = f"copy {leader} -> {spaced(holders)}"
    if has(
        puzzle.entry, logs[winner]
    ):  # Without a conflicting entry, the followers delete nothing.
        sentence = (
            f"{leader} appends a new booking and then overwrites {command} on {names(holders)}."
        )
        yield PuzzleScene(sentence, [f"request y=1 to {leader}", copy])
    else:
        yield PuzzleScene(
            f"{leader} sends its own entries, which overwrite {command} on {names(holders)}.",
            [copy],
        )
