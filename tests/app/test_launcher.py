"""Tests of how the programs of the app start, and of how they start their children."""

import ast
import ctypes
import os
import subprocess
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

from app import launcher
from raftviz.cli import entry_point
from raftviz.system import terminal_command
from raftviz.system.platforms import python_command
from raftviz.teaching.write_raft import starting_code


@pytest.fixture
def window_program(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Let this process look like the window of the app, and return the path of its program."""
    program = tmp_path / "für Jörg" / "raftviz-window.exe"
    monkeypatch.setattr(sys, "executable", str(program))
    monkeypatch.setattr(python_command, "IS_APP", True)
    monkeypatch.setattr(terminal_command, "IS_APP", True)
    monkeypatch.setattr(launcher, "IS_LINUX", False)  # do not change the environment
    monkeypatch.setattr(launcher, "IS_WINDOWS", False)
    return program


def test_children_of_the_window_use_the_command_line(window_program: Path) -> None:
    command = python_command.python_command("-m", "a")

    assert command == [str(window_program.with_name("raftviz.exe")), "-P", "-m", "a"]


@pytest.mark.parametrize(
    ("program", "on_windows", "is_hidden"),
    [
        ("raftviz-window.exe", True, True),
        ("raftviz.exe", True, False),
        ("raftviz-window", False, False),
    ],
)
def test_only_children_of_a_program_without_a_console_hide_theirs(
    monkeypatch: pytest.MonkeyPatch, program: str, on_windows: bool, is_hidden: bool
) -> None:
    monkeypatch.setattr(sys, "executable", program)
    monkeypatch.setattr(python_command, "IS_WINDOWS", on_windows)

    assert bool(python_command.console_flags()) == is_hidden


def test_the_app_does_not_advise_pip(window_program: Path) -> None:
    assert "pip" not in python_command.installation_advice("distributed")


def test_printed_commands_have_the_path_of_the_command_line(window_program: Path) -> None:
    assert str(window_program.with_name("raftviz.exe")) in terminal_command.program()


def test_a_new_lab_file_is_valid_with_a_path_of_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(starting_code, "program", lambda: r"C:\Users\x\raftviz.exe")

    assert ast.get_docstring(ast.parse(starting_code.starting_file("a.py")))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["-c", "import sys; print(__name__, *sys.argv)", "a"], "__main__ -c a"),
        (["-m", "calendar", "1999", "2"], "February 1999"),
    ],
)
def test_the_launcher_takes_the_place_of_python(
    clone: Path, arguments: list[str], expected: str
) -> None:
    command = [sys.executable, "-m", "app.launcher", "-P", *arguments]

    assert expected in subprocess.check_output(command, cwd=clone, text=True)


def test_the_window_opens_dropped_files_and_can_print_without_a_console(
    window_program: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "argv", [str(window_program), "a.raft"])
    monkeypatch.setattr(sys, "stderr", None)
    monkeypatch.setattr(entry_point, "main", lambda: sys.stderr.write("→"))

    launcher.main()

    sys.stderr.close()
    assert sys.stderr.name == os.devnull
    assert sys.argv[1:] == ["open", "--in-window", "a.raft"]


@pytest.mark.parametrize("original", [None, "/mine"])
def test_other_programs_get_the_library_path_of_the_user(original: str | None) -> None:
    environment = {"LD_LIBRARY_PATH": "/app:/mine"}
    if original:
        environment["LD_LIBRARY_PATH_ORIG"] = original

    launcher.restore_library_path(environment)

    assert environment.get("LD_LIBRARY_PATH") == original


def test_on_windows_only_the_app_itself_searches_its_folder_for_libraries(
    window_program: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    windows = Mock()
    monkeypatch.setattr(launcher, "IS_WINDOWS", True)
    monkeypatch.setattr(ctypes, "windll", windows, raising=False)
    monkeypatch.setattr(os, "add_dll_directory", windows.add_dll_directory, raising=False)
    monkeypatch.setattr(sys, "_MEIPASS", "_internal", raising=False)
    monkeypatch.setattr(sys, "argv", ["raftviz", "-P", "-c", "pass"])

    launcher.main()

    windows.kernel32.SetDllDirectoryW.assert_called_once_with(None)
    windows.add_dll_directory.assert_called_once_with("_internal")
