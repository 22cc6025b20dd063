"""The cards of a ``{fix}``: its rules, the trial of one rule, and the rule that has held."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.teaching.lessons.model.fixes import Fix, RuleOption
from raftviz.teaching.lessons.running.rule_trials import FixTrials
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.answer_forms import choice_button
from raftviz.ui.base.widgets.buttons import WrappingButton, link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import PROSE_SCALE, READING_SCALE, TASK_SCALE, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, StepCard, sentence_label
from raftviz.ui.teaching.lessons.cards.outcome_card import OutcomeCard
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.fix_stories import (
    ATTACKS_FAILED,
    ATTACKS_RUNNING,
    BACK_TO_LIST,
    OWN_ATTACK,
    SHOW_ATTACKS,
    SKIP_ATTACKS,
    SOLUTIONS_ATTACK,
    TRY_OTHERS,
    WATCH_AGAIN,
    failed_attacks,
    go_on_text,
    verdict_of,
)
from raftviz.ui.teaching.student_decisions.cards import verdict_label


def fix_cards(run: LessonRun, lessons: LessonController, theme: Theme) -> list[QWidget]:
    """Return the widgets that stand for the step's ``{fix}`` between two trials."""
    if run.is_slide and (fix := run.current.open_fix):
        return [slide_rules_card(fix, lessons, theme)]
    fixes = lessons.fixes
    cards: list[QWidget] = [text_label(fixes.fault, tone="broken")] if fixes.fault else []
    if trials := fixes.trials:
        cards.append((HeldCard if run.current.is_done else FixCard)(trials, run, lessons, theme))
    return cards


def slide_rules_card(fix: Fix, lessons: LessonController, theme: Theme) -> QuestionCard:
    """Return the question and the rules for a class. A click plays a rule."""
    card = QuestionCard("")
    card.add(sentence_label(fix.question, lessons, theme))
    for option in fix.options:
        button = choice_button(option.text)
        button.clicked.connect(partial(lessons.fixes.chosen_on_slide.emit, option))
        card.add(button)
    return card


def _rule_labels(
    option: RuleOption, lessons: LessonController, theme: Theme, *, has_held: bool = False
) -> list[QLabel]:
    """Return the chosen rule below the question that it answers."""
    assert lessons.fixes.trials is not None
    question = sentence_label(lessons.fixes.trials.fix.question, lessons, theme, bold=False)
    return [question, verdict_label(option.text, is_right=has_held or None)]


def _link(text: str, run: Callable[[], object]) -> QWidget:
    link = link_button(text, run)
    link.setProperty("inline", "true")
    return link


class AttackRow(QWidget):
    """An attack on Raft's rule: a tick once it has failed, its sentence, and perhaps a link."""

    def __init__(self, sentence: str, *links: QWidget) -> None:
        super().__init__()
        self.tick = text_label("✓", tone="good", scale=PROSE_SCALE, wraps=False)
        self.sentence = text_label(sentence, scale=PROSE_SCALE)
        layout = row_layout(self, self.tick, (self.sentence, 1), *links, margins=0, spacing=6)
        for widget in (self.tick, self.sentence, *links):
            layout.setAlignment(widget, Qt.AlignmentFlag.AlignTop)


class FixCard(QuestionCard):
    """Lists the rules, and marks those that the student has tried. A click tries a rule."""

    def __init__(
        self, trials: FixTrials, run: LessonRun, lessons: LessonController, theme: Theme
    ) -> None:
        super().__init__("")
        self.remove_box()
        if not run.current.is_done:
            note = OWN_ATTACK if trials.attack.is_own else SOLUTIONS_ATTACK
            self.note = text_label(note, tone="accent", scale=READING_SCALE)
            self.add(
                self.note, sentence_label(trials.fix.question, lessons, theme, scale=TASK_SCALE)
            )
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


def trial_card(lessons: LessonController, theme: Theme) -> StepCard:
    """Return the card for the story on the stage."""
    return (QuickAttacksCard if lessons.fixes.is_quick else TrialCard)(lessons, theme)


class TrialCard(StepCard):
    """Repeats the chosen rule, and tells the story on the stage."""

    def __init__(self, lessons: LessonController, theme: Theme) -> None:
        fixes = lessons.fixes
        assert fixes.player is not None
        text = BACK_TO_LIST if fixes.is_repeat else go_on_text(fixes.trial, fixes.story_number)
        self.view = OutcomeCard(fixes.player, lessons.outline, fixes.go_on, go_on_text=text)
        super().__init__("", *_rule_labels(fixes.trial.option, lessons, theme), self.view)
        self.remove_box()


class QuickAttacksCard(StepCard):
    """Lists the attacks on Raft's rule, up to the one on the stage."""

    def __init__(self, lessons: LessonController, theme: Theme) -> None:
        fixes = lessons.fixes
        assert fixes.player is not None
        assert fixes.trials is not None
        self._player = fixes.player
        sentences = failed_attacks(fixes.trial, fixes.trials.attack)
        self.rows = [*map(AttackRow, sentences[: fixes.story_number + 1])]
        super().__init__(
            "",
            *_rule_labels(fixes.trial.option, lessons, theme),
            text_label(ATTACKS_RUNNING, scale=TASK_SCALE, bold=True),
            *self.rows,
            FlowRow(_link(SKIP_ATTACKS, fixes.end_trial)),
        )
        self.remove_box()
        tick = self.rows[-1].tick
        tick.setMinimumWidth(tick.sizeHint().width())
        self._player.changed.connect(self._mark)
        self._mark()

    def _mark(self) -> None:
        self.rows[-1].tick.setText("✓" if self._player.rests_at_end else "")


class HeldCard(StepCard):
    """Offers the failed attacks and the other rules. Both are folded, so the lesson's conclusion stays in view."""

    def __init__(
        self, trials: FixTrials, run: LessonRun, lessons: LessonController, theme: Theme
    ) -> None:
        self.rows: list[AttackRow] = []
        for number, sentence in enumerate(failed_attacks(trials.of(trials.rafts), trials.attack)):
            link = _link(WATCH_AGAIN, partial(lessons.fixes.choose, trials.rafts, repeated=number))
            link.setAccessibleDescription(sentence)
            self.rows.append(AttackRow(sentence, link))
        super().__init__(
            "",
            *_rule_labels(trials.fix.rafts_option, lessons, theme, has_held=True),
            text_label(ATTACKS_FAILED, tone="good", scale=TASK_SCALE, bold=True),
        )
        self.remove_box()
        self.rules = FixCard(trials, run, lessons, theme)
        self.link = _link(TRY_OTHERS, lambda: self.rules.setVisible(self.rules.isHidden()))
        attacks = QWidget()
        column_layout(attacks, *self.rows, margins=0)
        self.attacks_link = _link(SHOW_ATTACKS, lambda: attacks.setVisible(attacks.isHidden()))
        self.add(FlowRow(self.attacks_link, self.link), attacks, self.rules)
        attacks.setVisible(lessons.fixes.is_repeat)
        self.rules.setVisible(lessons.fixes.is_exploring)
