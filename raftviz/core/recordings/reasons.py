"""Write the reasons for events to a recording, and read them. An example is “S2 votes for S3”.

Each reason has an id, a section of the Raft paper, a sentence and the values in this sentence. The
reader finds a reason by its id, or else by its sentence. If it finds no reason, it keeps the sentence,
and the values only if the id is not one of raftviz's reasons.
"""

from typing import cast, get_args

from raftviz.compat.early_recordings import form_of, reason_id_of
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.field_converters import JsonObject
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, need
from raftviz.core.recordings.schema import MAX_TERM
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.reasons import Explanation, Reason, SentenceForm
from raftviz.raft.sentences import as_template

_BY_ID = {reason.id: reason for reason in ALL_REASONS}

KEYS = frozenset({"id", "rule", "section", "sentence", "notable", "values", "form"})
"""The keys of a reason in a recording. Only recordings of old versions contain ``rule``."""

_MOST_KEPT = 10_000

_FORM = valid.one_of(*get_args(SentenceForm))

_TYPES: dict[str, tuple[type, ...]] = {
    **dict.fromkeys(
        ("command", "why", "lost", "members", "option", "rule", "result", "expected"), (str,)
    ),
    **dict.fromkeys(("did", "raft"), (str,)),
    **dict.fromkeys(("granted", "holders", "heard", "learners", "promoted"), (frozenset,)),
    "majority": (int, str),  # a number, such as 3, or a text, such as “2 of 3 old and 2 of 3 new”
}
"""The possible types of the values that a reason contains, by the name of the value.

Values that are not listed here are integers.
"""


def reason_out(because: Explanation) -> JsonObject:
    """Convert the reason for an event to JSON data."""
    reason = because.reason
    data: JsonObject = {"id": reason.id} if reason.id else {}
    data |= {"section": reason.section, "sentence": reason_sentence(because)}
    if reason.notable:
        data["notable"] = True
    if because.wording:
        data["form"] = because.wording
    values = because.values
    if values:
        data["values"] = {
            key: sorted(value) if isinstance(value, frozenset) else value
            for key, value in values.items()
        }
    return data


class Reasons:
    """Reads the reasons for events from a recording. To save memory, equal reasons share one object."""

    def __init__(self, naming: Naming = STANDARD_NAMING) -> None:
        self._naming = naming
        self._known: dict[str, Explanation] = {}

    def reason(self, value: Json) -> Explanation:
        """Read the reason for an event. It is a JSON object or only a sentence."""
        data = valid.mapping({"sentence": value} if isinstance(value, str) else value)
        known = self._known.get(key := str(data))
        if known is None:
            known = _read(data, self._naming)
            if len(self._known) < _MOST_KEPT:
                self._known[key] = known
        return known


def _read(data: JsonObject, naming: Naming) -> Explanation:
    valid.known_keys(data, KEYS)
    sentence = need(data, "sentence", valid.sentence)
    reason_id, rule, section = (get(data, key, valid.text, "") for key in ("id", "rule", "section"))
    notable = get(data, "notable", valid.truth, default=False)
    values = get(data, "values", _values, {})
    form = cast("SentenceForm | None", get(data, "form", _FORM, None))
    if all(type(value) in _TYPES.get(key, (int,)) for key, value in values.items()):
        known_id = reason_id or reason_id_of(rule, section, sentence, values, naming)
        if known_id in _BY_ID:
            known = Explanation(_BY_ID[known_id], values, naming, form)
            if shown := _sentence(known):
                return (
                    known
                    if form or shown == sentence
                    else known.with_wording(form_of(known, sentence))
                )
    is_own = bool(reason_id) and reason_id not in _BY_ID
    # Without a statement, the reason could equal a known one, whose sentence needs the missing values.
    statement = as_template(sentence) or "[]"
    reason = Reason(reason_id, section, notable=notable, statement=statement)
    return Explanation(reason, values if is_own else {})


def _sentence(because: Explanation) -> str:
    """Return the sentence of a reason, or "" if the recording lacks a value that it needs."""
    try:
        return reason_sentence(because)
    except KeyError:
        return ""


def _values(value: Json) -> dict[str, object]:
    found: dict[str, object] = {}
    for key, item in valid.mapping(value).items():
        if type(item) is int:
            found[key] = valid.integer(item, -MAX_TERM, MAX_TERM)
        elif isinstance(item, list):
            found[key] = frozenset(
                valid.integer(number, -(1 << 31), 1 << 31) for number in valid.items(item)
            )
        elif isinstance(item, str):
            found[key] = valid.text(item)
        else:
            raise InvalidValue(
                f"expected a number, a string, or a list of numbers, but found {valid.shown(item)}",
                key,
            )
    return found
