"""The sentence with which a move comes to rest, and the receipts of the clients."""

import attrs
import pytest

from raftviz.core.analysis.answers import answers_at
from raftviz.core.explain.event_words.answer_text import election_forecast
from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.findings.receipts import receipt_words, receipts_at
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.staging import (
    ONLY_WATCHING,
    Staging,
)
from raftviz.system.generators import result_of
from tests.core.sim.whiteboards import (
    COMMITTED,
    FIGURE_8_C,
    FIGURE_8_D,
    WRITTEN,
    board,
    sentence,
)


@pytest.mark.parametrize(
    ("moves", "words"),
    [
        ("", "You control the network and the timers"),
        (
            "elect S1 with S2 S3; copy S1 -> S3 S4",
            "S3 and S4 heard from the leader, S1. S4 moved to term 1.",
        ),
        (
            f"{COMMITTED}; members S1 S2 S3; copy S1 -> S4; crash S1; crash S2; elect S4 with S5",
            "can't reach a majority of the new members (S1, S2 and S3), so it can't win right now.",
        ),
        ("elect S1", "is asking for votes"),
        ("elect S1 with S2", "S1 has 2 votes in term 1, but it takes 3 to win."),
        (
            "elect S1 with S2 S3; elect S5 with S1 S2 S3",
            "S5 can't win term 1 because every majority includes a server that has already voted",
        ),
        (
            "crash S3; elect S1 with S2; elect S4 with S1 S2 S5",
            "S4 can't win term 1 without S3 because S1 and S2 already",
        ),
        ("crash S2; crash S3; crash S4; elect S1", "can't reach a majority"),
        (
            f"{COMMITTED}; elect S5; elect S5 with S1 S2 S3",
            "S5 can't win because every majority includes a server whose log is more up-to-date",
        ),
        (
            f"{WRITTEN}; elect S3 with S4 S5",
            "S1 hasn't heard about term 2, so it's still acting as the leader of term 1",
        ),
        (
            f"{WRITTEN}; elect S3 with S4 S5; copy S1 -> S3",
            "S1 stepped down as leader. It saw a higher term (2) from S3",
        ),
        (
            COMMITTED,
            "S1 committed x=A. It knew a majority (S1, S2 and S3) had a copy. That entry is from the current term (1)",
        ),
        (f"{COMMITTED}; copy S1 -> S2", "S2 learned that x=A had been committed."),
        (f"{WRITTEN}; copy S1 -> S2 but lose response", "S2's message was lost"),
        (
            f"{COMMITTED}; compact S1; copy S1 -> S4",
            "S4 installed S1's snapshot, which covers entry 1",
        ),
        (FIGURE_8_C, "3 of 5 servers have x=A, but it isn't committed. It's from term 1"),
        (
            FIGURE_8_D,
            (
                "S2 deleted x=A. Its log conflicted with S5's log. The old entry was never committed, even though "
                "3 servers had it."
            ),
        ),
    ],
)
def test_a_move_rests_on_its_most_important_result(moves, words):
    assert words in sentence(board(moves))


@pytest.mark.parametrize(
    ("moves", "end"), [("elect S1", "in term 1."), (f"{FIGURE_8_D} S3", "had it.")]
)
def test_a_slide_tells_only_the_result(moves, end):
    session = board(moves)
    session.spoilers.staged = lambda: Staging(is_slide=True)
    assert sentence(session).endswith(end)


def test_a_whiteboard_without_buttons_invites_no_move():
    session = board("elect S1")
    session.spoilers.staged = lambda: Staging(permissions=ONLY_WATCHING)
    assert sentence(session).endswith("for votes in term 1.")


def test_a_violation_matters_more_than_the_commit():
    assert "S1 committed x=A too early." in sentence(
        board(FIGURE_8_C, "5\nvariant commit_any_term")
    )


