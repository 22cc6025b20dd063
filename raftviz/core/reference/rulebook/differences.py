"""What our servers do differently from Figure 2, or in addition, when they elect leaders and replicate entries."""

from collections.abc import Mapping

from raftviz.core.reference.rulebook.rule import Chapter, FigureBox, Rule, changes
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft import messages, rules
from raftviz.raft.algorithm import handle_server_message
from raftviz.raft.apply import apply_committed
from raftviz.raft.client_commands import accept_command, send_batch
from raftviz.raft.disk_writes import note_durable
from raftviz.raft.election import count_vote
from raftviz.raft.follower import handle_append_entries
from raftviz.raft.leader import become_leader
from raftviz.raft.reasons import BACK_OFF, COUNT_COPY, LEADER_APPENDS, RAFTVIZ_RULE, WIN_ELECTION
from raftviz.raft.replication_requests import next_requests
from raftviz.raft.replication_responses import forget_match_index, handle_append_entries_response
from raftviz.raft.server import Leader, Persistent, Server
from raftviz.raft.transition import split_new_entries

PAPER_OPTIONS: Mapping[str, bool | int | str] = {
    "no_op": False,
    "skip_terms": False,
    "batch": 1,
    "pipeline": 1,
    "parallel_write": False,
    "pre_vote": False,
    "check_quorum": False,
    "reads": "log",
    "snapshot_every": 0,
    "sessions": 0,
}
"""The values of ``Options`` with which servers come as close to Figure 2 as they can."""

EXTRA_FIELDS = frozenset(
    {"match_index", "conflict_index", "conflict_term", "round", "leadership_transfer"}
)
"""The fields of our RequestVote and AppendEntries messages that Figure 2 doesn't have."""

EXTRA_MARK = "not in Figure 2"
"""What stands beside these fields wherever they're shown."""

_appends = changes(lambda was, now: was.log.last_index < now.log.last_index)


def _counts_own_copy(was: Server, now: Server) -> bool:
    are_leaders = isinstance(was.role, Leader) and isinstance(now.role, Leader)
    return are_leaders and was.as_leader.match_index.get(was.id) != now.as_leader.match_index.get(
        now.id
    )


def _holds_back(record: Record) -> bool:
    appended = record.find(LEADER_APPENDS)
    return appended is not None and "exception" in appended.values


def _sends_ahead(record: Record) -> bool:
    """Return whether a leader has sent entries and already expects the ones after them to be next."""
    role = record.after.server.role if isinstance(record.after, Host) else None
    return isinstance(role, Leader) and any(
        entry.index < role.next_index.get(flight.target, 0)
        for flight in record.flights
        for entry in messages.entries_of(flight.message)[-1:]
    )


_OPTIONAL = (
    Rule(
        "no-op",
        "Start your term with a no-op",
        "A new leader appends an entry without a command, so its first AppendEntries isn't empty. Committing "
        "the no-op also commits the entries from earlier terms.",
        (rules.begins_with_no_op, become_leader),
        seen_in=lambda record: record.has(WIN_ELECTION) and _appends(record),
        section="§8",
        lesson="what-is-committed",
        used_if=lambda options, _: options.no_op,
        implied="Set `nextIndex` before you append it. Applying it does nothing. Tests that expect particular "
        "indexes, such as those of MIT's 6.5840, fail with it.",
    ),
    Rule(
        "skip-term",
        "Go back a whole term at once",
        "A follower's rejection includes its term at `prevLogIndex` (`conflictTerm`) and the index where that "
        "term starts in its log (`conflictIndex`), so the leader can skip that term.",
        (rules.skips_terms, rules.back_off, rules.conflict_at),
        seen_in=lambda record: record.has(BACK_OFF),
        section="§5.3",
        lesson="repairing-a-follower",
        used_if=lambda options, _: options.skip_terms,
        implied="A log that's too short reports its last index + 1, and no term. The leader retries just after its "
        "own last entry from `conflictTerm`, or else at `conflictIndex`.",
    ),
    Rule(
        "batch",
        "Wait for more commands",
        "A leader delays a request briefly, so that more commands can share it.",
        (accept_command, send_batch),
        lesson="batching-and-pipelining",
        used_if=lambda options, _: options.batch > 1,
    ),
    Rule(
        "pipeline",
        "Send more without waiting",
        "A leader raises a follower's `nextIndex` as soon as it sends entries, so several requests can be in "
        "flight. After a rejection or a lost request, it goes back.",
        (next_requests,),
        seen_in=_sends_ahead,
        section="dissertation §10.2.2",
        lesson="batching-and-pipelining",
        used_if=lambda options, _: options.pipeline > 1,
    ),
    Rule(
        "parallel-write",
        "Save and send at the same time",
        "A leader sends a new entry while it's still writing it to its own disk. It can commit the entry before "
        "that write finishes, as long as a majority has it on disk.",
        (split_new_entries, note_durable),
        section="dissertation §10.2.1",
        lesson="batching-and-pipelining",
        used_if=lambda options, _: options.parallel_write,
    ),
)

