"""Tests of the limits in the rules of the extensions."""

import pytest

from raftviz.raft.extensions.rules import hears_from_leader, may_start_election
from raftviz.raft.log import Entry, Log
from raftviz.raft.quorum import Configuration
from tests.raft.builders import server


@pytest.mark.parametrize(("term", "hears"), [(0, False), (1, True)])
def test_no_server_hears_from_a_leader_before_the_first_term(term: int, hears: bool) -> None:
    assert hears_from_leader(server(term), heard_recently=True) is hears


@pytest.mark.parametrize(("commit", "may_start"), [(0, True), (1, False)])
def test_a_removed_server_starts_elections_until_its_removal_is_committed(
    commit: int, may_start: bool
) -> None:
    others = Configuration((2, 3))
    removed = server(1, Log().append((Entry(1, 1, configuration=others),)), commit=commit)
    assert may_start_election(removed, others) is may_start
