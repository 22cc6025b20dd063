"""The rules that students practice in rounds and exams: their places in the course, and their tasks."""

import attrs

from raftviz.core.reference.rulebook import CHAPTER_OF, FigureBox
from raftviz.core.sim.decisions import decision as d

BOXES = _STATE, _REQUEST_VOTE, _APPEND_ENTRIES, _SERVERS = (
    FigureBox.STATE,
    FigureBox.REQUEST_VOTE,
    FigureBox.APPEND_ENTRIES,
    FigureBox.SERVERS,
)
"""The boxes of Figure 2, row by row."""

FURTHER_BOXES = _CLIENTS, _READS, _SNAPSHOTS, _MEMBERS = tuple(
    CHAPTER_OF[rule].heading for rule in ("execute-once", "read-index", "install", "one-change")
)
"""The chapters beyond Figure 2 that have a topic."""


@attrs.frozen
class RulePlace:
    """Where a rule is on the map of the rules, in Write Raft, and in the course.

    The first of ``lessons`` introduces the rule. ``exercise`` is empty if Write Raft has none for it.
    """

    box: str
    exercise: str
    lessons: tuple[str, ...]


@attrs.frozen
class QuestionForm:
    """The heading and the task of an exam's questions about a rule. Neither names the rule.

    If ``asked`` is empty, each part asks for the decision of its recipe. ``traps`` are ids of wrong rules
    that are right in most cases. At least two of them lose points in each question.
    If ``basic_mistake`` names a wrong rule, each question has a part in which only this rule fails.
    """

    title: str
    task: str
    asked: str = ""
    traps: tuple[str, ...] = ()
    basic_mistake: str = ""


@attrs.frozen
class Topic:
    """A rule to practice. ``id`` is ``Case.topic``, and progress is stored under it."""

    id: str
    title: str
    place: RulePlace
    form: QuestionForm


_VOTE = "A server receives a RequestVote request. Decide whether it votes for the candidate."
_COMMIT = (
    "A follower replies that its log matches the leader's up to the “last matching index”. Give the leader's "
    "commitIndex afterward."
)

_TOPICS = (
    Topic(
        "terms", "Messages with stale terms",
        RulePlace(_STATE, "accepts_leader", ("terms-and-heartbeats",)),
        QuestionForm("Handling messages", "A server receives a message. Decide how it reacts."),
    ),
    Topic(
        "one-vote", "One vote per term",
        RulePlace(_REQUEST_VOTE, "may_vote", ("a-leader-falls", "split-votes")),
        QuestionForm("Handling vote requests", _VOTE),
    ),
    Topic(
        "majority", "Winning an election",
        RulePlace(_SERVERS, "quorum", ("a-leader-falls", "split-votes")),
        QuestionForm(
            "Winning an election",
            "A candidate receives a response to its RequestVote request. Decide whether it becomes the leader.",
        ),
    ),
    Topic(
        "step-down", "Stepping down",
        RulePlace(_SERVERS, "", ("terms-and-heartbeats", "partitions")),
        QuestionForm(
            "Staying leader",
            "A leader receives a message. Decide whether it's still the leader afterward.",
        ),
    ),
    Topic(
        "consistency", "The consistency check",
        RulePlace(_APPEND_ENTRIES, "entries_match", ("repairing-a-follower",)),
        QuestionForm(
            "Accepting entries",
            "A server receives an AppendEntries request. Decide whether it accepts the request (success = true).",
        ),
    ),
    Topic(
        "conflicts", "Deleting conflicting entries",
        RulePlace(_APPEND_ENTRIES, "merge_entries", ("repairing-a-follower",)),
        QuestionForm(
            "Updating the log",
            "A server receives an AppendEntries request. Fill in the boxes with the term of every entry in "
            "its log afterward.",
            asked=d.DELETE,
        ),
    ),
    Topic(
        "leader-commit", "When a leader commits",
        RulePlace(_SERVERS, "replicated_index", ("replicating-a-command", "partitions")),
        QuestionForm("Advancing the commit index", _COMMIT),
    ),
    Topic(
        "follower-commit", "When a follower commits",
        RulePlace(_APPEND_ENTRIES, "commit_index_from", ("partitions",)),
        QuestionForm(
            "Committing on a follower",
            "Give the server's commitIndex after the request. If the request has no entries, the last new "
            "entry is the one at prevLogIndex.",
            asked=d.COMMIT,
        ),
    ),
    Topic(
        "up-to-date", "Whose log is up-to-date",
        RulePlace(_REQUEST_VOTE, "log_is_up_to_date", ("who-may-lead",)),
        QuestionForm("Granting a vote", _VOTE),
    ),
    Topic(
        "figure-8", "Entries from earlier terms",
        RulePlace(_SERVERS, "leader_commit_index", ("what-is-committed",)),
        QuestionForm("Committing on the leader", _COMMIT),
    ),
    Topic(
        "saving", "Saving before responding",
        RulePlace(_STATE, "must_persist", ("what-must-be-on-disk",)),
        QuestionForm(
            "Persistent state",
            "A server receives a request. Decide whether it has to write to disk (stable storage) before it responds.",
        ),
    ),
    Topic(
        "clients", "Duplicate requests",
        RulePlace(_CLIENTS, "", ("clients",)),
        QuestionForm(
            "Applying a command",
            "A server with client sessions applies a committed entry. Does it execute the command? (“append x "
            "A” adds the letter A to x.)",
            traps=("equal-command-skipped", "one-serial-for-all", "only-leader-skips"),
        ),
    ),
    Topic(
        "reads", "When a leader answers a read",
        RulePlace(_READS, "", ("reads-with-read-index",)),
        QuestionForm(
            "Answering a read",
            "A leader that uses ReadIndex has a read waiting. Decide whether it answers the read after this response.",
            traps=("old-responses-confirm", "majority-suffices", "whole-log-applied"),
            basic_mistake="leader-knows-best",
        ),
    ),
    Topic(
        "snapshots", "Installing a snapshot",
        RulePlace(_SNAPSHOTS, "", ("snapshots",)),
        QuestionForm(
            "Installing a snapshot",
            "A server receives a complete snapshot and installs it. List the entries that stay in its log, or "
            "write “none”.",
            traps=("snapshot-and-last-term", "entry-and-message-term"),
        ),
    ),
    Topic(
        "members", "Joint consensus",
        RulePlace(_MEMBERS, "", ("changing-members",)),
        QuestionForm(
            "Changing membership",
            "A server in joint consensus receives a response. Decide how it reacts while the membership shown "
            "is in effect.",
            traps=("old-majority", "new-majority"),
        ),
    ),
)  # fmt: skip

TOPICS = {topic.id: topic for topic in _TOPICS}
"""All topics by their ids, in the order of the course."""

SUBJECTS = {
    "elections": ("Elections", ("up-to-date", "majority", "one-vote")),
    "terms": ("Terms", ("terms", "step-down")),
    "replication": ("Log replication", ("consistency", "conflicts")),
    "commit": ("Committing entries", ("figure-8", "follower-commit", "leader-commit")),
    "persistence": ("Persistence", ("saving",)),
    "clients": ("Duplicate requests", ("clients",)),
    "reads": ("Reads", ("reads",)),
    "snapshots": ("Snapshots", ("snapshots",)),
    "members": ("Membership changes", ("members",)),
}
"""The broad topics that teachers choose for exams and tests, by name: a title and the ids of ``TOPICS``."""
