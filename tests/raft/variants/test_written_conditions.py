"""Tests of conditions that replace a rule: their language, and what a server does with them."""

import ast

import pytest

from raftviz.core.reason_words.table import reason_sentence
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import Persisted
from raftviz.raft.messages import (
    AppendEntriesResponse,
    Message,
    PreVoteResponse,
    RequestVoteResponse,
)
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader, Server
from raftviz.raft.variants import (
    CONDITION_RULES,
    WrittenCondition,
    rules_with,
    variant_named,
    with_variant,
)
from tests.raft.builders import (
    answer,
    append,
    append_success,
    candidate,
    chunk,
    fire,
    leader,
    receive,
    server,
    vote,
    vote_request,
    with_snapshot,
)


def cluster_with(change: str, size: int = 3) -> Cluster:
    """Return a cluster whose servers follow a written condition."""
    return Cluster.of_size(size, rules=rules_with((change,)))


# The language


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("wins:votes>=3", "wins: votes >= 3"),
        (" WINS : Votes ≥ 0.5×SERVERS ", "wins: votes >= 0.5 * servers"),
        ("wins: votes=2 || votes => 4 && TRUE", "wins: votes == 2 or (votes >= 4 and true)"),
        ("wins: !(votes <> 2)", "wins: not votes != 2"),
        ("wins: (votes,1)\n>(2,servers)", "wins: (votes, 1) > (2, servers)"),
        ("follows: Term >= CURRENT_TERM;", "follows: term >= currentTerm"),
        ("follows: if args.Term >= rf.currentTerm {", "follows: term >= currentTerm"),
        ("follows: return (req->term !== this->term); // new", "follows: term != currentTerm"),
        ("up-to-date: last_log_term > my_last_log_term", "up_to_date: lastLogTerm > myLastTerm"),
        ("UpToDate: args.LastLogTerm > rf.lastLogTerm()", "up_to_date: lastLogTerm > myLastTerm"),
        ("up to date: true /* always */", "up_to_date: true"),
        ("wins: if len(self.votes) >= Majority:", "wins: votes >= majority"),
        ("wins: votes.size() > Math.Min(2, std::max(1, 3))", "wins: votes > min(2, max(1, 3))"),
        ("wins: (double) votes / servers > 0.5f", "wins: float(votes) / servers > 0.5"),
        ("wins: votes > (int) Math.ceil(servers / 2.0)", "wins: votes > int(ceil(servers / 2.0))"),
        ("wins: servers > 3 ? votes > 2 : true", "wins: votes > 2 if servers > 3 else true"),
    ],
)
def test_a_condition_has_one_spelling(typed: str, name: str) -> None:
    assert variant_named(typed).name == variant_named(name).name == name


@pytest.mark.parametrize("rule", CONDITION_RULES)
def test_the_condition_of_raft_has_the_usual_spelling(rule: str) -> None:
    text = CONDITION_RULES[rule].raft
    assert WrittenCondition.parse(rule, text).text == text


@pytest.mark.parametrize(
    ("text", "holds"),
    [
        ("votes >= servers / 2", False),
        ("votes >= servers // 2", True),
        ("0.1 + 0.2 == 0.3", True),
        ("votes / 49 * 49 == votes", True),
        ("1 < votes < 2", False),
        ("majority * 2 == 6", True),
        ("servers % 3 == servers >> 1 == 2", True),
        ("min(4, votes, 3) + max(1, servers) == abs(-7)", True),
        ("(floor(servers / 2), ceil(servers / 2)) == (2, 3)", True),
        ("int(-servers / 2) == -2", True),
        ("votes == (servers < 3 ? 1 : servers < 6 ? 2 : 3)", True),
        ("-votes + servers * 2 - 1 == 7", True),
        ("(votes, servers) >= (2, 5)", True),
        ("(votes, servers) > (2, 5)", False),
        ("(votes, servers) > (1, 9)", True),
        ("(votes, servers) != (2, 6)", True),
        ("(votes, servers) == (1, 5)", False),
        ("not 1 / (votes - 2) > 0", False),
        ("votes == 2 or 1 // 0 == 1", True),
    ],
)
def test_a_condition_is_exact_for_two_votes_of_five(text: str, *, holds: bool) -> None:
    assert WrittenCondition.parse("wins", text).holds((2, 5)) is holds


