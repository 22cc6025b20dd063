"""Fixtures that start a browser, and a scenario and frames to compare pages with."""

from collections.abc import Iterator

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.ui.help.legend_model import TITLES, kind_of
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.teaching.export.page import STAGE
from tests.browsers.browser import BROWSERS, LAPTOP, Browser

PARTS = stage_layout(STAGE)

EVENTFUL = """cluster 5 seed=3 loss=5%
timeout S1
at 100ms request x=1
at 200ms partition S1 S3 | S2 S4 S5
request lost=1 to S1 from C2
at 600ms request y=2
at 800ms heal
bookmark "healed"
at 900ms crash S4
at 1000ms pause S2
at 1100ms restart S4
at 1200ms
"""


@pytest.fixture(scope="module", params=BROWSERS)
def started(request: pytest.FixtureRequest) -> Iterator[Browser]:
    browser = Browser(request.param)
    yield browser
    browser.close()


@pytest.fixture
def browser(started: Browser) -> Browser:
    started.resize(LAPTOP)
    return started


def frame_of(session) -> StageFrame:
    subject = shown_caption(session, session.told_moment).subject
    return still_frame(session.moment, subject=subject)


def message_description(sign) -> str:
    """Return how a page describes a message in the ring: its kind, and then its words, if it shows any."""
    kind, words = TITLES[kind_of(sign.trajectory.look)], sign.face.words
    return f"{kind}: {words}" if words.strip("?") else kind


def described_messages(browser: Browser) -> list[str]:
    """Return the page's descriptions of the messages in flight."""
    lines = (line for line in browser.texts(".unseen li") if not line.startswith("Lost: "))
    return [line for line in lines if line.partition(": ")[0] in TITLES.values()]
