"""What the sentence above a comparison says about the time between the fork and the end."""

import pytest

from raftviz.core.compare.results import BranchResults
from raftviz.core.compare.write_counts import BranchWrites
from raftviz.core.compare.write_words import counts_words
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.linked_cursors import LinkedCursors
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.units import ms
from raftviz.ui.panels.compare.outcome_text import RunOutcome, outcome_sentence
from raftviz.ui.panels.compare.run_names import RunNames
from tests.ui.panels.compare.raw_tallies import false_tallies

FORK_US = ms(300)


def pair(actions: str, settings: str = "", *, has_request: bool = False) -> LinkedCursors:
    """Return the run “A” without the actions and the run “B” with them. S1 leads at the fork."""
    request = "request x=1 to S1" if has_request else ""
    text = f"raft 1\ncluster 3 {settings}\ntimeout S1\nat 300ms\n{request}\n{actions}\nat 1500ms\n"
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    old = session.branch
    session.seek(FORK_US - 1)
    session.open_branch()
    session.advance_to(FORK_US)
    if has_request:
        session.dispatch(acts.Request("x=1", 1))
    session.advance_to(ms(1500))
    beside = LinkedCursors(session, old)
    beside.comparison.read(session.time_us)
    return beside


def sentence_of(beside: LinkedCursors, names=("A", "B")) -> str:
    outcomes = [
        RunOutcome(it, BranchResults(it.history, it.branch), name, beside.comparison.shared)
        for it, name in zip(beside.cursors, names, strict=True)
    ]
    sentence = outcome_sentence(outcomes, FORK_US, original=1)
    assert not false_tallies(sentence, beside)
    return sentence


THERE_AND_BACK = "timeout S2\nrun 200ms\ntimeout S1"


def test_runs_with_the_same_leader_count_their_leader_changes():
    assert "“B” has had 2 leader changes and the other run none" in sentence_of(
        pair(THERE_AND_BACK)
    )


def test_different_leaders_come_with_their_terms():
    assert sentence_of(pair("timeout S2")) == "In “A”, S1 leads term 1. In “B”, S2 leads term 2."


def test_a_leader_that_wins_again_is_no_leader_change():
    again = "crash S1\nrestart S1\ntimeout S1\nrun 100ms\n"
    sentence = sentence_of(pair(again * 2))
    assert sentence == "In “A”, S1 leads term 1. In “B”, S1 leads term 3."


def test_a_server_that_is_cut_off_has_failed_elections():
    assert "failed elections and the other run none" in sentence_of(pair("partition S3 | S1 S2"))


def test_an_election_that_is_still_open_has_not_failed():
    assert "failed" not in sentence_of(pair("at 1499ms\ntimeout S2"))


def test_a_late_response_is_told():
    beside = pair("latency 90ms..90ms", has_request=True)
    assert "In “B”, the slowest response took" in sentence_of(beside)


@pytest.mark.slow
def test_a_regular_writer_is_not_called_waiting():
    sentence = sentence_of(pair("latency 40ms..40ms", "requests=50ms"))
    assert sentence.startswith("Either way, S1 leads. Since the split, “A” has had")


def test_an_earlier_time_counts_only_the_changes_until_then():
    beside = pair(THERE_AND_BACK + "\nrun 200ms\ntimeout S3")
    cursor = beside.cursors[1]
    results = BranchResults(cursor.history, cursor.branch)
    results.read(cursor.count)
    cursor.seek(ms(650))
    assert RunOutcome(cursor, results, "B", beside.comparison.shared).leader_changes() == 2


def test_long_names_become_the_new_and_the_original_run():
    sentence = sentence_of(pair("timeout S2"), ["a long name " * 5] * 2)
    assert sentence == "In the new run, S1 leads term 1. In the original run, S2 leads term 2."


def test_a_run_is_named_after_the_option_that_it_turns_on():
    beside = pair("")
    beside.session.dispatch(acts.SetOption("pre_vote", True))
    assert RunNames([it.moment for it in beside.cursors]).names[0] == "Turn PreVote on"


def test_a_response_that_is_still_missing_counts_as_the_slowest():
    beside = pair(
        "run 100ms\ncrash S2\ncrash S3\nrequest y=1 to S1\nat 1490ms restart S2",
        "client_timeout=5s",
        has_request=True,
    )
    assert "the slowest response is taking more than 1,0" in sentence_of(beside)


def test_a_time_without_a_leader_that_has_not_ended_is_a_bound():
    assert "spent more than 1,200 ms longer" in sentence_of(pair("crash S2\ncrash S3"))


@pytest.mark.slow
def test_under_a_load_the_counts_come_first():
    beside = pair("crash S2\ncrash S3", "load=20 deadline=300ms")
    counts = BranchWrites().counts(beside.cursors[0].moment)

    assert sentence_of(beside).startswith(f"In “A”, {counts_words(counts)};")


@pytest.mark.slow
def test_with_a_patient_client_the_longest_stall_comes_first():
    sentence = sentence_of(pair("crash S2\ncrash S3", "requests=100ms"))

    assert "more than 1,200 ms in “B”" in sentence.partition(". ")[0]
