"""Plays shared pages in real browsers, and compares them with the window."""

import base64
import io
import random
import re
from collections.abc import Iterator
from pathlib import Path

import attrs
import numpy as np
import pytest
from PIL import Image, ImageFilter
from PySide6.QtCore import QBuffer
from PySide6.QtGui import QFont, QImage
from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.common.actions.action_builder import ActionBuilder
from selenium.webdriver.common.actions.pointer_input import PointerInput

from raftviz.core.explain.event_words.field_text import entry_words
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import open_session
from raftviz.raft.addresses import STANDARD_NAMING, name
from raftviz.teaching.lessons.sharing.lesson_parts import PagePart
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.base.theme.theme import DARK, LIGHT
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.logs.words import DIFFERS_WORDS
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.motion.cues import cues_between
from raftviz.ui.stage.motion.gestures import REGROUP, duration_ms
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.widget import ClusterCanvas
from raftviz.ui.teaching.export.page import TEXT_SCALE
from tests.browsers.browser import LAPTOP, PHONE, Browser
from tests.browsers.page_fixtures import (
    EVENTFUL,
    PARTS,
    browser,
    described_messages,
    frame_of,
    message_description,
    started,
)
from tests.browsers.real_time import pass_real_time, stop_real_time
from tests.teaching.lessons import point_lessons, sample_lessons
from tests.ui.teaching.export.homework_pages import TWO_TASKS, WRITES
from tests.ui.teaching.export.pages import (
    REPAIR,
    caption_lines,
    session_of,
    step_of,
    whole,
    write_page,
)
from tests.ui.user import open_window

__all__ = ["browser", "started"]  # fixtures

pytestmark = pytest.mark.usefixtures("qapp")


@pytest.fixture(scope="module", autouse=True)
def font_of_pages(qapp) -> Iterator[None]:
    """Give the window the font that pages prefer, so that their letters can be compared."""
    usual = qapp.font()
    qapp.setFont(QFont("DejaVu Sans", usual.pointSize()))
    yield
    qapp.setFont(usual)


