"""The details that the stage can show besides servers and commands, and the three levels of detail."""

from typing import Literal, get_args

import attrs

from raftviz.raft.sentences import Idea, Ideas

Detail = Literal[
    "other_servers", "roles", "timers", "heartbeats", "bugs", "log_checks",
    "terms", "votes", "commits", "voted_for", "commit_index", "indexes", "disks", "sessions",
    "snapshots", "majorities", "values", "memory", "rpc_names",
]  # fmt: skip
"""The name of a detail. Lessons and slides store these names."""

Details = frozenset[Detail]

DETAIL_TITLES: dict[Detail, str] = {
    "other_servers": "Servers other than S1",
    "roles": "Roles",
    "timers": "Election timers",
    "heartbeats": "Heartbeats",
    "bugs": "Bug badge",
    "log_checks": "Log comparisons",
    "terms": "Terms",
    "votes": "Candidates' votes",
    "commits": "Commits",
    "values": "State machines",
    "voted_for": "Each server's vote",
    "commit_index": "Each server's commit index",
    "indexes": "nextIndex and matchIndex",
    "disks": "Disks",
    "memory": "Memory and disk shelves",
    "sessions": "Command serial numbers",
    "snapshots": "Snapshot contents",
    "majorities": "Majorities",
    "rpc_names": "RPC names",
}

BASIC_DETAILS: Details = frozenset(
    {"other_servers", "roles", "timers", "heartbeats", "bugs", "log_checks"}
)
"""Every level has these details. Only a lesson or a slide can hide them."""

USUAL_DETAILS: Details = BASIC_DETAILS | {"terms", "votes", "commits", "values"}
"""What the stage shows without a lesson. The selection has the others, unless an author asks for them."""

FACT_DETAILS: Details = BASIC_DETAILS | {
    "terms", "votes", "voted_for", "commit_index", "indexes", "disks", "sessions", "snapshots",
    "memory", "rpc_names",
}  # fmt: skip
"""The details that show what servers store and send. All others are conclusions, which a question hides."""

LEVELS: tuple[Details, ...] = (
    BASIC_DETAILS,
    USUAL_DETAILS,
    frozenset(get_args(Detail)) - {"memory", "rpc_names"},
)
"""The levels of detail, from the fewest details to the most. None includes “memory” or “rpc_names”, which need much room."""

PAPER_DETAILS: Details = frozenset({"rpc_names", "indexes"})
"""The paper's words, which a presenter turns on with one key. Together, they also name each commitIndex."""

NAMED_LEVELS = dict(zip(("basic", "normal", "full"), LEVELS, strict=True))
"""The levels by the names that the option ``--detail`` uses."""


@attrs.frozen
class DetailChange:
    """The details that a lesson, a step or a slide adds to the user's level, and those that it removes."""

    shown: Details = frozenset()
    hidden: Details = frozenset()
    named: Details = frozenset()
    """Those of the shown details that an author has asked for by name."""
    introduced: Details = frozenset()
    """The details that earlier steps of the lesson have shown."""
    postponed: Details = frozenset()
    """The details that the whole lesson hides."""
    spoiling: Details = frozenset()
    """The details that are hidden only during a question, because they would give away its answer."""

    @property
    def untaught(self) -> Ideas:
        """The ideas that are not introduced yet. If only a step hides commits, they would answer its question."""
        ideas: list[Idea] = ["terms", "log_checks"]
        if "commits" in self.postponed - self.introduced:
            ideas.append("commits")
        return frozenset(idea for idea in ideas if idea in self.hidden)

    def then(self, later: "DetailChange") -> "DetailChange":
        """Return both changes as one. If they name the same detail, the later one decides."""
        shown, hidden = self.shown - later.hidden, self.hidden - later.shown
        named = (self.named - later.hidden) | later.named
        return attrs.evolve(
            self,
            shown=shown | later.shown,
            hidden=hidden | later.hidden,
            named=named,
            spoiling=self.spoiling | later.spoiling,
        )

    def applied_to(self, level: Details) -> Details:
        """Return the details to show. A class that does not know terms gets no advanced details either."""
        return (
            (level & USUAL_DETAILS if "terms" in self.hidden else level) | self.shown
        ) - self.hidden


NO_CHANGE = DetailChange()
