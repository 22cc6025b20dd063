"""The reasons for events in extensions of Raft, such as PreVote.

As in ``raftviz.raft.reasons``, the most important reasons come first.
"""

from raftviz.raft.reasons import Reason

# Membership changes

LEAVE_CLUSTER = Reason(
    "leader_removed",
    "dissertation §4.2.2",
    "{me} is no longer the <leader>, <because> it left the cluster. The new list of members is "
    "committed now.",
    rule="leave-cluster",
    notable=True,
)
LEARNER_TOO_SLOW = Reason(
    "learner_too_slow",
    "dissertation §4.2.1",
    "{me} canceled the change of the members, <because> {slow_learners} received the log too slowly.",
    rule="catch-up",
    notable=True,
)
APPEND_CONFIGURATION = Reason(
    "configuration_appended",
    "§6, dissertation §4.1",
    "{me} {set_members} {members}. This list is in {index:entry}. Each server uses it as "
    "soon as this entry is in its log.",
    rule="append-configuration",
    notable=True,
    exception="{me} {plan_for_learners}. In {index:entry}, the members are {members}.",
)
CHANGE_WITHOUT_LEADER = Reason(
    "change_without_leader",
    "§6",
    "{me} cannot change the members of the cluster, <because> it is not the <leader>.",
    rule="append-configuration",
)
CHANGE_TOO_EARLY = Reason(
    "change_too_early",
    "dissertation §4.1, dissertation errata",
    "{me} cannot change the members of the cluster yet, <because> it must first <commit> "
    "{missing_commit}.",
    rule="one-change",
)
CHANGE_DURING_TRANSFER = Reason(
    "change_during_transfer",
    "dissertation §3.10",
    "{me} cannot change the members of the cluster now, <because> it is handing the <leadership> to "
    "{other}.",
    rule="one-change",
)
NOTHING_TO_CHANGE = Reason(
    "members_unchanged",
    "§6",
    "{me} did not change the members, <because> the requested <servers> are already the voting "
    "members.",
    rule="append-configuration",
)
LEARNERS_UNCHANGED = Reason(
    "learners_unchanged",
    "dissertation §4.2.1",
    "{me} did not change the learners, <because> the cluster already has exactly the requested "
    "learners.",
    rule="permanent-learners",
)
LEARNERS_DURING_CHANGE = Reason(
    "learners_during_change",
    "dissertation §4.1",
    "{me} cannot change the learners now, <because> a change of the voting members has not ended yet.",
    rule="one-change",
)
NO_VOTER_LEFT = Reason(
    "no_voter_left",
    "dissertation §4.2.1",
    "{me} cannot make these <servers> learners, <because> no voting member would be left.",
    rule="permanent-learners",
)
CONTINUE_CHANGE = Reason(
    "change_continued",
    "§6",
    "{me} will continue to add {learners} to the voting members. An earlier leader had begun this "
    "change, and it is in the log of {me}. But {me} must first commit an entry of its own <term>.",
    rule="catch-up",
    exception="{me} continues to add {learners} to the voting members. An earlier leader had begun this "
    "change, and it is in the log of {me}.",
)
LEARNER_CAUGHT_UP = Reason(
    "learner_caught_up",
    "dissertation §4.2.1",
    "{learners} received the latest entries in less than an <election> <timeout>. This was fast "
    "enough, so {me} adds {learners} to the voting members.",
    rule="catch-up",
)
NEXT_ROUND = Reason(
    "learner_next_round",
    "dissertation §4.2.1",
    "{learners} cannot <vote> yet, <because> the missing entries took longer than an election "
    "<timeout>. {me} now sends the entries that it has appended in the meantime.",
    rule="catch-up",
)
IGNORE_REMOVED = Reason(
    "response_of_removed_server",
    "§6",
    "{me} ignored a response, <because> {other} was no longer a member of the cluster.",
    rule="leave-cluster",
)

# Disks

RESEND_LOST_ENTRIES = Reason(
    "lost_entries_resent",
    "§5.3, dissertation §3.8",
    "{me} will send its log to {other} again, from {index:entry} on. {other} had rejected entries "
    "that it had confirmed before, and its disk has lost data. So {me} no longer counts the old "
    "copies of {other}.",
    rule="stable-storage",
    notable=True,
)

# PreVote and CheckQuorum