@pytest.fixture(scope="module")
def eventful(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_page(tmp_path_factory.mktemp("pages") / "run.html", whole(session_of(EVENTFUL)))


def test_a_page_plays_until_the_reader_pauses_it(browser, eventful):
    browser.open(eventful, paused=False)
    browser.wait_until(lambda: browser.time_ms > 1)
    browser.press(Keys.SPACE)
    assert browser.text("#play") == "Play"


WATCH_WITH_FAKE_CLOCK = """
let [now, next, shown] = [performance.now(), null, []];
performance.now = () => now;
window.requestAnimationFrame = (callback) => void (next = callback);
const [play, sentence] = ["#play", ".sentence"].map((selector) => document.querySelector(selector));
for (play.click(); play.textContent === "Pause"; now += 100, next()) {
  if (shown.at(-1)?.[0] !== sentence.textContent) shown.push([sentence.textContent, 0]);
  shown.at(-1)[1] += 0.1;
}
return shown;
"""


def test_a_page_leaves_time_to_read_each_headline(browser, eventful):
    browser.open(eventful)
    shown = browser.driver.execute_script(WATCH_WITH_FAKE_CLOCK)[1:-1]
    assert len(shown) > 5
    assert [text for text, seconds in shown if seconds < len(text.split()) / 4] == []


def test_a_page_plays_to_its_end_with_another_speed(browser, eventful):
    browser.open(eventful)
    browser.press(*"+" * 12, Keys.SPACE)
    browser.wait_until(lambda: browser.text("#play") == "Replay")
    assert browser.time_ms == 1200


def said(browser: Browser) -> str:
    """Return the sentence and the steps below it."""
    return " ".join(filter(None, browser.texts(".sentence, .steps, .rest")))


def said_in(window) -> str:
    """Return the same for a window."""
    return " ".join(filter(None, caption_lines(window.caption_widget)))


def test_steps_show_the_same_sentences_as_the_window(browser, eventful, qtbot):
    browser.open(eventful)
    with open_window(qtbot, session_of(EVENTFUL)) as person:
        for key, command in [(Keys.RIGHT, "step")] * 25 + [(Keys.LEFT, "step-back")] * 5:
            browser.press(key)
            person.window.command_actions[command].trigger()
            assert said(browser) == said_in(person.window)


def test_the_step_buttons_stop_where_those_of_the_window_stop(browser, eventful, qtbot):
    browser.open(eventful)
    with open_window(qtbot, session_of(EVENTFUL)) as person:
        for button, command in [("#step", "step")] * 25 + [("#back", "step-back")] * 5:
            browser.click(button)
            person.click_button(command)
            assert said(browser) == said_in(person.window)


def commit_words(index: int, known: int | None) -> str:
    """Return the end of a tile's description. A crashed server knows no commits."""
    if known is None:
        return ""
    return ", known to be committed" if index <= known else ", not known to be committed"


def difference_words(entry, committed) -> str:
    return f". {DIFFERS_WORDS}" if committed and entry not in committed else ""


def test_ten_random_moments_show_the_same_as_the_window(browser, eventful, qtbot):
    browser.open(eventful)
    with open_window(qtbot, session_of(EVENTFUL)) as person:
        window = person.window
        for time_us in random.Random(1).sample(range(ms(1200)), 10):
            browser.go_to(time_us)
            window.controller.seek(time_us)
            frame, shown = frame_of(person.session), browser.texts(".unseen li")
            servers = [f"{server.name}: {server.words}" for server in frame.state.servers]
            # The page folds other entries than the window, because its logs have another size.
            indexes = {int(at) for at in re.findall(r"entry (\d+):", " ".join(shown))}
            assert max(indexes, default=0) == window.logs.table.last_index
            entries = [
                f"{name(row.server)}, entry {entry.index}: {entry_words(entry, STANDARD_NAMING)}"
                + commit_words(entry.index, None if row.head.is_crashed else row.body.known)
                + difference_words(entry, window.logs.table.committed.entries_at(entry.index))
                for row in window.logs.table.rows
                for entry in row.body.log
                if entry.index in indexes
            ]
            assert [
                line for line in shown if re.match(r"S\d(:|, entry)", line)
            ] == servers + entries
            picture = cluster_picture(frame, PARTS.ring[2:], TEXT_SCALE)
            messages, tokens = described_messages(browser), map(message_description, picture.tokens)
            assert sorted(messages) == sorted(map(message_description, picture.messages))
            assert [line for line in messages if ": " in line] == [
                line for line in tokens if ": " in line
            ]
            assert said(browser) == said_in(window)


def ring_showing(frame: StageFrame, theme=LIGHT) -> ClusterCanvas:
    """Return the ring of the window, in the size that it has in a page."""
    canvas = ClusterCanvas()
    canvas.resize(*map(int, PARTS.ring[2:]))
    canvas.set_theme(theme)
    canvas.set_text_scale(TEXT_SCALE)
    canvas.show_frame(frame)
    return canvas


def diagrams(browser: Browser, frame: StageFrame, theme=LIGHT) -> tuple[Image.Image, Image.Image]:
    """Return the diagram in the page, and the diagram of the window in the same size."""
    return images(browser, ".cluster canvas", ring_showing(frame, theme))


def logs(browser: Browser, frame: StageFrame, theme=LIGHT) -> tuple[Image.Image, Image.Image]:
    """Return the logs in the page, and the logs of the window in the same size."""
    view = LogsView()
    view.set_theme(theme)
    view.horizontalScrollBar().setFixedHeight(0)
    view.resize(*map(int, PARTS.logs[2:]))
    view.show()
    view.show_frame(frame)
    view.reserve.keep(2)  # The cards of a page have room for both lines from the start.
    return images(browser, ".logs canvas", view)


def images(browser: Browser, selector: str, canvas) -> tuple[Image.Image, Image.Image]:
    image, buffer = QImage(canvas.size() * 2, QImage.Format.Format_RGB32), QBuffer()
    image.setDevicePixelRatio(2)
    canvas.render(image)
    canvas.deleteLater()
    image.save(buffer, "PNG")
    url = browser.run("return document.querySelector(arguments[0]).toDataURL()", selector)
    files = base64.b64decode(url.partition(",")[2]), bytes(buffer.data())
    size = canvas.width(), canvas.height()
    page, window = (Image.open(io.BytesIO(data)).convert("RGB").resize(size) for data in files)
    return page, window


def different_pixels(*images: Image.Image) -> int:
    """Count the pixels that are clearly unlike all pixels near the same place in the other image.

    Each program smooths edges in its own way, and can place a letter one pixel further.
    """
    smooth, count = [image.filter(ImageFilter.GaussianBlur(1.5)) for image in images], 0
    for shown, other in (smooth, smooth[::-1]):
        low, high = (
            np.asarray(other.filter(kind(3)), int)
            for kind in (ImageFilter.MinFilter, ImageFilter.MaxFilter)
        )
        pixels = np.asarray(shown, int)
        count += (np.maximum(low - pixels, pixels - high).max(axis=2) > 40).sum()
    return int(count)


def shows(browser: Browser, frame: StageFrame, theme=LIGHT) -> tuple[bool, bool]:
    """Return whether the ring and the logs of the page look like those of the window."""
    ring, table = (different_pixels(*both(browser, frame, theme)) for both in (diagrams, logs))
    return ring == 0, table == 0


@pytest.mark.parametrize("theme", [LIGHT, DARK], ids=["light", "dark"])
def test_the_stage_looks_like_that_of_the_window(browser, eventful, theme):
    browser = Browser(browser.kind, dark=True) if theme.dark else browser
    try:
        browser.resize(LAPTOP, ratio=2)
        browser.open(eventful)
        session = session_of(EVENTFUL)
        for time_us in (ms(8), ms(20), *random.Random(2).sample(range(ms(1200)), 10)):
            browser.go_to(time_us)
            browser.rest()
            session.seek(time_us)
            assert shows(browser, frame_of(session), theme) == (True, True), time_us
        # The comparison notices if the messages are at other places.
        browser.go_to(ms(8))
        session.seek(ms(10))
        assert shows(browser, frame_of(session), theme) == (False, True)
        assert different_pixels(*diagrams(browser, frame_of(session), theme)) > 100
        browser.go_to(ms(113))
        session.seek(ms(116))
        assert different_pixels(*logs(browser, frame_of(session), theme)) > 500
    finally:
        if theme.dark:
            browser.close()


def test_a_pause_during_a_repair_shows_the_cards_of_the_window(browser, tmp_path):
    browser.resize(LAPTOP, ratio=2)
    browser.open(write_page(tmp_path / "repair.html", whole(session_of(REPAIR))))
    session = session_of(REPAIR)
    for time_us in (ms(245), ms(300)):
        browser.go_to(time_us)
        browser.rest()
        session.seek(time_us)
        assert different_pixels(*logs(browser, frame_of(session))) == 0, time_us


def test_servers_glide_as_in_the_window_and_then_come_to_rest(browser, eventful):
    browser.resize(LAPTOP, ratio=2)
    browser.open(eventful)
    session = session_of(EVENTFUL)
    session.seek(ms(200) - 1)
    before, age_ms = frame_of(session), duration_ms(REGROUP) // 2
    stop_real_time(browser)
    browser.go_to(session.time_us)
    session.seek_event(session.count)
    browser.press(Keys.RIGHT)
    pass_real_time(browser, age_ms)
    torn, gliding = frame_of(session), ring_showing(before)
    gliding.grab()
    gliding.motions.cue([*cues_between(before.state, torn.state)])
    gliding.motions.advance(age_ms)
    gliding.show_frame(torn)
    assert different_pixels(*images(browser, ".cluster canvas", gliding)) == 0
    assert shows(browser, torn) == (False, True)
    pass_real_time(browser, duration_ms(REGROUP))
    browser.rest()
    assert shows(browser, torn) == (True, True)


@pytest.mark.parametrize(("size", "is_beside"), [(LAPTOP, True), (PHONE, False)])
def test_the_logs_are_beside_the_ring_if_there_is_room(browser, eventful, size, is_beside):
    browser.resize(size)
    browser.open(eventful)
    ring, table = (browser.find(selector).rect for selector in (".cluster canvas", ".logs canvas"))
    assert (table["x"] >= ring["x"] + ring["width"] - 1) == is_beside
    assert (table["y"] >= ring["y"] + ring["height"]) != is_beside


def test_no_canvas_is_black_after_its_size_changes_during_playback(browser, eventful):
    browser.open(eventful, paused=False)
    script = """
    const corner = (canvas) => canvas.getContext('2d').getImageData(0, 0, 1, 1).data[0];
    dispatchEvent(new Event('resize'));
    return [...document.querySelectorAll('main canvas')].map(corner)"""
    assert all(browser.run(script))


def test_the_chronicle_leads_to_the_moments_of_its_lines(browser, eventful):
    session = session_of(EVENTFUL)
    session.go_to_end()
    lines = Chronicle(session.milestones, session.branch, tells_waves=True).lines(session.moment)
    browser.open(eventful)
    assert browser.texts(".chapters .is-term") == [line.text for line in lines if line.is_heading]
    assert browser.texts(".chapters .is-event") == [
        line.text + line.note for line in lines if not line.is_heading
    ]
    browser.click(".chapters li:last-child button")
    assert browser.time_ms == lines[-1].time_us // 100 / 10


def test_the_logs_scroll_back_to_their_first_entries(browser, tmp_path):
    browser.resize(PHONE)
    session = session_of("cluster 3\ntimeout S1\nrequests every 30ms\nat 900ms")
    browser.open(write_page(tmp_path / "a.html", whole(session)))
    browser.press(Keys.END)
    assert "entry 1:" not in browser.text(".unseen li")
    browser.find(".logs canvas").send_keys(Keys.LEFT * 20)
    assert "entry 1:" in browser.text(".unseen li")
    assert "#1 no-op, committed" in browser.text(".unseen li")


def test_the_earlier_entries_of_a_crashed_server_are_neutral(browser, tmp_path):
    browser.resize(PHONE)
    session = session_of("cluster 3\ntimeout S1\nrequests every 30ms\nat 800ms crash S3\nat 900ms")
    browser.open(write_page(tmp_path / "a.html", whole(session)))
    browser.press(Keys.END)
    browser.find(".logs canvas").send_keys(Keys.LEFT * 20)
    assert "S3, entry 1: term 1, no-op" in browser.texts(".unseen li")


def test_a_chapter_goes_to_its_bookmark(browser, eventful):
    browser.open(eventful)
    browser.click(".chapters button", "healed")
    assert browser.time_ms == 800


@pytest.mark.parametrize("kind", ["mouse", "touch"])
def test_dragging_the_timeline_goes_to_another_time(browser, eventful, kind):
    browser.resize(PHONE)
    browser.open(eventful)
    timeline = browser.find(".timeline canvas")
    browser.run("arguments[0].scrollIntoView({block: 'center'})", timeline)
    actions = ActionBuilder(browser.driver, mouse=PointerInput(kind, kind), duration=20)
    actions.pointer_action.move_to(timeline, -60, 0).pointer_down().move_by(40, 0).move_by(
        100, 0
    ).pointer_up()
    actions.perform()
    assert 700 < browser.time_ms < 1000


def test_pointing_at_a_server_names_its_role(browser, eventful):
    browser.open(eventful)
    browser.go_to(ms(150))
    canvas = browser.find(".cluster canvas")
    session, size = session_of(EVENTFUL), PARTS.ring[2:]
    session.seek(ms(150))
    leader = cluster_picture(frame_of(session), size, TEXT_SCALE).servers[0]
    scale = canvas.size["width"] / size[0]
    ActionChains(browser.driver, 0).move_to_element_with_offset(
        canvas, scale * (leader.x - size[0] / 2), scale * (leader.y - size[1] / 2)
    ).perform()
    assert browser.text("#tip") == "S1: leader, term 1"


def test_playback_stops_at_a_violation_and_explains_it(browser, tmp_path):
    browser.open(
        write_page(tmp_path / "a.html", whole(open_session("lost-entry"), ms(400), ms(850)))
    )
    assert browser.texts(".violation") == []
    browser.press(*"+" * 12, Keys.SPACE)
    browser.wait_until(lambda: browser.text("#play") == "Play" and browser.time_ms > 400)
    assert "is leading without" in browser.texts(".said")[0]
    assert browser.texts(".violation[open]") == []
    browser.click("button.section")
    assert "Leader Completeness" in browser.text(".violation[open]")


@pytest.mark.parametrize("size", [PHONE, LAPTOP])
def test_a_comparison_needs_no_horizontal_scrolling(browser, tmp_path, size):
    browser.resize(size)
    browser.open(
        write_page(tmp_path / "a.html", whole(open_session("lost-entry"), ms(790), ms(820)))
    )
    browser.press(Keys.END)
    browser.click("#legend summary")
    browser.wait_until(lambda: browser.texts("#legend b"))
    assert (
        browser.run("const e = document.documentElement; return e.scrollWidth - e.clientWidth") == 0
    )
    assert len(browser.texts(".cluster")) == 2


def test_a_step_hides_the_outcome_until_the_reader_has_answered(browser, tmp_path):
    shared = attrs.evolve(step_of("what-is-committed", 4), parts=frozenset(PagePart))
    browser.open(write_page(tmp_path / "a.html", shared))
    asked_ms = browser.time_ms
    browser.press(Keys.END, Keys.RIGHT, "+" * 12)
    assert browser.time_ms == asked_ms
    assert "won" not in browser.text(".chapters li")
    browser.click(".choices button", "No")
    browser.wait_until(lambda: browser.text(".verdict"))
    assert "Correct answer: Yes" in browser.text(".verdict")
    assert "S5: leader, term 5" in browser.texts(".unseen li")


def test_a_step_has_its_glossary_and_no_panels_that_it_does_not_use(browser, tmp_path):
    shared = shared_step(sample_lessons.lesson(sample_lessons.CRASH), 0)
    browser.open(write_page(tmp_path / "a.html", shared))
    browser.press(Keys.END)
    browser.click("#glossary summary")
    assert "leader: " in browser.text("#glossary p")
    parts = (".cluster", ".timeline", ".chapters", ".section")
    assert [part for part in parts if browser.find(part).is_displayed()] == [".cluster"]


def test_the_text_after_a_task_appears_when_the_page_has_played_the_task(browser, tmp_path):
    shared = shared_step(sample_lessons.lesson(TWO_TASKS), 0)
    browser.open(write_page(tmp_path / "a.html", shared))
    assert "is down" not in browser.text(".story")
    browser.click("#play")
    browser.wait_until(lambda: browser.text("#play") != "Pause")
    assert browser.text(".story").count("is down") == 1


def test_a_step_shows_the_bars_of_its_clients_as_far_as_it_has_played(browser, tmp_path):
    browser.open(write_page(tmp_path / "a.html", shared_step(sample_lessons.lesson(WRITES), 0)))
    assert browser.find(".panel canvas").get_attribute("aria-label").count("“ok”") == 1
    browser.click(".choices button", "Yes")
    browser.press(Keys.END)
    assert browser.find(".panel canvas").get_attribute("aria-label").count("“ok”") == 2


def test_readers_mark_several_servers_and_then_answer(browser, tmp_path):
    shared = shared_step(sample_lessons.lesson(point_lessons.SERVERS, point_lessons.HEAD), 0)
    browser.open(write_page(tmp_path / "a.html", shared))
    assert browser.texts(".choices button:disabled") == ["Submit answer"]
    for text in ("S1", "S2", "S4", "S2", "Submit answer"):
        browser.click(".choices button", text)
    browser.wait_until(lambda: browser.text(".verdict"))
    assert "S1, S2, S3" in browser.text(".verdict")
    assert "“S1, S4”" in browser.text(".judged.broken")


def test_texts_stay_texts(browser, tmp_path):
    text = "</script><img src=x onerror=document.title=1><!-- $data"
    session = session_of(
        f'cluster 3\nbranch "main"\ncaption {text}\ntimeout S1\nat 50ms request "<b>=</b>"\nbookmark "<i>"\ncaption {text}\nat 90ms'
    )
    shared = attrs.evolve(
        whole(session), title=text, passages=(f"[a](javascript:alert(1)) ![b](b.png) {text}",)
    )
    browser.open(write_page(tmp_path / "a.html", shared))
    assert browser.driver.title == browser.text("h1") == browser.text(".chapters small") == text
    assert browser.text(".story").count(text) == 2
    assert browser.run("return document.querySelectorAll('img, a, i').length") == 0


def test_a_page_makes_no_request_and_runs_no_other_script(browser, eventful):
    browser.open(eventful)
    browser.click("#legend summary")
    script = "const s = document.createElement('script'); s.textContent = 'document.title = 1'; document.body.append(s)"
    browser.run(script)
    assert browser.driver.title == "A run"
    assert browser.run("return performance.getEntriesByType('resource')") == []
