"""Where the text of a lesson comes from: a file, or a generator."""

from datetime import date

import pytest

from raftviz.teaching.lessons.library.catalog import find_lesson, own_file
from raftviz.teaching.lessons.library.source import (
    LessonNotFoundError,
    LessonText,
    final_test_source,
    weekly_bug_source,
)

GENERATED = [final_test_source(12), weekly_bug_source(date(2027, 2, 3))]


@pytest.mark.parametrize("source", GENERATED, ids=str)
class TestGeneratedLesson:
    def test_its_name_finds_it(self, source):
        assert find_lesson(str(source)) == source

    def test_it_has_no_file(self, source):
        assert (LessonText(source, b"").path, own_file(source)) == (None, None)

    def test_a_file_with_its_name_is_another_lesson(self, source, tmp_path):
        path = tmp_path / f"{source}.md"
        path.write_bytes(LessonText.read(find_lesson("split-votes")).data)
        assert find_lesson(str(path)) == find_lesson(path.name, [tmp_path]) == path


def test_an_error_in_the_front_matter_is_reported_with_its_line_before_the_draw(tmp_path):
    text = LessonText(tmp_path / "a.md", b"---\ntitle: A\nvariant: hidden nothing\n---\n")
    with pytest.raises(LessonNotFoundError, match=r"a\.md:3: .*nothing"):
        text.with_draw(lambda _: 0)
