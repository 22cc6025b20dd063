"""The catalogue: Raft in plain sentences, with the alternatives that can replace parts of them.

A change is a string: the name of a variant, or the text of a written condition.
"""

from raftviz.core.reference.catalogue import details, main_rules
from raftviz.core.reference.catalogue.clause import Alternative, Clause, ClauseSection, Slot

SECTIONS: tuple[ClauseSection, ...] = (*main_rules.SECTIONS, *details.SECTIONS)
"""The whole catalogue, in reading order."""

CLAUSES: tuple[Clause, ...] = tuple(clause for section in SECTIONS for clause in section.clauses)

_PLACES = {
    alternative.change: (clause, slot)
    for clause in CLAUSES
    for slot in clause.slots
    for alternative in slot.alternatives
}

CHANGES: tuple[str, ...] = tuple(_PLACES)
"""The changes of all alternatives, in reading order."""


def place_of(change: str) -> tuple[Clause, Slot] | None:
    """Return the clause and the slot of an alternative, or of a condition that a user has written."""
    if change in _PLACES:
        return _PLACES[change]
    rule, colon, _ = change.partition(":")
    places = ((clause, slot) for clause in CLAUSES for slot in clause.slots)
    return next((place for place in places if colon and place[1].condition_rule == rule), None)


def raft_sentence(change: str) -> str:
    """Return Raft's sentence in the clause that a change belongs to."""
    place = place_of(change)
    return "" if place is None else place[0].sentence()


__all__ = [
    "CHANGES",
    "CLAUSES",
    "SECTIONS",
    "Alternative",
    "Clause",
    "ClauseSection",
    "Slot",
    "place_of",
    "raft_sentence",
]
