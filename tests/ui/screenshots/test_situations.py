"""Tests that nothing overlaps in the window, and that it matches its reference texts and images."""

from collections.abc import Iterator
from itertools import combinations

import attrs
import numpy as np
import pytest
from PySide6.QtCore import QCoreApplication, QEvent
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme
from raftviz.ui.shell.main_window import MainWindow
from tests.ui.screenshots.misfits import misfits
from tests.ui.screenshots.situations import (
    PICTURES,
    REFERENCE,
    SITUATIONS,
    SIZES,
    TEXT_SCALES,
    enlarge_text,
    file_name,
    small_picture,
    window_of,
)
from tests.ui.screenshots.window_contents import contents_of

pytestmark = pytest.mark.usefixtures("shared_plots")

_BLOCK_PX = 10
"""Images are compared by the mean colours of blocks, which depend little on the font."""

_DIFFERS, _BLOCKS = 0.10, 0.05
"""The smallest difference in brightness (0 … 1) of a changed block, and the maximum share of changed blocks.
Other fonts change few blocks. A missing or moved panel changes at least a tenth of the window."""


@attrs.frozen
class Situation:
    """A window in a situation, and the contents and images that it had when it opened."""

    name: str
    window: MainWindow
    contents: str
    images: dict[Theme, QImage]


@pytest.fixture(scope="module", params=SITUATIONS)
def situation(request: pytest.FixtureRequest, qapp: QApplication) -> Iterator[Situation]:
    window = window_of(request.param, DARK)
    window.setProperty("shared", True)
    # The next tests use the light theme, so take its image last.
    images = {theme: small_picture(window, theme) for theme in (DARK, LIGHT)}
    yield Situation(request.param, window, contents_of(window), images)
    window.filing.let_go()
    window.close()
    window.deleteLater()
    # Delete the window now. Otherwise, Qt would also apply the themes and text sizes of the next window to it.
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)


@pytest.mark.long
def test_nothing_overlaps_or_is_cut_off_at_any_size(situation: Situation) -> None:
    window = situation.window
    found = []
    scales = TEXT_SCALES
    for size in SIZES:
        # The window size and the text size change in turn, because each can leave something as it was.
        window.resize(*size)
        for scale in scales:
            enlarge_text(window, scale)
            found += [f"{size} {scale:.0%}: {what}" for what in misfits(window)]
        scales = scales[::-1]
    assert not found, "\n".join(found)


@pytest.mark.long
def test_the_window_has_the_contents_of_its_reference_text(situation: Situation) -> None:
    assert situation.contents == (REFERENCE / f"{situation.name}.txt").read_text(encoding="utf-8")


@pytest.mark.long
def test_the_whole_window_follows_the_theme(situation: Situation) -> None:
    assert changed_share(situation.images[DARK], situation.images[LIGHT]) >= 1 - _BLOCKS


@pytest.mark.long
@pytest.mark.parametrize("name", PICTURES)
def test_the_window_looks_like_its_reference_image(qtbot: QtBot, name: str) -> None:
    theme = PICTURES[name]
    window = window_of(name, theme)
    qtbot.addWidget(window, before_close_func=lambda window: window.filing.let_go())
    reference = QImage(str(REFERENCE / file_name(name, theme)))
    assert changed_share(small_picture(window, theme), reference) <= _BLOCKS


def test_each_reference_file_belongs_to_a_situation() -> None:
    images = {file_name(name, theme) for name, theme in PICTURES.items()}
    texts = {f"{name}.txt" for name in SITUATIONS}
    assert {path.name for path in REFERENCE.glob("[!.]*")} == images | texts


def test_the_tolerance_distinguishes_different_reference_images() -> None:
    """The tolerance allows for other fonts, but not for missing or moved panels."""
    images = {
        name: QImage(str(REFERENCE / file_name(name, LIGHT)))
        for name in ("partition", "presenter", "first-start")
    }
    for image, other in combinations(images.values(), 2):
        assert changed_share(image, other) > 2 * _BLOCKS


def changed_share(image: QImage, reference: QImage) -> float:
    """The share of blocks that differ. The height of the font can move the whole picture by a pixel."""
    wanted = blocks_of(reference)
    moved = (blocks_of(image, down) for down in (-1, 0, 1))
    return min(float((np.abs(blocks - wanted).max(axis=2) > _DIFFERS).mean()) for blocks in moved)


def blocks_of(image: QImage, down: int = 0) -> np.ndarray:
    """The mean colour of each block, 0 … 1, after the image has moved by ``down`` pixels."""
    plain = image.convertToFormat(QImage.Format.Format_RGB888)
    wide, high = plain.width(), plain.height()
    rows = np.frombuffer(plain.constBits(), np.uint8).reshape(high, plain.bytesPerLine())
    pixels = rows[:, : 3 * wide].reshape(high, wide, 3) / 255
    side = _BLOCK_PX
    high, wide = high // side * side, wide // side * side
    cut = np.roll(pixels, down, axis=0)[:high, :wide]
    blocks: np.ndarray = cut.reshape(high // side, side, wide // side, side, 3).mean(axis=(1, 3))
    return blocks
