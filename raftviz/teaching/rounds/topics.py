"""The rules that students practice in rounds and exams: their places in the course, their tasks and their recipes."""

from collections.abc import Callable, Iterable
from functools import partial

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import Case, OpenDecision
from raftviz.system.immutable import value
from raftviz.teaching.rounds import elections as votes
from raftviz.teaching.rounds import replication as logs
from raftviz.teaching.rounds.round_builder import RoundBuilder

BOXES = _STATE, _REQUEST_VOTE, _APPEND_ENTRIES, _SERVERS = (
    "State",
    "RequestVote RPC",
    "AppendEntries RPC",
    "Rules for servers",
)
"""The boxes of Figure 2, row by row."""


@value
class RulePlace:
    """Where a rule is in Figure 2 of the paper, in Write Raft, and in the course.

    The first of ``lessons`` introduces the rule. ``exercise`` is empty if Write Raft has none for it.
    """

    box: str
    exercise: str
    lessons: tuple[str, ...]


@value
class QuestionForm:
    """The heading and the task of an exam's questions about a rule. Neither names the rule.

    The topic ``related`` supplies situations, so that two parts are not alike. If ``asked`` is empty, each
    part asks for the decision of its recipe.
    """

    title: str
    task: str
    related: str = ""
    asked: str = ""


@value
class Recipe:
    """Prepares a situation in which Raft's answer has the reason ``case``, for these sizes of the cluster."""

    case: Case
    prepare: Callable[[RoundBuilder], OpenDecision]
    sizes: tuple[int, ...] = (3, 5)


@value
class Topic:
    """A rule to practice. ``id`` is ``Case.topic``, and progress is stored under it.

    In the recipes ``acts``, the server must do something, such as vote. In ``holds_back``, it must not.
    Rounds come from both groups equally often.
    """

    id: str
    title: str
    place: RulePlace
    form: QuestionForm
    acts: tuple[Recipe, ...]
    holds_back: tuple[Recipe, ...]


_FIVE, _LENGTHS = (5,), (-1, 0, 1)
_KINDS = ("RequestVote", "AppendEntries", "AppendEntriesResponse")

_NEXT_TERM = Recipe(d.LOG_UP_TO_DATE, votes.next_term)
_DECIDING_VOTE = Recipe(d.ENOUGH_VOTES, votes.deciding_vote)
_NEW_LEADER = Recipe(d.LOGS_MATCH, partial(logs.fitting_entry, is_new_leader=True))

_VOTE = "A server receives a RequestVote request. Decide whether it grants its vote."
_COMMIT = "A leader receives a response from a follower. Give the leader's commitIndex afterwards."

