"""A shared page moves after steps and during slow playback, as the window does."""

from fractions import Fraction
from pathlib import Path
from zlib import crc32

import msgspec
import pytest
from selenium.webdriver import Keys

from raftviz.core.session.playback import SPEEDS
from raftviz.core.sim.host import Host, shown_log
from raftviz.raft.server import Leader
from raftviz.ui.stage.motion.gestures import Gesture, duration_ms, pose_at
from raftviz.ui.teaching.export.page_html import WEB_FILES
from tests.browsers.browser import Browser
from tests.browsers.page_fixtures import EVENTFUL, browser, started
from tests.browsers.real_time import AFTER_ALL_MOTIONS_MS, pass_real_time, stop_real_time
from tests.ui.teaching.export.pages import REPAIR, block_of, session_of, whole, write_page

__all__ = ["browser", "started"]  # fixtures

ONE_WRITE = "cluster 3 seed=1\ntimeout S1\nat 100ms request x=1 to S1\nat 200ms"
MID_MOTION_MS = 150

HAS_HAPPENED = {
    "append": lambda host: host.id == 2 and shown_log(host).last_index == 2,
    "commit": lambda host: host.server.commit_index == 2,
    "election": lambda host: isinstance(host.server.role, Leader),
}


@pytest.fixture(scope="module")
def one_write(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_page(tmp_path_factory.mktemp("pages") / "run.html", whole(session_of(ONE_WRITE)))


@pytest.fixture(params=HAS_HAPPENED)
def event_us(request: pytest.FixtureRequest, browser: Browser, one_write: Path) -> int:
    """Open the page at rest, right before an event that has motions. Return the event's time."""
    session, has_happened = session_of(ONE_WRITE), HAS_HAPPENED[request.param]
    session.step_to(lambda record: isinstance(record.after, Host) and has_happened(record.after))
    assert session.branch.count_at(session.time_us - 1) == session.count - 1
    browser.open(one_write)
    stop_real_time(browser)
    browser.go_to(session.time_us - 1)
    return session.time_us


def canvases(browser: Browser) -> list[int]:
    """Return checksums of the pixels of the ring and of the logs."""
    script = "return [...document.querySelectorAll('.stage canvas')].map(it => it.toDataURL())"
    ring, logs = browser.run(script)
    return [crc32(ring.encode()), crc32(logs.encode())]


def moves(browser: Browser) -> bool:
    """Return whether a paused page changes by itself from now on."""
    seen = [canvases(browser)]
    for passed_ms in (MID_MOTION_MS, AFTER_ALL_MOTIONS_MS):
        pass_real_time(browser, passed_ms)
        seen.append(canvases(browser))
    return any(shown != seen[0] for shown in seen)


def still_canvases_of_next_event(browser: Browser) -> list[int]:
    """Return the next event's still picture, as a step back shows it. Then go before this event again."""
    browser.press(Keys.RIGHT, Keys.RIGHT, Keys.LEFT)
    still = canvases(browser)
    browser.press(Keys.LEFT)
    return still


@pytest.mark.usefixtures("event_us")
def test_after_a_step_the_ring_and_the_logs_move(browser):
    still_ring, still_logs = still_canvases_of_next_event(browser)
    browser.press(Keys.RIGHT)
    pass_real_time(browser, MID_MOTION_MS)
    ring, logs = canvases(browser)
    assert ring != still_ring
    assert logs != still_logs


@pytest.mark.usefixtures("event_us")
def test_a_motion_ends_exactly_in_the_still_picture(browser):
    still = still_canvases_of_next_event(browser)
    browser.press(Keys.RIGHT)
    assert moves(browser)
    assert canvases(browser) == still
    assert not browser.texts("[aria-busy=true]")


def test_nothing_moves_after_a_jump(browser, event_us):
    browser.go_to(event_us)
    assert not moves(browser)


@pytest.mark.usefixtures("event_us")
@pytest.mark.parametrize("steps", [1, 2], ids=["before the event", "onto the event"])
def test_nothing_moves_after_a_step_back(browser, steps):
    browser.press(Keys.RIGHT * steps, Keys.LEFT)
    assert not moves(browser)


def play_past(browser: Browser, time_us: int, speed: Fraction) -> None:
    """Play for a moment from right before a time, and pause. A pause lets running motions go on."""
    browser.go_to(time_us - 1)
    browser.run(
        "document.getElementById('speed').selectedIndex = arguments[0]", 1 + SPEEDS.index(speed)
    )
    browser.press(Keys.SPACE)
    pass_real_time(browser, 0.01 / speed)
    browser.press(Keys.SPACE)
    assert float(browser.find("#position").get_property("value")) > time_us


def test_playback_has_motions_only_below_half_speed(browser, event_us):
    half = SPEEDS.index(Fraction(1, 2))
    moving = []
    for speed in SPEEDS[half - 1 :]:
        play_past(browser, event_us, speed)
        if moves(browser):
            moving.append(speed)
    assert moving == [SPEEDS[half - 1]]


MOTION_SCRIPT = (WEB_FILES / "motion.js").read_text("utf-8")

# Firefox hides a page's classes and constants from a test's script, so this one runs after MOTION_SCRIPT.
POSES = """
const [data, gesture, ages] = arguments;
const motions = new Motions({ gestures: [gesture] });
return ages.map((age) => motions.pose(0, age));
"""


@pytest.mark.parametrize("scenario", [EVENTFUL, REPAIR], ids=["eventful", "repair"])
@pytest.mark.parametrize("picture", ["diagram", "logs"])
def test_the_script_has_the_poses_of_the_window(browser, qapp, tmp_path, scenario, picture):
    path = write_page(tmp_path / "run.html", whole(session_of(scenario)))
    browser.open(path)
    data = block_of(path, "data")
    stored = data["slides"][0]["panes"][0][picture]["motions"]["gestures"]
    assert len(stored) > 5
    for rows in stored:
        gesture = msgspec.convert(rows, Gesture)
        edges_ms = [edge for tween in gesture for edge in (tween.start_ms, tween.end_ms)]
        ages_ms = [*edges_ms, *(age + 0.5 for age in range(-20, duration_ms(gesture) + 20, 7))]
        expected = [pytest.approx(pose_at(gesture, age)._asdict(), abs=1e-9) for age in ages_ms]
        poses = browser.run(MOTION_SCRIPT + POSES, {"motion": data["motion"]}, rows, ages_ms)
        assert poses == expected, gesture
