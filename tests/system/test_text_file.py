"""Tests of the encodings and line endings of text files."""

import re
from pathlib import Path

import pytest

from raftviz.files.scenario_files import UnreadableError, read_scenario
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import NOT_UTF_8, decode_text, encoded_lines

TEXT = "# Überblick – “one crash” für 5 €\r\nraft 1\r\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
def test_the_encodings_of_text_editors_are_recognized(encoding: str) -> None:
    assert decode_text(TEXT.encode(encoding)) == TEXT


@pytest.mark.parametrize(
    ("encoding", "text"),
    [
        ("cp1252", "Überblick"),
        ("cp1254", "Aslı Yıldız"),
        ("cp1251", "Лидер падает"),
        ("cp1253", "Ο αρχηγός"),
        ("cp1250", "Węzeł pełni rolę"),
        ("cp1254", "Lider değişti"),
        ("shift-jis", "リーダー"),
        ("gbk", "选举超时"),
    ],
)
def test_a_file_in_a_code_page_is_reported_with_its_line(encoding: str, text: str) -> None:
    with pytest.raises(ScriptError, match=re.escape(NOT_UTF_8)) as caught:
        decode_text(f"raft 1\n# {text}\n".encode(encoding))
    assert caught.value.line == 2


@pytest.mark.parametrize("start", [b"", b"\xef\xbb\xbf"])
@pytest.mark.parametrize("end", [b"\n", b"\r\n", b"\r"])
def test_the_refusal_points_at_the_first_invalid_byte(start, end):
    with pytest.raises(ScriptError) as caught:
        decode_text(start + b"raft 1" + end + "# é".encode() + b"\xe9 ")
    assert (caught.value.line, caught.value.column) == (2, 4)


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
