"""The fields in which the user asks a question about the futures."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QComboBox, QLineEdit, QWidget

from raftviz.core.sim.history import Branch
from raftviz.core.sim.units import ms
from raftviz.system.condition_syntax import MAX_CONDITION
from raftviz.tools.futures.question import DURATION_US, RUNS, FuturesQuestion
from raftviz.ui.base.widgets.buttons import CheckBox
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.tools.futures.sentences import seconds_words

KEPT = "Running timers are kept, so the server that times out first usually wins."
DRAWN_AGAIN = "Running timers get new random values, so no server keeps a lucky advantage."

_RUNS = (RUNS, 1_000, 10_000)
_DURATIONS_US = (ms(500), DURATION_US, ms(10_000), ms(60_000))
_UNTIL_LEADER, _UNTIL_LEADER_US = 0, ms(10_000)
"""The entry for futures that end at their first election, and the longest duration of such a future."""


class FuturesForm(QWidget):
    """The fields of a question. The panel places ``runs``, ``duration`` and ``luck`` beside its button."""

    changed = Signal()
    """Emitted when the user has chosen another value."""
    submitted = Signal()
    """Emitted when the user presses Enter in the condition, or chooses a branch to compare with."""

    def __init__(self) -> None:
        super().__init__()
        self.runs = ComboBox("Number of futures", [(f"{n:,} runs", n) for n in _RUNS], RUNS)
        lengths = [(f"for {seconds_words(time_us)}", time_us) for time_us in _DURATIONS_US]
        lengths.append(("until elected", _UNTIL_LEADER))
        self.duration = ComboBox("Length of each future", lengths, DURATION_US)
        self.duration.setToolTip(
            "How long each future runs. With “until elected”, it ends\nas soon as there's a new leader, or "
            f"after {seconds_words(_UNTIL_LEADER_US)}."
        )
        self.luck = CheckBox("Was it luck?")
        self.luck.setToolTip(
            "Pick new random values for election timers that are already running.\nA new timer never expires "
            "before the futures start."
        )
        self.timers = text_label(KEPT, tone="muted")
        self.luck.toggled.connect(lambda on: self.timers.setText(DRAWN_AGAIN if on else KEPT))
        self.condition = QLineEdit()
        self.condition.setMaxLength(MAX_CONDITION)
        self.condition.setAccessibleName("Condition")
        self.condition.setPlaceholderText("Condition, such as leader == S2")
        self.condition.setToolTip(
            "Count the futures where a condition becomes true, such as candidates >= 2 or\n"
            'committed("x=1"). The “Find a moment” dialog lists what you can use in a condition.'
        )
        self.other = ComboBox("Branch to compare with")
        self.other.setSizeAdjustPolicy(
            QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon
        )
        self._others: list[tuple[Branch, str]] | None = None
        parts = self.timers, 2, self.condition, self.other
        column_layout(self, *parts, margins=0, spacing=4)
        for signal in (self.runs.activated, self.duration.activated, self.luck.clicked):
            signal.connect(lambda _: self.changed.emit())
        self.other.activated.connect(lambda _: self.submitted.emit())
        self.condition.returnPressed.connect(self.submitted)

    @property
    def question(self) -> FuturesQuestion:
        """The question in the fields."""
        duration_us = self.duration.currentData()
        return FuturesQuestion(
            runs=self.runs.currentData(),
            duration_us=duration_us or _UNTIL_LEADER_US,
            fresh_timers=self.luck.isChecked(),
            condition=self.condition.text(),
            until_leader=duration_us == _UNTIL_LEADER,
        )

    @property
    def compared(self) -> Branch | None:
        """The branch to compare with, or None."""
        at = self.other.currentIndex()
        return self._others[at - 1][0] if self._others and at > 0 else None

    def compare_with(self, branch: Branch | None) -> None:
        """Choose the branch to compare with."""
        branches = [other_branch for other_branch, _ in self._others or ()]
        self.other.setCurrentIndex(branches.index(branch) + 1 if branch in branches else 0)

    def offer(self, others: list[tuple[Branch, str]]) -> None:
        """Let the user compare with these branches, which come with their titles."""
        chosen = self.compared
        if others != self._others:
            self._others = others
            self.other.clear()
            self.other.addItem("Compare with a branch…")
            self.other.addItems([f"Compare with “{name}”" for _, name in others])
            self.other.setVisible(bool(others))
            self.compare_with(chosen)

    def show_question(self, question: FuturesQuestion) -> None:
        """Fill the fields. If they do not offer a number or a duration, choose the next higher one."""
        runs = next((run for run in _RUNS if run >= question.runs), _RUNS[-1])
        enough = (
            duration_us for duration_us in _DURATIONS_US if duration_us >= question.duration_us
        )
        duration_us = _UNTIL_LEADER if question.until_leader else next(enough, _DURATIONS_US[-1])
        self.runs.setCurrentIndex(self.runs.findData(runs))
        self.duration.setCurrentIndex(self.duration.findData(duration_us))
        self.luck.setChecked(question.fresh_timers)
        self.condition.setText(question.condition)
        self.compare_with(None)

    def ask_about_luck(self, election_us: int) -> None:
        """Draw the timers again, and make the futures much longer than an election that took this time."""
        self.luck.setChecked(True)
        self.condition.clear()
        self.compare_with(None)
        if self.question.duration_us < 2 * election_us:
            enough = (
                duration_us for duration_us in _DURATIONS_US if duration_us >= 2 * election_us
            )
            self.duration.setCurrentIndex(self.duration.findData(next(enough, _DURATIONS_US[-1])))
