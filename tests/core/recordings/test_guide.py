"""Tests that the guide to recordings describes exactly the format that raftviz can read."""

import json
import re
from pathlib import Path

import pytest

from raftviz.core.recordings import clients_and_network as others
from raftviz.core.recordings import reader as reading
from raftviz.core.recordings import reasons
from raftviz.core.recordings.events import EVENTS
from raftviz.core.recordings.messages import FIELDS
from raftviz.core.recordings.server_changes import KEYS
from raftviz.raft.messages import MESSAGE_TYPES
from tests.core.recordings.recording_builder import read_bytes


@pytest.fixture
def guide(clone: Path) -> str:
    return (clone / "docs" / "sessions-and-recordings.md").read_text(encoding="utf-8")


def code_words(text: str) -> set[str]:
    """Return all words between backticks."""
    return set(re.findall(r"`([a-z_]+)`", text))


def section(guide: str, title: str) -> str:
    """Return the text between a heading and the next heading."""
    return guide.partition(f"## {title}\n")[2].partition("\n#")[0]


def test_raftviz_can_read_the_example_in_the_guide(clone: Path) -> None:
    guide = (clone / "docs" / "sessions-and-recordings.md").read_text(encoding="utf-8")
    example = guide.partition("```json\n")[2].partition("```")[0]
    found = read_bytes(example.encode())

    assert found.host(2).server.voted_for == 1
    assert found.violations == []


def test_the_guide_describes_the_fields_of_each_type_of_message(guide: str) -> None:
    rows = re.findall(r"^\| `([A-Z]\w+)` \| (.+) \|$", section(guide, "Messages"), re.MULTILINE)

    assert {name for name, _ in rows} == set(MESSAGE_TYPES)
    for name, fields in rows:
        assert code_words(fields) == set(FIELDS[MESSAGE_TYPES[name]])


def test_the_guide_describes_the_fields_of_each_kind_of_event(guide: str) -> None:
    rows = re.findall(r"^\| `(\w+)` \| [^|]+\| (.*)\|$", section(guide, "Events"), re.MULTILINE)
    common = frozenset.intersection(*EVENTS.values())

    assert {name for name, _ in rows} == {"kind", *EVENTS, "start", "branch", "bookmark"}
    for name, fields in rows:
        if name in EVENTS:
            assert EVENTS[name] - common == code_words(fields) - {
                "loss",
                "cut",
                "dropped",
                "crashed",
            }
    assert common - {"kind", "branch"} <= code_words(section(guide, "Events"))


def test_the_guide_describes_each_field_of_the_header(guide: str) -> None:
    assert code_words(section(guide, "Header")) >= reading._HEADER


def test_the_guide_describes_each_field_of_an_explanation(guide: str) -> None:
    fields = re.findall(r"^\| (`.+?) \|", section(guide, "Explanations"), re.MULTILINE)
    assert code_words(" ".join(fields)) == reasons.KEYS


def test_the_guides_describe_each_field_of_a_state(guide: str, clone: Path) -> None:
    formats = (clone / "docs" / "development" / "file-formats.md").read_text(encoding="utf-8")
    fields = code_words(section(guide, "State of a server"))
    fields |= code_words(section(formats, "The simulator's fields in a recording"))
    assert fields >= KEYS
    assert others.CLIENT.keys() | others.OPERATION | others.NETWORK.keys() <= fields
    assert reading._BRANCH - {"kind"} <= code_words(section(guide, "Branches"))


def test_each_line_of_the_included_recording_is_a_json_object(clone: Path) -> None:
    lines = (clone / "assets" / "traces" / "two-leaders.jsonl").read_text("utf-8").splitlines()
    assert all(isinstance(json.loads(line), dict) for line in lines)
