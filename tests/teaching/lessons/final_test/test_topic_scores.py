"""The result of a test for each lesson that explains an answer."""

from raftviz.teaching.lessons.running.answers import result_of_test
from tests.teaching.lessons.final_test.sample_questions import QUESTION
from tests.teaching.lessons.sample_lessons import lesson

TEST = lesson(
    QUESTION.format(id="one", lesson="split-votes")
    + QUESTION.format(id="two", lesson="split-votes")
    + QUESTION.format(id="three", lesson="partitions")
)


def test_each_topic_of_a_test_has_a_separate_result() -> None:
    text = result_of_test(TEST, {"one": True, "two": False, "three": True})
    assert "You got 2 of 3" in text
    assert "(lesson:split-votes): 1 of 2" in text


def test_a_question_without_an_answer_counts_as_wrong() -> None:
    assert "(lesson:split-votes): 1 of 2" in result_of_test(TEST, {"one": True})


def test_the_result_links_only_to_lessons_with_mistakes() -> None:
    text = result_of_test(TEST, {"one": True, "three": True})
    assert "lesson:split-votes" in text
    assert "lesson:partitions" not in text
