"""Attacks for mistakes that only do harm under a lasting fault, which no stored bug's story has.

Random runs miss these mistakes, because they end every fault before they check for progress.
"""

from raftviz.core.scenario.parser import VERSION, parse_scenario
from raftviz.tools.search.verdict.story import StoryScript

_CLUSTER = f"raft {VERSION}\ncluster 3 disk=0 machine=seats\n"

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
    "run 100ms",
    "crash S2",
    "heal",
    "run 200ms",
)

_BY_RULE = {
    "restarts_election_timer": (_HOPELESS_CANDIDATE, _DEAF_LEADER),
    "state_after_seeing_term": (_TERM_ONLY_IN_RESPONSES,),
}


def timed_attacks(rule: str) -> list[StoryScript]:
    """Return the attacks that were written for a rule. After each, a passenger may wait in vain."""
    settings = parse_scenario(_CLUSTER).settings
    return [StoryScript(settings, moves, is_timed=True) for moves in _BY_RULE.get(rule, ())]
