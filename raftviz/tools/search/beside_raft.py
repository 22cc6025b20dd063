"""Write a session with two branches: a run with changed rules, and the same actions with Raft's rules."""

from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.explain.event_words.bug_text import short_titles
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.parser import VERSION
from raftviz.core.scenario.tokens import in_quotes
from raftviz.core.session.moves import actions_until
from raftviz.core.session.undo import free_name
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.history import BranchLabel, Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import instant_text
from raftviz.core.sim.world import World, new_history
from raftviz.system.text_rules import LONGEST_NAME

RAFT = "Raft"
"""The name of the branch with Raft's rules."""


def paired_scenario(
    title: str,
    settings: Settings,
    steps: Iterable[tuple[int, acts.Action]],
    end_us: int,
    labels: tuple[BranchLabel, BranchLabel],
    bookmark: BranchLabel | None = None,
) -> str:
    """Return the text of the session. Each of the ``steps`` has a time and an action.

    The ``bookmark`` marks the end of the first branch. Without changed rules, there is no second branch.
    """
    first, second = labels
    actions = [f"at {instant_text(at_us)} {act_to_text(act)}" for at_us, act in steps]
    end = f"at {instant_text(end_us)}"
    lines = [f"raft {VERSION}", f"look {in_quotes(first.name)} at 0ms"]
    if settings.variants:
        lines[-1] += f" left of {in_quotes(second.name)}"
    lines += [f'title "{title}"', *cluster_lines(settings), ""]
    lines += [f"branch {in_quotes(first.name)}", *_caption(first), *actions]
    lines += [f'{end} bookmark "{bookmark.name}"', *_caption(bookmark)] if bookmark else [end]
    if settings.variants:
        lines += [
            "",
            f"branch {in_quotes(second.name)} from {in_quotes(first.name)} at 0ms after 0",
            *_caption(second),
        ]
        lines += [f"at 0ms {act_to_text(acts.DisableVariant(on))}" for on in settings.variants]
        lines += [*actions, end]
    return "\n".join((*lines, "", "end", ""))


def _caption(label: BranchLabel) -> Iterator[str]:
    if label.caption:
        yield f"caption {' '.join(label.caption.split())}"


def scenario_beside_raft(end: Moment) -> str:
    """Return the session for the run up to a moment. On the whiteboard, both sides begin each move together."""
    settings = attrs.evolve(end.history.settings, variants=end.variants)
    worlds = [
        World.at(new_history(attrs.evolve(settings, variants=on))) for on in (end.variants, ())
    ]
    steps, delay_us = [], 0
    for at_us, act in actions_until(end):
        if isinstance(act, acts.VariantAction):
            continue
        # A move can take longer with Raft's rules, so that all later moves must wait.
        start_us = max(at_us + delay_us, *(world.time_us for world in worlds))
        delay_us = start_us - at_us
        steps.append((start_us, act))
        for world in worlds:
            world.run_until(start_us)
            perform(world, act)
            world.finish_move()
    end_us = max(end.time_us + delay_us, *(world.time_us for world in worlds))
    name = free_name(short_titles(end.variants, LONGEST_NAME), {RAFT})
    return paired_scenario(
        "Beside Raft", settings, steps, end_us, (BranchLabel(name), BranchLabel(RAFT))
    )
