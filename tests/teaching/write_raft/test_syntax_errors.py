"""Explain to students why Python cannot read their file."""

import pytest

from raftviz.teaching.write_raft.rule_file import NESTED_TOO_DEEPLY, UNKNOWN_REASON, reason_of


@pytest.mark.parametrize(
    "texts",
    [
        ("invalid syntax", "Expected one or more names after 'import'"),
        (
            "f-string: empty expression not allowed",
            "f-string: valid expression required before '}'",
        ),
        ("unterminated string literal", "unterminated f-string literal (detected at line 1)"),
        (
            "f-string: invalid syntax. Perhaps you forgot a comma?",
            "... Perhaps you forgot a comma?",
        ),
        (
            "duplicate argument 'v' in function definition",
            "duplicate parameter 'v' in function definition",
        ),
        (
            "non-default argument follows default argument",
            "parameter without a default follows parameter with a default",
        ),
    ],
)
def test_all_python_versions_have_the_same_explanation(texts: tuple[str, str]) -> None:
    old, new = (reason_of(SyntaxError(text)) for text in texts)
    assert old == new


@pytest.mark.parametrize("text", ["", "Parser stack overflowed"])
def test_a_parser_without_memory_has_one_explanation(text: str) -> None:
    assert reason_of(MemoryError(text)) == NESTED_TOO_DEEPLY


@pytest.mark.parametrize(
    ("code", "value"),
    [
        ("x = (1", "“(”"),
        ("x = 1)", "“)”"),
        ("x = (1]", "“(”"),
        ("x = “a”", "U+201C"),
        ("x =\u00a01", "U+00A0"),
        ("def f(v, v): pass", "“v”"),
        ("print 'x'", "“print”"),
        ("return 1", "“return”"),
        ("break", "“break”"),
        ("continue", "“continue”"),
        ("if x = 1: pass", "“==”"),
        ("y = a => b", "“>=”"),
        ("if a =< b: pass", "“<=”"),
        ("y = a && b", "“and”"),
        ("y = a || b", "“or”"),
        ("y = !a", "“not”"),
        ("y = ('=>'  # &&", "“(”"),
    ],
)
def test_the_explanation_names_the_wrong_part_of_the_code(code: str, value: str) -> None:
    with pytest.raises(SyntaxError) as caught:
        compile(code, "my_raft.py", "exec")
    assert value in reason_of(caught.value)


@pytest.mark.parametrize(
    "code",
    [
        "f(a b)",
        "if x\n pass",
        "x = 'a",
        "x = f'a",
        "x = '''a",
        "if x:\npass",
        "if x:\n  pass\n pass",
        "x = 1\n y = 1",
        "if x:\n\tpass\n        pass",
        "def f(a=1, b): pass",
        "f(a=1, b)",
        "try: pass",
    ],
)
def test_common_mistakes_have_an_explanation(code: str) -> None:
    with pytest.raises(SyntaxError) as caught:
        compile(code, "my_raft.py", "exec")
    assert reason_of(caught.value) != UNKNOWN_REASON
