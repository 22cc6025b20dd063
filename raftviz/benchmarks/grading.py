"""Measure how fast the homework of a class is graded."""

import os
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from raftviz.benchmarks.simulated_class import ASSIGNMENT, write_class
from raftviz.benchmarks.workload import Figures
from raftviz.system.garbage_collection import relax_gc
from raftviz.system.generators import result_of
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.gradebook import Gradebook
from raftviz.teaching.homework.grading import grade_files
from raftviz.teaching.homework.packing import drawing_pools, packed
from raftviz.teaching.slides.class_plan import read_plan

STUDENTS = 120

_JOBS = 2


def measure(students: int = STUDENTS) -> Figures:
    """Measure the grading of files with three lessons and a personal test each."""
    relax_gc()
    plan = result_of(drawing_pools(packed(read_plan(ASSIGNMENT), None, ()), (), lambda _: None))
    assignment = read_assignment(plan.text.encode())
    with tempfile.TemporaryDirectory() as folder:
        write_class(assignment, students, Path(folder))
        return measure_folder(assignment, Path(folder))


def measure_folder(assignment: Assignment, folder: Path) -> Figures:
    """Grade a folder with new processes. On Windows, the processor time omits these processes."""
    began_s, used_s = time.perf_counter(), sum(os.times()[:4])
    steps = grade_files(assignment, [folder], jobs=_JOBS)
    book = next(step for step in steps if isinstance(step, Gradebook))
    return {
        "students": len(book.rows),
        "problems": len(book.problems),
        "seconds": time.perf_counter() - began_s,
        "processor_s": sum(os.times()[:4]) - used_s,
    }


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as a line of text."""
    yield (
        "grading: {students:,} files (three lessons and a test each) in {seconds:.1f} seconds with two "
        "processes, using {processor_s:.1f} seconds of CPU time"
    ).format_map(figures)
