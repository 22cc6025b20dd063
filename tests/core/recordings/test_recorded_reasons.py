"""Tests that raftviz recognizes recorded reasons by their ids or their old sentences."""

import json
from pathlib import Path
from string import Formatter

import pytest

from raftviz.compat import ARCHIVE
from raftviz.core.reason_words.table import reason_sentence, say_about, words_for
from raftviz.core.recordings.reasons import Reasons, reason_out
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.raft.reasons import REFUSE_VOTE_LOG_BEHIND, Explanation
from tests.core.recordings.recording_builder import read_bytes

IDS = [
    "higher_term",
    "election_started",
    "vote_granted",
    "candidate_term_stale",
    "already_voted",
    "log_behind",
    "vote_counted",
    "vote_not_received",
    "election_won",
    "response_term_stale",
    "no_longer_candidate",
    "no_longer_leader",
    "heartbeat_sent",
    "heartbeat_received",
    "leader_recognized",
    "entries_appended",
    "conflicting_entries_replaced",
    "leader_term_stale",
    "second_leader",
    "prev_entry_missing",
    "prev_entry_mismatch",
    "committed_entry_conflict",
    "leader_commit_received",
    "match_index_advanced",
    "nothing_learned",
    "entry_committed",
    "earlier_term_not_committed",
    "next_index_decremented",
    "command_appended",
    "not_leader",
    "write_completed",
    "leader_has_no_timeout",
    "command_batched",
    "batch_sent",
    "batch_empty",
    "log_compacted",
    "nothing_to_compact",
    "snapshot_installed",
    "chunk_stored",
    "chunk_outdated",
    "chunk_sent",
    "snapshot_not_needed",
    "request_sent",
    "request_redirected",
    "leader_unknown",
    "request_retried",
    "request_completed",
    "duplicate_response",
    "request_pending",
    "server_crashed",
    "server_restarted",
    "server_start_refused",
    "write_interrupted",
    "incomplete_record_removed",
    "disk_corrupted",
    "disk_full",
    "disk_space_freed",
    "next_write_fails",
    "write_failed",
    "next_command_fails",
    "message_held",
    "server_paused",
    "server_resumed",
    "network_partitioned",
    "partition_healed",
    "variant_enabled",
    "variant_disabled",
    "server_panicked",
    "message_lost",
    "message_dropped",
    "link_cut",
    "receiver_crashed",
    "message_end_unknown",
    "matching_entries_deleted",
    "chunk_missing",
    "server_started_empty",
    "client_registered",
    "session_expired",
    "option_changed",
    "pre_votes_requested",
    "pre_vote_granted",
    "pre_vote_refused_leader",
    "pre_vote_refused_term",
    "pre_vote_refused_log",
    "pre_vote_counted",
    "pre_vote_not_received",
    "pre_vote_late",
    "vote_request_ignored",
    "quorum_lost",
    "not_a_voter",
    "transfer_started",
    "successor_ready",
    "election_requested",
    "command_held",
    "transfer_failed",
    "transfer_refused",
    "transfer_without_leader",
    "election_request_late",
    "configuration_appended",
    "change_without_leader",
    "change_too_early",
    "members_unchanged",
    "learner_caught_up",
    "learner_next_round",
    "learner_too_slow",
    "leader_removed",
    "response_of_removed_server",
    "read_locally",
    "read_with_lease",
    "leader_confirmation_started",
    "read_queued",
    "reads_answered",
    "read_index_requested",
    "read_index_received",
    "read_index_without_leader",
    "read_no_longer_pending",
    "transfer_pending",
    "change_during_transfer",
    "change_continued",
    "election_started_after_pre_votes",
    "own_rule_differs",
    "leader_learned",
    "request_copy_arrived",
    "crashed_during_write",
    "interrupted_write_complete",
    "interrupted_write_missing",
    "rejection_ignored",
    "redirection_ignored",
]
"""The ids of all reasons, in the order of the lines of ``FIRST_VERSION``. Add new ids at the end."""

