"""Code in a button is wrapped so that it stays readable."""

from raftviz.ui.base.widgets.buttons import code_lines

CODE = "def f(a):\n    return (\n        after.current_term != before.current_term\n    )"


def test_a_narrow_column_splits_no_name():
    lines = code_lines(CODE, 26)
    assert " ".join(lines).split() == CODE.split()
    assert max(map(len, lines)) <= 26


def test_a_wide_column_keeps_the_code_unchanged():
    assert code_lines(CODE, 80) == CODE.splitlines()


def test_the_rest_of_a_signature_is_indented_further_than_the_body():
    for letters in (26, 40):
        code = "def accepts_leader(current_term, leader_term):\n    return True"
        _, rest, *_, body = (len(line) - len(line.lstrip()) for line in code_lines(code, letters))
        assert rest >= body + 4
        assert "current_term," in " ".join(code_lines(code, letters)).split()
