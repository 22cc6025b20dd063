"""The exercises of *Write Raft*. In each exercise, the student writes one rule of the algorithm.

The parameters, the examples' results and the correct solution come from ``raft/rules.py``.

To add an exercise:

1. Choose a rule from ``RULE_NAMES`` (``rule_file.py``) that students can write from the paper alone. Do not
   extend this list.
2. Add an ``Exercise`` here. Explain each parameter, and give examples on which all correct solutions agree.
3. In ``tests/teaching/write_raft/``, add at least three wrong solutions to ``typical_mistakes.py``, and some
   right ones to ``correct_solutions.py``.
4. Run ``python -m tests.teaching.write_raft.measure_search --only NAME``. If finding a mistake takes more
   than a few seconds, add actions that expose it to ``tools/search/random/goal_sequences.py``.

Run ``tests/teaching/write_raft`` and ``tests/cli/test_lab.py``.
"""

import inspect
from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any

import attrs

from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import RULES
from raftviz.raft.server import Leader, Server

VIOLATES, SURVIVED, ERROR = "violates", "survived", "error"
"""The possible results of a student's rule: a run violates a property, no run does, or the rule cannot be used."""

NOT_CHECKED = "not checked"
"""The result if the test has ended for a reason that is not known to lie in the student's code."""

UNTRIED, TRYING = "", "trying"
"""The states of a rule without a result."""

MARKS = {UNTRIED: "○", TRYING: "…", VIOLATES: "✗", SURVIVED: "✓", ERROR: "✗", NOT_CHECKED: "?"}
"""The symbol for each result or state."""

NOT_WRITTEN = "this rule hasn't been written yet"


@attrs.frozen
class Exercise:
    """An exercise.

    - ``rule``: the name of the rule in ``Rules``.
    - ``title``: the question that the rule answers.
    - ``section``: the section of the paper that describes the rule.
    - ``task``: what the function must return, and what its parameters mean.
    - ``examples``: calls of the function. All correct solutions have the same results for them, and at least
      one of them shows a case that is easy to get wrong.
    - ``preparation``: statements that define variables for the examples.
    """

    rule: str
    title: str
    section: str
    task: str
    examples: tuple[str, ...]
    preparation: str = ""


