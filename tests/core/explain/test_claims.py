"""Under a changed rule, no caption, card or page gives a reason that is not so."""

import attrs
import pytest

from raftviz.core.properties.properties import APPLIED_IN_ORDER
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.recordings.reasons import Reasons, reason_out
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim import world
from raftviz.raft import reasons as why
from raftviz.tools.search.verdict.stored import stored_verdicts
from tests.core.explain import card_claims
from tests.core.explain.card_claims import false_notes, notes
from tests.core.explain.claims import CLAIMS, false_claims, texts
from tests.core.reason_words.told_runs import RUNS, play
from tests.unmatched_patterns import unmatched

STORIES = {
    f"{' + '.join(changes)} {number}": (changes, answer.story.scenario)
    for changes, verdict in stored_verdicts().items()
    for number, answer in enumerate(verdict.answers)
    if answer.story
}

CORRECT_RUNS = {
    **{name: RUNS[name] for name in ("read index", "lease read", "transfer", "no leader")},
    "late rejection": (
        "",
        (
            "server S1 term=1 log=1; timeout S1; run 45ms; hold AppendEntriesResponse S2 -> S1; "
            "run 150ms; release AppendEntriesResponse S2 -> S1; run 30ms"
        ),
    ),
}
"""Runs without a bug, for the claims that no stored story makes."""

named_and_secret = pytest.mark.parametrize("is_secret", [False, True], ids=["named", "secret"])


def played(changes, text, is_secret):
    hidden = frozenset(changes if is_secret else ())
    session = Session.of_scenario(attrs.evolve(parse_scenario(text), hidden_variants=hidden))
    session.go_to_end()
    return session


@pytest.mark.long
@named_and_secret
@pytest.mark.parametrize("story", STORIES)
def test_the_claims_in_a_stored_story_are_true(story, is_secret):
    session = played(*STORIES[story], is_secret)
    assert not [*false_claims(session), *false_notes(session)]


@pytest.mark.slow
@pytest.mark.parametrize("run", CORRECT_RUNS)
def test_the_claims_in_a_correct_run_are_true(run):
    session = play(*CORRECT_RUNS[run])
    assert not [*false_claims(session), *false_notes(session)]


def checked_sessions():
    """Yield the runs of the two tests above."""
    for story in STORIES.values():
        yield from (played(*story, is_secret) for is_secret in (False, True))
    yield from (play(*run) for run in CORRECT_RUNS.values())


@pytest.mark.long
def test_each_pattern_of_a_claim_matches_a_checked_text():
    checked = (str(text) for session in checked_sessions() for *_, text in texts(session))
    assert unmatched(CLAIMS, checked) == []


@pytest.mark.long
def test_each_pattern_of_a_note_matches_a_checked_note():
    checked = (line for session in checked_sessions() for *_, line in notes(session))
    assert unmatched(card_claims.CLAIMS, checked) == []


def on_whiteboard(change, moves, is_secret=False):
    start = f"raft 1\ncluster 3 seed=1 no_op=off\nvariant {change}\nwhiteboard on\n"
    return played([change], start + moves.replace("; ", "\n"), is_secret)


def told(session, place=None):
    return " ".join(str(text) for where, _, text in texts(session) if place in (None, where))


WRITTEN = "elect S1 with S2; request x=1 to S1"
OLD_ENTRY = f"{WRITTEN}; elect S2 with S1 S3; request x=2 to S2; elect S1 with S2 S3; copy S1 -> S3"
EQUAL_LOGS = f"{WRITTEN}; copy S1 -> S2 S3; elect S2 with S3"


def test_a_secret_bug_does_not_call_an_old_entry_current():
    captions = told(on_whiteboard("commit_any_term", OLD_ENTRY, is_secret=True), "caption")
    assert "S1 committed" in captions
    assert "current term" not in captions


def test_an_old_entry_is_not_called_current_after_the_bug_is_revealed():
    session = on_whiteboard("commit_any_term", OLD_ENTRY, is_secret=True)
    session.history.is_bug_hunt, session.history.hidden_variants = False, frozenset()
    assert "current term" not in told(session)


def test_a_right_and_a_wrong_commit_have_the_same_words_while_the_bug_is_secret():
    moves = f"{OLD_ENTRY}; request x=3 to S1; copy S1 -> S3"
    records = on_whiteboard("commit_any_term", moves, is_secret=True).branch.records()
    wrong, right = filter(None, (record.find(why.LEADER_COMMITS) for record in records))
    assert wrong.form == right.form


@named_and_secret
def test_an_equal_log_is_not_called_behind(is_secret):
    words = told(on_whiteboard("last_index_off_by_one", EQUAL_LOGS, is_secret))
    assert "S3 refused to vote for S2" in words
    assert "log was behind" not in words


@pytest.mark.parametrize(
    ("condition", "compared", "ignored"),
    [
        ("lastLogIndex >= myLastIndex", "log is shorter", "last term"),
        ("lastLogTerm >= myLastTerm", "last term", "log is shorter"),
    ],
)
def test_a_refusal_cites_only_what_a_written_rule_compares(condition, compared, ignored):
    words = told(on_whiteboard(f'"up_to_date: {condition}"', f"{WRITTEN}; elect S2 with S1"))
    assert compared in words
    assert ignored not in words


def test_a_bug_in_another_rule_leaves_the_reason():
    assert "log was behind" in told(on_whiteboard("commit_any_term", OLD_ENTRY), "why")


@named_and_secret
def test_other_words_do_not_change_the_checksum_of_a_run(is_secret, monkeypatch):
    run = "last_index_off_by_one", EQUAL_LOGS, is_secret
    checksum = trace_hash(on_whiteboard(*run).history)
    monkeypatch.setattr(world, "reworded", lambda because, *_, **__: because)
    assert trace_hash(on_whiteboard(*run).history) == checksum


@named_and_secret
def test_a_recording_keeps_the_words(is_secret):
    for record in on_whiteboard("last_index_off_by_one", EQUAL_LOGS, is_secret).branch.records():
        for because in record.because:
            assert reason_sentence(Reasons().reason(reason_out(because))) == reason_sentence(
                because
            )


def test_different_entries_of_two_leaders_in_one_term_are_not_called_the_same():
    moves = (
        "elect S1; elect S3; request x=1 to S1 wait; request x=2 to S3 from C2 wait; "
        "copy S1 -> S2; copy S3 -> S2"
    )
    violations = on_whiteboard('"wins: votes >= 1"', moves).violations
    (account,) = (str(it.account) for it in violations if it.property is APPLIED_IN_ORDER)
    assert "the same entries" not in account
