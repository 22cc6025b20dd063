"""A sentence tells how a request, a message or an election has ended, not how it usually ends."""

import pytest

from raftviz.core.explain.events.outcomes import headline
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.moves.titles import move_title, played_title
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import last_move
from raftviz.raft.extensions.reasons import ASK_PRE_VOTES
from raftviz.raft.reasons import START_ELECTION, STORE_ENTRIES
from tests.core.recordings.recording_builder import read_history, write_recording
from tests.core.session.sample_runs import played
from tests.core.sim.whiteboards import WRITTEN, board, play

# Logs

REPEATED = (
    f"{WRITTEN}; copy S1 -> S2 but hold request; copy S1 -> S2; release AppendEntries S1 -> S2"
)


def test_a_follower_that_writes_the_same_entries_again_has_appended_nothing():
    def captions(session):
        records = last_move(session.moment).records
        return [headline(record, session.moment.naming).sentence for _, record in records[:2]]

    with_bug = board(REPEATED, "3\nvariant unconditional_truncate")
    assert captions(with_bug) == captions(board(REPEATED, "3"))
    assert sum(record.has(STORE_ENTRIES) for record in with_bug.branch.records()) == 1


# Messages

HELD = f"{WRITTEN}; copy S1 -> S2 but hold response"
RESPONSE = "AppendEntriesResponse S2 -> S1"


def title_at(session, number):
    return str(played_title(session.history, session.branch, number, session.count))


@pytest.mark.parametrize(
    ("fault", "verb", "end"),
    [
        ("partition S1", "release", "is lost"),
        ("crash S1", "release", "is lost"),
        ("crash S1", "deliver", "is lost"),
        ("partition S1", "deliver", "arrives"),
        ("partition S1; heal", "release", "arrives"),
        ("crash S2", "release", "arrives"),
    ],
)
def test_a_title_says_whether_a_held_message_arrives(fault, verb, end):
    session, move = board(f"{HELD}; {fault}", "3"), f"{verb} {RESPONSE}"
    before = session.moment
    offered = str(move_title(act_from_text(move, 3), before.state, before.naming))
    assert title_at(play(session, move), before.count) == offered
    assert offered.endswith(end)


@pytest.mark.parametrize(
    ("moves", "fault"),
    [(f"{HELD}; release {RESPONSE}", "crash S1"), (f"{WRITTEN}; copy S1 -> S2", "crash S2")],
)
def test_a_title_tells_a_loss_in_the_middle_of_its_move(moves, fault):
    session = board(moves, "3")
    number = last_move(session.moment).first
    session.seek_event(number)
    assert title_at(play(session, fault), number).endswith("is lost")


def test_a_held_vote_request_has_reached_no_voter():
    session = board("elect S1 with S2 but hold request", "3")
    assert "reaches" not in title_at(session, last_move(session.moment).first)


# Elections

TWO_CANDIDATES = "raft 1\ncluster 5\ncrash S4\ncrash S5\ntimeout S1\ntimeout S2\nrun 100ms"


def split_lines(chronicle, moment):
    lines = chronicle.lines(moment)
    return [(line.text, line.note) for line in lines if line.text.startswith("Split vote")]


def test_a_split_vote_counts_a_vote_that_comes_too_late_to_decide():
    session = played(TWO_CANDIDATES)
    ((text, note),) = split_lines(Chronicle(session.milestones, session.branch), session.moment)
    assert ("had 2 votes" in text, "had 1 vote" in text, note) == (True, True, "")


def test_a_split_vote_counts_a_candidate_that_joins_later():
    session = board("crash S4; crash S5; elect S1; elect S2; elect S3")
    ((text, _),) = split_lines(Chronicle(session.milestones, session.branch), session.moment)
    assert "S1, S2 and S3" in text


def test_a_split_vote_counts_no_vote_of_the_future():
    session = played(TWO_CANDIDATES)
    chronicle = Chronicle(session.milestones, session.branch)
    chronicle.lines(session.moment)
    earlier = moment_after(session.moment, 4)
    assert not split_lines(chronicle, earlier)
    assert chronicle.lines(earlier)[-1].text == "S1 and S2 competed for votes."


@pytest.mark.parametrize("is_recorded", [False, True])
@pytest.mark.parametrize(("pre_vote", "reason"), [("off", START_ELECTION), ("on", ASK_PRE_VOTES)])
def test_only_a_follower_times_out_because_it_misses_a_heartbeat(pre_vote, reason, is_recorded):
    history = played(f"raft 1\ncluster 3 pre_vote={pre_vote}\ncrash S2\ncrash S3\nrun 1s").history
    if is_recorded:
        history = read_history(write_recording(history))
    first, *later = (it.find(reason).form for it in history.root.records() if it.has(reason))
    assert (first, {*later}) == ("usual", {"retry"})
