"""Tests of the stories: which moves count as harm, and how they are told."""

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.tools.search.verdict.story import SAFE_COUNTS, harm_story, open_story, stuck_story
from tests.tools.search.verdict.final_harm import harm_at_end
from tests.tools.search.verdict.written_scripts import script_of, written_scripts

LONGER_LOG = ("up_to_date: lastLogIndex >= myLastIndex",)

OLD_LOG_WINS = """3
    elect S1 with S2
    request book Ann to S1
    elect S2 with S3
    request book Bob to S2
    copy S2 -> S3
    copy S1 -> S3
    elect S1 with S2
    copy S1 -> S2"""


def test_each_move_is_told_in_plain_words() -> None:
    told = harm_story(LONGER_LOG, script_of(OLD_LOG_WINS))
    assert [move.text for move in told.story.moves] == [
        "S1 wins term 1 with a vote from S2.",
        "Ann asks S1 for a seat.",
        "S2 wins term 2 with a vote from S3.",
        "Bob asks S2 for a seat.",
        "S2 copies Bob's booking to S3, commits, and gives Bob his ticket.",
        "S1 sends Ann's booking to S3. S3 rejects the request. S1 steps down.",
        "S1 wins term 3 with a vote from S2. S2 steps down.",
        "S1 copies Ann's booking to S2. S2 deletes Bob's booking despite his ticket.",
    ]


def test_the_tickets_of_one_move_share_a_clause() -> None:
    bookings = """request book Bob to S2
    request book Cy to S2"""
    moves = OLD_LOG_WINS.replace("request book Bob to S2", bookings)
    moves = moves.replace("Ann to S1", "Ann to S1\n    request book Dan to S1")
    text = harm_story(LONGER_LOG, script_of(moves)).story.moves[6].text
    assert (
        text
        == "S2 copies the bookings for Bob and Cy to S3, commits, and gives Bob and Cy their tickets."
    )


def test_only_the_first_move_in_which_raft_decides_otherwise_is_marked() -> None:
    moves = harm_story(LONGER_LOG, script_of(OLD_LOG_WINS)).story.moves
    marks = {move.statement: move.in_raft for move in moves if move.in_raft}
    assert marks == {"elect S1 with S2": "With Raft's rule, S2 refuses."}
    assert moves[6].in_raft


def test_the_ending_names_the_passenger_and_the_reason_names_the_property() -> None:
    told = harm_story(LONGER_LOG, script_of(OLD_LOG_WINS))
    assert told.ending == "Bob loses his seat"
    assert "ended in an earlier term" in told.reason
    assert "Leader Completeness" in told.reason


def test_a_story_ends_with_its_first_harm() -> None:
    told = harm_story(LONGER_LOG, script_of(f"{OLD_LOG_WINS}\ncrash S3"))
    assert told.story.moves[-1].statement == "copy S1 -> S2"


def test_the_ends_of_the_moves_are_positions_in_the_opened_story() -> None:
    story = harm_story(LONGER_LOG, script_of(OLD_LOG_WINS)).story
    branch = open_story(story).branch
    starts = sorted(branch.act_numbers(0, len(branch)))
    assert [move.end for move in story.moves] == [*starts[2:], len(branch)]


def test_a_violation_that_no_passenger_notices_yet_is_no_harm() -> None:
    before_the_copy = OLD_LOG_WINS.rpartition("\n")[0]
    assert harm_story(LONGER_LOG, script_of(before_the_copy)) is None


def test_moves_that_also_do_harm_with_rafts_rules_are_no_story() -> None:
    stale_read = """3 reads=local
        elect S1 with S2
        request book Ann to S1
        copy S1 -> S2
        request get to S3"""
    assert harm_story(LONGER_LOG, script_of(stale_read)) is None


def test_a_script_with_an_impossible_move_is_no_story() -> None:
    assert harm_story(LONGER_LOG, script_of(OLD_LOG_WINS.replace("3", "3\nrestart S1", 1))) is None


def test_harm_after_a_wiped_disk_does_not_count() -> None:
    moves = "elect S1 with S2\ncrash S2\nwipe S2\nrestart S2\nelect S3 with S2"
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 3\nwhiteboard on\n{moves}"))
    assert session.checker.violations
    assert harm_at_end(session) is None


