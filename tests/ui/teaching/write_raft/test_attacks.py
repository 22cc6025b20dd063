"""Tests of when a student's functions get attacked, and of what the stage and the card show then."""

from collections.abc import Iterator
from pathlib import Path

import attrs
import pytest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.raft.rules import RULES
from raftviz.teaching.write_raft import rule_search
from raftviz.teaching.write_raft.attack import Attacker
from raftviz.teaching.write_raft.exercises import EXERCISES, STORM, SURVIVED, VIOLATES
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.rule_search import RuleFailed, RuleFinding
from raftviz.teaching.write_raft.storm import run_storm
from raftviz.tools.search.results import SearchProgress
from raftviz.ui.base.activities import Activity, Occupation
from raftviz.ui.panels.rules.excerpt import FigureExcerpt
from raftviz.ui.panels.rules.trace_panel import shown_trace
from raftviz.ui.panels.why.page import FIND_IT_YOURSELF
from raftviz.ui.stage.caption.widget import CaptionWidget
from raftviz.ui.teaching.write_raft.attack_story import ATTACK_S, attack_story, call_caption
from raftviz.ui.teaching.write_raft.outcome_card import EARLIER, REPAIRED, AttackOutcomeCard
from tests.ui.stray_windows import new_windows
from tests.ui.teaching.write_raft.attack_processes import (
    OTHER,
    RIGHT,
    RULE,
    WRONG,
    Processes,
    harm,
    survival,
)
from tests.ui.user import Person, open_window

pytestmark = pytest.mark.slow

PASSED = RuleFinding(found=False, variant="none")


@pytest.fixture
def person(qtbot: QtBot) -> Iterator[Person]:
    with open_window(qtbot, Session.of_settings(Settings(seed=7))) as user:
        yield user


@pytest.fixture
def processes(person: Person, monkeypatch: pytest.MonkeyPatch) -> Processes:
    made = Processes()
    monkeypatch.setattr(rule_search, "RuleProcess", made.begin)
    made.attacks = person.window.lab.attacks
    return made


@pytest.fixture
def card(person: Person, processes: Processes, tmp_path: Path) -> AttackOutcomeCard:
    person.window.lab.create_file(tmp_path / "my_raft.py")
    person.window.lab.open_exercise(RULE)
    QApplication.processEvents()
    return person.window.findChild(AttackOutcomeCard)


def click(card: AttackOutcomeCard, name: str) -> None:
    card.buttons.findChild(QPushButton, name).click()


def text(card: AttackOutcomeCard, name: str) -> str:
    label = card.findChild(QLabel, name)
    return label.text() if label else ""


@pytest.fixture
def beaten(card: AttackOutcomeCard, processes: Processes) -> AttackOutcomeCard:
    processes.attack(WRONG, harm())
    click(card, "skip-attack")
    return card


def test_saved_functions_get_their_verdicts_without_a_click(processes: Processes) -> None:
    processes.save(WRONG + OTHER)
    processes.report(harm())
    processes.report(PASSED, "may_vote")
    verdicts = {rule: result.verdict for rule, result in processes.attacks.results.items()}
    assert verdicts == {RULE: VIOLATES, "may_vote": SURVIVED}


def test_a_changed_function_is_judged_before_the_others(processes: Processes) -> None:
    processes.save(OTHER + WRONG)
    processes.save(OTHER + RIGHT)
    assert processes.rules == [RULE]


def test_an_unchanged_function_is_not_judged_again(processes: Processes) -> None:
    processes.save(RIGHT)
    processes.report(PASSED)
    processes.save(RIGHT + OTHER)
    processes.report(PASSED, "may_vote")
    assert not processes.running


def test_an_error_in_an_old_version_of_the_file_is_found_again(processes: Processes) -> None:
    processes.save(WRONG)
    processes.save(f"\n{WRONG}")
    processes.report(RuleFailed("it failed", 2))
    processes.report(RuleFailed("it failed", 3))
    assert processes.attacks.results[RULE].line == 3


def test_typed_code_is_judged_when_the_student_moves_on(processes: Processes) -> None:
    processes.save(WRONG, is_typed=True)
    assert not processes.running
    processes.attacks.look_at("may_vote")
    assert processes.rules == [RULE]


def test_an_old_assignment_gets_a_verdict_without_attacks(processes: Processes) -> None:
    processes.attacks.is_in_old_assignment = lambda _: True
    processes.save(WRONG)
    processes.report(harm())
    assert not processes.running[0].request.attacks
    processes.report(PASSED)
    assert processes.attacks.results[RULE].verdict == SURVIVED
    assert not processes.attacks.survivors


