"""Spares screen readers the events that tell them nothing.

Qt reports each name of a new widget, and each widget that appears or disappears. Orca asks back about
each of these events, and discards most of them if more than 50 are waiting.
"""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext

from PySide6.QtGui import QAccessible, QAccessibleEvent, QAccessibleTableModelChangeEvent
from PySide6.QtWidgets import QAbstractItemView, QApplication, QWidget

from raftviz.system.platforms import IS_LINUX

_PAUSED = "reader_events_paused"
"""The property of the application that is true in ``without_reader_events``."""

_REGISTRY = "org.a11y.atspi.Registry"
_REGISTRY_TIMEOUT_MS = 500

_EVENTS_OF_ORCA_46 = "Object:Announcement", "Object:AttributesChanged"
"""The first event alone is not enough: Orca 45.0 and 45.1 register for it, but then fail to speak it."""


def is_reader_active() -> bool:
    """Return whether a screen reader may be listening."""
    application = QApplication.instance()
    return QAccessible.isActive() or bool(application and application.property(_PAUSED))


def reader_speaks_announcements() -> bool:
    """Return whether a screen reader on Linux speaks Qt's announcements, as Orca does since version 46."""
    from PySide6.QtDBus import QDBus, QDBusConnection, QDBusMessage  # noqa: PLC0415 - only needed with a reader on Linux

    bus = QDBusConnection("a11y")  # Qt's own connection to screen readers
    if not bus.isConnected():
        return False
    request = QDBusMessage.createMethodCall(
        _REGISTRY, "/org/a11y/atspi/registry", _REGISTRY, "GetRegisteredEvents"
    )
    # PySide cannot unpack the structures in this response, but it can print them.
    registered = repr(bus.call(request, QDBus.CallMode.Block, _REGISTRY_TIMEOUT_MS))
    return all(event in registered for event in _EVENTS_OF_ORCA_46)


@contextmanager
def without_reader_events() -> Iterator[None]:
    """Report only the final focus of a block that creates or replaces widgets.

    Orca asks for names and descriptions each time, but remembers states. So the block must not enable
    or check an existing widget. It must not run an event loop, either.
    """
    application = QApplication.instance()
    if not (IS_LINUX and application and QAccessible.isActive()):
        yield
        return

    def set_paused(*, paused: bool) -> None:
        application.setProperty(_PAUSED, paused)
        QAccessible.setActive(not paused)

    before = QApplication.focusWidget()
    set_paused(paused=True)
    try:
        yield
    finally:
        set_paused(paused=False)
        if (focus := QApplication.focusWidget()) and focus is not before:
            QAccessible.updateAccessibility(QAccessibleEvent(focus, QAccessible.Event.Focus))


def report_new_rows(view: QAbstractItemView) -> None:
    """Let Qt and screen readers forget the rows of a list that was filled without events."""
    if QAccessible.isActive():
        reset = QAccessibleTableModelChangeEvent.ModelChangeType.ModelReset
        QAccessible.updateAccessibility(QAccessibleTableModelChangeEvent(view, reset))


def set_description(widget: QWidget, text: str) -> None:
    """Set a description that changes often. A reader needs an event only if the widget has the focus."""
    if text != widget.accessibleDescription():
        with nullcontext() if widget.hasFocus() else without_reader_events():
            widget.setAccessibleDescription(text)
