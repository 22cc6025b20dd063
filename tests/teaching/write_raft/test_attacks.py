"""Attacks end in harm, blame the right call, reward a fix, and never accuse a correct solution."""

import pickle

import pytest

from raftviz.core.explain.harms.visible_harm import concluding_harm
from raftviz.teaching.write_raft.attack import Attacker
from raftviz.teaching.write_raft.attack_list import stored_attacks
from raftviz.teaching.write_raft.attack_play import AttackPlay
from raftviz.teaching.write_raft.attack_run import AttackRun, AttackScript, open_run
from raftviz.teaching.write_raft.blame import run_with_blame
from raftviz.teaching.write_raft.exercises import ERROR, EXERCISES, SURVIVED, VIOLATES
from raftviz.teaching.write_raft.own_rule import CallClock
from raftviz.teaching.write_raft.rule_search import (
    RuleRequest,
    RuleResult,
    StormRequest,
    result_of,
    search_with_rule,
)
from raftviz.teaching.write_raft.timed_attacks import timed_attacks
from raftviz.teaching.write_raft.whiteboard_attacks import whiteboard_attacks
from raftviz.tools.search.random.search import search_randomly
from raftviz.tools.search.results import run_search
from tests.teaching.write_raft.correct_solutions import CORRECT_SOLUTIONS
from tests.teaching.write_raft.student_code import FILE, StudentCode
from tests.teaching.write_raft.typical_mistakes import TYPICAL_MISTAKES

CODES = {code.name: code for code in (*TYPICAL_MISTAKES, *CORRECT_SOLUTIONS)}

WITHOUT_HARM = {
    # They raise an exception.
    "forgets_that_the_log_can_be_empty",
    "only_appends",
    "appends_the_same_entries_again",
    # An example or a random run shows them.
    "does_not_repeat_the_vote",
    "accepts_only_the_same_term",
    "decreases_the_commit_index",
    "copies_figure_2",
    "ignores_the_match_index",
    "takes_the_upper_middle",
    "returns_0_if_nothing_is_new",
    "lets_a_late_response_lower_the_indexes",
    # A call in an attack shows it.
    "forgets_the_vote_only_in_the_next_term",
}


def harm_of(name: str) -> AttackRun:
    run = Attacker(CODES[name].rule, CODES[name].function).replay_attacks()
    assert run is not None
    return run


def result_for(request: RuleRequest) -> RuleResult:
    news = run_search(search_with_rule(request, CallClock()), lambda _: None)
    return result_of(request.rule, request.line, news)


def checked(name: str, won: AttackScript | None = None) -> RuleResult:
    return result_for(RuleRequest(CODES[name].text, FILE, CODES[name].rule, runs=16, won=won))


@pytest.mark.long
@pytest.mark.parametrize(
    "name", [it.name for it in TYPICAL_MISTAKES if it.name not in WITHOUT_HARM]
)
def test_a_typical_mistake_ends_in_harm_that_raft_avoids(name: str) -> None:
    run = checked(name).run
    assert run is not None
    assert run.is_harm
    assert run.call is not None
    assert not AttackPlay(run.script, {}).is_harm


@pytest.mark.long
@pytest.mark.parametrize("solution", CORRECT_SOLUTIONS, ids=lambda solution: solution.name)
def test_no_attack_harms_a_correct_solution(solution: StudentCode) -> None:
    attacker = Attacker(solution.rule, solution.function)
    assert (attacker.replay_attacks() or attacker.search(300)) is None
    assert not attacker.wrong_call


def test_no_attack_enables_a_bug_of_its_own() -> None:
    assert not any(attack.story.settings.variants for attack in stored_attacks("may_vote"))


@pytest.mark.slow
def test_a_run_opens_with_its_harm_from_the_recorded_answers() -> None:
    run = pickle.loads(pickle.dumps(harm_of("prefers_the_longer_log")))
    session = open_run(run)
    session.go_to_end()
    harm = concluding_harm(session.moment, session.violations)
    assert harm is not None
    assert run.ending == f"{harm.clause}." == "Bob loses his seat."


@pytest.mark.slow
def test_the_blamed_call_is_an_event_of_its_server_in_the_opened_run() -> None:
    run = harm_of("votes_for_every_candidate")
    assert run.call is not None
    assert run.call.arguments == (("voted_for", "1"), ("candidate_id", "3"))
    assert run.call.returned == "True"
    record = [*open_run(run).branch.records()][run.call.event]
    assert (record.part, record.after.server.voted_for) == (run.call.server, 3)


@pytest.mark.slow
def test_an_innocent_first_difference_is_not_blamed() -> None:
    def writes_all_but_a_lone_vote(before, after) -> bool:
        return before.voted_for == after.voted_for or before.current_term != after.current_term

    script = AttackScript(whiteboard_attacks("must_persist")[0])
    run = run_with_blame(AttackPlay(script, {"must_persist": writes_all_but_a_lone_vote}))
    assert run.call is not None
    assert (run.answers[0].result, run.call.returned) == (True, "False")
    assert not run.call.is_repeated


