"""The fields in which the user says what varies, and what to observe."""

from collections.abc import Iterable, Sequence

from PySide6.QtCore import QObject, QSize, Signal
from PySide6.QtWidgets import QLineEdit

from raftviz.core.sim.units import US_PER_S, ms
from raftviz.tools.futures.paper import GRAPHS, Graph
from raftviz.tools.futures.question import DURATION_US, RUNS, FuturesQuestion
from raftviz.tools.futures.request import OUTCOME_RUNS
from raftviz.tools.futures.variation import VariedSetting
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import CheckBox
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.labels import field_label

ONLY_LUCK = VariedSetting("", "Only luck")

_RUNS = (OUTCOME_RUNS, RUNS, 1_000, 10_000)
_DURATIONS_US = (ms(500), DURATION_US, ms(5_000), ms(10_000), ms(30_000), ms(60_000))
_AUTOMATIC, _UNTIL_LEADER = -1, 0
_UNTIL_LEADER_US = ms(10_000)
"""The longest duration of a future that ends at its first election."""

_FIELD_LETTERS = 29
_AROUND_TEXT = "000000"
"""A text as wide as the padding and the arrow of a list."""


def seconds_words(duration_us: int) -> str:
    """Return a duration in seconds, such as “0.5 s”."""
    return f"{duration_us / US_PER_S:g} s"


class _TypedField(QLineEdit):
    """A field with room for a short list. ``entered`` is emitted when the user finishes a change."""

    entered = Signal()

    def __init__(self, name: str, tip: str) -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.setToolTip(tip)
        self.editingFinished.connect(self._finish)

    def _finish(self) -> None:
        if self.isModified():
            self.setModified(False)
            self.entered.emit()

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        width = _FIELD_LETTERS * self.fontMetrics().horizontalAdvance("0")
        return QSize(width, super().sizeHint().height())


class _ShortBox(ComboBox):
    """A list that is only as wide as its chosen entry, so that the fields fit on one line."""

    def __init__(self, name: str = "", items: Iterable[tuple[str, object]] = ()) -> None:
        super().__init__(name, items)
        self.currentTextChanged.connect(self.updateGeometry)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        width = self.fontMetrics().horizontalAdvance(f"{self.currentText()}{_AROUND_TEXT}")
        return QSize(width, super().sizeHint().height())

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()


