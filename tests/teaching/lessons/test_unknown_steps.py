"""A link to a step that does not exist gets a message."""

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from tests.teaching.lessons.sample_lessons import HEAD

DATA = (HEAD + "# First\n\nA text.\n\n# The end {#summary #former}\n\nA text.\n").encode()


@pytest.mark.parametrize("step", ["", "first", "summary", "former"])
def test_a_known_step_has_no_fault(step):
    assert not decode_lesson(DATA, "own", "").step_fault(step)


@pytest.mark.parametrize("step", ["sumary", "Summary", "2", "The end", "the-end"])
def test_another_name_of_a_step_gets_its_id(step):
    assert "“summary”" in decode_lesson(DATA, "own", "").step_fault(step)


def test_a_slide_names_its_unknown_step(tmp_path):
    (tmp_path / "own.md").write_bytes(DATA)
    (slide,) = read_plan(b"---\ntitle: A\n---\n\n- 1 min: [A](lesson:own#lost)\n").slides
    assert "“lost”" in result_of(preparing(slide, tmp_path, ())).step_fault
