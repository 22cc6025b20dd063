"""The text of a run contains the decisions of all servers, so runs with different decisions differ."""

from typing import Any

import attrs
import pytest

from raftviz.core.scenario.trace_text import message_text, server_text
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    Message,
    PreVoteRequest,
    PreVoteResponse,
    ReadIndexRequest,
    ReadIndexResponse,
    RequestVoteRequest,
    TimeoutNowRequest,
)
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import PreCandidate, Server

READ = Command("get x", -1, 3)
MEMBERS = Configuration((1, 2), learners=(3,))


@pytest.mark.parametrize(
    ("message", "field", "value"),
    [
        (RequestVoteRequest(2, 1, 4, 1), "leadership_transfer", True),
        (PreVoteRequest(2, 1, 4, 1), "last_log_index", 5),
        (PreVoteResponse(2, vote_granted=True), "vote_granted", False),
        (TimeoutNowRequest(2, 1), "term", 3),
        (AppendEntriesRequest(2, 1, 4, 1, (), 3), "round", 7),
        (AppendEntriesResponse(2, success=True), "round", 7),
        (AppendEntriesResponse(2, success=False), "round", 7),
        (InstallSnapshotRequest(2, 1, 4, 1, 0, "", done=True), "configuration", MEMBERS),
        (ReadIndexRequest(2, READ), "command", Command("get y", -1, 3)),
        (ReadIndexResponse(2, READ, 4), "read_index", 5),
    ],
)
def test_messages_with_different_fields_have_different_texts(
    message: Message, field: str, value: Any
) -> None:
    assert message_text(attrs.evolve(message, **{field: value})) != message_text(message)


def test_the_text_of_a_server_contains_its_members() -> None:
    log = Log([Entry(1, 1, None, MEMBERS)])
    assert MEMBERS.text in server_text(Server(1, log=log))


def test_the_text_of_a_pre_candidate_contains_the_servers_that_would_vote_for_it() -> None:
    server, two = (Server(1, role=PreCandidate(frozenset(votes))) for votes in ({1}, {1, 2}))
    assert server_text(server) != server_text(two)
