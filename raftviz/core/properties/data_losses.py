"""Find the actions that deleted data from a disk, and whether the leader repaired the loss in time.

A loss does not count if the server had its data again before it voted or followed a stale leader. A
leader cannot tell a rejection of confirmed entries from a late message. So it believes such
rejections only after ``wipe`` or ``restore-backup``.
"""

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.host import Host
from raftviz.raft.rules import log_is_up_to_date
from raftviz.raft.server import Persistent

LOSSES = (acts.Wipe, acts.RestoreBackup)


class DataLoss:
    """The action with the event number ``number``, which replaced the data of a server by older data.

    The loss is harmless if the server has its data again before it does anything that the lost data forbids.
    The other servers cannot distinguish such a server from a slow one. The object reads each event once.
    """

    def __init__(self, branch: Branch, number: int) -> None:
        record = branch[number]
        assert isinstance(record.before, Host)
        assert isinstance(record.after, Host)
        self.number, self.server, self.action = number, record.part, record.after.disk.lost_by
        self._branch, self._read = branch, number + 1
        self._lost, self._now = record.before.disk.durable, record.after.disk.durable
        self._is_repaired = self._has_lost_data(self._now)
        self._did_harm = False

    def is_harmless(self, count: int) -> bool:
        """Return whether the loss was repaired without harm within the first ``count`` events."""
        for record in self._branch.records(self._read, count):
            if record.part == self.server and isinstance(record.after, Host):
                self._note(record.after)
        self._read = max(self._read, count)
        return self._is_repaired and not self._did_harm

    def _note(self, host: Host) -> None:
        lost, server = self._lost, host.server
        was, self._now = self._now, server.persistent
        term, vote = server.current_term, server.voted_for
        is_new_vote = bool(vote) and (term, vote) != (was.current_term, was.voted_for)
        if not self._is_repaired:
            follows_stale_leader = bool(server.leader_id) and term < lost.current_term
            self._did_harm |= is_new_vote or follows_stale_leader
            self._is_repaired = self._has_lost_data(host.disk.durable)
        elif is_new_vote and term == lost.current_term:
            self._did_harm |= lost.voted_for not in (0, vote)

    def _has_lost_data(self, data: Persistent) -> bool:
        lost, log = self._lost, data.log
        return data.current_term >= lost.current_term and log_is_up_to_date(
            lost.log, log.last_index, log.last_term
        )


def has_deleted_data(record: Record) -> bool:
    """Return whether one of the ``LOSSES`` has changed the data on a disk."""
    before, after = record.before, record.after
    return (
        isinstance(before, Host)
        and isinstance(after, Host)
        and bool(after.disk.lost_by)
        and after.disk.durable != before.disk.durable
    )
