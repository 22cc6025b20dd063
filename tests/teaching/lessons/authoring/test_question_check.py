"""Tests of the errors that the lesson checker reports about questions."""

import pytest

from raftviz.teaching.lessons.authoring.answer_checks import VISIBLE_ANSWER
from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.parsing.parser import read_lesson
from tests.teaching.lessons.sample_lessons import HEAD


def faults(question: str, then: str = "") -> list[str]:
    """Return the errors of a question. S1 is the leader of three servers in term 2."""
    body = f"\n# A step\n\nS1 leads.\n\n```{{predict}} {question}\n```\n"
    if then:
        body += f"\n```{{do}}\n{then}\n```\n"
    found = check_lesson(lambda seed: read_lesson(HEAD + body, "test", seed=seed), {"test"})
    return [fault.sentence for fault in found]


class TestVisibleAnswers:
    @pytest.mark.parametrize(
        "question",
        [
            "Who leads?\nanswer: leader\nwithin: 1 ms",
            "Who leads in a moment?\nanswer: leader\nwithin: 100 ms",
            "Who leads when it leads?\nanswer: leader\nuntil: any_leader",
            "Does S1 lead?\n- [x] Yes\n- [ ] No\ncheck: leader == S1\nwithin: 1 ms",
            "Does S1 lead?\n- [x] Yes\n- [ ] No\ncheck: leader == S1\nuntil: any_leader",
            (
                "What is S3?\n- A follower `if S3.role == 'follower'`\n- A leader `if leader == S3`\n"
                "until: leader == S3\nwithin: 200 ms"
            ),
        ],
    )
    def test_a_question_about_the_displayed_state_is_reported(self, question: str) -> None:
        (fault,) = faults(question)
        assert fault.startswith(VISIBLE_ANSWER)

    @pytest.mark.parametrize(
        "lines",
        [
            'check: not committed("x=1")',
            "check: S2.commit_index == 0",
            "check: can_win(S2)",
            "check: leader == S1\nyou: S2",
        ],
    )
    def test_an_answer_that_the_screen_hides_is_not_reported(self, lines: str) -> None:
        assert faults(f"Is it so?\n- [x] Yes\n- [ ] No\n{lines}\nwithin: 1 ms") == []

    def test_an_answer_that_is_already_visible_is_reported_even_if_time_passes(self) -> None:
        (fault,) = faults("Who leads?\nanswer: leader\nwithin: 1 ms", then="run 20ms")
        assert fault.startswith(VISIBLE_ANSWER)

    def test_a_question_can_ask_for_the_effect_of_an_action(self) -> None:
        question = "Who leads when S3 is down?\nanswer: leader\nwithin: 100 ms"
        assert faults(question, then="crash S3") == []

    def test_a_question_can_ask_whether_an_event_will_happen(self) -> None:
        question = "Will S3 time out?\n- [ ] Yes\n- [x] No\ncheck: leader == S1\n"
        assert faults(question + "until: candidates >= 1\nwithin: 300 ms") == []

    def test_a_question_can_ask_for_the_state_after_an_event(self) -> None:
        question = "Who leads after the next heartbeats?\nanswer: leader\n"
        assert faults(question + "until: in_flight(Heartbeat) == 2") == []


class TestNumbersInExplanations:
    @pytest.mark.parametrize(
        ("because", "words"),
        [
            ("Two. S2 did not answer.", "not the correct answer, “3”"),
            ("Three of five have it.", "“of 5”, but the cluster has 3 servers"),
            ("Three: they are in term 4.", "mentions term 4, but the highest term is 2"),
            ("Three, up to index 12.", "mentions index 12, but the longest log ends at 2"),
        ],
    )
    def test_a_wrong_number_in_an_explanation_is_reported(self, because: str, words: str) -> None:
        (sentence,) = faults(COPIES + f"because: {because}", then="request x=1")
        assert words in sentence

    @pytest.mark.parametrize(
        "because",
        [
            "All of them.",
            "Three of three: S1 sent x=1 to the one and to the other.",
            "S1 and 2 others make three. They store x=1 at index 2 in term 2.",
        ],
    )
    def test_correct_numbers_in_an_explanation_are_accepted(self, because: str) -> None:
        assert faults(COPIES + f"because: {because}", then="request x=1") == []

    def test_the_explanation_must_contain_the_number_of_the_correct_answer(self) -> None:
        question = (
            "How many hold x=1?\n- Two `if copies('x=1') == 2`\n- Three `if copies('x=1') == 3`\n"
            "until: committed('x=1') and logs_agree\nbecause: "
        )
        assert faults(question + "Three, as always.", then="request x=1") == []
        (sentence,) = faults(question + "Two are enough.", then="request x=1")
        assert "not the correct answer, “Three”" in sentence


COPIES = "How many hold x=1?\nanswer: copies('x=1')\nuntil: committed('x=1') and logs_agree\n"
"""The answer is 3."""


def test_an_answer_that_refers_to_other_answers_needs_a_fixed_order() -> None:
    question = "Who runs?\n- S1 `if leader == S2`\n- All of the above `if crashed(S3)`\n"
    then = "crash S3"
    (fault,) = faults(question, then)
    assert "“All of the above”" in fault
    assert "“shuffle: no”" in fault
    assert faults(question + "shuffle: no", then) == []


def test_the_lesson_checker_reports_the_errors_of_all_questions() -> None:
    steps = "".join(
        f"\n# {name}\n\nS1 leads.\n\n```{{predict}} {name}: who?\nanswer: leader\nwithin: 1 ms\n```\n"
        for name in ("First", "Second")
    )
    found = check_lesson(lambda seed: read_lesson(HEAD + steps, "test", seed=seed), {"test"})
    assert [fault.line for fault in found] == [12, 21]


class TestBeliefs:
    QUESTION = "Who leads after the crash?\n- Not S1 `if leader == S2 or leader == S3`{}\n- S1 `if leader == S1`{}\nuntil: any_leader"

    def test_a_correct_answer_cannot_imply_a_variant(self) -> None:
        (sentence,) = faults(self.QUESTION.format(" `believes: no_log_check`", ""), then="crash S1")
        assert "no_log_check" in sentence

    def test_a_wrong_answer_can_imply_a_variant(self) -> None:
        question = self.QUESTION.format("", " `believes: no_log_check`")
        assert faults(question, then="crash S1") == []


class TestAdvice:
    @pytest.mark.parametrize(
        "question",
        [
            "Will S2 receive a heartbeat?\n- [x] Yes\n- [ ] No\ncheck: in_flight(Heartbeat) == 9",
            "Who asks for votes?\n- S2 `if S2.role == 'candidate'`\n- S3 `if S3.role == 'candidate'`",
        ],
    )
    def test_a_missing_until_is_named(self, question: str) -> None:
        (fault,) = faults(question)
        assert "until:" in fault

    @pytest.mark.parametrize(
        ("solution", "needs_time"),
        [("```{solution}\ncrash S1\n```\n", True), ("```{solution}\ncrash S3\n```\n", False)],
    )
    def test_a_solution_that_needs_time_gets_its_line(
        self, solution: str, *, needs_time: bool
    ) -> None:
        text = f"{HEAD}\n# A step\n\nS1 leads.\n\n```{{until}} Elect.\nterm > 2\n```\n\n{solution}"
        (fault,) = check_lesson(lambda seed: read_lesson(text, "test", seed=seed), {"test"})
        assert ("until term > 2" in fault.sentence) == needs_time
