"""Our own Raft in Go, in the layouts of the lab."""

import os
import re
import shutil
import threading
from functools import cache
from pathlib import Path

import pytest

from raftviz.extras.check.go_lab.toolchain import find_go
from raftviz.extras.check.program import ProgramError

GO_RAFT = Path(__file__).with_name("go_raft")
SWITCH = "RAFT_SWITCH"

_ANNOTATIONS = """package tester

import "github.com/anishathalye/porcupine"

var annotations []porcupine.Annotation

func Annotate(tag, description, details string) {
	annotations = append(annotations, porcupine.Annotation{Tag: tag, Description: description})
}
"""

_REMOTE_ANNOTATIONS = """package tester

type connection struct{ calls int }

func (c *connection) RPCMarshall(string, interface{}, interface{}) bool { c.calls++; return true }

var rpcc *connection

func Annotate(tag, description, details string) { rpcc.RPCMarshall("Annotate", tag, nil) }
"""


@cache
def _why_go_is_missing():
    try:
        find_go(threading.Event())
    except ProgramError as error:
        return str(error)
    return ""


def require_go():
    """Skip the test if Go is missing. With RAFTVIZ_REQUIRE_GO, as in CI, fail instead."""
    if reason := _why_go_is_missing():
        (pytest.fail if os.environ.get("RAFTVIZ_REQUIRE_GO") else pytest.skip)(reason)


def edit(file, pattern, replacement):
    text, count = re.subn(pattern, replacement, file.read_text("utf-8"))
    assert count, pattern
    file.write_text(text, "utf-8")


def copy_lab(repository, year=2023):
    """Write the lab as the course arranged it in a year, and return its package."""
    src = Path(shutil.copytree(GO_RAFT, repository / "src"))
    if year < 2025:
        return src / "raft"
    package = (src / "raft").rename(src / "raft1")
    for name, folder, declared in (
        ("persister.go", "tester1", "tester"),
        ("apply_message.go", "raftapi", "raftapi"),
    ):
        (src / folder).mkdir()
        edit((package / name).rename(src / folder / name), "package raft", f"package {declared}")
    raft = package / "raft.go"
    edit(src / "go.mod", "go 1.15", "go 1.22\n\nrequire github.com/anishathalye/porcupine v1.0.3")
    edit(raft, '"6.5840/labrpc"', r'\g<0>\ntester "6.5840/tester1"')
    edit(raft, r"\*Persister", "*tester.Persister")
    edit(raft, r"\) \*Raft \{", ') interface{} {\ntester.Annotate("S", "starts", "")')
    for file in package.glob("*.go"):
        if "ApplyMsg" in file.read_text("utf-8"):
            edit(file, "(?m)^package raft$", 'package raft\nimport "6.5840/raftapi"')
            edit(file, "ApplyMsg", "raftapi.ApplyMsg")
    (src / "tester1" / "annotation.go").write_text(_ANNOTATIONS, "utf-8")
    if year > 2025:
        (src / "tester1" / "annotation.go").unlink()
        (src / "tester1" / "annotator.go").write_text(_REMOTE_ANNOTATIONS, "utf-8")
        edit(raft, r"Kill\(\)", "stop()")
    return package


def place_of(switch):
    """Return the line that a comment marks with the name of a switch, such as ``troubles.go:12``."""
    [place] = [
        f"{file.name}:{number}"
        for file in (GO_RAFT / "raft").glob("*.go")
        for number, line in enumerate(file.read_text("utf-8").splitlines(), 1)
        if line.endswith(f"// {switch}")
    ]
    return place
