"""Changing a rule on the page *Figure 2*, and reading its verdict."""

from html import escape
from types import SimpleNamespace

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QRadioButton

from raftviz.core.reference.rulebook import RULES
from raftviz.core.reference.rulebook.alternatives import CHANGES, OF_PREVIOUS_TERM
from raftviz.core.reference.source_code import source_of
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.raft.variants import CONDITION_RULES, VARIANTS, variant_named
from raftviz.tools.search.verdict.model import Liveness, Safety, Verdict, VerdictAnswer
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme, contrast
from raftviz.ui.base.widgets.python_code import colored
from raftviz.ui.panels.rules import panel
from raftviz.ui.panels.rules.articles import changes_html
from raftviz.ui.panels.rules.choice import changes_of
from raftviz.ui.panels.rules.rich_buttons import CHANGED
from raftviz.ui.panels.rules.story import StoryView
from tests.ui.panels.rules.page import (
    choice_view,
    choose,
    click,
    open_line,
    page,
    pick,
    verdict_text,
    write,
)
from tests.ui.user import Person, SharedWindow

UNSAFE, OTHER = "no_log_check", "no_sessions"


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    session = Session.of_settings(Settings(seed=7))
    session.advance_to(500_000)
    return shared_window.open(session)


@pytest.fixture
def judged(monkeypatch: pytest.MonkeyPatch) -> list[tuple[str, ...]]:
    """Replace the search by one that finds nothing. Return the changes that it was run for."""
    asked = []

    def judge(changes):
        asked.append(changes)
        yield
        answer = VerdictAnswer(Safety.UNKNOWN, "No harm found.", str(changes))
        return Verdict(changes, answer, Liveness.UNKNOWN)

    monkeypatch.setattr(panel, "judge", judge)
    return asked


def buttons(person: Person) -> list[str]:
    found = page(person).buttons.findChildren(QPushButton)
    return [button.text() for button in found if button.isVisible()]


