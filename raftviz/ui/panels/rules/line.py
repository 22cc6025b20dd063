"""One line of the figure, and what appears below it when the user opens it."""

from functools import partial

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QBoxLayout, QPushButton, QWidget

from raftviz.core.reference.rulebook import Rule, rule_of
from raftviz.core.reference.rulebook.alternatives import CHOICES
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout
from raftviz.ui.panels.rules.alternatives import ChangeFacts, ChoiceView
from raftviz.ui.panels.rules.choice import Changes
from raftviz.ui.panels.rules.rich_buttons import CHANGED, AlternativeButton, LineButton

WHAT_IF = "What if this line were different?"


class LineRequests(QObject):
    """What the user asks for in any line."""

    chosen = Signal(object)
    """Emitted with all changes of the page."""
    lesson_wanted = Signal(str)
    """Emitted with the name of a lesson."""
    exercise_wanted = Signal(str)
    """Emitted with the name of a function in *Write Raft*."""
    code_wanted = Signal(str)
    """Emitted with the id of a line."""
    stepped = Signal(int)
    """Emitted with 1 or -1 when the user wants the focus on the next or the previous line."""
    focused = Signal(object)
    """Emitted with the line that got the focus."""
    toggled = Signal(object)
    """Emitted with the line that opened or closed."""


def exercise_for(rule: Rule) -> str:
    """Return the first exercise in which a student writes this line, or an empty text."""
    return next((name for name, exercise in EXERCISES.items() if rule.id in exercise.lines), "")


class LineView(LineButton):
    """A line in a box. Its links and alternatives are created when it first opens.

    They follow it in the layout of the box, because a container for each line would double the widgets.
    """

    def __init__(
        self,
        rule: Rule,
        requests: LineRequests,
        facts: ChangeFacts,
        theme: Theme,
        column: QBoxLayout,
    ) -> None:
        super().__init__(rule, theme, column.parentWidget())
        self.rule, self._requests, self._facts, self._column = rule, requests, facts, column
        self._changes: Changes = ()
        self.links: dict[str, QPushButton] = {}
        """The links by their object names."""
        self.choices: list[ChoiceView] = []
        self._opened: QWidget | None = None
        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.toggled.connect(self._show_opened)

    @property
    def full_height(self) -> int:
        """The height of the line and of what's open below it."""
        return self.height() + (self._opened.height() if self._opened and self.isChecked() else 0)

    @property
    def has_error(self) -> bool:
        """Whether a written condition has an error."""
        return any(view.has_error for view in self.choices)

    @property
    def focus_stops(self) -> list[QWidget]:
        """The widgets that can have the focus, from top to bottom."""
        stops: list[QWidget | None] = [self, *self.links.values()]
        for view in self.choices:
            stops += *view.buttons.values(), view.write, view.field and view.field.line
        return [*filter(None, stops)]

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        super().set_theme(theme)
        for view in self.choices:
            for button in view.findChildren(AlternativeButton):
                button.set_theme(theme)

    def show_changes(self, changes: Changes) -> None:
        """Mark the line if one of the changes belongs to it."""
        self._changes = changes
        for view in self.choices:
            view.show_changes(changes)
        is_changed = self.rule in map(rule_of, changes)
        if is_changed and self._facts.is_solved(changes):
            self.show_mark(f"{CHANGED} ✓")
        else:
            self.show_mark(CHANGED if is_changed or self.has_error else "")

    def place_opened(self) -> None:
        """Let the links and alternatives follow the line after it has moved, appeared or vanished."""
        if self._opened is None:
            return
        self._column.removeWidget(self._opened)
        self._column.insertWidget(self._column.indexOf(self) + 1, self._opened)
        self._opened.setVisible(self.isChecked() and not self.isHidden())

    def _show_opened(self) -> None:
        if self._opened is None:
            with without_reader_events():
                self._opened = self._create_opened()
        for view in self.choices:
            view.hide_unused_field()
        self.place_opened()
        self._requests.toggled.emit(self)

    def _step(self, step: int) -> None:
        self._requests.stepped.emit(step)

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self._requests.focused.emit(self)

    def _create_opened(self) -> QWidget:
        rule, requests, opened = self.rule, self._requests, QWidget(self.parentWidget())
        opened.stackUnder(self)  # Screen readers follow the order of the children.
        self.stackUnder(opened)
        for name, text, signal, target in (
            ("lesson", "Open the lesson", requests.lesson_wanted, rule.lesson),
            ("exercise", "Write it yourself", requests.exercise_wanted, exercise_for(rule)),
            ("code", "Code and questions", requests.code_wanted, rule.id),
        ):
            if target:
                link = self.links[name] = option_button(text, partial(signal.emit, target))
                link.setObjectName(name)
                link.setProperty("link", "true")
                link.setProperty("accent", "true")
        column = column_layout(
            opened, FlowRow(*self.links.values()), margins=(22, 0, 0, 10), spacing=2
        )
        theme = self.theme
        self.choices = [
            ChoiceView(choice, self._facts, theme) for choice in CHOICES if choice.rule == rule.id
        ]
        if self.choices:
            question = text_label(WHAT_IF, scale=READING_SCALE, bold=True)
            question.setIndent(6)
            column.addWidget(question)
        for view in self.choices:
            view.setAccessibleName(WHAT_IF)
            view.chosen.connect(requests.chosen)
            add_items(column, view, 8)
            view.show_changes(self._changes)
        return opened
