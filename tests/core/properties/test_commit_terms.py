"""An entry's commit term is the lowest one so far, and it binds every leader of a higher term."""

import pytest

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.context import changes_between
from raftviz.core.explain.findings.copies import is_uncounted_copy
from raftviz.core.properties.properties import COMMITTED_ENTRIES_KEPT, LEADER_COMPLETENESS
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent, Server
from raftviz.tools.search.exhaustive.invariants import GhostState, update_past, violated_invariants
from raftviz.tools.search.exhaustive.server_state import InputOutcome, SearchedServer
from tests.core.properties.checker_campaign import differences
from tests.core.properties.forged_records import watched
from tests.core.recordings.recording_builder import read_bytes, write_recording
from tests.core.sim.whiteboards import board, play

START = (
    "whiteboard on; elect S1 with S2 S3 S4 S5; request book Ann to S1 from C1; "
    "copy S1 -> S2 S3 but hold response; elect S5 with S3 S4"
)
"""S5 leads term 2 without Ann's booking, which S1 has not committed yet."""

COMMIT_IN_TERM_3 = (
    "request book Bob to S5 from C2; copy S5 -> S2 but hold request; elect S3 with S4 S5; "
    "request book Cy to S3 from C3; copy S3 -> S4 S5"
)
COMMIT_IN_TERM_1 = "release AppendEntriesResponse S2 -> S1; release AppendEntriesResponse S3 -> S1"
OVERWRITE = "release AppendEntries S5 -> S2"
SECOND_COMMIT = (COMMIT_IN_TERM_3, COMMIT_IN_TERM_1, OVERWRITE)


def after(*moves):
    setup = "raft 1\ncluster 5 no_op=off machine=seats answer_only_asked=on\nvariant no_log_check"
    return play(Session.of_scenario(parse_scenario(setup)), "; ".join((START, *moves)))


def violated(session):
    return {violation.property for violation in session.violations}


def test_a_second_commit_in_a_lower_term_binds_more_servers():
    assert violated(after(*SECOND_COMMIT)) == {LEADER_COMPLETENESS, COMMITTED_ENTRIES_KEPT}


def test_without_the_second_commit_the_overwrite_is_allowed():
    assert violated(after(COMMIT_IN_TERM_3, OVERWRITE)) == set()


def test_a_deletion_is_judged_by_the_commits_before_it():
    assert violated(after(COMMIT_IN_TERM_3, OVERWRITE, COMMIT_IN_TERM_1)) == {LEADER_COMPLETENESS}


def test_the_lower_term_does_not_hold_in_a_branch_without_its_commit():
    session = after(COMMIT_IN_TERM_3)
    fork = session.moment.count - 1
    play(session, COMMIT_IN_TERM_1).seek_event(fork)
    play(session, OVERWRITE)
    assert session.checker.violations_at(session.branch, len(session.branch)) == []


def test_a_recording_has_the_violations_of_its_run():
    session = after(*SECOND_COMMIT)
    assert violated(read_bytes(write_recording(session.history))) == violated(session)


def test_the_naive_properties_find_the_same_violations():
    session = after(*SECOND_COMMIT)
    assert differences(session.branch, session.violations) == set()


def test_no_sentence_may_call_the_overwrite_harmless():
    session = after(COMMIT_IN_TERM_3, COMMIT_IN_TERM_1)
    booking, first = session.moment.state.hosts[2].server.log[1], session.moment.count
    moment = play(session, OVERWRITE).moment
    changes = changes_between(moment.branch, first, moment.count)
    deletion = next(change for change in changes if change.kind is ChangeKind.DELETION)
    assert not is_uncounted_copy(booking, deletion, moment)


@pytest.mark.parametrize("end", ["crash S5", "crash S5; restart S5", "elect S3 with S4 S5"])
def test_a_former_leader_must_have_had_the_entry(end):
    (violation,) = after(end, COMMIT_IN_TERM_1).violations
    assert violation.explanation.startswith("S5 was the leader in term 2, but its log was missing")


def test_a_crash_may_lose_an_unsaved_copy():
    moves = "elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2; copy S1 -> S3 but hold write"
    assert not board(f"{moves}; crash S3", "3").violations


def test_a_second_entry_that_is_committed_at_an_index_must_be_kept_too():
    it = watched()
    it.forge(1, current_term=1, log=Log.of_terms(1), commit_index=1)
    it.forge(2, current_term=2, log=Log.of_terms(2), commit_index=1)
    it.forge(3, current_term=2, log=Log.of_terms(2))
    it.forge(3, log=Log())
    assert it.first(COMMITTED_ENTRIES_KEPT).servers == {2, 3}


def test_a_repeated_deletion_counts_if_it_loses_more_entries():
    it = watched()
    it.forge(1, current_term=1, log=Log.of_terms(1, 1), commit_index=2)
    for log in (Log.of_terms(1), Log(), Log.of_terms(1, 1), Log()):
        it.forge(2, current_term=1, log=log)
    assert [len(violation.lost) for violation in it.checker.violations if violation.lost] == [1, 2]


def searched_commit():
    """Return a step of the exhaustive search in which a commit index covers entry 1 in term 1."""
    log = Log.of_terms(1)
    before, now = (
        SearchedServer(Server(1, 1, log=log, commit_index=index), Persistent(1, log=log))
        for index in (0, 1)
    )
    return InputOutcome(before, now, ())


def test_the_commit_term_also_falls_in_the_exhaustive_search():
    entry = Log.of_terms(1)[1]
    past, _ = update_past(GhostState((), ((3, entry),)), searched_commit())
    assert past.committed == ((1, entry),)


def test_the_exhaustive_search_also_judges_former_leaders():
    commit = searched_commit()
    past, _ = update_past(GhostState((), elections=frozenset({(2, ())})), commit)
    assert LEADER_COMPLETENESS.name in violated_invariants([commit.after], past, commit)
