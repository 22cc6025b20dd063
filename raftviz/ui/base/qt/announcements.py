"""Lets screen readers speak a text that does not have the focus.

Windows and macOS get Qt's announcement. On Linux, ``ReaderFocus`` chooses a way that suits the reader.
"""

from collections.abc import Iterable, Iterator

from PySide6.QtCore import QTimer
from PySide6.QtGui import QAccessible, QAccessibleAnnouncementEvent, QTextDocumentFragment
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.system.platforms import IS_LINUX
from raftviz.ui.base.qt.accessibility import cover_of
from raftviz.ui.base.qt.reader_events import (
    is_reader_active,
    reader_speaks_announcements,
    set_description,
    without_reader_events,
)
from raftviz.ui.base.qt.reader_focus import reader_focus

UNSPOKEN = "unspoken"
"""The property of a widget whose labels are no news, such as a running stopwatch."""

_LATEST = "latest_announcement"
"""The property in which a window keeps its latest announcement."""


def announce(widget: QWidget, text: str) -> None:
    """Let screen readers speak a text that has appeared in a widget, unless a page covers the widget."""
    if not (text and is_reader_active()):
        return
    front = cover_of(widget.window()) or widget.window()
    if front.isAncestorOf(widget):
        widget.window().setProperty(_LATEST, " ".join(text.split()))
        _send(front, text)


def announce_news(widget: QWidget, texts: Iterable[str]) -> None:
    """Announce these sentences together, except what a widget has just announced itself."""
    latest = widget.window().property(_LATEST) or ""
    announce(widget, " ".join(text for text in texts if text.rstrip(".") not in latest))
    widget.window().setProperty(_LATEST, "")


def set_spoken_description(widget: QWidget, text: str) -> None:
    """Set a description that readers must speak at the focus, even if it resembles the previous one."""
    if text == widget.accessibleDescription():
        return
    if not (
        IS_LINUX and widget.hasFocus() and is_reader_active() and reader_speaks_announcements()
    ):
        set_description(widget, text)
        return

    def announce_if_current() -> None:  # One command can set several descriptions.
        if text == widget.accessibleDescription():
            announce(widget, text)

    with without_reader_events():
        widget.setAccessibleDescription(text)
    QTimer.singleShot(0, widget, announce_if_current)


def _send(source: QWidget, text: str) -> None:
    if IS_LINUX:
        reader_focus().say(source, text)
    else:
        QAccessible.updateAccessibility(QAccessibleAnnouncementEvent(source, text))


class TwoPartText(str):
    """The text of a label, whose ``addition`` can be omitted if the user has heard it before."""

    __slots__ = ("addition", "main")
    main: str
    addition: str


def name_in_parts(label: QLabel, main: str, addition: str) -> None:
    """Give a label an accessible name, for which ``visible_texts`` yields a ``TwoPartText``."""
    label.setAccessibleName(f"{main} {addition}".strip())
    label.setProperty("spoken_parts", [main, " ".join(addition.split())])


def visible_texts(widget: QWidget) -> Iterator[str]:
    """Yield the plain text of each visible label in a widget. A label's accessible name replaces its text."""
    if not widget.isVisible() or widget.property(UNSPOKEN):
        return
    if isinstance(widget, QLabel) and (text := widget.text()):
        if widget.property("html"):
            text = QTextDocumentFragment.fromHtml(text).toPlainText()
        text = " ".join((widget.accessibleName() or text).split())
        if parts := widget.property("spoken_parts"):
            text = whole = TwoPartText(text)
            whole.main, whole.addition = parts
        yield text
    children = [child for child in widget.children() if isinstance(child, QWidget)]
    for child in sorted(children, key=QWidget.y):
        yield from visible_texts(child)
