"""Tests of opening the window with a file, as the command line does."""

from collections.abc import Callable
from fractions import Fraction
from pathlib import Path

import attrs
import pytest
from PySide6.QtCore import QEvent, QSettings
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.files.document_kind import DocumentKind
from raftviz.files.scenario_files import UnreadableError, shipped_scenarios
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import read_bytes
from raftviz.ui import screenshot as still
from raftviz.ui import startup as app
from raftviz.ui.base.preferences import Preferences, saved_settings
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.shell.main_window import MainWindow
from tests.extras.report.sample_logs import write_etcd_logs
from tests.files.session_files import abandon

FILE = "tests/data/version-1/one-acknowledgement.raft"

See = Callable[[MainWindow], object]


@pytest.fixture
def started(
    qtbot: QtBot, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> Callable[[str | None, See], None]:
    """Return a function that opens the window with a file and calls ``see`` instead of waiting."""
    monkeypatch.setattr(app, "has_screen", lambda: True)
    monkeypatch.setattr(app, "dead_display_sentence", lambda: None)
    monkeypatch.setattr(app, "data_folder", lambda: tmp_path / "data")
    monkeypatch.setattr(app, "_RECOVERY_MS", 0)
    # Without this setting, Qt refuses to save settings.
    QApplication.setOrganizationName("raftviz")

    def start(name: str | None, see: See, *others: str) -> None:
        def exec_(*_: object) -> int:
            (window,) = (w for w in QApplication.topLevelWidgets() if isinstance(w, MainWindow))
            window.controller.pause()
            QApplication.processEvents()
            see(window)
            window.filing.let_go()
            window.close()
            window.deleteLater()
            return 0

        monkeypatch.setattr(QApplication, "exec", exec_)
        assert app.show(name, *others) == 0

    return start


@pytest.mark.slow
def test_several_logs_open_as_one_run(
    started: Callable[..., None], qtbot: QtBot, tmp_path: Path
) -> None:
    paths = map(str, write_etcd_logs(tmp_path))

    def see(window: MainWindow) -> None:
        # A busy computer needs more time to read the logs.
        qtbot.waitUntil(window.context.panel_widgets["what-happened"].isVisible)
        assert len(window.controller.session.history.start.hosts) == 3

    started(next(paths), see, *paths)


def test_only_logs_can_be_opened_together(tmp_path: Path) -> None:
    log = str(write_etcd_logs(tmp_path)[0])
    (tmp_path / "a.raft").write_text("raft 1\n")
    with pytest.raises(UnreadableError, match=DocumentKind.SCENARIO.about):
        app.show(log, str(tmp_path / "a.raft"))


@pytest.mark.slow
def test_without_a_screen_the_report_is_printed(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    monkeypatch.setattr(app, "has_screen", lambda: False)
    assert app.show(*map(str, write_etcd_logs(tmp_path))) == 0
    assert "n2 became leader of term 3" in capsys.readouterr().out


@pytest.mark.slow
def test_a_saved_session_opens_at_its_stored_time(
    started: Callable[[str | None, See], None], clone: Path
) -> None:
    def see(window: MainWindow) -> None:
        session = window.controller.session
        assert session.branch.name == "one is lost"
        assert session.time_us == 1_207_747
        assert window.windowTitle() == (
            "One acknowledgement (one-acknowledgement.raft)[*] — raftviz"
        )
        assert not window.isWindowModified()
        assert window.looks.preferences.recent == [str(clone / FILE)]

    started(str(clone / FILE), see)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["split-vote", str(shipped_scenarios()["split-vote"])])
def test_a_shipped_scenario_opens_without_a_file_to_save_to(
    started: Callable[[str | None, See], None], name: str
) -> None:
    def see(window: MainWindow) -> None:
        assert window.controller.session.title == "A split vote"
        assert window.filing.filed.path is None

    started(name, see)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "time_us"), [("split-vote", 0), ("stale-read", 1_500_000)])
def test_a_shipped_scenario_waits_at_its_beginning_or_its_outcomes(started, name, time_us) -> None:
    def see(window: MainWindow) -> None:
        session = window.controller.session
        assert not session.playback.playing
        assert {session.time_us, (session.compared or session).time_us} == {time_us}

    started(name, see)


@pytest.mark.slow
def test_a_start_from_the_desktop_shows_file_errors_in_the_window(
    started: Callable[[str | None, See], None], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / "bad.raft").write_text("raft 1\ncluster none\n")

    def see(window: MainWindow) -> None:
        assert "bad.raft: line 2" in window.statusBar().currentMessage()

    show = app.show
    monkeypatch.setattr(app, "show", lambda name: show(name, in_window=True))
    started(str(tmp_path / "bad.raft"), see)


@pytest.mark.slow
def test_without_a_file_the_window_opens_a_new_cluster(
    started: Callable[[str | None, See], None],
) -> None:
    def see(window: MainWindow) -> None:
        assert window.windowTitle() == "raftviz"
        window.home.leave()
        assert window.windowTitle() == "New cluster[*] — raftviz"
        assert not window.isWindowModified()

    started(None, see)


@pytest.mark.long
@pytest.mark.parametrize("scale", [1.0, 1.5])
def test_the_workbench_is_the_same_behind_the_home_page_and_without_it(
    started: Callable[[str | None, See], None], scale: float
) -> None:
    seen = []

    def see(window: MainWindow) -> None:
        covered = window.home.is_shown
        window.home.leave()
        QApplication.processEvents()
        parts = window.stage, window.toolbar, window.play_bar, window.panels["story"]
        seen.append((covered, [(part.isVisible(), part.size(), part.font()) for part in parts]))

    for has_page in (True, False):
        saved_settings().clear()
        preferences = Preferences(saved_settings())
        preferences.welcome, preferences.text_scale = has_page, scale
        started(None, see)
        QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    assert seen == [(True, seen[1][1]), (False, seen[1][1])]


