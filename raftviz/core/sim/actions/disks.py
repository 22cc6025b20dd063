"""The actions on disks, logs and state machines, such as damaging or filling a disk."""

from typing import ClassVar

import attrs
from msgspec.structs import replace

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions.servers import ServerAction, resume_writes
from raftviz.core.sim.disks import disk_image as platter
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.host import Disk, Host, Status, host_after_crash
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.inputs import CompactLog
from raftviz.raft.reasons import Reason, explain
from raftviz.raft.server import Persistent

NO_SPACE = "{}'s disk is full"

NO_WRITE = "{} isn't writing to disk right now"

_ANY = tuple(Status)


@attrs.frozen
class Compact(ServerAction):
    """Replace the applied entries in a server's log with a snapshot."""

    word = "compact"
    phrase = "take a snapshot on {target}"
    activity = "take snapshots"

    def _obstacle(self, host: Host) -> str:
        if host.server.last_applied > host.server.log.snapshot_index:
            return ""
        return f"{name(host.id)} has no applied entries in its log, so it can't take a snapshot"

    def _change(self, world: World, host: Host) -> None:
        world.deliver_input(ActionPerformed(self), -1, host, CompactLog())


@attrs.frozen
class Tear(ServerAction):
    """Crash a server in the middle of a disk write."""

    word = "tear"
    phrase = "crash {target} during a disk write"
    activity = "crash servers during disk writes"

    def _obstacle(self, host: Host) -> str:
        return "" if host.disk.writes else NO_WRITE.format(name(host.id))

    def _change(self, world: World, host: Host) -> None:
        torn = platter.torn_record(host.disk.writes[0].persistent)
        after = host_after_crash(host, world.settings.options.blank, torn)
        self._record(world, after, faults.TEAR)


@attrs.frozen
class Damage(ServerAction):
    """Flip one bit on a server's disk. The server detects the corruption when it restarts."""

    word = "damage"
    phrase = "damage {target}'s disk"
    activity = "damage disks"
    statuses = _ANY

    def _obstacle(self, host: Host) -> str:
        # While a server is crashed, several bits can change.
        is_damaged = host.disk.bad_bits and host.status is not Status.CRASHED
        return f"{name(host.id)}'s disk is already damaged" if is_damaged else ""

    def _change(self, world: World, host: Host) -> None:
        bit = world.draw_bit(host.id) % (len(platter.image_of(host.disk)) * 8)
        self._record(world, host.with_disk(bad_bits=(*host.disk.bad_bits, bit)), faults.DAMAGE)


@attrs.frozen
class Backup(ServerAction):
    """Back up a server's disk, replacing its previous backup."""

    word = "backup"
    phrase = "back up {target}'s disk"
    activity = "back up disks"
    statuses = _ANY

    def _obstacle(self, host: Host) -> str:
        if host.disk.bad_bits:
            return f"{name(host.id)}'s disk is damaged, so it can't be backed up"
        return ""

    def _change(self, world: World, host: Host) -> None:
        durable = host.disk.durable
        because = explain(faults.BACKUP, host.id, **_summary(durable))
        world.record(ActionPerformed(self), -1, host.id, host.with_disk(backup=durable), because)


@attrs.frozen
class _ReplaceData(ServerAction):
    """An action that replaces all data on the disk of a crashed server."""

    statuses = _ANY
    reason: ClassVar[Reason]

    def _data(self, host: Host) -> Persistent:
        """Return the data that is on the disk after the action."""
        raise NotImplementedError

    def _obstacle(self, host: Host) -> str:
        if host.status is Status.CRASHED:
            return ""
        me, state = name(host.id), "running" if host.is_up else "only paused"
        return f"{me} is {state} and still using its disk, so crash it first"

    def _change(self, world: World, host: Host) -> None:
        old, data = host.disk, self._data(host)
        is_same = data == old.durable
        disk = Disk(
            old.durable if is_same else data,
            backup=old.backup,
            lost_by=old.lost_by if is_same else self.word,
        )
        after = host_after_crash(replace(host, disk=disk), world.settings.options.blank)
        because = explain(self.reason, host.id, exception=is_same, **_summary(data))
        world.record(ActionPerformed(self), -1, host.id, after, because)
        world.update_rules()


