"""Tests of ``raftviz trace`` and of commands that read recordings."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from raftviz.core.recordings.shiviz import PARSER
from raftviz.files.scenario_files import UnreadableError
from raftviz.files.trace_files import Export, RecordingOpening, open_recording
from raftviz.resources import asset_path
from tests.cli.command_line import raftviz
from tests.core.sim.worlds import led_by, run

TWO_LEADERS = asset_path("traces") / "two-leaders.jsonl"


def as_json(*args: str | Path) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(raftviz("run", "--json", *args).stdout)
    return found


# Export


def test_the_trace_contains_every_event_of_the_scenario(tmp_path: Path) -> None:
    out = tmp_path / "run.jsonl"
    result = raftviz("trace", "leader-crashes", out)

    rows = [json.loads(line) for line in out.read_text(encoding="utf-8").splitlines()]
    events = as_json("leader-crashes")["events"]
    assert result.exit_code == 0
    assert result.output.startswith(f"Wrote {events:,} events to ")
    assert rows[0]["events"] == sum("number" in row for row in rows) == events


def test_a_recording_gives_the_same_result_as_its_scenario(tmp_path: Path) -> None:
    out = tmp_path / "run.jsonl"
    raftviz("trace", "partition", out)

    played, recorded = as_json("partition"), as_json(out)
    assert recorded.pop("time_ms") <= played.pop("time_ms")  # time can pass after the last event
    assert recorded == played


def test_the_file_extension_selects_the_format(tmp_path: Path) -> None:
    raftviz("trace", "quiet-cluster", tmp_path / "log.shiviz")
    raftviz("trace", "quiet-cluster", tmp_path / "log.txt", "--format", "shiviz")

    first, second = (tmp_path / name for name in ("log.shiviz", "log.txt"))
    assert first.read_text(encoding="utf-8").startswith(PARSER)
    assert first.read_bytes() == second.read_bytes()


def test_the_number_of_written_events_is_the_number_in_the_file(tmp_path: Path) -> None:
    out = tmp_path / "log.shiviz"
    output = raftviz("trace", "stale-read", out).output
    events = re.findall(r"^\S+ \{.*\}$", out.read_text(encoding="utf-8"), re.MULTILINE)
    assert output.startswith(f"Wrote {len(events)} events to ")


def test_an_unknown_file_extension_requires_the_format_option(tmp_path: Path) -> None:
    result = raftviz("trace", "quiet-cluster", tmp_path / "log.txt")
    assert result.exit_code == 2
    assert ".jsonl or .shiviz. Use --format to choose a format." in result.stderr
    assert not (tmp_path / "log.txt").exists()


@pytest.mark.slow
def test_a_different_seed_gives_a_different_trace(tmp_path: Path) -> None:
    raftviz("trace", "quiet-cluster", tmp_path / "a.jsonl")
    raftviz("trace", "quiet-cluster", tmp_path / "b.jsonl", "--seed", "9")
    assert (tmp_path / "a.jsonl").read_bytes() != (tmp_path / "b.jsonl").read_bytes()


def test_a_file_that_cannot_be_written_is_reported(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError) as missing:  # Each system has its own words for this.
        (tmp_path / "nowhere").stat()
    result = raftviz("trace", "quiet-cluster", tmp_path / "nowhere" / "x.jsonl")
    assert result.exit_code == 2
    assert f"x.jsonl: {missing.value.strerror}" in result.stderr
    assert "can't write" in result.stderr


def test_an_interrupted_export_keeps_the_old_file(tmp_path: Path) -> None:
    out = tmp_path / "old.jsonl"
    out.write_text("as it was", encoding="utf-8")
    export = Export(led_by(1).history, "", out, "jsonl")
    working = export.working()
    next(working)
    assert len(list(tmp_path.iterdir())) == 2
    working.close()

    assert out.read_text(encoding="utf-8") == "as it was"
    assert list(tmp_path.iterdir()) == [out]


def test_an_export_reports_its_progress(tmp_path: Path) -> None:
    world = led_by(1)
    run(world, 1_000)
    export = Export(world.history, "", tmp_path / "x.shiviz", "shiviz")
    progress = [export.progress for _ in export.working()]

    assert progress == sorted(progress)
    assert len(progress) > 3
    assert export.progress == 1.0


# Import


def test_the_summary_of_a_recording_shows_its_servers_and_violations() -> None:
    result = raftviz("run", TWO_LEADERS)

    assert result.exit_code == 1
    assert "A vote that was forgotten: 209.0 ms, 14 events" in result.output
    assert "  alpha leader     term 1    log ?     commit_index ?     ?" in result.output
    assert "VIOLATED at 206.5 ms: Vote Once: beta" in result.output


def test_the_json_output_is_null_for_state_missing_in_the_recording() -> None:
    result = as_json(TWO_LEADERS)
    server = result["servers"][0]

    assert (server["role"], server["current_term"], server["voted_for"]) == ("leader", 1, 1)
    assert server["log"] is server["commit_index"] is server["state_machine"] is None
    assert {"log", "commit_index", "durable", "timer"} <= set(server["unknown"])
    assert [v["property"] for v in result["violations"]] == ["vote_once", "election_safety"]


def test_a_recording_can_be_converted_to_a_shiviz_log(tmp_path: Path) -> None:
    raftviz("trace", TWO_LEADERS, tmp_path / "log.shiviz")
    log = (tmp_path / "log.shiviz").read_text(encoding="utf-8")
    assert '{"S1": 2, "S2": 2}' in log


def test_the_text_trace_of_a_recording_contains_its_events(tmp_path: Path) -> None:
    raftviz("run", TWO_LEADERS, "--trace", tmp_path / "trace.txt")
    words = (tmp_path / "trace.txt").read_text(encoding="utf-8")
    assert "155.000 note S2 beta was killed" in words


def test_a_seed_is_rejected_for_a_recording() -> None:
    result = raftviz("run", TWO_LEADERS, "--seed", "4")
    assert result.exit_code == 2
    assert "is a recording, so a seed has no effect" in result.stderr


@pytest.mark.parametrize(
    ("data", "words"),
    [
        (b"", "line 1, column 1: the file is empty"),
        (b'{"a": 1}\n', "line 1: this file isn't a recording"),
        (
            b'{"schema":"raftviz-trace","version":9,"servers":3}\n',
            "line 1: field “version”: this recording uses format version 9",
        ),
    ],
)
@pytest.mark.parametrize("command", [("run",), ("trace", "--format=jsonl"), ("screenshot",)])
def test_an_invalid_recording_is_reported_with_its_file_and_line(
    tmp_path: Path, command: tuple[str, ...], data: bytes, words: str
) -> None:
    bad = tmp_path / "bad.jsonl"
    bad.write_bytes(data)
    out = tmp_path / "out.png"
    args = {
        "run": (bad,),
        "trace": (bad, out),
        "screenshot": (out, "--session", bad),
    }[command[0]]

    result = raftviz(*command, *args)

    assert result.exit_code == 2
    assert result.stderr.startswith(f"raftviz: {bad}: {words}")
    assert result.stderr.count("\n") == 1
    assert not out.exists()


def test_missing_and_unreadable_recordings_are_reported(tmp_path: Path) -> None:
    with pytest.raises(UnreadableError, match="there's no file named"):
        open_recording(str(tmp_path / "none.jsonl"))
    with pytest.raises(UnreadableError, match="can't read"):
        open_recording(str(tmp_path))


def test_a_line_that_is_too_long_is_rejected(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("raftviz.files.trace_files.MAX_LINE", 1_000)
    monkeypatch.setattr("raftviz.core.recordings.schema.MAX_LINE", 1_000)
    endless = tmp_path / "endless.jsonl"
    endless.write_bytes(b"[" * 5_000)
    with pytest.raises(UnreadableError, match="the line is longer than"):
        open_recording(str(endless))


@pytest.mark.slow
def test_opening_a_recording_reports_the_progress(tmp_path: Path) -> None:
    raftviz("trace", "quiet-cluster", tmp_path / "run.jsonl")
    opening = RecordingOpening(str(tmp_path / "run.jsonl"))
    progress = [opening.progress for _ in opening.working()]

    assert progress == sorted(progress)
    assert len(progress) > 1
    assert opening.progress == 1.0
