"""Edits that can be undone, and checks of the names and notes that users enter."""

from collections.abc import Callable

import attrs

from raftviz.core.sim.history import Branch
from raftviz.system.text_rules import LONGEST_NAME, name_fault

LONGEST_NOTE = 100_000
"""The maximum number of characters in a note or a caption."""


class EditError(ValueError):
    """Raised if an edit is impossible. The message says why."""


@attrs.frozen
class Cursor:
    """A position in a history: after the first ``count`` events of ``branch``, at a time in µs."""

    branch: Branch
    count: int
    time_us: float


@attrs.frozen
class Edit:
    """A change by the user that can be undone and redone. ``title`` is its name in the *Edit* menu."""

    title: str
    undo: Callable[[], None]
    redo: Callable[[], None]
    acted_at: Cursor | None = None
    """For an action: the position before it, on the branch that contains it."""


def checked_name(name: str, taken: set[str], noun: str = "name") -> str:
    """Return a name without extra spaces. Raises EditError if the name is invalid or already used."""
    name = " ".join(name.split())
    if fault := name_fault(name, f"the {noun}"):
        raise EditError(fault)
    if name in taken:
        raise EditError(f"the {noun} “{name}” is already taken")
    return name


def checked_note(note: str, noun: str = "note") -> str:
    """Return a note or a caption without extra spaces. Raises EditError if it's too long."""
    if len(note) > LONGEST_NOTE:
        raise EditError(
            f"the {noun} is {len(note):,} characters long, but the limit is {LONGEST_NOTE:,}"
        )
    return note.strip()


def free_name(name: str, taken: set[str]) -> str:
    """Return a name that is not used yet: ``name``, or else ``name 2``, ``name 3`` and so on."""
    name = " ".join(name.split())[:LONGEST_NAME]
    stem, _, last = name.rpartition(" ")
    if not (stem and last.isdigit()):
        stem = name
    number = 2
    while name in taken:
        name = f"{stem[: LONGEST_NAME - 5]} {number}"
        number += 1
    return name
