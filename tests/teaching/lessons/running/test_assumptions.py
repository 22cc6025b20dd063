"""A student does something else than the text of a lesson assumes."""

import json

import pytest
from click.testing import CliRunner

from raftviz.cli.lessons import lessons
from raftviz.core.sim.actions.types import (
    Crash,
    EnableVariant,
    Partition,
    Pause,
    Request,
    Restart,
    SetLoss,
    Timeout,
)
from raftviz.teaching.lessons.authoring.extra_faults import find_fragile_answers
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.answers import implied_beliefs
from raftviz.teaching.lessons.running.explanations import fits_explanation
from tests.teaching.lessons.sample_lessons import ANY_FOLLOWER, FIVE, lesson, start_lesson

YES, NO = 0, 1

THREE = ANY_FOLLOWER.replace("crash S5", "crash S3")


WAIT = """
# Wait

S1 is the leader.

```{until} Send a command.
did(request) >= 1
```

```{solution}
request a=1
```
"""


def act(run, *actions):
    for action in actions:
        run.session.dispatch(action)
        run.observe()


def watch(run):
    run.session.advance_to(run.session.time_us + 600_000)
    run.observe()


def after(*actions):
    run = start_lesson(ANY_FOLLOWER, FIVE)
    act(run, *actions)
    return run


@pytest.mark.parametrize(
    "actions",
    [
        [Crash(5)],
        [Crash(2)],
        [Crash(5), Request("b=1")],
        [Crash(5), Crash(4), Restart(4)],
    ],
    ids=["the solution", "another follower", "a harmless request", "a corrected mistake"],
)
def test_the_explanation_stays_if_it_fits_the_actions(actions):
    answer = after(*actions).questions.answer(NO)
    assert answer.departure is None
    assert answer.is_scored


@pytest.mark.parametrize(
    "extra",
    [
        [Crash(4), Crash(3)],
        [Crash(4)],
        [Crash(1)],
        [Pause(4)],
        [Partition(((4,),))],
        [Timeout(2)],
        [SetLoss(0.5)],
        [EnableVariant("commit_any_term")],
    ],
    ids=str,
)
def test_an_extra_fault_is_reported_before_the_answer_and_costs_no_point(extra):
    run = after(Crash(5), *extra)
    assert run.current.question_departure is not None
    answer = run.questions.answer(NO)
    assert answer.departure is not None
    assert not answer.is_scored


def test_the_expected_answer_keeps_its_point_although_the_run_has_another_result():
    run = after(Crash(5), Crash(4), Crash(3))
    answer = run.questions.answer(YES)
    assert answer.correct.value == NO
    assert answer.is_scored
    assert answer.is_right


def test_an_answer_after_a_departure_implies_no_belief():
    assert implied_beliefs(after(Crash(5)).questions.answer(NO))
    assert not implied_beliefs(after(Crash(5), Crash(4)).questions.answer(NO))


def test_a_choice_that_the_task_allows_can_contradict_the_explanation():
    assert after(Crash(1)).questions.answer(YES).departure is not None


def test_another_correct_answer_is_a_departure_even_if_the_cluster_looks_the_same():
    body = ANY_FOLLOWER.replace('check: committed("y=2")', "check: did(request) == 1")
    run = start_lesson(body, FIVE)
    act(run, Crash(5), Request("b=1"))
    assert run.current.question_departure is None
    assert run.questions.answer(YES).departure is not None


def test_the_notice_disappears_when_the_student_corrects_the_mistake():
    run = after(Crash(5), Crash(4))
    run.session.dispatch(Restart(4))
    assert run.observe()
    assert run.current.question_departure is None


def test_an_action_between_the_answer_and_its_result_is_a_departure():
    run = after(Crash(5))
    answer = run.questions.answer(NO)
    act(run, Crash(1))
    assert answer.has_verdict
    assert answer.departure is not None
    assert answer.is_scored  # It was stored before the action.


def test_an_action_after_the_result_changes_nothing():
    run = after(Crash(5))
    answer = run.questions.answer(NO)
    watch(run)
    act(run, Crash(1))
    assert answer.departure is None


def test_the_words_of_a_step_without_work_are_true_after_a_detour():
    run = start_lesson(f"{WAIT}\n# Read\n\nS3 follows.\n{ANY_FOLLOWER}", FIVE)
    act(run, Crash(3), Request("a=1"))
    assert run.next_without_detour()
    assert run.session.moment.state.hosts[3].is_up


@pytest.mark.parametrize(
    ("text", "stays"),
    [
        ("A majority is enough.", True),
        ("[All servers run](fact:followers == 4).", False),
        ("This is term 1.", False),
        ("Time passes.\n\n```{do}\nrun 1ms\n```", False),
        ("See the voter.\n\n```{labels}\nS3: the voter\n```", False),
    ],
)
def test_a_summary_keeps_the_students_cluster_unless_it_refers_to_the_picture(text, stays):
    run = start_lesson(f"{WAIT}\n# Summary\n\n{text}\n", FIVE)
    act(run, Crash(3), Request("a=1"))
    assert run.next_without_detour()
    assert run.session.moment.state.hosts[3].is_up != stays