class TestChoosing:
    @pytest.mark.long
    def test_without_a_change_the_page_says_what_to_do(self, person: Person) -> None:
        assert panel.EMPTY in verdict_text(page(person))
        assert buttons(person) == []

    @pytest.mark.slow
    def test_the_page_has_the_whole_window(self, person: Person) -> None:
        person.press("F2")
        assert person.open_panels() == {"rules"}
        assert not person.window.play_bar.isVisible()
        click(page(person).card.close_button)
        assert person.open_panels() == {"inspector", "story"}

    @pytest.mark.slow
    def test_a_choice_has_its_verdict_at_once(self, person: Person, judged: list) -> None:
        choose(person, UNSAFE)
        assert stored_verdict((UNSAFE,)).headline in verdict_text(page(person))
        assert judged == []

    @pytest.mark.slow
    def test_a_choice_marks_its_line_until_rafts_rule_is_chosen(self, person: Person) -> None:
        choose(person, UNSAFE)
        button = open_line(person, "up-to-date")
        assert button.accessibleName().endswith(CHANGED)
        choice_view(person, UNSAFE).buttons[""].click()
        assert (button.mark, page(person).changes) == ("", ())

    @pytest.mark.slow
    def test_a_choice_does_not_change_the_open_run(self, person: Person) -> None:
        choose(person, UNSAFE)
        assert person.session.moment.variants == ()

    @pytest.mark.slow
    @pytest.mark.usefixtures("judged")
    def test_the_keyboard_chooses(self, person: Person) -> None:
        page(person).sheet.reveal(RULES["vote-once"])
        while not isinstance(QApplication.focusWidget(), QRadioButton):
            QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab)
        QApplication.processEvents()
        QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Down)
        assert page(person).changes == ("many_votes",)

    @pytest.mark.slow
    def test_a_choice_replaces_the_other_one_of_its_group(self, person: Person) -> None:
        choose(person, "vote_not_persisted")
        choose(person, "log_not_persisted")
        assert page(person).changes == ("log_not_persisted",)

    @pytest.mark.slow
    @pytest.mark.usefixtures("judged")
    def test_typing_replaces_the_prefilled_condition(self, person: Person) -> None:
        choice_view(person, "half_of_votes_wins").write.click()
        QTest.keyClicks(QApplication.focusWidget(), "votes >= 4")
        assert page(person).changes == ("wins: votes >= 4",)

    @pytest.mark.slow
    @pytest.mark.usefixtures("judged")
    def test_all_changes_can_be_undone(self, person: Person) -> None:
        choose(person, UNSAFE)
        write(person, "wins", "votes >")
        click(page(person).sheet.undo)
        assert panel.EMPTY in verdict_text(page(person))

    def test_the_toolbar_counts_the_changes_of_the_page_or_else_of_the_run(self, person) -> None:
        button = person.window.toolbar.button("rules")
        choose(person, UNSAFE)
        assert button.text() == "Figure 2 · 1 changed"
        person.press("Esc")
        assert button.text() == "Figure 2"

    @pytest.mark.slow
    def test_the_page_follows_the_changes_of_the_run(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant(OTHER))
        assert page(person).changes == (OTHER,)
        assert page(person).sheet.lines["execute-once"].isChecked()
        person.press("Ctrl+Z")
        assert page(person).changes == ()

    @pytest.mark.slow
    def test_a_choice_stays_when_the_page_opens_again(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant(OTHER))
        choose(person, UNSAFE)
        person.press("Esc")
        assert set(page(person).changes) == {UNSAFE, OTHER}

    @pytest.mark.slow
    def test_after_a_look_at_one_server_the_page_shows_the_run(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant(OTHER, server=1))
        page(person).look_at(2)
        person.press("Esc")
        assert page(person).changes == (OTHER,)

    @pytest.mark.slow
    def test_the_verdict_names_a_change_of_the_run_that_it_leaves_out(
        self, person, judged, qtbot
    ) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant("up_to_date: true", server=1))
        person.window.controller.actions.dispatch(acts.EnableVariant(UNSAFE, server=2))
        view = page(person)
        (other,) = {UNSAFE, variant_named("up_to_date: true").name}.difference(view.changes)
        qtbot.waitUntil(lambda: view.verdict is not None)
        assert f"ignores “{variant_named(other).title}”" in verdict_text(view)

    def test_a_solved_rule_has_a_tick(self, person: Person) -> None:
        person.window.context.preferences.solved_rules = (UNSAFE,)
        buttons = choice_view(person, UNSAFE).buttons
        page(person).check_secrecy()
        assert [change for change, button in buttons.items() if button.is_solved] == [UNSAFE]

    def test_an_unknown_change_of_a_recording_is_left_out(self) -> None:
        moment = SimpleNamespace(named_variants=("their_own", "wins: their votes", UNSAFE))
        assert changes_of(moment, None) == (UNSAFE,)

    @pytest.mark.long
    def test_every_alternative_has_a_description_and_its_story_has_pictures(self, qtbot) -> None:
        qtbot.addWidget(view := StoryView())
        for change in CHANGES:
            assert escape(variant_named(change).title) in changes_html((change,), DARK, 800)
            if story := stored_verdict((change,)).story:
                view.show_story(story)
                view.picture.grab()
                assert len(view.picture.tables) == view.moves.count() == len(story.moves)


