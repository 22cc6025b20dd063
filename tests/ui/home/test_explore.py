"""The scenarios of *Explore*: their pictures, and how they open."""

import pytest
from PySide6.QtSvg import QSvgRenderer

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from raftviz.ui.base.theme.theme import DARK
from raftviz.ui.home.thumbnail import ScenarioThumbnail, colored, thumbnail_path
from tests.core.scenario.comparisons import COMPARISONS
from tests.ui.home.thumbnails import thumbnail
from tests.ui.user import Person, SharedWindow

NAMES = tuple(shipped_scenarios())


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


def stored(name: str) -> str:
    return thumbnail_path(name).read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_a_thumbnail_is_up_to_date(name: str) -> None:
    """After an intended change, run ``python -m tests.ui.home.thumbnails``."""
    assert stored(name) == thumbnail(name)


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize("name", NAMES)
def test_a_thumbnail_is_valid_in_the_colors_of_a_theme(name: str) -> None:
    assert QSvgRenderer(colored(stored(name), DARK).encode()).isValid()


def test_only_the_thumbnails_of_violations_have_red() -> None:
    red = {name for name in NAMES if DARK.broken in colored(stored(name), DARK)}
    assert red == {"lost-entry", "stale-read"}


@pytest.mark.slow
def test_each_scenario_has_a_picture(person: Person) -> None:
    tiles = person.home("explore")
    assert {name for name, tile in tiles.items() if tile.findChild(ScenarioThumbnail)} == {*NAMES}


@pytest.mark.long
@pytest.mark.parametrize("name", sorted({*NAMES} - {*COMPARISONS, "figure-8"}))
def test_a_single_run_waits_at_its_beginning(person: Person, name: str) -> None:
    before = person.session
    person.home("explore")[name].click()
    session, opened = person.session, person.session.cursor
    assert session is not before
    assert not session.playback.playing
    session.go_to_start()
    assert session.cursor == opened


def test_slides_and_exports_without_a_time_keep_their_moments() -> None:
    times = {"returning-server": 1_560_000, "stale-read": 1_030_000, "lost-entry": 815_000}
    assert {name: read_scenario(name).look.place.at.time_us for name in times} == times
