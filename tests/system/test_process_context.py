"""Python files in the current folder do not replace modules that raftviz needs."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from raftviz.system.process_context import process_context
from tests.teaching.lessons.sample_lessons import CRASH, HEAD

POOL = """
from raftviz.system.worker_pools import ProcessPool

if __name__ == "__main__":
    pool = ProcessPool(1)
    print(pool.executor.submit(max, 1, 2).result())
    pool.close()
"""

LESSON_CHECK = """
import runpy
import sys

from raftviz import bootstrap

bootstrap.prepare = lambda arguments: None  # install nothing
sys.path.insert(0, "")  # as ``python -m`` does
sys.argv[:] = ["raftviz", "lessons", "check", "mine.md"]
runpy.run_module("raftviz", run_name="__main__")
"""


@pytest.fixture
def run(tmp_path_factory: pytest.TempPathFactory) -> Callable[[Path, str], str]:
    """Return a function that runs a program in a folder and returns its output.

    The program itself is in another folder, because Python imports modules from this folder.
    """

    def run(folder: Path, program: str) -> str:
        path = tmp_path_factory.mktemp("program") / "program.py"
        path.write_text(program)
        done = subprocess.run(
            [sys.executable, path],
            cwd=folder,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            check=True,
        )
        return done.stdout

    return run


def add_modules(folder: Path, names: frozenset[str]) -> None:
    for name in names:
        (folder / f"{name}.py").write_text(
            "print('imported:', __name__, flush=True)\nraise SystemExit"
        )


@pytest.mark.slow
def test_new_processes_import_no_modules_from_the_current_folder(
    run: Callable[[Path, str], str], tmp_path: Path
) -> None:
    add_modules(tmp_path, sys.stdlib_module_names)

    assert run(tmp_path, POOL) == "2\n"


@pytest.mark.long
def test_a_lesson_can_lie_beside_files_with_the_names_of_modules(
    run: Callable[[Path, str], str], tmp_path: Path
) -> None:
    add_modules(tmp_path, frozenset({"base64", "json", "random", "socket"}))
    picture = "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>"
    (tmp_path / "plan.svg").write_text(picture)
    (tmp_path / "mine.md").write_text(f"{HEAD}{CRASH}\n![a plan](plan.svg)\n")

    output = run(tmp_path, LESSON_CHECK)

    assert "imported:" not in output
    assert "plan.svg" not in output, "the picture could not be painted"


@pytest.mark.slow
def test_a_progress_bar_starts_no_process(run: Callable[[Path, str], str], tmp_path: Path) -> None:
    program = """
from multiprocessing.resource_tracker import _resource_tracker
from raftviz.system.progress_bar import progress_bar
list(progress_bar([1], disable=True))
print(_resource_tracker._fd)
"""
    assert run(tmp_path, program) == "None\n"


def test_programs_of_the_user_find_modules_in_their_own_folder(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delenv("PYTHONSAFEPATH", raising=False)
    process = process_context().Process()
    process.start()
    process.join()

    assert "PYTHONSAFEPATH" not in os.environ
