"""*Break it yourself* and *Beside Raft* in the window."""

import pytest

from raftviz.core.compare.event_differences import Side
from raftviz.core.sim.actions import types as acts
from raftviz.tools.search.verdict import level
from raftviz.ui.panels.rules.game import RuleGame
from tests.core.sim.whiteboards import board
from tests.tools.search.verdict.levels import unsafe
from tests.ui.panels.rules.page import choose, click, open_line, page
from tests.ui.user import open_window

pytestmark = pytest.mark.slow


@pytest.fixture
def person(qtbot):
    with open_window(qtbot, board()) as opened:
        yield opened


@pytest.fixture
def game(person):
    game = RuleGame(person.window.context)
    game.start(unsafe().basic)
    return game


def follow_hints(person, game, moves):
    for _ in range(moves):
        game.bar.hint.click()
        game.bar.hint.click()
        person.window.controller.finish_move()


def test_a_level_begins_on_an_empty_whiteboard_with_its_goal(person, game):
    assert (person.session.is_on_whiteboard, person.session.moment.variants) == (
        True,
        ("no_log_check",),
    )
    assert game.bar.goal.text() == "Make a passenger lose a ticket."
    assert game.bar.text.text() == "Our solution takes 5 moves. You've made 0."


def test_a_level_does_not_replace_an_unsaved_run_without_a_copy(person):
    person.window.controller.actions.dispatch(acts.Elect(1))
    RuleGame(person.window.context).start(unsafe().basic)
    assert (person.is_asked(), person.session.moment.variants) == (True, ())
    person.answer("cancel")


def test_a_hint_names_the_next_move(person, game):
    follow_hints(person, game, 1)
    game.bar.hint.click()
    assert game.bar.text.text() == "Hint: Ann books with S1."


def test_harm_solves_the_level_and_gets_a_tick(person, game):
    follow_hints(person, game, 4)
    assert not game.is_solved(["no_log_check"])
    game.bar.hint.setFocus()
    follow_hints(person, game, 1)
    assert game.bar.back.hasFocus()
    assert game.bar.text.text().startswith("Our solution takes 5 moves. You've made 5.")
    assert game.bar.goal.text() == "✓ You broke it: Ann loses her seat."
    assert RuleGame(person.window.context).is_solved(["no_log_check"])


@pytest.mark.long
def test_the_page_ticks_the_chosen_rule_when_it_is_solved(person, game):
    button = open_line(person, "up-to-date")
    assert not button.mark.endswith("✓")
    person.window.context.show_panel("cluster")
    follow_hints(person, game, 5)
    game.bar.back.click()
    assert button.mark.endswith("✓")


@pytest.mark.long
def test_closing_beside_raft_returns_to_the_page(person):
    RuleGame(person.window.context).beside_raft(unsafe().basic)
    person.press("Esc")
    assert person.window.context.is_panel_shown("rules")


def test_the_heading_beside_raft_names_the_rule_once(person):
    RuleGame(person.window.context).beside_raft(unsafe().basic)
    person.window.controller.step()
    own, raft = (scope.heading for scope in person.window.compare.view.scopes())
    assert own.title != raft.title
    assert own.title not in own.text


def test_another_bug_does_not_count_until_it_is_undone(person, game):
    person.window.controller.actions.dispatch(acts.EnableVariant("commit_any_term"))
    assert game.bar.text.text().startswith("Only moves")
    game.bar.undo.click()
    assert game.bar.hint.isVisible()


def test_without_a_way_the_bar_offers_to_go_back(person, game, monkeypatch):
    def no_way(_):
        yield

    monkeypatch.setattr(level, "harm_from", no_way)
    person.window.controller.actions.dispatch(acts.Crash(1))
    game.bar.hint.click()
    assert "didn't find a solution" in game.bar.text.text()
    assert game.bar.undo.isVisible()


def test_another_run_ends_the_level(person, game):
    person.window.controller.open(board())
    assert game.bar.isHidden()


def notes(person):
    return [pane.note.toolTip() for pane in person.window.compare.view.panes.values()]


@pytest.mark.long
def test_beside_raft_a_step_is_one_move_on_both_sides(person):
    RuleGame(person.window.context).beside_raft(unsafe().basic)
    for _ in range(3):
        person.window.controller.step()
    person.window.controller.step_back()
    assert notes(person) == ["Move 2 of 7: Ann books with S1."] * 2


@pytest.mark.long
def test_beside_raft_only_the_changed_rule_does_harm(person):
    RuleGame(person.window.context).beside_raft(unsafe().basic)
    for _ in range(7):
        person.window.controller.step()
    left, right = map(person.window.controller.comparing.beside.cursor, (Side.LEFT, Side.RIGHT))
    assert (bool(left.violations), right.violations, right.branch.name) == (True, [], "Raft")
    assert notes(person)[1].startswith("Move 7 of 7 isn't possible: S3 isn't a leader")


def test_the_page_shows_the_solution_of_a_level_only_on_request(person):
    choose(person, "no_log_check")
    story = page(person).card.evidence.story
    assert (story.picture.isVisible(), story.moves.isVisible()) == (True, False)
    click(story.moves_link)
    assert story.moves.isVisible()
    choose(person, "many_votes")
    assert story.moves.isVisible()
    click(story.moves_link)
    assert (story.picture.isVisible(), story.moves.isVisible()) == (True, False)
