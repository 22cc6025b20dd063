"""The simulated disks: how long a write takes, and which messages wait until it has finished."""

from collections.abc import Callable

from msgspec.structs import replace

from raftviz.core.sim.host import Disk, Host, Write
from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.settings import Settings
from raftviz.raft.addresses import Address
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import Persisted
from raftviz.raft.messages import AppendEntriesRequest, Outgoing
from raftviz.raft.reasons import ALREADY_DURABLE
from raftviz.raft.server import Follower, Persistent, Server
from raftviz.raft.transition import KEEP, Transition, split_messages, split_new_entries

Sender = Callable[[Address, Outgoing], None]
"""A function that sends the messages of a server."""


class DiskWriter:
    """Starts the disk writes of all servers. The state of each disk is in its ``Host``."""

    started_writes = 1
    """How many of a server's pending writes have started. A disk writes one after the other."""

    def __init__(self, settings: Settings, chance: KeyedRandom, network: Network) -> None:
        usual_us = settings_of(settings, network).disk_us
        self._latency_us = dict.fromkeys(range(1, settings.servers + 1), usual_us)
        for server in network.overrides:
            self._latency_us[server] = settings_of(settings, network, server).disk_us
        self._chance = chance

    def write(
        self,
        host: Host,
        transition: Transition,
        cluster: Cluster,
        send: Sender,
        time_us: int,
        cause: int,
        *,
        is_interrupted: bool,
    ) -> tuple[Disk, Transition]:
        """Start a disk write, if the state has changed, and send the messages that need not wait for it.

        If the disk has no latency, write at once, unless the write ``is_interrupted``.
        ``cause`` is the number of the current event.
        """
        disk, persist, server = host.disk, transition.persist, host.server.id
        if (
            persist is not None
            and persist.current_term != disk.durable.current_term
            and (part := separate_part(cluster, disk, persist))
        ):
            now, messages = self.split_messages(transition, disk, cluster.options)
            send(server, now)
            first = Write(part, self.end_of_write(host, time_us), cause)
            done_us = first.done_us + self._draw_latency(server, first.done_us)
            second = Write(persist, done_us, cause, messages)
            return replace(disk, writes=(*disk.writes, first, second)), transition
        at_once = not disk.writes and self._latency_us[server][1] == 0 and not is_interrupted
        if persist is not None and at_once and host.can_write and not disk.fails:
            return write_at_once(host, transition, persist, cluster, send)
        now, messages = self.split_messages(transition, disk, cluster.options)
        send(server, now)
        if persist is None or len(disk.writes) > self.started_writes:
            if persist is None and not messages:
                return disk, transition
            # Combine all writes that have not started yet. If there is nothing to write, the messages wait
            # for the last write.
            last = disk.writes[-1]
            gathered = Write(
                persist or last.persistent, last.done_us, last.cause, last.messages + messages
            )
            return replace(disk, writes=(*disk.writes[:-1], gathered)), transition
        write = Write(persist, self.end_of_write(host, time_us), cause, messages)
        return replace(disk, writes=(*disk.writes, write)), transition

    def repeat_write(self, host: Host, time_us: int) -> Host:
        """Return the host after its oldest write has failed. The repetition delays all later writes."""
        write, *waiting = host.disk.writes
        takes_us = self._draw_latency(host.id, time_us)
        again = replace(write, done_us=time_us + takes_us)
        later = tuple(replace(w, done_us=w.done_us + takes_us) for w in waiting)
        return host.with_disk(writes=(again, *later), fails=False)

    def split_messages(
        self, transition: Transition, disk: Disk, options: Options
    ) -> tuple[Outgoing, Outgoing]:
        """Return the messages that a server can send now, and the messages that must wait for its disk."""
        waiting = [addressed for write in disk.writes for addressed in write.messages]
        old, new = (
            (transition.messages, ())
            if options.parallel_write
            else split_new_entries(transition, disk.durable)
        )
        # Heartbeats can overtake new entries, because a follower accepts them in any order.
        behind = (to for to, message in waiting if not isinstance(message, AppendEntriesRequest))
        now, later = split_messages(transition.server, old, disk.durable, behind)
        return now, later + tuple(addressed for addressed in new if addressed not in waiting)

    def end_of_write(self, host: Host, time_us: int) -> int:
        """Return the time at which the next write of a server will end."""
        writes = host.disk.writes
        return (writes[-1].done_us if writes else time_us) + self._draw_latency(
            host.server.id, time_us
        )

    def _draw_latency(self, server: int, time_us: int) -> int:
        low, high = self._latency_us[server]
        return self._chance.between(low, high, Purpose.DISK, server, 0, time_us)


def separate_part(cluster: Cluster, disk: Disk, changed: Persistent) -> Persistent | None:
    """If a wrong rule saves a new term and its vote in two writes, return the state between them."""
    stored = disk.writes[-1].persistent if disk.writes else disk.durable
    if stored.current_term == changed.current_term:
        return None
    part = cluster.rules.first_write(stored, changed)
    return None if part in (changed, stored) else part


def note_durable(cluster: Cluster, server: Server, written: Persistent) -> Transition:
    """Tell a server's algorithm that a write has finished, and return the result."""
    return step(cluster, server, Persisted(written.current_term, written.log.last_index))


def write_at_once(
    host: Host, transition: Transition, persist: Persistent, cluster: Cluster, send: Sender
) -> tuple[Disk, Transition]:
    """Write to a disk without latency and send the messages, all in one event."""
    send(host.server.id, transition.messages)
    while not isinstance(transition.server.role, Follower):
        durable = note_durable(cluster, transition.server, persist)
        if durable.server is transition.server:
            break
        send(host.id, durable.messages)
        # The disk write is part of this event. So do not say separately that the write has finished.
        told = tuple(b for b in durable.because if b.reason is not ALREADY_DURABLE)
        transition = Transition(
            durable.server,
            transition.because + told,
            timer=transition.timer if durable.timer is KEEP else durable.timer,
            batch=transition.batch or durable.batch,
        )
        if durable.persist is None:
            break
        persist = durable.persist
    return replace(host.disk, durable=persist), transition
