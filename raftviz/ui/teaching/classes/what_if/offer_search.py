"""Finds the choices of *What if…* that fit the words of a student's question."""

import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress

import attrs

from raftviz.teaching.lookup.index import PassageIndex
from raftviz.teaching.lookup.passages import Passage
from raftviz.teaching.lookup.wording import split_words, without_fillers
from raftviz.ui.teaching.classes.what_if.offer import WhatIfOffer

_MOST_RESULTS = 5

_DEPTH = 4
"""How many groups inside each other are opened. Deeper ones have hundreds of single moves."""


class OfferSearch:
    """Searches the choices that ``questions`` lead to. It reads them at the first search.

    ``compose`` can make a new choice from the typed words. It also returns whether it has used them all.
    """

    def __init__(
        self,
        questions: Callable[[], Sequence[WhatIfOffer]],
        compose: Callable[[str], tuple[WhatIfOffer, bool] | None] = lambda _: None,
    ) -> None:
        self._questions, self._compose = questions, compose
        self._offers: dict[str, WhatIfOffer] = {}
        self._words: dict[str, str] = {}
        self._index: PassageIndex | None = None

    def find(self, typed: str) -> tuple[list[WhatIfOffer], bool]:
        """Return the best choices, and whether one of them has all typed words or their synonyms."""
        found, is_exact = self._find_listed(typed)
        if composition := self._compose(typed):
            offer, is_complete = composition
            if is_complete and not is_exact:
                return [offer], True
            found = [other for other in found if _meaning(other.title) != _meaning(offer.title)]
            found.insert(1 if is_exact and not is_complete else 0, offer)
            is_exact |= is_complete
        return found[:_MOST_RESULTS], is_exact

    def _find_listed(self, typed: str) -> tuple[list[WhatIfOffer], bool]:
        if not self._offers:
            self._read()
        wanted = _meaning(typed)
        # The index knows only whole words, but the teacher may not have finished a word.
        literal = [
            title
            for title, words in self._words.items()
            if all(f" {word}" in words for word in wanted)
        ]
        answers = self._index.search(typed) if self._index and wanted else []
        complete = self._index.with_all_words(typed) if self._index else []
        exact = {*literal, *(passage.target for passage in complete)}
        titles = dict.fromkeys((*(answer.passage.target for answer in answers), *literal))
        best = sorted(titles, key=lambda title: title not in exact)[:_MOST_RESULTS]
        return [self._offers[title] for title in best], not exact.isdisjoint(best)

    def close(self) -> None:
        """Free the index. Another search reads the choices again."""
        if self._index:
            self._index.close()
        self._offers, self._words, self._index = {}, {}, None

    def _read(self) -> None:
        """Of choices with the same title, keep the last. So an incident replaces the single move."""
        for offer in _flattened(self._questions(), "", _DEPTH):
            self._offers[offer.title] = offer
            self._words[offer.title] = " ".join(["", *split_words(offer.title)])
        with suppress(sqlite3.OperationalError):  # Without FTS5, only literal words are found.
            self._index = PassageIndex()
            self._index.add(
                Passage("What if", title, title, title, unshown=offer.keywords)
                for title, offer in self._offers.items()
            )


def _meaning(text: str) -> list[str]:
    return without_fillers(split_words(text))


def _flattened(offers: Sequence[WhatIfOffer], label: str, depth: int) -> Iterator[WhatIfOffer]:
    """Yield the possible choices of all groups, with titles that are clear outside their group."""
    for offer in offers:
        if not offer.is_possible:
            continue
        if offer.is_group and depth:
            inner = offer.name if offer.label is None else offer.label
            for found in _flattened(offer.choose() or (), inner, depth - 1):
                yield attrs.evolve(found, keywords=f"{found.keywords} {offer.keywords}")
        elif label in offer.title:
            yield offer
        else:
            yield attrs.evolve(offer, title=f"{label}: {offer.title}")
