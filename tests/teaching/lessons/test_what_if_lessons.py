"""Tests that the lessons about luck and about odd servers are true, and tests of the directive ``{futures}``."""

from itertools import product

import attrs
import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import FuturesTask, Prose
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.futures_goals import OTHER_MOMENT, obstacles
from raftviz.tools.experiments.sweep import run_study
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.outcome import FollowedFate
from raftviz.tools.futures.question import FollowedEntry, FuturesQuestion
from tests.teaching.lessons.lesson_steps import holds, step_of
from tests.teaching.lessons.sample_lessons import lesson

LUCK, ODD = "was-it-luck", "one-odd-server"


def futures_in(step):
    """Return the text of a step, and the results of the futures that its tasks ask for."""
    run = step_of(LUCK, step)
    session, blocks = run.session, run.current.step
    questions = [task.question for task in blocks.all(FuturesTask)]
    results = [Futures(session.moment, session.checker, q, jobs=0).complete() for q in questions]
    return " ".join(prose.text for prose in blocks.all(Prose)), *results


def wins(summary):
    return {server: group.share.count for server, group in summary.leaders.items() if server}


def perform(run, text):
    statements = parse_scenario(f"raft 1\ncluster 3\n{text}").statements
    assert not run.session.run_statements(statements)


def solved(step):
    run = step_of(ODD, step)
    for _ in run.solving(run.current.step):
        pass
    assert run.current.is_done
    return run


def waited_ms(run):
    """Return the time from the last action, which is a request, to the displayed time."""
    session = run.session
    assert holds(run, "waiting == 0")
    sent_us = max(record.time_us for record in session.branch.acts(0, session.count))
    return (session.time_us - sent_us) / 1_000


def test_the_crash_leaves_one_older_log_and_one_uncommitted_entry():
    run = step_of(LUCK, "a-hundred-futures")
    assert holds(run, 'committed("x=1") and copies("x=1") == 4 and not has(S5, "x=1")')
    assert holds(run, 'not committed("y=2") and copies("y=2") == 2 and has(S2, "y=2")')


def test_with_its_timer_kept_s3_wins_all_futures():
    assert wins(futures_in("a-hundred-futures")[1]) == {3: 100}


@pytest.mark.slow
def test_with_fresh_timers_three_servers_win_about_equally_often():
    text, summary = futures_in("draw-the-timers-again")
    assert wins(summary) == {2: 36, 3: 30, 4: 34}
    assert summary.leaders[3].share.words in text
    later = step_of(LUCK, "how-exact-is-36-of-100").current.step.all(Prose)
    assert summary.leaders[2].share.interval_words in later[0].text


@pytest.mark.long
def test_only_the_committed_entry_survives_in_all_futures():
    text, committed, uncommitted = futures_in("which-entries-survive")
    assert committed.fates[FollowedFate.COMMITTED].share.count == 100
    survivors = [
        outcome for outcome in uncommitted.outcomes if outcome.fate is FollowedFate.COMMITTED
    ]
    assert f" {len(survivors)} " in text
    assert (len(survivors), sum(survivor.leader == 2 for survivor in survivors)) == (38, 36)


@pytest.mark.long
def test_a_thousand_futures_have_the_count_and_the_interval_of_the_text():
    text, summary = futures_in("how-exact-is-36-of-100")
    assert summary.leaders[2].share.words in text
    assert summary.leaders[2].share.interval_words in text
    assert 5 not in wins(summary)


@pytest.mark.parametrize(
    ("step", "took_ms"),
    [
        ("do-you-remember", 22),
        ("the-disk-of-the-leader", 121),
        ("write-and-send-in-parallel", 21),
    ],
)
def test_a_command_takes_as_long_as_the_explanation_says(step, took_ms):
    run = solved(step)
    assert waited_ms(run) == took_ms
    assert f"{took_ms} ms" in run.current.step.all(Question)[0].because


def test_the_lease_lasts_400_ms():
    settings = step_of(ODD, "one-fast-clock").current.step.study.scenario.settings
    assert settings.cluster.lease_beats * settings.heartbeat_us == 400_000


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "step", "solutions"),
    [
        (ODD, "slow-followers", ["100ms 100ms"]),
        (ODD, "two-slow-disks", ["on 1ms", "on 25ms"]),
        (ODD, "one-fast-clock", ["100% 175%", "100% 200%"]),
        ("reads-with-leases", "the-clock-of-the-leader", ["60%", "70%", "80%"]),
        ("reads-with-leases", "a-safety-margin", ["20%"]),
    ],
)
def test_only_the_values_that_the_text_explains_meet_the_goal(name, step, solutions):
    study, found = step_of(name, step).current.step.study, []
    for chosen in product(*(enumerate(slider.values) for slider in study.sliders)):
        positions, values = zip(*chosen, strict=True)
        result = run_study(study, positions)
        assert not result.notes
        if result.meets_goal:
            found.append(" ".join(values))
    assert found == solutions


def test_a_follower_with_a_correct_clock_protects_the_lease():
    run = step_of(ODD, "do-you-remember")
    perform(run, "clock 200% for S3\nrun 100ms\npartition S1 | S2 S3\nrun 320ms")
    perform(run, "request get x to S1 from C2\nrun 30ms")
    assert holds(run, "answered == 2 and leaders == 1")


@pytest.mark.parametrize(
    ("change", "is_accepted"),
    [
        ({}, True),
        ({"runs": 1_000, "condition": "any_leader"}, True),
        ({"runs": 10}, False),
        ({"fresh_timers": False}, False),
        ({"followed": FollowedEntry(3, 1)}, False),
        ({"until_leader": True}, False),
    ],
)
def test_only_the_futures_that_a_task_asks_for_finish_it(change, is_accepted):
    run = step_of(LUCK, "which-entries-survive")
    asked = FuturesQuestion(fresh_timers=True, followed=FollowedEntry(2, 1))
    found = obstacles(run.current, run.session.moment, attrs.evolve(asked, **change))
    assert [not obstacle for obstacle in found.values()] == [is_accepted]


def test_the_futures_of_a_later_moment_finish_no_task():
    run = step_of(LUCK, "a-hundred-futures")
    perform(run, "until any_leader")
    found = obstacles(run.current, run.session.moment, FuturesQuestion())
    assert [*found.values()] == [OTHER_MOMENT]


@pytest.mark.parametrize(
    "line", ["runs: 0", "runs: many", "runs: 10001", "entry: 3", "fresh_timers: 2", "seed: 1"]
)
def test_a_wrong_setting_of_a_futures_task_is_reported(line):
    with pytest.raises(ScriptError, match=line.partition(":")[0]):
        lesson(f"\n# A\n\nText.\n\n```{{futures}} Do it.\n{line}\n```\n")
