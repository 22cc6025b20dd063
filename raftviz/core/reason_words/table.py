"""Find the words for a reason, and fill them with the values of an event."""

import attrs

from raftviz.core.reason_words import (
    clients,
    commits,
    disks,
    elections,
    faults,
    logs,
    members,
    pre_votes,
    reads,
    snapshots,
)  # fmt: skip
from raftviz.core.reason_words.fields import FIELDS
from raftviz.core.reason_words.row import ReasonWords
from raftviz.raft.phrases import Values
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.sentences import Phrase, filled

TOPICS = elections, logs, commits, snapshots, clients, members, pre_votes, reads, disks, faults

ROWS = {
    reason: ReasonWords(row) if isinstance(row, str) else row
    for topic in TOPICS
    for reason, row in topic.ROWS.items()
}


def words_for(reason: Reason) -> ReasonWords:
    """Return the texts for a reason. An unknown reason from a recording gets only its recorded sentence."""
    return ROWS.get(reason) or ReasonWords(reason.statement)


def words_about(because: Explanation) -> ReasonWords:
    """Return the texts for a recorded reason. Use its ``after_restart`` texts if the server knew no leader."""
    row = words_for(because.reason)
    has_restarted = row.after_restart and because.values.get("leader") == 0 and not because.wording
    return attrs.evolve(row, **row.after_restart) if has_restarted else row  # type: ignore[arg-type]


def reason_template(because: Explanation) -> str:
    """Return the form of the reason's sentence that is true for this event, with fields such as ``{me}``."""
    return words_about(because).template(because.form)


def is_forbidden(because: Explanation) -> bool:
    """Return whether a reason explains a decision that Raft does not allow."""
    return because.form in words_for(because.reason).forbidden


def reason_phrase(because: Explanation) -> Phrase:
    """Return one or more sentences that explain an event."""
    return say_about(because, reason_template(because))


def reason_sentence(because: Explanation) -> str:
    """Return ``reason_phrase`` as text."""
    return str(reason_phrase(because))


def reason_title(because: Explanation) -> Phrase:
    """Return the first sentence of ``reason_phrase``."""
    return say_about(because, reason_template(because), most=1)


def say_about(because: Explanation, template: str, most: int | None = None) -> Phrase:
    """Fill a template with the values of an event. If ``most`` is given, keep only that many sentences."""
    values = Values(because.values, because.naming)

    def field(key: str) -> object:
        return FIELDS[key](values) if key in FIELDS and key not in values else values.field(key)

    return filled(template, field, because.reason.id, most)