LOSE_QUORUM = Reason(
    "quorum_lost",
    "dissertation §6.2",
    "{me} is no longer the <leader>, <because> it did not receive responses from a majority. It "
    "waited for them for a whole election <timeout>, and then became a follower.",
    rule="check-quorum",
    notable=True,
)
START_AFTER_PRE_VOTES = Reason(
    "election_started_after_pre_votes",
    "dissertation §9.6",
    "{me} started an <election>[ in <term> {term}], <because> a majority of the <servers> would vote "
    "for it. It became a candidate and voted for itself.",
    rule="ask-pre-votes",
    notable=True,
    exception="{me} started an <election>[ in <term> {term}], <because> its changed rule needs no more "
    "pre-votes. It became a candidate and voted for itself.",
)
ASK_PRE_VOTES = Reason(
    "pre_votes_requested",
    "dissertation §9.6",
    "{me} received no <heartbeat> in time, so it asked the other <servers> whether they would <vote> "
    "for it. If a majority answers yes, {me} starts an election[ in <term> {term}].",
    rule="ask-pre-votes",
    notable=True,
    exception="{me} asked the other <servers> whether they would <vote> for it. The election <timer> "
    "of {me} was made to expire early. If a majority answers yes, {me} starts an election[ in "
    "<term> {term}].",
    retry="{me} had not won in time, so it asked the other <servers> whether they would <vote> for it "
    "now. If a majority answers yes, {me} starts an election[ in <term> {term}].",
)
GRANT_PRE_VOTE = Reason(
    "pre_vote_granted",
    "dissertation §9.6",
    "{me} answered in the pre-<vote> <that> it would vote for {other}[ in <term> {term}]. This is "
    "not a vote yet, so {me} can still vote for another server.",
    rule="answer-pre-votes",
)
REFUSE_PRE_VOTE_LEADER = Reason(
    "pre_vote_refused_leader",
    "dissertation §4.2.3, dissertation §9.6",
    "{me} would not <vote> for {other}, <because> {working_leader}. This was the answer of {me} in "
    "the pre-vote.",
    rule="protect-leader",
)
REFUSE_PRE_VOTE_TERM = Reason(
    "pre_vote_refused_term",
    "dissertation §9.6",
    "{me} would not <vote> for {other}[ in <term> {term}], <because> {why_no_vote}. This was the "
    "answer of {me} in the pre-vote.",
    rule="answer-pre-votes",
)
REFUSE_PRE_VOTE_LOG = Reason(
    "pre_vote_refused_log",
    "dissertation §9.6",
    "{me} would not <vote> for {other}, <because> the log of {other} was less up-to-date than its "
    "own. This was the answer of {me} in the pre-vote.",
    rule="answer-pre-votes",
)
REFUSE_PRE_VOTE_GOOD_LOG = Reason(
    "pre_vote_refused_good_log",
    "dissertation §9.6",
    "{me} would not <vote> for {other}, although the log of {other} was at least as up-to-date as its "
    "own. In Raft, such a log is enough.",
    rule="answer-pre-votes",
    fact="{me} would not <vote> for {other}. This was the answer of {me} in the pre-vote.",
)
COUNT_PRE_VOTE = Reason(
    "pre_vote_counted",
    "dissertation §9.6",
    "{me} learned in the pre-<vote> <that> it would get the votes of {granted}. It starts an "
    "election only if these <servers> are a majority.",
    rule="ask-pre-votes",
    exception="{me} learned in the pre-<vote> <that> it would get the votes of {granted}.",
)
NOTE_PRE_REFUSAL = Reason(
    "pre_vote_not_received",
    "dissertation §9.6",
    "{me} learned in the pre-<vote> <that> {other} would not vote for {me}. {me} starts an election "
    "only if a majority of the <servers> would vote for it.",
    rule="ask-pre-votes",
)
IGNORE_LATE_PRE_VOTE = Reason(
    "pre_vote_late",
    "dissertation §9.6",
    "{me} ignored a pre-<vote> response of {other}, <because> this attempt to start an election was "
    "already over.",
    rule="ask-pre-votes",
)
IGNORE_VOTE_REQUEST = Reason(
    "vote_request_ignored",
    "§6, dissertation §4.2.3",
    "{me} ignored the <vote> request of {other}, <because> {working_leader}. This rule is meant "
    "to keep {other} from disturbing a working leader.",
    rule="protect-leader",
)
HAS_NO_VOTE = Reason(
    "not_a_voter",
    "dissertation §4.2",
    "{me} started no <election>, <because> it is not a voting member of the cluster.",
    rule="leave-cluster",
)
DOES_NOT_CAMPAIGN = Reason(
    "campaign_off",
    "§5.2",
    "{me} started no <election>, <because> its option “campaign” is off. It still votes for other "
    "<servers>.",
    rule="start-election",
    exception="{me} refused to take over the <leadership> from {other}, <because> its option “campaign” is off.",
)

