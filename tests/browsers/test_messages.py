"""A page shows each message in flight, as the window does."""

import random

import pytest
from selenium.webdriver import Keys

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.core.sim.units import ms
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.teaching.export.page import TEXT_SCALE
from tests.browsers.page_fixtures import (  # noqa: F401 - fixtures
    EVENTFUL,
    PARTS,
    browser,
    described_messages,
    frame_of,
    message_description,
    started,
)
from tests.ui.teaching.export.pages import session_of, whole, write_page

pytestmark = pytest.mark.long

# ruff: noqa: F811 - the arguments of tests name the imported fixtures

RUNS = {
    "partition": EVENTFUL,
    "rivals": "cluster 5 seed=8 loss=15%\ntimeout S1\ntimeout S3\nrequests every 40ms\nat 500ms",
    "crash": "cluster 3 seed=5\ntimeout S2\nrequests every 30ms\nat 150ms crash S2\nat 700ms",
    "crowd": "cluster 3 seed=1 latency=40ms\ntimeout S1\nrequests every 15ms\nat 600ms",
}


def messages_of_window(session) -> list[str]:
    """Return the descriptions of the tokens and the dots in the ring."""
    picture = cluster_picture(frame_of(session), PARTS.ring[2:], TEXT_SCALE)
    return sorted(map(message_description, picture.messages))


def messages_of_page(browser) -> list[str]:
    return sorted(described_messages(browser))


@pytest.mark.parametrize("run", RUNS)
def test_a_paused_page_shows_the_same_messages_as_the_window(browser, qapp, tmp_path, run):
    session = session_of(RUNS[run])
    browser.open(write_page(tmp_path / "run.html", whole(session)))
    in_page, in_window = {}, {}
    for time_us in random.Random(1).sample(range(ms(500)), 40):
        browser.go_to(time_us)
        session.seek(time_us)
        in_page[time_us] = messages_of_page(browser)
        in_window[time_us] = messages_of_window(session)
    assert in_page == in_window
    assert any(in_page.values())


def test_a_page_that_stops_by_itself_shows_the_resting_caption(browser, qapp, tmp_path):
    session = session_of("cluster 3 seed=1\ntimeout S1\nuntil leaders == 1")
    session.go_to_end()
    browser.open(write_page(tmp_path / "run.html", whole(session)))
    browser.press(*"+" * 12, Keys.SPACE)
    browser.wait_until(lambda: browser.text("#play") == "Replay")
    assert browser.texts(".sentence, .rest") == [*map(str, resting_caption(session).headline.lines)]
    assert len(messages_of_page(browser)) == len(session.moment.state.flights) > 0
