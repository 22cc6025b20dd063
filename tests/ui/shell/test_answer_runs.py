"""Each link *Watch it* opens a moment that shows what its sentence claims, and returns."""

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtWidgets import QAbstractButton

from raftviz.core.reference.questions import SUMMARY_GUIDE, raft_questions
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.ui.help.answer_bar import AnswerBar
from raftviz.ui.panels.history.rows import HistoryRowKind, mark_rows
from raftviz.ui.shell.palette.answer_runs import watch_answer
from tests.ui.user import quiet_session

pytestmark = pytest.mark.slow

QUESTIONS = {
    question.link.place: question for question in raft_questions().values() if question.link
}

SCENARIO_FACTS = {
    "any_leader": "leader.term == 1",
    "leader.term == 2": "leaders == 1",
    "votes(S1) == 2 and votes(S2) == 2": "candidates == 2 and not any_leader",
    'committed("x=1")': 'copies("x=1") >= 3',
    "leader == S1": "S4.last_log_index == 11 and S5.last_log_index == 12 and S7.last_log_index == 11",
    "S6.last_log_term == 8": "S7.last_log_term == 3",
    "S3.last_log_term == 8": "S3.last_log_index == S1.last_log_index",
    'committed("x=4")': 'copies("x=4") == 3 and S1.term == 4 and S1.commit_index == 3',
    "S2.commit_index == 2": 'leader == S1 and committed("x=1")',
    "leader == S5": 'S5.term == 3 and copies("x=2") == 2 and has(S1, "x=2") and has(S2, "x=2")',
    'leader.term >= 2 and copies("y=0") == 0': 'has(S1, "y=1") and has(S2, "y=1")',
    'S5.term == 5 and copies("x=3") == 4': 'leader == S5 and copies("x=2") == 1',
    "S1.commit_index == 11": "S1.last_log_index == 11 and S1.last_log_term == 8",
    'copies("x=2") == 3': "leader == S1 and S1.term == 4 and S3.last_log_term == 2",
    "leaders == 2": 'S1.role == "leader" and S1.term == 1 and leader.term > 1',
    'committed("y=1") and leaders == 2': 'copies("y=0") == 2 and not committed("y=0")',
    'committed("y=1") and S1.role == "follower"': "S1.term == leader.term",
    "S1.term == 5": "S5.term == 5 and not any_leader",
    'committed("y=1")': "leader.term > 1",
}
"""By the condition of a link, what else its sentence says about the moment."""

OUTCOME_FACTS = {
    "votes(S1) == 2 and votes(S2) == 2": "leader.term >= 3",
    "leader == S1": "leader == S1 and logs_agree",
    "S6.last_log_term == 8": "S7.last_log_index == S1.last_log_index and S7.last_log_term == 8",
    "leaders == 2": 'S1.role == "follower"',
    'committed("y=1") and leaders == 2': 'copies("y=0") == 0',
    'committed("y=1") and S1.role == "follower"': 'has(S1, "y=1") and has(S2, "y=1")',
    "S1.term == 5": "leader.term == 6",
}
"""By the condition of a link that plays on, what holds at the end."""

BUG_FACTS = {
    "half_of_votes_wins": ("doesn't win", "same term"),
    "term_not_increased": ("moves to term 2", "same term"),
    "wins: votes >= 2": ("doesn't win", "same term"),
    "many_votes": ("refuses", "same term"),
    "vote_reset_in_term": ("forgets its vote", "same term"),
    "leader_stays_in_higher_term": ("stays leader", "same term"),
    "stale_term_accepted": ("deletes Bob", "loses"),
    "stale_response_accepted": ("delayed vote", "same term"),
    "matches: true": ("marks Ann's booking as committed", "loses"),
    "never_deletes": ("marks Ann's booking as committed", "loses"),
    "unconditional_truncate": ("delayed AppendEntries", "loses"),
    "count_next_index": ("commits Bob", "loses"),
    "match_is_current_len": ("heartbeat", "loses"),
    "votes_counted_not_set": ("asks S2 again", "same term"),
    "commit_needs_all": ("copies Ann", "never gets"),
    "commit_min_log_len": ("marks Ann's booking as committed", "loses"),
    "commits_stored_entries": ("S3 marks Ann's booking as committed", "different commands"),
    "apply_error_skips": ("failed command", "same seat"),
    "no_log_check": ("S3 wins", "loses"),
    "up_to_date: lastLogIndex >= myLastIndex": ("S1 wins", "loses"),
    "up_to_date: lastLogIndex >= commitIndex": ("S3 wins", "loses"),
    "leader_deletes_uncommitted": ("deletes Ann", "loses"),
    "commit_any_term": ("doesn't commit", "loses"),
    "one_follower_is_enough": ("steps down", "never gets"),
    "log_never_saved": ("loses Ann", "loses"),
    "vote_never_saved": ("forgets its vote", "same term"),
    "term_never_saved": ("forgets its term", "same term"),
    "log_not_persisted": ("loses Ann", "loses"),
    "corrupt_state_ignored": ("restarts", "same term"),
    "ack_before_commit": ("doesn't get a ticket yet", "same seat"),
    "result_matched_by_index": ("doesn't get a ticket yet", "same seat"),
    "no_sessions": ("booking again", "two seats"),
    "read_unconfirmed": ("S1 answers", "stale value"),
    "read_before_own_commit": ("0 seats", "stale value"),
    "read_before_apply": ("S2 answers", "stale value"),
    "lease_never_ends": ("S1 answers", "stale value"),
    "compact_uncommitted": ("takes a snapshot", "same seat"),
    "boundary_term_lost": ("rejects the request", "never gets"),
    "snapshot_clears_log": ("deletes Bob", "loses"),
    "direct_switch": ("joint consensus", "same term"),
    "several_changes_at_once": ("membership change", "same term"),
    "change_without_own_entry": ("membership change", "loses"),
    "removed_too_early": ("doesn't start an election", "no server wins"),
}
"""By the changed rule, words from its stored story: of the deciding move, and of the harm."""