_ALL = (
    Exercise(
        "may_vote",
        "Can this server vote for the candidate?",
        "§5.2",
        "Return whether this server can vote for a candidate.\n\ncandidate_id is the candidate asking for the "
        "vote. voted_for is who this server already voted for in the current term, or 0 if it hasn't voted "
        "yet. If the same candidate asks twice, it should get the same answer both times. You don't need to "
        "compare terms or logs here, since other rules do that.",
        ("may_vote(0, 2)", "may_vote(1, 2)", "may_vote(2, 2)"),
    ),
    Exercise(
        "vote_in_term",
        "What happens to the vote in a new term?",
        "§5.1, Figure 2",
        "Return who this server has voted for in new_term, or 0 if it hasn't voted.\n\nvoted_for is who it "
        "voted for in current_term, or 0. Usually new_term is higher than current_term. But the two are equal "
        "when a candidate goes back to being a follower in the same term.",
        ("vote_in_term(3, 4, 5)", "vote_in_term(3, 4, 4)"),
    ),
    Exercise(
        "log_is_up_to_date",
        "Is the candidate's log up-to-date?",
        "§5.4.1",
        "Return whether the candidate's log is at least as up-to-date as this server's.\n\nlog is this "
        "server's log. last_log_index and last_log_term are the index and term of the candidate's last entry.",
        (
            "log_is_up_to_date(Log.of_terms(1, 1), 2, 1)",
            "log_is_up_to_date(Log.of_terms(1, 1), 1, 1)",
            "log_is_up_to_date(Log.of_terms(1, 2), 3, 1)",
            "log_is_up_to_date(Log.of_terms(1, 1, 1), 2, 2)",
        ),
    ),
    Exercise(
        "quorum",
        "Are these servers a majority?",
        "§5.2",
        "Return whether the servers in voters make up a majority of the cluster.\n\nFor example, voters could "
        "be the servers that voted for a candidate. configuration.voters lists every server in the cluster.",
        (
            "quorum({1, 2}, Configuration((1, 2, 3)))",
            "quorum({1, 2}, Configuration((1, 2, 3, 4)))",
            "quorum({1, 2}, Configuration((1, 2, 3, 4, 5)))",
        ),
    ),
    Exercise(
        "accepts_leader",
        "Does a server accept this leader?",
        "§5.1",
        "Return whether a server accepts a message from a leader. It should reject messages from stale "
        "leaders.\n\ncurrent_term is the receiving server's term, and leader_term is the term of the leader "
        "that sent the message.",
        ("accepts_leader(3, 3)", "accepts_leader(3, 4)", "accepts_leader(3, 2)"),
    ),
    Exercise(
        "entries_match",
        "Do the new entries fit the follower's log?",
        "§5.3",
        "Return whether a follower's log matches the leader's up to the point where the new entries start.\n\n"
        "log is the follower's log. prev_log_index and prev_log_term are the index and term of the leader's "
        "entry just before the new ones. If the new entries start at index 1, both are 0.",
        (
            "entries_match(Log.of_terms(1, 1), 2, 1)",
            "entries_match(Log.of_terms(1, 1), 1, 1)",
            "entries_match(Log.of_terms(1, 1), 2, 2)",
            "entries_match(Log.of_terms(1, 1), 3, 1)",
            "entries_match(Log(), 0, 0)",
        ),
    ),
    Exercise(
        "merge_entries",
        "How does a follower store new entries?",
        "§5.3",
        "Return the follower's log after it stores the new entries.\n\nlog is the log so far, and entries "
        "holds at least one entry. The first new entry either goes at the end of the log or has the index of "
        "an existing entry, so there's never a gap.\n\nIf an existing entry conflicts with a new one (same "
        "index but different terms), delete it and everything after it. Then append any new entries that "
        "aren't already in the log. Requests can arrive late or twice, so if nothing conflicts, keep any "
        "entries that come after the new ones.",
        (
            "merge_entries(Log.of_terms(1), (Entry(index=2, term=2),))",
            "merge_entries(Log.of_terms(1, 1, 1), (Entry(index=2, term=2),))",
            "merge_entries(Log.of_terms(1, 1, 1), (Entry(index=2, term=1),))",
        ),
    ),
    Exercise(
        "commit_index_from",
        "What does a follower commit?",
        "§5.3, Figure 2",
        "Return the follower's new commit index after an AppendEntries request.\n\nlog is the follower's log, "
        "with the request's entries already stored. commit_index is the follower's commit index so far, and "
        "request.leader_commit is the leader's.\n\nrequest.last_new_index is the index of the last entry in "
        "the request, or prev_log_index if the request has no entries. The follower's log matches the "
        "leader's up to that index, but later entries may differ. Requests can arrive late, and the commit "
        "index must never go down.\n\nThe other attributes of request are the AppendEntries arguments from "
        "Figure 2.",
        (
            "commit_index_from(request, Log.of_terms(1, 1, 1), 1)",
            "commit_index_from(request, Log.of_terms(1, 1, 1), 3)",
        ),
        "request = AppendEntriesRequest(\n"
        "    term=1, leader_id=2, prev_log_index=2, prev_log_term=1, entries=(), leader_commit=5\n"
        ")",
    ),
    Exercise(
        "back_off",
        "How does the leader repair a follower's log?",
        "§5.3",
        "Return the index of the first entry the leader should send after a follower rejects its entries.\n\n"
        "The follower rejected them because the two logs don't match before those entries, so the leader has "
        "to start from an earlier one. log is the leader's log.\n\nmatch_index is the index of the last entry "
        "the leader knows the follower has. Your result must be higher than that, even if the response "
        "arrives late.\n\nresponse.conflict_index tells the leader where to retry. It's an optional "
        "optimization that isn't in Figure 2. If the follower's log is too short, it's the index just past "
        "the follower's last entry. Otherwise, response.conflict_term is the term of the entry that didn't "
        "match, and conflict_index points to the follower's first entry from that term.",
        (
            "back_off(Log.of_terms(1, 1, 4, 4), 1, response)",
            "back_off(Log.of_terms(1, 1, 4, 4), 3, response)",
        ),
        "response = AppendEntriesResponse(\n"
        "    term=4, success=False, conflict_index=2, conflict_term=2\n"
        ")",
    ),
    Exercise(
        "replicated_index",
        "Which entries does a majority have?",
        "§5.3",
        "Return the index of the last entry that's stored on a majority of the servers.\n\nleader.match_index "
        "is a dictionary. It maps each server, including the leader, to the index of the last entry that "
        "server is known to have. configuration.voters lists every server in the cluster. You won't need the "
        "other attributes of leader.",
        (
            "replicated_index(leader, Configuration((1, 2, 3)))",
            "replicated_index(leader_of_4, Configuration((1, 2, 3, 4)))",
        ),
        "leader = Leader(next_index={}, match_index={1: 5, 2: 3, 3: 2}, flow={})\n"
        "leader_of_4 = Leader(next_index={}, match_index={1: 5, 2: 5, 3: 2, 4: 2}, flow={})",
    ),
    Exercise(
        "leader_commit_index",
        "What does the leader commit?",
        "§5.4.2, Figure 8",
        "Return the leader's new commit index.\n\nlog is the leader's log. replicated is the index of the "
        "last entry known to be stored on a majority. current_term is the leader's term, and commit_index is "
        "its commit index so far. A new leader doesn't know yet which entries the other servers have, so "
        "replicated can be lower than commit_index.",
        (
            "leader_commit_index(Log.of_terms(1, 2), 2, 2, 0)",
            "leader_commit_index(Log.of_terms(1, 2), 2, 3, 0)",
            "leader_commit_index(Log.of_terms(1, 2), 0, 3, 1)",
        ),
    ),
    Exercise(
        "must_persist",
        "What must be on disk before a server replies?",
        "Figure 2",
        "Return whether a server must write its state to disk before it acknowledges the changes to other "
        "servers.\n\nbefore and after are the server's state before and after an event, such as receiving a "
        "message. Their attributes include current_term, voted_for, log, and commit_index.\n\nAfter a crash, "
        "a server remembers only what's on its disk. It doesn't need to save its commit index because the "
        "next leader will send it again.",
        (
            "must_persist(Server(id=1, current_term=3), Server(id=1, current_term=4))",
            "must_persist(Server(id=1, voted_for=0), Server(id=1, voted_for=2))",
            "must_persist(Server(id=1, log=Log()), Server(id=1, log=Log.of_terms(3)))",
        ),
    ),
)

