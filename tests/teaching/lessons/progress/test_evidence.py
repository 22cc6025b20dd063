"""What counts for a student, and that a replay of the stored evidence gives the same result."""

import random
from pathlib import Path

import attrs
import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.settings import CORRECTIONS
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.library.source import final_test_source
from raftviz.teaching.lessons.model.evidence import (
    Attempt,
    Evidence,
    Forfeit,
    ProgressChange,
    TimedAction,
    step_ids,
)
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.lessons.progress import evidence_replay
from raftviz.teaching.lessons.progress.evidence_replay import replay
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.step_progress import Poll
from tests.teaching.lessons.progress.student import NO, TWO_STEPS, YES, Student, results
from tests.teaching.lessons.sample_lessons import ANY_FOLLOWER, CRASH, FIVE, lesson

(QUESTION,) = TWO_STEPS.ids.questions
(CRASH_TASK,) = step_ids(TWO_STEPS.steps[0])


def at_the_question() -> Student:
    student = Student(TWO_STEPS)
    student.crash(1)
    student.run.next()
    return student


class TestWhatCounts:
    def test_an_answer_counts_before_it_is_revealed(self) -> None:
        student = at_the_question()
        student.answer(YES)
        assert student.run.current.hidden_answer is not None
        student.run.reset()
        student.answer(NO)
        assert student.store.answers(TWO_STEPS.ids) == {QUESTION: False}
        assert results(student.replayed()) == {QUESTION: False}

    def test_an_answer_after_show_me_and_a_restart_earns_nothing(self) -> None:
        student = at_the_question()
        student.show_me()
        student.run.reset()
        student.answer(NO)
        assert student.store.answers(TWO_STEPS.ids) == results(student.replayed()) == {}

    def test_a_task_after_show_me_earns_nothing_in_a_later_session(self, tmp_path: Path) -> None:
        path = tmp_path / "progress.sqlite"
        Student(TWO_STEPS, ProgressStore(path)).show_me()
        student = Student(TWO_STEPS, ProgressStore(path))
        student.crash(1)
        assert student.replayed().tasks == set()

    def test_show_me_takes_no_earlier_points_away(self) -> None:
        student = Student(TWO_STEPS)
        student.crash(1)
        student.show_me()
        assert student.replayed().tasks == {CRASH_TASK}

    def test_the_step_after_a_skipped_step_counts(self) -> None:
        student = Student(TWO_STEPS)
        student.run.go(1)
        student.answer(NO)
        assert (results(student.replayed()), student.replayed().tasks) == ({QUESTION: True}, set())

    def test_an_answer_after_a_poll_earns_nothing(self) -> None:
        student = at_the_question()
        student.answer(YES, Poll((1, 0)))
        student.run.reset()
        student.answer(NO)
        assert results(student.replayed()) == {}

    @pytest.mark.slow
    @pytest.mark.parametrize("first", [YES, NO])
    @pytest.mark.parametrize("second", [YES, NO])
    def test_only_the_answer_about_the_lessons_cluster_counts(self, first, second) -> None:
        student = Student(lesson(ANY_FOLLOWER, FIVE))
        student.crash(5, 4)
        student.answer(first)
        student.run.reset()
        student.crash(5)
        student.answer(second)
        assert [*results(student.replayed()).values()] == [second == YES]

    @pytest.mark.parametrize(
        ("detour", "cause"),
        [
            (Student.show_me, Forfeit.SHOW_ME),
            (
                lambda student: (student.run.go(1), student.run.go(0), student.save()),
                Forfeit.SKIPPED,
            ),
            (lambda student: (student.run.go(1), student.answer(YES, Poll((1, 0)))), Forfeit.VOTE),
        ],
    )
    def test_a_forfeit_is_stored_with_its_cause(self, detour, cause: Forfeit) -> None:
        student = Student(TWO_STEPS)
        detour(student)
        stored = student.store.evidence.stored(work_keys(TWO_STEPS))
        assert [first_try.forfeit for first_try in stored.values()] == [cause]

    def test_a_slide_forfeits_nothing(self) -> None:
        student = Student(TWO_STEPS)
        student.run.is_slide = True
        student.show_me()
        assert student.store.evidence.stored(work_keys(TWO_STEPS)) == {}

    @pytest.mark.slow
    def test_a_test_counts_an_answer_about_a_changed_cluster(self) -> None:
        student = Student(read_file(final_test_source(1)))
        hosts = student.run.session.moment.state.hosts
        student.crash(min(at for at, host in hosts.items() if host.is_up))
        question = student.run.current.question
        student.answer(99.0 if question.kind == "number" else 1.0)
        (answer,) = student.run.current.answers.values()
        assert answer.departure is not None
        assert student.store.answers(student.run.lesson.ids) == {question.id: False}

    @pytest.mark.slow
    def test_a_skipped_question_of_a_final_test_stays_open(self) -> None:
        student = Student(read_file(final_test_source(1)))
        for number in (4, 2, 0):
            student.run.go(number)
            student.answer(student.run.questions.correct_answer(student.run.current.question).value)
        assert results(student.replayed()) == {f"question-{place}": True for place in (5, 3, 1)}


