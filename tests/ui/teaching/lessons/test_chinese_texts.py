"""The window names a missing font, and respects the words and sentences of Chinese texts."""

import pytest
from PySide6.QtWidgets import QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.needs import has_quote
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.theme import missing_font
from tests.teaching.lessons.sample_lessons import lesson_file

STEP = "# 选举\n\n请看。\n\n```{predict} 会吗？\n- [x] 会。\n- [ ] 不。\n```\n"


@pytest.fixture
def person(shared_window, monkeypatch):
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    yield shared_window.open(Session.of_settings(Settings(seed=4)))
    shared_window.end_class()


@pytest.mark.slow
def test_a_lesson_names_the_missing_font(person, tmp_path):
    person.window.lessons.open(lesson_file(tmp_path, STEP))
    assert "Noto Sans CJK" in person.window.lessons.active.notice


@pytest.mark.slow
def test_a_lesson_with_its_font_has_no_notice(person, tmp_path, monkeypatch):
    monkeypatch.setattr(missing_font, "can_draw", lambda _: True)
    person.window.lessons.open(lesson_file(tmp_path, STEP))
    assert not person.window.lessons.active.notice


@pytest.mark.slow
def test_a_class_plan_names_the_missing_font(person, tmp_path):
    path = tmp_path / "class.plan.md"
    path.write_text("---\ntitle: A\n---\n- 3 min: 讨论\n", encoding="utf-8")
    person.window.class_plans.open(str(path))
    assert "Noto Sans CJK" in person.status


def test_the_message_names_another_script(monkeypatch):
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    assert "Thai" in missing_font.missing_font_message("S1 → ก")


@pytest.mark.slow
def test_the_correct_answer_gets_no_second_full_stop(person, tmp_path):
    person.window.lessons.open(lesson_file(tmp_path, STEP))
    person.window.lessons.steps.answer(1)
    texts = " ".join(label.text() for label in person.window.findChildren(QLabel))
    assert "会。" in texts
    assert "会。." not in texts


def test_a_pointer_finds_words_inside_a_label():
    assert has_quote("已经投票给S2了", "S2")
