"""Run all of a student's functions together through a storm of crashes and partitions."""

import attrs

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.syntax_tree import ActionStatement, RunUntilTime
from raftviz.core.sim.units import instant_text
from raftviz.resources import asset_path
from raftviz.teaching.write_raft.attack_play import LONG_PATIENCE, AttackPlay, OwnFunctions
from raftviz.teaching.write_raft.attack_run import AttackRun, AttackScript
from raftviz.teaching.write_raft.blame import run_with_blame
from raftviz.tools.search.verdict.story import StoryScript


def run_storm(functions: OwnFunctions, code: str = "") -> AttackRun:
    """Return the run of the storm. This runs the functions, which ``code`` defines."""
    play = AttackPlay(_storm_script(), functions, patience=LONG_PATIENCE)
    run = attrs.evolve(run_with_blame(play, code), title="Your Raft in a storm")
    if run.is_harm:
        return run
    ending = (
        f"Your Raft came through the storm, and all {len(set(play.ticket_holders))} passengers have "
        "their seats. One run proves little, though: many mistakes get through this storm, too."
    )
    return attrs.evolve(run, ending=ending)


def _storm_script() -> AttackScript:
    """Return the storm's actions. Its captions and expectations only hold for Raft's rules."""
    scenario = parse_scenario(asset_path("scenarios", "storm.raft").read_text(encoding="utf-8"))
    lines = []
    for numbered in scenario.statements:
        match numbered.statement:
            case ActionStatement(act=act):
                lines.append(act_to_text(act))
            case RunUntilTime(time_us=time_us):
                lines.append(f"at {instant_text(time_us)}")
    story = StoryScript(scenario.settings, tuple(lines), is_timed=True)
    return AttackScript(story, waits=True, books_again=False)
