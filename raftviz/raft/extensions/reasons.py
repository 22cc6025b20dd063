"""The reasons for events in extensions of Raft, such as PreVote.

As in ``raftviz.raft.reasons``, the most important reasons come first.
"""

from raftviz.raft.reasons import RAFTVIZ_RULE, Reason

# fmt: off

# Membership changes

LEAVE_CLUSTER = Reason("leader_removed", "dissertation §4.2.2", "leave-cluster", notable=True)
LEARNER_TOO_SLOW = Reason("learner_too_slow", "dissertation §4.2.1", "catch-up", notable=True)
APPEND_CONFIGURATION = Reason("configuration_appended", "§6, dissertation §4.1", "append-configuration", notable=True)
CHANGE_WITHOUT_LEADER = Reason(
    "change_without_leader", "§6", "append-configuration",
    statement="{me} can't change the membership <because> it isn't the <leader>.",
)
CHANGE_TOO_EARLY = Reason(
    "change_too_early", "dissertation §4.1, dissertation errata", "one-change",
    statement="{me} can't change the membership yet <because> it has to <commit> {missing_commit} first.",
)
CHANGE_DURING_TRANSFER = Reason(
    "change_during_transfer", "dissertation §3.10", "one-change",
    statement="{me} can't change the membership right now <because> it's transferring <leadership> to {other}.",
)
NOTHING_TO_CHANGE = Reason(
    "members_unchanged", "§6", "append-configuration",
    statement="{me} didn't change the membership <because> those <servers> are already the voting members.",
)
LEARNERS_UNCHANGED = Reason(
    "learners_unchanged", "dissertation §4.2.1", "permanent-learners",
    statement="{me} didn't change anything <because> the cluster already has exactly those learners.",
)
LEARNERS_DURING_CHANGE = Reason(
    "learners_during_change", "dissertation §4.1", "one-change",
    statement="{me} can't change the learners right now <because> a membership change is still in progress.",
)
NO_VOTER_LEFT = Reason(
    "no_voter_left", "dissertation §4.2.1", "permanent-learners",
    statement="{me} can't make these <servers> learners <because> that would leave no voters.",
)
CONTINUE_CHANGE = Reason("change_continued", RAFTVIZ_RULE, "catch-up")
LEARNER_CAUGHT_UP = Reason("learner_caught_up", "dissertation §4.2.1", "catch-up")
NEXT_ROUND = Reason("learner_next_round", "dissertation §4.2.1", "catch-up")
IGNORE_REMOVED = Reason("response_of_removed_server", RAFTVIZ_RULE, "leave-cluster")

# Disks

RESEND_LOST_ENTRIES = Reason("lost_entries_resent", RAFTVIZ_RULE, "resend-lost", notable=True)

# PreVote and CheckQuorum

LOSE_QUORUM = Reason("quorum_lost", "dissertation §6.2", "check-quorum", notable=True)
START_AFTER_PRE_VOTES = Reason("election_started_after_pre_votes", "dissertation §9.6", "ask-pre-votes", notable=True)
ASK_PRE_VOTES = Reason("pre_votes_requested", "dissertation §9.6", "ask-pre-votes", notable=True)
GRANT_PRE_VOTE = Reason("pre_vote_granted", "dissertation §9.6", "answer-pre-votes")
REFUSE_PRE_VOTE_LEADER = Reason("pre_vote_refused_leader", "dissertation §4.2.3, dissertation §9.6", "protect-leader")
REFUSE_PRE_VOTE_TERM = Reason("pre_vote_refused_term", "dissertation §9.6", "answer-pre-votes")
REFUSE_PRE_VOTE_LOG = Reason("pre_vote_refused_log", "dissertation §9.6", "answer-pre-votes")
REFUSE_PRE_VOTE_GOOD_LOG = Reason("pre_vote_refused_good_log", "dissertation §9.6", "answer-pre-votes")
COUNT_PRE_VOTE = Reason("pre_vote_counted", "dissertation §9.6", "ask-pre-votes")
NOTE_PRE_REFUSAL = Reason("pre_vote_not_received", "dissertation §9.6", "ask-pre-votes")
IGNORE_LATE_PRE_VOTE = Reason("pre_vote_late", RAFTVIZ_RULE, "ask-pre-votes")
IGNORE_PRE_VOTE_REQUEST = Reason("pre_vote_request_ignored", "dissertation §9.6", "answer-pre-votes")
IGNORE_VOTE_REQUEST = Reason("vote_request_ignored", "§6, dissertation §4.2.3", "protect-leader")
HAS_NO_VOTE = Reason("not_a_voter", "dissertation §4.2", "leave-cluster")
DOES_NOT_CAMPAIGN = Reason("campaign_off", RAFTVIZ_RULE, "start-election")

# Leadership transfers

TAKE_OVER = Reason("election_requested", "dissertation §3.10", "timeout-now", notable=True)
START_TRANSFER = Reason("transfer_started", "dissertation §3.10", "transfer-leadership", notable=True)
TRANSFER_FAILED = Reason("transfer_failed", "dissertation §3.10", "end-transfer", notable=True)
ASK_SUCCESSOR = Reason("successor_ready", "dissertation §3.10", "timeout-now")
HOLD_COMMAND = Reason("command_held", "dissertation §3.10", "transfer-leadership")
TRANSFER_PENDING = Reason(
    "transfer_pending", "dissertation §3.10", "transfer-leadership",
    statement="{me} did nothing <because> it was already transferring <leadership> to {other}.",
)
TRANSFER_REFUSED = Reason(
    "transfer_refused", "dissertation §3.10", "transfer-leadership",
    statement="{me} couldn't transfer <leadership> to {other} <because> {why_not_next}.",
)
TRANSFER_WITHOUT_LEADER = Reason(
    "transfer_without_leader", "dissertation §3.10", "transfer-leadership",
    statement="{me} can't transfer <leadership> <because> it isn't the leader.",
)
IGNORE_TIMEOUT_NOW = Reason("election_request_late", "dissertation §3.10", "timeout-now")

# Reads

ANSWER_READS = Reason("reads_answered", "dissertation §6.4", "read-index")
READ_LOCALLY = Reason("read_locally", "dissertation §6.4", "local-read")
READ_WITH_LEASE = Reason("read_with_lease", "dissertation §6.4.1", "lease-read")
CONFIRM_LEADER = Reason("leader_confirmation_started", "dissertation §6.4", "confirm-leader")
QUEUE_READ = Reason("read_queued", "dissertation §6.4", "confirm-leader")
ASK_READ_INDEX = Reason("read_index_requested", "dissertation §6.4", "follower-read")
NOTE_READ_INDEX = Reason("read_index_received", "dissertation §6.4", "follower-read")
NO_READ_INDEX = Reason("read_index_without_leader", "dissertation §6.4", "follower-read")
READ_FORGOTTEN = Reason("read_no_longer_pending", "dissertation §6.4", "follower-read")
