"""The exercises of *Write Raft*. In each exercise, the student writes one rule of the algorithm.

The parameters, the examples' results and the correct solution come from ``raft/rules.py``, or for
rules that the algorithm spreads over several places, from ``core/sim/message_rules.py``.

To add an exercise:

1. Choose a rule from ``RULE_NAMES`` (``rule_file.py``) that students can work out from lessons 1 to 11. If
   none fits, add a function with plain parameters to ``message_rules.py``. Its name mustn't be one that a
   student's file could already use for a helper.
2. Add an ``Exercise`` here, in the order of the course. Its task explains each parameter and whatever the
   lessons don't teach. The answer belongs in its hint. Give it a short title in ``chapter.py``.
3. In ``tests/teaching/write_raft/``, add at least three wrong solutions to ``typical_mistakes.py``, some
   right ones to ``correct_solutions.py``, and what holds for its arguments to ``test_real_arguments.py``.
4. Run ``python -m tests.teaching.write_raft.measure_search --only NAME``. If finding a mistake takes more
   than a few seconds, add actions that expose it to ``tools/search/random/goal_sequences.py``. If it only
   does harm under a lasting fault, write an attack in ``timed_attacks.py``.

Run ``tests/teaching/write_raft`` and ``tests/cli/test_lab.py``.
"""

import inspect
from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any

import attrs

from raftviz.core.sim.message_rules import correct_rule
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import IDLE, Follower, Leader, ReplicationWindow, Server
from raftviz.teaching.write_raft.value_text import call_text, named_arguments, wrong_call_sentence

VIOLATES, SURVIVED, ERROR = "violates", "survived", "error"
"""The possible results of a student's rule: a run violates a property, no run does, or the rule cannot be used."""

NOT_CHECKED = "not checked"
"""The result if the test has ended for a reason that is not known to lie in the student's code."""

UNTRIED, TRYING = "", "trying"
"""The states of a rule without a result."""

MARKS = {UNTRIED: "○", TRYING: "…", VIOLATES: "✗", SURVIVED: "✓", ERROR: "✗", NOT_CHECKED: "?"}
"""The symbol for each result or state."""

STORM = "storm"
"""Takes the place of a rule's name for the run with all of a student's functions."""

NOT_WRITTEN = "this rule hasn't been written yet"


@attrs.frozen
class Exercise:
    """An exercise.

    - ``rule``: the name of the function, one of ``RULE_NAMES``.
    - ``title``: the question that the rule answers.
    - ``section``: the section of the paper that describes the rule.
    - ``task``: what the function decides, and what its parameters mean. It doesn't give the answer.
    - ``hint``: the answer in words. Students only see it after a failure.
    - ``lines``: the ids of its lines of Figure 2 in ``core/reference/rulebook``, the main one first.
    - ``sample``: a call that shows the types without giving the answer away. Students see it from the start.
    - ``examples``: the calls that grade the function. All correct solutions have the same results for them,
      and at least one is easy to get wrong. Their arguments are states that a real server can have.
      Never change the values that the task mentions, because assignments are graded by them.
    - ``preparation``: statements that define variables for the examples.
    - ``has_one_answer``: whether all correct solutions agree on every call, not just on the examples.
    """

    rule: str
    title: str
    section: str
    task: str
    hint: str = ""
    lines: tuple[str, ...] = ()
    sample: str = ""
    examples: tuple[str, ...] = ()
    preparation: str = ""
    has_one_answer: bool = False


