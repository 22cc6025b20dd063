"""Short arguments why logs cannot occur. If none applies, the logs can still be impossible."""

from collections.abc import Iterator, Mapping
from itertools import combinations

from raftviz.core.analysis.position import (
    Position,
    Terms,
    Tile,
    entries_in,
    freshness,
    has,
    is_majority,
)
from raftviz.core.analysis.reigns import Possibility
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import Text, enumerated, say

_name = STANDARD_NAMING.mention


def entry_name(entry: Terms, skipped: int = 0) -> Text:
    """Return “entry 2 of term 3”. The logs lack their first ``skipped`` entries."""
    return say("{index:entry}[ from <term> {term}]", index=len(entry) + skipped, term=entry[-1])


def _no(template: str, *tiles: Tile, lacks_votes: bool = False, **values: object) -> Possibility:
    return Possibility(
        is_possible=False,
        reason=say(template, **values),
        tiles=frozenset(tiles),
        lacks_votes=lacks_votes,
    )


def broken_shapes(position: Position) -> Iterator[Possibility]:
    """Yield the ways in which terms fall, or in which two logs contradict Log Matching."""
    for server, log in position.logs.items():
        for index in range(1, len(log)):
            if log[index] < log[index - 1]:
                yield _no(
                    "In {server}'s log, <term> {low} comes after term {high}, but a <leader> never has "
                    "entries from a later term than its own.",
                    (server, index), (server, index + 1),
                    server=_name(server), low=log[index], high=log[index - 1],
                )  # fmt: skip
    for (first, log), (second, other) in combinations(position.logs.items(), 2):
        for term in sorted({*log} & {*other}):
            if log[: log.index(term)] != other[: other.index(term)]:
                yield _no(
                    "{first}'s and {second}'s logs differ before their first entries from <term> {term}. But "
                    "that term had only one <leader>, and both must match its log up to there.",
                    (first, log.index(term) + 1), (second, other.index(term) + 1),
                    first=_name(first), second=_name(second), term=term,
                )  # fmt: skip


def objections(position: Position, limits: Mapping[int, int]) -> Iterator[Possibility]:
    """Yield all arguments, the simplest first. ``limits`` has the highest term that a server has reached."""
    yield from broken_shapes(position)
    yield from _wrong_terms(position, limits)
    yield from wrong_leaders(position)
    yield from _missing_votes(position)


def _wrong_terms(position: Position, limits: Mapping[int, int]) -> Iterator[Possibility]:
    logs = position.logs
    for server, limit in limits.items():
        if (last := freshness(logs[server])[0]) > limit:
            yield _no(
                "{server} has an entry from <term> {last}, but it has only reached term {limit}.",
                (server, len(logs[server])),
                server=_name(server), last=last, limit=limit,
            )  # fmt: skip
    led = max([position.last_term, *map(position.term_of, position.leaders)])
    if not is_majority((server for server in logs if limits.get(server, led) >= led), logs):
        yield _no(
            "<Term> {led} has a <leader>, but fewer than a <majority> of the servers have reached that term.",
            lacks_votes=True,
            led=led,
        )


def wrong_leaders(position: Position) -> Iterator[Possibility]:
    """Yield the ways in which a given leader contradicts another one, or the entries of its term."""
    for leader in sorted(position.leaders):
        term = position.term_of(leader)
        if any(position.term_of(rival) == term for rival in position.leaders - {leader}):
            yield _no(
                "<Term> {term} has two <leaders>, but each server only votes once per term.",
                term=term,
            )
        for entry in entries_in(position.logs.values()):
            if entry[-1] == term and not has(position.logs[leader], entry):
                yield _no(
                    "{leader} is missing {entry}, but a <leader> never deletes its own entries.",
                    *position.tiles_of(entry),
                    leader=_name(leader), entry=entry_name(entry),
                )  # fmt: skip


def _missing_votes(position: Position) -> Iterator[Possibility]:
    """Entries of earlier terms that exist now also existed at an election. Their keepers may have had to refuse."""
    entries = entries_in(position.logs.values())
    for first in (entry for entry in entries if entry.count(entry[-1]) == 1):
        term, of_candidate = first[-1], first[:-1]
        earlier = [entry for entry in entries if entry[-1] < term]
        followed = {entry[:-1] for entry in earlier}
        # No log can hold two of these entries, so each had a keeper of its own.
        better = [
            entry
            for entry in earlier
            if entry not in followed and freshness(entry) > freshness(of_candidate)
        ]
        if 2 * len(better) >= len(position.logs):
            yield _no(
                "The <leader> of <term> {term} couldn't have won. Its log {ended}, so the {keepers} with "
                "{better} would have voted no.",
                *position.tiles_of(first, *better),
                lacks_votes=True,
                term=term,
                ended=say("ended with {last}", last=entry_name(of_candidate)) if of_candidate else "was empty",
                keepers=f"{len(better)} servers" if better[1:] else "server",
                better=enumerated(map(entry_name, better)),
            )  # fmt: skip
