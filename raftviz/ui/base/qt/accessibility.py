"""Describes painted objects to screen readers: their names, roles and actions.

Widgets that paint their own objects implement ``HasAccessibleItems``.
"""

from collections.abc import Callable, Hashable, Mapping
from functools import cache
from typing import Any, Protocol, cast, runtime_checkable

import attrs
from PySide6.QtCore import QObject, QPoint, QRect, QRectF
from PySide6.QtGui import (
    QAccessible,
    QAccessibleActionInterface,
    QAccessibleInterface,
)
from PySide6.QtWidgets import QAccessibleWidget, QMainWindow, QWidget
from shiboken6 import Shiboken

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.geometry import Box

_NONE = cast("QAccessibleInterface", None)
"""None, for methods that may return None although PySide's type hints do not allow it."""

_NO_INTERFACE: Any = Shiboken.VoidPtr(0)
"""The null pointer for ``interface_cast``. PySide crashes if this method returns None."""

_NO_NAMES: list[str] = []

_PRESS = QAccessibleActionInterface.pressAction()

_Role = QAccessible.Role

ANNOUNCED = "announced"
"""The property of a frame whose texts are announced. Orca would read a usual frame again when it gets the focus."""


@attrs.frozen
class Thing:
    """The name, role, position and actions of a painted object, for screen readers.

    ``key`` identifies the object and never changes. The first line of ``words`` is the name of the
    object, and the other lines describe it. ``box`` is its rectangle in the widget, in pixels.
    ``press`` runs the default action, and ``actions`` contains the other actions by name.
    """

    key: Hashable
    words: str
    box: Box
    press: Callable[[], None]
    actions: Mapping[str, Callable[[], None]] = attrs.field(factory=dict)
    role: QAccessible.Role = _Role.ListItem
    selected: bool = False
    checked: bool = False

    @property
    def name(self) -> str:
        """The name of the object."""
        return self.words.partition("\n")[0]


@runtime_checkable
class HasAccessibleItems(Protocol):
    """A widget that can describe its painted objects to screen readers."""

    def accessible_things(self) -> list[Thing]:
        """Return the descriptions of the painted objects, in reading order."""


class _ThingActions(QAccessibleActionInterface):
    def __init__(self, access: "ThingAccess") -> None:
        super().__init__()
        self._access = access

    @guarded(default=_NO_NAMES)
    def actionNames(self) -> list[str]:
        return [_PRESS, *self._access.thing.actions]

    @guarded
    def doAction(self, actionName: str) -> None:  # noqa: N803 - name defined by Qt
        thing = self._access.thing
        thing.actions.get(actionName, thing.press)()

    @guarded(default="")
    def localizedActionName(self, name: str) -> str:
        return "Select" if name == _PRESS else name

    @guarded(default="")
    def localizedActionDescription(self, name: str) -> str:
        return "" if name == _PRESS else f"{name}: {self._access.thing.name}"

    def keyBindingsForAction(self, name: str) -> list[str]:  # noqa: ARG002
        return []


class ThingAccess(QAccessibleInterface):
    """Tells screen readers about a painted object."""

    # Methods that return a constant cannot raise an exception, so they are not guarded.

    def __init__(self, view: QWidget, thing: Thing) -> None:
        super().__init__()
        self._view = view
        self.thing = thing
        self.here = True
        self.news = ""
        """A text that replaces the description while the object has the focus."""
        self._actions = _ThingActions(self)

    @property
    def details(self) -> str:
        """The object's own description."""
        return "; ".join(self.thing.words.split("\n")[1:])

    def is_painted(self) -> bool:
        """Return whether the widget still shows the object."""
        view = self.parent() if self.here and self._view.isVisible() else None
        return isinstance(view, ViewAccess) and view.find(self.thing.key) is self

    @guarded(default="")
    def text(self, kind: QAccessible.Text) -> str:
        name, *more = self.thing.words.split("\n")
        return {
            QAccessible.Text.Name: name,
            QAccessible.Text.Description: self.news or self.details,
            QAccessible.Text.Value: next(iter(more), ""),
        }.get(kind, "")

    @guarded(default=_Role.ListItem)
    def role(self) -> QAccessible.Role:
        return self.thing.role

    @guarded(default=QAccessible.State())
    def state(self) -> QAccessible.State:
        state = QAccessible.State()
        state.selectable = state.focusable = 1
        state.selected = state.focused = int(self.thing.selected)
        state.checkable = int(self.thing.role == _Role.CheckBox)
        state.checked = int(self.thing.checked)
        return state

    @guarded(default=QRect())
    def rect(self) -> QRect:
        box = QRectF(*self.thing.box).toRect()
        return QRect(self._view.mapToGlobal(box.topLeft()), box.size())

    def isValid(self) -> bool:
        """Return False after the description was deleted."""
        return self.here

    def object(self) -> QObject:
        """Return None, because a painted object is no widget."""
        return cast("QObject", None)

    @guarded(default=_NONE)
    def parent(self) -> QAccessibleInterface:
        return QAccessible.queryAccessibleInterface(self._view)

    def child(self, index: int) -> QAccessibleInterface:  # noqa: ARG002
        """Return None, because a painted object has no children."""
        return _NONE

    def childAt(self, x: int, y: int) -> QAccessibleInterface:  # noqa: ARG002
        """Return None for each point."""
        return _NONE

    def childCount(self) -> int:
        """Return the number of children."""
        return 0

    def indexOfChild(self, child: QAccessibleInterface) -> int:  # noqa: ARG002
        """Return -1, which means that the object is no child."""
        return -1

    @guarded(default=_NO_INTERFACE)
    def interface_cast(self, t: QAccessible.InterfaceType) -> Any:
        return self._actions if t == QAccessible.InterfaceType.ActionInterface else _NO_INTERFACE

    def setText(self, t: QAccessible.Text, text: str) -> None:
        """Do nothing, because screen readers cannot edit painted texts."""


