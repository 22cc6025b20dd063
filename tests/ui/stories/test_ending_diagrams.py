"""The diagrams of endings: what they are about, and when the cards come first."""

import attrs
import pytest
from PySide6.QtWidgets import QWidget

from raftviz.core.sim.decisions.decision import NO
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.panels.rules.story import StoryView
from raftviz.ui.stories.diagram_switch import DiagramSwitch
from raftviz.ui.stories.story import StoryStops
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule, of_decision
from raftviz.ui.teaching.student_decisions.played_idea import refuting_story
from tests.teaching.lessons.sample_ideas import CURE, IDEA, WINNERS
from tests.teaching.lessons.sample_lessons import start_lesson
from tests.tools.consequences.campaign import session_after
from tests.tools.consequences.decisions import decisions_in

pytestmark = [pytest.mark.usefixtures("qapp"), pytest.mark.slow]

NO_COMMIT = """```{idea} all
cluster 3 no_op=off
whiteboard on
elect S1 with S2
- S1 does not commit.
  request x=1 to S1
  copy S1 -> S2 but hold response
  decide AppendEntriesResponse S2 -> S1 with commit 0
ending: The client waits.
check: waiting == 1
```
"""


def last_decision(session, name):
    return [(start, it) for start, it in decisions_in(session) if it.name == name][-1]


def test_the_brackets_of_a_delay_end_at_the_wins_and_agree_with_the_sentences():
    session = session_after("raft 1\ncluster 2 seed=1 latency=10ms\ntimeout S1\nrun 50ms")
    start, decision = last_decision(session, "vote")
    found = result_of(find_consequence(session.checker, start, decision, NO))
    for ending in of_decision(session, start, decision, found).endings:
        scope = ending.scope
        assert scope.end.branch[scope.focus].part == scope.story.you == 2
        assert type(scope.end.branch[scope.story.awaited].after.server.role).__name__ == "Leader"
        assert scope.story.delay_words
        assert scope.story.delay_words in ending.text


def test_the_moves_before_the_first_played_one_are_the_past():
    story = of_changed_rule("no_log_check", Secrecy())
    past = stored_verdict(["no_log_check"]).story.moves[: -story.moves]
    assert [ending.scope.story.stops[0] for ending in story.endings] == [past[-1].end] * 2


@pytest.mark.parametrize(
    ("lesson", "answer", "runs"), [(CURE, 1, 2), (WINNERS, 0, 1)], ids=["rule", "election"]
)
def test_only_an_idea_that_changes_a_rule_stands_beside_raft(lesson, answer, runs):
    run = start_lesson(lesson)
    assert len(refuting_story(run.questions.answer(answer), run).endings) == runs


def test_rafts_run_corrects_the_wrong_decision_of_an_idea():
    run = start_lesson(CURE.replace(IDEA, NO_COMMIT))
    endings = refuting_story(run.questions.answer(1), run).endings
    wrong, right = (it.scope.end.state.hosts[1].server.commit_index for it in endings)
    assert wrong < right


def test_the_stored_words_of_a_move_reach_the_caption_as_sentences():
    stops = StoryStops(of_changed_rule("many_votes", Secrecy(), names_raft=True))
    stops.go_to(stops.story.moves)
    assert (
        str(stops.given_caption.items[-1]) == stored_verdict(["many_votes"]).story.moves[-1].in_raft
    )


def test_on_the_page_rules_a_column_selects_the_move_with_its_number(qtbot):
    qtbot.addWidget(story := StoryView())
    story.show_story(stored_verdict(["no_log_check"]).story)
    story.resize(1400, 1000)
    story.show()
    story.view.switch.click()
    story.view.diagram.section_pointed.emit(1)
    assert shown_scopes(story.view)[0].story.numbers[0] == str(story.moves.currentRow() + 1)


def shown_scopes(view):
    return [panel.places.diagram.scope for panel in view.diagram.sheet.panels]


class TestSwitch:
    @pytest.fixture
    def view(self, qtbot):
        qtbot.addWidget(view := DiagramSwitch(QWidget()))
        endings = of_changed_rule("many_votes", Secrecy()).endings
        view.show_scopes([ending.titled_scope for ending in endings])
        view.resize(1400, 900)
        view.show()
        return view

    def test_the_wrong_run_stands_above_rafts(self, view):
        assert view.diagram.isVisible()
        assert [scope.heading.tone for scope in shown_scopes(view)] == ["broken", "good"]

    def test_the_chosen_cards_stay_after_a_resize(self, view):
        view.switch.click()
        view.resize(1300, 900)
        assert (view.cards.isVisible(), view.diagram.isVisible()) == (True, False)

    def test_a_low_area_shows_one_run_and_tells_the_other_ending(self, view):
        view.resize(1400, 330)
        (wrong,) = shown_scopes(view)
        view.other_run.click()
        assert [scope.heading.tone for scope in shown_scopes(view)] == ["good"]
        assert wrong.heading.text in view.other_ending.text()

    @pytest.mark.parametrize("size", [(220, 900), (1400, 120)])
    def test_cards_come_first_if_a_diagram_does_not_fit(self, view, size):
        view.resize(*size)
        assert view.cards.isVisible()


class TestPages:
    @pytest.fixture
    def view(self, qtbot):
        """A story in the widest area in which it has pages."""
        qtbot.addWidget(view := DiagramSwitch(QWidget()))
        endings = of_changed_rule("commit_any_term", Secrecy()).endings
        view.show_scopes([ending.titled_scope for ending in endings])
        view.resize(1000, 900)
        view.show()
        while not view.tabs.isVisible():
            assert view.width() > 200
            view.resize(view.width() - 40, 900)
        return view

    def test_a_story_that_is_too_wide_opens_on_the_page_with_the_decision(self, view):
        assert all(it.first <= it.focus < it.end.count for it in shown_scopes(view))

    def test_a_story_without_a_decision_opens_on_the_page_with_its_ending(self, view):
        wrong, _ = of_changed_rule("commit_any_term", Secrecy()).endings
        view.show_scopes([attrs.evolve(wrong.titled_scope, focus=None)])
        view.resize(view.width() - 100, 900)
        assert view.tabs.page == view.tabs.page_count - 1 > 0

    def test_each_sentence_is_on_one_page(self, view):
        numbers = []
        for page in range(view.tabs.page_count):
            view.tabs.setCurrentIndex(page)
            numbers += shown_scopes(view)[0].story.numbers
        view.resize(2000, 900)
        assert (*numbers,) == shown_scopes(view)[0].story.numbers

    def test_a_column_on_a_later_page_points_at_its_own_sentence(self, view, qtbot):
        view.tabs.setCurrentIndex(view.tabs.count() - 1)
        with qtbot.waitSignal(view.diagram.section_pointed) as pointed:
            view.diagram.select(target := view.diagram.targets[-1])
        assert [*map(str, pointed.args)] == [target.scope.story.numbers[target.section - 1]]

    def test_the_export_of_all_pages_has_what_each_tab_shows(self, view):
        sheets = [sheet_of() for sheet_of in view.diagram.page_sheets]
        assert len(sheets) == view.tabs.page_count
        for page, sheet in enumerate(sheets):
            view.tabs.setCurrentIndex(page)
            assert [it.places.diagram.scope for it in sheet.panels] == [*shown_scopes(view)]

    def test_each_page_tells_the_ending(self, view):
        assert view.has_page(1)
        assert all(scope.heading.text for scope in shown_scopes(view))
