"""Tries the rules of a ``{fix}`` on a shared page and on the page of an assignment, in real browsers."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.teaching.lessons.control.fix_stories import (
    LET_RAFTVIZ_ATTACK,
    SKIP_ATTACKS,
    TRY_ANOTHER,
    TRY_OTHERS,
)
from tests.browsers.browser import BROWSERS, LAPTOP
from tests.browsers.homework_tablet import Tablet
from tests.teaching.lessons.sample_fixes import BODY, FIX_STEP, FOREVER, HEAD, RAFTS, VETO
from tests.teaching.lessons.sample_lessons import lesson
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import write_page

pytestmark = pytest.mark.long

LESSON = lesson(BODY, HEAD)
FIX = LESSON.steps[FIX_STEP].fix
NAMING = "That's Raft's rule"


@pytest.fixture(scope="module")
def folder(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("fixes")
    write_homework(folder / "week.html", OWN_LESSON, HEAD + BODY)
    write_page(folder / "shared.html", shared_step(LESSON, FIX_STEP))
    return folder


@pytest.fixture(scope="module", params=BROWSERS)
def started(request: pytest.FixtureRequest, tmp_path_factory) -> Iterator[Tablet]:
    tablet = Tablet(request.param, tmp_path_factory.mktemp("downloads"))
    tablet.resize(LAPTOP)
    yield tablet
    tablet.close()


@pytest.fixture
def student(started: Tablet, folder: Path) -> Tablet:
    """A browser that shows the question before the rules in homework."""
    started.open_unused(folder / "week.html")
    if started.texts("#home"):
        started.tap("#home")
    if started.texts("#name"):
        started.sign_in("Zoë", "41")
    started.tap(".item")
    started.go_on(".question")
    return started


def reach_rules(student: Tablet) -> Tablet:
    student.answer(0)
    student.go_on(".rules")
    return student


@pytest.fixture(params=["homework", "shared"])
def reader(request: pytest.FixtureRequest, started: Tablet, folder: Path) -> Tablet:
    """A browser that shows the rules on each kind of page."""
    if request.param == "homework":
        return reach_rules(request.getfixturevalue("student"))
    started.open(folder / "shared.html", paused=False)
    return started


def try_rule(reader: Tablet, option: int) -> None:
    reader.tap(".rules button", FIX.options[option].text)
    reader.tap(".fix .lead")


def test_nothing_tells_the_rules_apart_before_a_choice(reader: Tablet) -> None:
    rules = [option.text for option in FIX.options]
    assert reader.text(".fix") == "".join(["Choose a rule.", FIX.question, *rules])


def test_a_wrong_rule_fails_in_another_cluster_and_is_then_marked(reader: Tablet) -> None:
    try_rule(reader, FOREVER)
    assert FIX.failed in reader.text(".fix")
    reader.tap(".fix .lead", LET_RAFTVIZ_ATTACK)
    assert "another cluster" in reader.text(".fix")
    reader.tap(".fix .lead")
    assert FIX.options[FOREVER].because in reader.text(".fix")
    reader.tap(".fix .lead", TRY_ANOTHER)
    assert len(reader.texts(".rules .broken")) == 1
    assert NAMING not in reader.text("main")


def test_the_text_names_rafts_rule_once_it_has_held(reader: Tablet) -> None:
    try_rule(reader, RAFTS)
    assert NAMING not in reader.text("main")
    reader.tap(".fix .lead", LET_RAFTVIZ_ATTACK)
    reader.tap(".fix button", SKIP_ATTACKS)
    assert NAMING in reader.text("main")
    assert len(reader.texts(".fix .failed")) == 3


def test_another_rule_can_be_tried_after_rafts_has_held(reader: Tablet) -> None:
    try_rule(reader, RAFTS)
    reader.tap(".fix .lead", LET_RAFTVIZ_ATTACK)
    reader.tap(".fix button", SKIP_ATTACKS)
    reader.tap(".fix summary", TRY_OTHERS)
    try_rule(reader, VETO)
    reader.tap(".fix .lead", TRY_ANOTHER)
    assert len(reader.texts(".rules .broken")) == 1
    assert NAMING in reader.text("main")


def test_homework_shows_the_rules_only_after_the_question_they_would_answer(student) -> None:
    assert not student.find("#go").is_enabled()
    assert FIX.rafts_option.text not in student.text("main")


def test_homework_goes_on_without_a_choice(student: Tablet) -> None:
    reach_rules(student).tap("#go")
    assert student.text(".story h2") == "Later"


def test_homework_stores_nothing_about_the_rules(student: Tablet) -> None:
    stored = reach_rules(student).run("return JSON.stringify(localStorage)")
    try_rule(student, RAFTS)
    assert student.run("return JSON.stringify(localStorage)") == stored
