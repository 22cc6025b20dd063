"""The driver for programs that speak Maelstrom's JSON lines."""

import json
import threading
import time
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from raftviz.extras.check.maelstrom import maelstrom_program, troubles, wire
from raftviz.extras.check.maelstrom.clock import LOOK_S, FairClock
from raftviz.extras.check.maelstrom.group import WaitLimits
from raftviz.extras.check.maelstrom.launcher import MOST_PARALLEL, parallel_copies
from raftviz.extras.check.program import (
    CheckCancelledError,
    CommandApplied,
    Envelope,
    ProgramError,
    Trouble,
    ValueRead,
)
from raftviz.raft.log import Command
from raftviz.system.platforms.process_tree import ProcessorUse
from raftviz.system.platforms.python_command import python_command

RAFT = Path(__file__).with_name("python_raft.py")
HANGS_S = 120
PATIENT = WaitLimits(HANGS_S, HANGS_S)
X1 = Command("x=1")

SCRIPT = """
import json, sys
def send(dest, src="n0", **body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)
def receive():
    return json.loads(sys.stdin.readline())
def ready():
    send(receive()["src"], type="init_ok", in_reply_to=1)
"""


def raft(*switches):
    """Return the command of a server that never times out, unless a switch says so."""
    return python_command(str(RAFT), "--timeout", "600", *switches)


def script(code):
    return python_command("-c", f"{SCRIPT}{code}\nsys.stdin.read()")


@contextmanager
def running(command, folder=None, wait_limits=PATIENT):
    """Yield a program, and a group of three in which the first server runs."""
    with (
        maelstrom_program(command, folder, threading.Event(), wait_limits) as program,
        closing(program.open(3)) as group,
    ):
        group.start(1)
        yield program, group


def error_of(command, folder=None, wait_limits=PATIENT):
    """Return the error after some requests."""
    try:
        with running(command, folder, wait_limits) as (_, group):
            for _ in range(100):
                group.write(1, X1)
            group.wait(HANGS_S)
    except ProgramError as error:
        return error
    pytest.fail("no error")


def vote_request(id_=None):
    body = {"term": 5, "candidate_id": "n1", "last_log_index": 0, "last_log_term": 0}
    return Envelope(2, 1, "request_vote", body, id_)


@pytest.mark.slow
def test_a_response_names_its_request_even_if_the_id_is_0():
    with running(raft()) as (_, group):
        assert group.send(vote_request(0)) == 0
        body = {"term": 5, "vote_granted": True}
        assert group.wait(HANGS_S) == [Envelope(1, 2, "request_vote_res", body, None, 0)]


@pytest.mark.slow
def test_a_request_with_a_blank_in_reply_to_is_no_response_and_keeps_the_field():
    code = (
        "ready(); send('n1', type='a', in_reply_to=0); send('n1', type='b', got=receive()['body'])"
    )
    with running(script(code)) as (_, group):
        assert group.wait(HANGS_S) == [Envelope(1, 2, "a", {})]
        group.send(Envelope(2, 1, "a", {}))
        assert group.wait(HANGS_S)[0].body["got"]["in_reply_to"] == 0


@pytest.mark.slow
def test_a_message_to_itself_comes_back():
    code = "ready(); send('n0', type='tick'); send('n2', **receive()['body'])"
    with running(script(code)) as (_, group):
        assert group.wait(HANGS_S) == [Envelope(1, 3, "tick", {})]


@pytest.mark.slow
def test_responses_to_clients_become_outputs():
    code = """ready()
send(receive()['src'], type='error', code=20)
write = receive(); send(write['src'], type='write_ok')
send(receive()['src'], type='error', code=11)
send(receive()['src'], type='read_ok', value=write['body']['value'])"""
    outputs = []
    with running(script(code)) as (_, group):
        group.read(1)
        group.write(1, X1)
        group.read(1)
        group.read(1)
        while len(outputs) < 3 and (more := group.wait(HANGS_S)):
            outputs += more
    assert outputs == [ValueRead(1, None), CommandApplied(1, X1), ValueRead(1, X1)]


