"""The classes for the sentences of the catalogue, and for the choices in them."""

from collections.abc import Collection

import attrs


@attrs.frozen
class Alternative:
    """Words that can replace Raft's words in a slot, and the change that makes servers follow them.

    ``change`` is the name of a variant, or the normalized text of a written condition.
    """

    wording: str
    change: str


@attrs.frozen
class Slot:
    """A part of a sentence that can be changed. Its alternatives exclude each other.

    ``wording`` is Raft's rule. If a user can write a condition instead, ``condition_rule`` is its rule.
    """

    wording: str
    alternatives: tuple[Alternative, ...]
    condition_rule: str = ""

    def wording_with(self, changes: Collection[str]) -> str:
        """Return the words that stand in this slot with these changes."""
        chosen = (option.wording for option in self.alternatives if option.change in changes)
        return next(chosen, self.wording)


@attrs.frozen
class Clause:
    """A rule of Raft in a plain sentence. ``template`` has a pair of braces for each of the ``slots``.

    ``book`` contains the ids of the same rules in the rule book. If a user can write a condition,
    ``condition_template`` is the sentence in which this condition replaces all slots.
    """

    template: str
    book: tuple[str, ...]
    slots: tuple[Slot, ...]
    condition_template: str = ""

    def sentence(self, changes: Collection[str] = ()) -> str:
        """Return the sentence with the alternatives that are among ``changes``."""
        return self.template.format(*(slot.wording_with(changes) for slot in self.slots))


@attrs.frozen
class ClauseSection:
    """The clauses about one topic. A folded section shows only its title at first."""

    title: str
    clauses: tuple[Clause, ...]
    is_folded: bool = False


def slot(wording: str, alternatives: dict[str, str], condition_rule: str = "") -> Slot:
    """Return a slot. ``alternatives`` has the change for each wording."""
    options = tuple(Alternative(words, change) for words, change in alternatives.items())
    return Slot(wording, options, condition_rule)


def clause(template: str, book: str, *slots: Slot, written: str = "") -> Clause:
    """Return a clause. ``book`` has the ids of rules, separated by spaces."""
    return Clause(template, tuple(book.split()), slots, written)