_TOPICS = (
    Topic(
        "terms", "Messages from old terms",
        RulePlace(_STATE, "accepts_leader", ("terms-and-heartbeats",)),
        QuestionForm("Handling messages", "A server receives a message. Decide how it reacts."),
        (_NEXT_TERM, _NEW_LEADER, _DECIDING_VOTE),
        (
            Recipe(d.STALE_CANDIDATE, votes.stale_candidate),
            Recipe(d.STALE_LEADER, logs.stale_leader),
            Recipe(d.STALE_VOTE, votes.stale_vote),
        ),
    ),
    Topic(
        "one-vote", "One vote per term",
        RulePlace(_REQUEST_VOTE, "may_vote", ("a-leader-falls", "split-votes")),
        QuestionForm("Requests for votes", _VOTE, related="up-to-date"),
        (_NEXT_TERM, Recipe(d.SAME_CANDIDATE, votes.repeated_request)),
        (Recipe(d.ALREADY_VOTED, votes.second_candidate),),
    ),
    Topic(
        "majority", "Winning an election",
        RulePlace(_SERVERS, "quorum", ("a-leader-falls", "split-votes")),
        QuestionForm(
            "Winning an election",
            "A candidate receives a response to its RequestVote request. Decide whether it becomes the leader.",
        ),
        (Recipe(d.ENOUGH_VOTES, votes.deciding_vote, (3, 5, 5, 5)),),
        tuple(Recipe(d.TOO_FEW_VOTES, partial(votes.too_few_votes, is_repeated=r), _FIVE) for r in (False, True)),
    ),
    Topic(
        "step-down", "Stepping down",
        RulePlace(_SERVERS, "", ("terms-and-heartbeats", "partitions")),
        QuestionForm(
            "Remaining the leader",
            "A leader receives a message. Decide whether it remains the leader.",
        ),
        tuple(Recipe(d.HIGHER_TERM, partial(votes.higher_term, kind=kind)) for kind in _KINDS),
        tuple(Recipe(d.NO_HIGHER_TERM, partial(votes.no_higher_term, kind=kind)) for kind in _KINDS),
    ),
    Topic(
        "consistency", "The consistency check",
        RulePlace(_APPEND_ENTRIES, "entries_match", ("repairing-a-follower",)),
        QuestionForm(
            "Accepting entries",
            "A server receives an AppendEntries request. Decide whether it accepts the request (success = true).",
        ),
        (_NEW_LEADER, Recipe(d.LOGS_MATCH, partial(logs.conflicting_entry, decision=d.ACCEPT))),
        (Recipe(d.ENTRY_MISSING, logs.missing_entry), Recipe(d.ENTRY_DIFFERS, logs.different_entry)),
    ),
    Topic(
        "conflicts", "Deleting conflicting entries",
        RulePlace(_APPEND_ENTRIES, "merge_entries", ("repairing-a-follower",)),
        QuestionForm(
            "Updating the log",
            "A server receives an AppendEntries request. Write the terms of its whole log afterwards into the boxes.",
            related="consistency",
            asked=d.DELETE,
        ),
        (Recipe(d.CONFLICT, logs.conflicting_entry),),
        (Recipe(d.NO_CONFLICT, logs.late_request),),
    ),
    Topic(
        "leader-commit", "When a leader commits",
        RulePlace(_SERVERS, "replicated_index", ("replicating-a-command", "partitions")),
        QuestionForm("Advancing the commit index", _COMMIT, related="figure-8"),
        (Recipe(d.ENOUGH_COPIES, partial(logs.copies, are_enough=True), (3, 5, 5, 5)),),
        (Recipe(d.TOO_FEW_COPIES, partial(logs.copies, are_enough=False), _FIVE),),
    ),
    Topic(
        "follower-commit", "When a follower commits",
        RulePlace(_APPEND_ENTRIES, "commit_index_from", ("replicating-a-command",)),
        QuestionForm(
            "Committing at a follower",
            "Give the server's commitIndex after the request. If there are no entries, the last new entry is the one at prevLogIndex.",
            asked=d.COMMIT,
        ),
        (
            Recipe(d.LEADER_COMMIT, partial(logs.uncommitted_entry, has_news=True), _FIVE),
            Recipe(d.LAST_CHECKED, logs.unchecked_entries),
        ),
        (Recipe(d.LEADER_COMMIT, partial(logs.uncommitted_entry, has_news=False), _FIVE),),
    ),
    Topic(
        "up-to-date", "Whose log is up-to-date",
        RulePlace(_REQUEST_VOTE, "log_is_up_to_date", ("who-may-lead",)),
        QuestionForm("Granting a vote", _VOTE),
        (
            *(Recipe(d.LOG_UP_TO_DATE, partial(votes.same_last_term, longer=n)) for n in (0, 1)),
            *(Recipe(d.LOG_UP_TO_DATE, partial(votes.other_last_term, longer=n, is_newer=True)) for n in (-1, *_LENGTHS)),
        ),
        (
            *(Recipe(d.LOG_OUTDATED, partial(votes.same_last_term, longer=-1)),) * 2,
            *(Recipe(d.LOG_OUTDATED, partial(votes.other_last_term, longer=n, is_newer=False)) for n in (0, 1) * 2),
        ),
    ),
    Topic(
        "figure-8", "Entries of earlier terms",
        RulePlace(_SERVERS, "leader_commit_index", ("what-is-committed",)),
        QuestionForm("Committing at the leader", _COMMIT, related="leader-commit"),
        (Recipe(d.OWN_TERM_ON_TOP, partial(logs.figure_8, has_own_entry=True)),),
        (Recipe(d.EARLIER_TERM, partial(logs.figure_8, has_own_entry=False)),),
    ),
    Topic(
        "saving", "Saving before responding",
        RulePlace(_STATE, "must_persist", ("what-must-be-on-disk",)),
        QuestionForm(
            "Persistent state",
            "A server receives a request. Decide whether it must write to its disk (stable storage) before it responds.",
        ),
        (
            Recipe(d.UNSAVED, votes.first_vote),
            Recipe(d.UNSAVED, partial(logs.fitting_entry, is_new_leader=False, decision=d.SAVE)),
        ),
        (
            Recipe(d.ALL_SAVED, partial(votes.second_candidate, decision=d.SAVE)),
            Recipe(d.ALL_SAVED, partial(logs.late_request, decision=d.SAVE)),
            Recipe(d.ALL_SAVED, logs.heartbeat),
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
}
"""The broad topics that teachers choose for exams and tests, by name: a title and the ids of ``TOPICS``.

An exam takes the ids in this order, so another order would change the exam of each seed.
"""


def topics_of(names: Iterable[str]) -> tuple[str, ...]:
    """Return the ids of the topics that names of ``SUBJECTS`` or ``TOPICS`` stand for, each once.

    Raises ValueError with a message for the user if a name is unknown.
    """
    found: list[str] = []
    for name in names:
        if name not in SUBJECTS and name not in TOPICS:
            raise ValueError(f"there is no topic “{name}”. The topics are {', '.join(SUBJECTS)}")
        found += SUBJECTS[name][1] if name in SUBJECTS else (name,)
    return (*dict.fromkeys(found),)
