"""Functions that create buttons and check boxes, and buttons for the answers to a question."""

from collections.abc import Callable, Iterator
from textwrap import wrap

from PySide6 import QtWidgets
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QAction, QKeyEvent, QPainter, QPaintEvent, QResizeEvent

from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.text_wrap import wrapped_lines
from raftviz.ui.base.widgets.plain_text import literal


class CheckBox(QtWidgets.QCheckBox):
    """A check box with an outline that is visible in dark themes, too."""

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw an additional outline, because Qt's own outline is invisible in dark themes."""
        super().paintEvent(event)
        option = QtWidgets.QStyleOptionButton()
        self.initStyleOption(option)
        part = QtWidgets.QStyle.SubElement.SE_CheckBoxIndicator
        box = self.style().subElementRect(part, option, self)
        with QPainter(self) as painter:
            painter.setPen(self.palette().placeholderText().color())
            painter.drawRect(box.adjusted(0, 0, -1, -1))


BUTTON_PADDING_PX = 30
"""The total width in pixels of the spaces to the left and to the right of a button's text."""

_ICON_SPACING_PX = 4

_FEWEST_LETTERS, _INDENT = 24, 4
"""In code: the minimum length of a line, and the indentation of the other parts of a wrapped line."""

_FULL_INDENT_LETTERS = 45
"""Code keeps its usual indentation if a line has room for this number of characters."""


def push_button(text: str, run: Callable[[], object], *, tip: str = "") -> QtWidgets.QPushButton:
    """Return a button that calls ``run`` when it is clicked."""
    button = QtWidgets.QPushButton(literal(text))
    button.setToolTip(tip)
    button.clicked.connect(lambda _=False: run())
    return button


def link_button(text: str, run: Callable[[], object], *, tip: str = "") -> QtWidgets.QPushButton:
    """Return a button that looks like a link, for less important actions."""
    button = push_button(text, run, tip=tip)
    button.setProperty("link", "true")
    return button


def small_button(id_: str, text: str, run: Callable[[], object], tip: str) -> QtWidgets.QPushButton:
    """Return a button with little space around its text, for narrow panels."""
    button = push_button(text, run, tip=tip)
    button.setObjectName(id_)
    button.setProperty("small", "true")
    return button


def tool_button(text: str, *, tip: str, name: str = "") -> QtWidgets.QToolButton:
    """Return a small button. A click on the button does not move the keyboard focus.

    ``name`` is the text for screen readers.
    """
    button = QtWidgets.QToolButton()
    button.setText(literal(text))
    button.setToolTip(tip)
    button.setAccessibleName(name or text)
    button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
    return button


def action_button(action: QAction) -> QtWidgets.QToolButton:
    """Return a small button that runs the command of a menu entry."""
    button = QtWidgets.QToolButton()
    button.setDefaultAction(action)
    button.setAccessibleName(action.text())
    button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
    return button


def mark_command(button: QtWidgets.QAbstractButton, command: str) -> None:
    """Let the search find a command by the text of a button that runs it. An ``action_button`` doesn't need this."""
    button.setProperty("command", command)


def marked_commands(window: QtWidgets.QWidget) -> Iterator[tuple[str, str]]:
    """Yield the command's id and the text of each visible button that ``mark_command`` has marked."""
    for button in window.findChildren(QtWidgets.QAbstractButton):
        if button.isVisible() and (command := button.property("command")):
            yield command, button.text()


def button_of(action: QAction, window: QtWidgets.QWidget) -> QtWidgets.QToolButton | None:
    """Return the visible button of a command in a window, or None."""
    for button in action.associatedObjects():
        if (
            isinstance(button, QtWidgets.QToolButton)
            and button.isVisible()
            and button.window() is window
        ):
            return button
    return None


def action_check_box(action: QAction) -> CheckBox:
    """Return a check box for a setting that has a menu entry.

    The check box and the menu entry always show the same state.
    """
    box = CheckBox(action.text())
    box.setToolTip(action.statusTip())
    box.setChecked(action.isChecked())
    box.clicked.connect(action.trigger)
    action.toggled.connect(box.setChecked)
    return box


class EnterButton(QtWidgets.QPushButton):
    """A button for a page that blocks the window's shortcuts itself. Elsewhere, use ``OptionButton``."""

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Space or Enter, press the button. By default, Qt ignores Enter."""
        if Qt.Key(event.key()) in _CHOOSES:
            self.click()
        else:
            super().keyPressEvent(event)


class OptionButton(EnterButton):
    """A button for one of several options.

    If the button has the focus, the user can press it with Space or Enter.
    """

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """While the button has the focus, Space and Enter do not run commands of the window."""
        return keep_keys(event, _CHOOSES) or super().event(event)


class WrappingButton(OptionButton):
    """A button that can show a long text on several lines."""

    padding_px = BUTTON_PADDING_PX

    def __init__(self, text: str) -> None:
        super().__init__(literal(text))
        self._text = text
        self.setAccessibleName(text)
        self.setSizePolicy(QtWidgets.QSizePolicy.Policy.Ignored, QtWidgets.QSizePolicy.Policy.Fixed)

    def text(self) -> str:
        """Return the original text, without the line breaks that the button adds."""
        return self._text

    def setText(self, text: str) -> None:
        """Set the text of the button. If the text is too long for one line, add line breaks."""
        self._text = text
        self._wrap()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._wrap()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange:
            self._wrap()

    def _wrap(self) -> None:
        room = self.width() - self.padding_px
        if not self.icon().isNull():
            room -= self.iconSize().width() + _ICON_SPACING_PX
        super().setText(literal("\n".join(self._lines(room))))

    def _lines(self, room: int) -> list[str]:
        """Return the lines of the text. Each of them is at most ``room`` pixels wide, if possible."""
        return wrapped_lines(self._text, room, self.fontMetrics().horizontalAdvance)


class CodeButton(WrappingButton):
    """A button that shows code. Long lines are wrapped, and their other parts are indented."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.setFont(mono_font(CODE_POINTS))

    def _lines(self, room: int) -> list[str]:
        letters = max(_FEWEST_LETTERS, room // self.fontMetrics().horizontalAdvance("x"))
        return code_lines(self._text, letters)


def code_lines(code: str, letters: int) -> list[str]:
    """Wrap code after at most ``letters`` characters. In a narrow column, indent it less."""
    level, rest = (_INDENT, _INDENT) if letters >= _FULL_INDENT_LETTERS else (2, 3)
    lines = []
    for line in code.splitlines():
        text = line.lstrip()
        first = " " * ((len(line) - len(text)) * level // _INDENT)
        others = first + ("# " if text.startswith("#") else " " * rest)
        if text.startswith("def ") and len(first + text) > letters:
            # The parameters must not look like the body of the function.
            name, bracket, text = text.partition("(")
            lines += wrap(name + bracket, letters, initial_indent=first, subsequent_indent=others)
            first = others = first + " " * (level + _INDENT)
        lines += wrap(text, letters, initial_indent=first, subsequent_indent=others) or [""]
    return lines


_CHOOSES = (Qt.Key.Key_Space, Qt.Key.Key_Return, Qt.Key.Key_Enter)


def option_button(text: str, run: Callable[[], object], name: str = "") -> OptionButton:
    """Return a button that calls ``run``. ``name`` is the text for screen readers."""
    button = OptionButton(literal(text))
    button.setAccessibleName(name or text)
    button.clicked.connect(lambda _=False: run())
    return button
