"""Tests of the search for harm."""

from unittest.mock import DEFAULT, Mock

import attrs
import pytest

from raftviz.core.explain.harms.visible_harm import HarmKind, visible_harm
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.system.generators import result_of
from raftviz.tools.search.verdict import harm_search
from raftviz.tools.search.verdict.exploration import SearchLimits
from raftviz.tools.search.verdict.harm_search import find_harm, harm_from
from raftviz.tools.search.verdict.judge import checked_changes
from raftviz.tools.search.verdict.model import HarmStory
from raftviz.tools.search.verdict.story import StoryScript, ToldStory, harm_story, open_story
from raftviz.tools.search.verdict.trial_run import TrialRun
from tests.core.sim.whiteboards import board, play
from tests.tools.search.verdict.final_harm import harm_at_end

LOST, TWO_LEADERS = HarmKind.LOST_BOOKING, HarmKind.TWO_LEADERS
MAJORITY = "commits: copies > servers / 2 and"
TWO_COPIES = "commits: copies >= 2 and entryTerm == currentTerm"

MUST_FIND = (
    ("up_to_date: lastLogIndex >= myLastIndex", 3, LOST),
    ("up_to_date: lastLogTerm >= myLastTerm", 3, LOST),
    ("up_to_date: lastLogIndex >= commitIndex", 3, LOST),
    ("up_to_date: (lastLogIndex, lastLogTerm) >= (myLastIndex, myLastTerm)", 3, LOST),
    ("wins: votes >= 1", 3, TWO_LEADERS),
    ("wins: votes >= servers / 2", 4, TWO_LEADERS),
    ("wins: votes >= 3", 6, TWO_LEADERS),
    ("follows: term >= currentTerm - 1", 3, LOST),
    ("matches: prevLogIndex <= myLastIndex", 3, LOST),
    ("matches: myTermAtPrev >= prevLogTerm", 3, LOST),
    ("matches: true", 3, LOST),  # Shorter histories end with a panic.
    (TWO_COPIES, 5, LOST),
    (f"{TWO_COPIES}; wins: votes >= 4", 6, LOST),
    (f"{MAJORITY} entryTerm >= currentTerm - 2", 3, LOST),
    (f"{MAJORITY} myLastTerm == currentTerm", 3, LOST),
    (f"{MAJORITY} (entryTerm == currentTerm or copies >= 3)", 4, LOST),
    ("commit_any_term", 3, LOST),
    ("stale_term_accepted", 3, LOST),
    ("unconditional_truncate", 3, LOST),
    ("log_not_persisted", 3, LOST),
    ("last_term_compared", 3, LOST),  # This harm needs a pipeline.
    ("count_next_index", 3, LOST),
    ("vote_not_persisted", 3, TWO_LEADERS),
    ("corrupt_state_ignored", 3, TWO_LEADERS),
    ("stale_response_accepted", 3, TWO_LEADERS),
    ("votes_counted_not_set", 5, TWO_LEADERS),
    ("commits_stored_entries", 3, HarmKind.DIFFERENT_COMMANDS),
    ("no_sessions", 3, HarmKind.EXECUTED_TWICE),
    ("read_before_own_commit", 3, HarmKind.STALE_READ),
)


def story_for(*changes: str) -> HarmStory:
    told = result_of(find_harm(changes))
    assert isinstance(told, ToldStory)
    return told.story


@pytest.mark.long
@pytest.mark.parametrize(("typed", "servers", "kind"), MUST_FIND)
def test_an_unsafe_change_has_a_short_story_that_ends_with_its_harm(typed, servers, kind):
    story = story_for(*checked_changes(typed.split("; ")))
    assert StoryScript.of(story).settings.servers == servers
    assert harm_at_end(open_story(story)).kind is kind
    assert len(story.moves) <= 14


@pytest.mark.long
def test_raft_itself_does_no_harm():
    limits = result_of(find_harm(()))
    assert isinstance(limits, SearchLimits)
    assert limits.servers == (3, 6)
    assert limits.positions > 30_000


@pytest.mark.slow
def test_the_harm_needs_each_move_of_a_story():
    changes = ("unconditional_truncate",)
    script = StoryScript.of(story_for(*changes))
    moves = script.statements
    for at in range(len(moves)):
        shorter = attrs.evolve(script, statements=moves[:at] + moves[at + 1 :])
        assert harm_story(changes, shorter) is None


def test_an_election_reaches_only_the_voters_that_it_needs():
    statements = [move.statement.split() for move in story_for("many_votes").moves]
    assert [(words[0], len(words)) for words in statements] == [("elect", 4)] * 2


def test_a_search_goes_on_if_its_first_moves_are_no_story(monkeypatch):
    teller = Mock(wraps=harm_story, side_effect=[None, DEFAULT])
    monkeypatch.setattr(harm_search, "harm_story", teller)
    assert story_for("many_votes").moves


def test_a_search_ends_after_its_steps_also_if_each_leader_panics(monkeypatch):
    few = tuple(attrs.evolve(limits, steps=50) for limits in harm_search.PASSES)
    monkeypatch.setattr(harm_search, "PASSES", few)
    assert isinstance(result_of(find_harm(("next_index_is_len",))), SearchLimits)


def position_after(moves, change="no_log_check"):
    session = board(cluster="3 machine=seats")
    session.dispatch(acts.EnableVariant(change))
    play(session, moves)
    return session


def hints_in(session):
    return result_of(harm_from(TrialRun.of(session)))


ANN_HAS_A_TICKET = "elect S2 with S3; request book Ann to S2; copy S2 -> S3"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "moves"),
    [
        ("no_log_check", ANN_HAS_A_TICKET),
        ("no_log_check", f"{ANN_HAS_A_TICKET}; crash S1; crash S2; crash S3"),
        ("no_log_check", f"{ANN_HAS_A_TICKET}; partition S1 | S2 S3; pause S1"),
        ("no_log_check", "elect S1; elect S1; elect S3 with S2 but hold write"),
        ("commit_any_term", ANN_HAS_A_TICKET),
    ],
)
def test_hints_lead_from_the_position_of_a_user_to_harm(change, moves):
    session = position_after(moves, change)
    play(session, ";".join(map(act_to_text, hints_in(session))))
    assert visible_harm(session.moment, session.violations)


def test_hints_use_a_message_that_the_user_holds():
    moves = "elect S1 with S2 but hold response; elect S1; elect S2 with S3"
    hints = hints_in(position_after(moves, "stale_response_accepted"))
    assert [type(hint) for hint in hints] == [acts.Release]


def test_a_search_for_hints_leaves_the_run_unchanged():
    session = position_after(ANN_HAS_A_TICKET)
    before = len(session.history.branches), len(session.moment.branch)
    hints_in(session)
    assert (len(session.history.branches), len(session.moment.branch)) == before


def test_a_position_with_harm_needs_no_hints():
    assert hints_in(position_after("elect S1 with S2; elect S3 with S2", "many_votes")) == ()


def test_a_position_with_a_snapshot_has_no_hints():
    assert hints_in(position_after(f"{ANN_HAS_A_TICKET}; compact S2")) is None
