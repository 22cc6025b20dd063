"""A command is measured and ended together with the processes that it starts."""

import sys
from collections.abc import Iterator

import pytest

from raftviz.system.platforms import process_tree
from raftviz.system.platforms.process_tree import ProcessTree
from raftviz.system.platforms.processes import memory_of, set_paused

pytestmark = pytest.mark.slow

DATA_BYTES = 64 << 20
WORK_S = 0.3

WORKER = f"""
import time
data = b"x" * {DATA_BYTES}
while time.process_time() < {WORK_S} + 0.05:
    pass
print("ready", flush=True)
time.sleep(60)
print("alive")
"""
LAUNCHER = f"""
import subprocess, sys
subprocess.run([sys.executable, "-c", {WORKER!r}], stdout=sys.stdout, start_new_session=True)
"""


@pytest.fixture
def tree() -> Iterator[ProcessTree]:
    """Yield a tree whose second process has left the process group and done its work."""
    tree = ProcessTree([sys.executable, "-c", LAUNCHER], None, None)
    with tree.root:
        try:
            assert tree.root.stdout.readline()
            yield tree
        finally:
            tree.end()


def test_the_memory_includes_descendants(tree) -> None:
    assert tree.memory() > DATA_BYTES


@pytest.mark.not_in_wine("Wine does not measure the time of a job")
@pytest.mark.parametrize("is_linux", sorted({process_tree.IS_LINUX, False}))
def test_the_processor_time_includes_descendants(tree, monkeypatch, is_linux: bool) -> None:
    monkeypatch.setattr(process_tree, "IS_LINUX", is_linux)
    assert tree.processor_use().running_s > WORK_S


def test_a_descendant_that_has_left_the_process_group_is_ended(tree) -> None:
    tree.end()
    assert tree.root.stdout.read() == b""  # returns when no process can write to the pipe


def test_an_ended_process_uses_no_memory(tree) -> None:
    tree.end()
    assert (tree.memory(), memory_of(tree.root.pid)) == (0, 0)


def test_pausing_an_ended_process_raises_an_os_error(tree) -> None:
    tree.end()
    with pytest.raises(OSError, match=str(tree.root.pid)):
        set_paused(tree.root.pid, is_paused=True)
