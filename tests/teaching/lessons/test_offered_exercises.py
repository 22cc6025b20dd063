"""The course's summaries offer each exercise once, when its lines have been taught."""

from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.running.offered_exercises import offered_exercises
from raftviz.teaching.write_raft.chapter import SHORT_TITLES
from raftviz.teaching.write_raft.exercises import EXERCISES
from tests.course import shipped_course, shipped_lessons

with shipped_course():
    NUMBERS = lesson_numbers()
    COURSE = {NUMBERS[file.name]: file.lesson for file in shipped_lessons() if file.name in NUMBERS}
    OFFERS = [
        (number, step, offered_exercises(lesson, at))
        for number, lesson in sorted(COURSE.items())
        for at, step in enumerate(lesson.steps)
    ]


def test_the_outline_has_the_exercises_in_their_order():
    assert list(SHORT_TITLES) == list(EXERCISES)


def test_each_exercise_is_offered_once():
    assert sorted(rule for _, _, rules in OFFERS for rule in rules) == sorted(EXERCISES)


def test_six_lessons_end_with_an_offer():
    ending = [
        number for number, step, rules in OFFERS if rules and step is COURSE[number].steps[-1]
    ]
    assert ending == [3, 6, 8, 9, 10, 11]


def test_an_exercise_is_offered_only_after_its_lines_were_in_a_summary():
    taught, early = set(), []
    for _, step, rules in OFFERS:
        taught.update(step.rule_ids)
        early += [rule for rule in rules if not taught.issuperset(EXERCISES[rule].lines)]
    assert early == []
