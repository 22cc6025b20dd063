"""The lines of *History* and the captions say what has really happened."""

import pytest

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.core.explain.events.outcomes import headline, moment_headline
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.moves.titles import played_title
from raftviz.core.explain.rule_checks.decision_steps import decision_at
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import last_move
from raftviz.core.session.session import Session
from raftviz.core.sim.clients.client import FOLLOW_HINT, RETRY, WAIT_FOR_LEADER
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.extensions.reasons import APPEND_CONFIGURATION
from raftviz.raft.reasons import (
    INSTALL,
    INSTALL_AND_DELETE,
    LEADER_COMMITS,
    REFUSE_VOTE_ALREADY_VOTED,
    STORE_ENTRIES,
)
from tests.core.session.sample_runs import ELECTED, played
from tests.core.sim.whiteboards import COMMITTED, WRITTEN, board, sentence

ADDING = f"{COMMITTED}; members S1 S2 S3 S4"


def lines(session, unfolded=()):
    return Chronicle(session.milestones, session.branch).lines(session.moment, unfolded)


def texts(session):
    return [line.text for line in lines(session)]


def captions(session, reason):
    """Return the captions of the events that have a reason."""
    return [
        moment_headline(moment_after(session.moment, number + 1), []).sentence
        for number in range(session.count)
        if session.branch[number].has(reason)
    ]


@pytest.mark.parametrize(
    ("moves", "title"),
    [
        (f"{ADDING}; copy S1 -> S2 S3 S4", "S1 copies its log up to entry 3 to S2, S3 and S4"),
        (f"{WRITTEN}; elect S2 with S3; copy S1 -> S3", "S1 tries to copy x=A to S3"),
        (
            f"{WRITTEN}; copy S1 -> S2; compact S1; request x=B to S1; copy S1 -> S2 S3",
            "S1 copies x=B to S2 and copies its snapshot and then x=B to S3",
        ),
        ("elect S4 with S1", "S4 times out but doesn't start an election"),
        ("elect S1 with S2 S4", "S1 times out for term 1 and reaches S2"),
    ],
)
def test_the_title_of_a_move_says_what_it_did(moves, title):
    session = board(moves, "4 members=3")
    number = last_move(session.moment).first
    assert str(played_title(session.history, session.branch, number, session.count)) == title


@pytest.mark.parametrize(
    ("move", "caption"),
    [
        ("copy S1 -> S2 S3 up to 1", "S1 sent a heartbeat to S2 and S3."),
        ("copy S1 -> S2 S4 up to 1", "S1 sent entries to S4 and a heartbeat to S2."),
    ],
)
def test_a_leader_is_said_to_send_only_the_requests_that_fly(move, caption):
    session = board(f"{COMMITTED}; request x=B to S1; {move}")
    record = session.branch[last_move(session.moment).first]
    assert headline(record, session.moment.naming).sentence == caption


def test_a_retry_after_a_rejection_does_not_deny_the_response():
    session = played("raft 1\ncluster 3\nrequest x=1 to S1\nrun 100ms")
    assert captions(session, WAIT_FOR_LEADER)
    assert captions(session, RETRY)[0].startswith("C1 still had no result")


def test_only_equal_retries_share_a_line():
    session = played("raft 1\ncluster 3\npartition S1 | S2 | S3\nrequest x=1 to S1\nrun 1500ms")
    folded = lines(session)
    unfolded = lines(session, {line.fold for line in folded if line.folded})
    assert len(unfolded) > len(folded)
    assert {line.text for line in unfolded} == {line.text for line in folded}


def test_only_the_joint_configuration_begins_joint_consensus():
    session = played(ELECTED + "members S1 S2 S3\nrun 200ms\n")
    changes = [text for text in texts(session) if text.startswith(("S1 set", "S1 began"))]
    assert ["joint consensus" in text for text in changes] == [True, False]


@pytest.fixture
def repeated_booking():
    session = Session.of_whiteboard(Settings(3, options=Options(machine="seats")))
    for move in (
        "elect S1 with S2",
        "request book Kim to S1",
        "copy S1 -> S2 but lose result",
        "whiteboard off",
    ):
        session.dispatch(act_from_text(move, 3, "seats"))
        session.finish_move()
    session.advance_to(session.time_us + ms(1500))
    return session


