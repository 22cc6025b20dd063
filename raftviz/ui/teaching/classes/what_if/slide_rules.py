"""Finds the changed rules about which a class is likely to ask at a slide."""

from collections.abc import Iterator

from raftviz.core.reference.catalogue import CLAUSES, Slot
from raftviz.core.reference.catalogue.suppositions import SUPPOSITIONS, USUAL_SUPPOSITIONS
from raftviz.core.reference.rulebook import fired
from raftviz.core.sim.decisions.decision import CASES
from raftviz.teaching.lessons.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.slides.prepared_slide import PreparedSlide

_MOST_OF_SLIDE, _MOST_OF_DECISION, _MOST = 5, 3, 8
"""The numbers of changes. Those of the slide leave room for the questions that can come at any slide."""

_MOST_EVENTS = 200
"""How many events before each stop are read."""

_ROUTINE = frozenset({"start-election", "win", "commit", "answer-committed", "follower-commits"})
"""The rules of each election or write. They are the subject of a slide unless something rarer happens."""

_INCIDENTAL = frozenset({
    "persist-first", "voted-for", "next-index", "heartbeat", "step-down", "follow-leader", "grant-vote",
    "count-votes", "take-command", "send-entries", "store-entries", "count-copies", "ignore-stale",
})  # fmt: skip
"""The rules that servers use in nearly every run, so that they say nothing about a slide."""


def likely_changes(slide: PreparedSlide) -> list[str]:
    """Return the changes that concern a slide's question and its events, and then the most usual ones."""
    used = {*_used_rules(slide)} - _INCIDENTAL
    rare, routine = _changes_of(used - _ROUTINE), _changes_of(used & _ROUTINE)
    usual = (change for change in (*rare, *routine) if change in USUAL_SUPPOSITIONS)
    own = [*dict.fromkeys((*_asked_changes(slide), *usual, *rare))]
    return [*dict.fromkeys((*own[:_MOST_OF_SLIDE], *USUAL_SUPPOSITIONS))][:_MOST]


def _changes_of(rules: set[str]) -> list[str]:
    """Return the changes of these rules of the rule book, with the usual ones first."""
    slots: list[Slot] = []
    for clause in CLAUSES:
        if len(clause.slots) == len(clause.book):  # Each slot is one of the rules.
            pairs = zip(clause.slots, clause.book, strict=True)
            slots += (slot for slot, rule in pairs if rule in rules)
        elif rules.intersection(clause.book):
            slots += clause.slots
    changes = {alternative.change for slot in slots for alternative in slot.alternatives}
    return [change for change in SUPPOSITIONS if change in changes]


def _asked_changes(slide: PreparedSlide) -> Iterator[str]:
    """Yield the changes of the rules that the class applies or believes in the current step."""
    if slide.run is None:
        return
    step = slide.run.current
    for block in map(step.block_at, range(len(step.step.blocks))):
        if isinstance(block, DecisionQuestion) and block.decision:
            case = block.decision.case
            rules = {other.rule for other in CASES.values() if other.topic == case.topic}
            changes = dict.fromkeys((*_changes_of({case.rule} - _INCIDENTAL), *_changes_of(rules)))
            yield from [*changes][:_MOST_OF_DECISION]
        elif isinstance(block, Question):
            yield from (option.belief for option in block.options if option.belief in SUPPOSITIONS)


def _used_rules(slide: PreparedSlide) -> Iterator[str]:
    """Yield the rules that servers use between the stops, and in the move that leads to the first stop."""
    last = slide.stops[0].cursor
    first = next(last.branch.act_numbers(0, last.count), last.count)
    for stop in slide.stops:
        branch, count = stop.cursor.branch, stop.cursor.count
        first = max(min(first, branch.shared_with(last.branch)), count - _MOST_EVENTS)
        for number in range(first, count):
            yield from fired(branch[number])
        last, first = stop.cursor, count
