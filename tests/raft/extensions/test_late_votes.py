"""A follower that grants a late vote restarts its timer, but the leader's lease still relies on it."""

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.files.session_writer import SessionWriter, outline_of

LATE_VOTE = """raft 1
cluster 3 latency=1ms reads=lease no_op=off {setting}
timeout S3
run 30ms
transfer S1
until in_flight(RequestVote) == 2
hold RequestVote S1 -> S2
run 15ms
cut S1 <-> S3
run 150ms
{fault}
deliver RequestVote S1 -> S2
partition S1
timeout S{rival}
run 15ms
request x=1 to S{rival} from C1
run 15ms
request get x to S1 from C2
run 5ms
"""

CASES = [("", 3), ("", 2), ("crash S2\nrestart S2", 3)]


def played(text: str) -> Session:
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    return session


def violated(session: Session) -> set[str]:
    return {violation.property.name for violation in session.checker.violations}


@pytest.mark.parametrize(("fault", "rival"), CASES)
def test_a_late_vote_allows_no_election_during_a_lease(fault: str, rival: int) -> None:
    assert not violated(played(LATE_VOTE.format(setting="", fault=fault, rival=rival)))


@pytest.mark.parametrize(("fault", "rival"), CASES)
def test_a_run_that_was_saved_without_the_setting_keeps_its_stale_read(fault, rival) -> None:
    session = played(LATE_VOTE.format(setting="remember_leader=off", fault=fault, rival=rival))
    saved = SessionWriter(session.history).write(outline_of(session))
    assert "remember_leader" not in saved
    assert "current_reads" in violated(played(saved))
