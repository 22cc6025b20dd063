"""Tests that files of every version of the format still open.

Never change these files. If a newer simulator replays a file differently, add the file to ``CHANGED_EVENTS``
with the reason.
"""

from pathlib import Path

import pytest

from raftviz.core.scenario.parser import VERSION
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import Trace
from raftviz.core.session.session import Session
from raftviz.files.scenario_files import read_scenario
from raftviz.files.trace_files import open_recording
from raftviz.tools.search.random.campaign import extensions_used
from tests.files.session_files import FILES

SAVED_FILES = sorted(FILES.glob("version-*/*.raft"))

_HEARTBEATS = "0.1.0: a leader also sends heartbeats while it writes to its disk"

CHANGED_EVENTS = {"every-setting.raft": _HEARTBEATS, "somebody.raft": _HEARTBEATS}
"""Maps the names of files that replay differently to the version and the reason of the change."""


@pytest.mark.parametrize("path", SAVED_FILES, ids=lambda path: f"{path.parent.name}-{path.stem}")
class TestSavedFile:
    def test_a_file_opens_at_the_saved_cursor_position(self, path: Path) -> None:
        scenario = read_scenario(str(path))
        session = Session.of_scenario(scenario)
        assert scenario.look is not None
        assert session.branch.name == scenario.look.place.branch
        assert session.time_us == scenario.look.place.at.time_us

    def test_a_file_replays_with_the_same_events_as_when_it_was_saved(self, path: Path) -> None:
        scenario = read_scenario(str(path))
        assert any(isinstance(placed.statement, Trace) for placed in scenario.statements)
        player = ScenarioRunner(scenario)
        player.play()
        assert player.failures == []
        assert bool(player.replay_difference) == (path.name in CHANGED_EVENTS)

    def test_a_file_has_the_version_in_the_name_of_its_folder(self, path: Path) -> None:
        version = path.parent.name.removeprefix("version-")
        assert path.read_text(encoding="utf-8").startswith(f"raft {version}\n")


def test_every_version_of_the_format_has_a_file() -> None:
    assert {path.parent.name for path in SAVED_FILES} == {
        f"version-{n + 1}" for n in range(VERSION)
    }


def test_a_recording_with_extensions_still_contains_their_effects() -> None:
    """The recording was saved together with the session file of the same name."""
    history = open_recording(str(FILES / "version-1" / "extensions.jsonl")).history
    assert extensions_used(history.root.records()) == (
        "pre_vote",
        "check_quorum",
        "leadership_transfer",
        "learners",
        "members",
        "index_reads",
        "follower_reads",
        "lease_reads",
        "expired_sessions",
    )
