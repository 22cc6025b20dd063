"""Tests of the encodings and line endings of text files."""

from pathlib import Path

import pytest

from raftviz.files.scenario_files import UnreadableError, read_scenario
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import decode_text, encoded_lines

TEXT = "# Überblick – “one crash” für 5 €\r\nraft 1\r\n"


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252"]
)
def test_the_encodings_of_text_editors_are_recognized(encoding: str) -> None:
    assert decode_text(TEXT.encode(encoding)) == TEXT


@pytest.mark.parametrize(
    ("encoding", "text"),
    [
        ("cp1251", "Лидер падает"),
        ("cp1253", "Ο αρχηγός"),
        ("cp1250", "Węzeł pełni rolę"),
        ("cp1254", "Lider değişti"),
        ("shift-jis", "リーダー"),
        ("gbk", "选举超时"),
    ],
)
def test_a_file_in_another_code_page_is_reported_with_its_line(encoding: str, text: str) -> None:
    with pytest.raises(ScriptError, match=r"encoding.*UTF-8") as caught:
        decode_text(f"raft 1\n# {text}\n".encode(encoding))
    assert caught.value.line == 2


def test_the_error_for_formatted_text_says_how_to_save_the_file(tmp_path: Path) -> None:
    file = tmp_path / "mine.rtf"
    file.write_bytes(rb"{\rtf1\ansi raft 1\par cluster 3}")
    with pytest.raises(UnreadableError, match="plain text"):
        read_scenario(str(file))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "utf-16-be"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_a_recording_can_have_the_encodings_and_line_endings_of_all_systems(
    tmp_path: Path, encoding: str, end: str
) -> None:
    path = tmp_path / "a"
    path.write_bytes(f'{{"é": 1}}{end}{{}}{end}'.encode(encoding))
    lines = [line.rstrip().decode() for line in encoded_lines(path, 99)]
    assert lines == ['{"é": 1}', "{}"]


def test_a_long_line_is_split(tmp_path: Path) -> None:
    path = tmp_path / "a"
    path.write_bytes(b"1234567\n")
    assert list(encoded_lines(path, 4)) == [b"12345", b"67\n"]
