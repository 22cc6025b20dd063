"""A line that leaders write, too, does not prove that its server is a follower."""

import pytest

from raftviz.extras.report.log_states import LogStates
from tests.extras.report.sample_logs import report

PLAIN = "2026-05-06T07:08:{:02}.000Z {}".format

REFUSAL = "[WARN]  agent.server.raft: rejecting {} request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.1:8300"
ELECTED = "[INFO]  agent.server: New leader elected: payload=elm"

OF_ANY_SERVER = (
    PLAIN(2, REFUSAL.format("vote")),
    PLAIN(2, REFUSAL.format("pre-vote")),
    PLAIN(2, ELECTED),
    PLAIN(2, " INFO openraft::engine: vote is changing from T2-N1:uncommitted to T2-N1:committed"),
)

OF_FOLLOWERS = (
    PLAIN(2, '[INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.2:8300 [Follower]" leader-id=elm'),
    "[9] 2026/05/06 07:08:02.000000 [INF] JetStream cluster new metadata leader: elm/east",
    PLAIN(2, "\tinfo\traft/node.go:1\traft.node: b2b2b2 elected leader a1a1a1 at term 2"),
)  # fmt: skip


@pytest.fixture
def read(tmp_path):
    def report_about(*lines):
        (tmp_path / "paste.txt").write_text("".join(f"{line}\n" for line in lines))
        return report(tmp_path / "paste.txt")

    return report_about


def shown_roles(found):
    states = LogStates(found.account)
    return [states.state_in(sight).get("role") for sight in found.account.log.sights()]


@pytest.mark.parametrize("line", OF_ANY_SERVER)
def test_the_writer_can_be_the_leader_that_it_names(read, line):
    text = "\n".join(read(line).as_text())
    assert "the two may be the same server" in text
    assert "was following" not in text


@pytest.mark.parametrize("line", OF_ANY_SERVER)
def test_the_window_does_not_show_the_writer_as_a_follower(read, line):
    assert "follower" not in shown_roles(read(line))


@pytest.mark.parametrize("line", OF_FOLLOWERS)
def test_a_line_of_followers_shows_a_follower(read, line):
    found = read(line)
    assert "was following it" in found.headlines()[0].text
    assert shown_roles(found) == ["follower"]


def test_a_leader_that_announces_its_other_name_remains_the_leader(read):
    victory = PLAIN(1, "[INFO]  agent.server.raft: election won: term=7 tally=2")
    assert read(victory, PLAIN(2, ELECTED)).account.state.leader.term == 7
