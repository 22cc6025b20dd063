"""Animations of a simulation, from the command line and from the window."""

from pathlib import Path

import pytest
from PIL import Image
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QProgressDialog, QPushButton
from pytestqt.qtbot import QtBot

from raftviz.ui.base.files.controller import EXPORT_CANCELED
from raftviz.ui.teaching.export import saving
from raftviz.ui.teaching.export.animation_form import CALCULATING
from raftviz.ui.teaching.export.dialog import ExportDialog
from raftviz.ui.teaching.export.model import LAST_FRAME_MS, animation_times
from tests.ui.base.files.file_dialogs import FastClock, choose_file
from tests.ui.teaching.export.animations import durations_ms, export
from tests.ui.user import Person, SharedWindow, quiet_session


class TestCommand:
    @pytest.mark.slow
    def test_the_export_command_writes_an_animation_and_prints_its_duration(
        self, qtbot: QtBot, tmp_path: Path
    ) -> None:
        out = tmp_path / "a.gif"
        result = export("new-leader", out, "--from", 440, "--to", 445, "--size", "640x480")
        assert result.exit_code == 0
        with Image.open(out) as animation:
            assert animation.size == (640, 480)
        assert durations_ms(out)[-1] == LAST_FRAME_MS
        assert f"{sum(durations_ms(out)) / 1000:.1f} seconds" in result.output

    @pytest.mark.slow
    def test_the_same_input_gives_the_same_file(self, qtbot: QtBot, tmp_path: Path) -> None:
        files = [tmp_path / "a.gif", tmp_path / "b.gif"]
        for file in files:
            export("new-leader", file, "--from", 440, "--to", 442)
        assert files[0].read_bytes() == files[1].read_bytes()

    @pytest.mark.parametrize(
        ("arguments", "words"),
        [
            (("new-leader", "a.mp4"), "must end in .html, .gif"),
            (("no-such", "a.gif"), "lesson named “no-such”"),
            (("new-leader", "a.gif", "--from", 300, "--to", 200), "nothing happens between"),
            (("new-leader", "nowhere/a.gif", "--from", 440, "--to", 442), "can't write"),
        ],
    )
    def test_invalid_arguments_are_rejected_with_an_explanation(
        self,
        qtbot: QtBot,
        tmp_path: Path,
        monkeypatch: pytest.MonkeyPatch,
        arguments: tuple[object, ...],
        words: str,
    ) -> None:
        monkeypatch.chdir(tmp_path)
        result = export(*arguments)
        assert result.exit_code == 2
        assert words in result.output
        assert list(tmp_path.iterdir()) == []


class TestWindow:
    @pytest.fixture
    def person(self, shared_window: SharedWindow) -> Person:
        return shared_window.open(quiet_session())

    def dialog(self, person: Person) -> ExportDialog:
        person.press("Ctrl+Shift+E")
        (dialog,) = person.window.findChildren(ExportDialog)
        return dialog

    def click_export(self, dialog: ExportDialog) -> None:
        QTest.mouseClick(dialog.save, Qt.MouseButton.LeftButton)

    @pytest.mark.slow
    def test_an_animation_can_be_exported_from_the_window(
        self, person: Person, tmp_path: Path, qtbot: QtBot
    ) -> None:
        before = person.session.cursor
        dialog = self.dialog(person)
        dialog.form.start.setValue(dialog.form.end.value() - 5)
        self.click_export(dialog)
        with qtbot.waitSignal(person.window.controller.file_saved) as saved:
            choose_file(person, tmp_path / "a.gif")
        assert saved.args == [str(tmp_path / "a.gif")]
        assert durations_ms(tmp_path / "a.gif")[-1] == LAST_FRAME_MS
        assert person.session.cursor == before

    @pytest.mark.slow
    def test_an_empty_period_cannot_be_exported(self, person: Person) -> None:
        dialog = self.dialog(person)
        dialog.form.start.setValue(dialog.form.end.value())
        assert "Nothing happens between" in dialog.form.note.text()
        assert not dialog.save.isEnabled()
        dialog.reject()

    def test_the_dialog_responds_while_it_calculates_the_length(
        self, person: Person, qtbot: QtBot
    ) -> None:
        person.window.controller.clock = FastClock()
        dialog = self.dialog(person)
        assert dialog.form.note.text() == CALCULATING
        qtbot.waitUntil(lambda: dialog.form.note.text() != CALCULATING, timeout=60_000)
        dialog.form.start.setValue(dialog.form.end.value() - 100)
        assert dialog.form.note.text() == CALCULATING
        dialog.reject()

    def test_an_early_click_exports_all_frames_of_the_last_period(
        self, person: Person, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        person.window.controller.clock = FastClock()
        dialog = self.dialog(person)
        end = dialog.form.end.value()
        dialog.form.start.setValue(end - 100)
        saved = []
        monkeypatch.setattr(saving, "save_animation", lambda _, times, __: saved.append(times))
        self.click_export(dialog)
        qtbot.waitUntil(lambda: bool(saved), timeout=60_000)
        assert saved[0] == animation_times(person.session, end - 100, end)

    @pytest.mark.slow
    def test_an_unwritable_path_is_reported(self, person: Person, tmp_path: Path) -> None:
        dialog = self.dialog(person)
        dialog.form.start.setValue(dialog.form.end.value() - 2)
        self.click_export(dialog)
        choose_file(person, tmp_path / "nowhere" / "a.gif")
        assert "Couldn't save the animation" in person.status

    @pytest.mark.slow
    def test_cancelling_the_export_writes_no_file(self, person: Person, tmp_path: Path) -> None:
        self.click_export(self.dialog(person))
        person.window.controller.clock = FastClock()
        choose_file(person, tmp_path / "a.gif")
        (box,) = person.window.findChildren(QProgressDialog)
        for _ in range(3):
            QApplication.processEvents()
        assert 0 < box.value() < box.maximum()
        (cancel,) = box.findChildren(QPushButton)
        QTest.mouseClick(cancel, Qt.MouseButton.LeftButton)
        assert person.status == EXPORT_CANCELED
        assert list(tmp_path.iterdir()) == []