def test_the_tree_contains_neither_pairs_nor_fractions() -> None:
    nodes = [*ast.walk(WrittenCondition.parse("wins", "(votes, 0.5) > (2, servers)").tree)]
    assert not any(isinstance(node, ast.Tuple) for node in nodes)
    assert {type(node.value) for node in nodes if isinstance(node, ast.Constant)} == {int}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("votes>1&&vote>2", "at character 10: unknown name “vote”. Did you mean “votes”?"),
        ("votes > copies", "at character 9: unknown name “copies”"),
        ("votes + 1", "at character 1: “votes + 1” is a number, but a condition must be true"),
        ("true and votes", "at character 10: “votes” is a number"),
        ("1 + (votes > 1) > 1", "at character 6: “votes > 1” isn't a number"),
        ("votes > > 2", "at character 9: can't read the condition"),
        ("", "can't read the condition"),
        ("votes > 1\0", "can't read the condition"),
        ("(" * 400, "can't read the condition"),
        ("votes > 1e400", "at character 9: this number has more than 9 digits"),
        ("votes > 1e-300", "more than 9 digits"),
        ("votes > 9 ** 9", "isn't allowed"),
        ("votes in (1, 2)", "isn't allowed"),
        ("(votes, 1) > 2", "isn't allowed"),
        ("votes.real > 1", "isn't allowed"),
        ("votes % servers > 1", "at character 9: “%” needs a constant whole number above 0"),
        ("votes % 0 > 1", "“%” needs a constant"),
        ("votes > min(2)", "“min” needs at least two numbers"),
        ("votes > ceil()", "“ceil” needs one number"),
        ("votes > majorty", "Did you mean “majority”?"),
        ("votes > servers / 2 // majority", "“//” means division"),
        ("votes > 1; votes > 2", "can't read the condition"),
        ("args.votes > 1", "isn't allowed"),
        ("print(1)", "isn't allowed"),
        ("votes > 'a'", "isn't allowed"),
    ],
)
def test_an_error_names_the_place_and_the_possible_names(text: str, message: str) -> None:
    with pytest.raises(ValueError, match="You can use the names votes and servers") as error:
        variant_named(f"wins: {text}")
    assert message in str(error.value)


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("win: true", "unknown rule “win”. You can write a condition for up_to_date, wins"),
        ("follows: term > majority", "unknown name “majority”"),
        ("wins: votes > " + "1" * 500, "longer than 500 characters"),
        ("wins: votes > 1" + "+1" * 50, "more than 100 names"),
    ],
)
def test_a_condition_needs_a_known_rule_and_a_limited_size(name: str, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        variant_named(name)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("commits: true", "commit_any_term"),
        ("even_majority", "commits: true"),
        ("wins: true", "half_of_votes_wins"),
        ("wins: true", "single_node_no_win"),
        ("wins: true", "responses_are_votes"),
        ("wins: true", "wins: false"),
    ],
)
def test_two_changes_of_one_decision_are_refused(first: str, second: str) -> None:
    with pytest.raises(ValueError, match="change the same rule"):
        with_variant((first,), second)
    with pytest.raises(ValueError, match="Enable only one"):
        rules_with((first, second))


def test_changes_of_different_rules_combine_in_a_fixed_order() -> None:
    on = with_variant(with_variant(("wins: true",), "no_sessions"), "commits:true")
    assert on == ("no_sessions", "commits: true", "wins: true")


# What a server does


@pytest.mark.parametrize(("commit", "is_granted"), [(1, True), (2, False)])
def test_up_to_date_sees_both_logs_and_the_commit_index(commit: int, *, is_granted: bool) -> None:
    names = "lastLogTerm == 2 and myLastTerm == 3 and myLastIndex == 4"
    cluster = cluster_with(f"up_to_date: lastLogIndex >= commitIndex and {names}")
    after = receive(cluster, server(4, (1, 1, 3, 3), commit=commit), 2, vote_request(5, (1, 2)))
    assert answer(after, RequestVoteResponse).vote_granted is is_granted