_ALWAYS = (
    Rule(
        "response-index",
        "Report how far the logs match",
        "A leader can't tell which request a response answers. So a successful response includes `matchIndex`, "
        "the last index that the request covered, even if the follower's log is longer.",
        (rules.acknowledged_index, messages.AppendEntriesResponse),
        seen_in=lambda record: record.has(COUNT_COPY),
        section="dissertation Appendix B.2",
        implied="A rejection always includes `conflictIndex`, the follower's guess where to retry. Without term "
        "skipping, the leader only uses it to recognize late rejections.",
    ),
    Rule(
        "ignore-stale",
        "Ignore responses from earlier terms",
        "If a response has `term` < `currentTerm`, drop it.",
        (rules.accepts_term, rules.term_after_stale_response, handle_server_message),
        lesson="terms-and-heartbeats",
        section="dissertation Appendix B.2",
        implied="Do the same if it answers a request from an earlier term. Such a rejection can have your current "
        "term, but no `conflictIndex`, so don't back up.",
    ),
    Rule(
        "late-vote",
        "Ignore votes after the election",
        "A server that's no longer a candidate drops the responses to its RequestVote.",
        (count_vote,),
    ),
    Rule(
        "late-answer",
        "Ignore responses after stepping down",
        "A server that's no longer the leader drops the responses to its AppendEntries.",
        (handle_append_entries_response,),
    ),
    Rule(
        "late-response",
        "Ignore late rejections",
        "A leader ignores a rejection if it has already backed up that far, or if the follower has since "
        "acknowledged those entries.",
        (rules.next_index_after_rejection,),
        implied="It can tell from `conflictIndex`: the index it would retry at isn't below `nextIndex`, or "
        "`conflictIndex` ≤ `matchIndex` and the terms agree.",
    ),
    Rule(
        "one-request",
        "Wait for a response before you send more",
        "A leader has one request with entries in flight to each follower, unless it uses pipelining. It resends "
        "that request after two heartbeats without a response.",
        (next_requests,),
        seen_in=_holds_back,
        section=RAFTVIZ_RULE,
        implied="The wait ends when a response covers those entries or makes you back up.",
    ),
    Rule(
        "own-copy",
        "Count your own copy once it's saved",
        "A leader keeps a `matchIndex` for itself too, and raises it when its disk write finishes. It doesn't "
        "send a new entry until then, unless it uses parallel writes.",
        (note_durable, split_new_entries),
        seen_in=changes(_counts_own_copy),
        section="dissertation §10.2.1",
    ),
    Rule(
        "retry-apply",
        "Retry a command that failed",
        "If a server can't apply an entry because of a temporary error, it retries that entry before applying "
        "the next one.",
        (rules.applied_after_failure, apply_committed),
    ),
    Rule(
        "one-leader",
        "Reject a second leader",
        "A leader rejects an AppendEntries from another leader of the same term. That can only happen if a "
        "server breaks Raft's rules.",
        (handle_append_entries,),
    ),
    Rule(
        "keep-committed",
        "Never delete a committed entry",
        "A follower rejects a request that conflicts with an entry it knows is committed. That can only happen "
        "if a server breaks Raft's rules or loses its disk. raftviz turns this check off while a rule is changed.",
        (rules.keeps_committed,),
    ),
    Rule(
        "stable-storage",
        "Trust your disk",
        "A server that loses any saved state can't safely rejoin under its old identity. Add it as a new member "
        "instead.",
        (Persistent, rules.recovered),
        section="dissertation §3.8",
        lesson="what-must-be-on-disk",
    ),
    Rule(
        "resend-lost",
        "Resend lost entries",
        "If a server rejoins after losing data, the leader resends its entries. That isn't safe: it can vote twice or "
        "help elect a leader that's missing committed entries.",
        (forget_match_index,),
    ),
)

CHAPTERS = (
    Chapter(FigureBox.BEYOND, "Optimizations", _OPTIONAL),
    Chapter(FigureBox.BEYOND, "What the figure leaves open", _ALWAYS),
)
