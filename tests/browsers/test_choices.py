"""Plays pages with choices in real browsers."""

from pathlib import Path

import attrs
import pytest
from selenium.webdriver import Keys

from raftviz.teaching.lessons.sharing import shared_run
from raftviz.teaching.lessons.sharing.run_choices import UNCHANGED, with_choices
from tests.browsers.browser import PHONE, Browser
from tests.browsers.page_fixtures import browser, started  # noqa: F401 - fixtures
from tests.ui.teaching.export.pages import BRANCHES, session_of, whole, write_page

pytestmark = pytest.mark.long

# ruff: noqa: F811 - the arguments of tests name the imported fixtures


@pytest.fixture(scope="module")
def page(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("pages") / "choices.html"
    return write_page(path, with_choices(whole(session_of(BRANCHES))))


def offered_at(browser: Browser, time_ms: float) -> list[str]:
    """Wait until the page has paused at a time, and return its choices."""
    browser.wait_until(lambda: browser.time_ms == time_ms and browser.text("#play") == "Play")
    return browser.texts(".chooser .choices button:not(.again)")


def test_a_reader_chooses_and_chooses_again_on_a_phone(browser, page):
    browser.resize(PHONE)
    browser.open(page)
    browser.press(*"+" * 12, Keys.SPACE)
    assert len(offered_at(browser, 1)) == 2
    browser.click(".chooser button", UNCHANGED)
    assert offered_at(browser, 150) == [UNCHANGED, "Crash S1"]
    browser.click(".chooser button", "Crash S1")
    assert offered_at(browser, 200) == [UNCHANGED, "Restart S1"]
    assert "S1: crashed" in browser.text(".unseen li")
    browser.click(".chooser button", "Restart S1")
    browser.wait_until(lambda: browser.text("#play") == "Replay")
    browser.click(".chooser button", "Choose again")
    assert offered_at(browser, 200) == [UNCHANGED, "Restart S1"]
    browser.click(".chooser button", "Previous choice")
    assert offered_at(browser, 150) == [UNCHANGED, "Crash S1"]
    assert browser.run("return document.documentElement.scrollWidth") <= PHONE[0]


def test_a_reader_chooses_with_the_keyboard(browser, page):
    browser.open(page)
    browser.press(Keys.RIGHT, Keys.RIGHT)
    drop = offered_at(browser, 1)[1]
    browser.press(Keys.TAB, Keys.ENTER)
    browser.wait_until(lambda: browser.time_ms > 1)
    assert drop in browser.text(".chooser p")
    browser.press(Keys.HOME)
    assert (browser.time_ms, browser.texts(".chooser")) == (0, [])


def test_choices_appear_only_after_the_answer(browser, qapp, tmp_path):
    session = session_of("cluster 3 seed=1\ntimeout S1\nat 100ms crash S1\nat 101ms")
    session.go_to_end()
    question = next(shared_run.suggested_questions(session.moment))
    prediction = shared_run.predicted(session, session.cursor, question)
    run = with_choices(attrs.evolve(whole(session), passages=(prediction,)), session.cursor)
    browser.open(write_page(tmp_path / "question.html", run))
    browser.press(*"+" * 12, Keys.END)
    assert (browser.time_ms, browser.texts(".chooser")) == (101, [])
    browser.click(".question button")
    browser.wait_until(lambda: browser.texts(".verdict"))
    browser.click(".chooser button", "Choose again")
    assert "Crash S2" in offered_at(browser, 101)
