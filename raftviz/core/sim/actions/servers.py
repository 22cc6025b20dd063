"""The actions on servers, such as crash, restart, pause and resume."""

from typing import ClassVar

import attrs
from msgspec.structs import replace

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions.action import Action, ActionContext, NoEffect, Target
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.disks import disk_image as platter
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.host import Host, Status, Write, host_after_crash
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.extensions.reads import without_lease
from raftviz.raft.inputs import BatchDue, TimerFired
from raftviz.raft.reasons import EXCEPTION, Because, Explanation, Reason
from raftviz.raft.server import Leader, Persistent, server_after_restart
from raftviz.system.word_lists import listed

NO_BATCH = "{} has no new entries to send"

_STATES = {
    Status.UP: "is running",
    Status.CRASHED: "has already crashed",
    Status.PAUSED: "is paused",
}


@attrs.frozen
class ServerAction(Action):
    """An action on one server."""

    target: Target

    statuses: ClassVar[tuple[Status, ...]] = (Status.UP,)
    """The statuses of a server in which the action is possible."""

    def host(self, context: ActionContext) -> Host:
        """Return the simulated machine (host) of the server.

        Raises NoEffect if the action would change nothing in the current state of the server.
        """
        host = context.hosts[resolve(context, self.target)]
        if host.status not in self.statuses:
            raise NoEffect(f"{name(host.id)} {_STATES[host.status]}")
        if obstacle := self._obstacle(host):
            raise NoEffect(obstacle)
        return host

    def _obstacle(self, host: Host) -> str:  # noqa: ARG002 - used by some actions
        """Return why the action would not change a server that has one of the ``statuses``, or ""."""
        return ""

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the action would not change the server."""
        self.host(context)

    def perform(self, world: World) -> None:
        """Change the server."""
        self._change(world, self.host(world))

    def _change(self, world: World, host: Host) -> None:
        raise NotImplementedError

    def _record(self, world: World, after: Host, reason: Reason) -> None:
        """Append the record of this action, with the new state of the server."""
        world.record(ActionPerformed(self), -1, after.id, after, server_reason(reason, after))


@attrs.frozen
class Crash(ServerAction):
    """Crash a server. It loses everything that isn't on disk."""

    word = "crash"
    activity = "crash servers"
    statuses = (Status.UP, Status.PAUSED)

    def _change(self, world: World, host: Host) -> None:
        world.record(ActionPerformed(self), -1, host.id, *self.outcome(world, host))

    def outcome(self, world: World, host: Host) -> tuple[Host, Because]:
        """Return the server after its crash, and the explanation."""
        saved = world.cluster_of(host.id).rules.recovered(host.disk.durable) or host.disk.durable
        disk = replace(host.disk, durable=saved)
        after = host_after_crash(replace(host, disk=disk), world.settings.options.blank)
        values: dict[str, object] = {"me": host.id}
        if lost := unsaved_state_text(host.server.persistent, disk.durable):
            was_writing = bool(disk.writes) and disk.writes[-1].persistent == host.server.persistent
            values |= {"lost": lost, "was_writing": int(was_writing), **EXCEPTION}
        return after, (Explanation(faults.CRASH, values),)


@attrs.frozen
class Restart(ServerAction):
    """Restart a crashed server with the data on its disk."""

    word = "restart"
    activity = "restart servers"
    statuses = (Status.CRASHED,)

    def _change(self, world: World, host: Host) -> None:
        world.record(ActionPerformed(self), -1, host.id, *self.outcome(world, host))

    def outcome(self, world: World, host: Host) -> tuple[Host, Because]:
        """Return the server after its attempt to start, and the explanation."""
        recovered, because = _read_disk(world, host)
        if recovered is None:
            after = replace(host, refuses=str(because[0].statement))
        else:
            uses_leases = world.cluster_of(host.id).options.reads == "lease"
            after = replace(
                host,
                server=server_after_restart(host.id, recovered, world.settings.options.blank),
                disk=replace(host.disk, durable=recovered, torn=b"", bad_bits=()),
                status=Status.UP,
                refuses="",
                timer_us=world.time_us + world.timeouts.draw(host.id, world.time_us),
                timer_from_us=world.time_us,
                timer_cause=len(world.branch),
                # Before the crash, the server may have confirmed the leader's lease. So it must not
                # vote yet.
                heard_us=world.time_us if uses_leases else None,
            )
        return after, because


@attrs.frozen
class Timeout(ServerAction):
    """Make a server's timer expire now.

    That's the heartbeat timer for a leader and the election timer for any other server.
    """

    word = "timeout"
    phrase = "make {target} time out now"
    activity = "start elections"

    def _change(self, world: World, host: Host) -> None:
        # During a leader's lease, no other server may start an election.
        cluster = world.cluster_of(host.id)
        if (
            cluster.options.reads == "lease"
            and not isinstance(host.server.role, Leader)
            and cluster.rules.hears_from_leader(host.server, world.heard_recently(host))
        ):
            raise NoEffect(
                f"{name(host.id)} can't start an election while the leader's lease may still be valid"
            )
        world.deliver_input(ActionPerformed(self), -1, host, TimerFired(early=True))


