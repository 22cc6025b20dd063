"""Text has letters and a readable size on each system. Without any font, raftviz says so."""

import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtGui import QFontMetricsF
from PySide6.QtWidgets import QApplication

from raftviz.system.platforms import IS_MACOS
from raftviz.system.platforms.desktop import NoFontError
from raftviz.teaching.lessons.parsing.pictures import paint_svgs
from raftviz.ui.base.theme.fonts import CODE_POINTS, changed_font, mono_font


@pytest.fixture
def no_fonts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Hide all fonts from new processes."""
    if IS_MACOS:
        pytest.skip("macOS cannot hide its fonts")
    (tmp_path / "fonts.conf").write_text("<fontconfig/>")
    monkeypatch.setenv("FONTCONFIG_FILE", str(tmp_path / "fonts.conf"))
    monkeypatch.setenv("QT_QPA_FONTDIR", str(tmp_path))


def test_text_is_proportional_and_code_is_not(qapp: QApplication) -> None:
    text, code = QFontMetricsF(qapp.font()), QFontMetricsF(mono_font(CODE_POINTS))
    assert text.horizontalAdvance("i") < text.horizontalAdvance("m")
    assert code.horizontalAdvance("i") == code.horizontalAdvance("m")


def test_code_grows_with_the_font_of_the_system(qapp: QApplication) -> None:
    usual, before = qapp.font(), mono_font(CODE_POINTS).pointSizeF()
    qapp.setFont(changed_font(usual, 1.5))
    after = mono_font(CODE_POINTS).pointSizeF()
    qapp.setFont(usual)
    assert after == pytest.approx(1.5 * before)


@pytest.mark.long
@pytest.mark.usefixtures("no_fonts")
def test_without_fonts_a_command_fails_and_saves_no_picture(tmp_path: Path) -> None:
    out = tmp_path / "window.png"
    command = [sys.executable, "-m", "raftviz", "screenshot", str(out)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (2, f"raftviz: {NoFontError()}\n")
    assert not out.exists()


@pytest.mark.slow
@pytest.mark.usefixtures("no_fonts")
def test_without_fonts_the_drawings_of_a_lesson_are_not_painted() -> None:
    with pytest.raises(NoFontError):
        paint_svgs([b"<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>"])