class OutcomesForm(QObject):
    """Owns the fields, which the page places, and keeps them consistent."""

    changed = Signal()
    """Emitted when the user has changed a choice."""

    def __init__(self) -> None:
        super().__init__()
        self.is_about_moment = False
        """Whether runs continue the moment as it is: they repeat no failure, and add no writes."""
        self.has_choice = False
        """Whether someone has chosen what varies. Until then, the page suggests it."""
        self._choices: list[VariedSetting | Graph] = []
        self._typed: dict[str, str] = {}
        self.varied = _ShortBox()
        self.label = field_label("Vary", self.varied)
        self.values = _TypedField("Values", "Separate the values with commas, and press Enter.")
        self.runs = _ShortBox("Runs in each row", [(f"{n:,} runs", n) for n in _RUNS])
        lengths = [(f"for {seconds_words(time_us)}", time_us) for time_us in _DURATIONS_US]
        self.duration = _ShortBox(
            "Watched time", [("", _AUTOMATIC), *lengths, ("until elected", _UNTIL_LEADER)]
        )
        self.duration.setToolTip(
            "How long each run is watched. With “until elected”, it ends\nas soon as there's a new leader, or "
            f"after {seconds_words(_UNTIL_LEADER_US)}."
        )
        self.show_automatic(DURATION_US)
        self.luck = CheckBox("Was it luck?")
        self.luck.setToolTip(
            "Continue from this moment, and pick new random values\nfor election timers that are already running."
        )
        self.condition = _TypedField(
            "Condition",
            "Count the runs where a condition becomes true, such as candidates >= 2 or\n"
            'committed("x=1"). The “Find a moment” dialog lists what you can use in a condition.',
        )
        self.condition.setPlaceholderText("Condition, such as leader == S2")
        self.varied.activated.connect(self._follow_varied)
        self.values.entered.connect(self._follow_values)
        for signal in (self.runs.activated, self.duration.activated, self.luck.clicked):
            signal.connect(self._follow_details)
        self.condition.entered.connect(self.changed)

    @property
    def choice(self) -> VariedSetting | Graph:
        """The setting that varies, or the graph of the paper."""
        return self._choices[self.varied.currentIndex()] if self._choices else ONLY_LUCK

    @property
    def duration_us(self) -> int | None:
        """The watched time, or None if raftviz should choose it."""
        chosen = self.duration.currentData()
        return None if chosen == _AUTOMATIC else chosen or _UNTIL_LEADER_US

    @property
    def question_about_moment(self) -> FuturesQuestion:
        """The question in the fields, if ``is_about_moment``."""
        return FuturesQuestion(
            runs=self.runs.currentData(),
            duration_us=self.duration_us or DURATION_US,
            fresh_timers=self.luck.isChecked(),
            condition=self.condition.text(),
            until_leader=self.duration.currentData() == _UNTIL_LEADER,
        )

    def offer(self, settings: Sequence[VariedSetting]) -> None:
        """Offer the settings of a cluster, and keep the choice if it's among them."""
        choices: list[VariedSetting | Graph] = [ONLY_LUCK, *settings, *GRAPHS]
        title = self.choice.title
        if choices != self._choices:
            self._choices = choices
            self.varied.clear()
            self.varied.addItems([setting.title for setting in (ONLY_LUCK, *settings)])
            self.varied.addItems([f"Figure 16: {graph.title}" for graph in GRAPHS])
            self.choose(title)

    def choose(self, title: str) -> None:
        """Vary the setting with this title, or repeat the graph with it."""
        titles = [choice.title for choice in self._choices]
        self.varied.setCurrentIndex(titles.index(title) if title in titles else 0)
        choice = self.choice
        if choice is not ONLY_LUCK:
            self.set_about_moment(is_about_moment=False)
        is_setting = isinstance(choice, VariedSetting)
        if isinstance(choice, VariedSetting):
            self.values.setText(self._typed.get(choice.key) or choice.suggested)
            self.values.setCursorPosition(0)
        self.values.setVisible(is_setting and choice is not ONLY_LUCK)
        self.luck.setVisible(choice is ONLY_LUCK)
        self.duration.setVisible(is_setting)
        self.condition.setVisible(is_setting)

    def set_about_moment(self, *, is_about_moment: bool) -> None:
        """Set whether runs continue the moment as it is. Such runs are quicker, so there are more of them."""
        old, new = (0, 1) if is_about_moment else (1, 0)
        if is_about_moment != self.is_about_moment and self.runs.currentIndex() == old:
            self.runs.setCurrentIndex(new)
        self.is_about_moment = is_about_moment
        if is_about_moment:
            self.choose(ONLY_LUCK.title)
            return
        self.luck.setChecked(False)
        if self.duration.currentData() == _UNTIL_LEADER:
            self.duration.setCurrentIndex(0)

    def drop_special_question(self) -> None:
        """Ask about stalls in the user's run again. A chosen setting stays."""
        if self.is_about_moment or isinstance(self.choice, Graph):
            self.has_choice = False
            self.choose(ONLY_LUCK.title)
            self.set_about_moment(is_about_moment=False)

    def show_automatic(self, duration_us: int) -> None:
        """Say which watched time raftviz has chosen."""
        self.duration.setItemText(0, f"for {seconds_words(duration_us)} (auto)")

    def show_question(self, question: FuturesQuestion) -> None:
        """Ask about the moment. If the fields don't offer a number or a duration, choose the next higher one."""
        self.set_about_moment(is_about_moment=True)
        runs = next((runs for runs in _RUNS if runs >= question.runs), self.runs.currentData())
        enough = (time_us for time_us in _DURATIONS_US if time_us >= question.duration_us)
        duration = _UNTIL_LEADER if question.until_leader else next(enough, _DURATIONS_US[-1])
        self.runs.setCurrentIndex(max(0, self.runs.findData(runs)))
        is_usual = duration == DURATION_US
        self.duration.setCurrentIndex(0 if is_usual else self.duration.findData(duration))
        self.luck.setChecked(question.fresh_timers)
        self.condition.setText(question.condition)

    def _follow_varied(self) -> None:
        self.has_choice = True
        self.choose(self.choice.title)
        self.changed.emit()

    def _follow_values(self) -> None:
        if isinstance(choice := self.choice, VariedSetting):
            self.has_choice, self._typed[choice.key] = True, self.values.text()
            self.changed.emit()

    def _follow_details(self) -> None:
        is_until_leader = self.duration.currentData() == _UNTIL_LEADER
        if self.luck.isChecked() or is_until_leader:
            self.set_about_moment(is_about_moment=True)
        self.changed.emit()
