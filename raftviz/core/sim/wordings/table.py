"""For each reason that relies on a rule of Raft, a text that stays true if this rule is changed.

The simulator chooses the text, because a server knows neither the rules nor the logs of the others. The choice is
no value of the explanation, so it changes no checksum of a run. While a bug is secret, each reason always has its
last text in the table. Otherwise, the missing reasons would show which decisions are wrong.
"""

from collections.abc import Mapping
from contextlib import suppress

import attrs

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.wordings import doubts
from raftviz.core.sim.wordings.doubts import Doubt, ReasonContext, by_any, by_own, only_secret
from raftviz.core.sim.wordings.unsent import UNSENT
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation, Reason


@attrs.frozen
class Rewording:
    """A ``text`` for the events in which a ``doubt`` holds.

    ``Reason.exception`` usually says what is wrong, so it stays unless ``replaces_exception`` is true.
    """

    doubt: Doubt
    text: str
    replaces_exception: bool = False


_LOG_RULE = by_own("log_is_up_to_date")
_DESCRIBED_LOG = by_any("last_log")
_WIN_RULE = by_own("quorum", "wins_at_once", "has_won")
_DISK_RULES = "must_persist", "first_write", "recovered"
_READ_RULE = by_any("read_index", "read_is_ready", "confirmed_round")

_REFUSED_DESCRIPTION = Rewording(
    _DESCRIBED_LOG,
    "{me} rejected the <vote> request of {other}, <because> of what the request said about the log of {other}.",
)
_REFUSED_PRE_VOTE = Rewording(_DESCRIBED_LOG, extensions.REFUSE_PRE_VOTE_GOOD_LOG.fact)
_REJECTED_BY_RULE = "{me} rejected a request from {leader} by its changed rule. "
_COMPARED_TERMS = "The request named <term> {their_term} for {index:entry}, and the log of {me} had term {my_term}."
_RECEIVED_READ = "{me} received “{request}” as the <leader>"