def test_a_candidate_can_win_with_its_own_vote() -> None:
    after = step(cluster_with("wins: votes >= 1"), candidate(4), Persisted(4, 0))
    assert isinstance(after.server.role, Leader)
    assert "without a majority of the votes" in reason_sentence(after.because[0])


def test_wins_must_hold_for_the_old_and_the_new_members() -> None:
    wins, members = rules_with(("wins: votes >= 2",)).quorum, Configuration((3, 4, 5), (1, 2, 3))
    assert wins({2, 3, 4}, members)
    assert not wins({1, 2, 3}, members)
    assert not wins({3, 4, 5}, members)


def accepts(change: str, follower: Server, term: int, previous: tuple[int, int] = (0, 0)) -> bool:
    """Return whether a follower accepts a heartbeat."""
    after = receive(cluster_with(change), follower, 2, append(term, previous))
    return answer(after, AppendEntriesResponse).success


def test_follows_sees_the_term_from_before_the_message() -> None:
    assert accepts("follows: term > currentTerm", server(3), 4)
    assert not accepts("follows: term > currentTerm", server(4), 4)


def test_a_server_adopts_the_higher_term_of_a_leader_that_it_rejects() -> None:
    after = receive(cluster_with("follows: false"), server(3), 2, append(4)).server
    assert (after.current_term, after.leader_id) == (4, 0)


@pytest.mark.parametrize(("term", "followed"), [(3, 2), (4, 0)])
def test_follows_also_decides_about_a_snapshot(term: int, followed: int) -> None:
    cluster = cluster_with("follows: term > currentTerm")
    assert receive(cluster, server(term), 2, chunk(4, (3, 2), 0, "{")).server.leader_id == followed


def test_matches_sees_minus_one_for_a_missing_entry() -> None:
    change = "matches: myTermAtPrev == -1 and prevLogIndex == myLastIndex + prevLogTerm"
    assert accepts(change, server(4, (1,)), 4, (3, 2))
    assert not accepts(change, server(4, (1,)), 4, (1, 0))


def test_an_index_inside_a_snapshot_matches_without_the_condition() -> None:
    assert accepts("matches: false", with_snapshot(server(4, (1, 1, 2), commit=3), 3), 4, (1, 1))


@pytest.mark.parametrize(
    ("text", "index"),
    [
        ("copies >= 0", 5),
        ("copies == 2", 4),
        ("entryTerm == 2", 2),
        ("entryTerm < currentTerm and copies == servers - 1", 3),
        ("entryTerm + 3 == myLastTerm", 1),
        ("copies == servers", 0),
    ],
)
def test_a_leader_commits_the_highest_index_at_which_the_condition_holds(
    text: str, index: int
) -> None:
    cluster = cluster_with(f"commits: {text}")
    after = receive(cluster, leader(4, (1, 2, 3, 4, 4)), 2, append_success(4, 4))
    assert after.server.commit_index == index


@pytest.mark.parametrize(
    ("change", "before", "message", "words"),
    [
        ("follows: false", server(4), append(4), "even though S2's term (4) wasn't stale"),
        ("matches: false", server(4, (1,)), append(4, (1, 1)), "even though the two logs matched"),
        (
            "wins: votes == 3",
            candidate(4),
            vote(4),
            "but it takes more votes under its changed rule",
        ),
        ("commits: false", leader(4, (4,)), append_success(4, 1), "changed rule doesn't allow"),
    ],
)
def test_a_refusal_by_a_condition_has_a_true_reason(
    change: str, before: Server, message: Message, words: str
) -> None:
    assert words in reason_sentence(receive(cluster_with(change), before, 2, message).because[-1])


def test_the_reasons_of_a_pre_vote_name_no_majority_under_a_condition() -> None:
    cluster = Cluster.of_size(5, Options(pre_vote=True), rules_with(("wins: votes >= 2",)))
    after = receive(
        cluster, fire(cluster, server(4)).server, 2, PreVoteResponse(5, vote_granted=True)
    )
    assert after.server.current_term == 5
    assert not any("majority" in reason_sentence(because) for because in after.because)


def test_a_number_directly_before_a_word_causes_no_warning(recwarn):
    assert variant_named("wins: votes>1or votes>2").name == "wins: votes > 1 or votes > 2"
    assert not recwarn.list
