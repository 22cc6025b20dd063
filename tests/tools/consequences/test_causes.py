"""A cause names what has made the wrong answer tempting."""

import pytest
from attrs import evolve
from msgspec.structs import replace

from raftviz.core.sim.decisions import decision as d
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.tools.consequences.cause_text import cause_text
from tests.tools.consequences.campaign import session_after
from tests.tools.consequences.decisions import CALM, decisions_in

pytestmark = pytest.mark.slow


def first_decision(case, kind=object):
    decisions = (decision for _, decision in decisions_in(session_after(CALM)))
    return next(it for it in decisions if it.case is case and isinstance(it.flight.message, kind))


def test_only_a_repeated_vote_is_called_a_duplicate():
    first = first_decision(d.TOO_FEW_VOTES)
    role = first.server.role
    counted = evolve(role, granted=role.granted | {first.flight.source})
    again = evolve(first, server=replace(first.server, role=counted))
    assert ["duplicate" in cause_text(it, d.YES) for it in (first, again)] == [False, True]


def test_a_longer_log_is_not_called_behind():
    vote = first_decision(d.LOG_UP_TO_DATE)
    flight = replace(vote.flight, message=evolve(vote.flight.message, last_log_index=9))
    longer = evolve(vote, case=d.LOG_OUTDATED, right=d.NO, flight=flight)
    assert "longer" in cause_text(longer, d.YES)


@pytest.mark.parametrize(("short", "field"), [("old", "outgoing"), ("new", "voters")])
def test_in_joint_consensus_the_cause_names_the_list_without_a_majority(short, field):
    commit = first_decision(d.TOO_FEW_COPIES, AppendEntriesResponse)
    both = (commit.server.id, commit.flight.source)
    lists = {"outgoing": both, "voters": both} | {field: (1, 2, 3, 4, 5)}
    joint = evolve(commit, case=d.JOINT_TOO_FEW_COPIES, members=type(commit.members)(**lists))
    assert f"{short} voters" in cause_text(joint, commit.right + 1)
