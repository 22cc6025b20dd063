"""The two diagrams of a comparison, their sentences, and the button that offers them."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.variants import EnableVariant
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from raftviz.ui.panels.compare.page import CompareView
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    """Crash the leader S1, go back, and crash S2 instead."""
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    controller = person.window.controller
    person.session.advance_to(ms(500))
    controller.dispatch(acts.Crash(1))
    controller.seek(ms(400))
    controller.dispatch(acts.Crash(2))
    return person


def outcomes(person: Person) -> CompareView:
    assert person.window.play_bar.outcomes.isVisible()
    person.window.play_bar.outcomes.click()
    return person.window.compare.prepared_view()


def test_the_button_shows_both_outcomes(person: Person) -> None:
    new, old = outcomes(person).scopes()
    assert new.heading.text == "S1 is the leader of term 1. Only here: S2 crashes."
    assert old.heading.text.endswith(". Only here: S1 crashes.")
    assert "leader of term 2; since the fork, " in old.heading.text


def test_undo_removes_the_button(person: Person) -> None:
    person.press("Ctrl+Z")
    assert not person.window.play_bar.outcomes.isVisible()


def test_a_diagram_names_all_its_own_actions(person: Person) -> None:
    person.window.controller.dispatch(acts.Crash(3))
    assert outcomes(person).scopes()[0].heading.text.endswith("Only here: S2 crashes; S3 crashes.")


def test_an_action_at_another_time_is_named_with_its_time(person: Person) -> None:
    person.window.controller.dispatch(acts.Crash(1))
    new, old = outcomes(person).scopes()
    assert "S1 crashes at 400 ms" in new.heading.text
    assert "S1 crashes at 500 ms" in old.heading.text


def test_the_outcome_names_a_waiting_client(person: Person) -> None:
    for action in (acts.Crash(3), acts.Crash(4), acts.Request("x=1")):
        person.window.controller.dispatch(action)
    assert "C1 waits for a response." in outcomes(person).scopes()[0].heading.text


def test_the_diagrams_begin_before_the_fork(person: Person) -> None:
    for scope in outcomes(person).scopes():
        assert scope.past < scope.fork == person.session.branch.fork


@pytest.mark.slow
def test_a_violation_replaces_the_leader_in_the_outcome(person: Person) -> None:
    person.window.controller.open(Session.of_scenario(read_scenario("stale-read")))
    person.window.controller.seek(ms(1500))
    broken, correct = person.window.compare.prepared_view().scopes()
    assert "Linearizability is violated: C1 read x=1" in broken.heading.text
    assert (broken.heading.tone, correct.heading.tone) == ("broken", "")


@pytest.mark.slow
def test_why_explains_a_mark_in_its_own_branch(person: Person) -> None:
    view = outcomes(person)
    view.diagrams.select(view.diagrams.targets[-1])
    view.why.click()
    assert person.session.branch is person.session.history.root
    assert person.window.context.is_panel_shown("why")


@pytest.mark.parametrize("key", ["3", "X", "Ctrl+5"])
def test_a_command_that_needs_a_stage_shows_the_stages(person: Person, key: str) -> None:
    view = outcomes(person)
    assert not view.has_stages
    person.press(key)
    assert view.has_stages


@pytest.mark.slow
def test_clusters_of_different_sizes_are_drawn(person: Person) -> None:
    person.window.compare.compare_with_file(str(shipped_scenarios()["stale-read"]))
    diagrams = person.window.compare.prepared_view().diagrams
    diagrams.grab()
    assert {target.panel for target in diagrams.targets} == {0, 1}


@pytest.mark.long
def test_the_diagrams_can_be_drawn_at_each_difference(person: Person) -> None:
    person.window.controller.dispatch(acts.Request("x=1"))
    diagrams = outcomes(person).diagrams
    person.press("Home")
    for _ in range(20):
        diagrams.grab()
        assert len(diagrams.sheet.panels) == 2
        person.press("I")


def test_a_secret_bug_is_not_named(person: Person, monkeypatch: pytest.MonkeyPatch) -> None:
    person.window.controller.dispatch(EnableVariant("no_log_check"))
    view = outcomes(person)
    assert "bug" in view.scopes()[0].heading.text
    monkeypatch.setattr("raftviz.core.sim.history.Moment.hides_bug", True)
    assert "bug" not in view.scopes()[0].heading.text
