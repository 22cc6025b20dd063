"""Finding and compiling a Go lab."""

import threading
from contextlib import closing

import pytest

from raftviz.tools.check.go_lab import built_lab, source_files, toolchain
from raftviz.tools.check.go_lab.lab_program import run_cluster
from raftviz.tools.check.program import Ability, CheckCancelledError, ProgramError, Trouble
from tests.tools.check.go_labs import GO_RAFT, SWITCH, copy_lab, edit, require_go


def contents(folder):
    return {path: path.is_file() and path.read_bytes() for path in folder.rglob("*")}


def error_of(folder):
    with pytest.raises(ProgramError) as raised, built_lab(folder, threading.Event()):
        pass
    return raised.value


@pytest.mark.parametrize("year", [2023, 2025])
def test_the_folder_can_be_the_repository_or_src_or_the_package(tmp_path, year):
    package = copy_lab(tmp_path, year).resolve()
    (package / "raft_test.go").touch()
    expected = sorted(set(package.glob("*.go")) - {package / "raft_test.go"})
    assert [source_files(one) for one in (tmp_path, package.parent, package)] == [expected] * 3


def test_a_folder_without_a_lab_is_named(tmp_path):
    assert source_files(tmp_path) == []
    assert str(tmp_path) in str(error_of(tmp_path))


def test_a_lab_without_its_network_is_incomplete(tmp_path):
    src = copy_lab(tmp_path).parent
    (src / "labrpc").rename(src / "other")
    assert "labrpc" in str(error_of(tmp_path))


def test_missing_go_names_the_needed_version(monkeypatch):
    monkeypatch.setattr(toolchain.shutil, "which", lambda *_, **__: None)
    error = error_of(GO_RAFT)
    assert (error.trouble, "1.25" in str(error)) == (Trouble.MISSING, True)


def test_an_old_go_is_refused(monkeypatch):
    monkeypatch.setattr(toolchain.shutil, "which", lambda *_, **__: "go")
    monkeypatch.setattr(toolchain, "run_go", lambda *_: (True, ["go version go1.9.2 linux/amd64"]))
    error = error_of(GO_RAFT)
    assert (error.trouble, "1.9" in str(error)) == (Trouble.MISSING, True)


@pytest.mark.slow
@pytest.mark.parametrize("year", [2025, 2026])
def test_a_lab_runs_without_downloads_and_its_folder_stays_unchanged(tmp_path, monkeypatch, year):
    require_go()
    package = copy_lab(tmp_path / "my läb", year)
    (package / "raft_test.go").write_text("package raft\nbroken", "utf-8")
    (package / "server.go").write_text("package raft\nvar _ = missing\n", "utf-8")
    (package / "tool.go").write_text("package main\nfunc main() {}\n", "utf-8")
    edit(package.parent / "go.mod", r"\Z", "\nrequire example.invalid/later/lab v1.0.0\n")
    monkeypatch.setenv(SWITCH, "print")
    monkeypatch.setenv("GOFLAGS", "-race")
    before = contents(tmp_path)
    with built_lab(package, threading.Event()) as program, closing(program.open(3)) as group:
        assert run_cluster(group)
        assert group.restart(1)
        assert group.wait(1)
    assert contents(tmp_path) == before


@pytest.mark.slow
def test_a_compile_error_has_the_line_of_the_student(tmp_path):
    require_go()
    raft = copy_lab(tmp_path) / "raft.go"
    edit(raft, r"\Z", "var _ = misspelled\n")
    error = error_of(tmp_path)
    number = len(raft.read_text("utf-8").splitlines())
    assert error.trouble is Trouble.BUILD
    [line] = error.lines
    assert line.endswith(f"raft.go:{number}:9: undefined: misspelled")
    assert "raftviz-" not in line


@pytest.mark.slow
def test_a_lab_can_use_names_that_the_packages_of_the_driver_lack(tmp_path):
    require_go()
    edit(copy_lab(tmp_path) / "raft.go", r"\Z", "var _ = time.Kitchen\n")
    with built_lab(tmp_path, threading.Event()) as program:
        assert Ability.EXACT_TIME in program.abilities


@pytest.mark.slow
def test_a_missing_module_is_named(tmp_path):
    require_go()
    edit(copy_lab(tmp_path) / "raft.go", '"bytes"', '"bytes"\n_ "example.invalid/colors"')
    error = error_of(tmp_path)
    assert (error.trouble, "example.invalid/colors" in str(error)) == (Trouble.BUILD, True)


@pytest.mark.slow
def test_a_lab_that_stops_virtual_time_runs_in_real_time(monkeypatch):
    require_go()
    monkeypatch.setenv(SWITCH, "global-channel")
    with built_lab(GO_RAFT, threading.Event()) as program:
        assert program.abilities == {Ability.RESTART, Ability.APPLY}


def test_cancelling_ends_the_build(monkeypatch):
    require_go()
    cancelled, start = threading.Event(), toolchain.ChildProcess
    children = []

    def start_and_cancel(command, *others):
        children.append(start(command, *others))
        if "test" in command:
            cancelled.set()
        return children[-1]

    monkeypatch.setattr(toolchain, "ChildProcess", start_and_cancel)
    with pytest.raises(CheckCancelledError), built_lab(GO_RAFT, cancelled):
        pass
    assert children[-1].exit_code(60) not in {None, 0}