@pytest.mark.parametrize(
    ("change", "ending"),
    [
        ("no_sessions", "Ann gets two seats"),
        ("read_unconfirmed", "a client reads a stale value"),
        ("several_changes_at_once", "S1 and S2 are both leaders in the same term"),
        ("caller_supplies_term", "servers apply different commands at index 1"),
        ("apply_error_skips", "Ann and Bob get the same seat"),
    ],
)
def test_each_kind_of_harm_is_named(change: str, ending: str) -> None:
    assert harm_story((change,), written_scripts(change)[0]).ending == ending


def test_a_cluster_that_only_fails_one_election_is_not_stuck() -> None:
    assert stuck_story(("wins: votes >= 3",), script_of("3\nelect S1 with S2")) is None


def test_a_cluster_that_commits_between_needless_elections_is_not_stuck() -> None:
    script = script_of("3\ncrash S1\nelect S2 with S3")
    assert stuck_story(("heartbeats_one_by_one",), script) is None


def test_a_stuck_story_names_the_server_that_is_down() -> None:
    told = stuck_story(("wins: votes >= 3",), script_of("3\ncrash S3\nelect S1 with S2"))
    assert told.ending == "no server wins an election while S3 is down"
    assert told.story.moves[-1].in_raft == "With Raft's rule, S1 wins."


def test_a_stuck_story_does_not_name_a_server_whose_restart_would_not_help() -> None:
    told = stuck_story(("wins: votes >= 4",), script_of("3\ncrash S3\nelect S1 with S2"))
    assert told.ending == "no server wins an election"


def test_a_snapshot_is_not_told_as_a_heartbeat() -> None:
    moves = """3
    elect S1 with S2 S3
    request book Ann to S1
    request book Bob to S1
    copy S1 -> S2 but hold response
    copy S1 -> S3 up to 1
    compact S1
    copy S1 -> S2 but lose response
    release AppendEntriesResponse S2 -> S1
    elect S3 with S2
    request book Eve to S3
    copy S3 -> S2"""
    move = harm_story(("snapshot_clears_log",), script_of(moves)).story.moves[6]
    assert move.text.startswith("S1 sends its snapshot to S2.")


def test_a_move_says_that_a_server_forgets_its_vote() -> None:
    script = script_of("3\nelect S1 with S2\ncopy S1 -> S2\nelect S3 with S2")
    move = harm_story(("vote_reset_in_term",), script).story.moves[1]
    assert move.text == "S1 sends a heartbeat to S2. S2 forgets its vote for S1."


def test_a_cluster_in_which_raft_makes_no_progress_either_is_not_stuck() -> None:
    script = script_of("3\ncrash S2\ncrash S3\nelect S1")
    assert stuck_story(("wins: votes >= 3",), script) is None


FLEXIBLE = ("wins: votes >= 4", "commits: copies >= 2")

OLD_TERM_ON_TWO = """
    request book Ann to S1
    elect S2 with S3 S4 S5
    request book Bob to S2
    copy S1 -> S3
    elect S1 with S3 S4 S5
    copy S1 -> S3
    copy S2 -> S4
    elect S2 with S1 S3 S4
    copy S2 -> S1"""


@pytest.mark.parametrize("safe_commit", ["", "\nrequest book Cy to S1\ncopy S1 -> S2"])
def test_safe_counts_are_not_blamed_for_an_entry_of_an_old_term(safe_commit) -> None:
    moves = f"5\nelect S1 with S2 S3 S4{safe_commit}{OLD_TERM_ON_TWO}"
    reason = harm_story(FLEXIBLE, script_of(moves)).reason
    assert "committed Ann's booking even though that entry is from an earlier term" in reason
    assert SAFE_COUNTS.format(servers=5) in reason


EMPTY_LOG_WINS = """5
    elect S1 with S2 S3 S4
    request book Ann to S1
    copy S1 -> S2
    elect S3 with S2 S4 S5
    request book Bob to S3
    copy S3 -> S1 S2"""


def test_safe_counts_are_not_blamed_for_another_change() -> None:
    reason = harm_story((*FLEXIBLE, "no_log_check"), script_of(EMPTY_LOG_WINS)).reason
    assert reason.startswith("S2 voted for S3")


def test_unsafe_counts_are_blamed() -> None:
    assert "only 2 of 5" in harm_story(FLEXIBLE[1:], script_of(EMPTY_LOG_WINS)).reason
