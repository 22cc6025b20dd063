"""Looking for a lesson parses none of the built-in ones."""

import pytest

from raftviz.cli.lesson_runs import check_scenario_name
from raftviz.files.scenario_files import UnreadableError
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import LessonNotFoundError
from raftviz.teaching.lessons.parsing.outline import shipped_files, shipped_summaries


@pytest.fixture(autouse=True)
def only_own_files_are_parsed(monkeypatch):
    def read_own(source, read=catalog.read_file):
        assert not catalog.is_bundled(source)
        return read(source)

    monkeypatch.setattr(catalog, "read_file", read_own)


def test_an_unknown_lesson_is_refused():
    with pytest.raises(LessonNotFoundError, match="why-agree"):
        catalog.find_lesson("why-agre")


def test_a_mistyped_run_gets_a_lesson_as_its_suggestion():
    with pytest.raises(UnreadableError, match="why-agree"):
        check_scenario_name("why-agre")


def test_a_former_name_leads_to_a_lesson_that_had_it():
    former = {it.path: it.ids.former_names for it in shipped_summaries() if it.ids.former_names}
    name = next(iter(former.values()))[0]
    assert name in former[catalog.find_lesson(name)]


def test_own_lessons_leave_out_the_built_in_ones(tmp_path):
    (tmp_path / "mine.md").write_bytes(shipped_files()[0].read_bytes())
    found = catalog.own_lessons([catalog.shipped_folder(), tmp_path, tmp_path])
    assert [(file.name, file.fault) for file in found] == [("mine", "")]
