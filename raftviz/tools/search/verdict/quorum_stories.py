"""Build stories from the counts of votes and copies, without a search."""

from collections.abc import Generator, Iterator, Sequence

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.raft.variants.proofs.quorums import (
    SIZES,
    Quorums,
    changes_counts,
    first_quorums,
    proven_quorums,
)
from raftviz.tools.search.verdict.model import Safety, SizeAnswer
from raftviz.tools.search.verdict.story import StoryScript, harm_story

_TELLING_ORDER = (*SIZES[2:], 2, 1)
"""A story uses the first of these sizes in which it works. Clusters of one or two servers are unusual."""


def size_answers(changes: Sequence[str]) -> Generator[None, None, tuple[SizeAnswer, ...]]:
    """Return the answer for each size, or nothing if more than the counts of votes and copies has changed."""
    answers = []
    for servers in SIZES if changes_counts(changes) else ():
        quorums = proven_quorums(changes, servers)
        if quorums is None:
            return ()
        safety = Safety.SAFE if quorums.are_safe else Safety.UNKNOWN
        if (script := _harm_script(quorums)) and harm_story(changes, script):
            safety = Safety.UNSAFE
        answers.append(SizeAnswer(quorums, safety))
        yield
    return tuple(answers)


def harm_scripts(changes: Sequence[str], servers: int | None) -> Iterator[StoryScript]:
    """Yield the moves of two groups without a common server, for this size or for each size that has them."""
    return filter(None, map(_harm_script, _counts(changes, servers)))


def stuck_scripts(changes: Sequence[str], servers: int | None) -> Iterator[StoryScript]:
    """Yield the moves of a majority that is too small for the changed counts."""
    return filter(None, map(_stuck_script, _counts(changes, servers)))


def _counts(changes: Sequence[str], servers: int | None) -> Iterator[Quorums]:
    return (first_quorums(changes, size) for size in ([servers] if servers else _TELLING_ORDER))


def _harm_script(quorums: Quorums) -> StoryScript | None:
    first, second = quorums.farthest_groups()
    if quorums.are_safe or {*first} & {*second}:
        return None
    if quorums.elects_twice:
        return _script(quorums, _election(first), _election(second))
    # The second leader votes for the first one, so that its own election has a higher term.
    rival = second[0]
    return _script(
        quorums,
        _election((1, *second[:-1])),
        *_booking("Ann", first),
        _election(second),
        *_booking("Bob", (rival, *first)),
    )


def _stuck_script(quorums: Quorums) -> StoryScript | None:
    servers = quorums.servers
    votes, copies = (servers + 1 if n is None else n for n in (quorums.votes, quorums.copies))
    running = tuple(range(1, max(votes, copies)))
    if 2 * len(running) <= servers:
        return None
    crashes = map(acts.Crash, range(len(running) + 1, servers + 1))
    booking = _booking("Ann", running) if votes < copies else ()
    return _script(quorums, *crashes, _election(running), *booking)


def _election(group: tuple[int, ...]) -> acts.Action:
    return acts.Elect(group[0], group[1:] or None)


def _booking(passenger: str, group: tuple[int, ...]) -> Iterator[acts.Action]:
    yield acts.Request(f"book {passenger}", group[0])
    if group[1:]:
        yield acts.Copy(group[0], group[1:])


def _script(quorums: Quorums, *moves: acts.Action) -> StoryScript:
    settings = Settings(servers=quorums.servers, options=Options(machine="seats", no_op=False))
    return StoryScript(settings, tuple(map(act_to_text, moves)))