class TestReplay:
    @pytest.mark.slow
    @pytest.mark.parametrize("name", ["a-leader-falls", "what-is-committed", "was-it-luck"])
    def test_the_replay_confirms_what_the_window_has_stored(self, name: str) -> None:
        student = Student(read_file(find_lesson(name)))
        student.work(random.Random(1), extras=0.4)
        found, store = student.replayed(), student.store
        stored = store.evidence.stored(work_keys(student.run.lesson))
        own = {id_ for id_, first in stored.items() if not first.forfeit}
        assert found.problem == ""
        assert results(found) == store.answers(student.run.lesson.ids)
        assert found.tasks | found.answers.keys() == own != set()

    def test_a_task_is_not_finished_by_claiming_it(self) -> None:
        student = Student(TWO_STEPS)
        student.crash(1)
        (attempt,) = student.store.evidence.attempts(work_keys(TWO_STEPS))
        (change,) = attempt.changes
        other = change._replace(actions=(change.actions[0]._replace(text="crash S2"),))
        forged = Evidence((attrs.evolve(attempt, changes=(other,)),))
        assert replay(forged, lambda _: TWO_STEPS).tasks == set()

    @pytest.mark.parametrize(
        "change",
        [
            ProgressChange("next", 7),
            ProgressChange("answer", 1),
            ProgressChange("observe", kept=10**6, events=10**6),
            ProgressChange("observe", events=10**9, time_us=10**15),
            ProgressChange("observe", events=3, time_us=10**9),
            ProgressChange("observe", last=5),
            ProgressChange("observe", actions=(TimedAction(0, 0, "crash S9"),), events=1),
        ],
    )
    def test_an_impossible_change_is_reported(self, change: ProgressChange) -> None:
        found = replay(Evidence((Attempt((CRASH_TASK,), (change,)),)), lambda _: TWO_STEPS)
        assert found.problem
        assert found.tasks == set()


def lesson_of_two(setting: str = ""):
    cluster = f"latency=10ms disk=0ms no_op=off {setting}"
    head = f"---\ntitle: A test\nservers: 2\ncluster: {cluster}\nstart: leader S1 in term 2\n---\n"
    return lesson(f"{CRASH}\n# The end\n\nDone.\n", head)


def after_refused_commit(recheck: str) -> Student:
    student = Student(lesson_of_two(f"recheck={recheck}"))
    session = student.run.session
    student.wait(25_000)
    session.dispatch(act_from_text("request x=1 to S1", 2))
    student.wait(25_000)
    session.dispatch(act_from_text("decide AppendEntriesResponse S2 -> S1 with commit 0", 2))
    assert session.moment.network.is_overruled
    student.wait(600_000)
    student.crash(1)
    return student


@pytest.mark.parametrize("recheck", ["on", "off"])
def test_a_lesson_resumes_after_a_refused_commit_with_and_without_recheck(recheck: str) -> None:
    run = after_refused_commit(recheck).run
    assert resumed_run(lesson_of_two(), place_of(run)).session.count == run.session.count


