"""The lines that just ran show beside the stage, and commands find their other uses."""

import re

import pytest
from PySide6.QtCore import Qt, QUrl
from PySide6.QtTest import QTest

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import RULES, fired
from raftviz.core.session.branch_simulator import MAX_EVENTS_A_TICK
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Request
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.trace_files import open_recording
from raftviz.resources import asset_path
from raftviz.ui.panels.rules.commands import FIRST_TIME, NO_RULE
from raftviz.ui.panels.rules.trace_panel import PAUSE_FIRST, TraceView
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


def trace_view(person: Person) -> TraceView:
    return person.window.panels[PanelId.TRACE].view


def click_steps(person: Person) -> None:
    band = person.window.caption_widget
    QTest.mouseClick(band, Qt.MouseButton.LeftButton, pos=band.steps.geometry().center())


def shown_text(person: Person) -> str:
    return " ".join(trace_view(person).lines.toPlainText().split())


def assert_decided(person: Person, rule: str) -> None:
    assert trace_view(person).trace.deciding.rule == rule
    assert RULES[rule].detail.replace("`", "") in shown_text(person)


def open_at_votes(person: Person) -> TraceView:
    person.window.controller.open(Session.of_settings(Settings(seed=4)))
    person.click_button("trace")
    person.press("Right")
    person.press("Right")
    return trace_view(person)


def go_to_use(person: Person, rule: str, key: str) -> None:
    person.window.context.show_in_panel("rules", rule)
    person.press(key)


def test_a_click_on_the_check_shows_the_trace_beside_the_stage(person: Person) -> None:
    step_to(person, "grant-vote")
    click_steps(person)
    assert_decided(person, "grant-vote")
    assert person.window.stage.isVisible()


def test_the_trace_has_the_values_of_the_run(person: Person) -> None:
    open_at_votes(person)
    assert (
        "term 1 > currentTerm 0 stays a follower; currentTerm = 1, votedFor = none"
        in shown_text(person)
    )


def test_the_trace_follows_each_step_until_it_is_closed(person: Person) -> None:
    step_to(person, "grant-vote")
    click_steps(person)
    step_to(person, "win")
    assert_decided(person, "win")
    person.press("Esc")
    person.press("Alt+Shift+Right")
    assert person.open_panels() == {"inspector", "story"}


def test_the_button_closes_the_trace_again(person: Person) -> None:
    open_at_votes(person)
    person.click_button("trace")
    assert person.open_panels() == {"inspector", "story"}


def test_the_trace_returns_after_playback(person: Person) -> None:
    open_at_votes(person)
    person.press("Space")
    assert shown_text(person) == PAUSE_FIRST
    person.press("Space")
    assert_decided(person, "grant-vote")


def test_the_trace_follows_the_selected_server(person: Person) -> None:
    view = open_at_votes(person)
    other = next(server for server in view.trace.servers if server != view.trace.server)
    person.click_server(other)
    assert view.trace.server == other
    assert person.open_panels() == {PanelId.TRACE}


def test_a_step_without_the_selected_server_leaves_its_old_lines(person: Person) -> None:
    view = open_at_votes(person)
    person.click_server(view.trace.server)
    person.press("Right")
    assert_decided(person, "win")


def test_an_earlier_message_of_the_step_unfolds_on_a_click(person: Person) -> None:
    view = open_at_votes(person)
    person.press("Right")
    assert "2 votes, needs 3" not in shown_text(person)
    view.lines.anchorClicked.emit(QUrl("0"))
    assert "2 votes, needs 3" in shown_text(person)


def test_a_link_leads_to_another_server_of_the_step(person: Person) -> None:
    view = open_at_votes(person)
    link = re.search(r'href="(\d+)"', view.heading.text())[1]
    view.heading.linkActivated.emit(link)
    assert view.trace.server == int(link)


def test_a_selected_message_gets_room_above_the_trace(person: Person) -> None:
    open_at_votes(person)
    person.window.controller.select_next_message()
    person.press("Ctrl+4")
    assert person.open_panels() == {"inspector", PanelId.TRACE}


def test_a_line_leads_to_its_place_on_the_page(person: Person) -> None:
    open_at_votes(person).lines.anchorClicked.emit(QUrl("vote-once"))
    assert person.window.panels["rules"].view.rule.id == "vote-once"


def test_the_page_lights_the_same_lines(person: Person) -> None:
    view = open_at_votes(person)
    ran = {line.rule for line in view.trace.lines}
    view.all_lines.click()
    lines = person.window.panels["rules"].view.sheet.lines
    lit = {rule for rule, line in lines.items() if line.values is not None}
    assert lit == ran | {"current-term", "voted-for", "vote-response"}
    assert [rule for rule, line in lines.items() if line.is_deciding] == ["grant-vote"]


def test_a_name_from_a_user_stays_text(person: Person) -> None:
    open_at_votes(person)
    person.window.controller.actions.dispatch(Request("x=<b>1</b>", person.elect()))
    step_to(person, "take-command")
    assert "x=<b>1</b>" in shown_text(person)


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
