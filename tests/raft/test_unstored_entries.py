"""Tests that a simulated leader sends heartbeats, but no entries that are not on its disk."""

from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest, Outgoing
from raftviz.raft.server import Persistent
from raftviz.raft.transition import HEARTBEAT, KEEP, Timer, Transition, split_new_entries
from tests.raft.builders import append, leader

DISK = Persistent(1, 1, Log.of_terms(1, 1))


def split(request: AppendEntriesRequest, timer: Timer) -> tuple[Outgoing, Outgoing]:
    return split_new_entries(Transition(leader(1, (1, 1, 1, 1)), (), ((2, request),), timer), DISK)


def test_a_request_with_stored_entries_is_sent_at_once() -> None:
    request = append(1, (1, 1), (1,))
    assert split(request, KEEP) == (((2, request),), ())


def test_a_request_with_an_unstored_entry_waits() -> None:
    request = append(1, (1, 1), (1, 1))
    assert split(request, KEEP) == ((), ((2, request),))


def test_a_heartbeat_is_sent_at_once_with_the_stored_entries() -> None:
    now, _ = split(append(1, (1, 1), (1, 1)), HEARTBEAT)
    assert now == ((2, append(1, (1, 1), (1,))),)


def test_a_heartbeat_does_not_refer_to_an_unstored_entry() -> None:
    assert split(append(1, (3, 1)), HEARTBEAT) == (((2, append(1, (2, 1))),), ())
