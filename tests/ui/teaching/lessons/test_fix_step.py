"""The step of a ``{fix}`` in the window."""

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.rule_trials import RuleOutcome
from raftviz.ui.teaching.lessons.cards.fix_cards import (
    FixCard,
    HeldCard,
    QuickAttacksCard,
    TrialCard,
)
from raftviz.ui.teaching.lessons.column.step_widgets import RETURNED
from raftviz.ui.teaching.lessons.control.controller import UNTRIED_FIX
from raftviz.ui.teaching.lessons.control.fix_stories import (
    LET_RAFTVIZ_ATTACK,
    OWN_ATTACK,
    SKIP_ATTACKS,
    SOLUTIONS_ATTACK,
    TRY_ANOTHER,
    verdict_of,
)
from raftviz.ui.teaching.student_decisions.missing_rule import MissingRule
from tests.teaching.lessons.sample_fixes import (
    ATTACK,
    BODY,
    FIX,
    FIX_STEP,
    FOREVER,
    HEAD,
    LATER,
    OTHERS,
    RAFTS,
    VETO,
)
from tests.teaching.lessons.sample_lessons import lesson_file
from tests.ui.teaching.lessons.lesson_panel import click, panel, play, reopen, words
from tests.ui.user import Person

pytestmark = pytest.mark.slow

NAMING = "Raft's rule"


class Fixer:
    """A student in the sample lesson."""

    def __init__(self, person: Person, path: str) -> None:
        self.person, self.lessons = person, person.window.lessons
        self.lessons.progress.store = ProgressStore()
        self.lessons.resume(path)
        self.place = panel(person)

    def attack(self, *moves: str) -> None:
        for move in moves:
            self.person.window.controller.actions.dispatch(act_from_text(move, 5))
            play(self.person)

    def go_to_fix(self) -> None:
        if self.lessons.run.current.is_done:
            self.lessons.steps.next()
        self.lessons.steps.go(FIX_STEP)

    @property
    def rules(self) -> FixCard:
        return next(card for card in self.place.findChildren(FixCard) if card.isVisible())

    @property
    def story(self):
        return next(card for card in self.place.findChildren(TrialCard) if card.isVisible()).view

    @property
    def leaders(self) -> set[int]:
        hosts = self.person.session.moment.state.hosts.values()
        return {host.id for host in hosts if type(host.server.role).__name__ == "Leader"}

    def card(self, kind):
        return next(card for card in self.place.findChildren(kind) if card.isVisible())

    def wait_for_next_attack(self) -> None:
        assert self.lessons.fixes.pause.isActive()
        self.lessons.fixes.pause.timeout.emit()
        play(self.person)
        QApplication.processEvents()

    def press(self, button) -> None:
        click(button)
        play(self.person)
        QApplication.processEvents()

    def choose(self, option: int) -> None:
        self.press(self.rules.buttons[option])

    def keep_rafts_rule(self) -> None:
        self.choose(RAFTS)
        self.person.press("Esc")


@pytest.fixture
def attacker(shared_window, tmp_path) -> Fixer:
    person = shared_window.open(Session.of_settings(Settings()))
    return Fixer(person, lesson_file(tmp_path, BODY, HEAD))


@pytest.fixture
def student(attacker: Fixer) -> Fixer:
    attacker.attack("elect S4 with S3 S5")
    attacker.go_to_fix()
    return attacker


def test_the_step_shows_the_end_of_the_students_attack(student):
    assert (student.leaders, student.rules.note.text()) == ({1, 4}, OWN_ATTACK)


@pytest.mark.parametrize(("option", "is_hidden"), [(OTHERS, True), (RAFTS, False)])
def test_only_rafts_rule_is_shown_with_its_reasoning(student, option, is_hidden):
    student.choose(option)
    assert student.person.window.stage._state.moment.secrecy.hides_reasoning == is_hidden


def test_the_chosen_rule_stands_below_its_question(student):
    student.choose(VETO)
    fix = student.lessons.fixes.trials.fix
    assert f"{fix.question}\n{fix.options[VETO].text}" in words(student.place)


def test_without_an_own_attack_the_step_says_that_it_shows_the_solution(attacker):
    attacker.go_to_fix()
    assert (attacker.leaders, attacker.rules.note.text()) == ({1, 5}, SOLUTIONS_ATTACK)


