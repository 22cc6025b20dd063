"""Describes how two branches differ at the same time: in one sentence, and as a grouped list."""

from collections.abc import Iterator, Mapping, Set

import attrs

from raftviz.core.compare.event_differences import Side
from raftviz.core.compare.leaderless_time import WorkingLeaders
from raftviz.core.compare.state_differences import (
    ENTRY,
    RULES,
    StateField,
    differing_entries,
    differing_fields,
    parts_at,
    value_of,
)
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.wordings.field_text import field_words, value_words
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import NETWORK, Moment, Part, hosts_at
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.units import ms_text
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.log import Log
from raftviz.raft.sentences import Phrase, Text, joined, say
from raftviz.raft.server import Candidate, Leader

IDENTICAL = "Both branches are identical so far."

ONLY_TIMERS_DIFFER = "The branches differ only in timers and messages."

LEADERS = "Leaders and failures"
COMMITS = "Committed entries"
TERMS = "Terms and votes"
LOGS = "Logs"
REQUESTS = "Writes and reads"
NETWORK_SETTINGS = "Network"

_GROUPS = (LEADERS, COMMITS, TERMS, LOGS, REQUESTS, NETWORK_SETTINGS)
"""The titles of the groups of differences. The most important group comes first."""

_MAX_ENTRIES = 3
"""The maximum number of log entries to list for a server whose log differs.

The stage shows the other entries.
"""


@attrs.frozen
class Sides:
    """The names of the two compared branches."""

    left: str
    right: str

    @classmethod
    def named(cls, left: str, right: str) -> "Sides":
        """Create the names for two branches. If both have the same name, add “left” and “right”."""
        return cls(f"{left}, left", f"{right}, right") if left == right else cls(left, right)

    def of(self, kind: Side) -> str:
        """Return the name of the left or of the right branch in quotation marks."""
        name = self.left if kind is Side.LEFT else self.right
        return f"“{name}”"

    def each(self, here: Text, there: Text) -> Phrase:
        """Return a sentence with a clause about each branch."""
        left, right = self.of(Side.LEFT), self.of(Side.RIGHT)
        return say(
            "In {left}, {here}; in {right}, {there}.",
            left=left,
            here=here,
            right=right,
            there=there,
        )

    def both(self, here: Text, there: Text) -> Phrase:
        """Combine the texts of both branches: ``term 3 in “main” and term 4 in “crash S2”``."""
        return Phrase((here, f" in {self.of(Side.LEFT)} and ", there, f" in {self.of(Side.RIGHT)}"))


@attrs.frozen
class StateDifference:
    """A field, such as ``current_term``, that has different values in two branches.

    ``parts`` are the servers for which the field has these two values, ``left`` and ``right``.
    """

    parts: tuple[Address, ...]
    field: StateField
    left: str
    right: str
    naming: Naming

    @property
    def title(self) -> str:
        """The subject of the difference: ``S2 and S3``, ``S2, from entry 5`` or ``partition``."""
        if self.parts == (NETWORK,):
            return str(field_words(self.field, self.naming))
        start = f", from entry {self.field.of}" if self.field.name == ENTRY else ""
        return f"{self.naming.names(self.parts)}{start}"

    def sentence(self, sides: Sides) -> str:
        """Return a sentence that describes the difference, without a period at the end."""
        if self.field == RULES:  # The names of such branches repeat their rules.
            return f"The left side runs with {self.left}, and the right side with {self.right}"
        start = "Messages have" if self.field.name == "quality" else f"{self.title}:"
        if self.field.name == ENTRY:
            has = "has" if len(self.parts) == 1 else "have"
            start = f"From entry {self.field.of}, {self.naming.names(self.parts)} {has}"
        return f"{start} {sides.both(self.left, self.right)}"


Groups = Mapping[str, tuple[StateDifference, ...]]
"""The differences, grouped by title. The most important group comes first."""


def difference_groups(left: Moment, right: Moment) -> Groups:
    """Return the differences between the states of two branches, without timers and messages."""
    found: dict[str, dict[tuple[StateField, str, str], tuple[Address, ...]]]
    found = {title: {} for title in _GROUPS}
    for part, a, b in parts_at(left, right):
        for group, field, *texts in _differences(a, b, left.naming):
            here, there = (shown_text(text, left) for text in texts)
            is_hidden = (field == RULES and left.history.hidden_variants) or (
                group == TERMS and left.secrecy.precedes_terms
            )
            if here != there and not is_hidden:
                alike = found[group]
                alike[field, here, there] = (*alike.get((field, here, there), ()), part)
    return {
        title: tuple(StateDifference(parts, *shown, left.naming) for shown, parts in alike.items())
        for title, alike in found.items()
        if alike
    }


def summary(
    left: Moment,
    right: Moment,
    groups: Groups,
    sides: Sides,
    violated: tuple[str, ...] = ("", ""),
    *,
    have_diverged: bool,
) -> Text:
    """Describe the most important difference between two states in one sentence.

    ``violated`` contains the title of the last violated property in each branch, or "".
    """
    if violated[0] != violated[1]:
        here, there = (
            f"{title} is violated" if title else "no property is violated" for title in violated
        )
        return sides.each(here, there)
    for describe in (_leaders, _committed, _failures, _partition):
        states = describe(left), describe(right)
        if str(states[0]) != str(states[1]):
            return sides.each(*states)
    first = next((rows[0] for rows in groups.values()), None)
    if first is not None:
        return f"{first.sentence(sides)}."
    if have_diverged:
        return ONLY_TIMERS_DIFFER
    return IDENTICAL


