"""Moves the focus of screen readers to painted objects, and gives Orca announcements at this focus.

Orca 43 ignores Qt's announcements, and discards notifications while it is busy. But it always speaks a
new description of the focused object. So an announcement becomes this description until the focus moves.

Later versions drop a description that resembles the previous one, so Orca 46 and later get Qt's
announcement instead. If they got both, they would speak most texts twice.
"""

from collections.abc import Hashable
from functools import cache, partial

from PySide6.QtCore import QDeadlineTimer, QObject, QTimer
from PySide6.QtGui import (
    QAccessible,
    QAccessibleAnnouncementEvent,
    QAccessibleEvent,
    QAccessibleInterface,
)
from PySide6.QtWidgets import QAbstractItemView, QApplication, QMenuBar, QTabBar, QWidget
from shiboken6 import isValid

from raftviz.ui.base.qt.accessibility import (
    HasAccessibleItems,
    Notification,
    ThingAccess,
    ViewAccess,
)
from raftviz.ui.base.qt.reader_events import (
    is_reader_active,
    reader_speaks_announcements,
    without_reader_events,
)

_RESTING_MS = 1_000
"""After a widget gets the focus, Orca has this time to read it. It would speak an earlier text twice."""

_KEPT_MS = 60_000
"""A reader asks for the text some time after the event, so each notification is kept for this time."""

_WITH_ITEMS = QAbstractItemView, QMenuBar, QTabBar
"""In these widgets, the focus of a reader is on an item that Qt describes."""


class ReaderFocus(QObject):
    """Knows which widget or painted object a screen reader regards as focused."""

    def __init__(self, application: QApplication) -> None:
        super().__init__(application)
        self.entered: QWidget | None = None
        """The view whose description is read with its next focused object."""
        self._thing: ThingAccess | None = None
        self._described: tuple[QWidget, str, str] | None = None
        """The widget that carries an announcement, its own description, and the announcement."""
        self._waiting: list[tuple[QWidget, str]] = []
        self._timer = QTimer(self, singleShot=True)
        self._timer.timeout.connect(self.deliver)
        self._rested = QDeadlineTimer(_RESTING_MS)
        application.focusChanged.connect(self._follow_keyboard)

    def move_to(self, view: QWidget, key: Hashable) -> None:
        """Focus the painted object with this key, if the view has such an object."""
        access = QAccessible.queryAccessibleInterface(view)
        thing = access.find(key) if isinstance(access, ViewAccess) else None
        if thing is None or thing is self._thing:
            return
        if self._thing is not None:
            self.deliver()  # A text such as “Marked.” is about the previous object.
        self._leave()
        self._thing = thing
        if self.entered is view:
            thing.news = f"{view.accessibleDescription()} {thing.details}".strip()
        self.entered = None
        _notify(thing, QAccessible.Event.Focus)

    def say(self, source: QWidget, text: str) -> None:
        """Let Orca speak a text of a window as soon as the focus rests."""
        self._waiting.append((source, text))
        self._timer.start(self._rested.remainingTime())

    def _leave(self) -> None:
        """Give the object that loses the focus its own description again."""
        if self._thing is not None:
            self._thing.news = ""
        self._thing = None
        self._restore_description()

    def _follow_keyboard(self) -> None:
        self._leave()
        self._rested = QDeadlineTimer(_RESTING_MS)
        if self._waiting:
            self._timer.start(_RESTING_MS)

    def _restore_description(self) -> None:
        if self._described is None:
            return
        (widget, own, text), self._described = self._described, None
        if not isValid(widget):
            return
        access = QAccessible.queryAccessibleInterface(widget)
        with without_reader_events():
            if isinstance(access, ViewAccess):
                access.set_news("")
            elif widget.accessibleDescription() == text:
                widget.setAccessibleDescription(own)

    def deliver(self) -> None:
        """Send the waiting texts now, together."""
        self._timer.stop()
        waiting = [(source, text) for source, text in self._waiting if isValid(source)]
        self._waiting = []
        if not waiting:
            return
        text, focus = " ".join(text for _, text in waiting), QApplication.focusWidget()
        if reader_speaks_announcements():
            # Orca drops events that follow each other quickly, unless their source has the focus.
            self._announce(focus or waiting[-1][0], text)
        elif focus is None or isinstance(focus, _WITH_ITEMS) or QApplication.activePopupWidget():
            _show_notification(waiting[-1][0], text)
        elif self._thing is not None and self._thing.is_painted():
            self._thing.news = text
            _report_description(self._thing)
        else:
            self._describe(focus, text)

    def _announce(self, widget: QWidget, text: str) -> None:
        if self._thing is not None and not self._thing.is_painted():
            self._leave()
            _notify(QAccessible.queryAccessibleInterface(widget), QAccessible.Event.Focus)
        QAccessible.updateAccessibility(QAccessibleAnnouncementEvent(widget, text))

    def _describe(self, widget: QWidget, text: str) -> None:
        self._restore_description()
        self._described = widget, widget.accessibleDescription(), text
        access = QAccessible.queryAccessibleInterface(widget)
        with without_reader_events():
            if isinstance(access, ViewAccess):
                access.set_news(text)
            else:
                widget.setAccessibleDescription(text)
        if self._thing is None:
            _report_description(access)
        else:  # The focused object has disappeared, as the button of a move does.
            self._thing = None
            _notify(access, QAccessible.Event.Focus)


def _notify(access: QAccessibleInterface, change: QAccessible.Event) -> None:
    QAccessible.updateAccessibility(QAccessibleEvent(access, change))


def _report_description(access: QAccessibleInterface) -> None:
    # Orca's focus can have followed a selected tab or row. If it has not, Orca ignores the first event.
    _notify(access, QAccessible.Event.Focus)
    _notify(access, QAccessible.Event.DescriptionChanged)


def _show_notification(parent: QWidget, text: str) -> None:
    notification = Notification(parent)
    notification.hide()
    notification.setAccessibleName(text)
    expiry = QTimer(notification)
    expiry.timeout.connect(notification.deleteLater)
    expiry.start(_KEPT_MS)
    QAccessible.updateAccessibility(QAccessibleEvent(notification, QAccessible.Event.ObjectShow))


@cache
def reader_focus() -> ReaderFocus:
    """Return the focus of screen readers. Like the keyboard focus, it exists once for all windows."""
    application = QApplication.instance()
    assert isinstance(application, QApplication)
    return ReaderFocus(application)


def say_selected(view: QWidget, key: Hashable) -> None:
    """Tell screen readers that the painted object with this ``key`` now has the focus."""
    if is_reader_active() and isinstance(view, HasAccessibleItems):
        # If the view is just getting the focus, Qt's own event would replace this one.
        QTimer.singleShot(0, view, partial(reader_focus().move_to, view, key))


def say_entered(view: QWidget) -> None:
    """Let screen readers speak the description of a view that passes the focus on to a painted object."""
    if is_reader_active():
        reader_focus().entered = view
