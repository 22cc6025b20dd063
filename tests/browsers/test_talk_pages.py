"""The page of a talk stops at each caption, and a page with slides remembers its slide."""

from pathlib import Path

import attrs
import pytest

from tests.browsers.browser import Browser
from tests.browsers.page_fixtures import browser, started
from tests.browsers.real_time import play_to_stop
from tests.browsers.sample_talks import CHAPTERS, talk_runs
from tests.ui.teaching.export.pages import session_of, whole, write_page

__all__ = ["browser", "started"]  # fixtures

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("qapp")]

CAPTIONS = ["S1 campaigns.", "S1 leads.", "It's still the same moment.", "S1 is down."]


@pytest.fixture(scope="module")
def talk(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_page(tmp_path_factory.mktemp("talks") / "talk.html", *talk_runs())


def open_slide(browser: Browser, page: Path, number: int) -> None:
    browser.driver.get("about:blank")
    browser.open(f"{page.as_uri()}#{number}", paused=False)


def captions_to_end(browser: Browser) -> list[str]:
    """Press Play until it says “Replay”, and return the captions at which the page has waited."""
    shown = browser.texts(".captioned .sentence")
    while browser.text("#play") != "Replay":
        play_to_stop(browser)
        shown += browser.texts(".captioned .sentence")
    return shown


def test_play_stops_at_each_caption(browser, talk):
    open_slide(browser, talk, 1)
    assert captions_to_end(browser) == CAPTIONS


def test_a_slide_shows_one_caption_at_a_time(browser, talk):
    open_slide(browser, talk, 1)
    play_to_stop(browser)
    assert [caption for caption in CAPTIONS if caption in browser.text("main")] == ["S1 leads."]


def test_a_replay_stops_at_the_captions_again(browser, talk):
    open_slide(browser, talk, 1)
    captions_to_end(browser)
    play_to_stop(browser)
    assert captions_to_end(browser) == CAPTIONS


def test_the_step_button_passes_no_caption(browser, talk):
    open_slide(browser, talk, 1)
    shown = browser.texts(".captioned .sentence")
    while browser.text("#play") != "Replay":
        browser.run("document.getElementById('step').click()")
        shown += browser.texts(".captioned .sentence")
    assert [*dict.fromkeys(shown)] == CAPTIONS


def test_numbered_captions_grow_into_a_list(browser, talk):
    open_slide(browser, talk, 2)
    captions_to_end(browser)
    assert browser.find(".sentence").text.splitlines() == ["1. One.", "2. Two.", "3. Three."]


def test_a_caption_after_a_question_waits_for_the_answer(browser, talk):
    open_slide(browser, talk, 3)
    for _ in range(4):
        play_to_stop(browser)
    assert "S1 is down." not in browser.text("main")
    browser.click(".choices button", "Yes")
    assert captions_to_end(browser)[-1] == "S1 is down."


def test_a_run_with_chapters_stops_at_their_captions(browser, tmp_path):
    browser.open(write_page(tmp_path / "run.html", whole(session_of(CHAPTERS))), paused=False)
    shown = captions_to_end(browser)
    assert shown.index("S1 leads.") < shown.index("S1 is down.")


def test_a_reload_returns_to_the_same_slide(browser, talk):
    open_slide(browser, talk, 1)
    browser.click("#next-slide")
    browser.driver.refresh()
    browser.wait_until(lambda: browser.text("h1"))
    assert browser.text("h1") == "Rules"


def test_a_list_in_a_text_begins_with_its_own_number(browser, tmp_path):
    run = attrs.evolve(whole(session_of("cluster 3\nrun 1ms")), passages=("1. One", "2. Two"))
    browser.open(write_page(tmp_path / "run.html", run))
    assert browser.run("return [...document.querySelectorAll('ol')].map(ol => ol.start)") == [1, 2]