_ALL = (
    Exercise(
        "accepts_leader",
        "Does a server accept this leader?",
        "§5.1",
        task="Return whether a server accepts an AppendEntries request from a leader.\n\n"
        "current_term is this server's term, and leader_term is the term in the request. Either one "
        "can be higher.",
        hint="A lower term means the leader is stale, so reject it. The current leader has the same "
        "term as you, and a newer one has a higher term. Accept both.",
        lines=("refuse-old-leader",),
        has_one_answer=True,
        sample="accepts_leader(3, 3)",
        examples=("accepts_leader(3, 3)", "accepts_leader(3, 4)", "accepts_leader(3, 2)"),
    ),
    Exercise(
        "may_vote",
        "Can this server vote for the candidate?",
        "§5.2",
        task="Return whether this server is free to vote for a candidate.\n\n"
        "voted_for is who it has voted for in this term, or 0 for nobody. candidate_id is who's "
        "asking, and the same request can arrive twice. Other rules compare the terms and logs.",
        hint="A server has one vote per term. Say yes if it hasn't voted yet, or if it has already "
        "voted for this same candidate, whose first response may have been lost.",
        lines=("vote-once",),
        has_one_answer=True,
        sample="may_vote(0, 2)",
        examples=("may_vote(0, 2)", "may_vote(1, 2)", "may_vote(2, 2)"),
    ),
    Exercise(
        "vote_in_term",
        "What happens to the vote in a new term?",
        "§5.1, Figure 2",
        task="A server becomes a follower. Return its new voted_for: a server's id, or 0 for "
        "nobody.\n\n"
        "Until now, its term was current_term and its vote was voted_for. From now on, its term is "
        "new_term. That's usually higher, but it's the same term if the server only learns who won "
        "this term's election.",
        hint="A vote belongs to its term. In a higher term, the server hasn't voted yet. If the term "
        "stays the same, so does the vote, or the server could vote twice.",
        lines=("voted-for",),
        has_one_answer=True,
        sample="vote_in_term(0, 4, 5)",
        examples=("vote_in_term(3, 4, 5)", "vote_in_term(3, 4, 4)"),
    ),
    Exercise(
        "quorum",
        "Are these servers a majority?",
        "§5.2",
        task="Return whether these servers are enough to elect a leader.\n\n"
        "voters is a frozenset of the servers that voted yes, including the candidate. "
        "configuration.voters lists every server in the cluster, which can have any size.",
        hint="It takes more than half of all the servers. Exactly half isn't enough, because the other "
        "half could elect a second leader.",
        lines=("win",),
        sample="quorum(frozenset({1, 2, 3}), Configuration((1, 2, 3)))",
        examples=(
            "quorum(frozenset({1, 2}), Configuration((1, 2, 3)))",
            "quorum(frozenset({1, 2}), Configuration((1, 2, 3, 4)))",
            "quorum(frozenset({1, 2}), Configuration((1, 2, 3, 4, 5)))",
        ),
    ),
    Exercise(
        "state_after_seeing_term",
        "What does a message's term do to a server?",
        "§5.1",
        task="Return a server's (term, vote, role) after it sees a message's term, before it handles the "
        "rest of the message.\n\n"
        "current_term and voted_for (0 for nobody) are its values so far, and role is "
        '"follower", "candidate", or "leader". message_term is the term in the message, and '
        "is_response is False for a request. Another rule makes a candidate follow its election's winner.",
        hint="A higher term makes every server a follower in that term, with no vote yet, whether it "
        "comes in a request or a response. An equal or lower term changes nothing.",
        lines=("step-down", "current-term"),
        has_one_answer=True,
        sample='state_after_seeing_term(3, 2, "follower", 3, False)',
        examples=(
            'state_after_seeing_term(3, 2, "follower", 3, False)',
            'state_after_seeing_term(3, 2, "follower", 5, False)',
            'state_after_seeing_term(3, 2, "follower", 4, True)',
            'state_after_seeing_term(3, 1, "candidate", 4, False)',
            'state_after_seeing_term(3, 1, "candidate", 4, True)',
            'state_after_seeing_term(3, 1, "leader", 4, False)',
            'state_after_seeing_term(3, 1, "leader", 4, True)',
            'state_after_seeing_term(3, 1, "candidate", 3, False)',
            'state_after_seeing_term(3, 1, "candidate", 3, True)',
            'state_after_seeing_term(3, 1, "leader", 3, False)',
            'state_after_seeing_term(3, 1, "leader", 3, True)',
            'state_after_seeing_term(3, 1, "leader", 2, False)',
        ),
    ),
    Exercise(
        "restarts_election_timer",
        "When does the election timer restart?",
        "§5.2",
        task="Return whether a follower or candidate restarts its election timer after it answers a "
        "request.\n\n"
        'rpc is "RequestVote" or "AppendEntries", and request_term is the term in it. The server has '
        "already caught up with a higher term, so current_term is never lower than that. said_yes is "
        "whether it granted the vote or accepted the entries. It can say no because of the term, its "
        "vote, or its log.",
        hint="Restart it when you grant a vote, and whenever the current leader sends AppendEntries, "
        "even if your log doesn't match. Don't restart it when you vote no or the leader is stale, or "
        "a server that can't lead could keep you from ever running.",
        lines=("hear-leader", "grant-vote", "time-out"),
        has_one_answer=True,
        sample='restarts_election_timer("AppendEntries", 3, 3, True)',
        examples=(
            'restarts_election_timer("AppendEntries", 3, 3, True)',
            'restarts_election_timer("AppendEntries", 3, 3, False)',
            'restarts_election_timer("AppendEntries", 2, 3, False)',
            'restarts_election_timer("RequestVote", 3, 3, True)',
            'restarts_election_timer("RequestVote", 3, 3, False)',
            'restarts_election_timer("RequestVote", 2, 3, False)',
        ),
    ),
    Exercise(
        "replicated_index",
        "Which entries does a majority have?",
        "§5.3",
        task="Return the highest index that the leader knows is stored on a majority.\n\n"
        "leader.match_index is a dictionary from each server, including the leader, to the last "
        "index it's known to have on disk. The leader's own disk can be behind its followers. "
        "configuration.voters lists every server in the cluster, which can have any size.",
        hint="Sort the match indexes from highest to lowest, and count off more than half of the "
        "servers. The index where you stop is on all of them. With four servers, that's the third "
        "one.",
        lines=("commit",),
        sample="replicated_index(Leader(next_index={2: 6, 3: 6}, match_index={1: 7, 2: 5, 3: 5}, "
        "flow=dict.fromkeys((2, 3), ReplicationWindow()), batched=5), Configuration((1, 2, 3)))",
        examples=(
            "replicated_index(*leader_and_configuration(match_index={1: 5, 2: 3, 3: 2}))",
            "replicated_index(*leader_and_configuration(match_index={1: 5, 2: 5, 3: 2, 4: 2}))",
        ),
    ),
    Exercise(
        "commit_index_from",
        "What does a follower commit?",
        "§5.3, Figure 2",
        task="Return a follower's commit index after it accepts an AppendEntries request, which may "
        "have arrived late.\n\n"
        "commit_index is its commit index so far, and log already has the new entries. "
        "request.leader_commit is the leader's commit index. request.last_new_index is the index "
        "of the request's last entry, or in a heartbeat, of the entry that the follower checked.",
        hint="Follow leader_commit, but only as far as last_new_index, because your later entries may "
        "differ from the leader's. Never go below commit_index, even if the request is old.",
        lines=("follower-commits",),
        sample="commit_index_from(AppendEntriesRequest(term=1, leader_id=2, prev_log_index=2, "
        "prev_log_term=1, entries=(), leader_commit=2), Log.of_terms(1, 1), 1)",
        examples=(
            "commit_index_from(request, Log.of_terms(1, 1, 1), 1)",
            "commit_index_from(request, Log.of_terms(1, 1, 1), 3)",
        ),
        preparation="request = AppendEntriesRequest(\n"
        "    term=2, leader_id=2, prev_log_index=2, prev_log_term=1, entries=(), leader_commit=5\n"
        ")",
    ),
    Exercise(
        "entries_match",
        "Do the new entries fit the follower's log?",
        "§5.3",
        task="Return whether a follower's log passes the check in an AppendEntries request.\n\n"
        "log is the follower's log. prev_log_index and prev_log_term describe the leader's entry "
        "just before the new ones. If the new ones start at index 1, both are 0.",
        hint="The follower needs an entry at prev_log_index, and its term has to be prev_log_term. It "
        "doesn't have to be the last entry. Index 0 always matches.",
        lines=("entries-match",),
        has_one_answer=True,
        sample="entries_match(Log.of_terms(1, 1), 2, 1)",
        examples=(
            "entries_match(Log.of_terms(1, 1), 2, 1)",
            "entries_match(Log.of_terms(1, 1), 1, 1)",
            "entries_match(Log.of_terms(1, 1), 2, 2)",
            "entries_match(Log.of_terms(1, 1), 3, 1)",
            "entries_match(Log(), 0, 0)",
        ),
    ),
    Exercise(
        "back_off",
        "How does the leader repair a follower's log?",
        "§5.3",
        task="Return the index a leader retries from after a follower rejects its entries. The "
        "response may have arrived late, and the leader shouldn't resend what it doesn't have to.\n\n"
        "log is the leader's log, and match_index is the last index the follower is known to have. "
        "Going back one entry at a time is slow, so the follower says where to retry in "
        "response.conflict_index. If its log is too short, that's just past its last entry, and "
        "response.conflict_term is 0. Otherwise, conflict_term is the term that didn't match, and "
        "conflict_index is its first entry from that term.",
        hint="Retry from conflict_index, but never from match_index or below. The follower already has "
        "those entries, so a rejection that points there is an old one.",
        lines=("back-off",),
        sample="back_off(Log.of_terms(1, 1, 2, 2), 0, AppendEntriesResponse(term=2, success=False, "
        "conflict_index=2))",
        examples=(
            "back_off(Log.of_terms(1, 1, 4, 4), 1, response)",
            "back_off(Log.of_terms(1, 1, 4, 4), 3, response)",
        ),
        preparation="response = AppendEntriesResponse(\n"
        "    term=4, success=False, conflict_index=2, conflict_term=2\n"
        ")",
    ),
    Exercise(
        "indexes_after_success_reply",
        "What does a follower's “yes” prove?",
        "§5.3, Figure 2",
        task="Return the leader's new (match_index, next_index) for a follower that has accepted an "
        "AppendEntries request. The response may have arrived late or twice.\n\n"
        "match_index and next_index are the values right now, and the leader's log now ends at "
        "last_log_index. The request that's being answered had entry_count entries, which came right "
        "after prev_log_index.",
        hint="The response only proves what was in its own request: the logs match up to "
        "prev_log_index + entry_count. Raise match_index to that, but never lower it. The next entry "
        "to send is the one after match_index.",
        lines=("count-copies", "match-index"),
        sample="indexes_after_success_reply(2, 3, 3, 2, 1)",
        examples=(
            "indexes_after_success_reply(2, 3, 3, 2, 1)",
            "indexes_after_success_reply(2, 3, 7, 2, 2)",
            "indexes_after_success_reply(0, 5, 4, 4, 0)",
            "indexes_after_success_reply(4, 5, 7, 2, 2)",
            "indexes_after_success_reply(6, 7, 7, 2, 2)",
        ),
    ),
    Exercise(
        "merge_entries",
        "How does a follower store new entries?",
        "§5.3",
        task="Return a follower's log after it accepts an AppendEntries request, which may have arrived "
        "late or twice.\n\n"
        "log is its log so far. entries holds one or more of the leader's entries, in order. They "
        "may overlap the log, but they never leave a gap after it. Each entry carries its command.",
        hint="If one of your entries has the same index as a new one but a different term, delete it "
        "and everything after it. Then append the entries you're missing. If nothing conflicts, "
        "delete nothing.",
        lines=("replace-entries", "store-entries"),
        sample="merge_entries(Log.of_terms(1), (Entry(index=2, term=2),))",
        examples=(
            "merge_entries(Log.of_terms(1), (Entry(index=2, term=2),))",
            "merge_entries(Log.of_terms(1, 1, 1), (Entry(index=2, term=2),))",
            "merge_entries(Log.of_terms(1, 1, 1), (Log.of_terms(1, 1)[2],))",
        ),
    ),
    Exercise(
        "log_is_up_to_date",
        "Is the candidate's log up-to-date?",
        "§5.4.1",
        task="Return whether a candidate's log is good enough to get this server's vote.\n\n"
        "log is this server's log. last_log_index and last_log_term describe the candidate's last "
        "entry.",
        hint="Compare the last terms first, and the higher one wins. Only if they're equal does the "
        "length matter. Then the candidate's log has to be at least as long as yours.",
        lines=("up-to-date",),
        has_one_answer=True,
        sample="log_is_up_to_date(Log.of_terms(1), 2, 2)",
        examples=(
            "log_is_up_to_date(Log.of_terms(1, 1), 2, 1)",
            "log_is_up_to_date(Log.of_terms(1, 1), 1, 1)",
            "log_is_up_to_date(Log.of_terms(1, 2), 3, 1)",
            "log_is_up_to_date(Log.of_terms(1, 1, 1), 2, 2)",
        ),
    ),
    Exercise(
        "leader_commit_index",
        "What does the leader commit?",
        "§5.4.2, Figure 8",
        task="Return the leader's new commit index.\n\n"
        "log is its log, current_term is its term, and commit_index is its commit index so far. "
        "replicated is the highest index it knows is stored on a majority. Right after an "
        "election, that can be as low as 0.",
        hint="Move up to replicated only if the entry there is from current_term, because a later "
        "leader could still overwrite an older one. Otherwise, keep commit_index. It never goes "
        "down.",
        lines=("own-term-only", "commit"),
        sample="leader_commit_index(Log.of_terms(1, 1), 2, 1, 0)",
        examples=(
            "leader_commit_index(Log.of_terms(1, 2), 2, 2, 0)",
            "leader_commit_index(Log.of_terms(1, 2), 2, 3, 0)",
            "leader_commit_index(Log.of_terms(1, 2), 0, 3, 1)",
        ),
    ),
    Exercise(
        "must_persist",
        "What must be on disk before a server replies?",
        "Figure 2",
        task="Return whether a server has to write to its disk before it responds.\n\n"
        "before and after are its state before and after it handles an event, such as a message. "
        "Their attributes include current_term, voted_for, log, commit_index, and last_applied. "
        "Writing is slow, but a crash erases everything that isn't on disk.",
        hint="Write whenever current_term, voted_for, or log has changed. A log can change without "
        "getting longer. The server can rebuild everything else after a crash.",
        lines=("persist-first",),
        sample="must_persist(Server(id=1, current_term=1), "
        "Server(id=1, current_term=1, log=Log.of_terms(1), role=Follower(leader_id=2)))",
        examples=(
            "must_persist(Server(id=1, current_term=3), Server(id=1, current_term=4))",
            "must_persist(Server(id=1, current_term=3), Server(id=1, current_term=3, voted_for=2))",
            "must_persist(follower, follower.with_log(Log.of_terms(3)))",
        ),
        preparation="follower = Server(id=1, current_term=3, role=Follower(leader_id=2))",
    ),
)

