"""Tell captions from private notes in version 1 of ``.raft`` files, where both are ``note`` lines.

They're private, except for the notes of ``bookmark caption`` and those raftviz wrote for a story's steps. But if a
plan or a lesson has a scenario without a ``look`` line, its author wrote all of them for the class.
"""

import re
from collections.abc import Iterable

import attrs

from raftviz.core.scenario.syntax_tree import BookmarkStatement, NumberedStatement, OpenBranch

PRIVATE_NOTES = (
    "Your notes are private, so the export leaves them out. To show one, change “note” to “caption” in the "
    "scenario."
)

_PUBLIC_BOOKMARK = re.compile(r"|story step \d+")
_FIRST_VERSION = re.compile(r"^\s*raft\s+1\b", re.IGNORECASE | re.MULTILINE)


def with_caption(placed: NumberedStatement, *, is_for_class: bool) -> NumberedStatement:
    """Return a statement whose note has become a caption, if it was written as one."""
    of = placed.statement
    if not isinstance(of, BookmarkStatement | OpenBranch) or not of.note:
        return placed
    if not is_for_class and _is_private(placed):
        return placed
    caption = f"{of.caption}\n{of.note}".strip()
    return attrs.evolve(placed, statement=attrs.evolve(of, note="", caption=caption))


def export_notice(statements: Iterable[NumberedStatement]) -> str:
    """Tell the author of a scenario that exports lack notes that earlier releases showed, or return ""."""
    return PRIVATE_NOTES if any(map(_is_private, statements)) else ""


def _is_private(placed: NumberedStatement) -> bool:
    of = placed.statement
    if isinstance(of, BookmarkStatement):
        return bool(of.note) and not _PUBLIC_BOOKMARK.fullmatch(of.name)
    return isinstance(of, OpenBranch) and bool(of.note)


def is_first_version(text: str) -> bool:
    """Return whether a ``.raft`` file has version 1."""
    return _FIRST_VERSION.search(text) is not None


def in_version_of(original: str, saved: str) -> str:
    """Return a saved run as the version of ``original`` would have it, so that the two can be compared."""
    if not is_first_version(original):
        return saved
    return "raft 1\n" + saved.partition("\n")[2].replace("\ncaption", "\nnote")
