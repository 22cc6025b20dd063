"""Tests that files of students can still import the names that they use."""

from importlib import import_module

import pytest

from raftviz.teaching.write_raft.exercises import NAMES

MODULES = {
    "log": ("Command", "Entry", "Log"),
    "messages": (
        "AppendEntriesRequest",
        "AppendEntriesResponse",
        "RequestVoteRequest",
        "RequestVoteResponse",
    ),
    "quorum": ("Configuration", "is_quorum", "majority", "quorum_index"),
    "server": ("Candidate", "Follower", "Leader", "Persistent", "ReplicationWindow", "Server"),
}
"""For each module of ``raftviz.raft``, the names that students import."""


@pytest.mark.parametrize("module", MODULES)
def test_students_can_import_a_name_from_its_module(module: str) -> None:
    found = import_module(f"raftviz.raft.{module}")
    assert [name for name in MODULES[module] if not hasattr(found, name)] == []


def test_the_names_in_students_files_come_from_these_modules() -> None:
    listed = {name for names in MODULES.values() for name in names}
    assert NAMES.keys() - listed == {"Collection"}