EXERCISES: Mapping[str, Exercise] = {exercise.rule: exercise for exercise in _ALL}
"""All exercises by the name of their rule, in the order of the course."""


def exercise_of(rule: str) -> Exercise:
    """Return the exercise for a rule. If there is none, create one from the description of the rule."""
    if rule in EXERCISES:
        return EXERCISES[rule]
    told = inspect.getdoc(correct_rule(rule)) or ""
    task = " ".join(told.partition("\n\n")[0].replace("``", "").split())
    return Exercise(rule, f"The “{rule}” rule", "", task)


_TYPES = (
    AppendEntriesRequest,
    AppendEntriesResponse,
    Collection,
    Configuration,
    Entry,
    Follower,
    Leader,
    Log,
    ReplicationWindow,
    Server,
)

NAMES: dict[str, Any] = {kind.__name__: kind for kind in _TYPES}
"""The classes that a student's file can use without imports, by name."""


def _leader_and_configuration(match_index: dict[int, int]) -> tuple[Leader, Configuration]:
    """Return S1 as a leader that has sent each follower the entries it's missing, and its cluster."""
    last = match_index[1]
    next_index = {server: index + 1 for server, index in match_index.items() if server != 1}
    flow = {
        follower: ReplicationWindow((last,), first) if first <= last else IDLE
        for follower, first in next_index.items()
    }
    return Leader(next_index, match_index, flow, last), Configuration(tuple(match_index))


