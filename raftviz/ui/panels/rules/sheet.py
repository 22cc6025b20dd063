"""The left card of the page: all rules of the catalogue, in sections."""

from collections.abc import Callable, Collection
from functools import partial

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QWidget

from raftviz.core.reference.catalogue import CLAUSES, SECTIONS, Clause, ClauseSection
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.theme.sizes import DETAIL_PX, ROLE_PX
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import (
    StretchingPageArea,
    add_items,
    column_layout,
    order_focus,
    row_layout,
)
from raftviz.ui.panels.rules.choice import Changes, changes_in
from raftviz.ui.panels.rules.clause import ClauseView


class _SectionView(QWidget):
    """A heading with its clauses. It stays empty until it is first unfolded."""

    def __init__(self, section: ClauseSection) -> None:
        super().__init__()
        self._section = section
        self.clauses: list[ClauseView] = []

    def fill(self, create: Callable[[Clause], ClauseView]) -> None:
        """Create the heading, and the view of each clause."""
        self.clauses = [*map(create, self._section.clauses)]
        heading = text_label(self._section.title, scale=ROLE_PX / DETAIL_PX, bold=True)
        column_layout(self, heading, *self.clauses, margins=0, spacing=5)


class RuleSheet(QFrame):
    """Shows the sentences. A row of links below the main sections unfolds the other ones."""

    chosen = Signal(object)
    """Emitted with all changes, after the user has changed a clause or undone all changes."""

    def __init__(self, parent: QWidget, is_solved: Callable[[Changes], bool]) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self.setProperty("frameless", "true")
        self._is_solved, self._theme = is_solved, LIGHT
        self._changes: Changes = ()
        self._sections = {section.title: _SectionView(section) for section in SECTIONS}
        folded = [section.title for section in SECTIONS if section.is_folded]
        self.folds = {title: link_button("", partial(self._toggle, title)) for title in folded}
        self.undo = link_button("Undo all changes", self._undo)
        self.undo.setProperty("accent", "true")
        policy = self.undo.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.undo.setSizePolicy(policy)
        page, self._area = QWidget(), StretchingPageArea()
        main = [widget for title, widget in self._sections.items() if title not in folded]
        links, others = FlowRow(*self.folds.values()), map(self._sections.get, folded)
        column = column_layout(page, margins=(0, 0, 10, 0), spacing=12)
        self._area.show_page(page)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._heading = text_label("The rules of Raft", scale=1.5, bold=True, wraps=False)
        self._heading.setMinimumWidth(1)
        undo = self.undo, 0, Qt.AlignmentFlag.AlignLeft
        self._top = row_layout(None, (self._heading, 1), undo, margins=(0, 0, 8, 0), spacing=0)
        self.unapplied = text_label(
            "You can't change the rules for the current run, so your changes only apply on this page.",
            tone="accent",
        )
        self.unapplied.hide()
        parts = self._top, (self._area, 1), self.unapplied
        column_layout(self, *parts, margins=(22, 14, 6, 10), spacing=8)
        # The contents come last, because each new parent would style them again.
        add_items(column, *main, links, *others, None)
        for section in main:
            section.fill(self._create_clause)
        order_focus(page)
        self.setFocusProxy(self.clauses[0].buttons[0])
        for title in folded:
            self._fold(title, is_folded=True)

    def _create_clause(self, clause: Clause) -> ClauseView:
        view = ClauseView(clause, self._is_solved)
        view.chosen.connect(self.chosen)
        view.set_theme(self._theme)
        return view

    @property
    def clauses(self) -> list[ClauseView]:
        """The clauses of the sections that have been shown."""
        return [view for section in self._sections.values() for view in section.clauses]

    @property
    def has_error(self) -> bool:
        """Whether a written condition has an error."""
        return any(view.has_error for view in self.clauses)

    def show_changes(self, changes: Changes) -> None:
        """Mark the changed rules, and unfold their sections."""
        self._changes = changes
        for view in self.clauses:
            view.show_changes(changes)
        self._unfold([clause for clause in CLAUSES if changes_in(clause, changes)])
        self.undo.setVisible(bool(changes) or self.has_error)

    def close_fields(self) -> None:
        """Close the fields for conditions at the next ``show_changes``. They keep their texts."""
        for view in self.clauses:
            view.is_writing = False

    def reveal(self, clause: Clause) -> None:
        """Scroll to a clause, and give it the keyboard focus."""
        self._unfold([clause])
        view = next(view for view in self.clauses if view.clause is clause)
        max(view.buttons, key=lambda button: button.is_changed).setFocus()
        self._scroll_to(view)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._theme = theme
        for view in self.clauses:
            view.set_theme(theme)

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
        section = self._sections[title]
        if not (is_folded or section.clauses):
            with without_reader_events():
                section.fill(self._create_clause)
                for view in section.clauses:
                    view.show_changes(self._changes)
            order_focus(self._area)
        section.setHidden(is_folded)
        self.folds[title].setText(f"{title} {'▸' if is_folded else '▾'}")
        self.folds[title].setAccessibleName(f"{'Show' if is_folded else 'Hide'} {title}")

    def _scroll_to(self, widget: QWidget) -> None:
        """Scroll after Qt has arranged the sections that have just appeared."""
        timer = QTimer(self, singleShot=True, interval=30)
        timer.timeout.connect(lambda: self._area.ensureWidgetVisible(widget, 0, 40))
        timer.timeout.connect(timer.deleteLater)
        timer.start()