@pytest.mark.slow
def test_a_forwarded_request_keeps_its_client():
    code = """ready(); got = receive()
send('n1', got['src'], **got['body']) if got['dest'] == 'n0' else send(got['src'], type='write_ok')"""
    with running(script(code)) as (_, group):
        group.start(2)
        group.write(1, X1)
        group.send(*group.wait(HANGS_S))
        assert group.wait(HANGS_S) == [CommandApplied(2, X1)]


@pytest.mark.slow
def test_a_request_that_a_server_forwards_to_itself_is_no_other_text():
    code = "ready(); got = receive(); send('n0', got['src'], **got['body']); send('n1', type='a')"
    with running(script(code)) as (program, group):
        group.write(1, X1)
        assert group.wait(HANGS_S) == [Envelope(1, 2, "a", {})]
        assert not program.remarks()


@pytest.mark.slow
def test_waiting_for_another_group_does_not_count_as_time_of_a_group():
    with running(raft()) as (program, group), closing(program.open(3)) as other:
        real_s, before_s = time.monotonic(), group.time_s
        other.wait(0.1)
        assert group.time_s - before_s < time.monotonic() - real_s - 0.05
        assert other.time_s > 0.05


@pytest.mark.slow
def test_other_text_is_skipped_and_remarked():
    with running(raft("--misbehave", "other-text")) as (program, group):
        group.send(vote_request())
        assert group.wait(HANGS_S)[0].type == "request_vote_res"
        remarks = [(remark.trouble, remark.lines) for remark in program.remarks()]
    assert remarks == [(Trouble.OTHER_TEXT, ("received a message",))]


MESSAGE = json.dumps({"src": "n0", "dest": "n1", "body": {"type": "a"}}).encode()


@pytest.mark.parametrize(
    ("line", "count"),
    [
        (MESSAGE, 1),
        (MESSAGE + MESSAGE, 2),
        (b"\xef\xbb\xbf" + MESSAGE, 1),
        (b"sending " + MESSAGE, 0),
        (b'{"dest": "n1", "body": 5}', 0),
        (b"\xff", 0),
        pytest.param(b"[" * 100_000, 0, id="deep"),
    ],
)
def test_only_whole_messages_count(line, count):
    assert len(wire.messages_in(line)) == count


@pytest.mark.slow
def test_a_crash_has_the_same_sentence_in_each_run():
    first, second = (error_of(raft("--misbehave", "crash")) for _ in range(2))
    assert (first.trouble, str(first)) == (Trouble.CRASH, str(second))
    assert "RuntimeError" in str(first)
    assert "RuntimeError" in first.lines[-1]


@pytest.mark.parametrize(
    ("lines", "cause"),
    [
        (
            ["panic: index out of range", "goroutine 7 [running]:", "exit status 2"],
            "index out of range",
        ),
        (["raft.rb:9:in `x': no method (NoMethodError)", "    from raft.rb:20"], "no method"),
        (["thread 'main' (41) panicked at src/main.rs:3:5:", "no leader"], "src/main.rs:3:5"),
    ],
)
def test_a_crash_names_the_error_in_other_languages(lines, cause):
    assert cause in troubles.exit_sentence(2, lines, is_ready=True)


@pytest.mark.long
@pytest.mark.parametrize(
    ("misbehavior", "trouble"),
    [("flood", Trouble.FLOOD), ("long-line", Trouble.FLOOD), ("service", Trouble.NOT_UNDERSTOOD)],
)
def test_bad_behavior_is_named(misbehavior, trouble):
    assert error_of(raft("--misbehave", misbehavior)).trouble is trouble


@pytest.mark.slow
def test_a_program_that_stops_reading_hangs():
    with running(raft("--misbehave", "hang"), wait_limits=WaitLimits(HANGS_S, 0.05)) as (_, group):
        for _ in range(3):
            group.send(Envelope(2, 1, "filler", {"text": "x" * 200_000}))
        with pytest.raises(ProgramError) as caught:
            group.wait(HANGS_S)
    assert str(caught.value) == troubles.HANG