def test_an_early_reward_does_not_count_for_homework_yet(processes: Processes) -> None:
    processes.attack(RIGHT, SearchProgress(SURVIVED, best=survival()))
    assert processes.attacks.survivors == {RULE}
    assert RULE not in processes.attacks.results


def test_attacking_twice_leaves_one_process_and_closing_none(
    person: Person, processes: Processes
) -> None:
    processes.save(WRONG)
    processes.attacks.attack(RULE)
    processes.attacks.attack(RULE)
    assert processes.rules == [RULE]
    person.window.close()
    assert not processes.running


def test_a_first_attempt_gets_an_attack_to_withstand(processes: Processes) -> None:
    processes.save(RIGHT)
    attacker = Attacker(RULE, RULES.leader_commit_index, processes.running[0].request.won)
    attacker.replay_attacks()
    assert not attacker.repelled.is_harm


@pytest.mark.long
def test_a_real_process_finds_the_harm(person: Person, qtbot: QtBot) -> None:
    attacks = person.window.lab.attacks
    attacks.set_code(WRONG, "raft.py", find_rules(WRONG, "raft.py"))
    qtbot.waitUntil(lambda: RULE in attacks.results, timeout=120_000)
    assert attacks.results[RULE].run.is_harm


def test_an_attack_plays_briskly_with_a_sentence_for_each_move() -> None:
    run = attack_story(harm().run).run
    assert run.length_s / run.pace == pytest.approx(ATTACK_S)
    assert len(run.texts) == len(harm().run.statements)
    assert all(run.texts)


def test_the_storm_names_no_missing_server() -> None:
    story = attack_story(run_storm({"may_vote": RULES.may_vote}), is_storm=True)
    assert not [text for text in story.run.texts if "none" in text.split()]


@pytest.mark.usefixtures("card")
def test_the_exercises_begin_with_a_calm_cluster_and_no_tools(person: Person) -> None:
    assert person.window.lab.attacks.stage.is_shown
    assert person.leader()
    assert not person.window.toolbar.button("partition").isVisible()
    assert person.window.toolbar.button("home-page").isVisible()


@pytest.mark.long
def test_the_card_tells_the_harm_only_after_the_attack_has_played(
    person: Person, card: AttackOutcomeCard, processes: Processes
) -> None:
    processes.attack(WRONG, harm())
    assert text(card, "verdict") != harm().run.ending
    person.wait(ATTACK_S + 1, frames=60)
    assert person.session.is_over
    assert text(card, "verdict") == harm().run.ending


def test_show_where_goes_to_the_blamed_call(person: Person, beaten: AttackOutcomeCard) -> None:
    call = harm().run.call
    click(beaten, "show-where")
    assert person.session.shown_event == call.event
    assert all(f"{name} = {value}" in text(beaten, "arguments") for name, value in call.arguments)
    assert call.returned in text(beaten, "returned")


def test_the_caption_tells_the_blamed_call_until_the_run_moves(
    person: Person, beaten: AttackOutcomeCard
) -> None:
    controller, call = person.window.controller, harm().run.call
    click(beaten, "show-where")
    assert controller.given_caption == call_caption(call)
    controller.show_event(0)
    assert controller.given_caption != call_caption(call)


@pytest.mark.usefixtures("beaten")
def test_the_caption_of_an_attack_has_no_link(person: Person) -> None:
    labels = person.window.findChild(CaptionWidget).findChildren(QLabel)
    assert not [label for label in labels if label.text().startswith("Why?")]


def test_a_failure_without_harm_plays_nothing(
    card: AttackOutcomeCard, processes: Processes
) -> None:
    processes.attack(WRONG, RuleFailed("wrong", 1, run=survival().run, is_wrong_example=True))
    assert processes.attacks.stage.run is None
    assert card.buttons.findChild(QPushButton, "watch-attack") is None


def test_a_late_mistake_is_told_in_the_next_exercise(
    person: Person, card: AttackOutcomeCard, processes: Processes
) -> None:
    processes.attack(RIGHT, SearchProgress(SURVIVED, best=survival()))
    person.window.lab.choose("may_vote")
    processes.report(harm())
    assert RULE in text(card, "late")


