"""The students' copy of an assignment has no notes, but work on it counts like work on the original."""

from io import BytesIO

import pytest
from PIL import Image

from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.student_copy import student_copy
from raftviz.teaching.homework.work_matching import carry_over
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.embedded_files import embedded_lesson, file_directives
from tests.teaching.homework.graded_class import assignment
from tests.teaching.homework.sample_assignments import QUESTION, answered, file_of

ORIGINAL = f"""{QUESTION}
  ```{{session}}
  raft 2
  cluster 3
  bookmark "Start"
  note The exam asks this
  at 5ms
  ```
"""
COPY = student_copy(assignment(ORIGINAL))


def points(store):
    return [item.points for item in score(assignment(ORIGINAL), file_of(COPY, store)).items]


def test_the_copy_of_a_copy_is_the_same():
    assert student_copy(assignment(COPY)) == COPY != ORIGINAL


def test_the_teachers_file_grades_work_on_the_copy():
    assert points(answered(COPY, 0)) == [2]


def test_work_on_a_copy_with_notes_counts_for_one_without():
    store = answered(ORIGINAL, 0)
    carry_over(store, assignment(COPY))
    assert points(store) == [2]


def photo(comment):
    Image.new("RGB", (8, 8)).save(file := BytesIO(), "JPEG", comment=comment)
    return file.getvalue()


DRAWING = b"<svg xmlns='http://www.w3.org/2000/svg' width='8' height='8'><!-- /home/ann --></svg>"


@pytest.mark.parametrize(
    ("name", "data"),
    [("a.jpg", photo("/home/ann")), pytest.param("a.svg", DRAWING, marks=pytest.mark.slow)],
    ids=["photo", "drawing"],
)
def test_the_copy_has_only_the_pixels_of_a_picture(name, data):
    text = f"---\ntitle: A\n---\n# One\n\n![A]({name})\n\n```{{predict}} Is it?\n- [x] Yes\n- [ ] No\n```\n"
    files = file_directives("mine", text, {name: data})
    plan = ClassPlan("A", (Slide(0, "A", lesson="mine", directives=files, points=1),))
    copy = student_copy(assignment(plan.text))
    picture = embedded_lesson(read_plan(copy.encode()).slides[0]).pictures[name]
    assert (Image.open(BytesIO(picture)).size, b"/home/ann" in picture) == ((8, 8), False)
