"""Find the servers and the entries that differ between two states of a cluster."""

from collections.abc import Iterator

from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import Host, shown_log
from raftviz.raft.log import Entry, Log


def differing_servers(left: Moment, right: Moment) -> frozenset[int]:
    """Return the servers whose status, role, term, vote, commit index or log differs."""
    here, there = hosts_at(left), hosts_at(right)

    def standing(host: Host) -> object:
        server = host.server
        if not host.is_up:
            return host.status
        vote = None if left.secrecy.precedes_terms else (server.current_term, server.voted_for)
        return type(server.role), vote, server.commit_index

    def differ(a: Host, b: Host) -> bool:
        logs = shown_log(a), shown_log(b)
        last = max(log.last_index for log in logs)
        unknown = a.unknown | b.unknown  # A recording can lack fields.
        is_known = not {"role", "current_term", "voted_for", "commit_index"} & unknown
        return (
            a.status != b.status
            or (is_known and standing(a) != standing(b))
            or ("log" not in unknown and any(differing_entries(*logs, 1, last)))
        )

    shared = (server for server in here.keys() & there if differ(here[server], there[server]))
    return frozenset({*shared, *(here.keys() ^ there)})


def _entry_at(log: Log, index: int) -> Entry | None:
    """Return the log entry with this index, or None if the log does not contain it."""
    return log[index] if log.snapshot_index < index <= log.last_index else None


def differing_entries(a: Log, b: Log, first: int, last: int) -> Iterator[int]:
    """Yield the indexes from ``first`` to ``last`` at which two logs have different entries.

    If one of the logs has compacted an entry, this entry does not count as different.
    """
    begin = max(first, a.snapshot_index + 1, b.snapshot_index + 1)
    for index in range(max(begin, a.last_common_index(b) + 1), last + 1):
        if _entry_at(a, index) != _entry_at(b, index):
            yield index
