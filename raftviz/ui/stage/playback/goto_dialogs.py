"""The dialogs *Go to* and *Find a moment*."""

from collections.abc import Callable
from html import escape

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from raftviz.core.scenario.condition_fields import ATTRIBUTES
from raftviz.core.scenario.condition_functions import FUNCTIONS
from raftviz.core.scenario.condition_names import NAMES
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.typed_text import TypedTextError
from raftviz.core.session.event_search import EventPosition, TimePosition, parse_position
from raftviz.core.sim.time_display import TimeDisplay
from raftviz.system.input_errors import ScriptError
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import LinkLabel, text_label
from raftviz.ui.base.widgets.layouts import add_items
from raftviz.ui.base.widgets.plain_text import as_sentence

EXAMPLES = (
    "leader.term >= 2",
    "candidates >= 2",
    'committed("x=1")',
    'S1.role == "leader"',
    "leader.commit_index >= 3 and not partitioned",
    "crashed(S1)",
)
"""Example conditions. A click on an example copies it into the input field."""

NO_CONDITION = "enter a condition, like leader.term >= 2"


class _Asks(ScrollingDialog):
    """Base class of dialogs with an input field. Below this field, the dialogs can show an error message."""

    def __init__(self, title: str, about: str, hint: str, parent: QWidget) -> None:
        super().__init__(title, parent, width=560)
        self.line = QLineEdit()
        self.line.setFont(mono_font(12))
        self.line.setPlaceholderText(hint)
        self.line.setAccessibleName(title)
        self.error = text_label(tone="broken")
        self.error.setMinimumHeight(self.fontMetrics().lineSpacing() * 2)
        self.error.setAlignment(Qt.AlignmentFlag.AlignTop)
        add_items(self.column, text_label(about, tone="muted"), self.line, self.error)
        self.line.textEdited.connect(self.error.clear)
        self.foot.addStretch(1)


class GoTo(_Asks):
    """Asks for a time or an event number, and calls ``go`` with it."""

    def __init__(
        self,
        go: Callable[[TimePosition | EventPosition], object],
        times: TimeDisplay,
        parent: QWidget,
    ) -> None:
        about = "Enter a time (like 1284.2ms or 1.2 s) or an event number (like #412)."
        example = "1284.2ms"
        if times.day_us is not None:
            example = times.text(0)
            about = f"Enter a time of day (like {example}) or an event number (like #412)."
        super().__init__("Go to", about, example, parent)
        self._go_to, self._times = go, times
        self.go = push_button("Go", self._go)
        self.go.setDefault(True)
        self.foot.addWidget(self.go)

    def _go(self) -> None:
        try:
            place = parse_position(self.line.text(), self._times)
        except TypedTextError as error:
            self.error.setText(str(error))
            return
        self.accept()
        self._go_to(place)


class RunUntilDialog(_Asks):
    """A dialog that finds the next or previous time at which a condition becomes true.

    An example of a condition is ``candidates >= 2``. ``go`` is a function that searches for the time.
    """

    def __init__(self, go: Callable[..., object], servers: int, text: str, parent: QWidget) -> None:
        about = "Go to the next or previous time this condition becomes true:"
        super().__init__("Find a moment", about, EXAMPLES[0], parent)
        self._go, self._servers = go, servers
        self.line.setText(text)
        self.line.selectAll()
        self.examples = examples = LinkLabel()
        links = (f'<a href="{escape(example)}">{escape(example)}</a>' for example in EXAMPLES)
        examples.show_html("<br>".join(links))
        examples.setFont(mono_font(9.5))
        examples.setAccessibleName("Examples")
        examples.setTextInteractionFlags(Qt.TextInteractionFlag.LinksAccessibleByMouse)
        examples.linkActivated.connect(self._take_over)
        add_items(self.column, examples, text_label(_vocabulary(), tone="muted"))
        tip = "Go to the {} time the condition becomes true   {}"
        back = push_button(
            "◀ Find previous",
            lambda: self._look(back=True),
            tip=tip.format("previous", native_keys("Shift+Return")),
        )
        self.on = push_button(
            "Find next ▶", lambda: self._look(back=False), tip=tip.format("next", "Return")
        )
        self.on.setDefault(True)
        add_items(self.foot, back, self.on)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Shift+Enter, search for an earlier time at which the condition becomes true."""
        enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if enter and event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
            self._look(back=True)
        else:
            super().keyPressEvent(event)

    def _take_over(self, example: str) -> None:
        self.line.setText(example)
        self.error.clear()
        self.line.setFocus()

    def _look(self, *, back: bool) -> None:
        text = self.line.text()
        try:
            condition = parse_condition(text, self._servers)
        except ScriptError as error:
            self.error.setText(as_sentence(error.message if text.strip() else NO_CONDITION))
            return
        self.accept()
        self._go(condition, back=back)


def _vocabulary() -> str:
    """Return a help text that lists the names, functions and operators for conditions."""
    return (
        f"Values: {', '.join(NAMES)}, S1, S2, …\nServer fields: "
        f"{', '.join(f'.{name}' for name in ATTRIBUTES)}\nFunctions: "
        f"{', '.join(f'{name}(…)' for name in FUNCTIONS)}\nOperators: and, or, not, ==, !=, <, <=, >, >="
    )