def results_of(exercise: Exercise, function: Callable[..., Any]) -> Iterator[Any]:
    """Run the examples of an exercise with ``function`` as the rule, and yield their results."""
    space: dict[str, Any] = {**NAMES, exercise.rule: function}
    space["leader_and_configuration"] = _leader_and_configuration
    exec(exercise.preparation, space)
    for call in exercise.examples:
        yield eval(call, space)


def correct_results(exercise: Exercise) -> Iterator[object]:
    """Yield the correct result of each example of an exercise."""
    return results_of(exercise, correct_rule(exercise.rule))


def sample_arguments(exercise: Exercise) -> tuple[object, ...]:
    """Return the arguments of an exercise's ``sample``."""
    return tuple(eval(exercise.sample, {**NAMES, exercise.rule: lambda *arguments: arguments}))


def sample_result(exercise: Exercise) -> object:
    """Return the correct result of an exercise's ``sample``."""
    return eval(exercise.sample, {**NAMES, exercise.rule: correct_rule(exercise.rule)})


def wrong_example(
    rule: str, function: Callable[..., Any], code: str = "", *, tells_answer: bool = True
) -> str:
    """If the student's function is wrong for an example, return a sentence about the first such example.

    Otherwise, return an empty text. Unless it ``tells_answer``, the sentence keeps Raft's result to itself.
    ``code`` is the text of the student's file.
    """
    exercise = EXERCISES.get(rule)
    if exercise is None:
        return ""
    results = zip(results_of(exercise, function), correct_results(exercise), strict=True)
    calls = results_of(exercise, lambda *arguments: arguments)
    for arguments, (result, expected) in zip(calls, results, strict=True):
        if result == expected:
            continue
        if tells_answer:
            call = call_text(rule, named_arguments(rule, arguments, code))
            return f"The example {call} should return {expected!r}, but it returned {result!r}."
        return wrong_call_sentence(rule, arguments, result, code)
    return ""
