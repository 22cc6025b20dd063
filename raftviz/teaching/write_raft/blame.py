"""Find the call that caused a harm. A first difference from Raft can be innocent, so each suspect is tested."""

import sys
from bisect import bisect_left
from collections.abc import Container

import attrs

from raftviz.teaching.write_raft.attack_play import AttackPlay
from raftviz.teaching.write_raft.attack_run import AttackRun, BlamedCall
from raftviz.teaching.write_raft.value_text import named_arguments, value_text

_SUSPECTS = 6
"""How many of the first differences from Raft are tested on their own."""


def run_with_blame(play: AttackPlay, code: str = "") -> AttackRun:
    """Return a run with the call that caused its harm. With Raft's rules, its script has to be harmless.

    ``code`` is the text of the student's file.
    """
    run = play.to_run()
    if not (run.is_harm and play.answers):
        return run

    def prevents(mended: Container[int]) -> bool:
        return not AttackPlay(run.script, play.functions, mended).is_harm

    positions = range(len(play.answers))
    guilty = next((at for at in positions[:_SUSPECTS] if prevents({at})), None)
    is_repeated = False
    if guilty is None:
        # Raft's answers from this call on prevent the harm, but from the next one on, they're too late.
        guilty = bisect_left(
            positions[1:], x=True, key=lambda at: not prevents(range(at, sys.maxsize))
        )
        is_repeated = not prevents({guilty})
    answer = play.answers[guilty]
    record = next(iter(play.world.branch.records(answer.event, answer.event + 1)))
    arguments = named_arguments(answer.rule, answer.arguments, code)
    call = BlamedCall(
        answer.rule, record.part, answer.event, arguments, value_text(answer.result), is_repeated
    )
    return attrs.evolve(run, call=call)
