"""A server finds everything on its disk that it has saved."""

import tempfile
from pathlib import Path

import attrs
import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.live.database import Database
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent, Snapshot
from raftviz.raft.state_machine import KeyValueMachine, Replica

BLANK = Replica()
CONTENTS = st.sampled_from(
    [
        (Command("x=é", -1, 2, 3), None),
        (None, None),
        (None, Configuration((1, 2), (1, 2, 3), (4,))),
    ]
)
CHANGES = st.tuples(
    st.integers(0, 4),  # how many entries at the end are deleted
    st.lists(CONTENTS, max_size=5),  # the new entries
    st.integers(0, 3),  # how many entries a snapshot replaces
)


def _changed(state: Persistent, change: tuple[int, list[tuple[object, object]], int]) -> Persistent:
    deleted, contents, compacted = change
    log, term = state.log, state.current_term + 1
    log = log.truncate_from(max(log.snapshot_index, log.last_index - deleted) + 1)
    first = log.last_index + 1
    log = log.append(
        [Entry(index, term, *content) for index, content in enumerate(contents, first)]
    )
    state = attrs.evolve(state, current_term=term, voted_for=term % 3, log=log)
    index = log.snapshot_index + min(compacted, len(log))
    if index == log.snapshot_index:
        return state
    log = log.compact(index)
    replica = Replica(KeyValueMachine({"x": str(index)}), {-1: (index, "ok")})
    snapshot = Snapshot(index, log.snapshot_term, replica, log.configuration_at(index))
    return attrs.evolve(state, log=log, snapshot=snapshot)


@pytest.mark.slow
@given(st.lists(CHANGES, max_size=8))
def test_after_a_restart_the_state_is_the_last_saved_one(
    changes: list[tuple[int, list[tuple[object, object]], int]],
) -> None:
    with tempfile.TemporaryDirectory() as folder:
        path, state = Path(folder) / "raft.sqlite", Persistent()
        database = Database(path, BLANK, creates=True)
        for change in changes:
            state = _changed(state, change)
            database.save(state)
        database.close()
        again = Database(path, BLANK)
        assert again.saved == state
        again.close()


def test_an_installed_snapshot_replaces_a_log_that_does_not_match(tmp_path: Path) -> None:
    database = Database(tmp_path / "raft.sqlite", BLANK, creates=True)
    database.save(Persistent(1, 0, Log.of_terms(1, 1, 1, 1)))
    installed = Persistent(2, 0, Log((), 2, 2), Snapshot(2, 2, BLANK))
    database.save(installed)
    database.close()
    again = Database(tmp_path / "raft.sqlite", BLANK)
    assert again.saved == installed
    again.close()
