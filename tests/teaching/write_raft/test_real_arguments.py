"""Every call of a student's function has arguments that a real server can have, as its task describes them."""

from collections import Counter
from collections.abc import Callable
from functools import partial
from itertools import islice

import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.message_rules import correct_rule
from raftviz.core.sim.units import ms
from raftviz.raft.log import Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Candidate, Leader
from raftviz.teaching.write_raft.attack_list import stored_attacks
from raftviz.teaching.write_raft.attack_play import AttackPlay
from raftviz.teaching.write_raft.attack_run import AttackScript
from raftviz.teaching.write_raft.duel import SIZES, Duel
from raftviz.teaching.write_raft.exercises import EXERCISES, results_of, sample_arguments
from raftviz.teaching.write_raft.storm import run_storm
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.run_plan import ANY_PROPERTY, NO_VARIANT, PlanRunner, SearchGoal
from raftviz.tools.search.verdict.harm_search import harms_with
from tests.random_runs import runs


def check_log(log, current_term=None):
    assert type(log) is Log
    assert (log.snapshot_index, log.configurations) == (0, ())
    terms = [1, *(entry.term for entry in log)]
    assert terms == sorted(terms)
    assert current_term is None or log.last_term <= current_term


def check_position(index, term):
    assert (index, term) == (0, 0) or min(index, term) >= 1


def check_configuration(configuration):
    assert configuration == Configuration(tuple(range(1, len(configuration.voters) + 1)))


def check_leader(leader):
    assert type(leader.match_index) is type(leader.next_index) is dict
    (_,) = leader.match_index.keys() - leader.next_index.keys()
    assert leader.flow.keys() == leader.next_index.keys()
    for follower, following in leader.next_index.items():
        assert 0 <= leader.match_index[follower] < following <= leader.batched + 1
        assert following > leader.batched or leader.flow[follower].in_flight


def check_server(server):
    check_log(server.log, server.current_term)
    assert server.current_term or not server.voted_for
    assert 0 <= server.last_applied <= server.commit_index <= server.log.last_index
    assert server.snapshot is None
    assert type(server.role) not in (Candidate, Leader) or server.voted_for == server.id
    if type(server.role) is Leader:
        check_leader(server.role)


def check_entries(log, entries, first):
    assert type(entries) is tuple
    assert all(type(entry) is Entry for entry in entries)
    assert [entry.index for entry in entries] == [*range(first, first + len(entries))]
    terms = [log.term_at(first - 1), *(entry.term for entry in entries)]
    assert terms == sorted(terms)
    assert all(log[new.index] == new for new in entries if log.term_at(new.index) == new.term)


def accepts_leader(current_term, leader_term):
    assert min(current_term, leader_term) >= 1


def may_vote(voted_for, candidate_id):
    assert voted_for >= 0
    assert candidate_id >= 1


def vote_in_term(voted_for, current_term, new_term):
    assert current_term or not voted_for
    assert new_term >= max(current_term, 1)


def quorum(voters, configuration):
    check_configuration(configuration)
    assert type(voters) is frozenset
    assert voters
    assert voters <= {*configuration.voters}


def state_after_seeing_term(current_term, voted_for, role, message_term, is_response):
    assert role == "follower" or (role in ("candidate", "leader") and voted_for)
    assert current_term or not (voted_for or is_response)
    assert message_term >= 1


def restarts_election_timer(rpc, request_term, current_term, said_yes):
    assert rpc in ("RequestVote", "AppendEntries")
    assert 1 <= request_term <= current_term
    assert request_term == current_term or not said_yes


def replicated_index(leader, configuration):
    check_configuration(configuration)
    check_leader(leader)
    assert leader.match_index.keys() == {*configuration.voters}


def commit_index_from(request, log, commit_index):
    check_log(log, request.term)
    check_entries(log, request.entries, request.prev_log_index + 1)
    assert log.term_at(request.prev_log_index) == request.prev_log_term
    assert log.slice(request.prev_log_index + 1, request.last_new_index) == request.entries
    assert 0 <= commit_index <= log.last_index


def entries_match(log, prev_log_index, prev_log_term):
    check_log(log)
    check_position(prev_log_index, prev_log_term)


def back_off(log, match_index, response):
    check_log(log, response.term)
    assert (response.success, response.match_index) == (False, 0)
    assert 0 <= match_index <= log.last_index
    assert 1 <= response.conflict_index <= log.last_index
    assert response.conflict_term < response.term


def indexes_after_success_reply(match_index, next_index, last_log_index, prev_log_index, count):
    assert 0 <= match_index < next_index <= last_log_index + 1
    assert 0 <= prev_log_index <= prev_log_index + count <= last_log_index


def merge_entries(log, entries):
    check_log(log)
    assert 1 <= entries[0].index <= log.last_index + 1
    check_entries(log, entries, entries[0].index)


def log_is_up_to_date(log, last_log_index, last_log_term):
    check_log(log)
    check_position(last_log_index, last_log_term)


def leader_commit_index(log, replicated, current_term, commit_index):
    check_log(log, current_term)
    assert 0 <= replicated <= log.last_index
    assert 0 <= commit_index <= log.last_index


def must_persist(before, after):
    check_server(before)
    check_server(after)
    assert before.id == after.id
    assert before.current_term <= after.current_term
    assert before.commit_index <= after.commit_index
    assert before.log == after.log or after.leader_id
    assert before.current_term < after.current_term or before.voted_for in (0, after.voted_for)


class CheckedRules:
    """Raft's rules, which note each impossible call. A search would swallow an exception."""

    def __init__(self) -> None:
        self.functions = {rule: partial(self._call, rule) for rule in EXERCISES}
        self.calls: Counter[str] = Counter()
        self.impossible: list[tuple[object, ...]] = []

    def _call(self, rule, *arguments):
        self.calls[rule] += 1
        try:
            globals()[rule](*arguments)
        except (AssertionError, TypeError, ValueError) as error:
            self.impossible.append((rule, arguments, error))
        return correct_rule(rule)(*arguments)


@pytest.mark.parametrize("rule", EXERCISES)
def test_the_sample_and_the_examples_are_real_calls(rule):
    check = globals()[rule]
    check(*sample_arguments(EXERCISES[rule]))
    assert [*results_of(EXERCISES[rule], check)]


def attacks(functions):
    stories = (attack.story for rule in EXERCISES for attack in stored_attacks(rule))
    for story in {(it.setup(()), it.statements): it for it in stories}.values():
        AttackPlay(AttackScript(story, waits=True), functions, patience=1)


def search_for_attacks(functions):
    assert not any(islice(harms_with(functions), runs(1500, 20_000)))


def random_runs(functions):
    goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, functions)
    assert not any(generate_run(seed, goal) for seed in range(runs(10, 1000)))


def duels(functions):
    for servers in SIZES:
        goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, functions)
        runner = PlanRunner(Duel("", "", servers).settings, goal)
        for server in (1, 2):
            for act in (acts.Timeout(server), acts.Request("x=1", server), acts.Crash(server)):
                runner.do(act)
                runner.wait(ms(100))
            runner.do(acts.Restart(server))


@pytest.mark.slow
@pytest.mark.parametrize("source", [attacks, search_for_attacks, random_runs, run_storm, duels])
def test_a_run_makes_only_real_calls(source: Callable[..., object]):
    rules = CheckedRules()
    source(rules.functions)
    assert rules.impossible[:1] == []
    assert rules.calls.keys() >= EXERCISES.keys() - {"back_off"}
