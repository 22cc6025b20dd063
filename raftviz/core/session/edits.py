"""Change the branches and bookmarks of a session, so that users can undo these edits. Find bookmarks."""

import re

import attrs

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_tree import BranchTree, branch_tree_of
from raftviz.core.session.session import Session
from raftviz.core.session.stop_marks import StopMark
from raftviz.core.session.undo import Edit, EditError, checked_name, checked_note, free_name
from raftviz.core.sim.actions.action import Action, ActionError
from raftviz.core.sim.history import Branch, BranchLabel, Record

UNTITLED_CHAPTER = re.compile(r"Chapter \d+")
"""The name of a bookmark from ``add_chapter``."""


def _change(session: Session, title: str, target: object, **new: object) -> None:
    """Change attributes of an object. An undo restores their old values."""
    old = {name: getattr(target, name) for name in new}

    def become(values: dict[str, object]) -> None:
        for name, value in values.items():
            setattr(target, name, value)

    session.perform_edit(title, lambda: become(new), lambda: become(old))


def dispatch_together(session: Session, actions: tuple[Action, ...]) -> Record | None:
    """Perform actions that one undo reverts, and return the last event. Raises ActionError."""
    if len(actions) == 1:
        return session.dispatch(actions[0])
    if obstacle := actions[0].why_not(session.moment.state):
        raise ActionError(obstacle)
    edits: list[Edit] = []

    def undo() -> None:
        for edit in reversed(edits):
            edit.undo()

    def redo() -> None:
        for edit in edits:
            edit.redo()

    on_edit, session.on_edit = session.on_edit, edits.append
    try:
        return [*map(session.dispatch, actions)][-1]
    finally:
        session.on_edit = on_edit
        if edits:
            on_edit(Edit(edits[-1].title, undo, redo, edits[0].acted_at))


# Branches


def edit_branch_label(
    session: Session, branch: Branch, label: BranchLabel, title: str = ""
) -> None:
    """Change the label of a branch. ``title`` is what the window calls the branch.

    Raises EditError if the name is already used, or if the note is too long.
    """
    name = checked_name(label.name, session.branch_names(but=branch))
    new = BranchLabel(
        name, checked_note(label.note), label.color, checked_note(label.caption, "caption")
    )
    if new != branch.label:
        shown = title if title and name == branch.name else name
        # After an undo, two branches can share a label object. Change this object instead of
        # replacing it, so that both branches get the new label.
        _change(session, f"edit branch “{shown}”", branch.label, **attrs.asdict(new))


def delete_branch(session: Session, branch: Branch, title: str = "") -> None:
    """Delete a branch by hiding it. Other branches that start from this branch remain.

    Bookmarks that were moved to it return to where they were.
    If the window shows the deleted branch, it then shows the branch that shares the most events
    with the deleted one. Raises EditError if no other branch is visible.
    ``title`` is what the window calls the branch.
    """
    if session.history.visible == [branch]:
        raise EditError("you can't delete the only branch")
    before, bookmarks = session.cursor, session.bookmarks

    def redo() -> None:
        branch.hidden = True
        tree = branch_tree_of(session.history)
        session.bookmarks = tuple(_returned(bookmark, tree) for bookmark in bookmarks)
        session.leave_hidden_branch()

    def undo() -> None:
        branch.hidden, session.bookmarks = False, bookmarks
        session.restore_cursor(before)

    session.perform_edit(f"delete branch “{title or branch.name}”", redo, undo)


def _returned(bookmark: Bookmark, tree: BranchTree) -> Bookmark:
    """Return the bookmark at the latest of its places that still exists."""
    places = (*bookmark.former_places, bookmark.place)
    for at, place in reversed([*enumerate(places)]):
        if tree.owner(place.branch, place.count, int(place.time_us)) is not None:
            return bookmark if place is places[-1] else bookmark.at(place, places[:at])
    return bookmark


