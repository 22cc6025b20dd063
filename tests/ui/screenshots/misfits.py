"""Finds what overlaps, is cut off, or has less room than it needs in a window."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import combinations

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractScrollArea,
    QComboBox,
    QLabel,
    QScrollArea,
    QStyle,
    QStyleOptionComboBox,
    QTabBar,
    QWidget,
)

from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.shell.main_window import MainWindow


def misfits(window: MainWindow) -> Iterator[str]:
    """Yield a description of everything in a window that has no proper place."""
    shown = [w for w in window.findChildren(QWidget) if is_seen(w)]
    yield from _overlaps(shown)
    yield from _cut_off(shown)
    yield from _shortened(shown)
    for widget in shown:
        yield from (f"{describe(widget)} {words}" for words in _misfits_of(widget))
    if is_seen(window.canvas):
        yield from _misfits_of_diagram(window)


def is_seen(widget: QWidget) -> bool:
    return widget.isVisible() and not widget.visibleRegion().isEmpty()


def describe(widget: QWidget) -> str:
    text = getattr(widget, "text", None)
    words = text() if callable(text) else widget.accessibleName() or widget.objectName()
    return f"{type(widget).__name__} “{words}”"


def _overlaps(shown: list[QWidget]) -> Iterator[str]:
    siblings = defaultdict(list)
    for widget in shown:
        if not widget.isWindow():
            siblings[widget.parentWidget()].append(widget)
    for together in siblings.values():  # the later ones are above
        for below, above in combinations(together, 2):
            covers = isinstance(above, Overlay)
            if not covers and below.geometry().intersects(above.geometry()):
                yield f"{describe(above)} overlaps {describe(below)}"


def _cut_off(shown: list[QWidget]) -> Iterator[str]:
    """Say which widgets are partly outside the widget that contains them."""
    for widget in shown:
        around = widget.parentWidget()
        if around is None or widget.isWindow():
            continue
        scrolls = isinstance(around.parentWidget(), QAbstractScrollArea)
        if not scrolls and not around.rect().contains(widget.geometry()):
            yield f"{describe(widget)} is partly outside {describe(around)}"


def _shortened(shown: list[QWidget]) -> Iterator[str]:
    """Say which labels shorten their text although they have room for all of it."""
    for label in shown:
        around = label.parentWidget()
        if not isinstance(label, QLabel) or not label.text().endswith("…") or around is None:
            continue
        # Screen readers always get the whole text.
        text, area = label.accessibleName() or around.accessibleDescription(), label.contentsRect()
        flags = Qt.TextFlag.TextWordWrap if label.wordWrap() else Qt.TextFlag.TextSingleLine
        if text and area.contains(label.fontMetrics().boundingRect(area, flags, text)):
            yield f"{describe(label)} has room for “{text}”"


def _misfits_of(widget: QWidget) -> Iterator[str]:
    """Say what a widget has no room for."""
    if isinstance(widget, QTabBar):
        for at in range(widget.count()):
            if widget.isTabVisible(at) and not widget.rect().contains(widget.tabRect(at)):
                yield f"cuts off “{widget.tabText(at)}”"
    elif isinstance(widget, QComboBox):
        if _room_for_text(widget) < widget.fontMetrics().horizontalAdvance(widget.currentText()):
            yield f"cuts off “{widget.currentText()}”"
    elif isinstance(widget, QScrollArea):
        if widget.horizontalScrollBar().maximum():
            yield f"lacks {widget.horizontalScrollBar().maximum()} pixels of width"
    elif not isinstance(widget, QAbstractScrollArea):  # others scroll what they paint
        needed, size = _needed(widget), widget.size()
        if needed.width() > size.width() + 2 or needed.height() > size.height() + 2:
            yield f"needs {needed.toTuple()} and has {size.toTuple()}"


def _needed(widget: QWidget) -> QSize:
    if isinstance(widget, QLabel) and widget.wordWrap():
        return QSize(0, widget.heightForWidth(widget.width()))
    if isinstance(widget, QAbstractButton) and (layout := widget.layout()):
        return QSize(0, layout.minimumHeightForWidth(widget.width()))
    if isinstance(widget, QLabel | QAbstractButton):
        return widget.sizeHint()
    return widget.minimumSizeHint()


def _room_for_text(box: QComboBox) -> int:
    option = QStyleOptionComboBox()
    box.initStyleOption(option)
    part, of = QStyle.SubControl.SC_ComboBoxEditField, QStyle.ComplexControl.CC_ComboBox
    return box.style().subControlRect(of, option, part, box).width()


def _misfits_of_diagram(window: MainWindow) -> Iterator[str]:
    picture = window.canvas.picture
    assert picture is not None
    texts = [(sign.face.words, sign.box) for sign in picture.tokens if sign.face.words]
    for text, box in texts:
        if not picture.plan.is_free(box):
            yield f"“{text}” leaves the diagram, or covers a server or a client"
    for (other_text, box), (other, other_box) in combinations(texts, 2):
        if box.touches(other_box):
            yield f"“{other_text}” overlaps “{other}”"
