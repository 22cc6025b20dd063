"""Write the homework of simulated students, who make mistakes, act at different times and stop early."""

from collections.abc import Iterator
from pathlib import Path
from random import Random

from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.hand_in import submission_with
from raftviz.teaching.homework.submission import Submission, submission_bytes
from raftviz.teaching.lessons.model.blocks import Solution
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence, step_ids
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.runner import LessonRun

ASSIGNMENT = b"""---
title: Homework 1
---

- 3 points: [A leader crashes](lesson:a-leader-falls)
- 3 points: [Replicating a command](lesson:replicating-a-command)
- 4 points: [Partitions](lesson:partitions)
- 10 points: [Test](test:questions)
"""

_NAMES = ("Łukasz Żak", "李明", "=1+1", "Ada Lovelace", "Émile O'Neil, Jr.", "علی‌رضا", "Zoë Müller")


def write_class(assignment: Assignment, students: int, folder: Path) -> None:
    """Write one file for each student. The same arguments always give the same files."""
    for submission in simulated_submissions(assignment, students):
        (folder / submission.file_name).write_bytes(submission_bytes(submission))


def simulated_submissions(assignment: Assignment, students: int) -> Iterator[Submission]:
    """Yield the work of each student. The students write no code."""
    for number in range(students):
        random, student_id = Random(number), str(20_001 + number)
        name, skill = _NAMES[number % len(_NAMES)], random.uniform(0.4, 1)
        evidence = {
            item.id: simulated_work(item.lesson_for(student_id), random, skill)
            for item in assignment.items
            if not item.rule
        }
        yield submission_with(assignment, name, student_id, evidence)


def simulated_work(lesson: Lesson, random: Random, skill: float) -> Evidence:
    """Work through a lesson. ``skill`` is the probability that the student knows an answer."""
    run = LessonRun(lesson)
    for step in lesson.steps:
        run.blocks.finish_fix()
        _answer_questions(run, random, skill)
        for placed in (
            statement for solution in step.all(Solution) for statement in solution.statements
        ):
            run.session.advance_to(run.session.time_us + random.randrange(500))
            run.session.run_statements((placed,))
            run.observe()
            _answer_questions(run, random, skill)
        if random.random() < (1 - skill) / 20 or not run.next():
            break
    ids = tuple(id_ for step in lesson.steps for id_ in step_ids(step))
    draw = lesson.candidates.index(lesson.hidden_variant) if lesson.candidates else 0
    return Evidence((Attempt(ids, run.current.log.changes, draw),))


def _answer_questions(run: LessonRun, random: Random, skill: float) -> None:
    step = run.current
    while (question := step.question) or step.open_measurements or step.action_to_play:
        if step.action_to_play:
            run.play_action()
            continue
        if question is None:
            run.observer.accept_measurements(run.current.open_measurements)
            continue
        value = run.questions.correct_answer(question).value or 0
        if random.random() >= skill:
            choices = question.choices(run.lesson.servers) or (value, value + 1)
            value = random.choice([choice for choice in choices if choice != value])
        run.questions.answer(value)
        if waiting := run.current.hidden_answer:
            run.session.advance_to(waiting.correct.time_us)
            run.observe()
