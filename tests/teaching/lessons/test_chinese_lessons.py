"""A lesson without spaces between its words names servers and has a length, like an English one."""

import pytest

from raftviz.core.sim.needs import Need, spaced
from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.authoring.lesson_length import words_of
from raftviz.teaching.lessons.model.need_words import WordPlace, needs_in
from raftviz.teaching.lessons.running.assumptions import _is_general
from tests.teaching.lessons.sample_lessons import lesson

LONG_STEP = "# 选举\n\n" + "多数" * 100


@pytest.mark.parametrize(
    ("text", "place", "need"),
    [
        ("让S2崩溃", WordPlace.PASSAGE, Need("server", "S2")),
        ("次にＳ２を止める", WordPlace.PASSAGE, Need("server", "S2")),
        ("是S2吧", WordPlace.ANSWERS, Need("offered_server", "2")),
        ("它的commitIndex是多少？", WordPlace.QUESTION, Need("commit_index")),
        ("那么x=1还在吗？", WordPlace.QUESTION, Need("value", spaced("x=1"))),
        ("Is x=苹果 lost?", WordPlace.QUESTION, Need("value", spaced("x=苹果"))),
        ("那么小王有票吗？", WordPlace.QUESTION, Need("name", spaced("小王"))),
    ],
)
def test_words_are_found_between_wide_letters(text, place, need):
    assert need in needs_in(text, place, ["小王"])


def test_a_part_of_a_latin_word_is_no_server():
    assert not [*needs_in("用TLS2连接", WordPlace.PASSAGE)]


def test_a_step_that_names_a_server_refers_to_the_picture():
    assert not _is_general(lesson("# 看\n\n现在S2已经崩溃。").steps[0])


def test_a_paragraph_has_many_words():
    assert words_of(lesson(LONG_STEP).steps[0]) == 100


def test_an_estimated_length_does_not_fail_the_check():
    assert not check_lesson(lambda _: lesson(LONG_STEP), set())
