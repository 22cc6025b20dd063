"""With each built-in bug, a win or a commit names only servers whose votes or copies were recorded."""

import re
from pathlib import Path

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.variants import VARIANTS
from raftviz.tools.search.verdict.stored import stored_verdict
from tests.core.sim.whiteboards import play
from tests.ui.stage.diagram.sheets import (
    WHOLE_WIDTH,
    after_script,
    scope_of,
    sheet_of,
    story_scopes,
)

RUNS = Path(__file__).parent / "runs"

TEMPTING_MOVES = (
    ("3", "timeout S1; run 60ms; request x=A to S1; run 3ms; request x=B to S1; run 80ms"),
    (
        "5 duplication=100%",
        "partition S1 S2; timeout S1; run 60ms; request x=A to S1; run 60ms; heal; run 90ms",
    ),
)
"""Clusters and actions in which a vote arrives twice, or a response is older than the leader's last entry."""


def marks_of(scope):
    return sheet_of(scope, width=WHOLE_WIDTH).panels[0].places.diagram.marks


def scopes_with(bug):
    for cluster, moves in TEMPTING_MOVES:
        session = after_script(f"raft 1\ncluster {cluster} seed=1\nvariant {bug}\n")
        for move in moves.split("; "):
            if move.startswith("run "):
                session.advance_to(session.time_us + 1000 * int(move[4:-2]))
            else:
                play(session, move)
        yield scope_of(session)
    if (verdict := stored_verdict([bug])) and verdict.story:
        yield story_scopes(bug)[0]


def recorded_voters(records):
    """Return the winner in the last record, and each server from which it has received a vote."""
    winner = records[-1].part
    flights = (it.event.flight for it in records if isinstance(it.event, Delivered))
    return {winner} | {
        flight.source
        for flight in flights
        if flight.target == winner and isinstance(flight.message, RequestVoteResponse)
        if flight.message.vote_granted
    }


def recorded_holders(records):
    """Return each server that has ever stored an entry at the index of the commit in the last record."""
    index = records[-1].after.server.commit_index
    hosts = (it.after for it in records if isinstance(it.after, Host))
    return {host.id for host in hosts if host.server.log.last_index >= index}


@pytest.mark.slow
@pytest.mark.parametrize("bug", VARIANTS)
def test_a_result_names_only_servers_whose_votes_or_copies_were_recorded(bug):
    recorded = {Kind.WIN: recorded_voters, Kind.COMMIT: recorded_holders}
    for scope in scopes_with(bug):
        for mark in marks_of(scope):
            if mark.kind in recorded:
                named = {*map(int, re.findall(r"S(\d+)", mark.words.partition(": ")[2]))}
                named |= {lane for _, lane in mark.counted}
                records = [*scope.end.branch.records(0, mark.number + 1)]
                assert named <= recorded[mark.kind](records), mark.words


def test_a_vote_that_was_counted_twice_is_named_twice():
    scope = scope_of(after_script((RUNS / "invented-voter.raft").read_text(encoding="utf-8")))
    (win,) = (mark for mark in marks_of(scope) if mark.kind is Kind.WIN)
    assert re.findall(r"S\d", win.words) == ["S1", "S2", "S2"]


def test_each_server_that_sends_an_unsaved_vote_is_red():
    scope = scope_of(after_script((RUNS / "unsaved-votes.raft").read_text(encoding="utf-8")))
    red = {
        mark.lane
        for mark in marks_of(scope)
        if any(part.harmed_at < NEVER for part in (*mark.signs, *mark.notes))
    }
    assert red == {1, 2, 3}
