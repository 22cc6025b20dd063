"""A teacher answers a question about another rule without leaving the talk."""

from collections.abc import Iterator
from unittest.mock import Mock

import pytest

from raftviz.core.reference.questions import raft_questions
from raftviz.core.reference.rulebook import RULES
from raftviz.core.reference.rulebook.alternatives import (
    CHANGES,
    LONGEST_LOG,
    SUPPOSITIONS,
    TWO_COPIES,
    what_if_question,
)
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.decisions.decision import CASES
from raftviz.teaching.lookup.articles import Article
from raftviz.tools.search.verdict.model import Safety
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.shell.palette.answer_runs import watch_answer
from raftviz.ui.shell.palette.contents import open_article
from raftviz.ui.shell.palette.dialog import CommandPalette
from raftviz.ui.teaching.slides.what_if.another_rule import (
    ANOTHER_RULE,
    changes_by_topic,
    rule_offers,
    show_change,
)
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.slides.what_if.slide_rules import (
    CHANGES_OF_RULES,
    CHANGES_OF_SLIDERS,
    USUAL_CHANGES,
    likely_changes,
)
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import titled
from tests.ui.teaching.slides.class_window import one_screen, person, press, projected
from tests.ui.teaching.slides.what_if_bar import (
    choose,
    click,
    offered,
    present,
    present_slide,
    present_ticket,
)
from tests.ui.user import Person

__all__ = ["one_screen", "person"]


def test_each_change_has_its_own_question() -> None:
    assert tuple(SUPPOSITIONS) == CHANGES
    assert len({*SUPPOSITIONS.values()}) == len(CHANGES)


def test_the_suggested_changes_exist() -> None:
    for changes in (USUAL_CHANGES, *CHANGES_OF_RULES.values(), *CHANGES_OF_SLIDERS.values()):
        assert {*changes} <= {*CHANGES}


def test_the_rule_of_each_decision_suggests_changes() -> None:
    rules = {*" ".join(CHANGES_OF_RULES).split()}
    assert {case.rule for case in CASES.values()} <= rules <= {*RULES}


def test_a_few_short_topics_have_all_changes() -> None:
    topics = changes_by_topic().values()
    assert sorted(change for changes in topics for change in changes) == sorted(CHANGES)
    assert len(topics) <= 8
    assert max(map(len, topics)) <= 28


def choose_all(offers: list[WhatIfOffer]) -> Iterator[None]:
    for offer in offers:
        following = offer.choose()
        yield from choose_all(following) if following else [None]


@pytest.mark.long
def test_each_change_is_offered_and_shows_what_its_verdict_says() -> None:
    show, seen = Mock(shown=None), []
    for _ in choose_all(rule_offers(show)):
        method, (shown, title, *sentence), _ = show.detours.method_calls[-1]
        run = shown.run if method == "tell" else shown
        (change,) = run.history.settings.variants
        verdict = stored_verdict([change])
        seen.append(change)
        assert title.startswith(what_if_question(change))
        if verdict.story is None:
            assert [*map(str, sentence)] == [verdict.reason]
            assert leader_of(run.moment.state.hosts), change
        elif verdict.safety is Safety.UNSAFE:
            run.finish(-1)
            assert run.violations, change
            assert shown.endings[0].text.lower() not in shown.outcome.lower(), change
        else:
            assert verdict.headline in shown.outcome
    assert sorted(seen) == sorted(CHANGES)


@pytest.mark.slow
@pytest.mark.usefixtures("one_screen", "shipped")
class TestOnSlides:
    @pytest.mark.long
    def test_three_inputs_play_the_harm_and_esc_returns(self, person: Person) -> None:
        show = present_slide(person, "A second candidate")
        stop = show.player.stop
        click(person, "what-if")
        choose(person.window, f"{ANOTHER_RULE}…", SUPPOSITIONS[LONGEST_LOG].capitalize())
        assert what_if_question(LONGEST_LOG) in projected(person)
        person.wait(35, frames=140)
        assert stored_verdict([LONGEST_LOG]).reason in person.window.controller.given_caption_text
        person.press("Esc")
        assert show.player.stop is stop

    @pytest.mark.long
    def test_the_rule_of_a_slide_comes_first(self, person: Person, tmp_path) -> None:
        assert likely_changes(present_ticket(person, tmp_path).shown)[0] == TWO_COPIES
        changes = {
            "A second candidate": "many_votes",
            "The leader repairs the logs": "pipeline_unchecked",
        }
        for title, change in changes.items():
            assert likely_changes(prepared(titled(title)))[0] == change

    @pytest.mark.long
    def test_an_action_continues_with_the_changed_rule(self, person: Person) -> None:
        show = present(person, "figure-8", 0)
        for change in (LONGEST_LOG, "no_no_op"):
            show_change(show.detours, change)
            press(person, "select-2", "crash")
            assert not person.session.moment.state.hosts[2].is_up
            assert person.session.moment.named_variants == (change,)

    @pytest.mark.long
    def test_the_key_of_rules_offers_the_changes(self, person: Person) -> None:
        present(person, "figure-8", 0)
        person.press("F2")
        assert SUPPOSITIONS["commit_any_term"] in offered(person.window)[0].text().lower()

    @pytest.mark.long
    def test_the_search_plays_a_change_even_at_an_open_question(self, person: Person) -> None:
        show = present(person, "figure-8", 0, 2)
        press(person, "palette")
        palette = person.window.findChild(CommandPalette)
        palette.line.setText("what if the lease never ends")
        palette.finish_index()
        palette.line.returnPressed.emit()
        assert show.detours.title.startswith(what_if_question("lease_never_ends"))

    @pytest.mark.long
    def test_an_answer_needs_a_slide_with_a_cluster(self, person: Person) -> None:
        show = present(person, "figure-8", 0)
        while not show.is_at_end:
            show.forward()
        before, question = person.session, raft_questions()["How is a leader elected?"]
        watch_answer(person.window.context, question, lambda: None)
        assert person.session is before

    @pytest.mark.long
    @pytest.mark.parametrize(
        "title", ["How is a leader elected?", "Why are election timeouts random?"]
    )
    def test_the_run_of_an_answer_is_a_detour(self, person: Person, title: str) -> None:
        show, question = present(person, "figure-8", 0), raft_questions()[title]
        watch_answer(person.window.context, question, lambda: None)
        assert show.detours.title == question.title

    @pytest.mark.long
    @pytest.mark.parametrize("uses_search", [False, True])
    def test_a_question_on_the_way_to_a_stop_returns_to_it(
        self, person: Person, uses_search: bool
    ) -> None:
        show = present_slide(person, "The leader sends heartbeats")
        show.forward()
        stop = show.player.stop
        assert person.session.playback.playing
        if uses_search:
            open_article(person.window.context, Article("What if", LONGEST_LOG, "", ""))
        else:
            person.press("F2")
        person.press("Esc")
        assert show.player.stop is stop

    @pytest.mark.long
    def test_the_choices_end_with_the_talk(self, person: Person) -> None:
        present(person, "figure-8", 0)
        press(person, "rules")
        assert offered(person.window)
        press(person, "present")
        assert not offered(person.window)
