"""For each reason that relies on a rule of Raft, the form of its sentence that stays true if this rule is changed.

The simulator chooses the form, because a server knows neither the rules nor the logs of the others. The choice is not
stored among the explanation's values, so it changes no checksum of a run. While a bug is secret, each reason always has
its last form in the table. Otherwise, the missing reasons would show which decisions are wrong.
"""

from collections.abc import Mapping

import attrs

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.reason_forms import doubts
from raftviz.core.sim.reason_forms.doubts import Doubt, ReasonContext, by_any, by_own, only_secret
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation, Reason, SentenceForm


@attrs.frozen
class Rewording:
    """A sentence ``form`` that is used if ``doubt`` finds that the usual sentence may be false for an event.

    The form ``exception`` usually says what is wrong, so it stays unless ``replaces_exception`` is true.
    """

    doubt: Doubt
    form: SentenceForm
    replaces_exception: bool = False


_LOG_RULE = by_own("log_is_up_to_date")
_DESCRIBED_LOG = by_any("last_log")
_WIN_RULE = by_own("quorum", "wins_at_once", "has_won")
_MATCH_RULES = "match_index_after_success", "acknowledged_index"
_DISK_RULES = "must_persist", "first_write", "recovered"
_LEASE_RULES = "lease_is_valid", "hears_from_leader", "confirmed_round", "quorum", "has_won"
_READ_RULE = by_any("read_index", "read_is_ready", "confirmed_round")

