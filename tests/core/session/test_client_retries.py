"""In a what-if, a client without a result asks again, unless it was made to wait."""

import pytest

from raftviz.core.session.detour import detour_from
from raftviz.core.session.going_on import QUIET, REQUESTS_REPEAT
from raftviz.core.sim.secrecy.rules import Secrecy
from tests.core.sim.whiteboards import WRITTEN, board, play, sentence

LOST_RESULT = "copy S1 -> S2 S3 but lose result"
NO_MAJORITY = "crash S2; crash S3; crash S4"

with_both = pytest.mark.parametrize("clock", ["", "whiteboard off"])


def what_if(moves):
    return detour_from(board(moves).moment, Secrecy())


def go_to_end(detour):
    """Return the sentences of all steps."""
    sentences = []
    while not detour.standstill:
        detour.go_forward()
        sentences.append(sentence(detour))
        assert len(sentences) < 60
    return " ".join(sentences)


@with_both
@pytest.mark.parametrize(
    "fault",
    [
        "crash S1",
        "pause S1",
        "crash S1; restart S1",
        "partition S1 S2",
        "elect S2 with S3 S4",
        LOST_RESULT,
        f"{LOST_RESULT}; wake C1 to S1; {LOST_RESULT}",
        "crash S1; wake C1 to S2",
    ],
)
def test_the_client_gets_its_result(fault, clock):
    go_to_end(detour := what_if(f"{WRITTEN}; {fault}; {clock}"))
    assert detour.moment.state.clients[-1].answered == 1


@pytest.mark.parametrize(
    ("fault", "words"),
    [
        ("crash S1", "C1 didn't get a result and then tried S2. S2 appended"),
        (LOST_RESULT, "C1 didn't get a result and then tried S1 again."),
        (NO_MAJORITY, "then tried S5. C1 was redirected to S1."),
        ("crash S1; whiteboard off", "C1 still had no result"),
    ],
)
def test_a_step_tells_the_repetition(fault, words):
    assert words in go_to_end(what_if(f"{WRITTEN}; {fault}"))


def test_a_client_does_not_repeat_a_request_that_is_about_to_be_committed():
    told = go_to_end(what_if(WRITTEN))
    assert "didn't get a result" not in told
    assert "no result" not in told


@with_both
def test_without_a_majority_the_requests_repeat(clock):
    go_to_end(detour := what_if(f"{WRITTEN}; {NO_MAJORITY}; {clock}"))
    assert detour.standstill == REQUESTS_REPEAT


def test_a_client_that_has_failed_asks_the_leader_of_a_returning_majority():
    go_to_end(detour := what_if(f"{WRITTEN}; crash S1; crash S2; crash S3"))
    go_to_end(play(detour, "restart S2"))
    assert detour.moment.state.clients[-1].answered == 1


@with_both
@pytest.mark.parametrize(("more", "words"), [("", "C1"), ("request x=B to S1 wait", "C1 and C2")])
def test_the_last_words_name_the_clients_that_were_made_to_wait(more, words, clock):
    go_to_end(detour := what_if(f"{WRITTEN} wait; {more}; crash S1; {clock}"))
    assert detour.standstill == f"{words} will keep waiting until you choose “Retry”. {QUIET}"
