"""Stores which exercises a student has solved, so that they can be shown without running any code.

The first frame shows them, so this module doesn't import the exercises or the algorithm.
"""

from collections.abc import Callable, Mapping
from typing import Protocol

_SOLVED, _CHANGED = "solved", "changed"
"""The kinds of notes with the fingerprint of a rule that has survived: the file has this code, or other code."""


class _Notes(Protocol):
    def notes(self, kind: str) -> dict[str, str]: ...
    def set_note(self, kind: str, subject: str, text: str) -> None: ...
    def remove_note(self, kind: str, subject: str) -> None: ...


class _Progress(Protocol):
    """The part of ``ProgressStore`` that this module needs. Lessons build on this package, not the reverse."""

    @property
    def evidence(self) -> _Notes: ...


def solved_exercises(store: _Progress) -> frozenset[str]:
    """Return the rules whose code had survived when raftviz last saw the current student's file."""
    return frozenset(store.evidence.notes(_SOLVED))


def update_solved(
    store: _Progress, fingerprint_of: Callable[[str], str], survived: Mapping[str, bool]
) -> None:
    """Bring the solved exercises in line with the student's file.

    ``survived`` has the verdicts on the present code, by rule. A rule without one is solved if its code has
    survived before, so undoing a change restores it.
    """
    evidence = store.evidence
    stored = {kind: evidence.notes(kind) for kind in (_SOLVED, _CHANGED)}
    survivors = stored[_CHANGED] | stored[_SOLVED]
    for rule, has_survived in survived.items():
        if has_survived:
            survivors[rule] = fingerprint_of(rule)
        elif survivors.get(rule) == fingerprint_of(rule):
            del survivors[rule]
    wanted: dict[str, dict[str, str]] = {_SOLVED: {}, _CHANGED: {}}
    for rule, survivor in survivors.items():
        wanted[_SOLVED if survivor == fingerprint_of(rule) else _CHANGED][rule] = survivor
    for kind, notes in wanted.items():
        for rule, survivor in notes.items() - stored[kind].items():
            evidence.set_note(kind, rule, survivor)
        for rule in stored[kind].keys() - notes.keys():
            evidence.remove_note(kind, rule)
