"""In challenges and lessons about bugs, a likely attempt meets the condition of its sentence."""

import pytest

from raftviz.core.scenario.parser import read_statements
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.session.state_cursor import StateCursor
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons

pytestmark = pytest.mark.slow

LESSONS = {file.name: file.lesson for file in shipped_lessons()}


@pytest.mark.parametrize(
    ("name", "step", "actions", "words"),
    [
        ("off-by-one", 3, "timeout S3; run 50ms", "both servers"),
        ("election-timer", 6, "timeout S3; run 500ms", "you started just one election"),
        ("sent-and-stored", 3, "crash S5; run 300ms", "still the leader"),
        ("late-copies", 3, "crash S1; run 400ms", "no other server is up"),
        ("unchecked-entries", 3, "release 2nd AppendEntries S2 -> S1; run 30ms", "harmless"),
        ("unwritten-entries", 2, "crash S2; restart S2", "after the restart"),
        ("told-too-early", 2, "crash S4; run 100ms", "correct program would do the same"),
        ("told-too-early", 2, "crash S2; crash S3; crash S4; run 200ms", "more than one copy"),
        ("four-servers", 6, "timeout S1; run 300ms", "No one won"),
        ("figure-8", 1, "copy S1 -> S3", "is committed"),
        ("leaderless", 1, "drop RequestVote * -> *; run 100ms", "Two votes"),
        (
            "repair",
            1,
            "restart S1; restart S2; restart S3; elect S2 with S1 S3",
            "The winner doesn't have Bob's",
        ),
        ("no-new-leader", 2, "crash S1; run 1s", "doesn't show the bug"),
        ("two-leaders", 2, "elect S1 with S2; elect S3; elect S3 with S2", "different terms"),
        ("a-wrong-balance", 2, "crash S3; restart S3; run 300ms", "exactly once"),
    ],
)
def test_an_attempt_has_its_sentence(name, step, actions, words):
    run = LessonRun(LESSONS[name])
    run.go(step - 1)
    if run.awaits_play:
        run.play_action()
    session, first = run.session, run.session.count
    draft = ScenarioDraft(run.lesson.settings)
    session.run_statements(read_statements(actions.replace("; ", "\n"), draft, 1))
    states = StateCursor(session.history, session.branch, first, first, session.checker)
    sentences = (
        result.sentence
        for count in range(first + 1, session.count + 1)
        for task in run.current.step.tasks
        for result in task.results
        if result.condition.holds(states.at(count))
    )
    assert words in next(sentences, "")


def test_each_challenge_ends_with_an_explanation():
    for step in (lesson.steps[0] for lesson in LESSONS.values() if lesson.is_challenge):
        assert step.all(Prose)[-1].line > step.tasks[-1].line, step.title
