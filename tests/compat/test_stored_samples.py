"""The places, the homework and the runs of edition 16 still open, whole.

Bea and Carl have left lesson 3 in its first and in its second part. Bea has also done the assignment ``week`` from its
page, with one wrong answer, and the teacher has run her code. ``edited-demo`` is ``demo`` after “Edit slides…”.
``test_stored_code.py``, ``test_stored_pointers.py`` and ``test_stored_classes.py`` check the other samples.
"""

from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.files.session_file import SessionFile, SessionLoader
from raftviz.system.generators import result_of
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.hand_in import expected_score
from raftviz.teaching.homework.scoring import codes_of
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import read_plan_bytes
from tests.compat import stored_meaning, stored_results
from tests.compat.stored_editions import stored, unpacked

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

EDITION = 16

OWN_CAPTIONS = {
    "S1 has sold Ann a seat.",
    "Only now does Ann get her “ticket”.",
    "Two votes of three are enough.",
}
"""The teacher has typed these. raftviz can reword the other captions, but no stop may lose its caption."""


@pytest.mark.parametrize("student", stored(EDITION, "places"))
def test_a_student_continues_in_either_part_of_a_lesson(student, tmp_path_factory):
    store = ProgressStore(unpacked(EDITION, "work", tmp_path_factory) / "progress.sqlite", student)
    text, expected = LessonText.read(find_lesson("a-leader-falls")), stored(EDITION, "places")
    assert store.progress_in(text.parse().ids).steps == {*expected[student]["finished"]}
    assert stored_meaning.first_answers(store) == expected[student]["first answers"]
    assert stored_meaning.resumed_work(store, text) == expected[student]["place"]


@pytest.mark.parametrize("file", ["week.plan.md", "week.html"])
class TestHomework:
    @pytest.fixture
    def folder(self, tmp_path_factory) -> Path:
        return unpacked(EDITION, "assignment", tmp_path_factory)

    @pytest.fixture
    def assignment(self, folder, file):
        return read_assignment(read_plan_bytes(folder / file))

    @pytest.fixture
    def handed_in(self, folder):
        return read_submission((folder / "Bea-101-Week.raftviz-homework").read_bytes())

    def test_it_keeps_its_fingerprint(self, assignment):
        assert [assignment.id, assignment.fingerprint] == stored(EDITION, "points")["assignment"]

    def test_it_keeps_its_points_if_the_code_survives(self, assignment, handed_in):
        points = {item.item_id: item.points for item in expected_score(assignment, handed_in).items}
        assert points == stored(EDITION, "points")["points"]

    def test_the_students_function_is_attacked(self, assignment, handed_in):
        (code,) = codes_of(assignment, handed_in).values()
        assert (code.rule, code.has_attacks) == ("may_vote", True)
        assert "return voted_for in (0, candidate_id)" in code.text


def opened(text: str) -> Session:
    loader = SessionLoader(text)
    result_of(loader.working())
    assert not loader.notice  # It would report a wrong checksum.
    return loader.session


@pytest.fixture(params=["as stored", "saved again"])
def run(name: str, request, tmp_path_factory) -> Session:
    path = unpacked(EDITION, "runs", tmp_path_factory) / f"{name}.raft"
    session = opened(path.read_text(encoding="utf-8"))
    if request.param == "as stored":
        return session
    file = SessionFile(session)
    result_of(file.writing())
    return opened(file.written)


@pytest.mark.parametrize("name", ["sites-and-load"])
def test_a_run_keeps_its_sites_and_the_fate_of_its_load(run):
    found = stored_results.sites_and_writes(run) | stored_results.marked_run(run)
    assert found == stored(EDITION, "sites")


def without_generated_words(slide: dict) -> dict:
    captions = [text if text in OWN_CAPTIONS else bool(text) for text in slide["captions"]]
    return slide | {"captions": captions}


@pytest.mark.parametrize("name", stored(EDITION, "talks"))
def test_a_demo_keeps_its_slides_stops_captions_and_notes(run, name):
    found, expected = stored_results.talk(run), stored(EDITION, "talks")[name]
    assert [*map(without_generated_words, found)] == [*map(without_generated_words, expected)]