# Leadership transfers

TAKE_OVER = Reason(
    "election_requested",
    "dissertation §3.10",
    "{me} started an <election>[ in <term> {term}], <because> the leader {other} told it to take "
    "over the leadership. {me} became a candidate and voted for itself.",
    rule="timeout-now",
    notable=True,
)
START_TRANSFER = Reason(
    "transfer_started",
    "dissertation §3.10",
    "{me} started to hand the <leadership> to {other}. Until {other} is the leader, {me} does not "
    "process new commands.",
    rule="transfer-leadership",
    notable=True,
)
TRANSFER_FAILED = Reason(
    "transfer_failed",
    "dissertation §3.10",
    "{me} remains the <leader>, <because> {other} did not take over the leadership in time. {me} "
    "waited for an election <timeout>. Now it accepts commands again.",
    rule="end-transfer",
    notable=True,
)
ASK_SUCCESSOR = Reason(
    "successor_ready",
    "dissertation §3.10",
    "{me} told {other} to start an <election> at once, <because> {other} now has all log entries of "
    "{me}. In this way, {me} hands the leadership to {other}.",
    rule="timeout-now",
    fact="{me} told {other} to start an <election> at once.",
)
HOLD_COMMAND = Reason(
    "command_held",
    "dissertation §3.10",
    "{me} does not process {the_request} yet, <because> it is handing the <leadership> to {other}.",
    rule="transfer-leadership",
)
TRANSFER_PENDING = Reason(
    "transfer_pending",
    "dissertation §3.10",
    "{me} did nothing, <because> it was already handing the <leadership> to {other}.",
    rule="transfer-leadership",
)
TRANSFER_REFUSED = Reason(
    "transfer_refused",
    "dissertation §3.10",
    "{me} could not hand the <leadership> to {other}, <because> {why_not_next}.",
    rule="transfer-leadership",
)
TRANSFER_WITHOUT_LEADER = Reason(
    "transfer_without_leader",
    "dissertation §3.10",
    "{me} cannot hand over the <leadership>, <because> it is not the leader.",
    rule="transfer-leadership",
)
IGNORE_TIMEOUT_NOW = Reason(
    "election_request_late",
    "dissertation §3.10",
    "{me} ignored the request of {other} to start an <election>, <because> an election had already "
    "begun.",
    rule="timeout-now",
)

# Reads

ANSWER_READS = Reason(
    "reads_answered",
    "dissertation §6.4",
    "{me} answered {reads}. Before this, it had to apply all entries that were committed when the <clients> "
    "asked.",
    rule="read-index",
)
READ_LOCALLY = Reason(
    "read_locally",
    "dissertation §6.4",
    "{me} answered “{request}” without asking other <servers>, so the answer can be outdated.",
    rule="local-read",
)
READ_WITH_LEASE = Reason(
    "read_with_lease",
    "dissertation §6.4.1",
    "{me} answered “{request}” at once, <because> its lease as the <leader> was still valid. During "
    "this short time, no other server can become the leader.",
    rule="lease-read",
)
CONFIRM_LEADER = Reason(
    "leader_confirmation_started",
    "dissertation §6.4",
    "{me} postponed “{request}” until {me} is confirmed as the <leader> and has applied all "
    "committed entries. It sent heartbeats to find out whether it is still the leader.",
    rule="confirm-leader",
)
QUEUE_READ = Reason(
    "read_queued",
    "dissertation §6.4",
    "{me} will answer “{request}” after its next round of <heartbeats>. These heartbeats confirm "
    "that {me} is still the leader. The current round began before the request arrived, so it does "
    "not prove this.",
    rule="confirm-leader",
)
ASK_READ_INDEX = Reason(
    "read_index_requested",
    "dissertation §6.4",
    "{me} asked the <leader> {leader} for the index of the last committed entry. {me} answers "
    "“{request}” as soon as it has applied all entries up to this index.",
    rule="follower-read",
)
NOTE_READ_INDEX = Reason(
    "read_index_received",
    "dissertation §6.4",
    "{me} can answer “{request}” as soon as it has applied {index:entry}. According to the leader, "
    "this is the last committed entry.",
    rule="follower-read",
)
NO_READ_INDEX = Reason(
    "read_index_without_leader",
    "dissertation §6.4",
    "{me} ignored a read index request, <because> it was not the <leader>.",
    rule="follower-read",
)
READ_FORGOTTEN = Reason(
    "read_no_longer_pending",
    "dissertation §6.4",
    "{me} ignored a read index response, <because> no read request was waiting for it.",
    rule="follower-read",
)
