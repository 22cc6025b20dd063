"""Read a student's file and find its rules, without executing it."""

from pathlib import Path

import pytest

from raftviz.teaching.write_raft.rule_file import (
    MAX_SIZE,
    NESTED_TOO_DEEPLY,
    UNKNOWN_REASON,
    RuleFileError,
    WrittenRule,
    find_rules,
    load_rule,
    read_rules,
)

FILE = "my_raft.py"


@pytest.mark.parametrize(
    ("text", "line", "part"),
    [
        ("x = 1\ndef may_vote(v, c)\n    return True", 2, ":"),
        ("def may_vote(v, c):\n    return True\n  x = 1", 3, ""),
        ("x = 1\nreturn 2", 2, "return"),
        ("x = " + "(" * 500 + "1" + ")" * 500, 1, NESTED_TOO_DEEPLY),
        ("x = " + "-" * 100_000 + "1", 1, NESTED_TOO_DEEPLY),
        ("x = 1\0", 1, "null byte"),
        ("def may_vote(v, c):\n    retrun True", 2, UNKNOWN_REASON),
    ],
    ids=["colon", "indentation", "return", "parentheses", "signs", "zero byte", "spelling"],
)
def test_invalid_python_is_reported_with_its_line(text: str, line: int, part: str) -> None:
    with pytest.raises(RuleFileError, match=f"^{FILE}, line {line}: .*{part}"):
        find_rules(text, FILE)


@pytest.mark.parametrize(
    ("text", "part"),
    [
        ("", FILE),
        ("def help_vote(): pass", FILE),
        ("def may_vot(v, c): return True", "“may_vote”"),
        ("async def may_vot(v, c): return True", "“may_vote”"),
    ],
)
def test_a_file_without_rules_is_reported(text: str, part: str) -> None:
    with pytest.raises(RuleFileError, match=part):
        find_rules(text, FILE)


def test_code_with_a_python_warning_is_accepted() -> None:
    assert find_rules("def may_vote(v, c): return v is 0", FILE)


@pytest.mark.parametrize(
    ("body", "is_written"),
    [
        ("raise NotImplementedError", False),
        ("raise NotImplementedError()", False),
        ("'A text.'\n raise NotImplementedError", False),
        ("pass", False),
        ("...", False),
        ("return True", True),
        ("if v: return True\n raise NotImplementedError", True),
    ],
)
def test_a_rule_is_written_if_it_contains_code(body: str, is_written: bool) -> None:
    found = find_rules(f"\ndef may_vote(v, c):\n {body}", FILE)
    assert found == [WrittenRule("may_vote", 2, is_written)]


def test_the_last_definition_of_a_rule_is_used() -> None:
    text = "def may_vote(v, c): pass\nmay_vote = lambda v, c: True"
    assert find_rules(text, FILE) == [WrittenRule("may_vote", 2, is_written=True)]


def test_a_file_can_begin_with_a_byte_order_mark(tmp_path: Path) -> None:
    path = tmp_path / FILE
    path.write_bytes("# é\n".encode("utf-8-sig"))
    assert read_rules(path) == "# é\n"


@pytest.mark.parametrize("encoding", ["utf-16", "utf-8-sig"])
def test_a_file_can_have_the_encodings_of_windows(tmp_path: Path, encoding: str) -> None:
    path = tmp_path / FILE
    path.write_bytes("# é\n".encode(encoding))
    assert read_rules(path) == "# é\n"


def test_a_file_in_an_unknown_encoding_is_reported(tmp_path: Path) -> None:
    path = tmp_path / FILE
    path.write_text("\n# Лидер\n", encoding="cp1251")
    with pytest.raises(RuleFileError, match=r"line 2.*UTF-8"):
        read_rules(path)


def test_a_file_that_is_too_large_is_reported(tmp_path: Path) -> None:
    path = tmp_path / FILE
    path.write_bytes(b"#" * (MAX_SIZE + 1))
    with pytest.raises(RuleFileError, match=FILE):
        read_rules(path)


@pytest.mark.parametrize("name", ["missing.py", ".", "zero\0byte.py"])
def test_a_path_that_is_not_a_file_is_reported(tmp_path: Path, name: str) -> None:
    with pytest.raises(RuleFileError, match="can't read"):
        read_rules(tmp_path / name)


def test_a_helper_may_have_the_name_of_a_rule_without_an_exercise() -> None:
    text = (
        "def entry_term(log, index): return log.term_at(index)\n"
        "def entries_match(log, index, term): return entry_term(log, index) == term\n"
    )
    assert [rule.name for rule in find_rules(text, "raft.py")] == ["entries_match"]


def test_a_rule_without_an_exercise_stays_a_rule_if_another_one_calls_it() -> None:
    text = (
        "def accepts_term(current_term, message_term): return message_term >= current_term\n"
        "def accepts_leader(mine, theirs): return accepts_term(mine, theirs)\n"
    )
    assert len(find_rules(text, "raft.py")) == 2


def test_a_file_can_define_a_dataclass_with_postponed_annotations() -> None:
    text = (
        "from dataclasses import dataclass\n"
        "@dataclass\nclass Vote:\n    cast: 'int'\n"
        "def may_vote(voted_for, candidate_id): return Vote(voted_for).cast in (0, candidate_id)\n"
    )
    assert load_rule(text, "raft.py", "may_vote")(0, 2)
