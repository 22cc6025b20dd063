"""The five boxes on the page *Figure 2*: their lines, links and lights, and the paper's own behavior."""

import attrs
import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QScrollArea, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox
from raftviz.core.reference.rulebook.alternatives import CHANGES
from raftviz.core.reference.rulebook.differences import PAPER_OPTIONS
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.panels.rules.alternatives import short_verdict
from raftviz.ui.panels.rules.line import exercise_for
from raftviz.ui.panels.rules.paper_options import TURNED_OFF, paper_switch, used_beyond
from tests.ui.panels.rules.page import choice_view, choose, click, open_line, page, write
from tests.ui.user import Person, SharedWindow

PAPER = Options(**PAPER_OPTIONS)


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(servers=3, seed=7)), new_panel="rules")


def shown_lines(person: Person) -> set[str]:
    return {rule for rule, line in page(person).sheet.lines.items() if line.isVisible()}


def settled_top(widget: QWidget) -> int:
    for _ in range(8):  # Each parent arranges itself one round of events later.
        QApplication.processEvents()
    return widget.mapTo(widget.window(), QPoint()).y()


@pytest.mark.long
class TestLines:
    def test_only_the_lines_that_the_cluster_does_not_use_are_folded(self, person: Person) -> None:
        folded = RULES.keys() - shown_lines(person)
        assert {CHAPTER_OF[rule].box for rule in folded} == {FigureBox.BEYOND}
        assert folded & {"no-op", "ask-pre-votes"} == {"ask-pre-votes"}
        person.window.controller.actions.dispatch(acts.SetOption("pre_vote", value=True, server=2))
        assert "ask-pre-votes" in shown_lines(person)
        click(page(person).sheet.beyond.fold)
        assert shown_lines(person) == RULES.keys()

    def test_every_alternative_has_a_button_with_a_verdict(self, person: Person) -> None:
        assert all(choice_view(person, change).buttons[change].verdict for change in CHANGES)

    def test_a_link_jumps_to_its_box(self, person: Person) -> None:
        sheet = page(person).sheet
        top = settled_top(sheet.boxes[FigureBox.STATE])
        click(sheet.jumps[FigureBox.SERVERS])
        assert settled_top(sheet.boxes[FigureBox.SERVERS]) == top

    def test_the_keyboard_goes_from_line_to_line_and_opens_one(self, person: Person) -> None:
        second = [*page(person).sheet.lines.values()][1]
        for key in ("Down", "Down", "Up", "Space"):
            QTest.keySequence(person.window.windowHandle(), key)
        assert second.links["code"].isVisible()
        assert not person.session.playback.playing

    def test_nothing_moves_when_a_choice_replaces_a_condition_above(self, person: Person) -> None:
        write(person, "commits", "copies > 1")
        button = choice_view(person, "commit_any_term").buttons["commit_any_term"]
        top = settled_top(button)
        QTest.mouseClick(button, Qt.MouseButton.LeftButton)
        assert page(person).changes == ("commit_any_term",)
        assert settled_top(button) == top

    def test_nothing_moves_when_the_last_line_closes(self, person: Person) -> None:
        button = open_line(person, "expire-sessions")
        settled_top(button)
        bar = page(person).sheet.findChild(QScrollArea).verticalScrollBar()
        bar.setValue(bar.maximum())
        top = settled_top(button)
        click(button)
        assert settled_top(button) == top

    def test_the_code_appears_without_dropping_the_changes(self, person: Person) -> None:
        choose(person, "many_votes")
        click(open_line(person, "win").links["code"])
        assert (page(person).rule, page(person).changes) == (RULES["win"], ("many_votes",))

    def test_a_line_leads_to_its_lesson(self, person: Person, monkeypatch) -> None:
        opened = []
        monkeypatch.setattr(person.window.lessons, "resume", lambda name, _: opened.append(name))
        click(open_line(person, "up-to-date").links["lesson"])
        assert opened == [RULES["up-to-date"].lesson]

    def test_a_line_leads_to_its_exercise(self, person: Person) -> None:
        click(open_line(person, "up-to-date").links["exercise"])
        assert person.open_panels() == {PanelId.WRITE_RAFT}
        assert person.window.lab.rule == "log_is_up_to_date"

    def test_the_button_leaves_for_the_trace(self, person: Person) -> None:
        click(page(person).sheet.trace_button)
        assert PanelId.TRACE in person.open_panels()
        assert person.window.stage.isVisible()

    def test_a_light_unfolds_its_lines_and_replaces_the_last_one(self, person: Person) -> None:
        sheet = page(person).sheet
        sheet.light({"win": "3 of 3 votes"}, "win")
        sheet.light({"step-down": "", "ask-pre-votes": "S1 asks S2"}, "ask-pre-votes")
        buttons = sheet.lines
        lit = {rule: button.values for rule, button in buttons.items() if button.values is not None}
        assert lit == {"step-down": "", "ask-pre-votes": "S1 asks S2"}
        assert [rule for rule, button in buttons.items() if button.is_deciding] == ["ask-pre-votes"]
        assert buttons["ask-pre-votes"].isVisible()
        assert "S1 asks S2" in buttons["ask-pre-votes"].accessibleDescription()


def test_a_line_has_an_exercise_only_if_the_exercise_names_it() -> None:
    assert exercise_for(RULES["vote-once"]) == "may_vote"
    assert {exercise_for(rule) for rule in RULES.values()} <= {"", *EXERCISES}
    assert not exercise_for(RULES["last-applied"])
    assert exercise_for(RULES["hear-leader"]) == "restarts_election_timer"


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ("no_log_check", "unsafe"),
        ("vote_despite_leader", "unsafe with leases"),
        ("vote_never_reset", "safe, but stuck"),
        ("one_entry_per_request", "safe, but slower"),
    ],
)
def test_a_short_verdict_keeps_its_limits(change: str, words: str) -> None:
    assert short_verdict(stored_verdict((change,)))[0] == words


class TestPapersBehavior:
    def test_each_option_has_words(self) -> None:
        assert TURNED_OFF.keys() == PAPER_OPTIONS.keys()

    def test_a_cluster_that_has_it_needs_no_switch(self) -> None:
        session = Session.of_settings(Settings(options=PAPER))
        assert paper_switch(session) is None
        assert used_beyond(session.moment).isdisjoint({"no-op", "skip-term"})

    @pytest.mark.long
    def test_a_new_cluster_keeps_the_other_settings(self, person: Person) -> None:
        person.window.controller.actions.dispatch(acts.EnableVariant("many_votes"))
        click(page(person).sheet.beyond.paper_button)
        person.answer("discard")
        settings = person.session.history.settings
        assert (settings.servers, settings.seed, settings.variants) == (3, 7, ("many_votes",))
        assert settings.options == PAPER
        assert person.window.stage.isVisible()
        assert not page(person).sheet.beyond.paper_button.isVisible()

    @pytest.mark.long
    def test_the_open_run_changes_in_one_undoable_step(self, shared_window: SharedWindow) -> None:
        options = attrs.evolve(PAPER, pre_vote=True, reads="index")
        session = Session.of_settings(Settings(options=options))
        person = shared_window.open(session)
        click(page(person).sheet.beyond.paper_button)
        assert (person.session, paper_switch(session)) == (session, None)
        person.press("Ctrl+Z")
        assert paper_switch(session).options == ("pre_vote", "reads")
