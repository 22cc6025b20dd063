"""The classes for the lines and the boxes of Figure 2."""

from collections.abc import Callable, Collection, Mapping
from enum import StrEnum
from typing import Any

import attrs

from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.cluster import Options
from raftviz.raft.reasons import RAFTVIZ_RULE, Reason
from raftviz.raft.server import Server

UsedIf = Callable[[Options, Collection[Server]], bool]


ADDED_MARK = "not a line of its own in the paper"


class FigureBox(StrEnum):
    """The four boxes of the paper's Figure 2, and a fifth for everything else."""

    STATE = "State"
    APPEND_ENTRIES = "AppendEntries RPC"
    REQUEST_VOTE = "RequestVote RPC"
    SERVERS = "Rules for Servers"
    BEYOND = "Beyond Figure 2"

    @property
    def short_title(self) -> str:
        """The title without “RPC”."""
        titles = {FigureBox.APPEND_ENTRIES: "AppendEntries", FigureBox.REQUEST_VOTE: "RequestVote"}
        return titles.get(self, self.value)


def rule_label(section: str) -> str:
    """Return the words that introduce a rule from this section. They say whether it's Raft's or raftviz's."""
    return RAFTVIZ_RULE if section == RAFTVIZ_RULE else f"Raft's rule ({section})"


@attrs.frozen(eq=False)
class Rule:
    """One line of the figure. ``title`` says it in plain words, and ``detail`` precisely enough to implement it.

    In all texts, the paper's identifiers stand between backticks. ``code`` has the functions and classes that
    implement the rule. A server follows the rule in an event if the event has one of the ``reasons``, or if
    ``seen_in`` returns True for it.
    """

    id: str
    title: str
    detail: str
    code: tuple[Callable[..., Any], ...]
    seen_in: Callable[[Record], bool] | None = None
    section: str = attrs.field()
    """Where the paper, or a named source, says what the title and the detail say. If none does, it's ``RAFTVIZ_RULE``.

    The default is the section of the first reason.
    """
    number: str = ""
    """The step's number in the figure, if it has one."""
    implied: str = ""
    """What an implementation needs, although the figure or the cited section doesn't say it."""
    is_added: bool = False
    """Whether the figure has no such line, although the rule follows from its other lines."""
    fields: Mapping[str, str] = attrs.field(factory=dict)
    """The meaning of each field of a message."""
    lesson: str = ""
    """The name of the lesson that teaches the rule."""
    teaches_implied: bool = False
    """Whether a lesson's ``{rules}`` also shows what's implied. Most of it only matters to an implementation."""
    used_if: UsedIf | None = None
    """Whether a cluster with these options and servers uses the rule. Without it, the chapter decides."""

    @property
    def reasons(self) -> tuple[Reason, ...]:
        """The reasons that name this rule, the most important one first."""
        return tuple(reason for reason in ALL_REASONS if reason.rule == self.id)

    @section.default
    def _section(self) -> str:
        return self.reasons[0].section

    @property
    def mark(self) -> str:
        """What stands beside a rule that a reader won't find in the paper as it is, or an empty text."""
        return RAFTVIZ_RULE if self.section == RAFTVIZ_RULE else ADDED_MARK if self.is_added else ""

    @property
    def label(self) -> str:
        """The words that introduce a quotation of the rule, such as “Raft's rule (§5.2)”."""
        return rule_label(self.section)

    @property
    def plain(self) -> str:
        """The rule for a student who may not know the paper's identifiers. It omits a detail that uses them."""
        return f"{self.title}." if "`" in self.detail or not self.detail else self.statement

    @property
    def for_beginners(self) -> "Rule":
        """The rule as a lesson's ``{rules}`` shows it."""
        return self if self.teaches_implied else attrs.evolve(self, implied="")

    def paragraphs(self) -> list[str]:
        """The texts below the title, with backticks: the detail, each field, and what's implied."""
        fields = (f"{name} is {meaning}." for name, meaning in self.fields.items())
        return [*filter(None, (self.detail, *fields, self.implied and f"Implied: {self.implied}"))]

    @property
    def statement(self) -> str:
        """The title and the detail, without what's only implied."""
        return f"{self.title}. {self.detail}".strip().replace("`", "")

    @property
    def text(self) -> str:
        """The whole rule as plain sentences."""
        return f"{self.title.replace('`', '')}. {self.body}"

    @property
    def body(self) -> str:
        """The plain sentences that follow the title."""
        return " ".join(self.paragraphs()).replace("`", "")

    def text_for(self, secrecy: Secrecy) -> str:
        """Return the whole rule, or only its title while a lesson hasn't introduced some of Raft's ideas."""
        return f"{self.title}." if secrecy.untaught else self.text


@attrs.frozen(eq=False)
class Chapter:
    """The lines under one heading of a box. ``used_if`` is as in ``Rule``, and by default every cluster uses them."""

    box: FigureBox
    heading: str
    rules: tuple[Rule, ...]
    used_if: UsedIf = lambda _options, _servers: True

    @property
    def title(self) -> str:
        """The box and the heading, such as “Rules for Servers · Leaders”."""
        return f"{self.box} · {self.heading}"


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


def receives(kind: type) -> Callable[[Record], bool]:
    """Return a function that checks whether a server has handled a message of this type in an event."""
    return lambda record: (
        isinstance(event := record.event, Delivered)
        and not event.waits
        and isinstance(event.flight.message, kind)
    )


def sends(*kinds: type) -> Callable[[Record], bool]:
    """Return a function that checks whether a server has sent a message of one of these types in an event."""
    return lambda record: (
        record.part > 0 and any(isinstance(flight.message, kinds) for flight in record.flights)
    )
