"""Play the moves of a small cluster in a larger one.

Each added server gets a twin among the first servers, and takes part in the moves of this twin. So a majority of
the small cluster usually becomes a majority of the large one. The simulator must still confirm the story.
"""

from collections.abc import Iterator, Mapping

import attrs

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.raft.variants.variant import Extension
from raftviz.tools.search.verdict.story import StoryScript


def with_size(script: StoryScript, servers: int | None) -> Iterator[StoryScript]:
    """Yield the versions of a script for this number of servers. Without a number, yield the script."""
    small = script.settings.servers
    if servers is None or servers == small:
        yield script
    elif servers > small and script.extension is not Extension.MEMBERS:
        large = attrs.evolve(script, settings=attrs.evolve(script.settings, servers=servers))
        if script.is_timed:
            yield large
            return
        moves = [act_from_text(statement, small) for statement in script.statements]
        for shift in range(small):
            twins = {added: (added + shift) % small + 1 for added in range(small + 1, servers + 1)}
            texts = (act_to_text(act) for move in moves for act in _with_twins(move, twins))
            yield attrs.evolve(large, statements=tuple(texts))


def _with_twins(move: acts.Action, twins: Mapping[int, int]) -> Iterator[acts.Action]:
    joining = [added for added, twin in twins.items() if twin in move.targets]
    if isinstance(move, acts.Copy | acts.Elect | acts.ReachVoters) and move.receivers:
        yield attrs.evolve(move, receivers=(*move.receivers, *joining))
        return
    yield move
    if isinstance(move, acts.Crash | acts.Restart | acts.Damage):
        yield from map(type(move), joining)
