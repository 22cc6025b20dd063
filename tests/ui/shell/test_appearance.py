"""Tests of themes, text size, and reduced motion."""

from types import SimpleNamespace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QLabel, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.settings import Settings
from raftviz.ui.base import preferences as preferences_module
from raftviz.ui.base.preferences import Preferences, saved_settings
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import CONTRAST, DARK, LIGHT, PROJECTOR
from raftviz.ui.shell.main_window import MainWindow
from tests.ui.user import Person

pytestmark = pytest.mark.slow


def fresh_window(qtbot: QtBot) -> MainWindow:
    """Return a new window that uses the saved settings."""
    preferences = Preferences(saved_settings())
    window = MainWindow(SessionController(Session.of_settings(Settings())), preferences=preferences)
    qtbot.addWidget(window)
    window.resize(1400, 900)
    with qtbot.waitExposed(window):
        window.show()
    return window


class TestDetail:
    def test_the_level_reaches_later_sessions_and_compared_files(self, person: Person) -> None:
        person.window.controller.set_level(LEVELS[0])
        person.window.controller.open(Session.of_settings(Settings()))
        person.window.compare.compare_with_file("new-leader")
        cursors = person.window.controller.comparing.beside.cursors
        details = [cursor.moment.secrecy.details for cursor in cursors]
        person.window.controller.set_level(LEVELS[1])
        assert details == [LEVELS[0]] * 2


class TestThemes:
    def test_hidden_parts_catch_up_when_they_appear(self, person: Person) -> None:
        window = person.window
        window.home.show()
        window.home.leave()
        window.toolbar.hide()
        window.looks.choose_theme("dark")
        window.looks.choose_text_scale(1.5)
        window.toolbar.show()
        window.context.show_panel("diagram")
        window.home.show()
        for part in (window.toolbar.button("clock"), window.home.page.message):
            assert part.font().pointSizeF() == window.font().pointSizeF()
        title = window.places.frame_of("diagram").title
        assert title.palette().windowText().color().name().upper() == DARK.text

    def test_a_theme_styles_no_other_window(self, person: Person) -> None:
        person.window.looks.choose_theme("dark")
        label = QLabel()
        label.setProperty("tone", "accent")
        label.ensurePolished()
        assert label.palette().windowText().color().name().upper() != DARK.accent

    def test_each_theme_has_a_shortcut(self, person: Person) -> None:
        for key, theme in (("Alt+3", DARK), ("Alt+4", CONTRAST), ("Alt+5", PROJECTOR)):
            person.press(key)
            assert person.window.theme is theme
        person.press("Ctrl+T")
        assert person.window.theme is DARK

    def test_the_system_theme_is_light_or_dark(self, person: Person) -> None:
        person.press("Alt+4")
        person.press("Alt+1")
        assert person.window.theme in (LIGHT, DARK)

    def test_only_the_projector_theme_enlarges_the_text(self, person: Person) -> None:
        usual = QApplication.font().pointSizeF()
        person.press("Alt+5")
        assert QApplication.font().pointSizeF() == pytest.approx(usual * PROJECTOR.text_scale)
        person.press("Alt+2")
        assert QApplication.font().pointSizeF() == pytest.approx(usual)


class TestTextSize:
    def sizes(self, person: Person) -> list[float]:
        return [
            label.font().pointSizeF() for label in person.window.caption_widget.findChildren(QLabel)
        ]

    def test_shortcuts_change_the_text_size_of_all_labels(self, person: Person) -> None:
        usual = self.sizes(person)
        person.press("Ctrl+=")
        person.press("Ctrl+=")
        grown = self.sizes(person)
        assert all(now > before for now, before in zip(grown, usual, strict=True))
        person.press("Ctrl+-")
        person.press("Ctrl+-")
        assert self.sizes(person) == pytest.approx(usual)

    def test_the_text_size_has_a_maximum_and_a_minimum(self, person: Person) -> None:
        preferences = person.window.looks.preferences
        for key, limit, next_to_limit in (("Ctrl+=", 2.0, 1.75), ("Ctrl+-", 0.8, 0.9)):
            preferences.text_scale = next_to_limit
            for _ in range(2):
                person.press(key)
                assert preferences.text_scale == limit
        person.press("Ctrl+0")
        assert person.window.looks.preferences.text_scale == 1.0

    def test_closing_the_window_restores_the_font_of_the_application(self, person: Person) -> None:
        usual = QApplication.font().pointSizeF()
        person.press("Ctrl+=")
        person.window.close()
        assert QApplication.font().pointSizeF() == pytest.approx(usual)


class TestSavedSettings:
    def test_theme_text_size_and_reduced_motion_are_restored_after_a_restart(
        self, qtbot: QtBot
    ) -> None:
        def sizes(window: MainWindow) -> list[float]:
            return [part.font().pointSizeF() for part in window.toolbar.findChildren(QWidget)]

        window = fresh_window(qtbot)
        window.looks.choose_theme("contrast")
        window.looks.zoom(2)
        window.looks.set_reduced_motion(reduced=True)
        enlarged = sizes(window)
        window.close()
        window = fresh_window(qtbot)
        assert window.theme is CONTRAST
        assert window.looks.preferences.text_scale == 1.3
        assert sizes(window) == pytest.approx(enlarged)
        assert window.looks.preferences.reduced_motion
        window.close()

    def test_invalid_settings_are_ignored(self, qtbot: QtBot) -> None:
        for key in ("look/theme", "look/text_scale", "layout/state", "layout/sizes/explore-column"):
            saved_settings().setValue(key, "no such thing")
        window = fresh_window(qtbot)
        assert window.theme in (LIGHT, DARK)
        assert window.context.panel_widgets["story"].isVisible()
        window.close()


class TestReducedMotion:
    @pytest.fixture
    def system(self, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
        system = SimpleNamespace(reduces=True)
        monkeypatch.setattr(preferences_module, "system_reduces_motion", lambda: system.reduces)
        return system

    @pytest.mark.usefixtures("system")
    @pytest.mark.parametrize("saved", [None, "no"])
    def test_the_system_decides_until_the_user_chooses(self, saved: str | None) -> None:
        preferences = Preferences()
        preferences.keep("look/reduced_motion", saved)
        assert preferences.reduced_motion

    @pytest.mark.parametrize("reduces", [True, False])
    def test_the_user_can_overrule_the_system(self, system: SimpleNamespace, reduces: bool) -> None:
        system.reduces, preferences = reduces, Preferences()
        preferences.reduced_motion = not reduces
        assert preferences.reduced_motion != reduces

    def test_an_open_window_follows_the_system(self, system: SimpleNamespace, qtbot: QtBot) -> None:
        style_hints = QApplication.styleHints()
        hints = style_hints.accessibility()
        if not hasattr(hints, "motionPreferenceChanged"):
            pytest.skip("Qt reports this from 6.12 on")
        system.reduces = False
        window = fresh_window(qtbot)
        system.reduces = True
        hints.motionPreferenceChanged.emit(Qt.MotionPreference.ReducedMotion)
        assert window.context.actions["reduced-motion"].isChecked()
        window.close()
