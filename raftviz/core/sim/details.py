"""The details that the stage can show besides servers and commands, and the three levels of detail."""

from typing import Literal, get_args

Detail = Literal[
    "terms", "votes", "commits", "voted_for", "commit_index", "indexes", "disks", "snapshots"
]
"""The name of a detail. Lessons and slides store these names."""

Details = frozenset[Detail]

USUAL_DETAILS: Details = frozenset({"terms", "votes", "commits"})

LEVELS: tuple[Details, ...] = (frozenset(), USUAL_DETAILS, frozenset(get_args(Detail)))
"""The levels of detail, from the fewest details to all of them."""
