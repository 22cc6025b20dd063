"""The left card of the page: all rules of the catalogue, in sections."""

from collections.abc import Callable, Collection
from functools import partial

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QWidget

from raftviz.core.reference.catalogue import SECTIONS, Clause, ClauseSection
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.panels.rules.choice import Changes, changes_in
from raftviz.ui.panels.rules.clause import ClauseView


class RuleSheet(QFrame):
    """Shows the sentences. A row of links below the main sections unfolds the other ones."""

    chosen = Signal(object)
    """Emitted with all changes, after the user has changed a clause or undone all changes."""

    def __init__(self, is_solved: Callable[[Changes], bool]) -> None:
        super().__init__()
        self.setProperty("card", "true")
        self.clauses: list[ClauseView] = []
        self._sections = {part.title: self._section(part, is_solved) for part in SECTIONS}
        folded = [section.title for section in SECTIONS if section.is_folded]
        self.folds = {title: link_button("", partial(self._toggle, title)) for title in folded}
        self.undo = link_button("Undo all changes", self._undo)
        self.undo.setProperty("accent", "true")
        policy = self.undo.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.undo.setSizePolicy(policy)
        page, self._area = QWidget(), StretchingPageArea()
        main = (widget for title, widget in self._sections.items() if title not in folded)
        links, others = FlowRow(*self.folds.values()), map(self._sections.get, folded)
        column_layout(page, *main, links, *others, None, margins=(0, 0, 10, 0), spacing=12)
        self._area.show_page(page)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._heading = text_label("The rules of Raft", scale=1.5, bold=True, wraps=False)
        self._heading.setMinimumWidth(1)
        undo = self.undo, 0, Qt.AlignmentFlag.AlignLeft
        self._top = row_layout(None, (self._heading, 1), undo, margins=(0, 0, 8, 0), spacing=0)
        self.unapplied = text_label(
            "You cannot change the rules of the open run. Your changes apply only to this page.",
            tone="accent",
        )
        self.unapplied.hide()
        parts = self._top, (self._area, 1), self.unapplied
        column_layout(self, *parts, margins=(22, 14, 6, 10), spacing=8)
        self.setFocusProxy(self.clauses[0].buttons[0])
        for title in folded:
            self._fold(title, is_folded=True)

    def _section(self, section: ClauseSection, is_solved: Callable[[Changes], bool]) -> QWidget:
        views = [ClauseView(clause, is_solved) for clause in section.clauses]
        for view in views:
            view.chosen.connect(self.chosen)
        self.clauses += views
        widget = QWidget()
        heading = text_label(section.title.upper(), tone="muted", scale=0.9, bold=True)
        column_layout(widget, heading, *views, margins=0, spacing=5)
        return widget

    @property
    def has_error(self) -> bool:
        """Whether a written condition has an error."""
        return any(view.has_error for view in self.clauses)

    def show_changes(self, changes: Changes) -> None:
        """Mark the changed rules, and unfold their sections."""
        for view in self.clauses:
            view.show_changes(changes)
        self._unfold([view.clause for view in self.clauses if changes_in(view.clause, changes)])
        self.undo.setVisible(bool(changes) or self.has_error)

    def close_fields(self) -> None:
        """Close the fields for conditions at the next ``show_changes``. They keep their texts."""
        for view in self.clauses:
            view.is_writing = False

    def reveal(self, clause: Clause) -> None:
        """Scroll to a clause, and give it the keyboard focus."""
        view = next(view for view in self.clauses if view.clause is clause)
        self._unfold([clause])
        max(view.buttons, key=lambda button: button.is_changed).setFocus()
        self._scroll_to(view)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        for button in (button for view in self.clauses for button in view.buttons):
            button.theme = theme

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """In a narrow card, put the link below the heading."""
        super().resizeEvent(event)
        fits = self._heading.sizeHint().width() + self.undo.sizeHint().width() < self._area.width()
        direction = QBoxLayout.Direction
        self._top.setDirection(direction.LeftToRight if fits else direction.TopToBottom)
        self._top.setStretch(0, int(fits))

    def _undo(self) -> None:
        self.setFocus()
        self.close_fields()
        self.chosen.emit(())

    def _toggle(self, title: str) -> None:
        section = self._sections[title]
        self._fold(title, is_folded=not section.isHidden())
        if not section.isHidden():
            self._scroll_to(section)

    def _unfold(self, clauses: Collection[Clause]) -> None:
        for section in SECTIONS:
            if section.is_folded and any(clause in section.clauses for clause in clauses):
                self._fold(section.title, is_folded=False)

    def _fold(self, title: str, *, is_folded: bool) -> None:
        self._sections[title].setHidden(is_folded)
        self.folds[title].setText(f"{title} {'▸' if is_folded else '▾'}")
        self.folds[title].setAccessibleName(f"{'Show' if is_folded else 'Hide'} {title}")

    def _scroll_to(self, widget: QWidget) -> None:
        """Scroll after Qt has arranged the sections that have just appeared."""
        timer = QTimer(self, singleShot=True, interval=30)
        timer.timeout.connect(lambda: self._area.ensureWidgetVisible(widget, 0, 40))
        timer.timeout.connect(timer.deleteLater)
        timer.start()
