"""One line of the figure, and what appears below it when the user opens it."""

from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QPushButton, QWidget

from raftviz.core.reference.rulebook import Rule, rule_of
from raftviz.core.reference.rulebook.alternatives import CHOICES
from raftviz.teaching.write_raft.exercises import EXERCISES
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


def exercise_for(rule: Rule) -> str:
    """Return the first exercise in which a student writes this line, or an empty text."""
    return next((name for name, exercise in EXERCISES.items() if rule.id in exercise.lines), "")


class LineView(QWidget):
    """Shows a line. Its links and alternatives are created when it first opens."""

    def __init__(
        self, rule: Rule, requests: LineRequests, facts: ChangeFacts, theme: Theme
    ) -> None:
        super().__init__()
        self.rule, self._requests, self._facts = rule, requests, facts
        self._changes: Changes = ()
        self.button = LineButton(rule, theme)
        self.button.toggled.connect(self._show_opened)
        self.links: dict[str, QPushButton] = {}
        """The links by their object names."""
        self.choices: list[ChoiceView] = []
        self._opened: QWidget | None = None
        self._column = column_layout(self, self.button, margins=0, spacing=0)

    @property
    def has_error(self) -> bool:
        """Whether a written condition has an error."""
        return any(view.has_error for view in self.choices)

    @property
    def focus_stops(self) -> list[QWidget]:
        """The widgets that can have the focus, from top to bottom."""
        stops: list[QWidget | None] = [self.button, *self.links.values()]
        for view in self.choices:
            stops += *view.buttons.values(), view.write, view.field and view.field.line
        return [*filter(None, stops)]

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.button.set_theme(theme)
        for button in self.findChildren(AlternativeButton):
            button.set_theme(theme)

    def show_changes(self, changes: Changes) -> None:
        """Mark the line if one of the changes belongs to it."""
        self._changes = changes
        for view in self.choices:
            view.show_changes(changes)
        is_changed = self.rule in map(rule_of, changes)
        if is_changed and self._facts.is_solved(changes):
            self.button.show_mark(f"{CHANGED} ✓")
        else:
            self.button.show_mark(CHANGED if is_changed or self.has_error else "")

    def _show_opened(self, is_open: bool) -> None:  # noqa: FBT001 - Qt calls this method
        if self._opened is None:
            with without_reader_events():
                self._opened = self._create_opened()
        for view in self.choices:
            view.hide_unused_field()
        self._opened.setVisible(is_open)

    def _create_opened(self) -> QWidget:
        rule, requests, opened = self.rule, self._requests, QWidget(self)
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
        theme = self.button.theme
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
        self._column.addWidget(opened)
        return opened