EXERCISES: Mapping[str, Exercise] = {exercise.rule: exercise for exercise in _ALL}
"""All exercises by the name of their rule, in the order in which students solve them."""


def exercise_of(rule: str) -> Exercise:
    """Return the exercise for a rule. If there is none, create one from the description of the rule."""
    if rule in EXERCISES:
        return EXERCISES[rule]
    told = inspect.getdoc(getattr(RULES, rule)) or ""
    task = " ".join(told.partition("\n\n")[0].replace("``", "").split())
    return Exercise(rule, f"The “{rule}” rule", "", task, ())


_TYPES = (
    AppendEntriesRequest,
    AppendEntriesResponse,
    Collection,
    Configuration,
    Entry,
    Leader,
    Log,
    Server,
)

NAMES: dict[str, Any] = {kind.__name__: kind for kind in _TYPES}
"""The classes that a student's file can use without imports, by name."""


def results_of(exercise: Exercise, function: Callable[..., Any]) -> Iterator[object]:
    """Run the examples of an exercise with ``function`` as the rule, and yield their results."""
    space: dict[str, Any] = {**NAMES, exercise.rule: function}
    exec(exercise.preparation, space)
    for call in exercise.examples:
        yield eval(call, space)


def correct_results(exercise: Exercise) -> Iterator[object]:
    """Yield the correct result of each example of an exercise."""
    return results_of(exercise, getattr(RULES, exercise.rule))


def wrong_example(rule: str, function: Callable[..., Any]) -> str:
    """If the student's function is wrong for an example, return a sentence about the first such example.

    Otherwise, return an empty text.
    """
    exercise = EXERCISES.get(rule)
    if exercise is None:
        return ""
    results = zip(results_of(exercise, function), correct_results(exercise), strict=True)
    for call, (result, expected) in zip(exercise.examples, results, strict=True):
        if result != expected:
            return f"The example {call} should return {expected!r}, but it returned {result!r}."
    return ""
