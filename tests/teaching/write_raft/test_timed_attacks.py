"""Mistakes in terms, timers and indexes end in harm, and correct solutions come to none."""

import pytest

from raftviz.core.sim.message_rules import MESSAGE_RULES
from raftviz.teaching.write_raft.attack import Attacker
from raftviz.teaching.write_raft.attack_play import AttackPlay
from raftviz.teaching.write_raft.attack_run import AttackScript
from raftviz.teaching.write_raft.timed_attacks import timed_attacks
from tests.teaching.write_raft.correct_solutions import CORRECT_SOLUTIONS
from tests.teaching.write_raft.student_code import StudentCode
from tests.teaching.write_raft.typical_mistakes import TYPICAL_MISTAKES

HURTS_NO_PASSENGER = "lets_a_late_response_lower_the_indexes"


def plays(code: StudentCode) -> list[AttackPlay]:
    scripts = (AttackScript(story, waits=True) for story in timed_attacks(code.rule))
    return [AttackPlay(script, {code.rule: code.function}) for script in scripts]


@pytest.mark.slow
@pytest.mark.parametrize(
    "mistake",
    [
        mistake
        for mistake in TYPICAL_MISTAKES
        if mistake.rule in MESSAGE_RULES and mistake.name != HURTS_NO_PASSENGER
    ],
    ids=lambda mistake: mistake.name,
)
def test_a_typical_mistake_ends_in_harm(mistake: StudentCode) -> None:
    assert Attacker(mistake.rule, mistake.function).replay_attacks()


@pytest.mark.parametrize(
    "solution",
    [solution for solution in CORRECT_SOLUTIONS if solution.rule in MESSAGE_RULES],
    ids=lambda solution: solution.name,
)
def test_a_correct_solution_comes_to_no_harm(solution: StudentCode) -> None:
    assert {play.is_harm for play in plays(solution)} == {False}
