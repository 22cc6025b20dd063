"""Gives the answers of a question the size of the prose, as long as the step still fits into its column."""

from PySide6.QtCore import QSize
from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.text_wrap import wrapped_lines
from raftviz.ui.base.widgets.buttons import BUTTON_PADDING_PX, CodeButton, WrappingButton
from raftviz.ui.base.widgets.labels import PROSE_SCALE

_AROUND_TEXT = 24
"""The height in pixels that the style sheet adds to the text of a large button."""


def fit_answers(page: QWidget, room: QSize) -> None:
    """Choose the size of the answers and of their confirming button. ``room`` is what the page leaves free."""
    buttons = [
        button
        for button in page.findChildren(WrappingButton)
        if button.property("choice") or button.property("primary")
    ]
    if any(isinstance(button, CodeButton) for button in buttons):
        return
    large = changed_font(page.font(), PROSE_SCALE)
    metrics, width = QFontMetrics(large), room.width() - BUTTON_PADDING_PX
    growth = sum(
        len(wrapped_lines(button.text(), width, metrics.horizontalAdvance)) * metrics.height()
        + _AROUND_TEXT
        - button.sizeHint().height()
        for button in buttons
    )
    is_large = growth <= room.height()
    for button in buttons:
        if bool(button.property("large")) != is_large:
            set_style_property(button, "large", is_large)
            button.setFont(large if is_large else page.font())
