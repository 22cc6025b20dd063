"""The parts of the sentence about a wave, and how those of several servers are joined."""

from collections.abc import Iterable, Mapping
from itertools import pairwise, starmap
from typing import Literal

import attrs

from raftviz.raft.addresses import Address, Naming
from raftviz.raft.sentences import NAME, Phrase, Text, about_servers, enumerated, paragraph, say

ChangedField = Literal["role", "term", "vote", "appended", "deleted", "snapshot", "commit", "reset"]
"""What a statement can say of a server. After a ``reset``, such as a crash, it has only what is on its disk."""

Changes = Mapping[ChangedField, object]
"""The new values. For appended entries this is their last index, and for deleted entries their first one."""

_SUBJECT = "{who} "
_ONE = {"it": "it", "its": "its", "is": "is", "was": "was", "s": ""}
_SEVERAL = {"it": "they", "its": "their", "is": "are", "was": "were", "s": "s"}


@attrs.frozen
class WaveStatement:
    """A clause about the server ``who``, with the ``changes`` that it tells.

    Servers share a clause if its template and its values are equal. Then the field ``{who}`` lists them,
    and ``{it}``, ``{its}``, ``{is}``, ``{was}`` and ``{s}`` become plural.
    """

    who: Address
    template: str
    values: Mapping[str, object] = attrs.Factory(dict)
    changes: Changes = attrs.Factory(dict)


def finished_statement(who: Address, text: Phrase, changes: Changes | None = None) -> WaveStatement:
    """Return a statement that consists of whole sentences."""
    return WaveStatement(who, "{text}", {"text": text}, changes or {})


def joined_statements(statements: Iterable[WaveStatement], naming: Naming) -> Phrase:
    """Say each outcome once, with all its servers. Clauses with the same subject share a sentence."""
    groups: dict[tuple[str, ...], tuple[WaveStatement, set[Address]]] = {}
    for statement in statements:
        key = statement.template, *map(str, statement.values.values())
        groups.setdefault(key, (statement, set()))[1].add(statement.who)
    sentences: list[tuple[set[Address], list[Phrase]]] = []
    for statement, servers in groups.values():
        subject = servers if statement.template.startswith(_SUBJECT) else set()
        values = {**(_SEVERAL if len(servers) > 1 else _ONE), **statement.values}
        words = say(
            statement.template.removeprefix(_SUBJECT), who=naming.mentions(servers), **values
        )
        if subject and sentences and sentences[-1][0] == subject and _is_open(sentences[-1][1]):
            sentences[-1][1].append(words)
        else:
            sentences.append((subject, [words]))
    whole = paragraph(
        *(_sentence(subject, clauses, naming) for subject, clauses in sentences)
    ).items
    return paragraph(*whole[:1], *starmap(_with_pronoun, pairwise(whole)))


def _with_pronoun(previous: Phrase, sentence: Phrase) -> Phrase:
    """Begin a sentence with “It”, if this can only mean the subject of the previous sentence."""
    first, name = only_subject(previous), only_subject(sentence)
    if not (first and name and name.servers and first.servers == name.servers):
        return sentence
    has_other_subject = "subclause" in previous.ideas and previous.servers != name.servers
    return (
        sentence
        if has_other_subject
        else sentence.replaced(name, about_servers("It", name.servers))
    )


def only_subject(phrase: Phrase) -> Phrase | None:
    """Return the name with which a phrase begins, unless it is the first of a list."""
    first = phrase.parts[0]
    if isinstance(first, str) or (not phrase.kind and len(phrase.servers) > 1):
        return None
    return first if first.kind == NAME else only_subject(first)


def _is_open(predicates: list[Phrase]) -> bool:
    """Return whether another predicate can follow. After a reason, it would read as a part of this reason."""
    return "subclause" not in predicates[-1].ideas


def _sentence(subject: set[Address], clauses: list[Phrase], naming: Naming) -> Text:
    if subject:
        *first, last = clauses
        # The comma separates two predicates that contain lists themselves.
        did = Phrase((*first, ", and ", last)) if len(first) == 1 else enumerated(clauses)
        return say("{who} {did}.", who=naming.mentions(subject), did=did)
    (clause,) = clauses
    return clause.parts[0] if clause.kind == "{text}" else say("{clause}.", clause=clause)
