"""raftviz says that a server cannot win only if no continuation lets it win."""

import random

import pytest

from raftviz.core.analysis.answers import possible_answers_at
from raftviz.core.explain.event_words.answer_text import winners_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session import going_on
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.running.lost_goals import why_impossible
from tests.core.explain import defeat_campaign as campaign
from tests.core.sim.whiteboards import WRITTEN, board, play, sentence, server

HELD_VOTE = (
    "elect S3 with S1 S2; request x=A to S3; elect S1 with S2 but hold response; crash S2; "
    "reach S1 -> S3"
)
HELD_ENTRY = f"{WRITTEN}; copy S1 -> S2; copy S1 -> S3 but hold request"
CATCHING_UP = "release AppendEntries S1 -> S3; elect S3 with S2"

COMEBACKS = {
    "held vote": ("3", HELD_VOTE, "release RequestVoteResponse S2 -> S1", 1),
    "held entry": ("3", HELD_ENTRY, CATCHING_UP, 3),
    "held entry and restart": ("3", f"{HELD_ENTRY}; crash S3", f"restart S3; {CATCHING_UP}", 3),
    "stale leader accepted": (
        "3\nvariant stale_term_accepted",
        (
            f"{WRITTEN}; copy S1 -> S3 but hold request; elect S2 with S3; request x=B to S2 from C2; "
            "copy S2 -> S3 but hold response; elect S3 with S1; elect S1 with S2 S3"
        ),
        "release AppendEntries S1 -> S3; reach S1 -> S3",
        1,
    ),
    "unsaved vote": (
        "3",
        "elect S3 with S2 but hold write; pause S2; elect S1 with S3",
        "crash S2; restart S2; reach S1 -> S2",
        1,
    ),
    "log of a voter replaced by an older one": (
        "5",
        (
            f"{WRITTEN}; copy S1 -> S3; elect S2 with S4 S5; request x=B to S2 from C2; copy S1 -> S4; "
            "elect S1 with S4 S5; request x=C to S1 from C3; copy S1 -> S4; elect S3; elect S3; "
            "elect S3 with S4 S5"
        ),
        "copy S1 -> S2 up to 1; reach S3 -> S2",
        3,
    ),
}
"""A cluster, moves after which a server seems to have lost, the moves with which it wins, and this server."""


@pytest.mark.slow
@pytest.mark.parametrize(("cluster", "moves", "later", "winner"), COMEBACKS.values(), ids=COMEBACKS)
def test_no_sentence_rules_out_a_later_win(cluster, moves, later, winner):
    session = board(moves, cluster)
    moment = session.moment
    predictions = [*campaign.shown_predictions(moment), *campaign.asked_predictions(moment)]
    assert server(play(session, later), winner).leader_id == winner
    played = [record.event.act for record in session.branch.acts(moment.count, session.count)]
    assert not [
        prediction
        for prediction in predictions
        if prediction.server == winner and not prediction.absent
        if all(isinstance(move, prediction.moves) for move in played)
    ]


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("S1 can't win now", (campaign.NOW, 0, set())),
        ("S1 can't win right now.", (campaign.NOW, 0, set())),
        ("S1 can't reach a majority, so it can't win right now.", (campaign.NOW, 0, set())),
        ("S1 can't win term 2 without S3 because S2 voted no.", ((acts.Action,), 2, {3})),
    ],
)
def test_the_campaign_reads_what_a_sentence_predicts(words, expected):
    (found,) = campaign.predictions_in("caption", words, board("", "3").moment)
    assert (found.moves, found.term, found.absent) == expected


def test_the_campaign_finds_a_prediction_in_the_caption_and_on_the_card():
    moves = f"{HELD_VOTE}; drop RequestVoteResponse S2 -> S1; reach S1 -> S3"
    predictions = campaign.shown_predictions(board(moves, "3").moment)
    assert {prediction.source for prediction in predictions} == {"caption", "card"}


def test_random_continuations_refute_a_false_prediction():
    false = campaign.Prediction("caption", "S1 can't win right now", 1, campaign.NOW)
    assert campaign.refutation(random.Random(0), board(HELD_VOTE, "3").moment, false, attempts=5)


@pytest.mark.long
def test_random_continuations_refute_no_prediction():
    faults = [fault for seed in range(20) for _, fault in campaign.judged_predictions(seed)]
    assert len(faults) > 50
    assert not [*filter(None, faults)]


def test_the_vote_of_a_crashed_server_counts_while_it_is_in_flight():
    assert sentence(board(HELD_VOTE, "3")).endswith(
        "but it takes 2 to win. S2's vote is still in flight."
    )


def test_a_dropped_vote_does_not_count():
    moves = f"{HELD_VOTE}; drop RequestVoteResponse S2 -> S1; reach S1 -> S3"
    assert "S1 can't win right now" in sentence(board(moves, "3"))


def test_who_can_win_is_unknown_for_a_server_whose_missing_entry_is_in_flight():
    answers = result_of(possible_answers_at(board(HELD_ENTRY, "3").moment))
    assert str(winners_text(answers)) == "S1 and S2. Unknown for S3."


def test_a_request_of_an_earlier_election_is_only_rejected():
    moves = "elect S1 with S2 but hold request; elect S1 with S2; release RequestVote S1 -> S2"
    told = sentence(board(moves))
    assert told.startswith("S2 refused to vote for S1")
    assert "the request was stale (term 1)" in told


def test_the_sentences_of_a_hunt_do_not_depend_on_its_bug():
    sentences = set()
    for bug in ("no_sessions", "commit_any_term", "stale_term_accepted", "vote_never_saved"):
        session = board("", "3")
        session.history.hidden_variants = frozenset({bug})
        session.dispatch(acts.EnableVariant(bug))
        moment = play(session, f"{WRITTEN}; copy S1 -> S2; elect S3 with S1 S2").moment
        assert not [*campaign.shown_predictions(moment), *campaign.asked_predictions(moment)]
        sentences.add(sentence(session))
    assert len(sentences) == 1


def test_a_lesson_rules_out_no_leader_while_its_bug_is_hidden():
    session = board("elect S1; elect S1 with S2 S3", "3\nvariant commit_any_term")
    goals = [parse_condition("leader.term == 1", 3)]
    assert why_impossible(goals, World.aside(session.moment), ())
    session.history.hidden_variants = frozenset({"commit_any_term"})
    assert not why_impossible(goals, World.aside(session.moment), ())


def test_a_leader_without_responses_still_prevents_timeouts():
    session = board("elect S1 with S2 S3; copy S1 -> S2 S3; cut S2 -> S1; cut S3 -> S1", "3")
    assert going_on.standstill(session) == going_on.NO_TIMEOUT


def test_no_heartbeats_are_mentioned_without_running_followers():
    session = board("elect S1 with S2 S3; crash S2; crash S3", "3")
    assert going_on.standstill(session) == going_on.NO_ELECTION
