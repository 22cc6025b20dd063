"""Tests of questions whose correct answer is marked, and has no condition."""

from textwrap import indent

from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from tests.teaching.slides.prepared_slides import prepared

QUESTION = """```{predict} How many votes does a candidate need among nine servers?
- [ ] 4 `because: Four is less than half.`
- [x] 5
- [ ] 9
because: Five of nine are a majority, also in term 7.
"""


def lesson(settings: str = "") -> Lesson:
    head = "---\ntitle: A\nseed: 1\nservers: 3\n---\n# Votes\n\nThink.\n\n"
    return decode_lesson(f"{head}{QUESTION}{settings}```\n".encode(), "a")


def slide(question: str, end: str = "until: any_leader") -> PreparedSlide:
    moment = f"```{{moment}}\nscenario: leader-crashes\n{end}\n```\n"
    plan = "---\ntitle: A\n---\n- 1 min: B\n" + indent(f"{moment}{question}```\n", "  ")
    return prepared(read_plan(plan.encode()).slides[0])


def test_the_marked_answer_appears_without_a_simulation() -> None:
    run = LessonRun(lesson())
    answer = run.questions.answer(1)
    assert (answer.is_right, answer.is_revealed, answer.correct.events) == (True, True, 0)


def test_another_answer_is_wrong() -> None:
    assert not LessonRun(lesson()).questions.answer(0).is_right


def test_with_until_the_answer_waits_for_the_simulation() -> None:
    answer = LessonRun(lesson("until: any_leader\n")).questions.answer(1)
    assert (answer.is_right, answer.is_revealed) == (True, False)


def test_the_checker_accepts_a_question_about_another_cluster() -> None:
    assert check_lesson(lambda _: lesson(), set()) == []


def test_a_slide_shows_the_marked_answer_at_its_last_stop() -> None:
    shown = slide(QUESTION)
    *earlier, last = (stop.state.revealed for stop in shown.stops)
    assert (len(earlier) > 1, set(earlier), last) == (True, {0}, 1)
    assert shown.slide_run.prediction.correct == 1


def test_a_still_slide_has_a_stop_for_the_question_and_one_for_the_answer() -> None:
    stops = slide(QUESTION, "at: 100 ms\nto: 100 ms").stops
    assert [(stop.state.revealed, stop.cursor.time_us) for stop in stops] == [
        (0, 100_000),
        (1, 100_000),
    ]


def test_the_question_of_a_slide_needs_no_until() -> None:
    question = "```{predict} A leader?\n- [ ] No\n- [x] Yes\ncheck: any_leader\nwithin: 400 ms\n"
    assert slide(question).slide_run.prediction.correct == 1
