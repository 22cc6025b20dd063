"""The pictures of a guide in the window."""

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QImage, QTextCursor, QTextDocument
from pytestqt.qtbot import QtBot

from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme
from raftviz.ui.help import guide_page
from raftviz.ui.help.guide_page import GuidePage

HOME = "pictures/home.png"


@pytest.fixture
def page(qtbot: QtBot) -> GuidePage:
    page = GuidePage()
    qtbot.addWidget(page)
    page.resize(800, 600)
    page.show()
    return page


def show(page: GuidePage, address: str = HOME, theme: Theme = LIGHT) -> None:
    page.show_guide(f"![A description]({address})", theme, bool)


def picture(page: GuidePage) -> QImage:
    page.grab()
    return page.document().resource(QTextDocument.ResourceType.ImageResource, QUrl(HOME))


def test_a_picture_follows_the_theme(page: GuidePage) -> None:
    show(page)
    light = picture(page).pixelColor(4, 4).lightness()
    show(page, theme=DARK)
    assert picture(page).pixelColor(4, 4).lightness() < 128 < light


@pytest.mark.parametrize("width", [400, 900])
def test_a_picture_follows_the_width(page: GuidePage, width: int) -> None:
    show(page)
    page.resize(width, 600)
    assert 0 <= page.viewport().width() - page.document().idealWidth() < 20


def test_no_gap_follows_a_picture(page: GuidePage) -> None:
    page.show_guide(f"![A description]({HOME})\n\nText", LIGHT, bool)
    document = page.document()
    text_top = document.documentLayout().blockBoundingRect(document.lastBlock()).top()
    assert 1 < text_top / picture(page).deviceIndependentSize().height() < 1.2


@pytest.mark.parametrize("address", ["pictures/gone.png", "pictures/../pictures/home.png"])
def test_another_picture_becomes_its_description(page: GuidePage, address: str) -> None:
    show(page, address)
    assert page.toPlainText().strip() == "[A description]"


def test_a_picture_is_scaled_once_for_one_width(page: GuidePage) -> None:
    show(page)
    first = picture(page).cacheKey()
    page.resize(800, 500)
    assert picture(page).cacheKey() == first


def test_a_picture_is_read_only_when_it_comes_into_view(
    page: GuidePage, monkeypatch: pytest.MonkeyPatch
) -> None:
    read = []
    monkeypatch.setattr(guide_page, "QImage", lambda file: read.append(file) or QImage(file))
    page.show_guide("Text\n\n" * 100 + f"![A description]({HOME})", LIGHT, bool)
    page.grab()
    assert read == []
    page.moveCursor(QTextCursor.MoveOperation.End)
    assert picture(page).width() > 700