@pytest.mark.long
def test_repeated_answers_are_called_repeated() -> None:
    call = harm_of("accepts_only_a_higher_term").call
    assert call is not None
    assert call.is_repeated


@pytest.mark.slow
def test_a_call_only_shows_the_attributes_that_its_exercise_mentions() -> None:
    call = harm_of("takes_the_highest_index").call
    assert call is not None
    assert [name for name, _ in call.arguments] == ["leader.match_index", "configuration.voters"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("mistake", "fix", "ending"),
    [
        ("prefers_the_longer_log", "reads_the_last_entry", "Bob keeps his seat."),
        ("needs_all_servers", "rounds_half_down", "Ann gets her ticket."),
        (
            "assumes_three_servers",
            "rounds_half_down",
            "No term has two leaders, and nobody loses a seat.",
        ),
    ],
)
def test_the_attack_that_won_fails_against_the_fix(mistake: str, fix: str, ending: str) -> None:
    result = checked(fix, won=harm_of(mistake).script)
    assert (result.verdict, result.harm) == (SURVIVED, None)
    assert result.run is not None
    assert (result.run.is_harm, result.run.ending) == (False, ending)


@pytest.mark.slow
def test_a_passenger_without_a_ticket_is_not_said_to_keep_a_seat() -> None:
    script = harm_of("commits_the_whole_log").script
    assert "keeps" not in AttackPlay(script, {}).to_run().ending


@pytest.mark.long
def test_a_stuck_cluster_violates_no_property() -> None:
    result = checked("needs_all_servers")
    assert (result.verdict, result.property) == (VIOLATES, None)
    assert result.harm


@pytest.mark.long
def test_a_mistake_that_only_random_runs_catch_is_still_caught() -> None:
    result = checked("returns_0_if_nothing_is_new")
    assert (result.verdict, result.property, result.harm) == (
        VIOLATES,
        "monotonic_commit_index",
        None,
    )


@pytest.mark.long
def test_a_violation_without_harm_is_told_by_what_went_wrong() -> None:
    assert "commit index decreased" in checked("decreases_the_commit_index").message


@pytest.mark.long
def test_a_random_run_with_a_stuck_follower_ends_in_a_stuck_cluster() -> None:
    mistake = CODES["compares_the_last_term_unless_the_log_starts"]
    search = search_randomly(mistake.goal(), runs=160)
    finding = next(progress.best for progress in search if progress.best)
    assert finding.property == "liveness"
    run = Attacker(mistake.rule, mistake.function).follow_up(finding)
    assert run is not None
    assert run.ending.startswith("The cluster is stuck")


@pytest.mark.long
def test_a_wrong_answer_that_no_example_shows_is_named() -> None:
    result = checked("forgets_the_vote_only_in_the_next_term")
    assert (result.verdict, result.is_wrong_example) == (ERROR, True)
    assert "for vote_in_term(voted_for=" in result.message


@pytest.mark.long
def test_a_wrong_example_does_not_give_the_answer_away() -> None:
    message = checked("ignores_the_match_index").message
    assert "It returned 2 for back_off(log=Log.of_terms(1, 1, 4, 4), match_index=3," in message
    assert "should return" not in message


@pytest.mark.long
def test_a_check_without_attacks_tells_the_answer_of_a_wrong_example() -> None:
    code = CODES["ignores_the_match_index"]
    result = result_for(RuleRequest(code.text, FILE, code.rule, runs=1, attacks=False))
    assert "should return 4, but it returned 2" in result.message


@pytest.mark.long
def test_a_harmless_function_is_told_what_it_costs() -> None:
    result = checked("always_writes")
    assert result.verdict == SURVIVED
    assert "disk writes" in result.message


def test_an_exception_comes_with_its_line_and_arguments() -> None:
    result = checked("forgets_that_the_log_can_be_empty")
    assert (result.verdict, result.line) == (ERROR, 2)
    assert result.arguments == (("log", "Log()"), ("prev_log_index", "0"), ("prev_log_term", "0"))


def storm_with(*mistakes: str) -> RuleResult:
    codes = {code.rule: code for code in (*CORRECT_SOLUTIONS, *map(CODES.get, mistakes))}
    return result_for(StormRequest("\n".join(code.text for code in codes.values()), FILE))


@pytest.mark.long
def test_correct_functions_come_through_the_storm_together() -> None:
    run = storm_with().run
    assert run is not None
    assert (run.is_harm, {*run.rules}) == (False, EXERCISES.keys())
    assert "all 10 passengers" in run.ending


@pytest.mark.long
def test_the_storm_blames_the_function_that_does_harm() -> None:
    run = storm_with("never_commits").run
    assert run is not None
    assert run.call is not None
    assert run.call.rule == "leader_commit_index"


@pytest.mark.slow
def test_a_copy_of_an_unchanged_log_is_no_change_for_the_other_functions() -> None:
    seen = []

    def must_persist(before, after) -> bool:
        seen.append(before.log is after.log or before.log != after.log)
        return True

    functions = {"merge_entries": CODES["creates_a_new_log"].function, "must_persist": must_persist}
    AttackPlay(AttackScript(timed_attacks("merge_entries")[0]), functions)
    assert {*seen} == {True}
