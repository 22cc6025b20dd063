"""Processes with limited memory also run if the system refuses the limit, as macOS does."""

import resource
import subprocess
import sys

import pytest

from raftviz.system.memory_limit import limit_memory


def run(program: str) -> str:
    done = subprocess.run(
        [sys.executable, "-c", program],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return done.stdout


def test_a_process_cannot_use_more_memory_than_its_limit() -> None:
    program = "from raftviz.system.memory_limit import limit_memory; limit_memory(1 << 30); bytes(1 << 31)"
    assert "MemoryError" in run(program)


def test_a_process_runs_without_the_limit_if_the_system_refuses_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def refuse(*_: object) -> None:
        raise ValueError("current limit exceeds maximum limit")

    monkeypatch.setattr(resource, "setrlimit", refuse)
    limit_memory(1 << 30)


def test_pictures_are_painted_if_the_user_has_already_set_a_lower_limit() -> None:
    # A process cannot raise this limit, so the system refuses the limit of raftviz.
    program = """
import resource
from raftviz.lessons.pictures import paint_svgs
resource.setrlimit(resource.RLIMIT_AS, (2_000_000_000, 2_000_000_000))
print(len(paint_svgs([b"<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>"])))
"""
    assert run(program) == "1\n"
