"""The dialog in which the user types an action, such as "crash leader"."""

from collections.abc import Callable

from PySide6.QtCore import QStringListModel, Qt, Signal
from PySide6.QtWidgets import QCompleter, QLineEdit, QWidget

from raftviz.core.scenario.action_grammar import act_from_text, usage_of
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.actions.types import BY_WORD
from raftviz.core.sim.links.sites import NO_SITES, Sites
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_rules import without_control_characters
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items
from raftviz.ui.base.widgets.plain_text import as_sentence


class ActPrompt(ScrollingDialog):
    """Lets the user type an action, and explains the syntax and mistakes in the typed text."""

    act_wanted = Signal(object)
    """Emitted with the ``Action`` that the user typed."""

    def __init__(
        self,
        servers: int,
        machine: str,
        refusal_of: Callable[[Action], str],
        parent: QWidget | None = None,
        naming: Naming = STANDARD_NAMING,
        sites: Sites = NO_SITES,
    ) -> None:
        """Create the field, which completes the names of actions, and the three labels below it."""
        super().__init__("Type an action", parent, width=560)
        self._servers = servers
        self._machine = machine
        self._refusal_of = refusal_of
        self._naming = naming
        self._sites = sites
        self.line = QLineEdit(placeholderText="crash leader")
        self.line.setFont(mono_font(12))
        self.line.setAccessibleName("Action")
        completer = QCompleter(QStringListModel(list(BY_WORD), self), self)
        completer.setCompletionMode(QCompleter.CompletionMode.InlineCompletion)
        self.line.setCompleter(completer)
        self._usage = text_label(tone="muted")
        self._usage.setFont(mono_font(9.5))
        self._meaning = text_label()
        self._error = text_label(tone="broken")
        self._error.setMinimumHeight(self.fontMetrics().lineSpacing() * 2)
        self._error.setAlignment(Qt.AlignmentFlag.AlignTop)
        add_items(self.column, self.line, self._usage, self._meaning, self._error)
        self.line.textEdited.connect(self._describe)
        self.line.returnPressed.connect(self._try)
        self._describe("")

    def _describe(self, text: str) -> None:
        self._error.clear()
        word = keyword(text.split(" ", maxsplit=1)[0])
        kind = BY_WORD.get(word)
        if kind is not None:
            self._usage.setText(usage_of(kind))
            self._meaning.setText(kind.meaning())
        else:
            known = [known for known in BY_WORD if known.startswith(word)] or list(BY_WORD)
            self._usage.setText("  ".join(known[:7]) + ("  …" if len(known) > 7 else ""))
            self._meaning.setText(f"Type one of the actions above, like “{known[0]}”.")

    def _try(self) -> None:
        try:
            text = without_control_characters(self.line.text())
            act = act_from_text(text, self._servers, self._machine, self._naming, self._sites)
        except ScriptError as error:
            self._error.setText(as_sentence(error.message))
            self.line.setCursorPosition(max(0, error.column - 1))
            return
        if refusal := self._refusal_of(act):
            self._error.setText(as_sentence(refusal))
            return
        self.act_wanted.emit(act)
        self.accept()
