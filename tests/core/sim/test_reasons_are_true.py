"""Tests that the explanations of events agree with the state of the servers in random runs."""

from collections import Counter
from collections.abc import Callable

import pytest

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.clients.client import RETRY
from raftviz.core.sim.events import Delivered, Lost, TimedOut
from raftviz.core.sim.history import History, Record
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.units import ms
from raftviz.raft import reasons as why
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest
from raftviz.raft.quorum import is_quorum
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.server import Leader, Server
from tests.core.sim.worlds import a_world, do, led_by
from tests.random_runs import runs
from tests.tools.search.random_run import run_random

RUNS = range(runs(3, 100))
ACTS = 50


class Facts:
    """The facts about the servers after an event."""

    def __init__(self, history: History) -> None:
        self.hosts = dict(history.start.hosts)
        self.initial = history.settings.cluster.configuration
        self.led: set[tuple[int, int]] = set()
        self.longest: Counter[int] = Counter()
        """The highest last index that the log of each server has had."""
        self.committed: Counter[int] = Counter()
        """The highest commit index that each server has had."""
        for host in self.hosts.values():
            self._see(host)

    def note(self, record: Record) -> None:
        """Update the facts after an event."""
        if isinstance(record.after, Host):
            self._see(record.after)

    def _see(self, host: Host) -> None:
        server = host.server
        self.hosts[host.id] = host
        if isinstance(server.role, Leader):
            self.led.add((host.id, server.current_term))
        self.longest[host.id] = max(self.longest[host.id], server.log.last_index)
        self.committed[host.id] = max(self.committed[host.id], server.commit_index)


Values = dict[str, int]
Claim = Callable[[Facts, Record, Values], bool]


def before(record: Record) -> Server:
    assert isinstance(record.before, Host)
    return record.before.server


def message(record: Record) -> object:
    assert isinstance(record.event, Delivered | Lost)
    return record.event.flight.message


def the_timeout_expired(_: Facts, record: Record, __: Values) -> bool:
    return isinstance(record.event, TimedOut)


def the_vote_was_free_and_the_log_new_enough(_: Facts, record: Record, values: Values) -> bool:
    voter, request = before(record), message(record)
    assert isinstance(request, RequestVoteRequest)
    is_free = voter.current_term < values["term"] or voter.voted_for in (0, values["other"])
    theirs = (request.last_log_term, request.last_log_index)
    return is_free and theirs >= (voter.log.last_term, voter.log.last_index)


def the_logs_agreed_before(_: Facts, record: Record, __: Values) -> bool:
    log, request = before(record).log, message(record)
    assert isinstance(request, AppendEntriesRequest)
    index = request.prev_log_index
    return index < log.snapshot_index or log.term_at(index) == request.prev_log_term


def the_follower_had_these_entries(facts: Facts, _: Record, values: Values) -> bool:
    return 0 < values["index"] <= facts.longest[values["other"]]


def a_majority_has_the_entry_on_disk(facts: Facts, record: Record, values: Values) -> bool:
    index, term = values["index"], values["term"]
    logs = {server: host.disk.durable.log for server, host in facts.hosts.items()}
    copies = [
        server
        for server, log in logs.items()
        if index <= log.snapshot_index or log.term_at(index) == term
    ]
    return is_quorum(copies, before(record).log.configuration or facts.initial)


def the_leader_had_committed_so_far(facts: Facts, _: Record, values: Values) -> bool:
    return values["index"] <= facts.committed[values["leader"]]


def the_leader_won_this_term(facts: Facts, _: Record, values: Values) -> bool:
    return (values["leader"], values["term"]) in facts.led


def the_sender_led_this_term(facts: Facts, _: Record, values: Values) -> bool:
    return (values["other"], values["their_term"]) in facts.led


def the_disk_has_everything(_: Facts, record: Record, __: Values) -> bool:
    assert isinstance(record.before, Host)
    return record.before.disk.durable == record.before.server.persistent


def the_receiver_is_down(facts: Facts, _: Record, values: Values) -> bool:
    return facts.hosts[values["me"]].status is Status.CRASHED


CLAIMS: dict[Reason, Claim] = {
    why.START_ELECTION: the_timeout_expired,
    why.GRANT_VOTE: the_vote_was_free_and_the_log_new_enough,
    why.STORE_ENTRIES: the_logs_agreed_before,
    why.COUNT_COPY: the_follower_had_these_entries,
    why.LEADER_COMMITS: a_majority_has_the_entry_on_disk,
    why.FOLLOWER_COMMITS: the_leader_had_committed_so_far,
    why.FOLLOW_LEADER: the_leader_won_this_term,
    why.HEAR_HEARTBEAT: the_leader_won_this_term,
    why.REJECT_STALE_LEADER: the_sender_led_this_term,
    faults.CRASH: the_disk_has_everything,
    faults.LOST["crashed"]: the_receiver_is_down,
}


def is_true(facts: Facts, record: Record, because: Explanation) -> bool:
    """Return whether an explanation is true. For an exception, the usual claim must be false."""
    claim = CLAIMS.get(because.reason)
    if claim is None:
        return True
    values = {key: value for key, value in because.values.items() if isinstance(value, int)}
    return claim(facts, record, values) is ("exception" not in values)


@pytest.mark.parametrize("seed", RUNS)
def test_explanations_in_random_runs_agree_with_the_state_of_the_servers(seed: int) -> None:
    history = run_random(seed, ACTS).history
    facts = Facts(history)
    for record in history.root.records():
        facts.note(record)
        untrue = [
            reason_sentence(explanation)
            for explanation in record.because
            if not is_true(facts, record, explanation)
        ]
        assert untrue == []


def test_the_explanation_of_a_crash_names_the_state_that_was_not_stored() -> None:
    world = a_world(3, disk_us=(ms(40), ms(40)))
    do(world, "timeout S1")
    (crash,) = do(world, "crash S1").because
    assert crash.values["lost"] == "its new term and its vote in this term"
    assert crash.values["was_writing"]
    assert world.hosts[1].server.current_term == 0


def test_the_explanation_of_a_crash_names_the_state_that_a_bug_did_not_store() -> None:
    world = a_world(3, variants=("vote_not_persisted",))
    do(world, "timeout S1")
    (crash,) = do(world, "crash S1").because
    assert crash.values["lost"] == "its new term and its vote in this term"
    assert not crash.values["was_writing"]


def test_a_server_that_ignores_a_damaged_disk_starts_with_an_empty_state() -> None:
    world = led_by(1, 3, variants=("corrupt_state_ignored",))
    do(world, "damage S2", "crash S2")
    (start,) = do(world, "restart S2").because
    assert start.reason is faults.START_EMPTY
    assert world.hosts[2].is_up
    assert world.hosts[2].server.log.last_index == 0


def test_the_explanation_of_a_repeated_command_differs_from_a_repeated_registration() -> None:
    """If a client repeats the request that opens a session, the servers can open several sessions."""
    command, registration = (
        reason_sentence(Explanation(RETRY, {"me": -1, "other": 1, "command": text})).split(". ")[1]
        for text in ("x=1", "register 2")
    )
    assert command != registration
