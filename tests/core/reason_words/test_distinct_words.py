"""Two reasons share a wording only if they mean the same to a learner."""

from collections import defaultdict
from typing import get_args

from raftviz.core.reason_words.table import ROWS
from raftviz.raft.reasons import SentenceForm

_SECRET = "While a bug is hidden, different words would reveal it."

SAME_MEANING = {
    ("second_leader", "vote_request_ignored"): "In both, the server is the leader itself.",
    ("log_behind", "pre_vote_refused_log"): "A pre-vote compares the logs as a vote does.",
    (
        "pre_vote_refused_leader",
        "vote_request_ignored",
    ): "Both protect a leader that may be working.",
    ("heartbeat_sent", "requests_resent"): "The same requests wait for the disk.",
    ("good_log_refused", "log_behind"): _SECRET,
    (
        "good_log_refused",
        "log_behind",
        "pre_vote_refused_good_log",
        "pre_vote_refused_log",
    ): _SECRET,
    ("pre_vote_refused_good_log", "pre_vote_refused_log", "pre_vote_refused_term"): _SECRET,
    ("entries_before_conflict_deleted", "matching_entries_deleted"): _SECRET,
    ("snapshot_deleted_entries", "snapshot_installed"): _SECRET,
    ("part_written", "write_completed"): _SECRET,
    ("crashed_during_write", "server_crashed"): _SECRET,
}
"""The ids of the reasons that may share a text, and why."""


def shared_texts():
    """Return a shared text for each group of reasons. A ``result`` is a deed, which can have many reasons."""
    owners = defaultdict(set)
    for reason, row in ROWS.items():
        texts = [row.template(form) for form in get_args(SentenceForm)]
        texts += row.cause, row.past, row.present, row.decision, row.decision_in_story
        texts += row.note, row.reply, row.doubted_reply, row.label
        texts += *row.cases.values(), *row.after_restart.values()
        texts += [row.result] if "because" in row.result else []
        for text in filter(None, texts):
            owners[text].add(reason.id)
    return {tuple(sorted(ids)): text for text, ids in owners.items() if len(ids) > 1}


def test_only_reasons_that_mean_the_same_share_a_text():
    assert {ids: text for ids, text in shared_texts().items() if ids not in SAME_MEANING} == {}


def test_each_listed_group_shares_a_text():
    assert SAME_MEANING.keys() <= shared_texts().keys()
