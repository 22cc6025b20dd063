"""Child processes that crash, hang, flood or start further processes."""

import subprocess
import threading
import time

import pytest

from raftviz.extras.check.child_process import LONGEST_LINE, ChildProcess, LineQueue, OutputLine
from raftviz.extras.check.program import CheckCancelledError
from raftviz.system.platforms.files import lock
from raftviz.system.platforms.python_command import python_command

HANGS_S = 120

LOCKS_A_FILE = """
import sys, time
from raftviz.system.platforms.files import lock
file = open(sys.argv[1], "wb")
lock(file)
print("locked", flush=True)
time.sleep(600)
"""
STARTS_ITS_ARGUMENTS = "import subprocess, sys; subprocess.run(sys.argv[1:])"
OWNS_A_CHILD = """
import sys, threading, time
from raftviz.extras.check.child_process import ChildProcess, LineQueue
child = ChildProcess(sys.argv[1:], LineQueue(threading.Event()))
print(child.lines.get(600).text.decode(), flush=True)
time.sleep(600)
"""


def started(code, *arguments, **options):
    lines = LineQueue(threading.Event())
    return ChildProcess(python_command("-c", code, *arguments), lines, **options)


def all_lines(child):
    lines = []
    while (line := child.lines.get(HANGS_S)).text is not None:
        lines.append(line)
    return lines


def becomes_unlocked(path):
    """The system unlocks a file when its process ends."""
    end_s = time.monotonic() + HANGS_S
    with path.open("rb+") as file:
        while time.monotonic() < end_s:
            try:
                lock(file)
            except BlockingIOError:
                time.sleep(0.01)
            else:
                return True
    return False


def test_lines_arrive_without_their_ends_and_the_last_needs_none():
    with started(r"import sys; sys.stdout.buffer.write(input().encode() + b'\r\nb\nc')") as child:
        child.write(b"a")
        assert [line.text for line in all_lines(child)] == [b"a", b"b", b"c"]


@pytest.mark.slow
def test_a_long_line_is_cut_and_the_next_is_whole():
    with started(f"print('x' * {3 * LONGEST_LINE}); print('y')") as child:
        found = [(len(line.text), line.is_cut) for line in all_lines(child)]
    assert found == [(LONGEST_LINE, True), (1, False)]


def test_the_last_lines_are_plain_text():
    code = r"import sys; sys.stderr.buffer.write(b'old\n' * 99_999 + b'\x1b[31ma\x07b\xff\n\n'); sys.exit(3)"
    with started(code) as child:
        assert (child.exit_code(HANGS_S), child.last_lines(2)) == (3, ["old", "a b\ufffd"])


def test_writing_to_a_child_that_reads_nothing_fails_instead_of_blocking():
    with started("import time; time.sleep(600)") as child:
        assert not all(child.write(bytes(1 << 20)) for _ in range(20))


def test_a_full_queue_takes_no_more_lines():
    lines, closed = LineQueue(threading.Event()), threading.Event()
    lines.put([OutputLine(None, bytes(LONGEST_LINE))] * 5, closed)
    threading.Timer(0.05, closed.set).start()
    lines.put([OutputLine(None, b"more")], closed)
    assert len([*iter(lambda: lines.get(0), None)]) == 5


def test_cancelling_ends_the_wait_for_a_line():
    cancelled = threading.Event()
    threading.Timer(0.01, cancelled.set).start()
    with pytest.raises(CheckCancelledError):
        LineQueue(cancelled).get(HANGS_S)


@pytest.mark.posix("calls select on a pipe")
def test_line_by_line_a_buffered_reader_with_select_overlooks_nothing():
    code = "import select\nwhile select.select([0], [], []): print(input(), flush=True)"
    with started(code, line_by_line=True) as child:
        child.write(b"a")
        child.write(b"b")
        assert [child.lines.get(HANGS_S).text for _ in range(2)] == [b"a", b"b"]


@pytest.mark.slow
def test_closing_ends_a_grandchild(tmp_path):
    path = tmp_path / "lock"
    with started(STARTS_ITS_ARGUMENTS, *python_command("-c", LOCKS_A_FILE, str(path))) as child:
        assert child.lines.get(HANGS_S).text == b"locked"
    assert becomes_unlocked(path)


@pytest.mark.slow
@pytest.mark.posix("starts a session")
def test_closing_ends_a_grandchild_that_left_the_process_group(tmp_path):
    path, code = tmp_path / "lock", f"import os; os.setsid(){LOCKS_A_FILE}"
    with started(STARTS_ITS_ARGUMENTS, *python_command("-c", code, str(path))) as child:
        assert child.lines.get(HANGS_S).text == b"locked"
    assert becomes_unlocked(path)


@pytest.mark.slow
def test_a_child_ends_when_raftviz_is_killed(tmp_path):
    path = tmp_path / "lock"
    command = python_command("-c", OWNS_A_CHILD, *python_command("-c", LOCKS_A_FILE, str(path)))
    with subprocess.Popen(command, stdout=subprocess.PIPE) as owner:
        line = owner.stdout.readline()
        owner.kill()
    assert line.strip() == b"locked"
    assert becomes_unlocked(path)