def bookmarks_lost_with(session: Session, branch: Branch) -> list[Bookmark]:
    """Return the bookmarks that deleting a branch would delete, too."""
    others = [other for other in session.history.visible if other is not branch]
    return [
        bookmark
        for bookmark in bookmarks_on(session, branch)
        if not any(
            bookmark.at(place, ()).is_on(other)
            for place in (*bookmark.former_places, bookmark.place)
            for other in others
        )
    ]


# Bookmarks


def add_bookmark(session: Session, name: str = "", note: str = "", caption: str = "") -> Bookmark:
    """Add a bookmark at the displayed time.

    Raises EditError if the name is already used, or if the note is too long.
    """
    taken = {bookmark.name for bookmark in session.bookmarks}
    name = checked_name(name, taken) if name else free_name("bookmark 1", taken)
    position = session.branch, session.count, session.time_us
    bookmark = Bookmark(*position, name, checked_note(note), checked_note(caption, "caption"))
    _change(session, f"add bookmark “{name}”", session, bookmarks=(*session.bookmarks, bookmark))
    return bookmark


def change_bookmark(
    session: Session, bookmark: Bookmark, name: str, note: str, caption: str = ""
) -> Bookmark:
    """Change the name, note and caption of a bookmark, and return the new bookmark.

    Raises EditError if the name is already used, or if the note is too long.
    """
    taken = {other.name for other in session.bookmarks if other is not bookmark}
    name, note = checked_name(name, taken), checked_note(note)
    changed = attrs.evolve(bookmark, name=name, note=note, caption=checked_note(caption, "caption"))
    new = tuple(changed if other is bookmark else other for other in session.bookmarks)
    _change(session, f"edit bookmark “{bookmark.name}”", session, bookmarks=new)
    return changed


def add_chapter(session: Session) -> Bookmark:
    """Add a bookmark at the displayed time, for a chapter that has no title yet."""
    return add_bookmark(session, free_name("Chapter 1", {mark.name for mark in session.bookmarks}))


def change_talk(
    session: Session, title: str, bookmarks: tuple[Bookmark, ...], marks: tuple[StopMark, ...]
) -> None:
    """Replace the bookmarks and the choices of stops in one edit."""
    _change(session, title, session, bookmarks=bookmarks, stop_marks=marks)


def delete_bookmark(session: Session, bookmark: Bookmark) -> None:
    """Delete a bookmark."""
    new = tuple(other for other in session.bookmarks if other is not bookmark)
    _change(session, f"delete bookmark “{bookmark.name}”", session, bookmarks=new)


def bookmarks_on(session: Session, branch: Branch) -> list[Bookmark]:
    """Return the bookmarks on a branch, in the order of their positions."""
    found = [bookmark for bookmark in session.bookmarks if bookmark.is_on(branch)]
    return sorted(found, key=lambda bookmark: (bookmark.count, bookmark.time_us))


def branch_for_bookmark(session: Session, bookmark: Bookmark) -> Branch | None:
    """Return a branch on which the window can show the bookmark. If possible, return the current branch.

    Return None if all branches with this bookmark are hidden.
    """
    here = session.branch
    if bookmark.is_on(here):
        return here
    tree = branch_tree_of(session.history)
    return tree.owner(bookmark.branch, bookmark.count, bookmark.time_us)


def bookmark_at_cursor(session: Session) -> Bookmark | None:
    """Return the bookmark at the displayed position, or None.

    Several bookmarks can be between the same two events. Then return the one nearest to the
    displayed time.
    """
    here = [
        bookmark
        for bookmark in session.bookmarks
        if bookmark.count == session.count and bookmark.is_on(session.branch)
    ]
    return min(here, key=lambda bookmark: abs(bookmark.time_us - session.time_us), default=None)


def next_bookmark(session: Session, *, back: bool = False) -> Bookmark | None:
    """Return the next bookmark after the displayed time on the current branch, or None.

    If ``back`` is True, return the last bookmark before the displayed time instead.
    """
    here = (session.count, session.time_us)
    found = bookmarks_on(session, session.branch)
    if back:
        return next((b for b in reversed(found) if (b.count, b.time_us) < here), None)
    return next((b for b in found if (b.count, b.time_us) > here), None)
