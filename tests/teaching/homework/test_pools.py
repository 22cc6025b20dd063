"""A saved assignment contains its lessons and its tests, so later changes of raftviz do not affect it."""

import base64
import zlib
from collections import Counter
from functools import cache

import pytest

from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import PAGE_VARIANTS, read_assignment
from raftviz.teaching.homework.assignment_check import check_with_homework, homework_warnings
from raftviz.teaching.homework.hand_in import submission_with
from raftviz.teaching.homework.packing import drawing_pools, packed
from raftviz.teaching.homework.quiz_pool import POOL_SIZE
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.lessons.final_test import generator
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import GeneratedLesson, LessonNotFoundError
from raftviz.teaching.lessons.model.final_test_numbers import NEW_TESTS, name_of_test
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.example_tests import with_example_test
from tests.teaching.homework.graded_class import HEAD, assignment, work
from tests.teaching.homework.page_items import page_items

pytestmark = pytest.mark.slow

LINK = "test:rounds?topics=terms&questions=2"
PLAN = f"{HEAD}- 4 points: [A]({LINK})\n"


@cache
def saved(text: str = PLAN, earlier: str = "") -> str:
    """Return the file that *Set homework…* writes over the file ``earlier``."""
    slides = read_plan(earlier.encode()).slides if earlier else ()
    plan = packed(read_plan(text.encode()), None, (), slides)
    return result_of(drawing_pools(plan, slides, lambda _: None)).text


def with_pool(*lines: str) -> str:
    return PLAN + "".join(f"  {line}\n" for line in (f"```{{pool}} {LINK}", *lines, "```"))


@pytest.fixture
def drawn(monkeypatch) -> str:
    """A saved assignment. Afterwards, generating a question fails the test."""
    text = saved()
    monkeypatch.setattr(generator, "_places", lambda _: pytest.fail("a test was generated"))
    return text


def test_a_saved_test_is_done_and_graded_without_a_generator(drawn):
    own = assignment(drawn)
    assert [*own.items[0].preparing("7")] == []
    made = submission_with(own, "Ada", "7", {LINK: work(1, drawn, "7")})
    assert score(own, made).total == 4


def test_a_class_of_300_shares_the_tests_of_a_pool_evenly(drawn):
    (item,) = assignment(drawn).items
    students = Counter(item.edition(str(1_000 + student)) for student in range(300))
    assert len(students) >= 0.9 * POOL_SIZE
    assert max(students.values()) <= 15


def test_page_and_window_give_a_student_the_same_test(drawn):
    own = assignment(drawn.replace("title:", "form: page\ntitle:", 1))
    (on_page,) = page_items(own)
    assert len(on_page.variants) == PAGE_VARIANTS
    for student in map(str, range(30)):
        shown = on_page.variants[on_page.item.variant(student)]
        assert shown.text.data == on_page.item.text_for(student).data


def test_saving_again_keeps_the_pool_also_if_the_test_is_ticked_again(drawn):
    assert saved(drawn, drawn) == saved(PLAN, drawn) == drawn


def test_another_pool_is_another_version(drawn):
    assert assignment(with_pool("AAAA")).fingerprint != assignment(drawn).fingerprint


def test_the_example_in_a_handout_is_no_test_of_a_student():
    (slide,) = read_plan(saved().encode()).slides
    (item,) = assignment(saved()).items
    assert with_example_test(slide).lesson not in map(name_of_test, item.pool.numbers)


@pytest.mark.parametrize("text", [PLAN, with_pool("AAAA").replace("questions=2", "questions=3", 1)])
def test_a_link_without_its_own_pool_says_how_to_draw_one(text):
    with pytest.raises(ScriptError, match="Assign homework"):
        read_assignment(text.encode())


@pytest.mark.parametrize(
    "data", [b"text", zlib.compress(b"a" * 10**7), zlib.compress(b"abc")[:-3], zlib.compress(b"\xff")],
    ids=["not compressed", "huge", "cut", "no text"],
)  # fmt: skip
def test_a_damaged_test_is_refused(data, tmp_path):
    text = with_pool(base64.b64encode(data).decode())
    with pytest.raises(LessonNotFoundError, match="damaged"):
        assignment(text).items[0].lesson_for("7")
    (path := tmp_path / "a.plan.md").write_text(text, "utf-8")
    assert [fault.line for fault in check_with_homework(path, set())] == [5]


def test_a_saved_assignment_passes_the_check(drawn, tmp_path):
    (path := tmp_path / "a.plan.md").write_text(drawn, "utf-8")
    assert check_with_homework(path, set()) == [*homework_warnings(path)] == []


@pytest.mark.parametrize("link", ["test:practice?questions=1&edition=4", "lesson:a-leader-falls"])
class TestAnOldLink:
    def test_it_stays_when_the_assignment_is_saved_again(self, link):
        text = f"{HEAD}- 1 point: [A]({link})\n"
        assert saved(text, text) == text

    def test_the_check_says_how_to_get_the_current_questions(self, link, tmp_path):
        (path := tmp_path / "a.plan.md").write_text(f"{HEAD}- 1 point: [A]({link})\n", "utf-8")
        (warning,) = homework_warnings(path)
        assert "a new title" in warning.sentence
        assert "edition" not in warning.sentence


@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize(
    "name",
    ["a-leader-falls", "bug-of-the-week-2027-05", "final-test-12", name_of_test(NEW_TESTS[0])],
)
def test_a_new_assignment_contains_each_kind_of_lesson_under_its_own_name(name):
    (item,) = assignment(saved(f"{HEAD}- 1 point: [A](lesson:{name})\n")).items
    assert item.is_embedded
    assert item.work_keys("7")[0] == work_keys(catalog.read_file(catalog.find_lesson(name)))[0]


def test_a_final_test_that_can_change_must_be_in_the_file():
    text = f"{HEAD}- 1 point: [A](lesson:{name_of_test(NEW_TESTS[0])})\n"
    with pytest.raises(ScriptError, match="Assign homework"):
        read_assignment(text.encode())
    assert assignment(saved(text, text)).items[0].is_embedded


def test_work_on_a_final_test_counts_only_for_its_text():
    test = catalog.read_file(catalog.find_lesson(name_of_test(NEW_TESTS[0])))
    other = catalog.read_file(
        GeneratedLesson(test.name, lambda: generator.final_test(NEW_TESTS[1]))
    )
    assert not {*work_keys(test)} & {*work_keys(other)}