@pytest.mark.parametrize("recheck", ["on", "off"])
def test_a_task_after_a_refused_commit_counts_with_and_without_recheck(recheck: str) -> None:
    student = after_refused_commit(recheck)
    attempts = student.store.evidence.attempts(work_keys(student.run.lesson))
    result = replay(Evidence((*attempts,)), lambda _: lesson_of_two())
    assert (result.tasks, result.problem) == ({CRASH_TASK}, "")


@pytest.mark.parametrize("remembers", ["on", "off"])
def test_a_task_after_a_late_vote_counts_with_and_without_remember_leader(remembers: str) -> None:
    def with_setting(setting: str) -> Lesson:
        cluster = f"latency=10ms disk=0ms no_op=off pre_vote=on {setting}"
        head = f"---\ntitle: A test\nservers: 3\ncluster: {cluster}\n---\n"
        return lesson(f"{CRASH}\n# The end\n\nDone.\n", head)

    student = Student(with_setting(f"remember_leader={remembers}"))
    for action, wait_us in (
        ("timeout S1", 25_000),
        ("hold RequestVote S1 -> S3", 30_000),
        ("deliver RequestVote S1 -> S3", 0),
        ("timeout S2", 200_000),
    ):
        student.run.session.dispatch(act_from_text(action, 3))
        student.wait(wait_us)
    assert student.run.session.moment.state.hosts[2].server.current_term == 1 + (remembers == "off")
    student.crash(1)
    attempts = student.store.evidence.attempts(work_keys(student.run.lesson))
    result = replay(Evidence((*attempts,)), lambda _: with_setting(""))
    assert (result.tasks, result.problem) == ({CRASH_TASK}, "")


@pytest.mark.parametrize("inherits", ["on", "off"])
def test_a_task_with_a_new_server_counts_with_and_without_inherit_links(inherits: str) -> None:
    def with_setting(setting: str) -> Lesson:
        start = "start: |\n  latency 1ms for S1\n  new-server\n"
        head = f"---\ntitle: A test\nservers: 3\ncluster: disk=0ms {setting}\n{start}---\n"
        return lesson(f"{CRASH}\n# The end\n\nDone.\n", head)

    student = Student(with_setting(f"inherit_links={inherits}"))
    for action in ("timeout S1", "members S1 S2 S3 S4"):
        student.run.session.dispatch(act_from_text(action, 4))
        student.wait(30_000)
    student.crash(1)
    attempts = student.store.evidence.attempts(work_keys(student.run.lesson))
    result = replay(Evidence((*attempts,)), lambda _: with_setting(""))
    assert (result.tasks, result.problem) == ({CRASH_TASK}, "")


@pytest.mark.parametrize("ignores", ["on", "off"])
def test_a_task_after_a_removal_counts_with_and_without_ignore_removed(ignores: str) -> None:
    def with_setting(setting: str) -> Lesson:
        head = f"---\ntitle: A test\nservers: 4\ncluster: disk=0ms {setting}\n---\n"
        return lesson(f"{CRASH}\n# The end\n\nDone.\n", head)

    student = Student(with_setting(f"ignore_removed={ignores}"))
    for action in ("timeout S1", "members S1 S2 S3", "cut S2 -> S1", "cut S3 -> S1", "heal"):
        student.run.session.dispatch(act_from_text(action, 4))
        student.wait(1_000_000)
    student.crash(1)
    attempts = student.store.evidence.attempts(work_keys(student.run.lesson))
    result = replay(Evidence((*attempts,)), lambda _: with_setting(""))
    assert (result.tasks, result.problem) == ({CRASH_TASK}, "")


def test_a_new_correction_is_undone_first_without_a_change_to_the_replay(monkeypatch) -> None:
    monkeypatch.setattr(evidence_replay, "CORRECTIONS", (*CORRECTIONS, "interrupts_writes"))
    settings = attrs.evolve(TWO_STEPS.settings, interrupts_writes=True)
    former = evidence_replay.before_correction(attrs.evolve(TWO_STEPS, settings=settings), ())
    assert former.settings == attrs.evolve(settings, interrupts_writes=False)