def test_a_client_keeps_each_receipt():
    session = board(f"{COMMITTED}; request get x; copy S1 -> S2 S3")
    found = [(receipt.entry.index, receipt.text) for receipt in receipts_at(session.moment)]
    assert found == [(1, "ok: x=A"), (2, "read x: A")]


def test_a_receipt_breaks_when_another_entry_is_applied_in_its_place():
    session = board(f"{FIGURE_8_D} S3", "5\nvariant commit_any_term")
    assert receipts_at(session.moment)[0].is_broken


@pytest.mark.parametrize("command", ["+5", "get x"])
def test_an_expired_session_does_not_look_like_the_result_of_a_command(command):
    assert receipt_words(command, "session expired") == "session expired"


TERM_2_TAKEN = (
    f"{WRITTEN}; copy S1 -> S2; crash S1; elect S5; elect S5 with S3 S4; crash S5; restart S1"
)
OLD_ENTRY_EVERYWHERE = f"{FIGURE_8_C}; restart S5; copy S1 -> S4 S5"


def without_argument(session):
    moment = attrs.evolve(session.moment, secrecy=Secrecy(withheld=frozenset({"majorities"})))
    return moment_headline(moment, ()).sentence


def test_a_crashed_server_that_has_voted_for_itself_is_no_hope_for_a_candidate():
    assert without_argument(board(f"{TERM_2_TAKEN}; elect S1 with S2 S3 S4")) == (
        "S1 can't win term 2 because S3, S4 and S5 already voted in that term."
    )


def test_a_crashed_server_with_a_better_log_is_no_hope_for_a_candidate():
    moves = f"{WRITTEN}; crash S1; elect S2 with S3; elect S4; elect S4 with S2 S3 S5"
    assert without_argument(board(moves)) == (
        "S4 can't win term 2 because S2 and S3 already voted in that term. It can't get a vote from S1 either."
    )


def test_a_copy_that_commits_nothing_says_how_many_copies_are_missing():
    assert sentence(board(f"{WRITTEN}; copy S1 -> S2")).endswith(
        "It isn't committed yet. S1 has counted 2 copies of entry 1, and it needs 3 in total."
    )


def test_a_replacement_does_not_hide_why_an_entry_on_all_servers_is_not_committed():
    assert sentence(board(OLD_ENTRY_EVERYWHERE)).endswith(
        "term, 3. S1 doesn't have an entry from that term yet."
    )


def test_a_restarted_server_is_said_to_apply_its_entries_again():
    assert "will apply its entries again" in sentence(board(f"{COMMITTED}; crash S1; restart S1"))


def test_a_restarted_server_that_had_applied_nothing_repeats_nothing():
    assert "again" not in sentence(board(f"{WRITTEN}; crash S1; restart S1"))


def test_the_caption_of_a_slide_says_whose_next_term_is_taken():
    moment = board(TERM_2_TAKEN).moment
    caption = str(election_forecast(result_of(answers_at(moment)), moment))
    assert "S1 and S2 would have to time out more than once" in caption


def test_a_joint_commit_names_both_majorities() -> None:
    session = board(f"{COMMITTED}; members S1 S2 S3; copy S1 -> S2; copy S1 -> S4")
    both = "of the old members (S1, S2 and S4) and a majority of the new ones (S1 and S2)"
    assert f"knew a majority {both} had a copy." in sentence(session)


def test_a_story_tells_the_joint_entry_from_the_list_after_it() -> None:
    session = board(f"{COMMITTED}; members S1 S2 S3; copy S1 -> S2; copy S1 -> S4")
    log = session.moment.state.hosts[1].server.log
    changes = tuple(log[index] for index, _ in log.configurations)
    joint, final = (str(distinct_entries_words([entry])) for entry in changes)
    assert (joint, final) == ("the membership change (#2)", "the membership change (#3)")


def test_a_heartbeat_tells_that_it_has_ended_a_candidacy() -> None:
    session = board("elect S1; elect S5 with S2 S3; copy S5 -> S1")
    assert "S1 stopped being a candidate." in sentence(session)
