"""Tests of raftviz in the Turkish locale, in which the capital of "i" is not "I".

They need the sources of the locales of Linux. “.ci/run locale” installs them.
"""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

import raftviz

TURKISH = "tr_TR.UTF-8"
NAME = "İlk seçim ışığı"
START_QT = "from raftviz.ui.qapplication import application; application(screen=False)"

Python = Callable[..., str]


@pytest.fixture(scope="module")
def locales(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("locales")
    subprocess.run(["localedef", "-i", "tr_TR", "-f", "UTF-8", folder / TURKISH], check=True)
    return folder


@pytest.fixture
def python(locales: Path) -> Python:
    """Return a function that runs Python in the Turkish locale, and returns its output."""
    environment = {**os.environ, "LOCPATH": os.fspath(locales), "LC_ALL": TURKISH}

    def run(*arguments: str | Path) -> str:
        command = [sys.executable, *arguments]
        output = subprocess.check_output(command, env=environment, encoding="utf-8", timeout=300)
        return output.strip()

    return run


@pytest.fixture
def saved_run(tmp_path: Path) -> Path:
    path = tmp_path / f"{NAME}.raft"
    simulation = raftviz.Simulation(servers=3, seed=1)
    simulation.run_until("leader")
    simulation.save(path)
    return path


@pytest.mark.usefixtures("shipped")
def test_the_home_page_a_lesson_and_the_plots_open(python: Python, saved_run: Path) -> None:
    assert NAME in python("-m", "tests.locales.visit", saved_run)


def test_a_python_program_saves_a_picture(python: Python, saved_run: Path) -> None:
    picture = saved_run.with_suffix(".png")
    program = "import raftviz, sys; raftviz.open(sys.argv[1]).save(sys.argv[2])"
    python("-c", program, saved_run, picture)
    assert picture.read_bytes().startswith(b"\x89PNG")


def test_a_child_process_gets_the_locale_of_the_user(python: Python) -> None:
    parent = f"{START_QT}; import subprocess, sys; subprocess.run(sys.argv[1:])"
    child = "import locale, sys; print(locale.setlocale(locale.LC_CTYPE), sys.argv[1])"
    assert python("-c", parent, sys.executable, "-c", child, NAME) == f"{TURKISH} {NAME}"