SLIDER_FACTS = {
    "150ms": ("leader", None),
    "110ms 150..200ms": ("leader", None),
    "on": ("elections", 0),
    "100ms 0ms": ("wait", 80_000),
    "8 1": ("wait", 80_000),
}
"""By the values of the sliders, a result. The shortest possible wait is four messages of 20 ms."""


@pytest.fixture
def person(shared_window, shared_plots):
    return shared_window.open(quiet_session())


def watched(person, place):
    watch_answer(person.window.context, QUESTIONS[place], lambda: None)
    return person.window.findChildren(AnswerBar)[-1].player


def play_to_the_end(person):
    while person.session.playback.playing:
        person.session.tick(1)


def test_each_link_has_its_facts():
    places = [question.link.place for question in raft_questions().values() if question.link]
    assert sorted(places) == sorted([*SCENARIO_FACTS, *BUG_FACTS, *SLIDER_FACTS])


@pytest.mark.long
@pytest.mark.parametrize("place", SCENARIO_FACTS)
def test_a_scenario_plays_through_its_claim_to_its_outcome(person, place):
    run = watched(person, place).story.run
    play_to_the_end(person)
    claim = f"{place} and {SCENARIO_FACTS[place]}"
    outcome = f"{OUTCOME_FACTS.get(place, claim)} and leaders == 1"
    for fact, stop in ((claim, run.stops[1]), (outcome, run.cursor)):
        condition = parse_condition(fact, run.history.settings.servers)
        assert condition.holds(StateCursor(run.history, stop.branch, stop.count)), fact


@pytest.mark.long
@pytest.mark.parametrize("change", BUG_FACTS)
def test_a_bug_plays_from_its_decision_to_the_claimed_harm(person, change):
    player, (decision, harm) = watched(person, change), BUG_FACTS[change]
    assert decision in person.window.context.controller.given_caption_text
    play_to_the_end(person)
    assert not player.forward_text
    assert harm in (player.story.endings[0].text if player.story.endings else player.story.outcome)


@pytest.mark.long
@pytest.mark.parametrize("place", SLIDER_FACTS)
def test_sliders_give_the_claimed_result(person, place):
    watch_answer(person.window.context, QUESTIONS[place], lambda: None)
    sliders = person.window.panels["try-a-setting"].view.sheet.controller
    sliders.finish()
    measure, value = SLIDER_FACTS[place]
    assert sliders.result.numbers.values[measure] == value


@pytest.mark.long
@pytest.mark.parametrize("place", ["many_votes", "any_leader", "8 1"])
def test_esc_returns_to_the_guide_and_the_own_run(person, place):
    context, own = person.window.context, person.session
    guides = context.open_panel("guides")
    guides.show_section("questions", "")
    text = guides.page.document()
    link = text.find("Watch it", text.find(QUESTIONS[place].title)).charFormat().anchorHref()
    guides.page.anchorClicked.emit(QUrl(link))
    assert not guides.isVisible()
    person.press("Esc")
    assert guides.isVisible()
    assert person.session is own


@pytest.mark.parametrize("key", ["End", "Right"])
def test_a_scenario_ends_at_its_claim(person, key):
    watched(person, "leaders == 2")
    play_to_the_end(person)
    count = person.session.count
    person.press(key)
    assert person.session.count == count


def test_a_scenario_offers_no_other_branch(person):
    watched(person, "leaders == 2")
    assert HistoryRowKind.FORK not in {row.kind for row in mark_rows(person.session)}


@pytest.fixture
def own_lesson(person, tmp_path):
    path = tmp_path / "own.md"
    path.write_text("---\ntitle: Own\n---\n\n# One\n\nLook.\n", encoding="utf-8")
    assert person.window.lessons.open(str(path))


@pytest.mark.long
def test_the_text_of_a_lesson_is_hidden_only_during_an_answer(person, own_lesson):
    context = person.window.context
    before = context.arrangement.situation
    watched(person, "many_votes")
    assert not context.is_panel_shown("lessons")
    person.press("Esc")
    assert context.arrangement.situation == before


def test_the_play_bar_returns_to_the_speed_of_the_own_run(person):
    def texts():
        return [button.text() for button in person.window.play_bar.findChildren(QAbstractButton)]

    person.window.context.actions["slower"].trigger()
    before = texts()
    watched(person, "any_leader").leave()
    assert texts() == before


@pytest.mark.long
@pytest.mark.parametrize("command", ["home-page", "lessons"])
def test_an_answer_ends_on_the_way_back_to_a_lesson(person, own_lesson, command):
    context = person.window.context
    before = person.session, context.arrangement.situation
    watched(person, "any_leader")
    context.actions[command].trigger()
    assert (person.session, context.arrangement.situation) == before


@pytest.mark.long
def test_the_course_leads_to_the_summary_whose_links_play_their_bugs(person):
    person.window.command_actions["lessons"].trigger()
    person.window.findChild(QAbstractButton, SUMMARY_GUIDE).click()
    guides = person.window.panels["ten-pictures"].view
    for title, rule in raft_questions(SUMMARY_GUIDE).items():
        assert guides.isVisible()
        text = guides.page.document()
        link = text.find("Watch it", text.find(title)).charFormat().anchorHref()
        guides.page.anchorClicked.emit(QUrl(link))
        assert person.window.stage.isVisible()
        assert person.session.history.settings.variants == (rule.link.place,)
        person.press("Esc")