def test_the_line_of_a_commit_tells_a_skipped_repeat(repeated_booking):
    commits = [text for text in texts(repeated_booking) if "committed" in text and "Kim" in text]
    assert ["detected the duplicate" in text for text in commits] == [False, True]


def test_a_booking_is_not_quoted_as_a_command(repeated_booking):
    assert "retried by sending the request to S" in captions(repeated_booking, RETRY)[0]


def test_a_return_to_earlier_members_has_its_own_line():
    session = played(
        ELECTED + "members S1 S2 S3 S4\nrun 100ms\nmembers S1 S2 S3 S4 S5\nrun 200ms\n" * 2
    )
    assert texts(session).count("S1 set the membership to S1, S2, S3 and S4.") == 2


def test_a_split_vote_stands_after_its_candidacies():
    *_, last_candidacy, split = texts(
        played("raft 1\ncluster 3\ntimeout S1\ntimeout S2\ntimeout S3")
    )
    assert (last_candidacy, split[:10]) == ("S3 started an election.", "Split vote")
    assert " had " in split


def test_a_refusal_is_explained_by_the_reason_that_the_voter_had():
    session = board(f"{COMMITTED}; elect S2; elect S3 with S1; elect S4; elect S4 with S1")
    assert captions(session, REFUSE_VOTE_ALREADY_VOTED)
    assert sentence(session).endswith("for example, votes no because it already voted for S3.")


def test_a_refused_pre_vote_is_not_called_a_vote():
    session = played(
        "raft 1\ncluster 3 pre_vote=on\ntimeout S1\nrun 100ms\ncrash S3\nrequest x=1 to S1\n"
        "run 50ms\ncrash S1\nrun 400ms\nrestart S3\ntimeout S3\nrun 30ms"
    )
    assert "S2 said it wouldn't vote for S3 because S3's log was behind." in texts(session)


def test_a_client_that_registers_has_not_sent_its_command():
    session = played("raft 1\ncluster 3 sessions=2\nrequest x=1 to S1")
    assert texts(session)[-1] == "C1 asked S1 for a session in order to send x=1."


def test_a_leader_in_the_minority_is_still_a_leader():
    session = played(ELECTED + "partition S1 | S2 S3 S4 S5\nrun 20ms\nheal")
    assert lines(session)[-1].note == "after 20 ms without a working leader"


def test_a_number_of_committed_entries_includes_those_without_a_command():
    writes = "".join(f"request x={value} to S1; " for value in "BCD")
    session = board(f"{ADDING}; {writes}copy S1 -> S2", "4 members=3")
    assert "S1 committed entries 2–5." in texts(session)


def test_a_commit_tells_equal_commands_apart():
    assert "had a copy of entry 2." in sentence(
        board(f"{WRITTEN}; request x=A to S1; copy S1 -> S2 S3")
    )


def test_a_server_has_the_entries_in_its_snapshot():
    moves = f"{WRITTEN}; request x=B to S1; copy S1 -> S2 S3; copy S1 -> S2; compact S2"
    assert "At that point, the entry was on S1, S2, S3 and S4" in sentence(
        board(f"{moves}; copy S1 -> S4 up to 1")
    )


@pytest.mark.parametrize(
    ("size", "disks", "wait", "is_saving"),
    [
        (3, "disk 200ms for S1", "until acknowledged(2) == 1", True),
        (4, "disk 200ms for S1", "until acknowledged(2) == 2", True),
        (3, "disk 200ms", "run 50ms", True),
        (3, "disk 200ms for S2", "run 50ms", False),
    ],
)
def test_a_caption_about_copies_says_if_the_leader_still_saves(size, disks, wait, is_saving):
    session = played(
        f"raft 1\ncluster {size} parallel_write=on\ntimeout S1\nrun 200ms\n{disks}\n"
        f"crash S3\nrequest x=1 to S1\n{wait}"
    )
    assert (
        "but S1 was still saving it." in resting_caption(session).headline.sentence
    ) == is_saving


def test_the_copy_of_a_learner_is_not_counted():
    session = board(f"{ADDING}; copy S1 -> S4; request x=B to S1; copy S1 -> S4", "4 members=3")
    assert "A commit needs 2 copies, not counting S4." in captions(session, STORE_ENTRIES)[-1]


