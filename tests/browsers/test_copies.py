"""Plays pages that a web server sends, or that a browser has saved again."""

from collections.abc import Iterator
from pathlib import Path

import attrs
import pytest
from selenium.webdriver import Keys

from raftviz.files.startup_document import open_session
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from tests.browsers.browser import BROWSERS, Browser
from tests.browsers.page_server import served
from tests.teaching.lessons.sample_lessons import lesson
from tests.ui.teaching.export.homework_pages import TWO_TASKS
from tests.ui.teaching.export.pages import session_of, step_of, whole, write_page

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("qapp")]

TITLE = "Wahl für 选举 ✓"


@pytest.fixture(scope="module", params=BROWSERS)
def browser(request: pytest.FixtureRequest) -> Iterator[Browser]:
    browser = Browser(request.param)
    yield browser
    browser.close()


@pytest.fixture(scope="module")
def page(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    run = attrs.evolve(whole(session_of("cluster 3\ntimeout S1\nat 60ms")), title=TITLE)
    path = tmp_path_factory.mktemp("pages") / "run.html"
    return write_page(path, run, step_of("what-is-committed", 4))


def saved_again(browser: Browser, page: Path, folder: Path) -> Path:
    """Use a page, and save its current elements, as *Webpage, Complete* does."""
    browser.open(page)
    browser.click("#help")
    browser.click("#next-slide")
    copy = folder / "copy.html"
    head = "<!DOCTYPE html>\n<!-- saved from url=(0014)about:internet -->\n"
    html = browser.run("return document.documentElement.outerHTML")
    copy.write_text(head + html, encoding="utf-8", newline="\r\n")
    return copy


def at_the_end(browser: Browser, page: Path | str) -> tuple[object, ...]:
    browser.open(page)
    browser.press(Keys.END)
    texts = browser.texts("option, #about p, .unseen li")
    return browser.driver.title, browser.find("body").text, texts


@pytest.mark.parametrize("charset", ["iso-8859-1", "shift_jis"])
def test_a_page_plays_whichever_encoding_the_server_names(browser, page, charset):
    with served(page, charset) as address:
        assert at_the_end(browser, address) == at_the_end(browser, page)
        assert browser.driver.title == TITLE


def test_the_check_mark_of_an_answer_does_not_depend_on_the_encoding(browser, page):
    with served(page, "iso-8859-1") as address:
        browser.open(address)
    browser.click("#next-slide")
    browser.click(".choices button", "Yes")
    browser.press(Keys.END)
    assert browser.run("return document.querySelector('.judged').textContent").startswith("✓ ")


def test_a_page_that_a_browser_saved_plays_like_the_original(browser, page, tmp_path):
    copy = saved_again(browser, page, tmp_path)
    assert at_the_end(browser, copy) == at_the_end(browser, page)


def test_raftviz_opens_a_page_that_a_browser_saved(browser, page, tmp_path):
    copy = saved_again(browser, page, tmp_path)
    opened, original = (open_session(str(path)) for path in (copy, page))
    assert len(opened.branch) == len(original.branch) > 0


@pytest.mark.parametrize(
    "policy", ["script-src 'none'", "script-src data:", "sandbox allow-same-origin"]
)
@pytest.mark.parametrize("is_copy", [False, True])
def test_a_page_says_what_to_do_if_its_script_is_blocked(browser, page, tmp_path, policy, is_copy):
    with served(
        saved_again(browser, page, tmp_path) if is_copy else page, policy=policy
    ) as address:
        browser.driver.get(address)
    assert "download the file" in browser.find("body").text


@pytest.mark.parametrize(
    "edit",
    [
        lambda text: text.replace("\n", "\n  "),
        lambda text: text.replace("\n  ", "\n\t"),
        lambda text: text.replace("<script>", "<script>\n"),
        lambda text: text[: len(text) // 2],
    ],
    ids=["indented", "tabs", "line break", "cut"],
)
def test_a_page_says_that_its_file_was_changed(browser, page, tmp_path, edit):
    copy = tmp_path / "edited.html"
    copy.write_text(edit(page.read_text(encoding="utf-8")), encoding="utf-8")
    browser.driver.get(copy.as_uri())
    assert "its file changed" in browser.find("body").text


def test_a_page_that_plays_does_not_ask_for_a_download(browser, page):
    browser.open(page)
    assert not browser.find("#fallback").is_displayed()


def open_after(browser: Browser, page: Path, folder: Path, script: str) -> None:
    copy = folder / "copy.html"
    copy.write_text(page.read_text().replace("<head>", f"<head><script>{script}</script>", 1))
    browser.driver.get(copy.as_uri())


def test_a_page_that_is_loading_does_not_ask_for_javascript(browser, page, tmp_path):
    open_after(browser, page, tmp_path, "Response.prototype.json = () => new Promise(() => {})")
    assert not browser.find("#fallback").is_displayed()


@pytest.mark.parametrize("feature", ["DecompressionStream", "CSSStyleSheet"])
def test_an_old_browser_says_what_the_page_needs(browser, page, tmp_path, feature):
    open_after(browser, page, tmp_path, f"delete window.{feature}")
    browser.wait_until(browser.find("#fallback").is_displayed)


def test_a_click_on_a_task_plays_it(browser, tmp_path):
    browser.open(write_page(tmp_path / "task.html", shared_step(lesson(TWO_TASKS), 0)))
    browser.click(".work.playable")
    browser.wait_until(lambda: "S2 is down" in browser.text(".story"))


def test_a_page_shows_its_diagram_if_it_starts_without_a_size(browser, page, tmp_path):
    # As in the frame of a notebook, the page gets its size later, and without a resize event.
    hide = "<script>document.documentElement.hidden = true</script>"
    copy = tmp_path / "hidden.html"
    copy.write_text(page.read_text().replace("<head>", f"<head>{hide}", 1))
    browser.open(copy, paused=False)
    width = "return document.querySelector('.cluster canvas').width"
    assert browser.run(width) == 0
    browser.run("document.documentElement.hidden = false")
    browser.wait_until(lambda: browser.run(width) > 0)
