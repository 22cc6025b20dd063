"""Tests of pictures in Markdown texts."""

from base64 import b64encode

import pytest
from PySide6.QtGui import QImage, QTextDocument

from raftviz.ui.base.qt.image_file import png_bytes
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.markdown import rich_text


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(("width", "shown"), [(1200, 400), (100, 100)])
def test_a_picture_is_at_most_as_wide_as_its_text(width, shown):
    image = QImage(width, 60, QImage.Format.Format_RGB32)
    image.fill(0)
    url = f"data:image/png;base64,{b64encode(png_bytes(image)).decode()}"
    document = QTextDocument()
    document.setDocumentMargin(0)
    document.setHtml(rich_text("![Logs](logs.png)", LIGHT, {"logs.png": url}))
    document.setTextWidth(400)

    assert document.idealWidth() == pytest.approx(shown, abs=20)  # A space follows the picture.
