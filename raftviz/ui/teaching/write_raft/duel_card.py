"""Shows a duel in the panel *Write Raft*: the code to break, the player's actions and the record."""

from html import escape
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QWidget

from raftviz.system.atomic_write import write_atomically
from raftviz.system.plurals import counted
from raftviz.teaching.write_raft.duel import SIZES, DuelRecord, attempt_on, code_to_read
from raftviz.teaching.write_raft.exercises import exercise_of
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.python_code import code_block
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.teaching.write_raft.duel_controller import DuelController

_TASK = (
    "Read the code, then make the cluster violate one of Raft's properties in as few actions as you can. You "
    "can write values, disrupt the network, and crash, pause, or time out servers. Waiting doesn't count as "
    "an action."
)


class DuelCard(QWidget):
    """Replaces the exercises during a duel, because their results would give the mistake away."""

    def __init__(self, context: AppContext, duels: DuelController) -> None:
        super().__init__()
        self._context, self._duels = context, duels
        self._shown: tuple[object, ...] = ()
        self._title = text_label(bold=True)
        self.score, self.record = text_label(tone="accent"), text_label()
        self.page = PageBrowser("The duel's code")
        self.player = QLineEdit(context.preferences.student, placeholderText="Your name")
        self.servers = ComboBox("Cluster size", [(f"{size} servers", size) for size in SIZES])
        self.servers.activated.connect(self._resize_cluster)
        again = push_button("Try again", duels.cluster.restart)
        save = push_button(
            "Save duel…",
            self._ask_for_file,
            tip="Save the rule and the current record so another student can try to beat it.",
        )
        end = push_button("End", duels.end)
        who = row_layout(
            None, field_label("Player", self.player), (self.player, 1), self.servers, margins=0
        )
        buttons = row_layout(None, again, save, None, end, margins=0)
        parts = self._title, self.score, self.record, who, (self.page, 1), buttons
        column_layout(self, *parts, margins=(14, 10, 14, 8), spacing=6)

    def refresh(self, theme: Theme) -> None:
        """Count the actions up to the displayed time. If they violate a property, update the record."""
        duels, session = self._duels, self._duels.cluster.session
        if duels.duel is None or session is None:
            return
        attempt = attempt_on(session.checker, session.branch, session.count)
        used = counted(len(attempt.actions), "action")
        failure = duels.cluster.failures.get(duels.duel.rule)
        if attempt.forbidden:
            score = f"Not allowed in a duel: {attempt.forbidden}. Go back in time or try again."
        elif attempt.violated:
            score = f"You violated {attempt.violated} in {used}."
            duels.note_violation(
                DuelRecord(self.player.text().strip() or "a guest", attempt.actions)
            )
        elif failure is not None:
            score = f"The code failed, so the cluster switched to the correct rule. The error was: {failure.message}"
        else:
            score = f"You've used {used}."
        duel = duels.duel
        self.score.setText(score)
        self.record.setText(
            f"Record: {duel.record.text}." if duel.record else "No one has broken this rule yet."
        )
        self._title.setText(f"Duel: {exercise_of(duel.rule).title}")
        self.servers.setCurrentIndex(SIZES.index(duel.servers))
        # Another size is another duel, so it would delete the record.
        self.servers.setEnabled(duel.record is None)
        if self._shown != (duel.code, theme):
            self._shown = duel.code, theme
            self.page.setHtml(f"<p>{escape(_TASK)}</p>{code_block(code_to_read(duel), theme)}")

    def _resize_cluster(self) -> None:
        self._duels.resize(self.servers.currentData())

    def _ask_for_file(self) -> None:
        duel, context = self._duels.duel, self._context
        assert duel is not None

        def save(path: Path) -> None:
            context.save_file(path, lambda: write_atomically(path, duel.text.encode()))

        context.ask_for_new_file("Save duel", "Python files (*.py)", f"duel_{duel.rule}.py", save)
