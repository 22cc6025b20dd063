"""The classes for rules and chapters of the rule book."""

from collections.abc import Callable
from typing import Any

import attrs

from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import Reason
from raftviz.raft.server import Server


@attrs.frozen
class Rule:
    """A rule of Raft as a short text. ``code`` contains the functions and classes that implement the rule.

    A server follows the rule in an event if the explanation of the event contains one of the
    ``reasons``, or if ``seen_in`` returns True for the event. ``section`` is a section of the Raft
    paper if it does not name another source. Usually, it is the section of the first reason.
    """

    id: str
    text: str
    code: tuple[Callable[..., Any], ...]
    seen_in: Callable[[Record], bool] | None = None
    section: str = attrs.field()

    @property
    def reasons(self) -> tuple[Reason, ...]:
        """The reasons that name this rule, the most important one first."""
        return tuple(reason for reason in ALL_REASONS if reason.rule == self.id)

    @section.default
    def _section(self) -> str:
        return self.reasons[0].section


@attrs.frozen
class Chapter:
    """A chapter of the rule book.

    If the rules are in Figure 2 of the paper, the title begins with the heading in this figure.
    """

    title: str
    rules: tuple[Rule, ...]


def changes(differ: Callable[[Server, Server], bool]) -> Callable[[Record], bool]:
    """Return a function that checks whether an event has changed a running server in a certain way.

    The function passes the states of the server before and after the event to ``differ``, which
    returns True if the change is of this kind.
    """

    def seen_in(record: Record) -> bool:
        before, after = record.before, record.after
        if not isinstance(before, Host) or not isinstance(after, Host) or not after.is_up:
            return False
        was, now = before.server, after.server
        return was is not now and differ(was, now)

    return seen_in
