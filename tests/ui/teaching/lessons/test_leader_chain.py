"""A lesson can draw a chain of leaders in place of the stage."""

from html import escape

import pytest
from PySide6.QtGui import QFont

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.stop_pages import stop_pages
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointed_places
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import block_of, write_page
from tests.ui.user import open_window

pytestmark = pytest.mark.usefixtures("qapp")

SENTENCE = "No first thief exists."
HEAD = """---
title: A proof
seed: 1
start: leader S1 in term 2
---
# Question
Think.
```{predict} Is Raft safe?
- [x] Yes
- [ ] No
```
# Summary
Read.
"""
LEADERS = "has 2: S1\nlacks 3\nlacks leader U\n"
LESSON = HEAD + f"```{{chain}} Thieves\nentry: Bob\narrows: helper\n{LEADERS}- {SENTENCE}\n```\n"


def sheet_of(text: str, height: int = 600):
    run = LessonRun(read_lesson(text, "own"))
    run.go(1)
    return GrowingDiagram(900, height, QFont().family(), 13).sheet_at(run.session.moment)


def labels_of(text: str) -> list[str]:
    return [it.text for it in sheet_drawing(sheet_of(text), LIGHT) if isinstance(it, Label)]


def test_only_a_leader_with_the_entry_has_a_tile():
    assert labels_of(LESSON).count("Bob") == 1


def test_only_a_leader_without_the_entry_has_an_arrow():
    assert labels_of(LESSON.replace("lacks 3", "has 3")).count("helper") == 1


def test_arrows_move_no_leader():
    without = sheet_of(LESSON.replace("arrows: helper\n", ""))
    assert without.chain.discs == sheet_of(LESSON).chain.discs


def test_a_chain_fits_a_low_sheet():
    assert sheet_of(LESSON, 200).height <= 200 < sheet_of(LESSON).height


def test_a_chain_keeps_the_edition():
    assert edition_of(LESSON.encode()) == edition_of(HEAD.encode())


@pytest.mark.parametrize("lines", ["has 2\n", 3 * LEADERS, LEADERS + "lcks 4\n"])
def test_a_wrong_list_of_leaders_is_an_error(lines):
    with pytest.raises(ScriptError, match="chain"):
        read_lesson(LESSON.replace(LEADERS, lines), "own")


@pytest.mark.slow
class TestOutsideTheWindow:
    def test_a_page_has_the_chain(self, tmp_path):
        path = write_page(tmp_path / "page.html", shared_step(read_lesson(LESSON, "own"), 1))
        assert SENTENCE in str(block_of(path, "data")["symbols"])

    def test_a_homework_page_has_the_chain(self, tmp_path):
        write_homework(path := tmp_path / "homework.html", OWN_LESSON, LESSON)
        assert SENTENCE in str(block_of(path, "data")["symbols"])

    def test_a_handout_has_the_chain(self):
        part = HandoutPart("", (read_lesson(LESSON, "own"), range(2)))
        sections = result_of(composing("", [part], answers=True))
        assert any(escape(SENTENCE) in section.html for section in sections)

    def test_exported_slides_have_the_chain(self, tmp_path):
        (tmp_path / "own.md").write_text(LESSON, encoding="utf-8")
        plan = read_plan(b"---\ntitle: Class\n---\n\n- 5 min: [Proof](lesson:own)\n")
        slide = result_of(preparing(plan.slides[0], tmp_path, ()))
        assert result_of(stop_pages("", slide))[-1].has_diagram


@pytest.mark.slow
class TestInTheWindow:
    @pytest.fixture
    def stage(self, qtbot, tmp_path):
        (path := tmp_path / "own.md").write_text(LESSON, encoding="utf-8")
        with open_window(qtbot, Session.of_settings(Settings())) as person:
            person.window.lessons.load(str(path))
            person.window.lessons.steps.answer(0)
            person.window.lessons.steps.next()
            yield person.window.stage

    def test_screen_readers_get_the_sentences(self, stage):
        (thing,) = stage.diagram.accessible_things()
        assert SENTENCE in thing.words

    def test_a_pointer_finds_no_covered_card(self, stage):
        assert pointed_places(read_pointer("card:S1", 5), stage) == []
