"""Attacks for mistakes that need a lasting fault or exact timing, which no stored bug's story has.

Random runs miss most of these mistakes, because they end every fault before they check for progress.
"""

from raftviz.core.scenario.parser import VERSION, parse_scenario
from raftviz.tools.search.verdict.story import StoryScript

_CLUSTER = f"raft {VERSION}\ncluster 3 latency=10ms disk=0 machine=seats"

# S3 is missing Ann's booking, so it can't win. But it keeps asking before S2's timer runs out.
_HOPELESS_CANDIDATE = (
    "crash S3",
    "timeout S1",
    "run 100ms",
    "request book Ann to S1",
    "run 100ms",
    "crash S1",
    "election-timeout 110ms..140ms for S3",
    "restart S3",
    "run 500ms",
)

# S1's heartbeats still arrive, but it never gets the responses that would make it step down.
_DEAF_LEADER = (
    "timeout S1",
    "run 100ms",
    "cut S2 -> S1",
    "cut S3 -> S1",
    "timeout S2",
    "drop RequestVote S2 -> S3",
    "run 500ms",
)

# S3 never starts an election, so only its responses can tell S1 about term 2.
_TERM_ONLY_IN_RESPONSES = (
    "option campaign off for S3",
    "timeout S1",
    "run 100ms",
    "partition S1 | S2 S3",
    "timeout S2",
    "run 15ms",
    "crash S2",
    "heal",
    "run 200ms",
)

# S2 and S3 have both voted for S1, and now one of them needs the other's vote.
_SECOND_ELECTION = ("timeout S1", "run 100ms", "crash S1", "run 500ms")

# S3 has voted for S1 and never runs itself, so S2 needs a follower to forget its old vote.
_ONLY_ONE_CANDIDATE = ("option campaign off for S3", *_SECOND_ELECTION)

# S3 has voted for S1, and misses several elections before S2 asks for its vote.
_MISSED_TERMS = (
    "timeout S1",
    "run 100ms",
    "crash S1",
    "crash S3",
    "run 900ms",
    "restart S3",
    "timeout S2",
    "run 100ms",
)

# S3 has missed many entries, so S2's repair takes longer than S3's election timeout.
_LONG_REPAIR = (
    "crash S3",
    "timeout S1",
    "run 100ms",
    *(f"request book {passenger} to S1" for passenger in ("Ann", "Bob", "Cy", "Dan")),
    "run 200ms",
    "crash S1",
    "latency 60ms",
    "restart S3",
    "timeout S2",
    "run 600ms",
)

# A copy of S2's response about Ann's booking arrives when only S1 has Bob's.
_LATE_DUPLICATE = (
    "crash S3",
    "timeout S1",
    "run 45ms",
    "request book Ann to S1",
    "run 25ms",
    "duplicate AppendEntriesResponse S2 -> S1",
    "hold AppendEntriesResponse S2 -> S1",
    "run 20ms",
    "cut S1 -> S2",
    "request book Bob to S1",
    "run 15ms",
    "release AppendEntriesResponse S2 -> S1",
    "run 30ms",
    "crash S1",
    "restart S3",
    "timeout S2",
    "run 50ms",
    "request book Cy to S2",
    "run 100ms",
)

# S3's response to the first entry of a new term gets lost, so S2 sends what S3 already has.
_LOST_RESPONSE = (
    "timeout S1",
    "run 100ms",
    "crash S1",
    "timeout S2",
    "run 25ms",
    "cut S3 -> S2",
    "run 60ms",
    "heal",
    "run 100ms",
)

_LATER_ELECTIONS = (_SECOND_ELECTION, _ONLY_ONE_CANDIDATE, _MISSED_TERMS)

_BY_RULE = {
    "restarts_election_timer": (_HOPELESS_CANDIDATE, _DEAF_LEADER, _LONG_REPAIR),
    "state_after_seeing_term": (*_LATER_ELECTIONS, _TERM_ONLY_IN_RESPONSES),
    "vote_in_term": _LATER_ELECTIONS,
    "entries_match": (_LOST_RESPONSE,),
    "merge_entries": (_LOST_RESPONSE,),
    "indexes_after_success_reply": (_LATE_DUPLICATE, _LOST_RESPONSE),
}


def timed_attacks(rule: str) -> list[StoryScript]:
    """Return the attacks that were written for a rule."""
    stories = []
    for moves in _BY_RULE.get(rule, ()):
        skips = "off" if moves is _LONG_REPAIR else "on"
        settings = parse_scenario(f"{_CLUSTER} skip_terms={skips}\n").settings
        stories.append(StoryScript(settings, moves, is_timed=True))
    return stories
