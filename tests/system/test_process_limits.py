"""Child processes have limits and end with their parent, also if the system refuses a limit."""

import ctypes
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from raftviz.system.platforms import processes
from raftviz.system.platforms.processes import limit_memory, memory_of

RESOURCE_LIMITS = pytest.mark.posix("sets resource limits")


def run(program: str) -> str:
    """Return the output of a program, after all processes that can write to it have ended."""
    done = subprocess.run(
        [sys.executable, "-c", program],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
        timeout=120,
    )
    return done.stdout


@pytest.mark.not_in_wine("Wine does not limit memory")
@pytest.mark.skipif(processes.IS_MACOS, reason="macOS can refuse the limit")
def test_a_process_cannot_use_more_memory_than_its_limit() -> None:
    program = (
        f"from {processes.__name__} import limit_memory; limit_memory(1 << 30); bytes(1 << 31)"
    )
    assert "MemoryError" in run(program)


@RESOURCE_LIMITS
def test_a_process_runs_without_the_limit_if_the_system_refuses_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def refuse(*_: object) -> None:
        raise ValueError("current limit exceeds maximum limit")

    monkeypatch.setattr("resource.setrlimit", refuse)
    limit_memory(1 << 30)


@pytest.mark.long
@RESOURCE_LIMITS
def test_pictures_are_painted_if_the_user_has_already_set_a_lower_limit() -> None:
    # A process cannot raise this limit, so the system refuses the limit of raftviz.
    program = """
from raftviz.teaching.lessons.parsing.pictures import paint_svgs
from raftviz.system.platforms.processes import limit_memory
limit_memory(2_000_000_000)
print(len(paint_svgs([b"<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>"])))
"""
    assert run(program) == "1\n"


def test_the_memory_of_a_process_includes_its_data() -> None:
    data = b"x" * (64 << 20)
    assert memory_of(os.getpid()) > len(data)


def test_the_memory_on_macos_is_the_physical_footprint(monkeypatch: pytest.MonkeyPatch) -> None:
    def proc_pid_rusage(pid: int, flavor: int, usage: ctypes.Array[ctypes.c_uint64]) -> int:
        assert (pid, flavor, ctypes.sizeof(usage)) == (7, 0, 96)
        ctypes.c_uint64.from_buffer(usage, 72).value = 12345  # the offset of ri_phys_footprint
        return 0

    monkeypatch.setattr(processes, "IS_WINDOWS", False)
    monkeypatch.setattr(processes, "IS_MACOS", True)
    monkeypatch.setattr(ctypes, "CDLL", lambda _: SimpleNamespace(proc_pid_rusage=proc_pid_rusage))
    assert memory_of(7) == 12345


@pytest.mark.slow
def test_a_worker_ends_if_its_parent_is_killed() -> None:
    program = """
import os
from raftviz.system.process_context import process_context
worker = process_context().Process(target=exec, args=("import time; time.sleep(20); print('alive')",))
worker.start()
print("started", flush=True)
os._exit(0)
"""
    assert run(program) == "started\n"
