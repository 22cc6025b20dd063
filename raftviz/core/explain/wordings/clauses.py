"""Join the clauses about one event into a title."""

from collections.abc import Sequence

from msgspec.structs import replace

from raftviz.raft.addresses import standard_name
from raftviz.raft.sentences import NAME, Phrase, Text, as_phrase


class JoinedClauses(Phrase, frozen=True):
    """A title that says the same as these complete ``clauses``."""

    clauses: tuple[Phrase, ...] = ()


def join_clauses(texts: Sequence[Text]) -> Phrase:
    """Join clauses: “S3 moved to term 2” and “S3 voted” become “S3 moved to term 2 and voted”.

    If the clauses do not all start with the same server or client, separate them by semicolons.
    """
    first, *others = clauses = tuple(map(as_phrase, texts))
    if not others:
        return first
    parts: list[Text] = [first]
    has_one_subject = all(other.subject == first.subject != 0 for other in others)
    if has_one_subject and (
        first.subject < 0 or str(_name_in(first)) == standard_name(first.subject)
    ):
        *middle, last = (_predicate(other) for other in others)
        for predicate in middle:
            parts += ",", predicate
        # Without a comma, this text could be misread: “S5 learned that entry 3 is committed and
        # created a snapshot”.
        parts += ", and" if middle or "subclause" in first.ideas else " and", last
    else:
        for other in others:
            parts += "; ", other
    return JoinedClauses(tuple(parts), first.kind, clauses=clauses)


def _name_in(clause: Phrase) -> Phrase:
    return next(part for part in clause.walk() if part.kind == NAME)


def _predicate(clause: Phrase) -> Phrase:
    """Return a clause without the name at its beginning."""
    first, *rest = clause.parts
    assert isinstance(first, Phrase)
    parts = rest if first.kind == NAME else [_predicate(first), *rest]
    return replace(clause, parts=tuple(parts))
