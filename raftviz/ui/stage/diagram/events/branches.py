"""Prepare two branches for two diagrams. Unlike two endings, they need not part in one decision."""

from collections.abc import Sequence
from itertools import islice

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.history import Moment
from raftviz.ui.stage.diagram.events.comparison import broadcast_of
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds

SAME_UNTIL_HERE = "same until here"

_MOST_EVENTS = 20_000
"""The diagrams read at most this number of last events, so that a long run does not block the window."""

_BEGINNINGS = {Kind.ELECTION, Kind.APPEND}

_COLUMNS = {Kind.APPEND, Kind.COMMIT, Kind.WIN}
"""The changes that need their own part of the width in any form of a diagram."""

_LEAST_COLUMN = 5
"""Such a change with its messages is wider than this, in text sizes."""


def forked(upper: DiagramScope, lower: DiagramScope, fork: int) -> list[DiagramScope]:
    """Return both scopes from just before the end of their first ``fork`` events, which are alike."""
    ends = upper.end, lower.end
    past = min(_last_beginning(end, fork) for end in ends)
    cut_us = max(
        (end.branch.time_at(end.count - _MOST_EVENTS) for end in ends if end.count > _MOST_EVENTS),
        default=-1,
    )

    def prepared(scope: DiagramScope) -> DiagramScope:
        oldest = min(scope.end.branch.count_at(cut_us), scope.end.count)
        return attrs.evolve(
            scope,
            first=max(fork, oldest),
            past=max(past, oldest),
            fork=fork,
            focus_words=SAME_UNTIL_HERE,
        )

    return [prepared(upper), prepared(lower)]


def are_too_long(scopes: Sequence[DiagramScope], width: float) -> bool:
    """Return whether a ``width`` in text sizes is sure to be too small for the whole scopes."""
    return any(_too_early_us(scope, width) >= 0 for scope in scopes)


def within_width(scopes: Sequence[DiagramScope], width: float) -> Sequence[DiagramScope]:
    """Return the scopes without the early events that make them too long for a ``width``."""
    cut_us = max(_too_early_us(scope, width) for scope in scopes)
    if cut_us < 0:
        return scopes
    return [
        attrs.evolve(scope, unread=min(scope.end.branch.count_at(cut_us), scope.end.count))
        for scope in scopes
    ]


def _too_early_us(scope: DiagramScope, width: float) -> int:
    """Return the time of the latest change that is sure to have no room, or -1."""
    shown, branch = _COLUMNS & shown_kinds(scope.end), scope.end.branch
    records = (branch[at] for at in reversed(range(scope.first, scope.end.count)))
    times = (record.time_us for record in records if not shown.isdisjoint(kinds_of(record)))
    return next(islice(times, int(width / _LEAST_COLUMN), None), -1)


def _last_beginning(end: Moment, fork: int) -> int:
    """Return the last election or entry before a fork, or the broadcast that the fork interrupts."""
    earlier = reversed(range(fork)[-_MOST_EVENTS:])
    last = islice((at for at in earlier if kinds_of(end.branch[at]) & _BEGINNINGS), 1)
    # An action on a message is one event, and its loss or delivery is the next one.
    events = *last, *range(fork, end.count)[:2]
    return min((broadcast_of(end, at) for at in events), default=fork)
