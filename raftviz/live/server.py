"""A server of a real cluster. It passes inputs to the Raft algorithm, and does what the algorithm returns.

The server works in rounds. In each round, it handles everything that has happened since the last one:
messages, commands and expired timers. Then ``finish_round`` writes all changes to the disk at once, and
sends the messages that must wait for this write. So if many commands arrive, they share one disk write.
"""

import random
from collections.abc import Callable

import attrs
from msgspec.structs import replace

from raftviz.core.sim.settings import Settings
from raftviz.live import event_file as events
from raftviz.live.database import Database
from raftviz.live.event_file import EventWriter, now_us
from raftviz.live.message_format import CommandFields
from raftviz.live.settings import live_snapshot_is_due
from raftviz.raft.addresses import Address
from raftviz.raft.algorithm import receive, receive_commands, step
from raftviz.raft.extensions.leader_protection import is_current_response, leader_may_work
from raftviz.raft.extensions.reads import without_lease
from raftviz.raft.extensions.rules import hears_from_leader
from raftviz.raft.follower import forgets_leader
from raftviz.raft.inputs import BatchDue, Input, Persisted, TimerFired
from raftviz.raft.large_map import MutableMap
from raftviz.raft.log import Command
from raftviz.raft.messages import (
    VOTE_REQUESTS,
    Message,
    ServerMessage,
)
from raftviz.raft.rules import RULES
from raftviz.raft.server import Follower, Leader, Persistent, Server, server_after_restart
from raftviz.raft.state_machine import Replica
from raftviz.raft.transition import (
    ELECTION,
    FOLLOW,
    HEARTBEAT,
    KEEP,
    SAME,
    Transition,
    split_messages,
)

Send = Callable[[list[tuple[Address, Message]]], None]
"""A function that sends messages. Each message is in a pair with its receiver."""

_RELEASED_ENTRIES = 10_000
"""When snapshots have replaced this many entries, the server releases their memory."""


_RULES = attrs.evolve(RULES, execute=Replica.execute)
"""The rules of Raft, without the cache that simulated servers share. A real server cannot share it."""


