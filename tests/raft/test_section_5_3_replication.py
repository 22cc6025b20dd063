"""§5.3: log replication."""

from raftviz.raft import reasons as why
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import Persisted
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.rules import back_off
from raftviz.raft.server import Server
from raftviz.raft.transition import Transition
from tests.raft.builders import (
    FIVE,
    THREE,
    answer,
    append,
    append_refusal,
    append_success,
    entries,
    entry,
    fire,
    leader,
    leader_role,
    reasons,
    receive,
    request,
    sent,
    server,
    terms,
    win_election,
)


def _requests(transition: Transition) -> list[tuple[int, int, int]]:
    """Return the receiver, the previous log index and the number of entries of each request."""
    return [
        (to, m.prev_log_index, len(m.entries)) for to, m in sent(transition, AppendEntriesRequest)
    ]


# The follower (Figure 2, AppendEntries RPC, receiver)


def test_a_follower_rejects_entries_if_it_lacks_the_previous_entry() -> None:
    transition = receive(THREE, server(4, (1, 1)), 2, append(4, (3, 1), (4,)))
    assert answer(transition, AppendEntriesResponse) == append_refusal(4, 3)
    assert terms(transition.server.log) == [1, 1]


def test_a_follower_with_a_conflicting_entry_responds_with_its_conflicting_term() -> None:
    transition = receive(THREE, server(4, (1, 2, 2, 2)), 2, append(4, (4, 3), (4,)))
    assert answer(transition, AppendEntriesResponse) == append_refusal(4, 2, conflict_term=2)
    assert terms(transition.server.log) == [1, 2, 2, 2]


def test_a_follower_commits_nothing_if_it_rejects_a_request() -> None:
    transition = receive(THREE, server(4, (1, 2)), 2, append(4, (2, 3), (), commit=2))
    assert transition.server.commit_index == 0


def test_a_follower_appends_new_entries() -> None:
    transition = receive(THREE, server(4, (1,)), 2, append(4, (1, 1), (4, 4)))
    assert terms(transition.server.log) == [1, 4, 4]
    assert answer(transition, AppendEntriesResponse) == append_success(4, 3)


def test_a_follower_deletes_a_conflicting_entry_and_all_entries_after_it() -> None:
    transition = receive(THREE, server(4, (1, 2, 3, 3)), 2, append(4, (1, 1), (2, 4)))
    assert terms(transition.server.log) == [1, 2, 4]
    assert reasons(transition)[-1] is why.REPLACE_ENTRIES


def test_an_old_request_does_not_delete_later_entries() -> None:
    """The follower may have acknowledged the later entries already. Only a conflict deletes entries."""
    who = server(4, (1, 4, 4, 4))
    transition = receive(THREE, who, 2, append(4, (1, 1), (4,)))
    assert transition.server.log is who.log
    assert answer(transition, AppendEntriesResponse) == append_success(4, 2)


def test_a_heartbeat_after_an_early_entry_does_not_delete_later_entries() -> None:
    who = server(4, (1, 4, 4))
    assert receive(THREE, who, 2, append(4, (1, 1))).server.log is who.log


def test_a_duplicate_append_entries_request_has_no_effect() -> None:
    asked = append(4, (1, 1), (4, 4), commit=2)
    once = receive(THREE, server(4, (1, 2, 2, 2)), 2, asked)
    twice = receive(THREE, once.server, 2, asked)
    assert twice.server is once.server
    assert twice.messages == once.messages


def test_a_follower_acknowledges_only_the_entries_that_the_request_checked() -> None:
    transition = receive(THREE, server(4, (1, 4, 2, 2)), 2, append(4, (1, 1)))
    assert answer(transition, AppendEntriesResponse).match_index == 1


def test_a_follower_commits_only_entries_that_the_request_checked() -> None:
    """The follower's later entries can differ from the leader's, because the request did not check them."""
    transition = receive(THREE, server(4, (1, 2, 2)), 2, append(4, (1, 1), (), commit=3))
    assert transition.server.commit_index == 1


