"""The report explains the messages that a server ignores because of their lower term."""

import pytest

from raftviz.extras.report.sentences.circumstance_sentences import AFTER_ELECTION, STALE_LEADER
from tests.extras.report.conclusions.log_lines import A, B, C, etcd

ELECTED = (1, "A", "raft.node: A elected leader B at term 7")


def ignored(at: float, message: str = "MsgApp") -> tuple[float, str, str]:
    return at, "A", f"A [term: 7] ignored a {message} message with lower term from C [term: 6]"


@pytest.mark.parametrize("message", ["MsgApp", "MsgHeartbeat", "MsgSnap"])
def test_the_last_request_shows_how_long_the_old_leader_acted(tmp_path, message):
    (problem,) = etcd(tmp_path, ELECTED, ignored(2), ignored(3.5, message)).problems()
    assert problem.text.endswith(AFTER_ELECTION.format("about 2.5 s", B, 7))


@pytest.mark.parametrize("later", [[], [ELECTED]])
def test_a_request_before_any_known_victory_has_no_delay(tmp_path, later):
    (problem,) = etcd(tmp_path, ignored(0.5), *later).problems()
    assert problem.text == STALE_LEADER.format(C, 6, A, " at 07:08:00.500")


def test_a_stale_request_does_not_replace_the_leader(tmp_path):
    assert etcd(tmp_path, ELECTED, ignored(2)).account.state.leader.term == 7


@pytest.mark.parametrize("message", ["MsgVote", "MsgAppResp"])
def test_other_stale_messages_are_explained_without_a_leader(tmp_path, message):
    report = etcd(tmp_path, ELECTED, ignored(2, message))
    assert C in report.problems()[0].text
    assert not report.account.circumstances.stale_requests
