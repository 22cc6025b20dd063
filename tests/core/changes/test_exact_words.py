"""Situations in which the usual words for a change would be false, incomplete or revealing."""

import re

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import last_move
from tests.core.session.sample_runs import played
from tests.core.session.stepped_runs import presses
from tests.core.sim.whiteboards import WRITTEN, board, sentence
from tests.tools.consequences.decisions import consequence

SECOND_ELECTION = "variant vote_never_reset; timeout S1; run 100ms; crash S1; timeout S2; run 20ms"


def captions(script, cluster="3 disk=0ms", hidden=()):
    """Return the captions of the first steps through a scenario."""
    session = played(f"raft 1; cluster {cluster}; {script}".replace("; ", "\n"))
    session.history.hidden_variants = frozenset(hidden)
    session.seek(0)
    return " ".join(
        str(shown_caption(session, session.told_moment).phrase) for _ in presses(session, 14)
    )


def test_a_vote_that_a_crash_would_lose_is_not_saved():
    told = captions("variant vote_never_saved; timeout S1; run 20ms")
    assert "They didn't save their votes to disk." in told


@pytest.mark.parametrize("voter", ["S2", "S3"])
def test_each_vote_that_is_sent_too_early_has_its_own_caption(voter):
    told = captions("variant vote_not_persisted; timeout S1; run 20ms")
    assert f"{voter} voted for S1 in term 1. It didn't save its vote to disk." in told


def test_a_leader_counts_a_confirmation_and_does_not_know_what_is_saved():
    told = captions("variant log_not_persisted; timeout S1; run 50ms", "5 disk=0ms")
    assert re.search(r"S1 counted an acknowledgment of [^.]* from S3", told)
    assert not re.search("had (saved|stored)", told)


def test_a_kept_vote_is_no_new_vote():
    told = captions(SECOND_ELECTION)
    assert "kept its old vote for S1 in term 2" in told
    assert "voted for S1 in term 2" not in told


def test_a_wave_does_not_name_the_mistake_of_a_hidden_bug():
    told = captions(SECOND_ELECTION, hidden=["vote_never_reset"])
    assert "S3 refused to vote for S2" in told
    assert "old vote" not in told


def test_a_move_does_not_name_the_mistake_of_a_hidden_bug():
    session = board("variant-on vote_reset_in_term; elect S1 with S2; copy S1 -> S2", "3")
    assert "forgot its vote" in moment_headline(session.moment, []).sentence
    session.history.hidden_variants = frozenset({"vote_reset_in_term"})
    assert moment_headline(session.moment, []).sentence == "S2 heard from the leader, S1."


def test_a_pre_candidate_has_no_election_to_give_up():
    told = captions("timeout S1; run 200ms; timeout S2; run 20ms", "3 disk=0ms pre_vote=on")
    assert "S2 stopped asking" in told
    assert "stopped being a candidate" not in told


def test_the_lost_request_of_a_client_is_no_response():
    script = 'crash S1; request "book Ann" to S1; duplicate ClientRequest * -> S1; run 40ms'
    told = captions(script, "1 machine=seats")
    assert told.startswith("Ann's booking to S1 was lost")
    assert "response" not in told


def test_a_story_tells_why_a_winner_does_not_end_the_time_without_a_leader():
    head = "raft 1\ncluster 5 seed=808849 no_op=off client_timeout=60s\n"
    script = (
        "whiteboard on; elect S5 with S1 S2 S3 S4; request x=7 to S5; copy S5 -> S1 S2 S3 S4; "
        "elect S2 with S1 S3 S4 S5; request y=9 to S2; copy S2 -> S1 S3 S4 S5; copy S2 -> S1 S3 S4 S5; "
        "members S2 S3 S5 to S2; copy S2 -> S5; elect S5 with S1; reach S5 -> S2 but hold response"
    )
    _, found = consequence(script.replace("; ", "\n"), 0, voter=5, head=head, name="lead")
    assert "only has a leader after" in found.yours.ending
    assert re.search(r"S4 wins term 6 [^.]* and steps down\. S2 wins", found.yours.texts[-1])


def test_a_caption_and_a_story_name_the_same_votes():
    session = board("elect S1 with S2 S3", "3")
    before = moment_after(session.moment, last_move(session.moment).first)
    story = move_text(before, session.moment, is_decisive=False)
    assert (
        "votes from S2 and itself, which gave it a majority. It didn't wait for S3's vote."
        in sentence(session)
    )
    assert str(story) == "S1 wins term 1 with a vote from S2. S3 also votes for S1."


@pytest.mark.parametrize(
    ("mishap", "why"), [("", "carried no entries"), ("but lose response", "already had x=A")]
)
def test_a_second_copy_says_why_it_changed_no_log(mishap, why):
    assert why in sentence(board(f"{WRITTEN}; copy S1 -> S2 {mishap}; copy S1 -> S2"))


def test_a_move_tells_each_step_down_once():
    moves = "elect S1 with S3 S4; elect S2; elect S2 with S3 S4; elect S3 with S1 S2"
    assert sorted(re.findall(r"(S\d) stepped down", sentence(board(moves)))) == ["S1", "S2"]
