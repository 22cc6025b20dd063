"""The results that a server's decision can have, and the checks that decide each of them."""

import attrs

from raftviz.core.changes.change import ChangeKind
from raftviz.core.explain.wordings.change_words import LABELS
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions


@attrs.frozen
class Checks:
    """The functions in ``Rules`` that lead to a result if they hold, if they fail, or either way (None).

    If a result needs several of them, the most informative one comes first.
    """

    rules: tuple[str, ...]
    hold: bool | None


def _if(*rules: str) -> Checks:
    return Checks(rules, hold=True)


def _unless(*rules: str) -> Checks:
    return Checks(rules, hold=False)


def _by(*rules: str) -> Checks:
    return Checks(rules, hold=None)


_NO_CHECK = _by()
_VOTE = "log_is_up_to_date", "may_vote", "binding_vote", "accepts_term", "hears_from_leader"
_WIN = "has_won", "wins_at_once", "quorum"
_APPEND = "entries_match", "accepts_leader", "keeps_committed"
_COMMIT = "replicated_index", "leader_commit_index"
_REFUSAL = _unless("log_is_up_to_date", "may_vote", "accepts_term", "hears_from_leader")
_REFUSES, _REJECTS = LABELS[ChangeKind.REFUSAL], LABELS[ChangeKind.REJECTION]

_RESULTS = (
    ("candidate in term {term}", _NO_CHECK, why.START_ELECTION, extensions.TAKE_OVER),
    ("candidate in term {term}", _if("quorum"), extensions.START_AFTER_PRE_VOTES),
    ("asks for pre-votes", _NO_CHECK, extensions.ASK_PRE_VOTES),
    ("starts no election", _unless("may_start_election"), extensions.HAS_NO_VOTE, extensions.DOES_NOT_CAMPAIGN),
    ("votes for {other}", _if(*_VOTE), why.GRANT_VOTE),
    ("would vote for {other}", _if("hears_from_leader", *_VOTE), extensions.GRANT_PRE_VOTE),
    (_REFUSES, _REFUSAL, why.REFUSE_VOTE_STALE_TERM, why.REFUSE_VOTE_ALREADY_VOTED),
    (_REFUSES, _REFUSAL, why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_GOOD_LOG),
    (_REFUSES, _REFUSAL, extensions.REFUSE_PRE_VOTE_LEADER, extensions.REFUSE_PRE_VOTE_TERM),
    (_REFUSES, _REFUSAL, extensions.REFUSE_PRE_VOTE_LOG, extensions.REFUSE_PRE_VOTE_GOOD_LOG),
    ("waits for more votes", _unless(*_WIN), why.COUNT_VOTE, why.NOTE_REFUSAL),
    ("waits for more pre-votes", _unless("quorum"), extensions.COUNT_PRE_VOTE, extensions.NOTE_PRE_REFUSAL),
    ("becomes leader", _if(*_WIN, "add_vote", "accepts_term"), why.WIN_ELECTION),
    ("follower in term {term}", _by("vote_in_term"), why.STEP_DOWN),
    ("becomes follower", _by("steps_down"), why.STEP_DOWN_IN_TERM),
    ("stays leader", _by("adopts_term", "steps_down"), why.STAY_LEADER),
    ("steps down", _unless("keeps_leading"), extensions.LOSE_QUORUM),
    ("steps down", _NO_CHECK, extensions.LEAVE_CLUSTER),
    ("follows {leader}", _if("accepts_leader"), why.FOLLOW_LEADER),
    ("sends heartbeats", _NO_CHECK, why.SEND_HEARTBEAT),
    ("resets its timer", _if("accepts_leader"), why.HEAR_HEARTBEAT),
    ("appends #{index}", _NO_CHECK, why.LEADER_APPENDS, why.GATHER),
    ("appends #{index}", _if("has_caught_up", "may_change_members"), extensions.APPEND_CONFIGURATION),
    ("starts another round", _unless("has_caught_up"), extensions.NEXT_ROUND),
    ("cancels the change", _unless("has_caught_up"), extensions.LEARNER_TOO_SLOW),
    ("accepts", _if(*_APPEND), why.STORE_ENTRIES, why.DELETE_ENTRIES),
    ("accepts", _if("merge_entries", *_APPEND), why.REPLACE_ENTRIES),
    ("deletes from #{index} on", _by("kept_at_conflict"), why.DELETE_BEFORE_CONFLICT),
    (_REJECTS, _unless(*_APPEND), why.REJECT_STALE_LEADER, why.REJECT_COMMITTED),
    (_REJECTS, _unless(*_APPEND), why.REJECT_MISSING, why.REJECT_MISMATCH),
    ("rejects, because it leads this term", _NO_CHECK, why.REJECT_SECOND_LEADER),
    ("goes back to #{index}", _by("back_off"), why.BACK_OFF, extensions.RESEND_LOST_ENTRIES),
    ("commits nothing new", _unless(*_COMMIT), why.COUNT_COPY, why.HOLD_COMMIT),
    ("commits up to #{index}", _if(*_COMMIT), why.LEADER_COMMITS),
    ("may apply up to #{index}", _if("commit_index_from"), why.FOLLOWER_COMMITS),
    ("ignores it", _unless("accepts_term"), why.IGNORE_STALE_RESPONSE),
    ("ignores it", _unless("hears_from_leader"), extensions.IGNORE_VOTE_REQUEST),
    ("ignores it", _NO_CHECK, why.IGNORE_REJECTION),
    ("ignores it, because the election is over", _NO_CHECK, why.IGNORE_LATE_VOTE, extensions.IGNORE_LATE_PRE_VOTE),
    ("ignores it, because it is not the leader", _NO_CHECK, why.IGNORE_LATE_ANSWER),
    ("takes a snapshot", _NO_CHECK, why.COMPACT),
    ("stores this part", _NO_CHECK, why.STORE_CHUNK),
    ("sends the next part", _NO_CHECK, why.NEXT_CHUNK),
    ("installs the snapshot", _by("retains_suffix"), why.INSTALL, why.INSTALL_AND_DELETE),
    ("ignores the snapshot", _unless("needs_snapshot"), why.SNAPSHOT_KNOWN),
    ("keeps the members", _unless("may_change_members"), extensions.CHANGE_TOO_EARLY),
    ("hands over to {other}", _if("may_take_over"), extensions.ASK_SUCCESSOR),
    ("responds", _if("confirmed_round", "read_is_ready"), extensions.ANSWER_READS),
    ("answers the read", _if("lease_is_valid", "read_is_ready"), extensions.READ_WITH_LEASE),
    ("asks its followers", _unless("lease_is_valid"), extensions.CONFIRM_LEADER, extensions.QUEUE_READ),
    ("starts as follower", _NO_CHECK, faults.RESTART),
    ("starts with an empty state", _if("recovered"), faults.START_EMPTY),
    ("does not start", _unless("recovered"), faults.REFUSE_START),
    ("stops with an error", _NO_CHECK, faults.PANIC),
)  # fmt: skip

RESULT_WORDS = {reason.id: words for words, _, *reasons in _RESULTS for reason in reasons}
"""For the id of a reason, what the server does. Fields are values of the ``Explanation``."""

RESULT_CHECKS = {reason.id: checks for _, checks, *reasons in _RESULTS for reason in reasons}
"""For the id of a reason, the checks that decide it."""
