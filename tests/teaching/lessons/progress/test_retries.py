"""Questions that stay open after a wrong answer."""

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.lessons.progress.evidence_replay import replay
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.step_progress import Poll
from tests.teaching.lessons.progress.student import Student, after_restart
from tests.teaching.lessons.sample_hunts import hunt
from tests.teaching.lessons.sample_lessons import lesson

STEP = """
# Repair

Look.

```{predict} Which change helps?
- [x] This one
- [ ] That one
- [ ] Another one
try_again: yes
check: crashed(S1)
within: 1 ms
```

```{do}
crash S1
```
"""
RIGHT, WRONG, ALSO_WRONG = 0.0, 1.0, 2.0


def after(*values: float, text: str = STEP) -> Student:
    student = Student(lesson(text))
    for value in values:
        student.run.questions.answer(value, may_retry=True)
        student.save()
    return student


def test_wrong_answers_leave_the_question_open() -> None:
    step = after(WRONG, ALSO_WRONG).run.current
    assert step.question is not None
    assert step.tried(step.question) == [WRONG, ALSO_WRONG]


def test_a_wrong_answer_does_not_start_the_simulation() -> None:
    assert after(WRONG).run.session.count == after().run.session.count


def test_other_questions_take_one_answer() -> None:
    assert after(WRONG, text=STEP.replace("try_again: yes\n", "")).run.current.question is None


def test_a_wrong_answer_with_a_story_stays_the_one_that_a_hand_in_replays() -> None:
    student = after(text=STEP.replace("try_again: yes\n", ""))
    for value in (WRONG, RIGHT):
        student.run.questions.answer(value, may_retry=True, has_story=lambda _: True)
        student.save()
    of = student.run.lesson
    evidence = Evidence(tuple(student.store.evidence.attempts(work_keys(of))))
    (first,) = replay(evidence, lambda _: of).answers.values()
    assert (first.value, student.run.current.answers[1].value) == (WRONG, RIGHT)


def test_a_class_votes_once() -> None:
    run = after().run
    assert run.questions.answer(WRONG, Poll((0, 1, 0)), may_retry=True) is not None


@pytest.mark.parametrize("values", [(RIGHT,), (WRONG,), (ALSO_WRONG, WRONG, RIGHT)])
def test_only_the_first_answer_counts_also_in_the_replay(values: tuple[float, ...]) -> None:
    student = after(*values)
    of, is_right = student.run.lesson, values[0] == RIGHT
    evidence = Evidence(tuple(student.store.evidence.attempts(work_keys(of))))
    (first,) = replay(evidence, lambda _: of).answers.values()
    assert (first.value, first.is_right) == (values[0], is_right)
    assert [*student.store.answers(of.ids).values()] == [is_right]


@pytest.mark.parametrize("then", [(), (RIGHT,)], ids=["open", "answered"])
def test_a_resumed_question_keeps_its_wrong_answers(then: tuple[float, ...]) -> None:
    run = after(ALSO_WRONG, WRONG, *then, text=STEP + "\n# End\n\nA text.\n").run
    step = after_restart(after_restart(run)).current
    assert step.tried(step.step.predictions[0]) == [ALSO_WRONG, WRONG]


def test_a_restarted_step_resumes_without_wrong_answers() -> None:
    run = after(WRONG).run
    run.reset()
    assert not after_restart(run).current.wrong_tries


def test_a_wrong_repair_does_not_name_the_bug() -> None:
    body = "\n# A\n\n```{do}\nvariant-on hidden\n```\n\n```{predict} Which?\nanswers: code\n```\n"
    run = Student(hunt(body=body)).run
    assert run.questions.answer(WRONG, may_retry=True) is None
    assert hidden_variants(run.lesson, run.steps)


def test_a_retry_needs_answers_to_choose_from() -> None:
    with pytest.raises(ScriptError, match="try_again"):
        lesson("\n# A\n\n```{predict} Which term?\nanswer: term\ntry_again: yes\n```\n")
