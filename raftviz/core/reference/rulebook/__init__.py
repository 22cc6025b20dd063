"""The rule book: the rules of Raft in short texts, with the code that implements them.

The chapters have the same order as the paper's Figure 2: state, RPCs, and rules for servers. Then
follow snapshots, log compaction, clients and the extensions in the dissertation. ``fired`` returns
which rules an event followed.
"""

from raftviz.core.reference.rulebook import compaction_and_clients, extensions, rpcs, servers, state
from raftviz.core.reference.rulebook.rule import Chapter, Rule
from raftviz.core.sim.history import Record

CHAPTERS: tuple[Chapter, ...] = (
    *state.CHAPTERS,
    *rpcs.CHAPTERS,
    *servers.CHAPTERS,
    rpcs.INSTALL_SNAPSHOT,
    *compaction_and_clients.CHAPTERS,
    *extensions.CHAPTERS,
)
"""The whole rule book, in reading order."""

RULES: dict[str, Rule] = {rule.id: rule for chapter in CHAPTERS for rule in chapter.rules}
"""All rules of the rule book, by id."""

_SEEN = tuple((rule.id, rule.seen_in) for rule in RULES.values() if rule.seen_in is not None)


def fired(record: Record) -> tuple[str, ...]:
    """Return the ids of the rules in the rule book that a server followed in an event.

    Rules that belong to the explanation of the event come first.
    """
    told = [because.reason.rule for because in record.because if because.reason.rule]
    told += [rule for rule, seen_in in _SEEN if seen_in(record)]
    return tuple(dict.fromkeys(told))


__all__ = ["CHAPTERS", "RULES", "Chapter", "Rule", "fired"]
