"""Tests of the questions about a moment on the page *Outcomes*."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from raftviz.core.explain.findings.election_start import leader_at, win_of
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedEntry, PickedEvent, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment, Recording
from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION, Secrecy
from raftviz.core.sim.units import ms
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.tools.futures.question import FollowedEntry
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.tools.futures import inquiry, sentences
from raftviz.ui.tools.futures.groups import WON
from raftviz.ui.tools.futures.panel import EMPTY, OutcomesView
from tests.ui.panels.why.opened import why_page
from tests.ui.tools.futures.waiting import CRASH, answers, finish, session_of
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.usefixtures("shared_plots", "without_workers")

RUNS = 8
ELECTED, VIOLATED = "Which server is elected", "Which property is violated"
RETURN = """cluster 3 seed=10
timeout S1
at 200ms bookmark "start"
partition S1 S2 | S3
at 900ms heal
branch "other" from "start"
option pre_vote on
partition S1 S2 | S3
at 900ms heal
end
"""
FORGOTTEN_VOTE = """cluster 3 seed=1
variant vote_not_persisted
timeout S1
drop RequestVote S1 -> S3
until leader == S1 within 500ms
partition S1 | S2 S3
crash S2
restart S2
timeout S3
"""


def opened(shared: SharedWindow, session: Session) -> tuple[Person, OutcomesView]:
    """Open the page with a short question about the moment, which hasn't started yet."""
    person = shared.open(session, new_panel="futures")
    view = person.window.context.open_panel("futures")
    view.form.runs.setItemData(1, RUNS)
    view.form.duration.setCurrentText("for 0.5 s")
    view.form.set_about_moment(is_about_moment=True)
    view.cancel()
    return person, view


def simulate(view: OutcomesView) -> None:
    view.button.click()
    finish(view)


