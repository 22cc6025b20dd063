"""Helpers and samples that `test_page_form.py` shares with other tests."""

from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.lessons.slides.class_plan import read_plan
from tests.teaching.homework.graded_class import with_pools


def as_page(text: str) -> str:
    return text.replace("---\n", "---\nform: page\n", 1)


def with_lessons(text: str) -> Assignment:
    return read_assignment(with_pools(packed(read_plan(text.encode()), None, [])).text.encode())
