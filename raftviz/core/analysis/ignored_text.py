"""Limits the answer to “Can these logs occur?” to what raftviz has read of a typed text.

Ignored text can claim something impossible, so a “yes” names what it leaves out. Ignored text can also take back a
role or a term, so a “no” must hold without them.
"""

import re
from collections.abc import Generator, Iterator, Mapping, Sequence

import attrs

from raftviz.core.analysis.origin import can_occur
from raftviz.core.analysis.position import Position
from raftviz.core.analysis.reigns import Possibility
from raftviz.core.analysis.typed_remarks import UNUSED_FIELD, without_variables
from raftviz.core.analysis.typed_row import TypedRow
from raftviz.core.analysis.typed_text import TextPiece, pattern
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import paragraph, say
from raftviz.system.word_lists import listed

_CLAIMS = {
    "the commit indexes": pattern(r"commit|\bci\b"),
    "the applied entries": pattern(r"applied|executed"),
    "the votes": pattern(r"\bvote"),
    "the asterisks": pattern(r"^\*$"),
    "the ignored variables": pattern(rf"\b{UNUSED_FIELD}\b"),
    "the ignored remarks": pattern(r"\b(?:lead(?!er\ election)|led\b|candidate|terms?\ ?[0-9])"),
}
"""What ignored text can claim about a position. The first pattern that matches counts."""

_HARMLESS = pattern(
    rf"\W*(?:(?:{UNUSED_FIELD}|slow|fast|partitioned|isolated|disconnected|cut\ off(?:\ from\ \w+)?)\W*)?"
)
"""Remarks that say nothing about a role or a term."""


def partly_read_servers(
    servers: Mapping[int, TypedRow], unread: Sequence[TextPiece]
) -> Iterator[int]:
    """Yield the servers with a role or a term, if ignored prose stands beside them or names them."""
    prose = [piece for piece in unread if not _HARMLESS.fullmatch(without_variables(piece.text))]
    statements = " ".join(piece.text for piece in prose if not _is_question(piece.text))
    for server, row in servers.items():
        is_beside = any(piece.line in row.lines for piece in prose)
        is_named = row.title[1:] and re.search(rf"\b{re.escape(row.title)}\b", statements)
        if row.notes.keys() & {"leader", "term"} and (is_beside or is_named):
            yield server


def limited_origin(
    origin: Possibility, position: Position, max_term: int
) -> Generator[None, None, Possibility]:
    """Return the answer for a whole text. ``origin`` is the answer for the position that was read from it."""
    if origin.is_possible and (unchecked := _unchecked(position)):
        caveat = f"raftviz didn't check {unchecked}."
        return attrs.evolve(origin, reason=paragraph(origin.reason, caveat), apart_from=unchecked)
    unsure = position.partly_read
    if origin.is_possible is not False or not unsure:
        return origin
    terms = {server: term for server, term in position.terms.items() if server not in unsure}
    sure = attrs.evolve(position, terms=terms, leaders=position.leaders - unsure)
    if (yield from can_occur(sure, max_term)).is_possible is False:
        return origin
    condition = say(
        "The ignored text might change the role or <term> of {servers}. If it doesn't, these logs are impossible.",
        servers=STANDARD_NAMING.mentions(sorted(unsure)),
    )
    return Possibility(None, paragraph(condition, origin.reason))


def _unchecked(position: Position) -> str:
    subjects = {
        next((subject for subject, form in _CLAIMS.items() if form.search(text)), "")
        for text in position.unread
        if not _is_question(text)
    }
    return listed(subject for subject in _CLAIMS if subject in subjects)


def _is_question(text: str) -> bool:
    """Return whether a text is a question, without a statement before it."""
    return re.fullmatch(r"(?:\W*\w+\.)?[^.]*\?\W*", text) is not None
