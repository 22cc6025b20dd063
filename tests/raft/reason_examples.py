"""The reasons that a server can give, and transitions that give them."""

from raftviz.raft import reasons as why
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import ApplyDue, ResendDue
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.reasons import Reason
from raftviz.raft.state_machine import Replica
from raftviz.raft.transition import Transition
from raftviz.raft.variants import variant_rules
from tests.raft.builders import (
    THREE,
    append,
    append_refusal,
    append_success,
    batch_due,
    candidate,
    chunk,
    compact,
    fire,
    leader,
    receive,
    request,
    server,
    snapshot_response,
    vote,
    vote_request,
    with_snapshot,
)

REASONS = {key: value for key, value in vars(why).items() if isinstance(value, Reason)}


TRUNCATING = Cluster.of_size(3, rules=variant_rules("unconditional_truncate"))
OVERDELETING = Cluster.of_size(3, rules=variant_rules("conflict_deletes_uncommitted"))
STRICT = Cluster.of_size(3, rules=variant_rules("vote_needs_better_log"))
CLEARING = Cluster.of_size(3, rules=variant_rules("snapshot_clears_log"))
STAYING = Cluster.of_size(3, rules=variant_rules("leader_stays_in_higher_term"))
YIELDING = Cluster.of_size(3, rules=variant_rules("steps_down_for_equal_term"))
RETURNING = Cluster.of_size(3, rules=variant_rules("late_response_lowers_term"))
BATCHES = Cluster.of_size(3, Options(batch=3))
CHUNKS = Cluster.of_size(3, Options(chunk=10))
SENDING = fire(CHUNKS, with_snapshot(leader(4, (1, 2, 4), next_index={2: 1}), 2)).server
SENT_ON = receive(CHUNKS, SENDING, 2, snapshot_response(4, 2, 10))
RECEIVING = receive(THREE, server(4), 2, chunk(4, (3, 2), 0, "{")).server

