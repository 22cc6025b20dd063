"""Text that raftviz ignores beside typed logs causes no refusal and no wrong answer."""

import pytest

from raftviz.core.analysis.answers import answers_about
from raftviz.core.analysis.position_text import position_text, read_position
from raftviz.core.analysis.reigns import Possibility
from raftviz.core.explain.event_words.answer_text import origin_word
from raftviz.system.generators import result_of


def origin_of(text: str) -> Possibility:
    return result_of(answers_about(read_position(text))).origin


@pytest.mark.parametrize(
    "row",
    [
        "S1: 1 2 (leader in term 1, now follower)",
        "S1: 1 2 (leader, term 1, stepped down)",
        "S1: 1 2 (leader of term 1; deposed)",
        "S1: 1 2 (leader in term 1, restarted)",
        "S1: 1 2 (leader in term 1 -> follower)",
        "S1: 1 2 (follower in term 1, now candidate)",
        "S1: 1 2 (candidate in term 1, now follower)",
        "S1: 1 2 (leader in term 1) (now follower)",
        "S1 (leader in term 1): 1 2 <- no longer",
    ],
)
def test_a_past_role_and_its_term_are_not_read(row):
    assert position_text(read_position(f"{row}\nS2: 1")) == "S1: 1 2\nS2: 1"


@pytest.mark.parametrize(
    "text",
    [
        "S1 (old leader): 1 1\nS2 (new leader): 1 2",
        "S1 (old leader): 1 1 | S2 (new leader): 1 2",
        "S1, old leader: 1 1\nNew leader S2: 1 2",
        "S1 (old leader): 1 1, S2 (new leader): 1 2",
        "S1 (old leader)\n1 1\nS2 (new leader)\n1 2",
        "S1 (älterer Leader) = [1, 1]\nS2 (leader) = [1, 2]",
        "S1 [cut off since term 1]: 1 1\nS2 [leader]: 1 2",
        "S1 (has a very slow disk) 1 1\nS2 (leader) 1 2",
        "S1: 1 1 (old leader)\nS2: 1 2 (new leader)",
        "S1: 1 1 commit=1 <-- just caught up\nS2: 1 2 leader",
        "S1: 1 1 commit=1 # stale leader\nS2: 1 2 commit=1 <- new leader",
        "S1 (slow): 1 1 -> must catch up\nS2 (fast): 1 2 => the new leader",
    ],
)
def test_a_remark_can_stand_beside_a_name_a_log_or_a_variable(text):
    assert position_text(read_position(text)) == "S1: 1 1\nS2: 1 2 (leader)"


@pytest.mark.parametrize(
    "text",
    [
        "S1: 1 2 (leader in term 1, long ago)\nS2: 1 2",
        "S1 (leader in term 1, long ago):\n1 2\nS2:\n1 2",
        "S1: 1 2 (leader in term 1)\nS2: 1 2\nBut S1 has lost this office since then.",
        "Server,Log,Term,Remark\nS1,1 2,1,before the election\nS2,1 2,2,",
    ],
)
def test_a_partly_read_remark_never_makes_logs_impossible(text):
    assert origin_of(text).is_possible is None


@pytest.mark.parametrize(
    "text",
    [
        "S1: 2 1 (leader in term 2, long ago)\nS2: -",
        "S1: 1 2 (leader, term 1, commit=1, partitioned)\nS2: 1 2",
        "S1: 1 2 (leader, term 1)\nS2: 1 2 (long ago)\nCan S1 have this log?",
    ],
)
def test_logs_stay_impossible_if_the_ignored_text_cannot_help(text):
    assert origin_of(text).is_possible is False


@pytest.mark.parametrize(
    ("text", "subject"),
    [
        ("S1: 1 2 commit=2\nS2: 1 commit=1\nS3: 1", "commit indexes"),
        ("Server,commitIndex,1,2\nS1,2,1,2\nS2,1,1,", "commit indexes"),
        ("S1: 1 2 lastApplied=2\nS2: 1", "applied"),
        ("S1: 1 2 (votedFor=S2)\nS2: 1", "votes"),
        ("S1: 1 2 (leader) matchIndex=[2,2]\nS2: 1", "variables"),
    ],
)
def test_a_yes_names_what_was_not_checked(text, subject):
    origin = origin_of(text)
    assert subject in origin_word(origin)
    assert subject in str(origin.reason)


def test_an_empty_log_with_a_remark_is_no_caption():
    assert read_position("S1: 1\nS2 (rejoined just now): empty").logs == {1: (1,), 2: ()}


def test_stepping_down_is_no_crash():
    assert not read_position("S1: 1 (leader, stepped down)\nS2: 1").doubts


def test_a_question_does_not_limit_a_yes():
    origin = origin_of("S1: 1 (slow)\nS2: 1\nWhich entries are committed?")
    assert origin_word(origin) == origin_word(Possibility(is_possible=True))