@pytest.mark.slow
def test_a_click_on_a_server_opens_a_run_that_this_server_wins(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    view.form.luck.setChecked(True)
    simulate(view)
    servers = {title: it for title, it in answers(view, ELECTED).items() if title[0] == "S"}
    assert len(servers) > 1
    for title, button in servers.items():
        QTest.mouseClick(button, Qt.MouseButton.LeftButton)
        assert f"S{leader_at(person.session.moment)}" == title
        assert title in person.session.branch.name


@pytest.mark.slow
def test_an_opened_run_is_saved_and_undone_like_any_branch(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    simulate(view)
    button = next(iter(answers(view, ELECTED).values()))
    button.click()
    button.click()
    session = person.session
    assert len(session.history.visible) == 2
    saved = Session.of_scenario(
        parse_scenario(SessionWriter(session.history).write(outline_of(session)))
    )
    assert list(saved.branch.records()) == list(session.branch.records())
    person.window.controller.edits.undo()
    assert session.history.visible == [session.history.root]
    assert view.results.isVisible()


@pytest.mark.slow
def test_the_switch_repeats_the_question_for_the_same_moment(shared_window) -> None:
    _, view = opened(shared_window, session_of(CRASH))
    simulate(view)
    kept = view.origin.text()
    next(iter(answers(view, ELECTED).values())).click()
    view.form.luck.click()
    finish(view)
    assert view.inquiry.question.fresh_timers
    assert view.inquiry.origins[0].moment.time_us == ms(600)
    assert view.origin.text() != kept


@pytest.mark.slow
def test_results_lead_back_to_their_moment(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    simulate(view)
    cursor = person.session.cursor
    assert not view.back.isVisible()
    person.window.controller.home()
    assert view.back.isVisible()
    view.back.click()
    assert person.session.cursor == cursor


@pytest.mark.slow
def test_results_disappear_if_their_past_is_undone(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    person.window.controller.select(PickedServer(leader_at(person.session.moment) or 1))
    person.window.command_actions["isolate"].trigger()
    simulate(view)
    person.window.controller.edits.undo()
    assert view.inquiry is None
    assert not view.results.isVisible()


@pytest.mark.slow
def test_the_explanation_of_a_win_repeats_its_election(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH + "until leader\nrun 200ms\n"))
    leader = leader_at(person.session.moment)
    person.window.context.show_in_panel("why", PickedEvent(win_of(person.session.moment, leader)))
    why_page(person).likely.click()
    finish(view)
    assert view.inquiry.origins[0].moment.time_us == ms(600)
    assert view.inquiry.question.fresh_timers
    button = answers(view, ELECTED)[f"S{leader} ({WON})"]
    assert f"S{leader}" in view.answer.text()
    assert view.inquiry.rows[0].summary.leaders[leader].share.words in button.text()


def test_a_question_about_an_election_does_not_move_the_user(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH + "until leader\nrun 200ms\n"))
    cursor = person.session.cursor
    person.window.command_actions["how-likely"].trigger()
    finish(view)
    assert person.session.cursor == cursor


def test_a_changed_question_is_still_about_the_election(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH + "until leader\nrun 200ms\n"))
    person.window.command_actions["how-likely"].trigger()
    view.form.luck.click()
    finish(view)
    assert view.inquiry.origins[0].moment.time_us == ms(600)


@pytest.mark.slow
def test_the_comparison_of_branches_compares_their_futures(shared_window) -> None:
    person, view = opened(shared_window, session_of(RETURN))
    person.window.command_actions["compare"].trigger()
    person.window.command_actions["compare-futures"].trigger()
    finish(view)
    assert [row.summary.loses_leader.share.count for row in view.inquiry.rows] == [RUNS, 0]
    assert view.answer.text().endswith(sentences.BEYOND_UNCERTAINTY)


@pytest.mark.parametrize(
    ("time_ms", "verdict"), [(100, sentences.SAME_PAST), (210, sentences.WITHIN_UNCERTAINTY)]
)
def test_a_comparison_says_if_it_shows_no_difference(shared_window, time_ms, verdict) -> None:
    person, view = opened(shared_window, session_of(RETURN))
    person.window.command_actions["compare"].trigger()
    person.window.controller.seek(ms(time_ms))
    person.window.command_actions["compare-futures"].trigger()
    finish(view)
    assert view.answer.text().endswith(verdict)


def test_the_selected_entry_is_followed(shared_window) -> None:
    person, view = opened(shared_window, session_of("cluster 3\nuntil leader\nrun 100ms\n"))
    leader = person.leader()
    entry = leader.server.log[1]
    person.window.controller.select(PickedEntry(leader.id, 1, entry.term))
    simulate(view)
    assert view.inquiry.question.followed == FollowedEntry(1, entry.term)
    assert answers(view)["Committed"].text().startswith(f"Committed: {RUNS} of {RUNS}")


@pytest.mark.slow
def test_a_run_for_a_condition_opens_where_the_condition_is_true(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    QTest.keyClicks(view.form.condition, "candidates >= 1")
    QTest.keyClick(view.form.condition, Qt.Key.Key_Return)
    finish(view)
    answers(view)["At some point"].click()
    roles = [type(host.server.role).__name__ for host in person.state.hosts.values()]
    assert "Candidate" in roles


def test_a_wrong_condition_gets_the_error_of_the_language(shared_window) -> None:
    _, view = opened(shared_window, session_of(CRASH))
    view.form.condition.setText("leeder == S2")
    simulate(view)
    assert "leeder" in view.origin.text()
    assert not view.results.isVisible()


@pytest.mark.slow
def test_a_click_on_a_violated_property_shows_the_violation(shared_window) -> None:
    person, view = opened(shared_window, session_of(FORGOTTEN_VOTE))
    simulate(view)
    for title, button in answers(view, VIOLATED).items():
        button.click()
        session = person.session
        shown = (
            violation for violation in session.violations if violation.event == session.count - 1
        )
        assert title in {violation.property.title for violation in shown}
    assert answers(view, VIOLATED)


def test_each_violated_property_has_a_row_while_its_name_is_hidden(shared_window) -> None:
    person, view = opened(shared_window, session_of(FORGOTTEN_VOTE))
    person.session.spoilers.of_story = lambda: Secrecy(untaught=frozenset({"terms"}))
    simulate(view)
    assert len(answers(view, VIOLATED)) == len(view.inquiry.rows[0].summary.violations) > 1


def test_the_answer_hides_the_same_names_as_the_rows(shared_window, monkeypatch) -> None:
    _, view = opened(shared_window, session_of(FORGOTTEN_VOTE))
    monkeypatch.setattr(Moment, "names_properties", False)
    simulate(view)
    title = next(iter(answers(view, VIOLATED)))
    assert title in view.answer.text()
    assert "Safety" not in title


def test_a_safe_rule_only_differs_from_raft(shared_window) -> None:
    moves = "timeout S1\nrun 100ms\npartition S1 S2\nrequest x=1 to S1\n"
    _, view = opened(shared_window, session_of(f"cluster 4\nvariant even_majority\n{moves}"))
    simulate(view)
    assert "Commit Quorum" in answers(view, "Where do these safe")
    assert not answers(view, VIOLATED)


def test_the_violations_of_a_hidden_bug_are_not_shown(shared_window) -> None:
    session = session_of(FORGOTTEN_VOTE)
    session.history.hidden_variants = frozenset({"vote_not_persisted"})
    _, view = opened(shared_window, session)
    simulate(view)
    assert view.inquiry.rows[0].summary.violations
    assert not answers(view, VIOLATED)
    assert "Safety" not in view.answer.text() + view.notes.text()
    assert not view.save.isVisible()


def test_an_open_question_removes_the_results(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    simulate(view)
    person.session.spoilers.of_story = lambda: OPEN_QUESTION
    person.window.controller.refresh()
    assert not view.results.isVisible()
    assert not view.button.isEnabled()
    assert view.origin.text() == as_sentence(inquiry.OPEN_QUESTION)


def test_the_answer_to_the_question_removes_its_message(shared_window) -> None:
    person, view = opened(shared_window, session_of("cluster 3\nuntil leader\n"))
    for secrecy in (OPEN_QUESTION, NO_SECRETS):
        person.session.spoilers.of_story = lambda secrecy=secrecy: secrecy
        person.window.controller.refresh()
        if secrecy is OPEN_QUESTION:
            person.window.command_actions["how-likely"].trigger()
    assert view.origin.text() == EMPTY


def test_a_recording_gets_one_sentence(shared_window) -> None:
    session = session_of("cluster 3\nuntil leader\n")
    session.history.recording = Recording({}, frozenset(), complete=True)
    person, view = opened(shared_window, session)
    person.window.command_actions["how-likely"].trigger()
    assert view.origin.text() == as_sentence(inquiry.OF_FILE)
    assert not view.job.runs


@pytest.mark.slow
def test_runs_that_never_elect_a_leader_give_bounds_and_have_their_own_place(shared_window) -> None:
    _, view = opened(shared_window, session_of("cluster 3\ncrash S1\ncrash S2\n"))
    simulate(view)
    assert [dot.time_us for dot in view.table.strips[0].dots] == [None] * RUNS
    assert [cell.text() for cell in view.table.cells[1][1:]] == ["more than 500 ms"] * 2


@pytest.mark.slow
def test_a_dot_opens_a_run_with_this_time_without_a_leader(shared_window) -> None:
    person, view = opened(shared_window, session_of(CRASH))
    simulate(view)
    strip = view.table.strips[0]
    QTest.keyClick(strip, Qt.Key.Key_Return)
    person.window.controller.seek(ms(600) + strip.dots[0].time_us - 1)
    assert leader_at(person.session.moment) is None
    person.window.controller.seek(ms(600) + strip.dots[0].time_us)
    assert leader_at(person.session.moment) is not None
