"""Tests that the errors in patterns and mappings name the line of the mistake."""

import pytest

from raftviz.extras.check.dialect.mapping_file import read_mapping
from raftviz.extras.check.program import ProgramError
from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.system.input_errors import ScriptError

BEFORE = "# a “comment”\xa0\r\nfirst = 'it’s “correct”'\r\n"

LINES = [
    "unit =\xa0's'",
    "\u202funit = 's'",
    "unit = 's'\u3000",
    "unit = “s”",
    "unit = „s“",
    'unit = "s”',
    "unit = 's’ # seconds",
    "unit = ´s´",
    "un\u00adit = 's'",
    "unit = tr\u200bue",
    "unit = –1",
    "unit ＝ 's'",
]


@pytest.mark.parametrize("after", ["", "\nlast = 'x'\n", "\nlast = “x”\n"])
@pytest.mark.parametrize("line", LINES)
def test_a_pattern_names_the_line_of_a_typographic_character(line: str, after: str) -> None:
    with pytest.raises(ScriptError) as error:
        read_pattern(BEFORE + line + after, "own")
    assert error.value.line == 3


def test_a_mapping_names_the_line_of_a_typographic_character() -> None:
    with pytest.raises(ProgramError, match=r"line 2\b"):
        read_mapping("[entry]\ntype = “x”\n")


def test_lines_can_end_with_a_carriage_return() -> None:
    assert read_mapping("[entry.fields]\rTerm = 'term'\r")
