"""The probe after each situation, and the failures that are not worth a finding."""

import attrs
import pytest

from raftviz.extras.check.all_cases import case_of
from raftviz.extras.check.redundant_failures import relevant
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.catalog import situation_named
from raftviz.extras.check.situations.outcome import Result, Trait
from raftviz.extras.check.situations.runner import run_situation
from raftviz.extras.check.transcript import EventKind
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest
from tests.extras.check.behaviors import program_with
from tests.extras.check.correct_programs import REAL_TIME
from tests.extras.check.program_settings import Timed, setting_of
from tests.extras.check.real_cluster import assert_real
from tests.extras.check.wrong_programs import MUTANTS, wrong_program

DELETES_TERM = MUTANTS["entries-after-rejection"]


def run(name, program=None):
    situation = situation_named(name)
    return run_situation(situation, *setting_of(program or wrong_program(situation)))


def results(outcomes):
    twice = {
        case_of(situation_named(name)): [outcome, outcome] for name, outcome in outcomes.items()
    }
    return [runs[-1].result for runs in relevant(twice).values()]


def test_a_right_response_does_not_hide_a_deleted_entry():
    outcome = run("other-previous-term", DELETES_TERM)
    assert (outcome.rule, outcome.severity) == ("replace-entries", Severity.SAFETY)


def test_the_transcript_knows_the_guilty_request_and_the_lost_entries():
    transcript = run("entries-after-rejection").transcript
    assert transcript.begin < transcript.guilty < transcript.probe
    assert not transcript.events[transcript.guilty].sends[0].message.success
    assert [entry.command.text for entry in transcript.lost] == ["x=1", "x=2"]


def test_the_restart_is_guilty_if_an_entry_was_not_saved():
    transcript = run("replaced-entry-survives").transcript
    assert transcript.events[transcript.guilty].kind is EventKind.RESTART


def test_a_wrong_vote_request_is_no_probe():
    assert run("last-entry-in-vote-request").transcript.probe is None


def test_the_probe_elects_its_leader_as_a_real_cluster_does():
    def forgets(turn):
        is_asked = turn.gets_higher(RequestVoteRequest)
        return is_asked and turn.ending_with(log=turn.server.log.truncate_from(1))

    _, dialect, pace = setting_of(DELETES_TERM)
    situation = situation_named("vote-for-equal-log")
    transcript = run_situation(situation, program_with(forgets), dialect, pace).transcript
    assert transcript.lost
    assert_real(transcript, [])


def test_a_server_that_rejects_all_requests_of_the_probe_is_not_accused():
    def rejects(turn):
        is_new = turn.gets_higher(AppendEntriesRequest) or turn.server.current_term > 4
        return is_new and turn.with_rules(entries_match=lambda *_: False).usual()

    _, dialect, pace = setting_of(DELETES_TERM)
    situation = situation_named("vote-for-equal-log")
    program = program_with(lambda turn: turn.server.log and rejects(turn))
    assert run_situation(situation, program, dialect, pace).result is Result.PASSED


def test_the_probe_waits_for_no_timeout():
    _, dialect, pace = setting_of(REAL_TIME)
    program = Timed(REAL_TIME)
    run_situation(situation_named("vote-for-equal-log"), program, dialect, pace)
    assert program.groups[0].time_s < pace.moment_s


def test_a_loss_counts_if_no_situation_explains_it():
    loss = run("other-previous-term", DELETES_TERM)
    assert results({"other-previous-term": loss}) == [Result.FAILED]


def test_a_loss_is_named_only_in_the_situation_that_explains_it():
    names = ("other-previous-term", "entries-after-rejection")
    outcomes = {name: run(name, DELETES_TERM) for name in names}
    assert results(outcomes) == [Result.PASSED, Result.FAILED]


@pytest.mark.parametrize("trait", [None, Trait.HOLDS_BACK_ENTRIES, Trait.COMMITS_PAST_REQUEST])
def test_a_commit_past_the_request_matters_only_if_leaders_send_short_requests(trait):
    name = "commit-past-last-new-entry"
    outcome = attrs.evolve(run(name), traits=frozenset({trait} - {None}))
    assert results({name: outcome}) == [Result.FAILED if trait else Result.PASSED]


def test_a_repeated_command_is_a_fault_of_safety():
    assert run("late-commit-index").severity is Severity.SAFETY
