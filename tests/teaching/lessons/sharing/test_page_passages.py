"""What a web page learns about the texts of a passage."""

import pytest

from raftviz.teaching.lessons.sharing.page_passages import is_lasting


def test_a_definition_can_stay_beside_any_picture():
    assert is_lasting(["A [majority](word:majority) is more than half."])


@pytest.mark.parametrize("text", ["[Down](fact:crashed(S1))", "[It](entry:S1 2)", "![Logs](a.png)"])
def test_a_passage_with_a_fact_a_pointer_or_an_image_folds(text):
    assert not is_lasting(["Look.", text])
