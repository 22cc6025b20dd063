"""Each situation is real, accuses no correct program, and finds its mistake."""

from functools import cache
from graphlib import TopologicalSorter
from string import Formatter

import attrs
import pytest

from raftviz.core.reference.rulebook import RULES
from raftviz.extras.check.check import judge, run_until_sure
from raftviz.extras.check.dialect.translator import Translator
from raftviz.extras.check.judgement import is_failure
from raftviz.extras.check.program import Ability
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.catalog import all_situations, parse_step, situation_named
from raftviz.extras.check.situations.outcome import Result, Trait
from raftviz.extras.check.situations.runner import run_situation
from raftviz.extras.check.situations.situation_network import TESTED
from raftviz.extras.check.transcript import EventKind
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Options
from tests.extras.check.behaviors import program_with
from tests.extras.check.correct_programs import REAL_TIME
from tests.extras.check.program_settings import (
    Timed,
    correct_settings,
    dialect_of,
    setting_of,
)
from tests.extras.check.real_cluster import assert_real
from tests.extras.check.simulated_program import SimulatedGroup, SimulatedProgram
from tests.extras.check.wrong_programs import MUTANTS, wrong_program
from tests.random_runs import runs

SITUATIONS = all_situations()


def each(situations):
    return pytest.mark.parametrize("situation", situations, ids=lambda situation: situation.id)


@cache
def report_of(program):
    return judge(program, dialect_of(program))


def is_possible(situation, program):
    return {need for need in situation.needs if isinstance(need, Ability)} <= program.abilities


def run_with_states(situation, no_op):
    """Return the outcome of a run, and all states of the tested server."""
    states = []

    def watched_step(cluster, server, happened):
        transition = step(cluster, server, happened)
        if server.id == TESTED:
            states.append(transition.server)
        return transition

    program, dialect, pace = setting_of(SimulatedProgram(Options(no_op=no_op)))
    return run_situation(situation, attrs.evolve(program, step=watched_step), dialect, pace), states


@pytest.mark.long
@each(SITUATIONS)
def test_a_real_cluster_can_produce_the_situation_and_pass_it(situation):
    for no_op in (False, True):
        outcome, states = run_with_states(situation, no_op)
        assert outcome.result is Result.PASSED, outcome.sentence
        assert_real(outcome.transcript, states)


@pytest.mark.parametrize("kind", [EventKind.TIMEOUT, EventKind.DELIVER, EventKind.WRITE])
def test_a_transcript_without_one_of_its_first_events_is_not_real(kind):
    outcome, states = run_with_states(situation_named("figure-8"), no_op=False)
    events = [*outcome.transcript.events]
    events.remove(next(event for event in events if event.kind is kind))
    with pytest.raises((AssertionError, AttributeError)):
        assert_real(attrs.evolve(outcome.transcript, events=tuple(events)), states)


@pytest.mark.long
@each(SITUATIONS)
def test_no_correct_program_fails_the_situation(situation):
    for name, (program, dialect, pace) in correct_settings().items():
        earns_note = situation.id == "repair-long-conflict" and not program.options.skip_terms
        if is_possible(situation, program) and not earns_note:
            outcomes = run_until_sure(situation, program, dialect, pace)
            failures = [
                outcome.sentence or outcome.error for outcome in outcomes if is_failure(outcome)
            ]
            # A busy computer may cause one failure, because a finding needs two.
            assert len(failures) <= name.startswith("stalling"), name


@pytest.mark.long
@each(SITUATIONS)
def test_a_wrong_program_fails_the_situation(situation):
    outcome = run_situation(situation, *setting_of(wrong_program(situation)))
    assert is_failure(outcome)
    assert outcome.error or (outcome.sentence.endswith(".") and "None" not in outcome.sentence)


def causes_of(situation):
    direct = [*map(situation_named, situation.relies_on)]
    return {situation}.union(*map(causes_of, direct))


_WITH_VARIANT = [situation for situation in SITUATIONS if situation.variant]
_WITH_MUTANT = [situation for situation in SITUATIONS if not situation.variant]

_FURTHER_RULES = {"stale_response_accepted": {"refuse-old-candidate"}}
"""This variant also accepts vote requests of a stale term."""


@pytest.mark.long
@each(_WITH_VARIANT[:: runs(3, 1)])
def test_the_report_about_a_variant_names_only_related_rules(situation):
    named = {finding.rule for finding in report_of(wrong_program(situation)).findings}
    alike = [
        other_situation
        for other_situation in SITUATIONS
        if other_situation.variant == situation.variant
    ]
    related = {cause.rule for other_situation in alike for cause in causes_of(other_situation)}
    assert named & {cause.rule for cause in causes_of(situation)}
    assert named <= related | _FURTHER_RULES.get(situation.variant, set())


