"""Convert evidence to and from JSON values. The functions that read raise ValueError for invalid values."""

from typing import Any, get_args

from raftviz.teaching.lessons.model.evidence import (
    Attempt,
    Evidence,
    Forfeit,
    ProgressChange,
    ProgressKind,
    TimedAction,
)

MAX_ATTEMPTS = 200
"""The maximum number of attempts for one item."""

_LARGEST = 2**53


def evidence_to_json(evidence: Evidence) -> dict[str, object]:
    """Return the evidence as a JSON object, without its empty parts."""
    attempts = [
        {"ids": attempt.ids, "draw": attempt.draw, "moves": attempt.changes}
        for attempt in evidence.attempts
    ]
    parts = {
        "attempts": attempts,
        "chosen": evidence.chosen,
        "code": evidence.code,
        "shown": [id_ for id_, _ in evidence.forfeits],
        "shown_by": dict(evidence.forfeits),
    }
    return {key: part for key, part in parts.items() if part}


def evidence_from_json(found: object) -> Evidence:
    """Return the evidence that ``evidence_to_json`` has converted."""
    parts = _object(found, "an item")
    attempts = _list(parts.get("attempts", []), "attempts")
    if len(attempts) > MAX_ATTEMPTS:
        raise ValueError(f"an item has more than {MAX_ATTEMPTS} attempts")
    pairs = (_list(pair, "chosen", 2) for pair in _list(parts.get("chosen", []), "chosen"))
    shown = (text_from_json(id_, "shown") for id_ in _list(parts.get("shown", []), "shown"))
    causes = _object(parts.get("shown_by", {}), "“shown_by”")
    return Evidence(
        tuple(map(_attempt, attempts)),
        tuple((text_from_json(a, "chosen"), text_from_json(b, "chosen")) for a, b in pairs),
        text_from_json(parts.get("code", ""), "code"),
        tuple((id_, Forfeit(str(causes.get(id_)))) for id_ in shown),
    )


def changes_from_json(found: object) -> tuple[ProgressChange, ...]:
    """Return the progress changes in a JSON list, which files call “moves”. Each change is a list of its fields."""
    return tuple(map(_change, _list(found, "moves")))


def text_from_json(found: object, key: str) -> str:
    """Return a JSON value that must be a text. ``key`` is its name for the error message."""
    if not isinstance(found, str) or found.encode(errors="replace").decode() != found:
        raise ValueError(f"“{key}” isn't a string")
    return found


def _attempt(found: object) -> Attempt:
    parts = _object(found, "an attempt")
    ids = tuple(text_from_json(id_, "ids") for id_ in _list(parts.get("ids"), "ids"))
    return Attempt(ids, changes_from_json(parts.get("moves")), _count(parts.get("draw", 0)))


def _change(found: object) -> ProgressChange:
    kind, value, last, kept, actions, events, time_us = _list(
        found, "moves", len(ProgressChange._fields)
    )
    if kind not in get_args(ProgressKind):
        raise ValueError("a move is of an unknown kind")
    if not isinstance(value, int | float) or not abs(value) <= 1e308:
        raise ValueError("a move's value isn't a number")
    timed = tuple(
        TimedAction(_count(before), _count(at_us), text_from_json(text, "actions"))
        for before, at_us, text in (
            _list(stored, "actions", 3) for stored in _list(actions, "actions")
        )
    )
    return ProgressChange(
        kind, value, _count(last), _count(kept), timed, _count(events), _count(time_us)
    )


def _count(found: object) -> int:
    if type(found) is not int or not 0 <= found < _LARGEST:
        raise ValueError("a time or count isn't a whole number of 0 or more")
    return found


def _list(found: object, key: str, length: int | None = None) -> list[Any]:
    if not isinstance(found, list) or length not in (None, len(found)):
        raise ValueError(f"“{key}” has the wrong format")
    return found


def _object(found: object, what: str) -> dict[str, object]:
    if isinstance(found, dict):
        return found
    raise ValueError(f"{what} isn't an object")