def violation_text(violation: Violation, branch: str) -> Text:
    """Explain how a property is violated, and what this property means.

    ``branch`` is the name of the branch, in quotation marks.
    """
    title, when = violation.property.title, ms_text(violation.time_us)
    return say(
        "{heading} in {branch} at {when} ms: {explanation} {title} means: {statement}",
        title=title,
        branch=branch,
        when=when,
        heading=violation.heading,
        explanation=violation.account,
        statement=violation.property.meaning,
    )


def _leaders(moment: Moment) -> Text:
    leaders = [
        host.server
        for host in hosts_at(moment).values()
        if host.is_up and isinstance(host.server.role, Leader)
    ]
    working = [server.id for server in leaders]
    if moment.secrecy.shows_outlook and not moment.history.is_recording:
        working = WorkingLeaders(moment.history, moment.state).servers
    leading = (
        say(
            "{server} is the leader[ of <term> {term}]"
            if server.id in working
            else "{server} leads[ <term> {term}] without a majority",
            server=moment.naming.name(server.id),
            term=server.current_term,
        )
        for server in leaders
    )
    return joined(" and ", leading) or "no server is the leader"


def _committed(moment: Moment) -> str:
    count = moment.committed.last_index
    return "1 entry is committed" if count == 1 else f"{count:,} entries are committed"


def _failures(moment: Moment) -> str:
    stopped = [host for host in hosts_at(moment).values() if not host.is_up]
    return (
        ", ".join(
            f"{moment.naming.name(host.id)} {'has crashed' if host.status is Status.CRASHED else 'is paused'}"
            for host in stopped
        )
        or "all servers are running"
    )


def _partition(moment: Moment) -> str:
    network = moment.history.network_at(moment.branch, moment.count)
    return "the network is partitioned" if network.groups or network.cuts else "all links work"


# The differences of one server, of one client or of the network

_Differences = Iterator[tuple[str, StateField, Text, Text]]
"""For each difference: its group, the field that differs, and a text for each of the two values."""

_SERVER_FIELDS = {
    "commit_index": COMMITS,
    "current_term": TERMS,
    "voted_for": TERMS,
    "granted": TERMS,
}
"""The fields of a server that the list of differences contains, with the group of each field."""

_FOLLOWS = {"voted_for": "current_term", "granted": "role"}
"""If the first field differs between two branches, the second field usually explains why.

For example, a server voted for another candidate because it is in another term. If both fields
differ, the list of differences contains only the second field.
"""


def _differences(a: Part | None, b: Part | None, naming: Naming) -> _Differences:
    fields = differing_fields(a, b)
    if isinstance(a, Host | None) and isinstance(b, Host | None):
        yield from _server_differences(a, b, {field.name for field in fields}, naming)
    elif isinstance(a, Network):
        for field in fields:
            here, there = (value_words(field, value_of(part, field), naming) for part in (a, b))
            yield NETWORK_SETTINGS, field, here, there
    elif requests := [field for field in fields if field.name in ("operation", "last_result")]:
        yield REQUESTS, requests[0], _request_text(a, naming), _request_text(b, naming)


def _request_text(client: Part | None, naming: Naming) -> str:
    """Return the request to which a client expects an answer, or the last response it received."""
    if isinstance(client, Client):
        if client.operation is not None:
            operation = client.operation
            return (
                f"sent “{operation.command.text}” to {naming.name(operation.asked)}, no result yet"
            )
        if client.last_result:
            return f"received “{client.last_result}”"
    return "none"


def _server_differences(
    a: Host | None, b: Host | None, differing: Set[str], naming: Naming
) -> _Differences:
    role = next((field for field in ("status", "role", "current_term") if field in differing), None)
    if role is not None:
        yield LEADERS, StateField(role), _role_text(a), _role_text(b)
    if a is None or b is None:
        return
    # After a crash, a server has only the data on its disk. So compare only the log.
    if Status.CRASHED not in (a.status, b.status):
        for shown, group in _SERVER_FIELDS.items():
            if shown in differing and _FOLLOWS.get(shown) not in differing:
                field = StateField(shown)
                here, there = (
                    say(
                        "{field} {value}",
                        field=field_words(field, naming),
                        value=value_words(field, value_of(host, field), naming),
                    )
                    for host in (a, b)
                )
                yield group, field, here, there
    if "log" in differing:
        yield from _log_difference(a.server.log, b.server.log, naming)


def _role_text(host: Host | None) -> Text:
    if host is None:
        return "not in the cluster"
    if not host.is_up:
        return host.status.value
    term = host.server.current_term
    match host.server.role:
        case Leader():
            return say("leader[ of <term> {term}]", term=term)
        case Candidate():
            return say("candidate[ in <term> {term}]", term=term)
    return "follower"


def _log_difference(a: Log, b: Log, naming: Naming) -> _Differences:
    first = next(differing_entries(a, b, 1, max(a.last_index, b.last_index)), None)
    if first is not None:
        yield (
            LOGS,
            StateField(ENTRY, first),
            _entries_text(a, first, naming),
            _entries_text(b, first, naming),
        )


def _entries_text(log: Log, first: int, naming: Naming) -> Text:
    entries = log.slice(first, first + _MAX_ENTRIES - 1)
    more = log.last_index - first + 1 - len(entries)
    shown = joined(
        ", ",
        (
            say("{content}[ (<term> {term})]", content=entry.text_in(naming), term=entry.term)
            for entry in entries
        ),
    )
    return say("{shown} and {more:,} more", shown=shown, more=more) if more > 0 else shown or "none"