def test_nothing_explains_rafts_rule_after_a_harm(
    person: Person, beaten: AttackOutcomeCard
) -> None:
    click(beaten, "show-where")
    assert shown_trace(person.window.controller) is None
    assert not person.session.checker.violations_at(person.session.branch, person.session.count)
    assert beaten.findChild(FigureExcerpt) is None
    assert person.window.context.open_panel(PanelId.WHY).words[0] == FIND_IT_YOURSELF


def test_a_caveat_stands_with_the_verdict(card: AttackOutcomeCard, processes: Processes) -> None:
    processes.attack(WRONG, RuleFailed("wrong", 1, is_wrong_example=True, caveat="It has a gap."))
    assert text(card, "caveat") == "It has a gap."


def test_the_hint_waits_for_a_click(beaten: AttackOutcomeCard) -> None:
    assert not text(beaten, "hint")
    click(beaten, "show-hint")
    assert EXERCISES[RULE].hint in text(beaten, "hint")


def test_the_blamed_call_stays_after_an_edit(
    beaten: AttackOutcomeCard, processes: Processes
) -> None:
    click(beaten, "show-where")
    processes.save(RIGHT, is_typed=True)
    assert text(beaten, "earlier") == EARLIER
    assert text(beaten, "arguments")


def test_a_fix_faces_the_attack_that_won(beaten: AttackOutcomeCard, processes: Processes) -> None:
    processes.save(RIGHT, is_typed=True)
    processes.attacks.attack(RULE)
    assert processes.running[0].request.won == harm().run.script
    processes.report(survival())
    click(beaten, "skip-attack")
    assert text(beaten, "verdict").startswith(REPAIRED)
    assert beaten.findChild(FigureExcerpt) is not None


@pytest.mark.parametrize(
    ("code", "report"), [(RIGHT, survival), (WRONG, harm)], ids=["right", "wrong"]
)
def test_an_attack_opens_no_other_window(card, processes, code, report) -> None:
    with new_windows() as shown:
        processes.attack(code, report())
        click(card, "skip-attack")
    assert not shown


def test_an_error_leads_to_its_line(
    person: Person, qtbot: QtBot, card: AttackOutcomeCard, processes: Processes
) -> None:
    line = person.window.lab.file.function(RULE).start + 1
    processes.attack(WRONG, RuleFailed("it failed", line, arguments=(("replicated", "1"),)))
    assert text(card, "arguments") == "replicated = 1"
    with qtbot.waitSignal(card.line_wanted) as wanted:
        click(card, "show-line")
    assert wanted.args == [line]


@pytest.mark.long
def test_an_attack_that_ends_elsewhere_waits_for_the_return(
    person: Person, card: AttackOutcomeCard, processes: Processes
) -> None:
    activities = person.window.activities
    processes.save(WRONG, is_typed=True)
    processes.attacks.attack(RULE)
    activities.begin(Occupation(Activity.RUN))
    processes.report(harm())
    QApplication.processEvents()
    assert not processes.attacks.stage.is_shown
    assert person.window.toolbar.button("partition").isVisible()
    activities.resume(Activity.EXERCISE)
    QApplication.processEvents()
    assert person.session.is_over
    assert text(card, "verdict") == harm().run.ending


@pytest.mark.long
def test_the_storm_follows_the_last_exercise_and_leads_to_the_check(
    card: AttackOutcomeCard, processes: Processes
) -> None:
    processes.save("".join(f"def {rule}():\n    return 1\n" for rule in EXERCISES))
    for rule in EXERCISES:
        processes.report(PASSED, rule)
    click(card, "run-storm")
    processes.report(attrs.evolve(PASSED, run=run_storm({"may_vote": RULES.may_vote})), STORM)
    click(card, "skip-attack")
    assert card.buttons.findChild(QPushButton, "check-after-storm") is not None


@pytest.mark.long
def test_harm_in_the_storm_leads_to_the_blamed_exercise(
    qtbot: QtBot, card: AttackOutcomeCard, processes: Processes
) -> None:
    card.show_exercise("may_vote")
    processes.attacks.storm()
    processes.report(harm(), STORM)
    click(card, "skip-attack")
    with qtbot.waitSignal(card.exercise_wanted) as wanted:
        click(card, "blamed-exercise")
    assert wanted.args == [RULE]


def test_the_storms_captions_do_not_announce_later_elections() -> None:
    story = attack_story(run_storm({"may_vote": RULES.may_vote}), is_storm=True)
    assert not any("wins" in str(text) for text in story.run.texts)