REWORDINGS: Mapping[Reason, tuple[Rewording, ...]] = {
    # Elections
    why.GRANT_VOTE: (
        Rewording(
            _LOG_RULE,
            "{me} <voted> for {other}, <because> its changed rule accepts the log of {other}.",
        ),
        Rewording(_DESCRIBED_LOG, why.GRANT_VOTE.fact, replaces_exception=True),
        Rewording(
            by_own("vote_in_term", "election_term", "accepts_term", *_DISK_RULES),
            why.GRANT_VOTE.fact,
        ),
    ),
    why.REFUSE_VOTE_LOG_BEHIND: (
        Rewording(
            _LOG_RULE,
            "{me} rejected the <vote> request of {other}, <because> its changed rule does not accept "
            "the log of {other}.",
        ),
        _REFUSED_DESCRIPTION,
    ),
    why.REFUSE_VOTE_GOOD_LOG: (_REFUSED_DESCRIPTION,),
    why.REFUSE_VOTE_ALREADY_VOTED: (
        Rewording(
            by_own("vote_in_term", "binding_vote", "first_write", "recovered"),
            why.REFUSE_VOTE_ALREADY_VOTED.fact,
        ),
    ),
    why.WIN_ELECTION: (
        Rewording(_WIN_RULE, why.WIN_ELECTION.fact),
        Rewording(
            by_own("add_vote", "accepts_term"), "{me} became the <leader>[ of <term> {term}]."
        ),
    ),
    why.COUNT_VOTE: (
        Rewording(
            doubts.names_other_quorum,
            "{me} has the <votes> of {granted}, but has not won by its changed rule.",
        ),
        Rewording(
            by_own("add_vote", "accepts_term"),
            "{me} counted a <vote> of {other}[ in <term> {term}].",
        ),
    ),
    why.NOTE_REFUSAL: (
        Rewording(_WIN_RULE, "{other} did not <vote> for {me}[ in <term> {term}]."),
    ),
    why.RESEND_VOTE_REQUESTS: (
        Rewording(
            by_own("vote_request_recipients"),
            "{me} still asks for <votes>. The network decides which requests arrive.",
        ),
    ),
    # Commits
    why.LEADER_COMMITS: (
        Rewording(
            doubts.lacks_counted_copy,
            "{me} <committed> {up_to}. It counted {holders}, but not all of them store "
            "{index:entry}.",
        ),
        Rewording(
            by_own("leader_commit_index", "replicated_index"),
            "{me} <committed> {up_to} by its changed rule. It "
            "knows that {index:entry} is on {holders}.",
        ),
        Rewording(only_secret, why.LEADER_COMMITS.fact),
    ),
    why.HOLD_COMMIT: (
        Rewording(by_own("leader_commit_index"), why.HOLD_COMMIT.exception),
        Rewording(
            by_any("replicated_index", "match_index_after_success", "entries_match"),
            "{me} did not move its <commit> index to {index:entry}.",
        ),
    ),
    why.FOLLOWER_COMMITS: (
        Rewording(
            doubts.commits_unlike_leader,
            "{me} marked {index:entry} as <committed> after a request from {leader}.",
        ),
    ),
    # Logs
    why.LEADER_APPENDS: (
        Rewording(by_own("entry_term"), why.LEADER_APPENDS.fact, replaces_exception=True),
    ),
    why.STORE_ENTRIES: (Rewording(doubts.may_follow_other_entries, why.STORE_ENTRIES.fact),),
    why.REPLACE_ENTRIES: (
        Rewording(
            by_own("merge_entries"),
            "{me} changed its log after a request from {leader}. {conflict:Entry} had "
            "different <terms> in their logs.",
        ),
    ),
    why.DELETE_ENTRIES: (
        Rewording(only_secret, "{me} deleted {index:entry} and all later entries."),
    ),
    why.DELETE_BEFORE_CONFLICT: (Rewording(only_secret, why.DELETE_BEFORE_CONFLICT.fact),),
    why.REJECT_MISSING: (
        Rewording(
            by_own("entries_match"), _REJECTED_BY_RULE + "The log of {me} lacked {index:entry}."
        ),
        Rewording(
            by_own("kept_at_conflict"),  # The server may have deleted the entry in this event.
            "{me} rejected a request from {leader}, <because> its log now lacks {index:entry}.",
        ),
        Rewording(
            only_secret,
            "{me} rejected a request from {leader}. The log of {me} lacked {index:entry}.",
        ),
    ),
    why.REJECT_MISMATCH: (
        Rewording(by_own("entries_match"), _REJECTED_BY_RULE + _COMPARED_TERMS),
        Rewording(
            by_any("prev_log_term"), "{me} rejected a request from {leader}. " + _COMPARED_TERMS
        ),
    ),
    why.BACK_OFF: (
        Rewording(
            by_any("entries_match", "prev_log_term", "accepts_leader", "accepts_term"),
            "{me} went back to {index:entry}, <because> {other} had rejected a request.",
        ),
    ),
    why.COUNT_COPY: (Rewording(by_own("match_index_after_success"), why.COUNT_COPY.fact),),
    why.IGNORE_REJECTION: (
        Rewording(
            doubts.lacks_counted_copy,
            "{me} ignored a rejection from {other}, <because> the match index of {other} "
            "was already {index}.",
        ),
    ),
    why.RESEND_ENTRIES: (
        Rewording(
            by_own("heartbeat_to"),
            "{me} sent its next requests as the <leader>. The network decides which requests and "
            "entries arrive.",
        ),
    ),
    # Disks and clients
    why.ALREADY_DURABLE: (Rewording(by_own(*_DISK_RULES), "{me} finished a write to its disk."),),
    why.COMPACT: (Rewording(only_secret, "{me} replaced {up_to} with a snapshot."),),
    why.INSTALL: (Rewording(by_own("needs_snapshot"), why.INSTALL_AND_DELETE.fact),),
    faults.PARTITION: (
        Rewording(by_any("replicated_index", "leader_commit_index"), "The network is partitioned."),
    ),
    clients.DONE: (Rewording(by_any("may_answer"), clients.DONE.fact),),
    clients.RETRY: (
        Rewording(
            by_any("execute", "session_id"),
            "{me} still had no result, and sent {the_request} again, to {other}.",
        ),
    ),
    clients.COPY_ARRIVED: (
        Rewording(
            by_any("execute", "session_id"),
            "{other} received another copy of {the_request} from {me}.",
        ),
    ),
    # Pre-votes
    extensions.ASK_PRE_VOTES: (
        Rewording(
            _WIN_RULE,
            "{me} asked the other <servers> whether they would <vote> for it.",
            replaces_exception=True,
        ),
    ),
    extensions.START_AFTER_PRE_VOTES: (
        Rewording(_WIN_RULE, "{me} started an <election>[ in <term> {term}] after the pre-<vote>."),
    ),
    extensions.COUNT_PRE_VOTE: (Rewording(_WIN_RULE, extensions.COUNT_PRE_VOTE.exception),),
    extensions.NOTE_PRE_REFUSAL: (
        Rewording(
            _WIN_RULE, "{me} learned in the pre-<vote> <that> {other} would not vote for {me}."
        ),
    ),
    extensions.REFUSE_PRE_VOTE_LOG: (
        Rewording(
            _LOG_RULE,
            "{me} would not <vote> for {other}, <because> its changed rule does not accept the log of {other}.",
        ),
        _REFUSED_PRE_VOTE,
    ),
    extensions.REFUSE_PRE_VOTE_GOOD_LOG: (_REFUSED_PRE_VOTE,),
    extensions.REFUSE_PRE_VOTE_TERM: (Rewording(by_own("vote_in_term"), _REFUSED_PRE_VOTE.text),),
    # Members and transfers
    extensions.ASK_SUCCESSOR: (
        Rewording(
            by_own("may_take_over", "match_index_after_success"), extensions.ASK_SUCCESSOR.fact
        ),
    ),
    extensions.LEARNER_CAUGHT_UP: (
        Rewording(by_own("has_caught_up"), "{me} decided to give {learners} a <vote>."),
    ),
    extensions.CONTINUE_CHANGE: (Rewording(only_secret, extensions.CONTINUE_CHANGE.exception),),
    extensions.LOSE_QUORUM: (
        Rewording(
            by_own("keeps_leading"),
            "{me} is no longer the <leader>, <because> it received too few responses.",
        ),
    ),
    # Reads
    extensions.ANSWER_READS: (Rewording(_READ_RULE, "{me} answered {reads}."),),
    extensions.CONFIRM_LEADER: (
        Rewording(_READ_RULE, _RECEIVED_READ + ", and sent <heartbeats>."),
    ),
    extensions.QUEUE_READ: (Rewording(_READ_RULE, _RECEIVED_READ + "."),),
    extensions.ASK_READ_INDEX: (
        Rewording(_READ_RULE, "{me} asked the <leader> {leader} for a read index for “{request}”."),
    ),
    extensions.NOTE_READ_INDEX: (
        Rewording(_READ_RULE, "{me} received the read index {index} for “{request}”."),
    ),
    extensions.READ_WITH_LEASE: (
        Rewording(
            by_any(
                "lease_is_valid",
                "hears_from_leader",
                "confirmed_round",
                "quorum",
                "has_won",
                *_DISK_RULES,
            ),
            "{me} answered “{request}” at once, <because> it relied on its lease as the <leader>.",
        ),
    ),
}
"""The other texts of each reason. The first one whose doubt holds is shown."""


def reworded(
    because: Explanation, hosts: Mapping[int, Host], network: Network, *, is_secret: bool
) -> Explanation:
    """Return an explanation that is true under the changed rules. ``hosts`` is the state after its event."""
    rewordings, values = REWORDINGS.get(because.reason), because.values
    is_one_way = because.reason is faults.PARTITION and "exception" in values  # It cites no rule.
    if rewordings is None or is_one_way:
        return because
    if is_secret:
        return because.with_wording(rewordings[-1].text)
    if "fact" in values or "alone" in values:
        return because
    case = ReasonContext(values, hosts, network)
    for rewording in rewordings:
        if (rewording.replaces_exception or "exception" not in values) and rewording.doubt(case):
            return because.with_wording(rewording.text)
    return because


def as_recorded(because: Explanation, sentence: str) -> Explanation:
    """Return an explanation with the text that a recording has for it, if this is one of its wordings."""
    texts = (rewording.text for rewording in REWORDINGS.get(because.reason, ()))
    for text in (because.reason.retry, UNSENT.get(because.reason, ""), *texts):
        other = because.with_wording(text)
        with suppress(KeyError):  # A recording can lack a value of this text.
            if other.sentence == sentence:
                return other
    return because
