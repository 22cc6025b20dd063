"""Finding and compiling a Go lab."""

import re
import threading
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.extras.check.go_lab import built_lab, source_files, toolchain
from raftviz.extras.check.go_lab.build import GO_FILES
from raftviz.extras.check.go_lab.imports import with_imports
from raftviz.extras.check.go_lab.lab_program import run_cluster
from raftviz.extras.check.program import Ability, CheckCancelledError, ProgramError, Trouble
from tests.extras.check.go_labs import GO_RAFT, SWITCH, copy_lab, edit, require_go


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
    assert [source_files(path) for path in (tmp_path, package.parent, package)] == [expected] * 3


def test_a_folder_without_a_lab_is_named(tmp_path):
    assert source_files(tmp_path) == []
    assert str(tmp_path) in str(error_of(tmp_path))


@pytest.mark.parametrize("name", ["", "raft.py", "absent"])
def test_a_program_in_another_language_is_told_the_command(tmp_path, name):
    (tmp_path / "raft.py").touch()
    assert "-- COMMAND" in str(error_of(tmp_path / name))


def test_several_labs_in_a_folder_are_named(tmp_path):
    labs = [copy_lab(tmp_path / name) for name in ("A3", "A4")]
    assert all(str(lab) in str(error_of(tmp_path)) for lab in labs)


def test_only_imports_are_changed():
    source = '/*\ntype "a"\n*/\npackage p\nimport (. "a"; b `a`) // "a"\nvar c = "a"'
    changed = '/*\ntype "a"\n*/\npackage p\nimport (. "A"; b `A`) // "a"\nvar c = "a"'
    assert with_imports(source, str.upper) == changed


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


@pytest.mark.long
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


@pytest.mark.long
@pytest.mark.parametrize("prefix", ["", "../"])
def test_a_lab_without_a_module_and_without_labgob_runs_unchanged(tmp_path, prefix):
    require_go()
    src = copy_lab(tmp_path).parent
    (src / "go.mod").unlink()
    (src / "labgob").rename(src / "codec")
    for file in src.rglob("*.go"):
        text = file.read_text("utf-8").replace("6.5840/labgob", "6.5840/codec")
        file.write_text(text.replace('"6.5840/', f'"{prefix}'), "utf-8")
    edit(src / "labrpc" / "labrpc.go", r"\tdone .*\n", "")
    before = contents(tmp_path)
    with built_lab(tmp_path, threading.Event()) as program, closing(program.open(3)) as group:
        assert run_cluster(group)
    assert contents(tmp_path) == before


@pytest.mark.long
@pytest.mark.parametrize("package", ["sync", "time"])
def test_a_replacement_has_all_names_in_the_lists_of_go(package):
    require_go()
    go = toolchain.find_go(threading.Event())
    _, [root] = toolchain.run_go([go, "env", "GOROOT"], None, threading.Event())
    listed = "".join(file.read_text("utf-8") for file in Path(root, "api").glob("go1*.txt"))
    own = "".join(file.read_text("utf-8") for file in (GO_FILES / package).glob("*.go"))
    names = set(re.findall(rf"(?m)^pkg {package}, (?:const|var|func|type) (\w+)", listed))
    methods = set(re.findall(rf"(?m)^pkg {package}, method \(\*(\w*Mutex)\) (\w+)", listed))
    assert names
    assert names <= set(re.findall(r"(?m)^(?:func |type |\t(?=\w+ += ))(\w+)", own))
    assert methods <= set(re.findall(r"(?m)^func \(\w+ \*(\w+)\) (\w+)", own))


@pytest.mark.long
def test_a_lab_that_shares_a_mutex_with_another_package_keeps_virtual_time(tmp_path):
    require_go()
    package = copy_lab(tmp_path)
    (package.parent / "guard").mkdir()
    (package.parent / "guard" / "guard.go").write_text(
        'package guard\nimport "sync"\nfunc Use(*sync.Mutex) {}\n', "utf-8"
    )
    (package / "use.go").write_text(
        'package raft\nimport ("sync"; "6.5840/guard")\nfunc init() { guard.Use(&sync.Mutex{}) }\n',
        "utf-8",
    )
    with built_lab(tmp_path, threading.Event()) as program:
        assert Ability.EXACT_TIME in program.abilities


@pytest.mark.long
@pytest.mark.parametrize(
    ("path", "requirement", "advice"),
    [
        ("example.invalid/colors", "", "go get example.invalid/colors"),
        ("example.invalid/colors", "require example.invalid/colors v1.0.0", "go mod download"),
        ("6.5840/colors", "", "folder"),
    ],
)
def test_a_missing_import_is_named_with_the_way_to_get_it(tmp_path, path, requirement, advice):
    require_go()
    package = copy_lab(tmp_path)
    edit(package.parent / "go.mod", r"\Z", f"\n{requirement}\n")
    (package / "colors.go").write_text(f'package raft\nimport _ "{path}"\n', "utf-8")
    error = error_of(tmp_path)
    assert (error.trouble, path in str(error), advice in str(error)) == (Trouble.BUILD, True, True)


@pytest.mark.long
def test_a_lab_for_a_later_go_names_this_version(tmp_path):
    require_go()
    edit(copy_lab(tmp_path).parent / "go.mod", "go 1.15", "go 1.999")
    assert "1.999" in str(error_of(tmp_path))


@pytest.mark.long
def test_a_changed_network_is_not_called_a_compile_error(tmp_path):
    require_go()
    edit(copy_lab(tmp_path).parent / "labrpc" / "labrpc.go", "endname", "name")
    assert "labrpc" in str(error_of(tmp_path))


@pytest.mark.long
def test_a_lab_that_stops_virtual_time_runs_in_real_time(monkeypatch):
    require_go()
    monkeypatch.setenv(SWITCH, "global-channel")
    with built_lab(GO_RAFT, threading.Event()) as program:
        assert Ability.EXACT_TIME not in program.abilities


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
