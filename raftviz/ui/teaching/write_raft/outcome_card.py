"""The card below the student's code. It tells what came of an attack, and what to do next."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.teaching.write_raft.attack_run import AttackRun, BlamedCall
from raftviz.teaching.write_raft.exercises import (
    ERROR,
    EXERCISES,
    NOT_CHECKED,
    NOT_WRITTEN,
    STORM,
    SURVIVED,
    exercise_of,
)
from raftviz.teaching.write_raft.rule_search import RuleResult
from raftviz.teaching.write_raft.value_text import NamedValues
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import EXERCISE_CODE_POINTS, mono_font
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.help.opening import show_guides
from raftviz.ui.panels.rules.excerpt import FigureExcerpt
from raftviz.ui.teaching.write_raft.attacks import AttackOutcome, Attacks

ATTACKING, STORMING = "raftviz is attacking your function…", "Your Raft is in the storm…"
EARLIER = "Before your last edit:"
UNWRITTEN = "Write the function first, and then attack it."
REPAIRED = "Solved! The attack that beat you fails now."
WITHSTOOD = "Solved! Your function survived every attack."
STILL_COUNTS = "Your assignment is graded without attacks, and your function passes its tests."
ALL_SURVIVED = "All your functions have survived. Can they run a cluster together?"
LATE = "raftviz kept testing {rule} and found a mistake after all."
WHOLE_RAFT = (
    "When you write a whole implementation, raftviz can check it rule by rule, here or with "
    "“raftviz check” in a terminal."
)

_CHECK_GUIDE = "check-your-raft"


class AttackOutcomeCard(QWidget):
    """Shows the last outcome of one exercise, or of the storm. It's empty before the first attack.

    Its owner places ``buttons``, so that they stay in view when the card scrolls.
    """

    grew = Signal()
    """Emitted when the student has asked for more text, which should come into view."""
    next_wanted = Signal()
    """Emitted when the student wants the next exercise."""
    line_wanted = Signal(int)
    """Emitted with the number of a line in the student's file."""
    exercise_wanted = Signal(str)
    """Emitted with the rule that has caused harm in the storm, or in a late random run."""

    def __init__(self, context: AppContext, attacks: Attacks) -> None:
        super().__init__()
        self.setObjectName("outcome-card")
        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._context, self._attacks, self._stage = context, attacks, attacks.stage
        self._theme = LIGHT
        self._rule = ""
        self._hinted: set[str] = set()
        self._opened_call: BlamedCall | None = None
        """The call for which the student has clicked *Show where*."""
        self._shown: tuple[object, ...] = ()
        self.buttons = QWidget()
        self._content, self._row = QWidget(), FlowRow()
        self._column = column_layout(self, self._content, margins=0)
        self._button_column = column_layout(self.buttons, self._row, margins=0)
        attacks.changed.connect(self.refresh)
        self._stage.changed.connect(self.refresh)

    def show_exercise(self, rule: str) -> None:
        """Show the outcome of an exercise, and let the stage rest on the end of its run."""
        if rule != self._rule:
            self._rule = rule
            self._attacks.look_at(rule)
        self.refresh()

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.refresh()

    @property
    def _is_storm(self) -> bool:
        return self._attacks.subject == STORM

    @property
    def _subject(self) -> str:
        return STORM if self._is_storm else self._rule

    def refresh(self) -> None:
        """Show the present outcome."""
        attacks, rule = self._attacks, self._rule
        outcome = attacks.outcome_of(self._subject)
        shown = (
            self._subject,
            outcome,
            attacks.is_attacking(self._subject),
            attacks.can_storm,
            attacks.late_failures,
            attacks.results.get(rule),
            outcome and self._stage.is_playing(outcome.result.run),
            rule in self._hinted,
            self._opened_call,
            self._theme,
        )
        if shown != self._shown:
            self._shown = shown
            self._replace_content([*self._parts(outcome), *self._late_failures()])

    def _replace_content(self, parts: Sequence[QWidget]) -> None:
        if any(button.hasFocus() for button in self._row.findChildren(QPushButton)):
            self.setFocus()  # Otherwise Qt chooses the editor, and the next key would change the code.
        for old in (self._content, self._row):
            # The layout may still be about to show it, and without a parent, it would be a window.
            old.hide()
            old.setParent(None)
            old.deleteLater()
        buttons = [part for part in parts if isinstance(part, QPushButton)]
        texts = [part for part in parts if part not in buttons]
        self._content, self._row = QWidget(), FlowRow(*buttons)
        column_layout(self._content, *texts, margins=0, spacing=6)
        self._column.addWidget(self._content)
        self._button_column.addWidget(self._row)
        self._content.show()
        self._row.show()

    # The parts of the card

    def _parts(self, outcome: AttackOutcome | None) -> Iterator[QWidget]:
        busy = STORMING if self._is_storm else ATTACKING
        is_rewarded = outcome is not None and not (outcome.is_final or outcome.is_earlier)
        if self._attacks.is_attacking(self._subject) and not is_rewarded:
            yield _verdict(busy)
        elif outcome is None:
            return
        elif self._stage.is_playing(outcome.result.run):
            yield _verdict(busy)
            yield small_button("skip-attack", "Skip", self._stage.skip, "Go to the end.")
        elif outcome.result.message == NOT_WRITTEN:
            if not outcome.is_earlier:
                yield _verdict(UNWRITTEN)
        else:
            if outcome.is_earlier:
                yield _named("earlier", text_label(EARLIER, tone="muted"))
            if outcome.result.verdict != SURVIVED:
                yield from self._failure(outcome)
            elif self._is_storm:
                yield from self._weathered_storm(outcome)
            else:
                yield from self._success(outcome)

    def _late_failures(self) -> Iterator[QWidget]:
        """Tell of mistakes in exercises that the student has left as solved."""
        for rule in self._attacks.late_failures:
            if rule != self._rule:
                yield _named("late", text_label(LATE.format(rule=rule), tone="broken"))
                go_back, title = partial(self.exercise_wanted.emit, rule), exercise_of(rule).title
                yield small_button("late-exercise", f"Fix {rule}", go_back, title)

    def _failure(self, outcome: AttackOutcome) -> Iterator[QWidget]:
        result, buttons = outcome.result, list[QPushButton]()
        is_present = not (outcome.is_earlier or result.verdict == NOT_CHECKED)
        if outcome.is_late and is_present:
            yield _named("late", text_label(LATE.format(rule=result.name)))
        yield _verdict(_failure_text(result), "broken" if is_present else "")
        yield from _details(result)
        if _has_line(result) and is_present:
            show_line = partial(self.line_wanted.emit, result.line)
            tip = "Put the cursor on this line."
            buttons.append(small_button("show-line", f"Go to line {result.line}", show_line, tip))
        if (run := result.run) and (call := run.call):
            tip = "Go to the call that caused this."
            buttons.append(small_button("show-where", "Show where", partial(self._blame, run), tip))
            if call is self._opened_call:
                yield _named("call", text_label(f"{call.server_name} called {call.rule} with"))
                yield _named("arguments", _code(_argument_lines(call.arguments)))
                yield _named("returned", text_label(f"You returned {call.returned}.", bold=True))
                yield text_label(call.evidence, tone="muted")
            if self._is_storm:
                title, leave = exercise_of(call.rule).title, partial(self._leave_storm, call.rule)
                buttons.append(_primary("blamed-exercise", f"Fix {call.rule}", leave, title))
        buttons += self._watch_buttons(outcome)
        hint = "" if self._is_storm else exercise_of(self._rule).hint
        if hint and self._rule in self._hinted:
            yield _named("hint", text_label(f"Hint: {hint}"))
        elif hint and result.verdict != NOT_CHECKED:
            buttons.append(small_button("show-hint", "Hint", self._hint, "Read the rule in words."))
        graded = self._attacks.results.get(self._subject)
        if graded and graded.verdict == SURVIVED:
            yield _named("still-counts", text_label(STILL_COUNTS, tone="muted"))
        yield from buttons

    def _success(self, outcome: AttackOutcome) -> Iterator[QWidget]:
        run, buttons = outcome.result.run, self._watch_buttons(outcome)
        headline = REPAIRED if outcome.is_repair and run else WITHSTOOD
        text = f"{headline} {run.ending}" if run else headline
        yield _verdict(text, "" if outcome.is_earlier else "good")
        if self._attacks.can_storm:
            yield text_label(ALL_SURVIVED)
            tip = "Run all your functions through crashes and partitions."
            buttons.insert(0, _primary("run-storm", "Run my Raft", self._attacks.storm, tip))
        elif not outcome.is_earlier:
            go_on = self.next_wanted.emit
            buttons.insert(0, _primary("next-exercise", "Next exercise", go_on, ""))
        yield from buttons
        if self._rule in EXERCISES and (lines := EXERCISES[self._rule].lines):
            show = partial(self._context.show_in_panel, PanelId.RULES)
            yield FigureExcerpt(lines, self._theme, show)

    def _weathered_storm(self, outcome: AttackOutcome) -> Iterator[QWidget]:
        result, check = outcome.result, self._context.actions["check-implementation"]
        text = result.run.ending if result.run else result.message
        yield _verdict(text, "" if outcome.is_earlier else "good")
        yield text_label(WHOLE_RAFT)
        guide = partial(show_guides, self._context, _CHECK_GUIDE)
        yield _primary("check-after-storm", check.text(), check.trigger, check.statusTip())
        yield small_button("check-guide", "Read the guide", guide, "Find out how the check works.")
        yield from self._watch_buttons(outcome)

    def _watch_buttons(self, outcome: AttackOutcome) -> list[QPushButton]:
        if outcome.result.run is None:
            return []
        watch = partial(self._attacks.watch, self._subject)
        return [small_button("watch-attack", "Watch", watch, "Play this run from its start.")]

    # Handle user actions

    def _blame(self, run: AttackRun) -> None:
        self._opened_call = run.call
        self._stage.show_call(run, is_storm=self._is_storm)
        self.refresh()
        self.grew.emit()

    def _hint(self) -> None:
        self._hinted.add(self._rule)
        self.refresh()
        self.grew.emit()

    def _leave_storm(self, rule: str) -> None:
        """Open the blamed exercise. The card keeps the storm's call, since the student is about to fix it."""
        self._rule = rule
        self.exercise_wanted.emit(rule)


def _has_line(result: RuleResult) -> bool:
    return result.verdict == ERROR and result.line > 0 and not result.is_wrong_example


def _failure_text(result: RuleResult) -> str:
    text = with_full_stop(result.harm or result.message)
    return f"Line {result.line}: {text}" if _has_line(result) else text


def _details(result: RuleResult) -> Iterator[QLabel]:
    if result.caveat:
        yield _named("caveat", text_label(result.caveat))
    if result.arguments:
        yield _named("arguments", _code(_argument_lines(result.arguments)))


def _argument_lines(arguments: NamedValues) -> str:
    return "\n".join(f"{name} = {value}" for name, value in arguments)


def _named(name: str, label: QLabel) -> QLabel:
    label.setObjectName(name)
    return label


def _verdict(text: str, tone: str = "") -> QLabel:
    label = _named("verdict", text_label(text, tone=tone))
    label.setProperty("verdict", "true")
    return label


def _code(text: str) -> QLabel:
    label = text_label(text)
    label.setFont(mono_font(EXERCISE_CODE_POINTS))
    label.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
    return label


def _primary(name: str, text: str, run: Callable[[], object], tip: str) -> QPushButton:
    button = small_button(name, text, run, tip)
    button.setProperty("primary", "true")
    return button