class TestConditions:
    @pytest.mark.long
    @pytest.mark.usefixtures("judged")
    def test_the_field_begins_with_rafts_condition_and_lists_its_names(self, shared_window) -> None:
        person = shared_window.open(Session.of_settings(Settings()), new_panel="rules")
        choice_view(person, UNSAFE).write.click()
        field, rule = choice_view(person, UNSAFE).field, CONDITION_RULES["up_to_date"]
        assert person.window.focusWidget() is field.line
        assert field.line.text() == rule.raft
        assert all(name in field.names.text() for name in rule.names)

    @pytest.mark.slow
    def test_only_the_last_text_is_judged(self, person: Person, judged: list, qtbot) -> None:
        view = page(person)
        write(person, "wins", "votes>=31")
        judged.clear()
        assert view.verdict is None
        qtbot.waitUntil(lambda: view.verdict is not None)
        assert judged == [view.verdict.changes] == [("wins: votes >= 31",)]

    @pytest.mark.slow
    @pytest.mark.usefixtures("judged")
    def test_an_error_has_its_place_and_removes_the_former_verdict(self, person: Person) -> None:
        choose(person, UNSAFE)
        field = write(person, "wins", "votes > sevrers").field
        QApplication.processEvents()
        assert field.line.text() == "votes > sevrers"
        assert "character 9" in field.error.text()
        assert panel.NO_VERDICT in verdict_text(page(person))
        assert buttons(person) == []
        QTest.keyClick(field.line, Qt.Key.Key_Return)
        assert field.line.cursorPosition() == 8

    @pytest.mark.slow
    @pytest.mark.usefixtures("judged")
    def test_a_condition_replaces_the_choices_of_both_commit_lines(self, person: Person) -> None:
        choose(person, "commit_any_term")
        write(person, "commits", "copies > 1")
        assert page(person).changes == ("commits: copies > 1",)

    @pytest.mark.slow
    @pytest.mark.usefixtures("judged")
    def test_typing_goes_on_past_a_listed_change_of_another_line(self, person: Person) -> None:
        view = write(person, "commits", OF_PREVIOUS_TERM.partition(": ")[2])
        assert (page(person).changes, view.write.isChecked()) == ((OF_PREVIOUS_TERM,), True)
        QTest.keyClicks(view.field.line, " and copies > 2")
        assert page(person).changes == (view.field.change,)

    @pytest.mark.usefixtures("judged")
    def test_the_condition_of_a_run_appears_in_its_field(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant("wins: votes >= 7"))
        field = choice_view(person, "wins: votes >= 7").field
        assert (field.isVisible(), field.line.text()) == (True, "votes >= 7")

    @pytest.mark.slow
    def test_a_written_condition_gets_its_story(self, person: Person, qtbot) -> None:
        view = page(person)
        write(person, "wins", "votes >= 1")
        qtbot.waitUntil(lambda: view.verdict is not None)
        assert view.card.answers[0].headline.text().startswith("Unsafe")
        assert view.card.evidence.story.isVisible()


class TestStory:
    def test_the_picture_follows_the_selected_move(self, person: Person) -> None:
        choose(person, UNSAFE)
        story = page(person).card.evidence.story
        assert story.picture.tables[story.picture.shown].harm.tiles
        QTest.keyClick(story.moves, Qt.Key.Key_Home)
        assert story.picture.shown == 0
        assert not story.picture.tables[0].harm.tiles

    def test_the_list_says_where_raft_decides_otherwise(self, person: Person) -> None:
        choose(person, UNSAFE)
        moves = page(person).card.evidence.story.moves
        assert sum("Raft" in moves.item(at).text() for at in range(moves.count())) == 1

    @pytest.mark.slow
    def test_without_a_story_only_a_cluster_can_run(self, person, judged, qtbot) -> None:
        write(person, "wins", "votes > 8")
        qtbot.waitUntil(lambda: page(person).verdict is not None)
        assert buttons(person) == ["Run a cluster with this rule"]
        assert judged

    @pytest.mark.long
    def test_the_moves_play_on_the_stage_up_to_the_harm(self, person: Person) -> None:
        choose(person, UNSAFE)
        click(page(person).buttons.play)
        assert person.window.stage.isVisible()
        assert not person.session.violations
        person.wait(120, frames=240)
        assert person.session.violations

    @pytest.mark.slow
    def test_the_story_opens_beside_raft(self, person: Person) -> None:
        choose(person, UNSAFE)
        click(page(person).buttons.beside)
        assert person.window.compare.showing

    @pytest.mark.slow
    def test_a_counterexample_pauses_when_the_page_covers_it(self, person: Person) -> None:
        choose(person, UNSAFE)
        click(page(person).buttons.play)
        assert person.session.playback.playing
        page(person)
        assert not person.session.playback.playing

    @pytest.mark.slow
    def test_the_game_opens_a_whiteboard_with_the_rule(self, person: Person) -> None:
        choose(person, UNSAFE)
        click(page(person).buttons.game)
        assert person.session.is_on_whiteboard
        assert person.session.moment.variants == (UNSAFE,)

    @pytest.mark.slow
    def test_a_cluster_runs_with_the_rule_and_the_size_of_its_story(self, person) -> None:
        choose(person, "half_of_votes_wins")
        click(page(person).buttons.cluster)
        assert person.session.playback.playing
        assert person.session.moment.variants == ("half_of_votes_wins",)
        assert len(person.state.hosts) % 2 == 0