@pytest.mark.long
@each(_WITH_MUTANT[:: runs(8, 1)])
def test_the_report_about_a_mutant_names_its_situation_and_only_related_rules(situation):
    findings = report_of(wrong_program(situation)).findings
    assert situation.id in {finding.situation for finding in findings}
    assert {finding.rule for finding in findings} <= {cause.rule for cause in causes_of(situation)}


@pytest.mark.long
@each([situation for situation in SITUATIONS if is_possible(situation, REAL_TIME)])
def test_a_run_with_timeouts_of_up_to_4_s_takes_at_most_25_s(situation):
    _, dialect, pace = setting_of(REAL_TIME)
    wrong = wrong_program(situation)
    slow = attrs.evolve(REAL_TIME, options=wrong.options, rules=wrong.rules, step=wrong.step)
    for program in (Timed(REAL_TIME), Timed(slow)):
        run_situation(situation, program, dialect, pace)
        assert max(group.time_s for group in program.groups) <= 25


def test_the_time_in_which_raftviz_starts_a_copy_is_not_counted(monkeypatch):
    _, dialect, pace = setting_of(REAL_TIME)
    program, response = Timed(REAL_TIME), Translator.response

    def slow_response(translator, to, answer, responder):
        if not getattr(answer, "success", True):
            program.groups[0].pause(2 * pace.wait_limit_s)
        return response(translator, to, answer, responder)

    monkeypatch.setattr(Translator, "response", slow_response)
    outcome = run_situation(situation_named("repair-short-log"), program, dialect, pace)
    assert outcome.result is Result.PASSED


def test_of_equal_requests_that_pile_up_in_real_time_only_the_last_arrives(monkeypatch):
    _, dialect, pace = setting_of(REAL_TIME)
    wait = SimulatedGroup.wait

    def doubling_wait(group, seconds):
        outputs = wait(group, seconds)
        return [*(output for output in outputs if getattr(output, "reply_to", 0) is None), *outputs]

    def deliveries():
        outcome = run_situation(situation_named("send-command"), REAL_TIME, dialect, pace)
        return sum(event.kind is EventKind.DELIVER for event in outcome.transcript.events)

    usual = deliveries()
    monkeypatch.setattr(SimulatedGroup, "wait", doubling_wait)
    assert deliveries() == usual


def test_a_timer_that_stops_in_a_new_term_is_a_liveness_fault_of_the_timer():
    program = program_with(lambda t: t.times_out and t.server.current_term == 5 and t.ignored())
    outcome = run_situation(situation_named("term-from-heartbeat"), *setting_of(program))
    assert (outcome.rule, outcome.severity) == ("start-election", Severity.LIVENESS)


def test_a_leader_that_steps_down_without_any_heartbeat_fails():
    def silent(turn):
        is_idle = turn.leads and turn.times_out
        return is_idle and turn.usual(messages=())

    program = program_with(silent, options=Options(no_op=False, check_quorum=True))
    _, dialect, pace = setting_of(REAL_TIME)
    slow = attrs.evolve(REAL_TIME, options=program.options, step=program.step)
    outcome = run_situation(situation_named("heartbeats"), slow, dialect, pace)
    assert outcome.result is Result.FAILED


# The data


def test_each_situation_without_a_variant_has_a_mutant():
    assert {*MUTANTS} == {situation.id for situation in _WITH_MUTANT}


def test_each_situation_names_a_rule_of_the_rule_book():
    assert {situation.rule for situation in SITUATIONS} <= {*RULES}


def test_situations_rely_on_existing_situations_without_a_cycle():
    order = TopologicalSorter(
        {situation.id: situation.relies_on for situation in SITUATIONS}
    ).static_order()
    assert sorted(order) == sorted(situation.id for situation in SITUATIONS)


def test_exactly_the_situations_that_can_give_a_note_have_a_remark():
    notes = [
        situation.id
        for situation in SITUATIONS
        if situation.severity is Severity.NOTE
        or situation.harmless_with
        or situation.harmless_without
    ]
    assert notes == [situation.id for situation in SITUATIONS if situation.remark]


def test_each_sentence_names_the_tested_server():
    for situation in (situation for situation in SITUATIONS if situation.sentence):
        assert "X" in {field for _, field, _, _ in Formatter().parse(situation.sentence)}


def test_each_situation_has_an_expectation():
    for situation in SITUATIONS:
        assert any(
            situation_step.text.startswith("expect ") for situation_step in situation.steps
        ), situation.id


def test_an_unknown_step_is_named():
    with pytest.raises(ValueError, match="S1 sings"):
        parse_step("S1 sings")


@pytest.mark.parametrize("no_op", [False, True])
def test_the_no_ops_of_a_leader_are_noticed(no_op):
    outcome, _ = run_with_states(situation_named("figure-8"), no_op)
    assert (Trait.APPENDS_NO_OPS in outcome.traits) == no_op