@attrs.frozen
class Pause(ServerAction):
    """Pause a server. It keeps its memory, and messages to it wait until it resumes."""

    word = "pause"
    activity = "pause servers"

    def _change(self, world: World, host: Host) -> None:
        self._record(world, replace(host, status=Status.PAUSED), faults.PAUSE)


@attrs.frozen
class Resume(ServerAction):
    """Resume a paused server."""

    word = "resume"
    activity = "resume servers"
    statuses = (Status.PAUSED,)

    def _change(self, world: World, host: Host) -> None:
        now = world.time_us
        after = replace(
            host,
            server=without_lease(host.server),
            status=Status.UP,
            timer_us=max(host.timer_us, now),
            batch_us=max(host.batch_us, now),
            disk=replace(host.disk, writes=resume_writes(host, now)),
            backlog=(),
            applies=tuple(
                replace(pending_apply, due_us=max(pending_apply.due_us, now))
                for pending_apply in host.applies
            ),
        )
        # The server could not read these messages while it was paused. So it receives them now.
        for flight in host.backlog:
            world.schedule_flight(replace(flight, arrives_us=now, lost_us=None, lost_why=""))
        self._record(world, after, faults.RESUME)
        world.queue.add_write(after)
        world.queue.add_batch(after)
        world.queue.add_apply(after)


@attrs.frozen
class SendBatch(ServerAction):
    """Make a leader send the commands it has batched without waiting for more."""

    word = "send-batch"
    phrase = "make {target} send its new entries now"
    activity = "send batched commands"

    def _obstacle(self, host: Host) -> str:
        return NO_BATCH.format(name(host.id)) if host.batch_us >= NEVER else ""

    def _change(self, world: World, host: Host) -> None:
        rested = replace(host, batch_us=NEVER)
        world.deliver_input(ActionPerformed(self), -1, rested, BatchDue())


@attrs.frozen
class FinishApply(ServerAction):
    """Make a slow state machine apply its oldest waiting entries now. See “apply”."""

    word = "finish-apply"
    phrase = "make {target} apply its next committed entries now"
    activity = "speed up state machines"

    def _obstacle(self, host: Host) -> str:
        return "" if host.applies else f"{name(host.id)} has no entries waiting to be applied"

    def _change(self, world: World, host: Host) -> None:
        world.finish_apply(host.id, ActionPerformed(self))


def unsaved_state_text(known: Persistent, durable: Persistent) -> str:
    """Describe the data that is not on disk, such as “its new term and its vote in this term”.

    If all data is on disk, return an empty text.
    """
    has_new_term = known.current_term != durable.current_term
    has_new_vote = known.voted_for and (has_new_term or known.voted_for != durable.voted_for)
    changed = {
        "its new term": has_new_term,
        "its vote in this term": has_new_vote,
        "its latest log changes": known.log != durable.log,
    }
    return listed(words for words, is_changed in changed.items() if is_changed)


def _read_disk(world: World, host: Host) -> tuple[Persistent | None, tuple[Explanation, ...]]:
    """Return the state that a restarting server reads from its disk, and explanations of the restart.

    If the server cannot start, the state is None, and the explanations say why.
    """
    disk = host.disk
    if not disk.bad_bits:
        # Use the same object even if the server removes an incomplete record. For another object, the
        # checks would report a wrong snapshot again.
        removed = server_reason(faults.TORN, host) if disk.torn else ()
        return disk.durable, (*removed, *server_reason(faults.RESTART, host))
    try:
        found: Persistent | None = platter.decode_disk(
            platter.image_of(disk), world.settings.options.blank
        )
        because = (*server_reason(faults.TORN, host), *server_reason(faults.RESTART, host))
    except platter.DamagedDiskError as damage:
        found = None
        because = (Explanation(faults.REFUSE_START, {"me": host.id, "why": str(damage)}),)
    starts_with = world.cluster_of(host.id).rules.recovered(found)
    if found is None and starts_with is not None:
        because = (Explanation(faults.START_EMPTY, because[0].values),)
    return starts_with, because


def server_reason(reason: Reason, host: Host) -> tuple[Explanation, ...]:
    """Return an explanation of an event on a server: the sentence of ``reason`` with the server's name."""
    return (Explanation(reason, {"me": host.id}),)


def resume_writes(host: Host, now_us: int) -> tuple[Write, ...]:
    """Return the unfinished disk writes of a server whose disk works again.

    If a write should already have ended, it ends now.
    """
    return tuple(replace(w, done_us=max(w.done_us, now_us)) for w in host.disk.writes)
