"""The outline of *Write Raft* as the last chapter of the course.

The first frame shows it, so this module doesn't import the exercises or the algorithm.
"""

CHAPTER_NAME, CHAPTER_TITLE = "write-raft", "Write Raft"

SHORT_TITLES = {
    "accepts_leader": "Accept a leader",
    "may_vote": "Give a vote",
    "vote_in_term": "Keep or clear a vote",
    "quorum": "Count the votes",
    "state_after_seeing_term": "React to a term",
    "restarts_election_timer": "Restart the timer",
    "replicated_index": "Count the copies",
    "commit_index_from": "Commit on a follower",
    "entries_match": "Check for a match",
    "back_off": "Retry after a rejection",
    "indexes_after_success_reply": "Track a follower",
    "merge_entries": "Store new entries",
    "log_is_up_to_date": "Compare two logs",
    "leader_commit_index": "Commit on the leader",
    "must_persist": "Save to disk",
}
"""What lists call each exercise, by the name of its rule and in the order of ``EXERCISES``."""
