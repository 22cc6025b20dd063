"""Tests of the transfer of logs between two processes."""

from hypothesis import given
from hypothesis import strategies as st

from raftviz.raft.log import Log
from raftviz.teaching.write_raft.rule_server import LogReceiver, LogSender

TERMS = st.lists(st.integers(1, 3), max_size=6)


@given(st.lists(TERMS, max_size=6))
def test_each_log_arrives_unchanged(logs: list[list[int]]) -> None:
    sender, receiver = LogSender(), LogReceiver()
    for terms in logs:
        log = Log.of_terms(*terms)
        first, second = receiver.unpack(sender.pack((log, log)))
        assert first == log
        assert first is second


def test_a_log_with_a_snapshot_arrives_unchanged() -> None:
    sender, receiver = LogSender(), LogReceiver()
    log = Log.of_terms(1, 1, 2, 2)
    for sent in (log, log.compact(2), log, log.compact(3), log.truncate_from(2)):
        assert receiver.unpack(sender.pack(sent)) == sent


def test_only_the_new_entries_of_a_long_log_are_sent() -> None:
    sender = LogSender()
    long = Log.of_terms(*range(1, 1000))
    first, second = len(sender.pack(long)), len(sender.pack(long.truncate_from(990)))
    assert first > 10_000
    assert second < 200


def test_after_an_error_the_next_log_still_arrives() -> None:
    sender, receiver = LogSender(), LogReceiver()
    try:
        sender.pack((Log.of_terms(1, 2), lambda: 0))
    except Exception:  # noqa: BLE001 - the type depends on the version of Python
        pass
    else:
        raise AssertionError("functions cannot be packed")
    log = Log.of_terms(1, 2, 3)
    assert receiver.unpack(sender.pack(log)) == log