ONE_OF_EACH: dict[str, Transition] = {
    "RESEND_VOTE_REQUESTS": step(THREE, candidate(4), ResendDue()),
    "RESEND_ENTRIES": step(THREE, leader(4, (4,)), ResendDue()),
    "STEP_DOWN": receive(THREE, leader(4), 2, vote(5)),
    "STAY_LEADER": receive(STAYING, leader(4), 2, vote(5)),
    "STEP_DOWN_IN_TERM": receive(YIELDING, leader(4), 2, vote_request(4)),
    "RETURN_TO_TERM": receive(RETURNING, server(6), 2, AppendEntriesResponse(3, success=False)),
    "START_ELECTION": fire(THREE, server(4)),
    "GRANT_VOTE": receive(THREE, server(4), 2, vote_request(4)),
    "REFUSE_VOTE_STALE_TERM": receive(THREE, server(4), 2, vote_request(3)),
    "REFUSE_VOTE_ALREADY_VOTED": receive(THREE, server(4, voted_for=3), 2, vote_request(4)),
    "REFUSE_VOTE_LOG_BEHIND": receive(THREE, server(4, (4,)), 2, vote_request(4)),
    "REFUSE_VOTE_GOOD_LOG": receive(STRICT, server(4), 2, vote_request(4)),
    "COUNT_VOTE": receive(Cluster.of_size(5), candidate(4), 2, vote(4)),
    "NOTE_REFUSAL": receive(THREE, candidate(4), 2, vote(4, granted=False)),
    "WIN_ELECTION": receive(THREE, candidate(4), 2, vote(4)),
    "IGNORE_STALE_RESPONSE": receive(THREE, candidate(4), 2, vote(3)),
    "IGNORE_LATE_VOTE": receive(THREE, leader(4), 2, vote(4)),
    "IGNORE_LATE_ANSWER": receive(THREE, server(4), 2, append_success(4, 1)),
    "SEND_HEARTBEAT": fire(THREE, leader(4)),
    "HEAR_HEARTBEAT": receive(THREE, receive(THREE, server(4), 2, append(4)).server, 2, append(4)),
    "FOLLOW_LEADER": receive(THREE, server(4), 2, append(4)),
    "STORE_ENTRIES": receive(THREE, server(4), 2, append(4, (0, 0), (4,))),
    "REPLACE_ENTRIES": receive(THREE, server(4, (1, 2)), 2, append(4, (1, 1), (4,))),
    "DELETE_ENTRIES": receive(TRUNCATING, server(4, (1, 2)), 2, append(4, (0, 0), (1,))),
    "DELETE_BEFORE_CONFLICT": receive(OVERDELETING, server(4, (1, 2)), 2, append(4, (1, 1), (4,))),
    "REJECT_STALE_LEADER": receive(THREE, server(4), 2, append(3)),
    "REJECT_SECOND_LEADER": receive(THREE, leader(4), 2, append(4)),
    "REJECT_MISSING": receive(THREE, server(4), 2, append(4, (2, 1))),
    "REJECT_MISMATCH": receive(THREE, server(4, (1, 2)), 2, append(4, (2, 1))),
    "REJECT_COMMITTED": receive(THREE, server(4, (1,), commit=1), 2, append(4, (0, 0), (4,))),
    "FOLLOWER_COMMITS": receive(THREE, server(4, (4,)), 2, append(4, (1, 4), (), commit=1)),
    "COUNT_COPY": receive(THREE, leader(4, (4,)), 2, append_success(4, 1)),
    "NOTHING_NEW": receive(THREE, leader(4, (4,), match={2: 1}), 2, append_success(4, 1)),
    "IGNORE_REJECTION": receive(
        THREE, leader(4, (4, 4), match={2: 2}, next_index={2: 3}), 2, append_refusal(4, 1)
    ),
    "LEADER_COMMITS": receive(THREE, leader(4, (4,)), 2, append_success(4, 1)),
    "COMMIT_WITHOUT_OWN_COPY": receive(
        Cluster.of_size(3, Options(parallel_write=True)),
        leader(4, (4,), match={1: 0, 3: 1}),
        2,
        append_success(4, 1),
    ),
    "HOLD_COMMIT": receive(THREE, leader(4, (3,)), 2, append_success(4, 1)),
    "BACK_OFF": receive(THREE, leader(4, (3,)), 2, append_refusal(4, 1)),
    "LEADER_APPENDS": receive(THREE, leader(4), -1, request()),
    "SEND_TO_LEADER": receive(THREE, server(4), -1, request()),
    "GATHER": receive(BATCHES, leader(4), -1, request()),
    "SEND_BATCH": batch_due(BATCHES, receive(BATCHES, leader(4), -1, request()).server),
    "NOTHING_GATHERED": batch_due(BATCHES, leader(4)),
    "APPLY_LATE": step(THREE, server(4, (4,), commit=1), ApplyDue(1)),
    "COMPACT": compact(THREE, server(4, (1, 2), commit=2)),
    "NOTHING_TO_COMPACT": compact(THREE, server(4, (1, 2))),
    "INSTALL": receive(THREE, server(4), 2, chunk(4, (3, 2), 0, Replica().to_text(), done=True)),
    "INSTALL_AND_DELETE": receive(
        CLEARING, server(4, (2, 2)), 2, chunk(4, (1, 2), 0, Replica().to_text(), done=True)
    ),
    "STORE_CHUNK": receive(THREE, server(4), 2, chunk(4, (3, 2), 0, "{")),
    "NEXT_CHUNK": SENT_ON,
    "CHUNK_MISSING": receive(CHUNKS, SENT_ON.server, 2, snapshot_response(4, 2, 0)),
    "OLDER_CHUNK": receive(THREE, RECEIVING, 2, chunk(4, (2, 2), 0, "{")),
    "SNAPSHOT_KNOWN": receive(THREE, server(4, (1, 2), commit=2), 2, chunk(4, (2, 2), 0, "{")),
}
