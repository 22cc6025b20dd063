"""A line of a ``{bugfix}`` can be reworded like a question."""

from raftviz.teaching.lessons.model.blocks import Bugfix
from raftviz.teaching.lessons.parsing.editions import edition_of
from tests.teaching.lessons.sample_lessons import lesson

HEAD = "---\ntitle: Code\n---\n"
FIRST = "# Step\n\n```{bugfix}\nold()\nrest()\n---\nright()\n```\n"
REWORDED = FIRST.replace("old()", "new()\nwas: old()")


def test_reworded_code_keeps_the_edition():
    assert edition_of((HEAD + REWORDED).encode()) == edition_of((HEAD + FIRST).encode())


def test_students_only_see_the_new_code():
    (code,) = (it for it in lesson(REWORDED, HEAD).steps[0].blocks if isinstance(it, Bugfix))
    assert code == Bugfix(code.line, "new()\nrest()", "right()")