def test_a_follower_commits_only_entries_that_the_leader_has_committed() -> None:
    transition = receive(THREE, server(4, (1,)), 2, append(4, (1, 1), (4, 4), commit=2))
    assert transition.server.commit_index == 2


def test_the_commit_index_never_decreases() -> None:
    who = server(4, (1, 1, 1), commit=3)
    assert receive(THREE, who, 2, append(4, (1, 1), (), commit=1)).server.commit_index == 3


def test_a_committed_entry_is_never_replaced() -> None:
    who = server(4, (1, 1, 1), commit=2)
    transition = receive(THREE, who, 2, append(4, (1, 1), (4,)))
    assert transition.server.log is who.log
    assert not answer(transition, AppendEntriesResponse).success


def test_a_follower_applies_each_entry_once_and_in_order() -> None:
    who = receive(THREE, server(4), 2, append(4, (0, 0), (4, 4, 4), commit=1)).server
    assert (who.last_applied, who.replica.values) == (1, {"x": "1"})
    who = receive(THREE, who, 2, append(4, (3, 4), (), commit=3)).server
    assert (who.last_applied, who.replica.values) == (3, {"x": "3"})


def test_a_follower_responds_only_to_the_leader() -> None:
    transition = receive(THREE, server(4), 2, append(4, (0, 0), (4,), commit=1))
    assert [to for to, _ in transition.messages] == [2]


# The leader (Figure 2, Rules for Servers, Leaders)


def test_a_leader_appends_a_command_and_sends_it_immediately() -> None:
    transition = receive(THREE, leader(4, (1,)), -1, request("y=1"))
    last = transition.server.log[2]
    assert last.term == 4
    assert last.command == request("y=1").command
    assert _requests(transition) == [(2, 1, 1), (3, 1, 1)]


def test_next_index_increases_only_after_a_successful_response() -> None:
    sending = receive(THREE, leader(4, (4,), match={2: 1, 3: 1}), -1, request()).server
    assert leader_role(sending).next_index == {2: 2, 3: 2}
    heard = receive(THREE, sending, 2, append_success(4, 2)).server
    assert leader_role(heard).next_index == {2: 3, 3: 2}
    assert leader_role(heard).match_index[2] == 2


def test_new_commands_wait_for_the_response_to_the_previous_request() -> None:
    who = receive(THREE, leader(4, (4,), match={2: 1, 3: 1}), -1, request()).server
    more = receive(THREE, who, -1, request("x=2", -2))
    assert _requests(more) == []
    assert _requests(receive(THREE, more.server, 2, append_success(4, 2))) == [(2, 2, 1)]


def test_every_second_heartbeat_repeats_the_unacknowledged_entries() -> None:
    """At the first heartbeat, the response may still be in flight."""
    who = receive(THREE, leader(4, (4,), match={2: 1, 3: 1}), -1, request()).server
    for _ in range(3):
        first = fire(THREE, who)
        assert _requests(first) == [(2, 1, 0), (3, 1, 0)]
        second = fire(THREE, first.server)
        assert _requests(second) == [(2, 1, 1), (3, 1, 1)]
        who = second.server


def test_the_leader_sends_the_remaining_entries_after_a_late_response() -> None:
    """The repeated request contained more entries than the first, and its response is lost."""
    who = receive(THREE, leader(4, (4,), match={2: 1, 3: 1}), -1, request()).server
    who = receive(THREE, who, -1, request("x=2", -2)).server
    who = fire(THREE, fire(THREE, who).server).server
    who = receive(THREE, who, 2, append_success(4, 2)).server
    who = fire(THREE, who).server
    assert _requests(fire(THREE, who)) == [(2, 2, 1), (3, 1, 2)]


def test_a_late_successful_response_has_no_effect() -> None:
    who = leader(4, (4, 4, 4), match={2: 3}, next_index={2: 4})
    transition = receive(THREE, who, 2, append_success(4, 1))
    assert transition.server is who
    assert transition.messages == ()


