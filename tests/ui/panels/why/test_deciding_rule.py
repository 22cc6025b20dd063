"""The rule that decided shows beside the stage, and commands find its other uses."""

import re

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QTextDocumentFragment
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel

from raftviz.core.explain.rule_checks.decision_steps import decision_at
from raftviz.core.reference.rulebook import RULES, fired
from raftviz.core.session.branch_simulator import MAX_EVENTS_A_TICK
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.trace_files import open_recording
from raftviz.resources import asset_path
from raftviz.ui.panels.rules.commands import FIRST_TIME, NO_RULE
from raftviz.ui.panels.why.deciding_rule import NO_DECISION
from tests.ui.panels.why.opened import is_why_open, why_page
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    session = Session.of_settings(Settings(seed=4, requests_us=ms(100)))
    return shared_window.open(session)


def fires(person: Person, rule: str) -> bool:
    last = person.session.moment.last
    return last is not None and rule in fired(last)


def step_to(person: Person, rule: str) -> None:
    while not fires(person, rule):
        person.press("Alt+Shift+Right")


def rule_label(person: Person) -> QLabel:
    if is_why_open(person):
        return why_page(person).rule
    return person.window.panels["deciding-rule"].view.label


def click_steps(person: Person) -> None:
    band = person.window.caption_widget
    QTest.mouseClick(band, Qt.MouseButton.LeftButton, pos=band.steps.geometry().center())


def assert_shows_decision(person: Person, rule_id: str = "grant-vote") -> None:
    moment = person.session.moment
    shown = QTextDocumentFragment.fromHtml(rule_label(person).text()).toPlainText()
    decision, rule = decision_at(moment), RULES[rule_id]
    for text in (
        *(s.phrase.text for s in decision.steps),
        decision.result,
        rule.text,
        rule.section,
    ):
        assert text in shown


def go_to_use(person: Person, rule: str, key: str) -> None:
    person.window.context.show_in_panel("rules", rule)
    person.press(key)


def test_a_click_on_the_steps_shows_the_rule_beside_the_stage(person: Person) -> None:
    step_to(person, "grant-vote")
    click_steps(person)
    assert_shows_decision(person)
    assert person.window.stage.isVisible()


def test_the_rule_follows_each_step_until_it_is_closed(person: Person) -> None:
    step_to(person, "grant-vote")
    click_steps(person)
    step_to(person, "win")
    assert_shows_decision(person, "win")
    person.press("Esc")
    person.press("Alt+Shift+Right")
    assert person.open_panels() == {"inspector", "story"}


def test_the_rule_returns_after_playback(person: Person) -> None:
    step_to(person, "grant-vote")
    click_steps(person)
    person.press("Space")
    assert NO_DECISION in rule_label(person).text()
    person.press("Space")
    assert "rule and code" in rule_label(person).text()


def test_an_explanation_offers_the_rule(person: Person) -> None:
    step_to(person, "grant-vote")
    person.press("Q")
    why_page(person).steps.click()
    assert_shows_decision(person)


def test_a_step_leads_to_its_function(person: Person) -> None:
    step_to(person, "grant-vote")
    click_steps(person)
    label = rule_label(person)
    label.linkActivated.emit(re.search(r'href="([^"]*#may_vote)"', label.text())[1])
    view = person.window.panels["rules"].view
    assert re.findall(r"def (\w+)", view.card.article.toPlainText()) == ["may_vote"]
    assert view.rule.id == "vote-once"


def test_a_key_shows_the_code_of_the_rule_that_decided(person: Person) -> None:
    step_to(person, "win")
    person.press("Ctrl+U")
    assert person.window.panels["rules"].view.rule.id == "win"


def test_the_key_for_the_code_ignores_a_rule_that_was_opened_earlier(person: Person) -> None:
    person.window.context.show_in_panel("rules", "restart")
    person.press("Esc")
    step_to(person, "win")
    person.press("Ctrl+U")
    assert person.window.panels["rules"].view.rule.id == "win"


def test_keys_go_to_the_next_and_the_previous_use_of_a_rule(person: Person) -> None:
    go_to_use(person, "commit", "Ctrl+.")
    first = person.session.count
    assert fires(person, "commit")
    assert person.window.stage.isVisible()
    person.press("Ctrl+.")
    second = person.session.count
    assert fires(person, "commit")
    assert second > first
    person.press("Alt+.")
    assert person.session.count == first
    person.press("Ctrl+.")
    assert person.session.count == second


def test_a_search_for_an_unused_rule_ends_with_a_message(person: Person) -> None:
    for _ in range(40):
        person.press("Alt+Shift+Right")
    person.press("Home")
    go_to_use(person, "replace-entries", "Ctrl+.")
    assert person.session.count == 0
    assert f"{MAX_EVENTS_A_TICK:,}" in person.status


def test_the_first_use_of_a_rule_has_no_previous_one(person: Person) -> None:
    person.press("Alt+Shift+Right")
    go_to_use(person, "install", "Alt+.")
    assert person.status == FIRST_TIME


def test_without_a_rule_the_window_says_what_to_do(person: Person) -> None:
    person.press("Ctrl+.")
    assert person.status == NO_RULE


def test_nothing_is_searched_after_the_end_of_a_recording(shared_window: SharedWindow) -> None:
    session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
    person = shared_window.open(session)
    person.press("Alt+Shift+Right")
    go_to_use(person, "install", "Ctrl+.")
    assert session.count == 1
    assert "recording" in person.status