REWORDINGS: Mapping[Reason, tuple[Rewording, ...]] = {
    # Elections
    why.GRANT_VOTE: (
        Rewording(_LOG_RULE, "changed_rule"),
        Rewording(_DESCRIBED_LOG, "fact", replaces_exception=True),
        Rewording(by_own("vote_in_term", "election_term", "accepts_term", *_DISK_RULES), "fact"),
        Rewording(by_own("vote_after_lost_quorum", "term_after_stale_response"), "fact"),
    ),
    why.REFUSE_VOTE_LOG_BEHIND: (
        Rewording(_LOG_RULE, "changed_rule"),
        Rewording(_DESCRIBED_LOG, "plain"),
    ),
    why.REFUSE_VOTE_GOOD_LOG: (Rewording(_DESCRIBED_LOG, "plain"),),
    why.REFUSE_VOTE_ALREADY_VOTED: (
        Rewording(by_own("may_vote"), "changed_rule"),
        Rewording(by_own("vote_in_term", "binding_vote", "first_write", "recovered"), "fact"),
        Rewording(by_own("vote_after_lost_quorum", "term_after_stale_response"), "fact"),
    ),
    why.WIN_ELECTION: (
        Rewording(_WIN_RULE, "fact"),
        Rewording(by_own("add_vote", "accepts_term"), "plain"),
    ),
    why.COUNT_VOTE: (
        Rewording(doubts.names_other_quorum, "changed_rule"),
        Rewording(by_own("add_vote", "accepts_term"), "plain"),
    ),
    why.NOTE_REFUSAL: (Rewording(_WIN_RULE, "plain"),),
    why.RESEND_VOTE_REQUESTS: (Rewording(by_own("vote_request_recipients"), "plain"),),
    # Commits
    why.LEADER_COMMITS: (
        Rewording(doubts.lacks_counted_copy, "corrected"),
        Rewording(by_own("leader_commit_index", "replicated_index"), "changed_rule"),
        Rewording(only_secret, "fact"),
    ),
    why.HOLD_COMMIT: (
        Rewording(by_own("leader_commit_index"), "exception"),
        Rewording(by_any("replicated_index", *_MATCH_RULES, "entries_match"), "plain"),
    ),
    why.FOLLOWER_COMMITS: (Rewording(doubts.commits_unlike_leader, "plain"),),
    # Logs
    why.LEADER_APPENDS: (Rewording(by_own("entry_term"), "fact", replaces_exception=True),),
    why.STORE_ENTRIES: (Rewording(doubts.may_follow_other_entries, "fact"),),
    why.REPLACE_ENTRIES: (Rewording(by_own("merge_entries"), "plain"),),
    why.DELETE_ENTRIES: (Rewording(only_secret, "plain"),),
    why.DELETE_BEFORE_CONFLICT: (Rewording(only_secret, "fact"),),
    why.REJECT_MISSING: (
        Rewording(by_own("entries_match"), "changed_rule"),
        Rewording(by_own("kept_at_conflict"), "corrected"),  # It may have just deleted the entry.
        Rewording(only_secret, "plain"),
    ),
    why.REJECT_MISMATCH: (
        Rewording(by_own("entries_match"), "changed_rule"),
        Rewording(by_any("prev_log_term"), "plain"),
    ),
    why.BACK_OFF: (
        Rewording(
            by_any("entries_match", "prev_log_term", "accepts_leader", "accepts_term"), "plain"
        ),
    ),
    why.COUNT_COPY: (Rewording(by_own("match_index_after_success"), "fact"),),
    why.IGNORE_REJECTION: (Rewording(doubts.lacks_counted_copy, "plain"),),
    why.RESEND_ENTRIES: (Rewording(by_own("heartbeat_to"), "plain"),),
    # Disks and clients
    why.ALREADY_DURABLE: (Rewording(by_own(*_DISK_RULES), "plain"),),
    why.COMPACT: (Rewording(only_secret, "plain"),),
    why.INSTALL: (Rewording(by_own("needs_snapshot"), "plain"),),
    faults.PARTITION: (Rewording(by_any("replicated_index", "leader_commit_index"), "plain"),),
    clients.DONE: (Rewording(by_any("may_answer", "answers_by_index"), "fact"),),
    clients.RETRY: (Rewording(by_any("execute", "session_id"), "plain"),),
    clients.COPY_ARRIVED: (Rewording(by_any("execute", "session_id"), "plain"),),
    # Pre-votes
    extensions.ASK_PRE_VOTES: (Rewording(_WIN_RULE, "plain", replaces_exception=True),),
    extensions.START_AFTER_PRE_VOTES: (Rewording(_WIN_RULE, "plain"),),
    extensions.COUNT_PRE_VOTE: (Rewording(_WIN_RULE, "exception"),),
    extensions.NOTE_PRE_REFUSAL: (Rewording(_WIN_RULE, "plain"),),
    extensions.REFUSE_PRE_VOTE_LOG: (
        Rewording(_LOG_RULE, "changed_rule"),
        Rewording(_DESCRIBED_LOG, "plain"),
    ),
    extensions.REFUSE_PRE_VOTE_GOOD_LOG: (Rewording(_DESCRIBED_LOG, "fact"),),
    extensions.REFUSE_PRE_VOTE_TERM: (Rewording(by_own("vote_in_term"), "plain"),),
    # Members and transfers
    extensions.ASK_SUCCESSOR: (
        Rewording(by_own("may_take_over", "match_index_after_success"), "fact"),
        Rewording(by_any("acknowledged_index"), "fact"),
    ),
    extensions.LEARNER_CAUGHT_UP: (Rewording(by_own("has_caught_up"), "plain"),),
    extensions.CONTINUE_CHANGE: (Rewording(only_secret, "exception"),),
    extensions.LOSE_QUORUM: (Rewording(by_own("keeps_leading"), "plain"),),
    # Reads
    extensions.ANSWER_READS: (Rewording(_READ_RULE, "plain"),),
    extensions.CONFIRM_LEADER: (Rewording(_READ_RULE, "plain"),),
    extensions.QUEUE_READ: (Rewording(_READ_RULE, "plain"),),
    extensions.ASK_READ_INDEX: (Rewording(_READ_RULE, "plain"),),
    extensions.NOTE_READ_INDEX: (Rewording(_READ_RULE, "plain"),),
    extensions.READ_WITH_LEASE: (Rewording(by_any(*_LEASE_RULES, *_DISK_RULES), "plain"),),
}
"""The alternative sentence forms of each reason. The first one whose ``doubt`` applies to the event is shown."""


def reworded(
    because: Explanation, hosts: Mapping[int, Host], network: Network, *, is_secret: bool
) -> Explanation:
    """Return an explanation that is true under the changed rules. ``hosts`` is the state after its event."""
    rewordings, values = REWORDINGS.get(because.reason), because.values
    is_one_way = because.reason is faults.PARTITION and "exception" in values  # It cites no rule.
    if rewordings is None or is_one_way:
        return because
    if is_secret:
        return because.with_wording(rewordings[-1].form)
    if "fact" in values or "alone" in values:
        return because
    case = ReasonContext(values, hosts, network)
    for rewording in rewordings:
        if (rewording.replaces_exception or "exception" not in values) and rewording.doubt(case):
            return because.with_wording(rewording.form)
    return because
