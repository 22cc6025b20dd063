"""The committed log: all entries that leaders have committed, even if no server holds them any more."""

from collections.abc import Sequence
from itertools import chain, combinations, product

import msgspec

from raftviz.raft.log import Entry, Log


class CommittedLog(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
    """The entries that are committed at one time. It knows nothing of later commits.

    Usually, one of the ``parts`` has all entries. Another part follows entries that a recording lacks.
    After a bug, parts can overlap. At each index of ``conflicts``, two of them begin to differ.
    """

    last_index: int = 0
    parts: tuple[Log, ...] = ()
    conflicts: tuple[int, ...] = ()
    last_known: int = 0
    """The index of the last entry in the parts."""

    def entries_at(self, index: int) -> list[Entry]:
        """Return the different entries at an index. The list is empty if the entry is unknown."""
        entries: list[Entry] = []
        for part in self.parts:
            if part.snapshot_index < index <= part.last_index and part[index] not in entries:
                entries.append(part[index])
        return entries


NOTHING_COMMITTED = CommittedLog()


def committed_log(last_index: int, versions: Sequence[Sequence[Log]]) -> CommittedLog:
    """Join the parts of all versions of the committed log. Only a bug creates a second version."""
    conflicts = set()
    for pair in combinations(versions, 2):
        for part, other in product(*pair):
            common = part.last_common_index(other)
            if common < min(part.last_index, other.last_index):
                conflicts.add(common + 1)
    parts = tuple(chain(*versions))
    last_known = max([part.last_index for part in parts], default=0)
    return CommittedLog(last_index, parts, tuple(sorted(conflicts)), last_known)
