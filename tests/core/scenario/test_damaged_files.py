"""Tests of incomplete, damaged and malicious files."""

import re
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.scenario import runner as playing
from raftviz.core.scenario.parser import END_IS_MISSING, parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import decode_text
from tests.core.sim.worlds import HEAD, played

FILES = sorted((Path(__file__).resolve().parents[2] / "data").glob("version-*/*.raft"))

TEXTS = [path.read_text(encoding="utf-8") for path in FILES]

WHOLE = TEXTS[FILES.index(next(path for path in FILES if path.stem == "one-acknowledgement"))]

LINES = sorted({line for text in TEXTS for line in text.splitlines()})


def refusal(text: str) -> ScriptError | None:
    """Parse a scenario and play up to 500 events. Return the error, if any."""
    try:
        player = ScenarioRunner(parse_scenario(text))
        for _ in player.playing():
            if player.events > 500:
                break
    except ScriptError as error:
        return error
    return None


def unread(data: bytes) -> ScriptError | None:
    """Parse a scenario from bytes. Return the error, if any."""
    try:
        parse_scenario(decode_text(data))
    except ScriptError as error:
        return error
    return None


def is_told(error: ScriptError | None) -> bool:
    """Return whether there is no error, or its message is one line with a position."""
    return error is None or re.fullmatch(r"line \d+, column \d+: [^\n]+", str(error)) is not None


@pytest.mark.parametrize("part", range(0, 100, 3))
def test_an_incomplete_file_is_rejected(part: int) -> None:
    at = len(WHOLE.rstrip().removesuffix("end")) * part // 100
    error = refusal(WHOLE[:at])
    assert error is not None
    assert is_told(error)


def test_the_error_message_says_that_the_end_of_the_file_is_missing() -> None:
    text, _ = WHOLE.split("branch “one is lost”".replace("“", '"').replace("”", '"'))
    error = refusal(text.replace('look "one is lost" at 1207.747ms', 'look "main" at 1ms'))
    assert error is not None
    assert END_IS_MISSING in str(error)


@given(st.data())
def test_a_file_with_missing_duplicate_or_moved_lines_is_played_or_rejected(
    data: st.DataObject,
) -> None:
    lines = data.draw(st.sampled_from(TEXTS)).splitlines()
    for _ in range(data.draw(st.integers(1, 4))):
        at, to = (data.draw(st.integers(0, len(lines) - 1)) for _ in range(2))
        match data.draw(st.sampled_from(("lose", "double", "move", "other"))):
            case "lose" if len(lines) > 1:
                del lines[at]
            case "double":
                lines.insert(to, lines[at])
            case "move":
                lines.insert(to, lines.pop(at))
            case _:
                lines[at] = data.draw(st.sampled_from(LINES))
    assert is_told(refusal("\n".join(lines)))


@given(st.data())
def test_a_file_with_changed_characters_is_played_or_rejected(data: st.DataObject) -> None:
    text = data.draw(st.sampled_from(TEXTS))
    for _ in range(data.draw(st.integers(1, 5))):
        at = data.draw(st.integers(0, len(text) - 1))
        new = data.draw(st.sampled_from(' \n"#019aSms.>-|\0\x1b\u2028é') | st.characters())
        text = text[:at] + new + text[at + data.draw(st.integers(0, 3)) :]
    assert is_told(refusal(text))


@given(st.data())
def test_a_file_with_changed_bytes_is_parsed_or_rejected(data: st.DataObject) -> None:
    raw = bytearray(data.draw(st.sampled_from(TEXTS)).encode())
    for _ in range(data.draw(st.integers(1, 5))):
        raw[data.draw(st.integers(0, len(raw) - 1))] = data.draw(st.integers(0, 255))
    assert is_told(unread(bytes(raw)))


class TestHostile:
    def test_the_number_of_events_in_all_branches_is_limited(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(playing, "MAX_EVENTS", 5_000)
        branches = "".join(f'branch "{n}" from "main" at 0\nrun 2s\n' for n in range(30))
        with pytest.raises(ScriptError, match="has more than 5,000 events"):
            played(f"cluster 5\nrun 1s\n{branches}")

    @pytest.mark.parametrize("line", ["run 24h", "run 24s", "at 80000s", "step 1000000"])
    def test_the_number_of_events_in_a_statement_is_limited(
        self, monkeypatch: pytest.MonkeyPatch, line: str
    ) -> None:
        monkeypatch.setattr(playing, "MAX_EVENTS", 5_000)
        with pytest.raises(ScriptError):
            played(f"cluster 5 requests=1ms\n{line}\n")

    def test_the_wait_for_an_impossible_condition_is_limited(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(playing, "MAX_EVENTS", 5_000)
        with pytest.raises(ScriptError, match="has more than 5,000 events"):
            played("cluster 5 requests=1ms\nuntil term == 9 and term == 8 within 24s\n")

    def test_the_number_of_messages_in_flight_is_limited(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(playing, "MAX_MESSAGES", 2_000)
        flood = "cluster 51 latency=80000s election_timeout=2ms heartbeat=1ms"
        with pytest.raises(ScriptError, match="has more than 2,000 messages"):
            played(f"{flood}\nrun 1s\n")

    def test_the_number_of_branches_is_limited(self) -> None:
        branches = "".join(f'branch "{n}" from "main" at 0\n' for n in range(1_001))
        with pytest.raises(ScriptError, match="can have at most 1,000"):
            parse_scenario(f"{HEAD}cluster 1\nrun 1ms\n{branches}")

    def test_a_branch_cannot_start_after_the_end_of_its_parent(self) -> None:
        with pytest.raises(ScriptError, match="“main” ends at 5ms"):
            played('cluster 1\nrun 5ms\nbranch "b" from "main" at 5000s\n')