class ViewAccess(QAccessibleWidget):
    """Tells screen readers about a widget and the objects that the widget paints."""

    def __init__(self, view: QWidget) -> None:
        # For a list, Orca says a number of items that includes clients but omits check boxes.
        # For a group or a chart, it omits the name.
        super().__init__(view, _Role.Form, view.accessibleName())
        self._view = view
        self._kept: dict[Hashable, ThingAccess] = {}
        self._news = self._replaced = ""

    def set_news(self, text: str) -> None:
        """Replace the description of the widget by a text, until the widget changes its description."""
        self._news, self._replaced = text, self._view.accessibleDescription()

    @guarded(default="")
    def text(self, kind: QAccessible.Text) -> str:
        own = super().text(kind)
        if kind == QAccessible.Text.Description and own == self._replaced:
            return self._news or own
        return own

    def find(self, key: Hashable) -> ThingAccess | None:
        """Return the painted object with this key, or None."""
        return next((child for child in self._children() if child.thing.key == key), None)

    def _children(self) -> list[ThingAccess]:
        assert isinstance(self._view, HasAccessibleItems)
        things = self._view.accessible_things()
        for key in self._kept.keys() - {thing.key for thing in things}:
            _delete(self._kept.pop(key))
        for thing in things:
            access = self._kept.get(thing.key)
            if access is None:
                self._kept[thing.key] = ThingAccess(self._view, thing)
            else:
                access.thing = thing
        return [self._kept[thing.key] for thing in things]

    def let_go(self) -> None:
        """Delete the descriptions of all painted objects, because the widget was deleted."""
        while self._kept:
            _delete(self._kept.popitem()[1])

    @guarded(default=0)
    def childCount(self) -> int:
        return len(self._children())

    @guarded(default=_NONE)
    def child(self, index: int) -> QAccessibleInterface:
        children = self._children()
        return children[index] if 0 <= index < len(children) else _NONE

    @guarded(default=-1)
    def indexOfChild(self, child: QAccessibleInterface) -> int:
        children = self._children()
        return next((at for at, interface in enumerate(children) if interface is child), -1)

    @guarded(default=_NONE)
    def childAt(self, x: int, y: int) -> QAccessibleInterface:
        here = self._view.mapFromGlobal(QPoint(x, y))
        children = self._children()
        return next(
            (
                interface
                for interface in children
                if interface.thing.box.contains(here.x(), here.y())
            ),
            _NONE,
        )


class Notification(QWidget):
    """A hidden widget whose accessible name is an announcement."""


class WindowCover(QWidget):
    """A page in front of a whole main window. While it is shown, screen readers find nothing behind it."""


def cover_of(window: QObject) -> WindowCover | None:
    """Return the page that covers a window, or None."""
    covers = (child for child in window.children() if isinstance(child, WindowCover))
    return next((cover for cover in covers if not cover.isHidden()), None)


class _WindowAccess(QAccessibleWidget):
    """Leaves out the widgets behind a ``WindowCover``, which Qt regards as visible."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window, _Role.Window)
        self._window = window

    @property
    def _cover(self) -> WindowCover | None:
        return cover_of(self._window) if Shiboken.isValid(self._window) else None

    @guarded(default=0)
    def childCount(self) -> int:
        return 1 if self._cover else super().childCount()

    @guarded(default=_NONE)
    def child(self, index: int) -> QAccessibleInterface:
        if cover := self._cover:
            return QAccessible.queryAccessibleInterface(cover) if index == 0 else _NONE
        return super().child(index)

    @guarded(default=-1)
    def indexOfChild(self, child: QAccessibleInterface) -> int:
        if cover := self._cover:
            return 0 if child.object() is cover else -1
        return super().indexOfChild(child)


def _delete(access: ThingAccess) -> None:
    """Delete the object that describes a painted object to screen readers.

    Qt must delete this object. If only Python deleted it, Qt could later read freed memory.
    """
    access.here = False
    QAccessible.deleteAccessibleInterface(QAccessible.uniqueId(access))


_kept: dict[int, QAccessibleWidget] = {}
"""The accessibility interfaces of all widgets.

Without these references, Python would delete the interfaces while Qt still uses them. A widget can
have several: if PySide adds a slot to its class, Qt asks for another interface and keeps the first.
"""


def _make(_: str, thing: QObject) -> QAccessibleInterface:
    if isinstance(thing, Notification):
        access = QAccessibleWidget(thing, _Role.Notification)
    elif isinstance(thing, QWidget) and thing.property(ANNOUNCED):
        access = QAccessibleWidget(thing, _Role.Form)
    elif isinstance(thing, QMainWindow):
        access = _WindowAccess(thing)
    elif isinstance(thing, QWidget) and isinstance(thing, HasAccessibleItems):
        access = ViewAccess(thing)
    else:
        return _NONE
    key = id(access)
    _kept[key] = access
    thing.destroyed.connect(lambda: _forget(key))
    return access


def _forget(key: int) -> None:
    if isinstance(access := _kept.pop(key), ViewAccess):
        access.let_go()


@cache
def install() -> None:
    """Let screen readers read widgets that paint their own objects. A second call has no effect."""
    QAccessible.installFactory(_make)