class TestOpenRun:
    @pytest.mark.slow
    def test_the_changes_replace_those_of_the_open_run(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant("vote_not_persisted"))
        choose(person, "log_not_persisted")
        click(page(person).buttons.apply)
        pick(person, "On all servers")
        assert person.state.network.variants == ("log_not_persisted",)
        assert person.window.stage.isVisible()

    @pytest.mark.slow
    def test_changes_that_the_open_run_has_cannot_be_used_again(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant(UNSAFE))
        assert page(person).changes == (UNSAFE,)
        assert page(person).buttons.apply.isHidden()

    @pytest.mark.slow
    def test_a_change_can_apply_to_one_server(self, person: Person) -> None:
        person.click_server(2)
        person.press("Alt+Shift+G")
        choose(person, UNSAFE)
        click(page(person).buttons.apply)
        network = person.state.network
        assert (network.variants_of(1), network.variants_of(2)) == ((), (UNSAFE,))

    def test_one_key_disables_all_bugs(self, person: Person) -> None:
        for bug in (UNSAFE, OTHER):
            person.window.controller.actions.dispatch(acts.EnableVariant(bug))
        person.press("Shift+H")
        assert person.state.network.variants == ()
        assert not person.window.command_actions["mend-rules"].isEnabled()

    @pytest.mark.slow
    def test_the_label_on_the_stage_names_the_bug_and_opens_the_page(self, person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant(OTHER))
        canvas = person.window.canvas
        box = canvas.picture.rules.box
        middle = QPoint(round(box.x + box.w / 2), round(box.y + box.h / 2))
        assert VARIANTS[OTHER].title in canvas.tip_at(QPointF(middle))
        assert any(thing.key == "rules" for thing in canvas.accessible_things())
        QTest.mouseClick(canvas, Qt.MouseButton.LeftButton, pos=middle)
        assert person.open_panels() == {"rules"}


class TestCode:
    @pytest.mark.slow
    def test_one_click_shows_both_functions(self, person: Person) -> None:
        choose(person, OTHER)
        click(page(person).code_link)
        told = page(person).card.article.toPlainText()
        assert "def execute(" in told
        assert "def no_sessions(" in told

    def test_both_functions_stand_side_by_side_if_there_is_room(self, person: Person) -> None:
        rows = [changes_html((OTHER,), LIGHT, width).count("<tr") for width in (320, 1000)]
        assert rows == [2, 1]

    def test_a_rule_of_the_book_has_its_text_its_code_and_its_line(self, person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant("commit_any_term"))
        person.window.context.show_in_panel("rules", "commit")
        told = page(person).card.article.toPlainText()
        assert RULES["commit"].text in told
        assert told.index("def leader_commit_index(") < told.index("def commit_any_term(")
        assert open_line(person, "commit").isAncestorOf(person.window.focusWidget())

    @pytest.mark.parametrize("theme", [LIGHT, DARK], ids=lambda theme: theme.name)
    def test_code_uses_the_colors_of_the_theme(self, person: Person, theme: Theme) -> None:
        html = colored(source_of(RULES["commit"].code[0]), theme)
        assert theme.branch(1).lower() in html.lower()
        for color in (theme.branch(1), theme.branch(2), theme.muted, theme.text):
            assert contrast(color, theme.surface) >= 4.5