def test_after_a_rejection_the_leader_decreases_next_index_and_retries_immediately() -> None:
    transition = receive(THREE, leader(4, (1, 1, 4, 4)), 2, append_refusal(4, 2))
    assert leader_role(transition.server).next_index[2] == 2
    assert _requests(transition) == [(2, 1, 3)]


def test_back_off_continues_after_the_leaders_last_entry_of_the_conflicting_term() -> None:
    """Figure 7 (e) has term 4 from entry 4 on. Entries 4 and 5 match and are not sent again."""
    log = Log.of_terms(1, 1, 1, 4, 4, 5, 5, 6, 6, 6)
    assert back_off(log, 0, append_refusal(8, 4, conflict_term=4)) == 6


def test_back_off_skips_a_term_that_the_leader_does_not_have() -> None:
    """Figure 7 (f) has term 3 from entry 7 on, but the leader has no entry of term 3."""
    log = Log.of_terms(1, 1, 1, 4, 4, 5, 5, 6, 6, 6)
    assert back_off(log, 0, append_refusal(8, 7, conflict_term=3)) == 7


def test_back_off_continues_after_the_last_entry_of_a_short_log() -> None:
    assert back_off(Log.of_terms(1, 1, 1, 4), 0, append_refusal(4, 2)) == 2
    assert back_off(Log.of_terms(1, 1, 1, 4), 0, append_refusal(4, 1)) == 1


def test_the_leader_needs_at_most_one_rejection_for_each_conflicting_term() -> None:
    who = leader(9, (1, *[5] * 20), me=1)
    follower = server(9, (1, *[2] * 8, *[3] * 8, *[4] * 8), me=2)
    message: AppendEntriesRequest = sent(fire(THREE, who), AppendEntriesRequest)[0][1]
    rejections = 0
    while True:
        reply = receive(THREE, follower, 1, message)
        response = answer(reply, AppendEntriesResponse)
        if response.success:
            break
        rejections += 1
        again = receive(THREE, who, 2, response)
        who, message = again.server, answer(again, AppendEntriesRequest)
    assert rejections == 3
    assert reply.server.log == who.log


def test_a_late_rejection_does_not_decrease_next_index_below_match_index() -> None:
    who = leader(4, (1, 1, 4, 4), match={2: 3}, next_index={2: 4})
    after = receive(THREE, who, 2, append_refusal(4, 1)).server
    assert leader_role(after).next_index[2] == 4
    assert leader_role(after).match_index[2] == 3


def test_a_late_rejection_does_not_increase_next_index() -> None:
    """The rejection is about an earlier request with a higher index."""
    who = leader(4, (1, 2, 3, 4, 4), next_index={2: 2})
    assert leader_role(receive(THREE, who, 2, append_refusal(4, 5)).server).next_index[2] == 2


def test_a_duplicate_rejection_has_no_effect() -> None:
    """Otherwise, each copy of a message would make the leader send the whole log again."""
    first = receive(THREE, leader(4, (1, 1, 4, 4)), 2, append_refusal(4, 2))
    again = receive(THREE, first.server, 2, append_refusal(4, 2))
    assert again.server is first.server
    assert again.messages == ()


def test_a_leader_retries_only_at_heartbeats_if_a_follower_lost_acknowledged_entries() -> None:
    """The follower's disk is damaged. The leader must not send messages endlessly."""
    who = leader(4, (1, 1, 4), match={2: 3}, next_index={2: 4})
    follower = server(4, (1,), me=2)
    message = sent(fire(THREE, who), AppendEntriesRequest)[0][1]
    response = answer(receive(THREE, follower, 1, message), AppendEntriesResponse)
    transition = receive(THREE, who, 2, response)
    assert transition.messages == ()
    assert _requests(fire(THREE, transition.server))[0] == (2, 3, 0)


def test_a_former_leader_ignores_append_responses() -> None:
    who = server(4, (4,))
    transition = receive(THREE, who, 2, append_success(4, 1))
    assert transition.server is who
    assert reasons(transition) == [why.IGNORE_LATE_ANSWER]


