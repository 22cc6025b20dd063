"""The cards of a ``{fix}``: its rules, the trial of one rule, and the rule that has held."""

from collections.abc import Callable
from functools import partial

from PySide6.QtWidgets import QLabel, QWidget

from raftviz.teaching.lessons.model.fixes import Fix, RuleOption
from raftviz.teaching.lessons.running.rule_trials import FixTrials, RuleOutcome
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.widgets.answer_forms import choice_button
from raftviz.ui.base.widgets.buttons import WrappingButton, link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import PROSE_SCALE, READING_SCALE, TASK_SCALE, text_label
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, StepCard
from raftviz.ui.teaching.lessons.cards.outcome_card import OutcomeCard
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.fix_stories import (
    OWN_ATTACK,
    SKIP_ATTACKS,
    SOLUTIONS_ATTACK,
    TRY_OTHERS,
    go_on_text,
    shown_replay,
    verdict_of,
)
from raftviz.ui.teaching.student_decisions.cards import verdict_label


def fix_cards(run: LessonRun, lessons: LessonController) -> list[QWidget]:
    """Return the widgets that stand for the step's ``{fix}`` between two trials."""
    if run.is_slide and (fix := run.current.open_fix):
        return [slide_rules_card(fix, lessons)]
    fixes = lessons.fixes
    cards: list[QWidget] = [text_label(fixes.fault, tone="broken")] if fixes.fault else []
    if trials := fixes.trials:
        cards.append((HeldCard if run.current.is_done else FixCard)(trials, run, lessons))
    return cards


def slide_rules_card(fix: Fix, lessons: LessonController) -> QuestionCard:
    """Return the question and the rules for a class. A click plays a rule."""
    card = QuestionCard("")
    card.add(text_label(fix.question, bold=True))
    for option in fix.options:
        button = choice_button(option.text)
        button.clicked.connect(partial(lessons.fixes.chosen_on_slide.emit, option))
        card.add(button)
    return card


def _rule_label(option: RuleOption, *, has_held: bool = False) -> QLabel:
    return verdict_label(f"Rule: {option.text}", is_right=has_held or None)


def _link(text: str, run: Callable[[], object]) -> QWidget:
    link = link_button(text, run)
    link.setProperty("inline", "true")
    return link


class FixCard(QuestionCard):
    """Lists the rules, and marks those that the student has tried. A click tries a rule."""

    def __init__(self, trials: FixTrials, run: LessonRun, lessons: LessonController) -> None:
        super().__init__("")
        self.remove_box()
        if not run.current.is_done:
            note = OWN_ATTACK if trials.attack.is_own else SOLUTIONS_ATTACK
            self.note = text_label(note, tone="accent", scale=READING_SCALE)
            self.add(self.note, text_label(trials.fix.question, scale=TASK_SCALE, bold=True))
        self.buttons: list[WrappingButton] = []
        self.marks: dict[int, QLabel] = {}
        for at, option in enumerate(trials.fix.options):
            button = choice_button(option.text)
            button.clicked.connect(partial(lessons.fixes.choose, at))
            self.buttons.append(button)
            self.add(button)
            if at in run.current.tried_rules:
                verdict = verdict_of(trials.of(at).outcome, trials.attack)
                button.setAccessibleDescription(verdict)
                self.marks[at] = mark = text_label(f"✗ {verdict}", tone="broken")
                mark.setContentsMargins(14, 0, 0, 2)
                self.add(mark)


class TrialCard(StepCard):
    """Repeats the chosen rule, and tells the story on the stage."""

    def __init__(self, lessons: LessonController) -> None:
        fixes = lessons.fixes
        assert fixes.player is not None
        text = go_on_text(fixes.trial, fixes.story_number)
        self.view = OutcomeCard(fixes.player, lessons.outline, fixes.go_on, go_on_text=text)
        super().__init__("", _rule_label(fixes.trial.option), self.view)
        self.remove_box()
        if fixes.trial.option.is_rafts and fixes.story_number and fixes.awaits_attack:
            self.add(FlowRow(_link(SKIP_ATTACKS, fixes.end_trial)))


class HeldCard(StepCard):
    """Says that the rule has held, and offers the others. The lesson's text below it names the rule."""

    def __init__(self, trials: FixTrials, run: LessonRun, lessons: LessonController) -> None:
        ending = shown_replay(trials.of(trials.rafts)).ending
        super().__init__(
            "",
            _rule_label(trials.fix.rafts_option, has_held=True),
            text_label(ending, tone="good", scale=TASK_SCALE, bold=True),
            text_label(verdict_of(RuleOutcome.HOLDS, trials.attack), scale=PROSE_SCALE),
        )
        self.remove_box()
        self.rules = FixCard(trials, run, lessons)
        self.link = _link(TRY_OTHERS, lambda: self.rules.setVisible(self.rules.isHidden()))
        self.add(FlowRow(self.link), self.rules)
        self.rules.setVisible(lessons.fixes.is_exploring)
