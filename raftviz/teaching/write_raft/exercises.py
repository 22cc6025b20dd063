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

NOT_WRITTEN = "this rule is not written yet"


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
        "Return whether a server can vote for a candidate.\n\n"
        "candidate_id is the candidate that asks for the vote. voted_for is the server for which this server "
        "has already voted in the current term. It is 0 if the server has not voted yet. If the same candidate "
        "asks twice, it receives the same answer twice. Other rules compare the terms and the logs.",
        ("may_vote(0, 2)", "may_vote(1, 2)", "may_vote(2, 2)"),
    ),
    Exercise(
        "vote_in_term",
        "What happens to the vote in a new term?",
        "§5.1, Figure 2",
        "Return the server for which this server has voted in new_term, or 0 if it has not voted.\n\n"
        "voted_for is the server for which it has voted in current_term, or 0. Usually, new_term is higher "
        "than current_term. But if a candidate becomes a follower again in the same term, both are equal.",
        ("vote_in_term(3, 4, 5)", "vote_in_term(3, 4, 4)"),
    ),
    Exercise(
        "log_is_up_to_date",
        "Is the candidate's log up-to-date?",
        "§5.4.1",
        "Return whether the candidate's log is at least as up-to-date as this server's log.\n\n"
        "log is the log of this server. The last entry of the candidate's log has the index last_log_index "
        "and the term last_log_term.",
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
        "Return whether the servers in voters are a majority of the cluster.\n\n"
        "For example, voters are the servers that have voted for a candidate. configuration.voters contains "
        "all servers of the cluster.",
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
        "Return whether a server accepts a message from a leader. It rejects messages from old leaders.\n\n"
        "current_term is the term of the server that receives the message. leader_term is the term of the "
        "leader that sent it.",
        ("accepts_leader(3, 3)", "accepts_leader(3, 4)", "accepts_leader(3, 2)"),
    ),
    Exercise(
        "entries_match",
        "Do the new entries fit the follower's log?",
        "§5.3",
        "Return whether a follower's log matches the leader's log up to the entry before the new entries.\n\n"
        "log is the log of the follower. In the leader's log, the entry before the new entries has the index "
        "prev_log_index and the term prev_log_term. If the new entries begin with entry 1, both are 0.",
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
        "Return the follower's log after it has stored the new entries.\n\n"
        "log is the log until now. entries contains at least one entry. The first new entry belongs at the "
        "end of the log or replaces an entry, so there is never a gap.\n\n"
        "If an entry in the log conflicts with a new one (same index but different terms), delete this entry "
        "and all entries after it. Then append the new entries that the log lacks. Requests can arrive late "
        "or twice. So if no entry conflicts, keep the entries after the new ones.",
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
        "Return the follower's new commit index after an AppendEntries request.\n\n"
        "log is the follower's log after it has stored the entries of the request. commit_index is its commit "
        "index until now. request.leader_commit is the commit index of the leader.\n\n"
        "request.last_new_index is the index of the last entry in the request, or prev_log_index if the request "
        "has no entries. Up to this index, the follower's log matches the leader's log. Later entries can be "
        "different. Requests can arrive late, but the commit index never decreases.\n\n"
        "The other attributes of request are the arguments of AppendEntries in Figure 2.",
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
        "Return the index of the first entry that the leader sends after a follower has rejected entries.\n\n"
        "The follower rejected them because its log does not match before these entries. So the leader must "
        "begin with an earlier entry. log is the leader's log.\n\n"
        "match_index is the index of the last entry that the follower is known to store. The result must be "
        "higher, also if the response arrives late.\n\n"
        "response.conflict_index is an optional optimization that is not in Figure 2. "
        "It tells the leader where to try again. If the follower's log is too short, it is "
        "the index after the follower's last entry. Otherwise, response.conflict_term is the term of the entry "
        "that does not match, and conflict_index is the follower's first entry from this term.",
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
        "Which entries does a majority store?",
        "§5.3",
        "Return the index of the last entry that a majority of the servers stores.\n\n"
        "leader.match_index is a dictionary. For each server, including the leader, it contains the index of "
        "the last entry that this server is known to store. configuration.voters contains all servers of the "
        "cluster. This rule does not need the other attributes of leader.",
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
        "Return the leader's new commit index.\n\n"
        "log is the leader's log. replicated is the index of the last entry that a majority of the servers is "
        "known to store. current_term is the leader's term, and commit_index is its commit index until now. A "
        "new leader does not know yet what the other servers store, so replicated can be lower than "
        "commit_index.",
        (
            "leader_commit_index(Log.of_terms(1, 2), 2, 2, 0)",
            "leader_commit_index(Log.of_terms(1, 2), 2, 3, 0)",
            "leader_commit_index(Log.of_terms(1, 2), 0, 3, 1)",
        ),
    ),
    Exercise(
        "must_persist",
        "What must be on disk before a server answers?",
        "Figure 2",
        "Return whether a server must write its state to disk before it confirms the changes to other servers.\n\n"
        "before and after are the states of the server before and after an event, such as a message that it "
        "received. They have the attributes current_term, voted_for, log, commit_index and others.\n\n"
        "After a crash, the server remembers only what is on its disk. It does not need its old commit index, "
        "because the next leader sends it again.",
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
    return Exercise(rule, f"The rule “{rule}”", "", task, ())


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
            return f"In the example {call}, the result must be {expected!r}, but is {result!r}."
    return ""