def test_a_move_that_was_undone_is_no_part_of_the_attack(attacker):
    attacker.attack("crash S2")
    attacker.lessons.moves.undo()
    attacker.attack("elect S4 with S3 S5")
    attacker.go_to_fix()
    attacker.choose(VETO)
    assert attacker.person.state.hosts[2].is_up


def test_a_rule_under_which_the_attack_works_ends_at_the_harm(student):
    student.choose(VETO)
    assert (student.leaders, student.story.main.text()) == ({1, 4}, TRY_ANOTHER)


@pytest.mark.parametrize("option", [OTHERS, FOREVER])
def test_raftviz_attacks_a_rule_that_has_stopped_the_student(student, option):
    student.choose(option)
    assert (student.leaders, student.story.main.text()) == ({1}, LET_RAFTVIZ_ATTACK)
    student.press(student.story.main)
    assert len(student.person.state.hosts) == 3
    assert student.story.cause.text() == student.lessons.fixes.trial.option.because


def test_a_tried_rule_keeps_its_mark_when_the_lesson_resumes(student):
    student.choose(VETO)
    student.press(student.story.main)
    reopen(student.lessons)
    verdict = verdict_of(RuleOutcome.HARM, student.lessons.fixes.trials.attack)
    assert {at: mark.text() for at, mark in student.rules.marks.items()} == {VETO: f"✗ {verdict}"}
    assert student.leaders == {1, 4}


def test_escape_returns_to_the_attack_and_marks_no_unrefuted_rule(student):
    student.choose(OTHERS)
    student.person.press("Esc")
    assert (student.leaders, student.rules.marks) == ({1, 4}, {})


def test_the_lesson_names_the_rule_only_after_it_has_held(student):
    assert NAMING not in words(student.place)
    student.choose(RAFTS)
    student.press(student.story.main)
    for number in (1, 2):
        assert [row.tick.text() for row in student.card(QuickAttacksCard).rows] == ["✓"] * (
            number + 1
        )
        assert not student.lessons.run.current.is_done
        student.wait_for_next_attack()
    assert NAMING in words(student.place)
    assert student.place.buttons.on.isEnabled()


def test_the_failed_attacks_leave_their_room_to_the_conclusion(student):
    student.keep_rafts_rule()
    assert not any(row.isVisible() for row in student.card(HeldCard).rows)


def test_a_failed_attack_can_be_watched_again_by_itself(student):
    student.keep_rafts_rule()
    student.press(student.card(HeldCard).attacks_link)
    row = student.card(HeldCard).rows[1]
    sentence = row.sentence.text()
    student.press(row.findChild(QAbstractButton))
    assert student.story.cause.text() == sentence
    student.press(student.story.main)
    assert NAMING in words(student.place)


def test_skipping_raftvizs_attacks_finishes_the_step(student):
    student.choose(RAFTS)
    click(student.story.main)
    buttons = student.place.findChildren(QAbstractButton)
    student.press(next(it for it in buttons if it.isVisible() and it.text() == SKIP_ATTACKS))
    assert NAMING in words(student.place)


def test_leaving_before_the_attack_has_failed_does_not_finish_the_step(student):
    click(student.rules.buttons[RAFTS])
    student.person.press("Esc")
    assert not student.lessons.run.current.is_done


def test_another_rule_can_be_tried_in_a_finished_step(student):
    student.keep_rafts_rule()
    click(next(card for card in student.place.findChildren(HeldCard) if card.isVisible()).link)
    student.choose(VETO)
    assert student.leaders == {1, 4}
    student.press(student.story.main)
    assert (student.lessons.run.current.is_done, [*student.rules.marks]) == (True, [VETO])