def test_a_commit_needs_a_majority_of_the_members_that_the_leader_knows():
    session = board(f"{COMMITTED}; request x=B to S1; members S1 S2 S3; copy S1 -> S2 up to 2")
    assert "needs 3 of 5 old and 2 of 3 new" in captions(session, STORE_ENTRIES)[-1]


def test_a_leader_that_leaves_has_committed_its_removal():
    session = board(f"{COMMITTED}; members S2 S3; copy S1 -> S2 S3", "3")
    assert sentence(session).startswith("S1 committed the membership change (#2).")


def test_each_commit_of_a_change_of_the_members_has_a_line():
    chronicle = texts(board(f"{COMMITTED}; members S2 S3; copy S1 -> S2 S3"))
    assert {
        "S1 committed the membership change (#2).",
        "S1 committed the membership change (#3).",
    } <= {*chronicle}


def test_a_leader_that_leaves_is_no_part_of_the_majority():
    session = board(f"{COMMITTED}; members S2 S3; copy S1 -> S2 S3")
    assert "It knew a majority (S2 and S3)" in sentence(session)


def test_a_move_has_a_result_if_a_response_removes_its_sender():
    session = board(f"{COMMITTED}; members S1 S2; copy S1 -> S2 S3")
    assert sentence(session).startswith("S1 committed the membership change (#3).")


def decisions(session, *reasons):
    return [
        decision_at(moment_after(session.moment, number + 1))
        for number in range(session.count)
        if session.branch[number].has(*reasons)
    ]


def joined_by_snapshot():
    return board(f"{ADDING}; copy S1 -> S2 S3 S4", "4 members=3 snapshot_every=2")


def test_the_entries_after_a_snapshot_omit_those_in_it():
    session = joined_by_snapshot()
    number = last_move(session.moment).first
    title = played_title(session.history, session.branch, number, session.count)
    assert str(title).endswith("its snapshot and then entry 3 to S4")


def test_an_empty_log_is_not_deleted():
    decision = decisions(joined_by_snapshot(), INSTALL, INSTALL_AND_DELETE)[0]
    assert any("no entries to keep" in step.text for step in decision.steps)
    assert "deletes" not in decision.line


def test_joint_consensus_names_both_groups():
    (decision,) = decisions(board(f"{COMMITTED}; members S2 S3"), APPEND_CONFIGURATION)
    groups = "old (S1, S2, S3, S4 and S5) and new (S2 and S3)"
    assert any(groups in step.text for step in decision.steps)


def test_the_check_of_a_lease_does_not_explain_a_commit():
    session = played(
        "raft 1\ncluster 3 reads=lease\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 60ms"
    )
    assert decisions(session, LEADER_COMMITS)[-1].check.rule == "replicated_index"


def test_a_retry_does_not_claim_that_the_server_was_asked_before():
    session = played(
        "raft 1\ncluster 3 machine=seats\ntimeout S1\nrun 60ms\nrequest book Kim to S2\nrun 40ms"
    )
    assert "Kim tried again by asking S1 for a seat." in texts(session)


def test_a_term_has_one_split_vote():
    session = played("raft 1\ncluster 4\ntimeout S1\ntimeout S2\ntimeout S3\nrun 50ms")
    assert sum(text.startswith("Split vote") for text in texts(session)) == 1


def test_the_commit_of_a_command_does_not_hide_a_change_of_the_members():
    session = board(f"{COMMITTED}; members S1 S2; request x=B to S1; copy S1 -> S2 S3")
    assert "S1 set the membership to S1 and S2." in texts(session)


def test_a_late_duplicate_is_no_background_command():
    session = played(
        ELECTED
        + "request x=1 to S1\nhold ClientRequest C1 -> S1\nrun 700ms\nrelease ClientRequest C1 -> S1\nrun 60ms"
    )
    assert texts(session).count("S1 committed x=1.") == 1
    assert "S1 committed x=1 but detected the duplicate and skipped it." in texts(session)


def test_a_passenger_is_not_called_it():
    session = played(ELECTED + "request book Roy to S2\nrun 100ms")
    assert "S1 was the leader and then sent the request there" in captions(session, FOLLOW_HINT)[0]
