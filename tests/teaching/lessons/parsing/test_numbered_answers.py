"""Lines of a question that begin with a number."""

import pytest

from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.question_parser import parse_question


def question(text: str):
    return parse_question(Directive("predict", "Who wins?", text.splitlines(), 1), 3, (), "", {})


def test_answers_can_be_a_numbered_list():
    assert [option.text for option in question("1. [x] S1\n2. [ ] S2").options] == ["S1", "S2"]


@pytest.mark.parametrize("answers", ["- [x] S1\n- [ ] S2", "answer: leader"])
def test_a_number_can_continue_an_explanation(answers):
    assert question(f"{answers}\nbecause: It is term\n2. S1 wins.").because.endswith("2. S1 wins.")
