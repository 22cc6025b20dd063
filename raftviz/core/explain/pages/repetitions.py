"""Removes repeated sentences from a page of *History*.

The parts of a page are built separately. For example, the title of an event consists of the first
sentences of its reasons.
"""

from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.explain.pages.page import ExplanationPage, PageLink, ReasonText, details
from raftviz.core.explain.wordings.clauses import JoinedClauses
from raftviz.raft.sentences import Phrase, Text, as_phrase, paragraph


def without_repetitions(page: ExplanationPage) -> ExplanationPage:
    """Return a page that says each sentence once. It leads to the same events and rules."""
    said = _SaidSentences(page.title)
    about = details(*said.details(page.about))
    return attrs.evolve(
        page,
        about=about,
        reasons=tuple(said.reasons(page.reasons)),
        causes=tuple(said.links(page.causes)),
        effects=tuple(said.links(page.effects)),
    )


def _key(sentence: Text) -> str:
    """Return what is equal for a sentence and for the same words as a clause."""
    return str(as_phrase(sentence).clause).lower()


def _extends(longer: Text, words: Text) -> bool:
    """Return whether a text repeats the words of another one, and then says more."""
    return _key(longer).startswith((f"{_key(words)}, ", f"{_key(words)} and "))


class _SaidSentences:
    """The sentences and links that a page already has."""

    def __init__(self, title: Text) -> None:
        self._clauses = title.clauses if isinstance(title, JoinedClauses) else (title,)
        self._sentences = {_key(title), *map(_key, self._clauses)}
        self._links: set[object] = set()

    def new_part(self, text: Text) -> Phrase:
        """Return the sentences of a text that the page does not have yet, and remember them."""
        new = []
        for sentence in paragraph(text).items:
            is_in_title = any(_extends(clause, sentence) for clause in self._clauses)
            if _key(sentence) not in self._sentences and not is_in_title:
                self._sentences.add(_key(sentence))
                new.append(sentence)
        return paragraph(*new)

    def details(self, about: Text) -> list[Phrase]:
        """Return the new parts of a line such as “Event 4 at 12.00 ms · S1 timed out”."""
        return list(filter(None, map(self.new_part, details(about).items)))

    def reasons(self, reasons: Iterable[ReasonText]) -> Iterator[ReasonText]:
        """Yield the reasons with their new sentences. A reason without any keeps its link to the rule."""
        for reason in reasons:
            sentence = self.new_part(reason.sentence)
            if sentence or reason.sections:
                yield attrs.evolve(reason, sentence=sentence)

    def links(self, links: Iterable[PageLink]) -> Iterator[PageLink]:
        """Yield the links with their new texts. If the words are not new, a detail replaces them."""
        for link in links:
            words, new_details = self.new_part(link.words), self.details(link.about)
            is_new = link.target is not None and link.target not in self._links
            self._links.add(link.target)
            if not (words or is_new):
                continue
            if new_details and (not words or _extends(new_details[-1], words)):
                words = new_details.pop()
            words = words or details(link.about, link.words).items[0]
            yield attrs.evolve(link, words=words, about=details(*new_details))
