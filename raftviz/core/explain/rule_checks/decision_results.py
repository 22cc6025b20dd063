"""The checks that lead to each result of a server's decision. ``ReasonWords.result`` describes the result."""

import attrs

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


_VOTE = "log_is_up_to_date", "may_vote", "binding_vote", "accepts_term", "hears_from_leader"
_WIN = "has_won", "wins_at_once", "quorum"
_APPEND = "entries_match", "accepts_leader", "keeps_committed"
_COMMIT = "replicated_index", "leader_commit_index"
_REFUSAL = _unless("log_is_up_to_date", "may_vote", "accepts_term", "hears_from_leader")

_RESULTS = (
    (_if("quorum"), extensions.START_AFTER_PRE_VOTES),
    (_unless("may_start_election"), extensions.HAS_NO_VOTE, extensions.DOES_NOT_CAMPAIGN),
    (_if(*_VOTE), why.GRANT_VOTE),
    (_if("hears_from_leader", *_VOTE), extensions.GRANT_PRE_VOTE),
    (_REFUSAL, why.REFUSE_VOTE_STALE_TERM, why.REFUSE_VOTE_ALREADY_VOTED),
    (_REFUSAL, why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_GOOD_LOG),
    (_REFUSAL, extensions.REFUSE_PRE_VOTE_LEADER, extensions.REFUSE_PRE_VOTE_TERM),
    (_REFUSAL, extensions.REFUSE_PRE_VOTE_LOG, extensions.REFUSE_PRE_VOTE_GOOD_LOG),
    (_unless(*_WIN), why.COUNT_VOTE, why.NOTE_REFUSAL),
    (_unless("quorum"), extensions.COUNT_PRE_VOTE, extensions.NOTE_PRE_REFUSAL),
    (_if(*_WIN, "add_vote", "accepts_term"), why.WIN_ELECTION),
    (_by("vote_in_term"), why.STEP_DOWN),
    (_by("steps_down"), why.STEP_DOWN_IN_TERM),
    (_by("term_after_stale_response"), why.RETURN_TO_TERM),
    (_by("adopts_term", "steps_down"), why.STAY_LEADER),
    (_unless("keeps_leading"), extensions.LOSE_QUORUM),
    (_if("accepts_leader"), why.FOLLOW_LEADER, why.HEAR_HEARTBEAT),
    (_if("has_caught_up", "may_change_members"), extensions.APPEND_CONFIGURATION),
    (_unless("has_caught_up"), extensions.NEXT_ROUND, extensions.LEARNER_TOO_SLOW),
    (_if(*_APPEND), why.STORE_ENTRIES, why.DELETE_ENTRIES),
    (_if("merge_entries", *_APPEND), why.REPLACE_ENTRIES),
    (_by("kept_at_conflict"), why.DELETE_BEFORE_CONFLICT),
    (_unless(*_APPEND), why.REJECT_STALE_LEADER, why.REJECT_COMMITTED, why.REJECT_MISSING, why.REJECT_MISMATCH),
    (_by("next_index_after_rejection", "back_off"), why.BACK_OFF, extensions.RESEND_LOST_ENTRIES),
    (_unless(*_COMMIT), why.COUNT_COPY, why.HOLD_COMMIT),
    (_if(*_COMMIT), why.LEADER_COMMITS),
    (_if("commit_index_from"), why.FOLLOWER_COMMITS),
    (_unless("accepts_term"), why.IGNORE_STALE_RESPONSE),
    (_unless("hears_from_leader"), extensions.IGNORE_VOTE_REQUEST),
    (_unless("answers_pre_vote"), extensions.IGNORE_PRE_VOTE_REQUEST),
    (_by("retains_suffix"), why.INSTALL, why.INSTALL_AND_DELETE),
    (_unless("needs_snapshot"), why.SNAPSHOT_KNOWN),
    (_unless("may_change_members"), extensions.CHANGE_TOO_EARLY),
    (_if("may_take_over"), extensions.ASK_SUCCESSOR),
    (_if("confirmed_round", "read_is_ready"), extensions.ANSWER_READS),
    (_if("lease_is_valid", "read_is_ready"), extensions.READ_WITH_LEASE),
    (_unless("lease_is_valid"), extensions.CONFIRM_LEADER, extensions.QUEUE_READ),
    (_if("recovered"), faults.START_EMPTY),
    (_unless("recovered"), faults.REFUSE_START),
)  # fmt: skip

RESULT_CHECKS = {reason.id: checks for checks, *reasons in _RESULTS for reason in reasons}
"""For the id of a reason, the checks that decide it."""
