"""Short texts for the values of fields in the state of servers and the network."""

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.core.explain.event_words.event_text import entry_content
from raftviz.core.sim.host import Status
from raftviz.core.sim.links.network import LinkQuality
from raftviz.core.sim.server_fields import NETWORK_FIELDS, SERVER_FIELDS
from raftviz.core.sim.units import in_ms
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry, Log
from raftviz.raft.sentences import Phrase, Text, say
from raftviz.raft.server import PartialSnapshot, ReplicationWindow, Snapshot
from raftviz.raft.state_machine import Replica, command_words
from raftviz.system.plurals import counted

NOTHING = "none"


def value_words(field: str, value: object, naming: Naming) -> Text:
    """Return the value of a field as a short text."""
    if value is None or value in ("", (), frozenset()):
        return NOTHING
    text = (NETWORK_FIELDS | SERVER_FIELDS)[field].text
    if text is not None:
        return text(value, naming)
    if isinstance(value, int) and not isinstance(value, bool):
        return f"{in_ms(value):g} ms" if field.endswith("_us") else str(value)
    return _words_by_type(value, naming)


def _words_by_type(value: object, naming: Naming) -> Text:
    if isinstance(value, frozenset | tuple | Entry):
        return _words_with_servers(value, naming)
    words = next((words for kind, words in _WORDS.items() if isinstance(value, kind)), None)
    return words(value) if words is not None else "another value"


def log_size(log: Log) -> str:
    """Return what a log contains, such as “2 entries”, or “a snapshot and 2 entries”."""
    count = log.last_index - log.snapshot_index
    entries = counted(count, "entry") if count else "no entries"
    if not log.snapshot_index:
        return entries
    return f"a snapshot and {entries}" if count else "only a snapshot"


def _log_words(log: Log) -> Text:
    if not log.last_index:
        return "empty"
    begins = f"snapshot up to entry {log.snapshot_index}, " if log.snapshot_index else ""
    return say(
        "{begins}last {last:entry}[ from <term> {last_term}]",
        begins=begins,
        last=log.last_index,
        last_term=log.last_term,
    )


def _pairs(values: Mapping[str, str]) -> str:
    if not values:
        return "empty"
    shown = [f"{key}={value}" for key, value in sorted(values.items())]
    return " ".join(shown[:6]) + (" …" if len(shown) > 6 else "")


def _words_with_servers(value: frozenset[Any] | tuple[Any, ...] | Entry, naming: Naming) -> Text:
    if isinstance(value, Entry):
        return say(
            "{entry_content}[ (<term> {term})]",
            entry_content=entry_content(value, naming),
            term=value.term,
        )
    if isinstance(value, tuple):
        return _several_words(value, naming)
    return (
        naming.names(value) if isinstance(next(iter(value)), int) else counted(len(value), "link")
    )


def _several_words(several: tuple[Any, ...], naming: Naming) -> str:
    # If the values are sets, each set contains the servers on one side of a partition.
    if isinstance(several[0], frozenset):
        return " | ".join(naming.names(side) for side in several)
    return ", ".join(several) if isinstance(several[0], str) else str(len(several))


def _quality_words(quality: LinkQuality) -> str:
    low, high = (in_ms(us) for us in quality.latency_us)
    rates = (
        ("loss", quality.loss),
        ("duplication", quality.duplicate),
        ("reordering", quality.reorder),
    )
    latency = f"{low:g}" if low == high else f"{low:g}–{high:g}"
    return ", ".join(
        [f"one-way latency {latency} ms", *(f"{word} {rate:.0%}" for word, rate in rates if rate)]
    )


_WORDS: dict[type, Callable[[Any], Text]] = {
    bool: lambda value: "yes" if value else "no",
    str: str,
    Status: lambda status: status.value,
    dict: lambda links: counted(len(links), "link"),
    Log: _log_words,
    Replica: lambda replica: _pairs(replica.values),
    Snapshot: lambda snapshot: f"up to entry {snapshot.last_included_index}",
    PartialSnapshot: lambda incoming: f"up to entry {incoming.last_included_index}",
    ReplicationWindow: lambda flow: "a snapshot" if flow.transfer else str(len(flow.in_flight)),
    LinkQuality: _quality_words,
    bytes: lambda data: counted(len(data), "byte"),
}


def entry_words(entry: Entry, naming: Naming) -> Phrase:
    """Describe a log entry in a few words, without its index."""
    changes = "" if entry.configuration is None else "members "
    words = command_words(entry.text) if entry.command is not None else entry.text_in(naming)
    return say("[<term> {term}, ]{changes}{words}", term=entry.term, changes=changes, words=words)
