"""Tests that the errors in patterns and mappings name the characters that text editors insert."""

import pytest

from raftviz.extras.check.dialect.mapping_file import read_mapping
from raftviz.extras.check.program import ProgramError
from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.system.input_errors import ScriptError

BEFORE = "# a “comment”\xa0\r\nfirst = 'it’s “correct”'\r\n"

LINES = {
    "unit =\xa0's'": "U+00A0",
    "\u202funit = 's'": "U+202F",
    "unit = 's'\u3000": "U+3000",
    "unit = “s”": "U+201C",
    "unit = „s“": "U+201E",
    'unit = "s”': "U+201D",
    "unit = 's’ # seconds": "U+2019",
    "unit = '''s’’’": "U+2019",
    "unit = ´s´": "U+00B4",
    "un\u00adit = 's'": "U+00AD",
    "unit = tr\u200bue": "U+200B",
    "unit = –1": "U+2013",
    "unit ＝ 's'": "U+FF1D",
}


@pytest.mark.parametrize("after", ["", "\nlast = 'x'\n", "\nlast = “x”\n"])
@pytest.mark.parametrize("line", LINES)
def test_a_pattern_names_the_character_and_its_line(line: str, after: str) -> None:
    with pytest.raises(ScriptError) as error:
        read_pattern(BEFORE + line + after, "own")
    assert (error.value.line, LINES[line] in error.value.message) == (3, True)


def test_a_mapping_names_the_character_and_its_line() -> None:
    with pytest.raises(ProgramError, match=r"Line 2\b.*U\+201C"):
        read_mapping("[entry]\ntype = “x”\n")


@pytest.mark.parametrize("line", ['unit = "a “b” c" d', 'unit = "a\xa0“b” c', "unit = s # it’s"])
def test_a_correct_character_is_not_blamed(line: str) -> None:
    with pytest.raises(ScriptError) as error:
        read_pattern(f"{BEFORE}{line}\n", "own")
    assert (error.value.line, "U+" in error.value.message) == (3, False)


def test_lines_can_end_with_a_carriage_return() -> None:
    assert read_mapping("[entry.fields]\rTerm = 'term'\r")