@pytest.mark.slow
def test_a_file_with_a_different_history_opens_with_a_message(
    started: Callable[[str | None, See], None], clone: Path, tmp_path: Path
) -> None:
    other = tmp_path / "other.raft"
    text = (clone / FILE).read_text(encoding="utf-8")
    other.write_text(text.replace("request x=1", "request x=2 to S3"), encoding="utf-8")

    def see(window: MainWindow) -> None:
        assert "“main”" in window.statusBar().currentMessage()

    started(str(other), see)


@pytest.mark.slow
def test_after_a_crash_the_window_offers_to_restore_the_session(
    started: Callable[[str | None, See], None], tmp_path: Path
) -> None:
    abandon(tmp_path / "data" / "copies", 'raft 1\ntitle "Mine"\ncluster 3\ncrash S1\n')

    def see(window: MainWindow) -> None:
        (asking,) = window.findChildren(ConfirmDialog)
        assert "“Mine”" in asking.details
        asking.buttons[1].click()

    started(None, see)


@pytest.mark.slow
def test_the_window_opens_with_the_saved_playback_speed(
    started: Callable[[str | None, See], None],
) -> None:
    Preferences(saved_settings()).speed = Fraction(1, 50)

    def see(window: MainWindow) -> None:
        assert window.controller.session.playback.speed == Fraction(1, 50)

    started(None, see)


@pytest.mark.slow
def test_the_window_opens_and_reports_that_settings_cannot_be_saved(
    started: Callable[[str | None, See], None], tmp_path: Path
) -> None:
    (tmp_path / "data").write_text("a file in place of the folder")
    QSettings.setPath(QSettings.defaultFormat(), QSettings.Scope.UserScope, str(tmp_path / "data"))

    def see(window: MainWindow) -> None:
        settings, progress = window.looks.preferences.check(), window.lessons.progress.store.check()
        assert settings
        assert progress
        assert window.statusBar().currentMessage() == f"{settings} {progress}"
        assert progress in window.home.page.message.text()

    started(None, see)


def test_an_invalid_file_raises_an_error_before_the_window_opens(
    started: Callable[[str | None, See], None], tmp_path: Path
) -> None:
    (tmp_path / "bad.raft").write_text("raft 1\ncluster 3\ncrsh S1\n")
    with pytest.raises(UnreadableError, match=r"bad\.raft: line 3, column 1: .*“crash”"):
        app.show(str(tmp_path / "bad.raft"))


@pytest.mark.slow
def test_a_screenshot_of_a_saved_session_shows_its_stored_time(
    qtbot: QtBot, monkeypatch: pytest.MonkeyPatch, clone: Path, tmp_path: Path
) -> None:
    seen: list[tuple[str, int]] = []

    def save(window: MainWindow, out: Path) -> None:
        session = window.controller.session
        seen.append((session.branch.name, session.time_us))
        real(window, out)

    real = still.save
    monkeypatch.setattr(still, "save", save)
    out = tmp_path / "x.png"
    where = still.ScreenshotOptions(str(clone / FILE), size=(1000, 700))
    still.render_screenshot(where, out)
    still.render_screenshot(attrs.evolve(where, at_ms=600.0), out)
    assert seen == [("one is lost", 1_207_747), ("one is lost", 600_000)]
    assert not QImage(str(out)).isNull()


@pytest.fixture
def own_lesson(tmp_path: Path) -> Path:
    """Return a lesson in the user's own lesson folder."""
    shipped = read_bytes(find_lesson("a-leader-falls"))
    lesson = tmp_path / "own" / "my-lesson.md"
    lesson.parent.mkdir()
    lesson.write_bytes(shipped)
    return lesson


@pytest.mark.slow
def test_a_lesson_opens_by_its_path(
    started: Callable[[str | None, See], None], own_lesson: Path
) -> None:
    def see(window: MainWindow) -> None:
        assert window.lessons.path == own_lesson
        assert window.layouts.name == "lesson"
        assert window.looks.preferences.recent == [str(own_lesson)]

    started(str(own_lesson), see)


@pytest.mark.slow
def test_a_lesson_in_the_custom_folder_opens_by_its_name(
    started: Callable[[str | None, See], None], own_lesson: Path
) -> None:
    Preferences(saved_settings()).lesson_folder = str(own_lesson.parent)

    def see(window: MainWindow) -> None:
        assert window.lessons.path == own_lesson

    started("my-lesson.md", see)


@pytest.mark.slow
def test_an_invalid_lesson_is_reported_with_its_line(
    started: Callable[[str | None, See], None], own_lesson: Path
) -> None:
    own_lesson.write_text("---\ntitle: [\n---\n")
    with pytest.raises(UnreadableError, match=r"my-lesson\.md:\d+: "):
        app.show(str(own_lesson))


@pytest.mark.usefixtures("qtbot")
def test_without_a_screen_a_screenshot_that_cannot_be_saved_is_reported(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / "raftviz.png").mkdir()  # so that no file with this name can be created
    monkeypatch.chdir(tmp_path)

    with pytest.raises(UnreadableError, match=r"raftviz\.png"):
        app.show(None)