FIRST_VERSION = Path(__file__).parents[2] / "data" / "version-1" / "reasons.jsonl"
"""Each reason as the first version wrote it."""

OLD = json.loads((ARCHIVE / "old-reasons.json").read_text(encoding="utf-8"))

TEXTS = {
    "command": "x=1",
    "why": "so",
    "lost": "its log",
    "members": "S1 S2",
    "option": "reads",
} | dict.fromkeys(("rule", "result", "expected", "did", "raft"), "may_vote")
SETS = {name: frozenset({1, 2}) for name in ("granted", "holders", "heard", "learners")}


def test_each_reason_has_one_id_and_ids_never_change() -> None:
    ids = [reason.id for reason in ALL_REASONS]
    assert set(IDS) <= set(ids)
    assert len(set(ids)) == len(ids)


def test_a_recorded_reason_is_recognized_by_its_id_if_its_sentence_has_changed() -> None:
    for reason in ALL_REASONS:
        because = Explanation(
            reason, _values_of(*map(words_for(reason).template, ("usual", "exception")))
        )
        recorded = json.loads(json.dumps(reason_out(because)))
        assert (
            Reasons().reason({**recorded, "sentence": "Former words.", "section": "§1"}) == because
        )


def test_a_reason_without_the_values_of_its_sentence_keeps_the_recorded_sentence() -> None:
    because = Reasons().reason({"id": "vote_granted", "sentence": "A vote was granted."})
    assert reason_sentence(because) == "A vote was granted."
    assert Reasons().reason(reason_out(because)) == because


@pytest.mark.parametrize(
    ("line", "reason_id"),
    list(zip(FIRST_VERSION.read_text(encoding="utf-8").splitlines(), IDS, strict=False)),
)
def test_a_reason_of_the_first_version_is_recognized(line: str, reason_id: str) -> None:
    assert Reasons().reason(json.loads(line)).reason.id == reason_id


@pytest.mark.parametrize("reason_id", OLD)
def test_a_reason_without_an_id_is_recognized_by_its_old_sentence(reason_id: str) -> None:
    reason = next(reason for reason in ALL_REASONS if reason.id == reason_id)
    old = OLD[reason_id]
    because = Explanation(reason, _values_of(*old["sentences"]))
    for sentence in old["sentences"]:
        recorded = reason_out(because) | {
            "rule": old["rule"],
            "sentence": str(say_about(because, sentence)),
        }
        del recorded["id"]
        assert Reasons().reason(recorded | {"section": old["section"]}) == because


def test_a_recorded_form_does_not_depend_on_its_sentence() -> None:
    because = Explanation(REFUSE_VOTE_LOG_BEHIND, {"me": 1, "other": 2}, wording="changed_rule")
    assert (
        Reasons().reason(reason_out(because) | {"sentence": "Former words."}).form == because.form
    )


def test_a_form_that_a_reason_lacks_keeps_the_recorded_sentence() -> None:
    recorded = {"id": "server_paused", "sentence": "So.", "values": {"me": 1}, "form": "retry"}
    assert reason_sentence(Reasons().reason(recorded)) == "So."


def test_a_recording_without_forms_keeps_a_true_sentence_after_a_rewording() -> None:
    """Release 0ecc9d418 wrote this run, in which a bug makes a candidate misreport its log."""
    data = (FIRST_VERSION.parents[1] / "refusal-by-a-bug.jsonl").read_bytes()
    (refusal,) = filter(None, (it.find(REFUSE_VOTE_LOG_BEHIND) for it in read_bytes(data).records))
    assert refusal.form == "plain"
    assert reason_sentence(refusal).encode() not in data


def _values_of(*sentences: str) -> dict[str, object]:
    """Return a value for each field of these sentences."""
    fields = {field for text in sentences for _, field, _, _ in Formatter().parse(text) if field}
    return {field: (TEXTS | SETS).get(field, 2) for field in sorted(fields)}
