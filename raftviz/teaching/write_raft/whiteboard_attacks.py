"""Attacks for mistakes that students make, but that no stored bug has."""

from raftviz.core.scenario.parser import VERSION, parse_scenario
from raftviz.tools.search.verdict.story import StoryScript

# S1 already has term 2 on its disk when it votes, so only the vote changes.
_VOTE_IN_KNOWN_TERM = (
    "elect S1 with S2 S3",
    "elect S2",
    "copy S1 -> S2",
    "reach S2 -> S1",
    "crash S1",
    "restart S1",
    "elect S3 with S1",
)

# Bob's entry replaces Ann's, so S1's log changes without getting longer.
_REPLACED_ENTRY = (
    "elect S1 with S2",
    "request book Ann to S1",
    "elect S2 with S1 S3",
    "request book Bob to S2",
    "copy S2 -> S1",
    "crash S1",
    "restart S1",
    "elect S1 with S3",
    "request book Dan to S1",
    "copy S1 -> S2 S3",
)

# S1 gets far ahead of its followers, which fools anything like an average.
_LEADER_FAR_AHEAD = (
    "elect S1 with S2",
    "request book Ann to S1",
    "request book Bob to S1",
    "request book Cy to S1",
    "request book Dan to S1",
    "elect S2 with S3",
    "request book Eve to S2",
    "copy S2 -> S1 S3",
)

# Three servers are a majority of five, but not of a larger cluster.
_THREE_VOTES = ("elect S1 with S2 S3", "elect S4 with S5 S6")
_THREE_COPIES = (
    "elect S1 with S2 S3 S4 S5 S6 S7",
    "request book Ann to S1",
    "copy S1 -> S2 S3",
    "elect S4 with S5 S6 S7",
    "request book Bob to S4",
    "copy S4 -> S1 S2 S3",
)

_BARE_MAJORITIES = (
    (4, ("crash S4", "elect S1 with S2 S3")),
    (5, ("crash S1", "crash S2", "elect S3 with S4 S5")),
)

# After a common entry, S1 has entries from term 1, and S2 has others from term 2.
_DIVERGED = (
    "elect S1 with S2 S3",
    "request book Ann to S1",
    "copy S1 -> S2 S3",
    "request book Bob to S1",
    "request book Cy to S1",
    "elect S2 with S1 S3",
    "request book Dan to S2",
    "request book Eve to S2",
)

# Either of them becomes the leader, and can't commit without repairing the other's log.
_NEEDED_REPAIRS = (
    (3, (*_DIVERGED, "elect S1 with S3", "crash S3")),
    (3, (*_DIVERGED, "crash S2", "restart S2", "elect S2 with S3", "crash S3")),
)

_BY_RULE = {
    "back_off": _NEEDED_REPAIRS,
    "entries_match": _NEEDED_REPAIRS,
    "merge_entries": _NEEDED_REPAIRS,
    "must_persist": ((3, _VOTE_IN_KNOWN_TERM), (3, _REPLACED_ENTRY)),
    "quorum": ((6, _THREE_VOTES), *_BARE_MAJORITIES),
    "replicated_index": ((3, _LEADER_FAR_AHEAD), (7, _THREE_COPIES), *_BARE_MAJORITIES),
}
"""The number of servers and the moves of each attack."""


def whiteboard_attacks(rule: str) -> list[StoryScript]:
    """Return the attacks that were written for a rule."""
    stories = []
    for servers, moves in _BY_RULE.get(rule, ()):
        scenario = parse_scenario(f"raft {VERSION}\ncluster {servers} no_op=off machine=seats\n")
        stories.append(StoryScript(scenario.settings, moves).with_own_clients())
    return stories
