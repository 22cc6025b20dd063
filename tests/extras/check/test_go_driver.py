"""The driver runs our own Raft in Go. One build serves all tests."""

import threading
from contextlib import ExitStack, closing

import attrs
import pytest

from raftviz.extras.check.go_lab import built_lab, seeded
from raftviz.extras.check.go_lab.lab_program import run_cluster
from raftviz.extras.check.program import Ability, Envelope, ProgramError, Trouble
from tests.extras.check.go_labs import GO_RAFT, SWITCH, place_of, require_go


@pytest.fixture(scope="module")
def program():
    require_go()
    with built_lab(GO_RAFT, threading.Event()) as built:
        yield built


@pytest.fixture
def group_with(program, monkeypatch):
    with ExitStack() as groups:

        def open_group(switch="", servers=(1,)):
            monkeypatch.setenv(SWITCH, switch)
            group = groups.enter_context(closing(program.open(3)))
            for server in servers:
                group.start(server)
            return group

        yield open_group


def vote_request(candidate, term=5):
    body = {"Term": term, "CandidateId": candidate - 1, "LastLogIndex": 0, "LastLogTerm": 0}
    return Envelope(candidate, 1, "Raft.RequestVote", body)


def grants_vote(group, candidate):
    group.send(vote_request(candidate))
    [reply] = group.wait(0.1)
    return reply.body["VoteGranted"]


def error_of(group):
    """Return what stops a server that receives a request, and whose own requests are lost."""

    def run():
        group.send(vote_request(2))
        while group.time_s < 10:
            for output in group.wait(1):
                group.lose(output)

    with pytest.raises(ProgramError) as raised:
        run()
    return raised.value


@pytest.mark.long
def test_a_lab_has_exact_time_and_restarts(program):
    assert program.abilities == {
        Ability.RESTART,
        Ability.APPLY,
        Ability.SERVICE,
        Ability.EXACT_TIME,
    }


@pytest.mark.parametrize(
    "habit", ["", "no-op", "call-self", "sleep-with-mutex", "poll-with-mutex", "print"]
)
def test_three_copies_apply_a_command_in_virtual_time(group_with, habit):
    assert run_cluster(group_with(habit, servers=()))


def test_waiting_without_an_output_takes_exactly_its_time(group_with):
    group = group_with("unfinished")
    assert (group.wait(600), group.time_s) == ([], 600)


def test_waiting_ends_at_the_first_outputs(group_with):
    group = group_with()
    requests = group.wait(60)
    assert sorted(request.receiver for request in requests) == [2, 3]
    assert 0.3 <= group.time_s <= 0.61


def test_a_reply_names_its_request_and_takes_no_time(group_with):
    group = group_with()
    id_ = group.send(vote_request(2))
    body = {"Term": 5, "VoteGranted": True}
    assert group.wait(1) == [Envelope(1, 2, "Raft.RequestVote.reply", body, reply_to=id_)]
    assert group.time_s == 0


def test_copies_that_take_their_seed_from_the_clock_have_different_timeouts(group_with):
    def first_candidates():
        return {envelope.sender for envelope in group_with(servers=(1, 2, 3)).wait(1)}

    assert any(len(first_candidates()) == 1 for _ in range(20))


def test_a_lost_call_fails_after_some_time(group_with):
    group = group_with("retry-at-once")
    request, before_s = group.wait(1)[0], group.time_s
    group.lose(request)
    [again] = group.wait(1)
    assert again == attrs.evolve(request, id=again.id)
    assert 0.001 < group.time_s - before_s < 0.1


@pytest.mark.parametrize(
    ("switch", "has_saved", "votes_again"),
    [
        ("", True, False),
        ("save-after-responding", True, True),
        ("nothing-saved", False, True),
    ],
)
def test_a_restart_keeps_what_was_saved_before_the_response(
    group_with, switch, has_saved, votes_again
):
    group = group_with(switch)
    assert grants_vote(group, 2)
    assert group.restart(1) == has_saved
    assert grants_vote(group, 3) == votes_again


def test_a_killed_server_may_keep_its_mutex(group_with):
    group = group_with("locked-after-kill")
    group.restart(1)
    while group.time_s < 5:
        for request in group.wait(1):
            group.lose(request)
    assert group.wait(1)


def test_a_server_may_hold_its_mutex_while_its_reply_is_delayed(group_with):
    group = group_with("call-with-mutex")
    id_ = group.send(vote_request(2))
    [request] = group.wait(1)
    assert group.wait(20) == []
    group.lose(request)
    assert id_ in [envelope.reply_to for envelope in group.wait(1)]


def test_prints_become_the_last_lines(group_with):
    group = group_with("print")
    assert grants_vote(group, 2)
    while "without an end" not in group.last_lines():  # Another thread reads them.
        group.wait(0)
    assert group.last_lines()[-2:] == ["from the logger", "without an end"]


def test_the_version_of_the_module_decides_what_loop_variables_mean(group_with):
    group = group_with("loop-variable")
    while not group.last_lines():
        group.wait(0)
    assert group.last_lines() == ["shared: true"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("switch", "trouble", "words"),
    [
        ("panic", Trouble.CRASH, "index out of range [1]"),
        ("fatal", Trouble.CRASH, ": term 7 is odd"),
        ("unlock-twice", Trouble.CRASH, "unlocked mutex"),
        ("deadlock", Trouble.HANG, "mutex"),
        ("endless-loop", Trouble.HANG, "loop"),
    ],
)
def test_a_trouble_names_its_line(group_with, switch, trouble, words):
    error = error_of(group_with(switch))
    assert error.trouble is trouble
    assert place_of(switch) in str(error)
    assert words in str(error)


@pytest.mark.long
@pytest.mark.parametrize(
    ("switch", "trouble", "words"),
    [
        ("exit", Trouble.CRASH, "3"),
        ("unknown-handler", Trouble.CRASH, "Raft.Missing"),
        ("make-never-returns", Trouble.HANG, "Make"),
        ("global-channel", Trouble.HANG, "goroutine"),
        ("flood-requests", Trouble.FLOOD, "requests"),
        ("flood-applies", Trouble.FLOOD, "applies"),
    ],
)
def test_a_trouble_names_its_cause(group_with, switch, trouble, words):
    error = error_of(group_with(switch))
    assert (error.trouble, words in str(error)) == (trouble, True), error


def test_a_hang_lists_where_the_goroutines_wait(group_with):
    lines = error_of(group_with("deadlock")).lines
    assert any(line.startswith(place_of("waiting")) and "mutex" in line for line in lines)


def test_a_panic_has_the_same_sentence_each_time_and_the_last_lines(group_with):
    first, second = error_of(group_with("panic")), error_of(group_with("panic"))
    assert str(first) == str(second)
    assert "before the panic" in first.lines


def test_a_value_of_the_wrong_type_is_not_understood(group_with):
    group = group_with()
    group.send(Envelope(2, 1, "Raft.RequestVote", {"Term": True}))
    with pytest.raises(ProgramError, match="Term") as raised:
        group.wait(1)
    assert raised.value.trouble is Trouble.NOT_UNDERSTOOD


@pytest.mark.long
def test_the_name_of_a_task_decides_the_random_timeouts(program):
    def first_timeout_s(name):
        with closing(seeded(program, name).open(3)) as group:
            group.start(1)
            group.wait(1)
            return group.time_s

    timeouts_s = [*map(first_timeout_s, "abcd")]
    assert len(set(timeouts_s)) > 1
    assert timeouts_s == [*map(first_timeout_s, "abcd")]
