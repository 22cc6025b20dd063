"""The audience of a run, and what this place permits. Each ``Moment`` carries both, beside its ``Secrecy``."""

from collections.abc import Hashable
from typing import NamedTuple

import attrs

ServerLabels = tuple[tuple[int, str], ...]
"""Servers, each with the plain text that an author calls it, such as “the voter”."""


@attrs.frozen
class Permissions:
    """The actions that a place offers. Buttons, menus, keys and dragging all obey this value."""

    refusal: str = ""
    """Why the place permits no action at all, or an empty text."""
    forbidden: frozenset[str] = frozenset()
    """What the place never permits, in the words of ``Action.needed_permissions``."""
    why_forbidden: str = ""
    is_strict: bool = False
    """Whether even a typed action must not be forbidden, and the position cannot be edited."""
    counts_clicks: bool = False
    """Whether each click counts, so that a typed move must be made as its clicks."""

    def obstacle(self, *words: str) -> str:
        """Return why the actions with these first words are not all permitted, or an empty text."""
        return self.refusal if self.forbidden.isdisjoint(words) else self.why_forbidden


ALL_PERMITTED = Permissions()

ONLY_WATCHING = Permissions("you can only watch this story")

IN_RECORDING = Permissions("you can't change a recording")


class StagedEntry(NamedTuple):
    """An entry in the log of one server."""

    server: int
    log_index: int
    term: int


class VerdictMarks(NamedTuple):
    """The verdict on a decision stands after this number of ``events``, and its rule has compared ``entries``."""

    events: int
    entries: frozenset[StagedEntry]


@attrs.frozen
class Staging:
    """The audience of a run, and its part in the run. It hides no answer."""

    own_server: int = 0
    """The server for which the student has decided, or 0. The stage labels it “you”."""
    decided_count: int = 0
    """The number of events before the student's last decision, or 0. Their partitions do not tear the ring."""
    is_lesson: bool = False
    """Whether a lesson or an exercise runs."""
    tells_checks: bool = False
    """Whether the cards tell each consistency check that decides something, even if no author quotes it."""
    is_slide: bool = False
    """Whether a class watches. Only the teacher names properties, and a row has at most one short note."""
    is_figure: bool = False
    """Whether the tiles have only terms, as in the paper. Then sentences name no entry by its command."""
    permissions: Permissions = ALL_PERMITTED
    labels: ServerLabels = ()
    bookings: tuple[str, ...] = ()
    """The bookings in the solution of a step. *Write* offers them first, because later steps name these passengers."""
    verdicts: tuple[VerdictMarks, ...] = ()
    diagram: Hashable = None
    """What an author shows in place of the stage. Its class is in a higher layer, so read it with ``diagram_of``."""
    withholds_rule: bool = False
    """Whether students will have to find a rule later in the lesson, so that no mistake names it."""
    offers_why: bool = True
    """Whether the caption links to *Why?*."""

    @property
    def is_prepared(self) -> bool:
        """Whether an author has prepared the run, for a lesson or for a slide."""
        return self.is_lesson or self.is_slide

    @property
    def hides_moves(self) -> bool:
        """Whether the audience only watches: a lesson waits, or the stage shows what a decision causes."""
        return bool(self.permissions.refusal)

    def compared_at(self, count: int) -> frozenset[StagedEntry]:
        """Return the entries that the latest verdict after ``count`` events marks."""
        return dict(self.verdicts).get(count, frozenset())

    def label_of(self, server: int) -> str:
        """Return the author's label of a server, or an empty text."""
        return dict(self.labels).get(server, "")


UNSTAGED = Staging()

WATCHED_STORY = Staging(is_lesson=True, permissions=ONLY_WATCHING)
