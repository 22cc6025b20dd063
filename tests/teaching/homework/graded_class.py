"""A small assignment, and the files of students for it."""

from functools import cache
from pathlib import Path
from random import Random

import attrs

from raftviz.benchmarks.simulated_class import simulated_work
from raftviz.system.generators import result_of
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.gradebook import Gradebook
from raftviz.teaching.homework.grading import grade_files
from raftviz.teaching.homework.packing import drawing_pools
from raftviz.teaching.homework.submission import Submission, submission_bytes
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.slides.class_plan import ClassPlan

HEAD = "---\ntitle: Week 1\n---\n\n"
PLAN = f"{HEAD}- 6 points: [Crash](lesson:a-leader-falls)\n"


@cache
def assignment(text: str = PLAN) -> Assignment:
    return read_assignment(text.encode())


def with_pools(plan: ClassPlan) -> ClassPlan:
    """Draw the tests whose links need a pool. Old links stay."""
    return result_of(drawing_pools(plan, plan.slides, lambda _: None))


class _Patient(Random):
    """Random numbers with which a simulated student never stops early."""

    def random(self) -> float:
        return 0.5


@cache
def work(skill: float = 1, text: str = PLAN, student_id: str = "1") -> Evidence:
    return simulated_work(assignment(text).items[0].lesson_for(student_id), _Patient(0), skill)


def submission(student_id="1", name="Ada", evidence=None, text=PLAN, **changes) -> Submission:
    own = assignment(text)
    items = {own.items[0].id: work() if evidence is None else evidence}
    made = Submission(own.id, own.title, own.fingerprint, name, student_id, items)
    return attrs.evolve(made, **changes)


def hand_in(folder: Path, made: Submission, prefix: str = "") -> Path:
    path = folder / f"{prefix}{made.file_name}"
    path.write_bytes(submission_bytes(made))
    return path


def grade(*paths: Path, text: str = PLAN, runs_code: bool = False) -> Gradebook:
    *_, book = grade_files(assignment(text), paths, jobs=0, runs_code=runs_code)
    assert isinstance(book, Gradebook)
    return book