@pytest.mark.parametrize(("text", "crashed"), [("A follower is down.", 2), ("S5 is down.", 5)])
def test_the_students_choice_stays_unless_the_next_step_names_a_server(text, crashed):
    run = start_lesson(f"{ANY_FOLLOWER}\n# Read\n\n{text}\n", FIVE)
    act(run, Crash(2))
    run.questions.answer(YES)
    watch(run)
    assert run.next_without_detour()
    assert not run.session.moment.state.hosts[crashed].is_up


@pytest.mark.parametrize(("actions", "crashed"), [([Crash(2), Crash(3)], 2), ([Crash(1)], 5)])
def test_a_question_returns_to_the_students_own_position_if_it_fits(actions, crashed):
    run = after(*actions)
    run.return_to_question()
    assert [at for at, host in run.session.moment.state.hosts.items() if not host.is_up] == [
        crashed
    ]
    assert run.questions.answer(NO).is_scored
    assert not run.current.is_solved_by_lesson


def test_another_correct_answer_is_noticed_before_the_answer():
    run = start_lesson(ANY_FOLLOWER.replace('committed("y=2")', "did(request) == 1"), FIVE)
    act(run, Crash(5), Request("b=1"))
    assert not run.questions.check_verdict()


class TestAFaultInAnEarlierStep:
    @pytest.fixture
    def run(self):
        run = start_lesson(WAIT + ANY_FOLLOWER, FIVE)
        act(run, Partition(((3, 4),)), Request("a=1"))
        assert run.next_without_detour()
        return run

    def test_is_gone_when_the_step_begins(self, run):
        assert not run.session.moment.state.network.groups

    def test_stays_on_its_branch(self, run):
        run.go(0)
        assert run.session.moment.state.network.groups

    def test_is_gone_in_the_resumed_lesson(self, run):
        resumed = resumed_run(run.lesson, place_of(run))
        assert (resumed.number, resumed.session.count) == (1, run.session.count)
        assert not resumed.session.moment.state.network.groups

    def test_back_and_next_keep_the_finished_step(self, run):
        act(run, Crash(5))
        run.questions.answer(YES)
        watch(run)
        run.go(0)
        run.next_without_detour()
        assert run.current.is_done

    def test_is_gone_after_a_restart(self, run):
        run.reset()
        act(run, Crash(5))
        assert run.number == 1
        assert run.questions.answer(YES).departure is None

    def test_is_gone_when_the_lesson_shows_the_solution(self, run):
        run.show_solution()
        assert not run.session.moment.state.network.groups

    def test_a_restart_keeps_the_progress_of_earlier_steps(self, run):
        before = run.steps[0]
        run.reset()
        assert run.steps[0] is before


@pytest.mark.parametrize(
    ("answer", "because", "fits"),
    [
        ("leader", "The first timeout decides.", True),
        ("leader", "S2 has the longest log.", False),
        ("leader.term", "Each election increases the term.", True),
        ("leader.term", "The term is 2.", False),
    ],
)
def test_an_explanation_fits_another_server_or_number_unless_it_names_one(answer, because, fits):
    body = f"# A\n\nB\n\n```{{predict}} C?\nanswer: {answer}\nbecause: {because}\n```\n"
    assert fits_explanation(lesson(body).steps[0].predictions[0], 3, 2) is fits


def test_the_explanation_of_a_wrong_answer_fits_only_the_expected_answer():
    body = ANY_FOLLOWER.replace("because: S1", "id: s1").replace(
        " and the other followers are a majority.", ""
    )
    explained = body.replace("`believes: commit_any_term`", "`because: Four are running.`")
    assert fits_explanation(lesson(body, FIVE).steps[0].predictions[0], NO, YES)
    assert not fits_explanation(lesson(explained, FIVE).steps[0].predictions[0], NO, YES)


@pytest.mark.parametrize(("who", "fits"), [("Its", True), ("S2's", False)])
def test_an_explanation_that_names_no_server_fits_each_clicked_server(who, fits):
    point = "```{point} Who will lead?\nservers: S2, S3\nchoose: one\nwhere: it == leader\n"
    body = f"# A\n\nText.\n\n{point}until: any_leader\nbecause: {who} timer expired first.\n```\n"
    assert fits_explanation(lesson(body).steps[0].predictions[0], 1, 0) is fits


class TestTheCheck:
    def test_reports_the_crash_that_changes_the_answer(self, tmp_path):
        path = tmp_path / "mine.md"
        path.write_text(FIVE.replace("servers: 5", "servers: 3") + THREE, encoding="utf-8")
        result = CliRunner().invoke(lessons, ["check", "--json", str(path)])
        (note,) = json.loads(result.output)[0]["notes"]
        assert result.exit_code == 0
        assert "S2" in note["sentence"]
        assert "“No”" in note["sentence"]
        assert note["sentence"] in CliRunner().invoke(lessons, ["check", str(path)]).output

    @pytest.mark.slow
    def test_tries_a_partition_if_no_crash_changes_the_answer(self):
        body = ANY_FOLLOWER.replace('check: committed("y=2")', "check: did(partition) == 0")
        assert len(find_fragile_answers(lesson(body, FIVE))) == 1

    def test_reports_nothing_if_the_answer_stays_the_same(self):
        body = ANY_FOLLOWER.replace('check: committed("y=2")', "check: crashed(S5)")
        assert find_fragile_answers(lesson(body, FIVE)) == []