@attrs.frozen
class Wipe(_ReplaceData):
    """Erase a crashed server's disk. Raft assumes this never happens."""

    word = "wipe"
    phrase = "wipe {target}'s disk"
    activity = "wipe disks"
    reason = faults.WIPE

    def _data(self, host: Host) -> Persistent:  # noqa: ARG002 - used by another action
        return Persistent()


@attrs.frozen
class RestoreBackup(_ReplaceData):
    """Restore a crashed server's disk from its backup. Anything newer is lost."""

    word = "restore-backup"
    phrase = "restore {target}'s backup"
    activity = "restore backups"
    reason = faults.RESTORE_BACKUP

    def _obstacle(self, host: Host) -> str:
        if host.disk.backup is None:
            return f"{name(host.id)} has no backup, so back up its disk first"
        return super()._obstacle(host)

    def _data(self, host: Host) -> Persistent:
        assert host.disk.backup is not None
        return host.disk.backup


def _summary(data: Persistent) -> dict[str, int]:
    return {"term": data.current_term, "last_index": data.log.last_index}


@attrs.frozen
class FillDisk(ServerAction):
    """Fill a server's disk. Writes wait until there's free space again."""

    word = "fill-disk"
    phrase = "fill {target}'s disk"
    activity = "fill disks"
    statuses = _ANY

    def _obstacle(self, host: Host) -> str:
        return f"{name(host.id)}'s disk is already full" if host.disk.full else ""

    def _change(self, world: World, host: Host) -> None:
        self._record(world, host.with_disk(full=True), faults.FULL)


@attrs.frozen
class FreeDisk(ServerAction):
    """Free up space on a full disk."""

    word = "free-disk"
    phrase = "free up space on {target}'s disk"
    activity = "free up disk space"
    statuses = _ANY

    def _obstacle(self, host: Host) -> str:
        return "" if host.disk.full else f"{name(host.id)}'s disk isn't full"

    def _change(self, world: World, host: Host) -> None:
        after = host.with_disk(full=False, writes=resume_writes(host, world.time_us))
        self._record(world, after, faults.FREED)
        world.queue.add_write(after)


@attrs.frozen
class FailWrite(ServerAction):
    """Make a server's next disk write fail once. The server then retries it."""

    word = "fail-write"
    phrase = "make {target}'s next disk write fail"
    activity = "make disk writes fail"

    def _change(self, world: World, host: Host) -> None:
        self._record(world, host.with_disk(fails=True), faults.FAIL_WRITE)


@attrs.frozen
class FinishWrite(ServerAction):
    """Finish a server's oldest pending disk write now."""

    word = "finish-write"
    phrase = "finish {target}'s disk write"
    activity = "finish disk writes"

    def _obstacle(self, host: Host) -> str:
        if not host.disk.writes:
            return NO_WRITE.format(name(host.id))
        return NO_SPACE.format(name(host.id)) if host.disk.full else ""

    def _change(self, world: World, host: Host) -> None:
        oldest, *later = host.disk.writes
        after = host.with_disk(writes=(replace(oldest, done_us=world.time_us), *later))
        world.record(ActionPerformed(self), -1, host.id, after, ())
        world.finish_write(host.id)


@attrs.frozen
class FailApply(ServerAction):
    """Make a server fail once when it applies its next command."""

    word = "fail-apply"
    phrase = "make {target}'s next command fail"
    activity = "make commands fail"

    def _change(self, world: World, host: Host) -> None:
        server = replace(host.server, replica=attrs.evolve(host.server.replica, fails=True))
        self._record(world, replace(host, server=server), faults.FAIL_APPLY)
