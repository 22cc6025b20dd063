"""Tests that links have the colors of the theme."""

import pytest
from PySide6.QtCore import QPointF
from PySide6.QtGui import QEnterEvent
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel
from tests.ui.panels.why.opened import why_page
from tests.ui.user import Person, SharedWindow, quiet_session


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(quiet_session())


def has_color(label: QLabel, color: str) -> bool:
    """Return whether a pixel of the label has this color."""
    image = label.grab().toImage()
    pixels = ((x, y) for x in range(image.width()) for y in range(image.height()))
    return any(image.pixelColor(*at).name() == color.lower() for at in pixels)


def reasons_of(person: Person) -> QLabel:
    """Return the text of the explanation that has a link to a rule."""
    return why_page(person).rule


@pytest.mark.long
@pytest.mark.parametrize("theme", [DARK, LIGHT])
def test_links_in_an_explanation_follow_the_theme(person: Person, theme: Theme) -> None:
    before = LIGHT if theme is DARK else DARK
    person.window.looks.wear(before)
    person.press("Q")
    person.window.looks.wear(theme)
    reasons = reasons_of(person)
    assert has_color(reasons, theme.accent)
    assert not has_color(reasons, before.text)
    assert not has_color(reasons, before.accent)


def test_links_in_a_hidden_panel_follow_the_theme_when_it_is_shown(person: Person) -> None:
    person.press("Q")
    person.window.context.show_panel("inspector")
    person.window.looks.wear(DARK)
    person.window.context.show_panel("why")
    assert not has_color(reasons_of(person), LIGHT.text)


@pytest.mark.slow
def test_links_below_the_mouse_follow_the_theme(person: Person) -> None:
    label = person.window.caption_widget.findChildren(GlossaryLabel)[0]
    label.say("S1 is the leader.")
    middle = QPointF(label.rect().center())
    QApplication.sendEvent(label, QEnterEvent(middle, middle, middle))
    person.window.looks.wear(DARK)
    assert "href" in label.text()
    assert not has_color(label, LIGHT.text)
