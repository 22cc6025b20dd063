"""Tests of screenshots without a screen."""

from pathlib import Path

import attrs
import pytest
from click.testing import CliRunner, Result
from PySide6.QtGui import QImage
from pytestqt.qtbot import QtBot

from raftviz.cli.commands import main
from raftviz.files.scenario_files import UnreadableError
from raftviz.ui import screenshot as still
from raftviz.ui.screenshot import ScreenshotOptions, render_screenshot
from raftviz.ui.shell.main_window import MainWindow
from tests.teaching.slides.sample_decks import COLORS, write_deck


@pytest.fixture
def seen(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, str, str, int]]:
    """Record the layout, the theme, the lesson title and the time in µs of each screenshot."""
    kept: list[tuple[str, str, str, int]] = []

    def save(window: MainWindow, out: Path) -> None:
        run = window.lessons.run
        title = run.current.step.title if run else ""
        session = window.controller.session
        kept.append((window.layouts.name, window.theme.name, title, session.time_us))
        real(window, out)

    real = still.save
    monkeypatch.setattr(still, "save", save)
    return kept


SMALL = ScreenshotOptions(size=(1000, 700))


@pytest.mark.slow
def test_a_screenshot_shows_the_requested_step_of_a_lesson(
    seen: list[tuple[str, str, str, int]], tmp_path: Path
) -> None:
    render_screenshot(attrs.evolve(SMALL, lesson="a-leader-falls", step=3), tmp_path / "x.png")
    [(layout, _, title, _)] = seen
    assert (layout, title) == ("lesson", "A candidate")
    assert QImage(str(tmp_path / "x.png")).width() == 1000


@pytest.mark.slow
def test_a_screenshot_in_the_presenter_layout_uses_the_projector_theme(
    seen: list[tuple[str, str, str, int]], tmp_path: Path
) -> None:
    shot = ScreenshotOptions(
        size=(1200, 900), session="leader-crashes", at_ms=900.0, layout="presenter"
    )
    render_screenshot(shot, tmp_path / "x.png")
    assert seen == [("presenter", "projector", "", 900_000)]
    image = QImage(str(tmp_path / "x.png"))
    assert (image.width(), image.height()) == (1200, 900)


@pytest.mark.parametrize(
    ("shot", "words"),
    [
        (ScreenshotOptions(lesson="no-such"), "lesson “no-such” not found"),
        (
            ScreenshotOptions(lesson="a-leader-falls", step=99),
            "doesn't have a step 99. Choose a step from 1 to 6.",
        ),
    ],
)
def test_a_missing_lesson_or_step_is_reported(
    qtbot: QtBot,
    tmp_path: Path,
    shot: ScreenshotOptions,
    words: str,
) -> None:
    with pytest.raises(UnreadableError, match=words):
        render_screenshot(shot, tmp_path / "x.png")
    assert not (tmp_path / "x.png").exists()


def asked(*arguments: str) -> Result:
    return CliRunner().invoke(main, ["screenshot", *arguments])


def test_the_options_session_and_lesson_exclude_each_other() -> None:
    result = asked("x.png", "--session", "leader-crashes", "--lesson", "a-leader-falls")
    assert result.exit_code == 2
    assert "not both" in result.output


def test_an_unknown_layout_is_rejected() -> None:
    result = asked("x.png", "--layout", "sideways")
    assert result.exit_code == 2
    assert "'explore', 'lesson', 'presenter'" in result.output


@pytest.mark.long
def test_a_screenshot_shows_the_page_of_a_slide(qtbot: QtBot, tmp_path: Path) -> None:
    write_deck(tmp_path / "a.pdf")
    plan, out = tmp_path / "a.plan.md", str(tmp_path / "x.png")
    plan.write_bytes(b"---\ntitle: A\n---\n- 1 min: Hello\n- 1 min: ![B](a.pdf#page=2)\n")
    asked(out, "--lesson", str(plan), "--step", "2", "--layout", "presenter")
    assert QImage(out).pixelColor(800, 500).getRgb()[:3] == COLORS[1]
