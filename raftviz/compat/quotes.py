"""Rewrites what a pointer quotes into today's words, using the rows of ``former_words``.

A lesson doesn't say which release it was written for, so the quote as written always stays valid too.
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from raftviz.compat import former_words
from raftviz.core.sim.needs import BLANK, has_quote

_TOKEN = re.compile(r"[\w{}–]+|\S")
_PLACEHOLDER = re.compile(r"{(\w+)}")
_TITLE_WORD = re.compile(r"[\w{}]+")

# Each matching row can double the wordings of a quote. No real label comes near these limits.
_LONGEST_QUOTE, _MOST_WORDINGS = 200, 100


class Quote(NamedTuple):
    """What a quote says in today's words. An unknown name or number is a ``BLANK``."""

    wordings: tuple[str, ...] = ("",)
    """The quote as written, then its rewordings."""
    guesses: tuple[str, ...] = ()
    """The successors of texts that the quote covers only in part. They count if no wording is drawn."""
    may_be_gone: bool = False
    """Whether the quote may mean a text that raftviz no longer draws."""


def read_quote(kind: str, words: str) -> Quote:
    """Translate the words of a pointer. A button is quoted by its whole title, anything else by any part."""
    return _translated(kind, words, former_words.REWORDED)


@lru_cache(maxsize=1024)
def _translated(kind: str, words: str, rows: tuple[tuple[str, str], ...]) -> Quote:
    is_certain, may_be_gone = {words: True}, _has_lost_words(kind, words)
    for old, new in rows if len(words) <= _LONGEST_QUOTE else ():
        for known, was_certain in [*is_certain.items()] if len(is_certain) < _MOST_WORDINGS else ():
            if kind == "button":
                rewritten = _new_titles(known, old, new)
            else:
                rewritten = _new_labels(known, old, new, may_overhang=was_certain)
            for wording, is_whole in rewritten:
                if not new:
                    may_be_gone = True
                elif not is_certain.get(wording):
                    is_certain[wording] = was_certain and is_whole
    wordings = tuple(wording for wording in is_certain if is_certain[wording])
    return Quote(wordings, tuple(it for it in is_certain if it not in wordings), may_be_gone)


def _new_titles(title: str, old: str, new: str) -> Iterator[tuple[str, bool]]:
    """Yield the new title if ``title`` is the old one, apart from signs such as “…”."""
    words, parts = (_TITLE_WORD.findall(it) if _has_word(it) else [it] for it in (title, old))
    if len(words) == len(parts) and (wording := _filled(new, parts, words)) is not None:
        yield wording, True


def _new_labels(
    quote: str, old: str, new: str, *, may_overhang: bool
) -> Iterator[tuple[str, bool]]:
    """Yield the rewritten quote for each overlap with ``old``, and whether it covers all of ``old``."""
    tokens, parts = [*_TOKEN.finditer(quote)], _TOKEN.findall(old)
    for start in range(1 - len(parts), len(tokens)) if tokens else ():
        covered = tokens[max(start, 0) : start + len(parts)]
        shared = parts[max(-start, 0) :][: len(covered)]
        if not (may_overhang or shared == parts or covered == tokens):
            continue
        if (filled := _filled(new, shared, [token[0] for token in covered])) is None:
            continue
        wording = (quote[: covered[0].start()] + filled + quote[covered[-1].end() :]).strip()
        if shared == parts:
            # If a row only adds words, a quote that has them already stays as it is.
            if not (has_quote(new, old) and has_quote(quote, filled)):
                yield wording, True
        elif _has_word("".join(shared)) and not has_quote(wording, quote):
            yield wording, False


def _has_word(template: str) -> bool:
    """Return whether a text has more than placeholders and signs, which would fit almost any quote."""
    return bool(re.search(r"\w", _PLACEHOLDER.sub("", template)))


def _filled(new: str, parts: Sequence[str], words: Sequence[str]) -> str | None:
    """Return ``new`` with the values that ``words`` give the placeholders in ``parts``, or None if they differ."""
    values: dict[str, str] = {}
    for part, word in zip(parts, words, strict=True):
        if (found := _pattern(part).fullmatch(word)) is None:
            return None
        values |= found.groupdict()
    return _PLACEHOLDER.sub(lambda name: values.get(name[1], BLANK), new)


@lru_cache(maxsize=4096)
def _pattern(part: str) -> re.Pattern[str]:
    # After a letter, as in “t{term}”, only a number fits. Otherwise “the” would be a term.
    # No name is a preposition. Otherwise “voted for S1” would match “voted {server}”.
    value = r"[\\d_–]+" if re.search(r"\w{", part) else r"(?!(?:for|to)$)[\\w–]+"
    return re.compile(re.sub(r"\\{(\w+)\\}", rf"(?P<\1>{value})", re.escape(part)), re.IGNORECASE)


def _has_lost_words(kind: str, quote: str) -> bool:
    words = re.findall(r"[^\W\d]{2,}|[+✗]", quote.casefold())
    if kind == "count" or (kind == "text" and not words):
        return bool(quote)  # Names and numbers alone can be part of any text.
    if kind == "button":
        return bool(former_words.LOST_BUTTONS.fullmatch(" ".join(words)))
    return not set(words).isdisjoint(" ".join(former_words.LOST_WORDS).split())
