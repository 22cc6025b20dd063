"""Pattern files of users: their keys, the forms of values, their mistakes and their limits."""

import pytest

from raftviz.extras.report.patterns.fact_values import NO_SERVER
from raftviz.extras.report.patterns.log_pattern import (
    LARGEST_PATTERN,
    LONGEST_EXPRESSION,
    MOST_LINE_PATTERNS,
    MOST_REPETITIONS,
    read_pattern,
)
from raftviz.system.input_errors import ScriptError
from tests.extras.report.patterns.line_facts import facts_of

LINE = "[[line]]\nexpression = 'x'\n"


def said(block: str, line: str) -> list:
    return facts_of(read_pattern(f"[[line]]\n{block}", "own"), line)


@pytest.mark.parametrize("word", ["-1", "None", "<nil>", "null", "18446744073709551615"])
def test_words_for_no_server(word):
    assert said("expression = '=(?P<voted_for>.+)'", f"vote={word}") == [{"voted_for": NO_SERVER}]


@pytest.mark.parametrize("name", ["0", "node-1"])
def test_names_that_resemble_no_server(name):
    assert said("expression = '=(?P<voted_for>.+)'", f"vote={name}") == [{"voted_for": name}]


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("300ms.", "300ms"),
        ("300", "300ms"),
        ("1.5s", "1500ms"),
        ("1h2m", "3720000ms"),
        ("...", None),
    ],
)
def test_durations(text, value):
    (facts,) = said("expression = '=(?P<election_timeout>.+)'", f"timeout={text}")
    assert facts.get("election_timeout") == value


@pytest.mark.parametrize("text", ["abc", "-1", "9" * 5_000, "²"], ids=range(4))
def test_a_number_that_cannot_be_read_is_unknown(text):
    assert said("expression = '=(?P<term>.+)'", f"term={text}") == [{}]


@pytest.mark.parametrize(
    "line", ["won last-term=1 term=2", 'won term="2"', '{"last-term":1,"term": 2,"m":"won"}']
)
def test_a_field_is_found_by_its_whole_key(line):
    assert said("contains = 'won'\nfields = { term = 'term' }", line) == [{"term": "2"}]


def test_a_line_can_say_several_things_about_its_server():
    block = "expression = '(?P<server>x)'\nalso = [{ expression = 'y', event = 'panic' }]"
    assert said(block, "x") == [{"server": "x"}]
    assert said(block, "x y") == [{"server": "x"}, {"server": "x", "event": "panic"}]


MISTAKES = {
    "nested brackets": ("title = " + "[" * 5_000, "nested"),
    "nested groups": (f"[[line]]\nexpression = '{'(' * 4_000}{')' * 4_000}'", "nested"),
    "large file": (LINE + "#" * LARGEST_PATTERN, f"{LARGEST_PATTERN:,}"),
    "many blocks": (LINE * (MOST_LINE_PATTERNS + 1), f"{MOST_LINE_PATTERNS:,}"),
    "long expression": (LINE.replace("'x", "'x" + "x" * LONGEST_EXPRESSION), f"{LONGEST_EXPRESSION:,}"),
    "repetitions": (LINE.replace("'x", "'((x{999}){999}){999}"), f"{MOST_REPETITIONS:,}"),
    "long number": ("title = " + "9" * 5_000, "TOML"),
    "flag of the time": ("time = '(?au)(?P<time>x)'\n" + LINE, "(?au)"),
    "rule": ("vote_can_move = 'yes'\n" + LINE, "vote_can_move"),
    "trust": ("trust = 'some'\n" + LINE, "free-text"),
    "fields": (LINE + "fields = 'term'", "fields"),
    "fact of a field": (LINE + "fields = { trem = 'term' }", "trem"),
    "also": (LINE + "also = [1]", "also"),
}  # fmt: skip


@pytest.mark.parametrize(("text", "cause"), MISTAKES.values(), ids=MISTAKES)
def test_a_mistake_gets_a_sentence_with_its_cause(text, cause):
    with pytest.raises(ScriptError) as raised:
        read_pattern(text, "own")
    assert cause in str(raised.value)
