"""What a server has on its disk, what it has only in memory, and what its last crash has wiped."""

from collections.abc import Iterator
from typing import Literal, Self

from raftviz.core.properties.data_losses import has_deleted_data
from raftviz.core.sim.events import Acted
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.server import Persistent, Server
from raftviz.ui.stage.model.cards.waits import NotePart
from raftviz.ui.stage.model.state import StageState

StoragePlace = Literal["disk", "memory", "wiped", "lost"]

_TITLES: dict[StoragePlace, tuple[str, str]] = {
    "disk": ("on disk", "disk"),
    "memory": ("only in memory", "memory"),
    "wiped": ("wiped from memory", "wiped"),
    "lost": ("lost from disk and memory", "lost"),
}


class StorageFact(NotePart):
    """The ``values`` in one ``place``. Each wording is a title, followed by these values."""

    __slots__ = ("place", "values")
    place: StoragePlace
    values: str

    @classmethod
    def of(cls, place: StoragePlace, values: list[str]) -> Self:
        """Create the fact for a list of values."""
        text = ", ".join(values)
        fact = cls(*[f"{title}: {text}" for title in _TITLES[place]])
        fact.place, fact.values = place, text
        return fact


def storage_facts(state: StageState, host: Host) -> Iterator[StorageFact]:
    """Yield the contents of a server's disk, and then what a crash would wipe or has just wiped."""
    stored = host.disk.durable
    vote = _vote(state, stored.voted_for)
    yield StorageFact.of(
        "disk", [f"term {stored.current_term}", vote, *_entries(1, stored.log.last_index)]
    )
    if crash := _last_crash(state.moment, host.id):
        memory, place = crash
        if lost := [*_only_in_memory(state, memory, stored)]:
            yield StorageFact.of(place, lost)
    elif unsaved := [*_only_in_memory(state, host.server, stored)]:
        yield StorageFact.of("memory", unsaved)


def _only_in_memory(state: StageState, server: Server, stored: Persistent) -> Iterator[str]:
    has_new_term = server.current_term != stored.current_term
    if has_new_term:
        yield f"term {server.current_term}"
    if server.voted_for and (has_new_term or server.voted_for != stored.voted_for):
        yield _vote(state, server.voted_for)
    saved = max(server.log.last_common_index(stored.log), stored.log.snapshot_index)
    yield from _entries(saved + 1, server.log.last_index)
    if "commit_index" in state.details and server.commit_index > stored.log.snapshot_index:
        yield f"commitIndex {server.commit_index}"


def _last_crash(moment: Moment, server: int) -> tuple[Server, StoragePlace] | None:
    """Return the memory before a crash and the kind of loss, until the restarted server changes again."""
    place: StoragePlace = "wiped"
    number = moment.branch.last_change(server, moment.count)
    while number is not None:
        record = moment.branch[number]
        before, after = record.before, record.after
        if not isinstance(before, Host) or not isinstance(after, Host):
            return None
        if isinstance(record.event, Acted) and has_deleted_data(record):
            place = "lost"
        if before.status is not CRASHED:
            return (before.server, place) if after.status is CRASHED else None
        number = moment.branch.last_change(server, number)
    return None


def _vote(state: StageState, candidate: int | None) -> str:
    return f"voted {state.moment.naming.name(candidate)}" if candidate else "no vote"


def _entries(first: int, last: int) -> Iterator[str]:
    if first <= last:
        yield f"#{first}" if first == last else f"#{first}–{last}"
