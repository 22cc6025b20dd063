"""The task about a careless snapshot is finished only when the snapshot has done harm."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons
from tests.teaching.lessons.running.wanderer import make_move


@pytest.mark.slow
@pytest.mark.parametrize(
    ("moves", "is_done"),
    [
        (["compact S1"], False),
        (["compact S2", "compact S1", "copy S2 -> S1"], False),
        (["compact S1", "compact S2", "copy S2 -> S1"], False),
        (["compact S3", "compact S1", "copy S2 -> S1"], True),
    ],
)
def test_the_task_demands_that_s1_skips_the_committed_gate(moves, is_done) -> None:
    (found,) = (found for found in shipped_lessons() if found.path.name == "16-snapshots.md")
    run = LessonRun(found.lesson)
    for earlier in run.lesson.steps[:4]:
        run.solve(earlier)
        run.next()
    run.play_action()
    for move in moves:
        make_move(run, act_from_text(move, run.lesson.settings.servers))
    assert bool(run.current.done_tasks) == is_done
