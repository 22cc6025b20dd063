"""One rule on the page: its sentence with a menu for each choice, or with a written condition."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QActionGroup
from PySide6.QtWidgets import QMenu, QWidget

from raftviz.core.reference.catalogue import Clause, Slot
from raftviz.raft.variants import CONDITION_RULES
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.panels.rules.choice import Changes, changes_in, is_written, with_change
from raftviz.ui.panels.rules.condition_field import ConditionField
from raftviz.ui.panels.rules.sentence import INDENT, Sentence, SlotButton

WRITE = "Write your own condition…"


class ClauseView(QWidget):
    """Shows a clause. ``is_solved`` says whether the user has broken Raft with some changes."""

    chosen = Signal(object)
    """Emitted with all changes of the page, after the user has changed this clause."""

    def __init__(self, clause: Clause, is_solved: Callable[[Changes], bool]) -> None:
        super().__init__()
        self.clause, self._is_solved = clause, is_solved
        self._changes: Changes = ()
        self._shown: object = None
        self.is_writing = False
        """Whether the field for a condition is open."""
        self.buttons = [SlotButton() for _ in clause.slots]
        for slot, button in zip(clause.slots, self.buttons, strict=True):
            button.clicked.connect(partial(self._open_menu, slot, button))
        self.sentence = Sentence(self.buttons)
        self.in_raft = text_label(tone="muted")
        self._rule = clause.slots[0].condition_rule
        self.field: ConditionField | None = None
        """The field for a condition, which is created when it first opens."""
        self._below = column_layout(None, self.in_raft, margins=(INDENT, 0, 0, 0), spacing=0)
        column_layout(self, self.sentence, self._below, margins=0, spacing=1)

    def _open_field(self) -> ConditionField:
        self.is_writing = True
        if self.field is None:
            self.field = ConditionField(self._rule)
            self.field.edited.connect(self._write)
            self._below.insertWidget(0, self.field)
            QWidget.setTabOrder(self.buttons[-1], self.field.line)
        return self.field

    @property
    def has_error(self) -> bool:
        """Whether the open field contains no valid condition."""
        return self.is_writing and self.field is not None and not self.field.change

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        for button in self.buttons:
            button.theme = theme

    def show_changes(self, changes: Changes) -> None:
        """Show the changes that belong to this clause."""
        self._changes, own = changes, changes_in(self.clause, changes)
        for change in filter(is_written, own):
            self._open_field().show_change(change)
        if self.field is not None:
            if own != ((self.field.change,) if self.field.change else ()):
                self.is_writing = False
            self.field.setHidden(not self.is_writing)
        tick = " ✓" if own and self._is_solved(changes) else ""
        if self._shown != (own, self.is_writing, tick):
            self._shown = own, self.is_writing, tick
            self._show_words(own, tick)

    def _show_words(self, own: Changes, tick: str) -> None:
        originals = []
        for slot, button in zip(self.clause.slots, self.buttons, strict=True):
            button.words = slot.wording_with(own)
            button.is_changed = button.words != slot.wording
            if button.is_changed:
                button.words += tick
                originals.append(slot.wording)
        if self.is_writing:
            self.buttons[0].words, self.buttons[0].is_changed = f"this condition holds{tick}", True
            originals = [CONDITION_RULES[self._rule].raft]
        clause = self.clause
        self.sentence.show_template(
            clause.condition_template if self.is_writing else clause.template
        )
        self.in_raft.setText(f"Raft: {' … '.join(originals)}")
        self.in_raft.setHidden(not originals)

    def _open_menu(self, slot: Slot, button: SlotButton, *_: object) -> None:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        entries: dict[str, Callable[[], None]] = {}
        entries[f"{slot.wording}\tRaft"] = partial(self._choose, slot, "")
        for option in slot.alternatives:
            tick = "\t✓ solved" if self._is_solved((option.change,)) else ""
            entries[option.wording + tick] = partial(self._choose, slot, option.change)
        if self._rule:
            entries[WRITE] = self._begin_writing
        group = QActionGroup(menu)
        current = WRITE if self.is_writing else slot.wording_with(self._changes)
        for text, run in entries.items():
            if text == WRITE:
                menu.addSeparator()
            action = group.addAction(menu.addAction(literal(text), run))
            action.setCheckable(True)
            action.setChecked(text.partition("\t")[0] == current)
        menu.popup(button.mapToGlobal(button.rect().bottomLeft()))
        menu.setActiveAction(group.checkedAction())

    def _choose(self, slot: Slot, change: str) -> None:
        replaced = [option.change for option in slot.alternatives]
        kept = self._others() if self.is_writing else self._changes
        others = tuple(other for other in kept if other not in replaced)
        self.is_writing = False
        self.chosen.emit(with_change(others, change) if change else others)

    def _begin_writing(self) -> None:
        field = self._open_field()
        self._write()
        field.setFocus()
        field.line.selectAll()

    def _write(self) -> None:
        assert self.field is not None
        others, change = self._others(), self.field.change
        self.chosen.emit(with_change(others, change) if change else others)

    def _others(self) -> Changes:
        own = changes_in(self.clause, self._changes)
        return tuple(change for change in self._changes if change not in own)
