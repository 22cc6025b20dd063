"""Each reader of text files warns if it guesses the encoding."""

from contextlib import suppress

import pytest

from raftviz.extras.report.patterns.log_pattern import pattern_text
from raftviz.system.file_warnings import showing_file_warnings
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import GUESSED_ENCODING, encoded_lines
from raftviz.teaching.classes.class_plan import read_plan_bytes
from raftviz.teaching.exams.exam_file import read_exam
from raftviz.teaching.homework.roster import read_roster
from raftviz.teaching.lessons.library.source import read_bytes
from tests.cli.command_line import raftviz


def recorded_lines(path):
    return [*encoded_lines(path, 99)]


@pytest.mark.parametrize("encoding", ["cp1252", "utf-8", "utf-16"])
@pytest.mark.parametrize(
    "read", [read_bytes, read_plan_bytes, read_roster, read_exam, pattern_text, recorded_lines]
)
def test_only_a_guess_causes_a_warning_and_only_once(tmp_path, read, encoding):
    path, warnings = tmp_path / "a.txt", []
    path.write_bytes("Name\r\nJörg\r\nZoë\r\n".encode(encoding))
    with showing_file_warnings(warnings.append):
        for _ in range(2):
            with suppress(ScriptError):
                read(path)
    expected = GUESSED_ENCODING.format(name="a.txt", word="Jörg", line=2)
    assert warnings == ([expected] if encoding == "cp1252" else [])


def test_the_warning_changes_neither_the_json_nor_the_exit_code(tmp_path):
    path, text = tmp_path / "a.raft", "raft 1\ncluster 3\n# 王\n"
    path.write_bytes(text.encode())
    usual = raftviz("run", path, "--json")
    path.write_bytes(text.encode("gbk"))
    guessed = raftviz("run", path, "--json")
    assert GUESSED_ENCODING.format(name="a.raft", word="Íõ", line=3) in guessed.stderr
    assert (guessed.exit_code, guessed.stdout) == (0, usual.stdout)


def test_an_error_about_misread_signs_comes_with_the_warning(tmp_path):
    path = tmp_path / "a.txt"
    path.write_bytes("S1\N{FULLWIDTH COLON}1\nS2: 1".encode("gbk"))
    warning = GUESSED_ENCODING.format(name="a.txt", word="S1£º1", line=1)
    assert warning in raftviz("analyze", path).stderr
