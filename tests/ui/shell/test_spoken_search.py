"""A screen reader hears the results of the search, and the text that a result opens."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from raftviz.teaching.lookup import articles
from raftviz.ui.shell.palette.contents import open_article
from raftviz.ui.shell.palette.dialog import CommandPalette
from tests.ui.listener import listening
from tests.ui.user import quiet_session

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window):
    return shared_window.open(quiet_session())


@pytest.fixture
def hear(person):
    with listening(person) as hear:
        yield hear


@pytest.fixture
def palette(person):
    person.press("Ctrl+P")
    opened = person.window.findChildren(CommandPalette)[-1]
    QTest.keyClicks(opened.line, "event")
    yield opened
    opened.reject()
    person.return_to_window()


@pytest.mark.parametrize("key", [Qt.Key.Key_Down, Qt.Key.Key_Up])
def test_an_arrow_key_announces_the_result(hear, palette, key):
    QTest.keyClick(palette.line, key)
    assert palette.current.title in hear()


def test_a_pause_in_typing_announces_the_first_result(hear, palette):
    assert palette.typing.isActive()
    palette.typing.timeout.emit()
    assert palette.results[0].title in hear()


@pytest.mark.long
@pytest.mark.parametrize(
    "listed",
    [articles.question_articles, articles.rule_articles, lambda: articles.glossary_articles(())],
)
def test_an_opened_answer_is_announced(person, hear, listed):
    article = next(iter(listed()))
    open_article(person.window.context, article)
    assert article.text.splitlines()[0] in hear()
