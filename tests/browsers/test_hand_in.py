"""In real browsers, ``hand_in.js`` chooses the same tests and writes the same files as the window."""

import json
from collections.abc import Callable
from functools import cache
from typing import Any

import pytest

from raftviz.system.text_rules import id_fault, name_fault, normal_id
from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.corrections import correction_of
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.page_form import PageItem, hand_in_data
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import Submission, read_submission, submission_bytes
from raftviz.ui.teaching.export.page_html import WEB_FILES
from tests.browsers.page_fixtures import browser, started  # noqa: F401 - fixtures
from tests.teaching.homework.graded_class import assignment
from tests.teaching.homework.page_items import page_items
from tests.teaching.homework.sample_assignments import FOUR, QUESTION, THREE, as_page, with_lessons
from tests.ui.teaching.homework.assignment_steps import do_steps, wait_for_list, window_of
from tests.ui.teaching.homework.homework_window import open_item

pytestmark = pytest.mark.long

# ruff: noqa: F811 - the arguments of tests name the imported fixtures

SCRIPT = WEB_FILES / "hand_in.js"

TEXT = f"""{as_page(QUESTION).replace("Week 1", "Übung 1")}
- 6 points: [Crash](lesson:a-leader-falls)
- 3 points: [Rounds](test:rounds?questions=3)
"""

NAMES = [
    "Łukasz  Żak ",
    "李明" * 30,
    "علی‌رضا",
    "😀" * 60,
    '</script>"\\',
    "ΟΔΟΣ ẞ İı",
    "Ａ\u3000７\x85",
]
NAMES += ["a" + "ü" * 59, "Zoe\u0308\ufeff", "__proto__"]

Call = Callable[..., Any]


@cache
def prepared() -> tuple[Assignment, list[PageItem], dict[str, object]]:
    homework = with_lessons(TEXT)
    items = [*page_items(homework)]
    return homework, items, hand_in_data(homework, items)


@pytest.fixture
def call(browser) -> Call:
    """Calls a function of ``HandIn``."""
    script = f"{SCRIPT.read_text('utf-8')} return HandIn[arguments[0]](...JSON.parse(arguments[1]))"
    return lambda name, *values: browser.driver.execute_script(script, name, json.dumps(values))


def handed_in(call: Call, answers: dict[str, float]) -> Submission:
    return read_submission(call("file", prepared()[2], "Ada", "7", answers)["text"].encode())


def first_key() -> str:
    return prepared()[1][0].variants[0].questions[0].key


def test_an_id_chooses_the_same_rounds(call: Call) -> None:
    homework, _, data = prepared()
    item = homework.items[-1]
    assert [call("variant", data, item.id, id_) for id_ in NAMES] == [*map(item.variant, NAMES)]


def test_the_same_names_and_ids_are_refused(call: Call) -> None:
    for text in ("", " \u200d", "😀" * 60, "😀" * 61, "a\x07", "a\ud800", "ﬃ" * 21):
        assert call("nameFault", text) == name_fault(text)
        assert call("idFault", text) == id_fault(normal_id(text))


def test_the_file_has_the_same_name_and_bytes(call: Call) -> None:
    for name in NAMES:
        file = call("file", prepared()[2], name, name, {first_key(): 1})
        read = read_submission(file["text"].encode())
        assert (read.name, read.student_id) == (" ".join(name.split()), normal_id(name))
        assert (file["name"], file["text"].encode()) == (read.file_name, submission_bytes(read))


def test_each_typed_number_has_a_valid_checksum(call: Call) -> None:
    for number in (-0.0, 2.5, 1e-4, -1.5e-5, 1e-7, 1e-30, 1e17, 1e21, 1e300):
        (evidence,) = handed_in(call, {first_key(): number}).evidence.values()
        assert evidence.attempts[0].changes[0].value == number


def test_unanswered_questions_do_not_count(call: Call) -> None:
    homework, items, _ = prepared()
    last = items[1].variants[0].questions[-1]
    result = score(homework, handed_in(call, {last.key: last.answer.value}))
    assert [item.correct_parts for item in result.items] == [0, 1, 0]


def test_a_file_is_graded_with_a_corrected_key(call: Call) -> None:
    corrected = with_lessons(TEXT.replace(THREE + FOUR, "  - [x] Four\n  - [ ] Three\n"))
    data = correction_of(prepared()[0].data, corrected.data).data
    assert score(assignment(data.decode()), handed_in(call, {first_key(): 1})).total == 2


def test_the_same_answers_give_the_same_points_as_in_the_window(
    call: Call, qtbot, tmp_path
) -> None:
    homework, items, _ = prepared()
    (tmp_path / "week.plan.md").write_bytes(homework.data)
    answers = {}
    with window_of(qtbot, tmp_path, "") as person:
        lessons = person.window.lessons
        lessons.progress.store.identify("Ada", "7")
        for number, page_item in enumerate(items):
            before = lessons.run
            open_item(person, number)
            qtbot.waitUntil(lambda before=before: lessons.run is not before, timeout=60_000)
            run = lessons.run
            do_steps(person, len(run.lesson.steps), wrong=1)
            wait_for_list(qtbot, person)
            # After a wrong try, a question can stay open.
            given = {
                answer.question.id: [*step.tried(answer.question), answer.value][0]
                for step in run.steps.values()
                for answer in step.answers.values()
            }
            (variant,) = (
                offered for offered in page_item.variants if offered.lesson.name == run.lesson.name
            )
            answers |= {asked.key: given[asked.answer.question.id] for asked in variant.questions}
        in_window = score(homework, submission_of(lessons.progress.store, homework, "Ada", "7"))
    assert 0 < in_window.total < in_window.possible
    assert score(homework, handed_in(call, answers)) == in_window
