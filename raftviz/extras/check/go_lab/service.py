"""The service that the driver plays above each server, and what this service sees.

A value is the number that stands for a command. An entry without a command, such as a no-op, has 0.
"""

from collections.abc import Callable, Iterable, Mapping

import attrs


@attrs.frozen
class Service:
    """How the goroutine that reads ``applyCh`` behaves. It makes its calls before it reads again."""

    delay_s: float = 0.0
    """The time that the reader needs for each message, before its calls."""
    snapshot_every: int = 0
    """The reader calls ``Snapshot`` at each multiple of this index."""
    gets_state: bool = False
    """Whether the reader calls ``GetState`` after each entry."""
    writes: tuple[int, ...] = ()
    """After each entry, the reader passes the next of these values to ``Start``."""

    def habits(self) -> dict[str, object]:
        """Return the service in the driver's words."""
        return {
            "delay": round(self.delay_s * 1e9),
            "snapshotEvery": self.snapshot_every,
            "getsState": self.gets_state,
            "writes": self.writes,
        }


def _values(values: Iterable[int] | None) -> tuple[int, ...]:
    return tuple(values or ())


@attrs.frozen
class Saved:
    """The content of a persister. The sizes are in bytes."""

    state_size: int
    size: int
    """The size of the snapshot."""
    values: tuple[int, ...] = attrs.field(converter=_values)
    """The entries from index 1 that the snapshot covers. It is empty if no service wrote the snapshot."""


@attrs.frozen
class ServiceEvent:
    """Something that the service of a server has seen."""

    server: int


@attrs.frozen
class EntryApplied(ServiceEvent):
    """An entry has arrived on ``applyCh``."""

    index: int
    value: int


@attrs.frozen
class SnapshotApplied(ServiceEvent):
    """A snapshot has arrived on ``applyCh``, and ``CondInstallSnapshot`` has not refused it."""

    index: int
    term: int
    size: int
    values: tuple[int, ...] = attrs.field(converter=_values)
    was_asked: bool
    """Whether the lab has ``CondInstallSnapshot``."""


@attrs.frozen
class SnapshotTaken(ServiceEvent):
    """``Snapshot`` has returned, or the lab has no such method."""

    index: int


@attrs.frozen
class Restarted(ServiceEvent):
    """The service begins again, with the saved snapshot that ends at this index, or with 0."""

    index: int


@attrs.frozen
class Started(ServiceEvent):
    """``Start`` has returned."""

    value: int
    index: int
    term: int
    is_leader: bool


@attrs.frozen
class StateReturned(ServiceEvent):
    """``GetState`` has returned."""

    term: int
    is_leader: bool


EVENT_TYPES: Mapping[str, Callable[..., ServiceEvent]] = {
    "entry": EntryApplied,
    "snapshot": SnapshotApplied,
    "snapshot_taken": SnapshotTaken,
    "restarted": Restarted,
    "started": Started,
    "state": StateReturned,
}
