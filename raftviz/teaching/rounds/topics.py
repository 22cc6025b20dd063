"""The rules that students practice in rounds, each with its recipes."""

from collections.abc import Callable, Iterable
from functools import partial

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import Case, OpenDecision
from raftviz.system.immutable import value
from raftviz.teaching.rounds import elections as votes
from raftviz.teaching.rounds import replication as logs
from raftviz.teaching.rounds.round_builder import RoundBuilder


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
    acts: tuple[Recipe, ...]
    holds_back: tuple[Recipe, ...]


_FIVE, _LENGTHS = (5,), (-1, 0, 1)
_KINDS = ("RequestVote", "AppendEntries", "AppendEntriesResponse")

_NEXT_TERM = Recipe(d.LOG_UP_TO_DATE, votes.next_term)
_DECIDING_VOTE = Recipe(d.ENOUGH_VOTES, votes.deciding_vote)
_NEW_LEADER = Recipe(d.LOGS_MATCH, partial(logs.fitting_entry, is_new_leader=True))

_TOPICS = (
    Topic(
        "terms", "Messages from old terms",
        (_NEXT_TERM, _NEW_LEADER, _DECIDING_VOTE),
        (
            Recipe(d.STALE_CANDIDATE, votes.stale_candidate),
            Recipe(d.STALE_LEADER, logs.stale_leader),
            Recipe(d.STALE_VOTE, votes.stale_vote),
        ),
    ),
    Topic(
        "one-vote", "One vote per term",
        (_NEXT_TERM, Recipe(d.SAME_CANDIDATE, votes.repeated_request)),
        (Recipe(d.ALREADY_VOTED, votes.second_candidate),),
    ),
    Topic(
        "majority", "Winning an election",
        (Recipe(d.ENOUGH_VOTES, votes.deciding_vote, (3, 5, 5, 5)),),
        tuple(Recipe(d.TOO_FEW_VOTES, partial(votes.too_few_votes, is_repeated=r), _FIVE) for r in (False, True)),
    ),
    Topic(
        "step-down", "Stepping down",
        tuple(Recipe(d.HIGHER_TERM, partial(votes.higher_term, kind=kind)) for kind in _KINDS),
        tuple(Recipe(d.NO_HIGHER_TERM, partial(votes.no_higher_term, kind=kind)) for kind in _KINDS),
    ),
    Topic(
        "consistency", "The consistency check",
        (_NEW_LEADER, Recipe(d.LOGS_MATCH, partial(logs.conflicting_entry, decision=d.ACCEPT))),
        (Recipe(d.ENTRY_MISSING, logs.missing_entry), Recipe(d.ENTRY_DIFFERS, logs.different_entry)),
    ),
    Topic(
        "conflicts", "Deleting conflicting entries",
        (Recipe(d.CONFLICT, logs.conflicting_entry),),
        (Recipe(d.NO_CONFLICT, logs.late_request),),
    ),
    Topic(
        "leader-commit", "When a leader commits",
        (Recipe(d.ENOUGH_COPIES, partial(logs.copies, are_enough=True), (3, 5, 5, 5)),),
        (Recipe(d.TOO_FEW_COPIES, partial(logs.copies, are_enough=False), _FIVE),),
    ),
    Topic(
        "follower-commit", "When a follower commits",
        (
            Recipe(d.LEADER_COMMIT, partial(logs.uncommitted_entry, has_news=True), _FIVE),
            Recipe(d.LAST_CHECKED, logs.unchecked_entries),
        ),
        (Recipe(d.LEADER_COMMIT, partial(logs.uncommitted_entry, has_news=False), _FIVE),),
    ),
    Topic(
        "up-to-date", "Whose log is up-to-date",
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
        (Recipe(d.OWN_TERM_ON_TOP, partial(logs.figure_8, has_own_entry=True)),),
        (Recipe(d.EARLIER_TERM, partial(logs.figure_8, has_own_entry=False)),),
    ),
    Topic(
        "saving", "Saving before responding",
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
    "elections": ("Elections", ("up-to-date", "one-vote", "majority")),
    "terms": ("Terms", ("terms", "step-down")),
    "replication": ("Log replication", ("consistency", "conflicts")),
    "commit": ("Committing entries", ("figure-8", "leader-commit", "follower-commit")),
    "persistence": ("Persistence", ("saving",)),
}
"""The broad topics that teachers choose for exams and tests, by name: a title and the ids of ``TOPICS``."""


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