@pytest.mark.slow
def test_a_program_that_stops_reading_at_its_first_client_gets_a_hint():
    code = "import time; ready(); receive(); time.sleep(600)"
    with running(script(code), wait_limits=WaitLimits(HANGS_S, 0.05)) as (_, group):
        group.write(1, X1)
        for _ in range(3):
            group.send(Envelope(2, 1, "filler", {"text": "x" * 200_000}))
        with pytest.raises(ProgramError) as caught:
            group.wait(HANGS_S)
    assert str(caught.value) == troubles.HANG_AT_CLIENT


@pytest.mark.slow
def test_a_program_that_does_not_flush_gets_a_hint():
    error = error_of(script("receive()"), wait_limits=WaitLimits(0.05))
    assert str(error) == troubles.NO_OUTPUT


def test_a_program_that_prints_only_other_text_is_quoted():
    error = error_of(python_command("-c", "print('usage: raft PORT')"))
    assert (str(error), error.lines) == (troubles.ONLY_OTHER_TEXT, ("usage: raft PORT",))


@pytest.mark.parametrize("command", [["no-such-raft"], ["./no-such-raft"], []])
def test_a_missing_command_is_named(command):
    error = error_of(command)
    assert error.trouble is Trouble.MISSING
    assert all(word in str(error) for word in command)


def test_cancelling_ends_a_start():
    cancelled = threading.Event()
    threading.Timer(0.05, cancelled.set).start()
    with (
        pytest.raises(CheckCancelledError),
        maelstrom_program(script(""), None, cancelled, PATIENT),
    ):
        pass


@pytest.mark.slow
def test_copies_share_no_files_and_leave_none_although_the_path_is_relative(tmp_path):
    (tmp_path / "raft.py").write_bytes(RAFT.read_bytes())
    with running(python_command("raft.py", "--misbehave", "state-file"), tmp_path):
        assert [path.name for path in tmp_path.iterdir()] == ["raft.py"]


@pytest.mark.slow
def test_a_command_that_needs_its_folder_gets_it(tmp_path):
    (tmp_path / "type.txt").write_text("hello", encoding="utf-8")
    code = "text = open('type.txt').read(); ready(); send('n1', type=text)"
    with running(script(code), tmp_path) as (_, group):
        assert group.wait(HANGS_S)[0].type == "hello"


def test_copies_that_would_share_their_state_are_not_judged(tmp_path):
    (tmp_path / "settings").touch()
    error = error_of(script("open('settings'); open('n0.state', 'w'); ready()"), tmp_path)
    assert error.trouble is Trouble.NOT_UNDERSTOOD
    assert "n0.state" in str(error)


def test_fewer_copies_run_if_they_need_much():
    assert parallel_copies(0.02, 20 << 20, cores=2) == MOST_PARALLEL
    assert 2 <= parallel_copies(1.0, 20 << 20, cores=2) < MOST_PARALLEL / 2
    assert 2 <= parallel_copies(0.02, 1 << 30, cores=2) < MOST_PARALLEL / 2


def counted_share(running=0.0, waiting=0.0, *, is_runnable=False, overslept=1):
    """Return which share of the real time the clock counts, if a program runs and waits for these shares."""
    now_s = 0.0
    clock = FairClock(
        lambda: [ProcessorUse(running * now_s, waiting * now_s, is_runnable)], lambda: now_s
    )
    for _ in range(100):
        now_s += 1.01 * LOOK_S * overslept
        clock.advance(LOOK_S)
    return clock.time_s / now_s


def test_the_clock_counts_all_time_in_which_a_program_sleeps_or_gets_a_good_share():
    assert counted_share() == pytest.approx(1)
    assert counted_share(0.3, 0.7, is_runnable=True) == pytest.approx(1)


def test_the_clock_is_slow_but_never_stops_while_a_program_starves():
    assert 0 < counted_share(0.01, 0.99, is_runnable=True) < 0.2
    assert 0 < counted_share(is_runnable=True) < 0.2


def test_the_clock_is_slow_while_raftviz_oversleeps():
    assert counted_share(overslept=10) < 0.2
