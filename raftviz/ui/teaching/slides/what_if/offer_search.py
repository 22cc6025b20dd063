"""Filters the choices of *What if…* by the words of their titles."""

import re
import sqlite3
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing
from functools import cached_property

import attrs

from raftviz.system.text_rules import words_in
from raftviz.teaching.lookup.articles import Article
from raftviz.teaching.lookup.index import ArticleIndex
from raftviz.teaching.lookup.wording import without_fillers
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer

_INNER_WORD = re.compile(r"(?<=[a-z])[A-Z][a-z]+")
"""A later part of a name such as “InstallSnapshot”."""

_HERE = re.compile(r" (here|suddenly)\b", re.IGNORECASE)
"""Words that only point at the present moment, which no title has."""


class OfferSearch:
    """Searches the choices that ``questions`` lead to. It reads them at the first search."""

    def __init__(self, questions: Callable[[], Sequence[WhatIfOffer]]) -> None:
        self._questions = questions

    @cached_property
    def _offers(self) -> dict[str, WhatIfOffer]:
        return {offer.title: offer for offer in _flattened(self._questions())}

    def find(self, typed: str) -> list[WhatIfOffer]:
        """Return the choices whose titles have the typed words, or else words with the same meaning.

        A phrase such as “the leader crashes” is about the picture, so its actions come first, in any wording.
        """
        typed = _HERE.sub("", typed)
        offers, is_phrase = self._offers.values(), len(typed.split()) > 1
        named = [offer for offer in offers if has_words(offer.title, typed)]
        if named and not is_phrase:
            return named
        titles = _similar_titles(self._offers, typed)
        similar = [offer for offer in offers if offer.title in titles]
        found = named or similar
        actions = [offer for offer in found if offer.is_action]
        actions = actions or [offer for offer in similar if offer.is_action]
        return [*actions, *(offer for offer in found if not offer.is_action)]


def has_words(title: str, typed: str) -> bool:
    """Return whether each typed word begins a word of a title. Words such as “the” do not count, and numbers must be equal."""
    words, wanted = words_in(title.lower()), without_fillers(words_in(typed.lower()))
    words += map(str.lower, _INNER_WORD.findall(title))
    return all(
        start in words if start.isdigit() else any(word.startswith(start) for word in words)
        for start in wanted
    )


def _similar_titles(titles: Iterable[str], typed: str) -> set[str]:
    """Return the titles that have the typed words in other forms, or their synonyms. This needs SQLite's FTS5."""
    try:
        index = ArticleIndex()
    except sqlite3.OperationalError:
        return set()
    with closing(index):
        index.add(Article("What if", title, title, "") for title in titles)
        return {article.title for article in index.with_all_words("What if", typed)}


def _flattened(offers: Sequence[WhatIfOffer]) -> Iterator[WhatIfOffer]:
    """Yield the possible choices of all groups, with titles that are clear outside their group.

    The menu has its rare choices in inner groups, so these come last.
    """
    waiting = deque((offer, "") for offer in offers)
    while waiting:
        offer, label = waiting.popleft()
        if not offer.is_possible:
            continue
        if offer.is_group:
            inner = offer.name if offer.label is None else offer.label
            waiting.extend((choice, inner) for choice in offer.choose() or ())
        else:
            yield attrs.evolve(offer, name=f"{label}: {offer.name}") if label else offer