def test_the_story_continues_on_a_new_branch_without_red_marks(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    branch = '```{do}\nbranch "fixed" from "start"\nelect S1 with S2 S3\n```\n'
    body = ATTACK[: ATTACK.index("# Vote")] + FIX + LATER.replace("S1 still leads.\n", branch)
    student = Fixer(person, lesson_file(tmp_path, body, HEAD))
    student.attack("elect S4 with S3 S5")
    student.lessons.steps.next()
    student.keep_rafts_rule()
    student.press(student.place.buttons.on)
    state = person.window.stage._state
    assert not any([state.harm, state.violations, state.backdrop.bug_words])
    assert RETURNED not in words(student.place)


def test_show_me_plays_rafts_rule_until_it_has_elected_another_leader(student):
    student.press(student.place.buttons.show_me)
    assert (student.lessons.run.current.is_done, student.leaders) == (True, {2})


def test_the_next_step_continues_the_lessons_own_cluster(student):
    before = student.lessons.run.session.moment.state.hosts
    student.keep_rafts_rule()
    student.press(student.place.buttons.on)
    assert student.person.session is student.lessons.run.session
    assert student.person.state.hosts == before


@pytest.mark.parametrize("option", [VETO, OTHERS, FOREVER, RAFTS])
def test_no_rule_plays_with_a_badge_or_with_majorities(student, option):
    click(student.rules.buttons[option])
    assert {"bugs", "majorities"} <= student.person.session.moment.secrecy.withheld


def test_the_attack_does_not_end_with_the_missing_rule(attacker):
    attacker.attack("elect S4 with S3 S5")
    assert attacker.lessons.run.current.is_done
    assert not attacker.place.findChildren(MissingRule)


def test_closing_the_lesson_uncovers_its_cluster(student):
    session = student.lessons.run.session
    click(student.rules.buttons[OTHERS])
    student.lessons.close()
    QApplication.processEvents()
    assert student.person.session is session


UNCHECKED = """
# Attack

S4 has an entry that the leader doesn't.

```{do}
elect S4 with S1 S2 S3
request x=1 to S4
elect S1 with S2 S3
request x=2 to S1
copy S1 -> S2 S3
elect S2 with S1 S3
request x=3 to S2
variant-on pipeline_unchecked
```

```{until} Keep that entry.
S4.last_log_index == 2 and term_at(S4, 1) == 1
```

```{solution}
copy S2 -> S4
```

# Fix it

Choose.

```{fix} When should a follower accept?
failed: The logs match.
recovery: no
- [ ] Always `rule: pipeline_unchecked` `because: The logs differ.`
- [x] If the previous entry matches
```
"""


def test_a_replay_rests_on_a_rejection_that_the_leader_then_repairs(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    lessons = Fixer(person, lesson_file(tmp_path, UNCHECKED, HEAD)).lessons
    lessons.steps.go(next(at for at, step in enumerate(lessons.run.lesson.steps) if step.fix))
    lessons.fixes.choose(lessons.fixes.trials.rafts)
    player = lessons.fixes.player
    player.show_stop(player.story.moves - 1)
    assert "S4 rejects" in player.sentence
    assert person.session.moment.staging.tells_checks


def test_the_question_can_have_emphasis(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    body = BODY.replace("Which rule works?", "Which rule *works*?")
    student = Fixer(person, lesson_file(tmp_path, body, HEAD))
    student.go_to_fix()
    assert "Which rule" in words(student.place)
    assert "*" not in words(student.place)


def test_a_rule_without_a_refutation_reports_the_error(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    body = BODY.replace("vote_never_reset", "wins: votes > servers / 2")
    student = Fixer(person, lesson_file(tmp_path, body, HEAD))
    student.go_to_fix()
    student.choose(FOREVER)
    assert "no stored run" in words(student.place)
    student.keep_rafts_rule()
    assert (student.lessons.run.current.is_done, student.leaders) == (True, {2})


def test_a_fix_that_was_added_before_the_place_is_offered_and_not_counted(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    lessons = Fixer(person, lesson_file(tmp_path, BODY.replace(FIX, ""), HEAD)).lessons
    lessons.steps.go(FIX_STEP)
    lesson_file(tmp_path, BODY, HEAD)
    assert reopen(lessons).number == FIX_STEP + 1
    assert UNTRIED_FIX.format(step=f"step {FIX_STEP + 1}", title="Fix it") in lessons.active.notice
    lessons.steps.go(FIX_STEP)
    assert not lessons.run.current.is_done
    assert "fix-it" not in lessons.progress.store.progress_in(lessons.run.lesson.ids).steps


def test_a_bad_rule_is_no_wrong_answer_and_does_not_return_in_practice(student):
    student.choose(VETO)
    student.press(student.story.main)
    store = student.lessons.progress.store
    assert (store.answers(student.lessons.run.lesson.ids), store.reviews.all()) == ({}, [])