class LiveServer:
    """One server of a real cluster.

    Call ``receive``, ``execute``, ``time_out`` or ``perform`` for each input, and ``finish_round`` after them.
    Call ``time_out`` at the time ``timer_us``. The server records its inputs with ``event_writer``.
    """

    def __init__(
        self,
        server_id: int,
        settings: Settings,
        database: Database,
        event_writer: EventWriter,
        send: Send,
    ) -> None:
        """Start as a follower with the state in ``database``, and set the election timer."""
        self.cluster = attrs.evolve(
            settings.cluster, rules=_RULES, snapshot_is_due=live_snapshot_is_due
        )
        self._settings = settings
        self._database = database
        self._event_writer = event_writer
        self._send = send
        self._random = random.Random()
        blank = settings.options.blank
        self.server: Server = server_after_restart(server_id, database.saved, blank)
        self.timer_us = 0
        """The time at which the timer expires."""
        self._timer_from_us = 0
        """The time at which the timer was last reset."""
        self._ready: list[tuple[Address, Message]] = []
        """The messages that the server can send now."""
        self._waiting: list[tuple[Address, Message]] = []
        """The messages that the server can send after the next disk write."""
        self._unsaved: Persistent | None = None
        """The state that the server must write to its disk, or None."""
        self._has_batch = False
        """Whether the leader has collected commands that it must send to the followers."""
        self._released_index = 0
        """The index of the snapshot after which the server last released memory."""
        self._set_timer(ELECTION, now_us())
        self._has_lease = settings.options.reads == "lease"
        # Before a restart, the server may have confirmed the leader's lease. So it must not vote yet.
        self._heard_us = self._timer_from_us if self._has_lease else None
        """When the server last heard from a working leader, which can be the server itself."""
        self._responded_us: dict[int, int] = {}
        """When each other server last responded to this server."""

    # Handle inputs

    def receive(self, sender: int, number: int, message: ServerMessage) -> None:
        """Handle a message from another server. ``number`` is the number of the message on its link."""
        now = now_us()
        if is_current_response(self.server, message):
            self._responded_us[sender] = now
        heard = self._believes_in_leader(message, now)
        transition = receive(self.cluster, self.server, sender, message, heard_recently=heard)
        self._apply(transition, now)
        self._event_writer.add((events.RECEIVED, now, sender, number, heard, self.timer_us))

    def _believes_in_leader(self, request: ServerMessage, now: int) -> bool:
        """Return ``Received.heard_recently`` for a message."""
        if not isinstance(request, VOTE_REQUESTS) or not self._heard_recently(now):
            return False
        since_us = now - self._settings.quorum_timeout_us
        responders = (other for other, at_us in self._responded_us.items() if at_us > since_us)
        members = self.cluster.configuration_of(self.server)
        return leader_may_work(self.server, members, request, responders)

    def _heard_recently(self, now: int) -> bool:
        """Return whether the server heard from a leader less than the shortest election timeout ago."""
        shortest_us = self._settings.election_timeout_us[0]
        return self._heard_us is not None and now - self._heard_us < shortest_us

    def execute(self, commands: list[CommandFields]) -> None:
        """Handle the commands of clients."""
        now = now_us()
        if self._has_lease:
            self._check_clock(now)
        received = [Command(*fields) for fields in commands]
        self._event_writer.add((events.COMMANDS, now, commands))
        for transition in receive_commands(self.cluster, self.server, received):
            self._apply(transition, now)
            if self._ready:
                # The batch is full. Send it now, so that the followers can store it while the leader handles
                # the next commands.
                self._send_ready()

    def time_out(self) -> None:
        """Handle the expired timer: start an election, or send heartbeats."""
        now = now_us()
        if self._has_lease:
            self._check_clock(now)
        self._apply(step(self.cluster, self.server, TimerFired()), now)
        self._event_writer.add((events.TIMEOUT, now, self.timer_us))

    def _check_clock(self, now: int) -> None:
        """End the lease of a leader whose timer is late, for example because the computer was busy.

        The leader counts heartbeats to know how long its lease is valid (dissertation §6.4.1). If a heartbeat
        is late, this count is wrong.
        """
        settings = self._settings
        if now - self.timer_us > settings.options.clock_drift * settings.heartbeat_us:
            after = without_lease(self.server)
            if after is not self.server:
                self.server = after
                self._event_writer.add((events.LATE, now))

    def perform(self, action_input: Input, action_text: str) -> None:
        """Perform an action of the user, such as ``members S1 S2 S4``.

        ``action_input`` is the input of the algorithm for this action. Raises ValueError if the action would
        start an election while the leader can have a lease.
        """
        now = now_us()
        if (
            self._has_lease
            and isinstance(action_input, TimerFired)
            and not isinstance(self.server.role, Leader)
            and hears_from_leader(self.server, self._heard_recently(now))
        ):
            raise ValueError(
                "the leader's lease may still be valid, and no other server can start an election until it expires"
            )
        self._apply(step(self.cluster, self.server, action_input), now)
        self._event_writer.add((events.ACTED, now, action_text, self.timer_us))

    def finish_round(self) -> None:
        """Write all changes to the disk, and send all messages."""
        if self._has_batch:
            self._has_batch = False
            now = now_us()
            self._apply(step(self.cluster, self.server, BatchDue()), now)
            self._event_writer.add((events.BATCH, now))
        self._send_ready()
        while self._unsaved is not None:
            state, self._unsaved = self._unsaved, None
            self._database.save(state)
            self._ready, self._waiting = self._waiting, []
            now = now_us()
            # Only candidates and leaders count their own votes or entries.
            if not isinstance(self.server.role, Follower):
                done = Persisted(state.current_term, state.log.last_index)
                self._apply(step(self.cluster, self.server, done), now)
            self._event_writer.add((events.WROTE, now, self.timer_us))
            self._send_ready()
        self._release_memory()

    def _send_ready(self) -> None:
        """Record the inputs so far, and then send the messages that need not wait."""
        self._event_writer.flush()
        if self._ready:
            messages, self._ready = self._ready, []
            self._send(messages)

    # Apply the results of the algorithm

    def _apply(self, transition: Transition, now: int) -> None:
        if transition.timer is FOLLOW or transition.timer is HEARTBEAT:
            self._heard_us = now
        elif transition.timer is not KEEP and forgets_leader(self.server, transition.server):
            self._heard_us = None
        self.server = transition.server
        if type(self.server.replica.sessions) is not MutableMap:
            # This process never needs an earlier state, so commands can change the state in place.
            self.server = replace(self.server, replica=self.server.replica.mutable_copy())
        if transition.persist is not None:
            self._unsaved = transition.persist
        if transition.messages:
            if self._unsaved is None:
                self._ready += transition.messages
            else:
                receivers = [target for target, _ in self._waiting]
                ready, waiting = split_messages(
                    self.server, transition.messages, self._database.saved, receivers
                )
                self._ready += ready
                self._waiting += waiting
        if transition.batch:
            self._has_batch = True
        if transition.timer is not KEEP:
            self._set_timer(transition.timer, now)

    def _set_timer(self, timer: object, now: int) -> None:
        if timer is HEARTBEAT:
            takes = self._settings.heartbeat_us
        elif timer is SAME:
            takes = self.timer_us - self._timer_from_us
        else:
            takes = int(self._random.uniform(*self._settings.election_timeout_us))
        self.timer_us = now + takes
        self._timer_from_us = now

    def _release_memory(self) -> None:
        """Release the memory of entries that snapshots have replaced. This needs a copy of the log."""
        log = self.server.log
        if log.snapshot_index - self._released_index >= _RELEASED_ENTRIES:
            self._released_index = log.snapshot_index
            self.server = self.server.with_log(log.without_shared_memory())
            self._database.saved = self.server.persistent