def test_a_leader_commits_an_entry_only_when_a_majority_stores_it() -> None:
    who = leader(4, (4,), of=5)
    two = receive(FIVE, who, 2, append_success(4, 1)).server
    assert two.commit_index == 0
    assert receive(FIVE, two, 3, append_success(4, 1)).server.commit_index == 1


def test_duplicate_responses_from_a_follower_count_once() -> None:
    who = receive(FIVE, leader(4, (4,), of=5), 2, append_success(4, 1)).server
    assert receive(FIVE, who, 2, append_success(4, 1)).server.commit_index == 0


def test_a_majority_of_followers_can_commit_before_the_leader_stores_the_entry() -> None:
    """Dissertation §10.2.1: the leader counts itself when its disk has the entry."""
    who = receive(THREE, leader(4, (), match={1: 0}), -1, request()).server
    after_first = receive(THREE, who, 2, append_success(4, 1)).server
    assert after_first.commit_index == 0
    assert receive(THREE, after_first, 3, append_success(4, 1)).server.commit_index == 1
    assert step(THREE, after_first, Persisted(4, 1)).server.commit_index == 1


def test_a_finished_write_of_an_earlier_term_does_not_count() -> None:
    """Other entries may have replaced the entries of this write."""
    who = leader(4, (1, 4, 4), match={1: 1})
    assert step(THREE, who, Persisted(3, 3)).server is who


def test_the_next_heartbeat_contains_the_new_commit_index() -> None:
    who = receive(THREE, leader(4, (4,)), 2, append_success(4, 1)).server
    assert {m.leader_commit for _, m in sent(fire(THREE, who), AppendEntriesRequest)} == {1}


def test_a_single_server_commits_an_entry_once_it_is_stored() -> None:
    alone = Cluster.of_size(1)
    who = step(alone, fire(alone, Server(1)).server, Persisted(1, 0)).server
    assert who.commit_index == 0
    assert step(alone, who, Persisted(1, 1)).server.commit_index == 1


def test_a_leader_never_deletes_or_overwrites_its_own_entries() -> None:
    who = win_election(THREE, server(3, (1, 3))).server
    asked = receive(THREE, who, -1, request()).server
    assert asked.log.slice(1, 3) == who.log.slice(1, 3)


def test_step_does_not_change_the_server_it_receives() -> None:
    who = leader(4, (4,))
    transition = receive(THREE, who, -1, request("x=1"))
    two = receive(THREE, who, -1, request("x=2"))
    assert who.log == Log([entry(1, 4)])
    assert [transition.server.log[2].command, two.server.log[2].command] == [
        request("x=1").command,
        request("x=2").command,
    ]
    assert receive(THREE, who, -1, request("x=1")) == transition


# The boundary of a snapshot (§7)


def test_a_follower_stores_only_the_entries_after_its_snapshot() -> None:
    who = server(4, Log(entries(4, [3]), 3, 2), commit=3)
    transition = receive(THREE, who, 2, append(4, (1, 1), (2, 2, 3, 4)))
    assert [(e.index, e.term) for e in transition.server.log] == [(4, 3), (5, 4)]
    assert answer(transition, AppendEntriesResponse) == append_success(4, 5)


def test_the_consistency_check_uses_the_term_of_the_snapshot() -> None:
    who = server(4, Log((), 3, 2), commit=3)
    assert answer(
        receive(THREE, who, 2, append(4, (3, 2), (4,))), AppendEntriesResponse
    ) == append_success(4, 4)
    assert not answer(receive(THREE, who, 2, append(4, (3, 1))), AppendEntriesResponse).success


def test_a_request_with_only_entries_in_the_snapshot_changes_nothing() -> None:
    who = server(4, Log((), 3, 2), commit=3)
    transition = receive(THREE, who, 2, append(4, (0, 0), (1, 1), commit=2))
    assert transition.server.log is who.log
    assert transition.server.commit_index == 3
    assert answer(transition, AppendEntriesResponse) == append_success(4, 2)
