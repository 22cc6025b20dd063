"""The timeline at a height of 100 pixels."""

from itertools import combinations

import pytest
from PySide6.QtGui import QFont
from PySide6.QtWidgets import QApplication

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.stage.timeline import hit_test
from raftviz.ui.stage.timeline.bookmark_flags import flag_boxes
from raftviz.ui.stage.timeline.labels import UnplacedLabel, place_event_labels
from raftviz.ui.stage.timeline.renderer import picture_of, placed_labels
from raftviz.ui.stage.timeline.server_names import server_names
from tests.ui.stage.timeline.sample_bookmarks import SIZES, mark
from tests.ui.worlds import leader, timeline_index, world

HEIGHT = 100


@pytest.fixture
def style(qapp: QApplication) -> Style:
    font = QFont()
    font.setPixelSize(12)
    return Style.of(LIGHT, font)


def eventful(servers: int) -> World:
    seen = world(servers, until_ms=500, requests_us=ms(100))
    first = leader(seen)
    for act, wait_ms in (
        (acts.Crash(first), 30),
        (acts.Heal(), 500),
        (acts.Restart(first), 40),
        (acts.Heal(), 300),
    ):
        perform(seen, act)
        seen.run_until(seen.time_us + ms(wait_ms))
    return seen


def shown(seen: World, style: Style, us_per_px: int = 1_400, height: int = HEIGHT):
    index = timeline_index(seen.history, seen.branch)
    marked: tuple[Bookmark, ...] = (mark(seen.branch, 480, "before the crash"),)
    lanes = style.lanes(index.servers, height, flags=True)
    scale = TimeScale(0, us_per_px, 1_000)
    picture = picture_of(index, scale, lanes, seen.time_us, style, marked)
    return picture, *placed_labels(index, picture, style, [(ms(1_040), (1, 2), "Log Matching")])


@pytest.mark.slow
@pytest.mark.parametrize("servers", [3, 5, 9])
@pytest.mark.parametrize("height", [84, HEIGHT, 140, 220])
def test_labels_cover_neither_each_other_nor_bookmarks(
    style: Style, servers: int, height: int
) -> None:
    seen = eventful(servers)
    for us_per_px in (600, 1_400, 5_000):
        picture, pills, words = shown(seen, style, us_per_px, height)
        boxes = [label.box for label in (*pills, *words)]
        assert boxes
        assert all(box.y >= 0 and box.y + box.h <= picture.lanes.bottom + 1e-6 for box in boxes)
        pairs = combinations([*boxes, *flag_boxes(picture.flags, picture.lanes)], 2)
        assert not [pair for pair in pairs if pair[0].touches(pair[1])]


@pytest.mark.parametrize("servers", [5, 9])
def test_each_term_has_one_label(style: Style, servers: int) -> None:
    picture, pills, _ = shown(eventful(servers), style)
    terms = {band.term for band in picture.bands} - {0}
    assert sorted(pill.term for pill in pills if not pill.plain) == sorted(terms)


def test_labels_of_actions_do_not_cover_the_lines_of_servers(style: Style) -> None:
    picture, _, words = shown(eventful(5), style)
    assert words
    assert all(word.box.y + word.box.h < picture.lanes.y(1) for word in words)


@pytest.mark.parametrize("servers", [5, 9])
def test_every_server_has_its_name(style: Style, servers: int) -> None:
    names = server_names(style.lanes(servers, HEIGHT, flags=True), style, STANDARD_NAMING)
    assert [name.is_shown for name in names] == [True] * servers
    assert not any(name.box.intersects(other.box) for name, other in combinations(names, 2))


def test_the_mouse_finds_the_nearest_of_nine_lines(style: Style) -> None:
    picture, _, _ = shown(eventful(9), style)
    for server in range(1, 10):
        band = hit_test.band_at(picture, hit_test.Pointer(300, picture.lanes.y(server), 5))
        assert band is not None
        assert band.lane == server


@pytest.mark.parametrize("height", range(120, 300, 15))
def test_at_no_height_a_label_covers_the_line_of_a_running_server(
    style: Style, height: int
) -> None:
    lanes = style.lanes(5, height)
    said = [UnplacedLabel(20.0 * at, 1 + at % 5, "make it time out now") for at in range(20)]
    words = place_event_labels(said, lanes, 400, SIZES)
    assert words
    for word in words:
        assert word.box.x + word.box.w <= 400
        assert not any(word.box.y < lanes.y(n) < word.box.y + word.box.h for n in range(1, 6))
