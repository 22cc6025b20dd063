"""Who can win, if the servers follow changed rules."""

import pytest

from raftviz.core.analysis.answers import possible_answers_at
from raftviz.core.analysis.clusters import NoPositionError
from raftviz.core.explain.event_words.answer_text import candidacy_text, safety_forecast
from raftviz.core.explain.findings.election import Prospect, shown_election
from raftviz.core.sim.actions import types as acts
from raftviz.system.generators import result_of
from tests.core.sim.whiteboards import board, play, sentence

LONGER_WINS = "up_to_date: lastLogIndex >= myLastIndex"
LOGS = (
    "server S1 term=3 log=1:a=1,1:a=2\nserver S2 term=3 log=3:b=1\n"
    "server S3 term=3 log=3:b=1\nserver S4 term=3"
)


def changed(change, cluster=f"4\n{LOGS}"):
    session = board("", cluster)
    session.dispatch(acts.EnableVariant(change))
    return session


def answers(session):
    return result_of(possible_answers_at(session.moment))


@pytest.mark.parametrize(
    ("change", "winners"),
    [
        ("commit_any_term", [2, 3]),
        ("no_log_check", [1, 2, 3, 4]),
        ("half_of_votes_wins", [1, 2, 3]),
        ("responses_are_votes", [1, 2, 3, 4]),
        (LONGER_WINS, [1, 2, 3]),
        ("up_to_date: lastLogIndex > myLastIndex", [1]),
        ("wins: votes == 2", [1, 2, 3]),
        ("wins: votes >= 1", [1, 2, 3, 4]),
        ("wins: votes > servers", []),
    ],
)
def test_exactly_the_servers_that_can_win_do_win(change, winners):
    def wins(server):
        others = " ".join(f"S{other}" for other in range(1, 5) if other != server)
        session = play(changed(change), f"elect S{server} with {others}")
        return session.moment.state.hosts[server].server.leader_id == server

    found = [
        candidacy.server for candidacy in answers(changed(change)).candidacies if candidacy.can_win
    ]
    assert found == winners == [*filter(wins, range(1, 5))]


def test_a_candidate_that_compares_votes_with_refusals_needs_only_one_other_vote():
    found = answers(changed("more_votes_than_refusals")).candidacies[0]
    assert (found.voters, found.needed, found.can_win) == ((1, 4), "2", True)


def test_a_candidate_that_counts_refusals_needs_responses():
    found = answers(changed("responses_are_votes")).candidacies[3]
    assert "would get 1 vote (S4) and would need 3 responses." in str(candidacy_text(found))


def test_a_server_that_keeps_its_vote_refuses_all_others():
    session = play(changed("vote_never_reset", "3"), "elect S1 with S2 S3")
    assert [candidacy.can_win for candidacy in answers(session).candidacies] == [True, False, False]


def test_a_refusal_by_a_changed_rule_does_not_get_the_reason_of_raft():
    text = str(candidacy_text(answers(changed(LONGER_WINS)).candidacies[1]))
    assert text.endswith("and would need 3. Under the changed rule, S1 would vote no.")


def test_the_answers_that_hold_only_for_raft_are_unknown():
    found = answers(changed(LONGER_WINS))
    assert (found.origin.is_possible, found.fates) == (None, ())
    assert "under Raft's own rules" in str(safety_forecast(found))


def test_the_answers_do_not_reveal_a_hidden_bug():
    session = changed("no_log_check")
    session.history.hidden_variants = frozenset({"no_log_check"})
    with pytest.raises(NoPositionError):
        answers(session)


@pytest.mark.parametrize(
    ("change", "moves", "words"),
    [
        (
            "wins: votes >= 4",
            "elect S2 with S3",
            "S2 has 2 votes in term 4, but it takes 4 to win.",
        ),
        ("wins: votes > servers", "elect S2 with S3", "no number of votes is enough"),
        ("wins: votes >= 4", "crash S4; elect S2 with S3", "can't get 4 votes"),
        (
            LONGER_WINS,
            "elect S4 with S1 S2",
            "Under the changed rule, S1 and S2 won't vote",
        ),
    ],
)
def test_the_sentence_after_an_election_follows_the_changed_rule(change, moves, words):
    assert words in str(sentence(play(changed(change), moves)))


def test_an_election_stays_open_while_the_changed_number_of_votes_is_possible():
    session = play(changed("half_of_votes_wins"), "elect S1 with S2 S3")
    assert shown_election(session.moment).prospect is Prospect.OPEN


REFUSED = "elect S3 with S4 S5; elect S1 with S2 S3 S4 S5"


@pytest.mark.parametrize(
    "change",
    ["votes_counted_not_set", "stale_response_accepted", "vote_never_saved", "vote_reset_in_term"],
)
def test_no_defeat_is_predicted_while_votes_are_not_final(change):
    assert sentence(play(changed(change, "5"), REFUSED)) == (
        "S1 has 2 votes in term 1, but it takes 3 to win. It didn't get a vote from S3, S4 and S5."
    )


def test_a_defeat_is_predicted_if_it_does_not_rest_on_the_changed_rule():
    assert "S1 can't win term 1" in sentence(play(changed("commit_any_term", "5"), REFUSED))


@pytest.mark.parametrize("change", ["votes_counted_not_set", "commit_any_term"])
def test_the_prospect_is_the_same_for_all_hidden_bugs(change):
    session = changed(change, "5")
    session.history.hidden_variants = frozenset({change})
    assert shown_election(play(session, REFUSED).moment).prospect is Prospect.UNKNOWN


def test_an_election_stays_open_if_refusals_count_as_votes():
    moves = "crash S4; crash S5; elect S2; elect S1 with S2"
    session = play(changed("responses_are_votes", "5"), moves)
    assert shown_election(session.moment).prospect is Prospect.OPEN
