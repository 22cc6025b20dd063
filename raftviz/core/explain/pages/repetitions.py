"""Removes repeated sentences from a page of the *Why* panel.

The parts of a page are built separately. For example, the title of an event consists of the first
sentences of its reasons, and the cause of a role can also be the cause of an event.
"""

import re
from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.explain.pages.page import ExplanationPage, PageLink, ReasonText

_BETWEEN_SENTENCES = re.compile(r"(?<=[.?!]) (?=[^a-z])")
_BETWEEN_DETAILS = " · "


def without_repetitions(page: ExplanationPage) -> ExplanationPage:
    """Return a page that says each sentence once. It leads to the same events and rules."""
    said = _SaidSentences(page.title)
    answer = said.new_part(page.answer)
    about = _BETWEEN_DETAILS.join(said.details(page.about))
    return attrs.evolve(
        page,
        answer=answer,
        about=about,
        reasons=tuple(said.reasons(page.reasons)),
        causes=tuple(said.links(page.causes)),
        role_causes=tuple(said.links(page.role_causes)),
        effects=tuple(said.links(page.effects)),
    )


def _plain(sentence: str) -> str:
    return sentence.removesuffix(".").lower()


def _extends(detail: str, words: str) -> bool:
    """Return whether a detail repeats the words of a link, and then says more."""
    return any(detail.startswith(f"{words}{joint}") for joint in (", ", " and "))


class _SaidSentences:
    """The sentences and links that a page already has."""

    def __init__(self, title: str) -> None:
        self._title = _plain(title)
        self._sentences = {self._title, *self._title.split("; ")}
        self._links: set[object] = set()

    def _is_in_title(self, sentence: str) -> bool:
        """Return whether the title has this clause, as in “S3 moved to term 2 and voted for S1”."""
        subject, _, rest = sentence.partition(" ")
        clause = rf"(^{re.escape(subject)}|,| and) {re.escape(rest)}($|,| and )"
        is_near = self._title.startswith(f"{subject} ") and rest in self._title
        return is_near and re.search(clause, self._title) is not None

    def new_part(self, text: str) -> str:
        """Return the sentences of a text that the page does not have yet, and remember them."""
        new = []
        for sentence in _BETWEEN_SENTENCES.split(text):
            plain = _plain(sentence)
            if plain not in self._sentences and not self._is_in_title(plain):
                self._sentences.add(plain)
                new.append(sentence)
        return " ".join(new)

    def details(self, about: str) -> list[str]:
        """Return the new parts of a line such as “Event 4 at 12.00 ms · S1 timed out”."""
        return list(filter(None, map(self.new_part, about.split(_BETWEEN_DETAILS))))

    def reasons(self, reasons: Iterable[ReasonText]) -> Iterator[ReasonText]:
        """Yield the reasons with their new sentences. A reason without any keeps its link to the rule."""
        for reason in reasons:
            sentence = self.new_part(reason.sentence)
            if sentence or reason.sections:
                yield attrs.evolve(reason, sentence=sentence)

    def links(self, links: Iterable[PageLink]) -> Iterator[PageLink]:
        """Yield the links with their new texts. If the words are not new, a detail replaces them."""
        for link in links:
            words, details = self.new_part(link.words), self.details(link.about)
            if words and details and _extends(details[-1], words):
                words = details.pop()
            is_new = link.target is not None and link.target not in self._links
            self._links.add(link.target)
            if words or is_new:
                words = words or (
                    details.pop()
                    if details
                    else link.about.partition(_BETWEEN_DETAILS)[0] or link.words
                )
                yield attrs.evolve(link, words=words, about=_BETWEEN_DETAILS.join(details))
