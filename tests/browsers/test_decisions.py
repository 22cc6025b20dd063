"""Plays a page with a decision in real browsers."""

import attrs
import pytest
from selenium.webdriver import Keys

from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.sharing.lesson_parts import PagePart
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from tests.browsers.page_fixtures import browser, started  # noqa: F401 - fixtures
from tests.teaching.slides.decision_slides import slide_of
from tests.teaching.slides.prepared_slides import prepared
from tests.ui.teaching.export.pages import write_page

pytestmark = pytest.mark.long

# ruff: noqa: F811 - the arguments of tests name the imported fixtures


def test_a_deciding_reader_sees_neither_the_past_nor_the_network(qapp, browser, tmp_path):
    lesson = read_file(find_lesson("a-leader-falls"))
    at = next(at for at, step in enumerate(lesson.steps) if [*step.all(DecisionQuestion)])
    shared = attrs.evolve(shared_step(lesson, at), parts=frozenset(PagePart))
    browser.open(write_page(tmp_path / "page.html", shared))
    browser.press(Keys.END)
    browser.wait_until(lambda: browser.texts(".question"))
    asked = browser.time_ms, browser.text(".unseen li")
    browser.press(Keys.ARROW_LEFT, Keys.HOME)
    assert (browser.time_ms, browser.text(".unseen li")) == asked
    assert not browser.texts(".chapters li")
    assert not browser.find(".timeline").is_displayed()
    browser.click(".question button")
    browser.skip_own_story()
    browser.wait_until(browser.find(".timeline").is_displayed)


def test_the_facts_of_a_decision_wait_until_they_are_true(qapp, browser, tmp_path):
    (shared,) = prepared(slide_of("RequestVote S3 -> S2")).shared_runs("Mine")
    browser.open(write_page(tmp_path / "page.html", shared))
    assert "You've already voted for S1" not in browser.text("body")
    browser.press(Keys.END)
    browser.wait_until(lambda: browser.texts(".question"))
    assert "You've already voted for S1" in browser.text(".question")


def test_a_wrong_decision_in_a_teachers_moment_plays_up_to_the_rule(qapp, browser, tmp_path):
    (shared,) = prepared(slide_of("RequestVote S3 -> S2")).shared_runs("Mine")
    browser.open(write_page(tmp_path / "page.html", shared))
    browser.run("const wait = setTimeout; window.setTimeout = run => wait(run)")
    browser.press(Keys.END)
    browser.click(".question button", "Yes")
    browser.wait_until(lambda: browser.texts(".own-story .judged.broken"))
    assert not browser.find(".cluster").is_displayed()
    assert browser.text(".rule")
