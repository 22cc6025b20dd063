"""What a leader must remember for extensions of Raft, such as leases and membership changes."""

from collections.abc import Mapping

import attrs

from raftviz.raft.addresses import Address
from raftviz.raft.log import Command


@attrs.frozen
class PendingRead:
    """A read request that the leader answers later (dissertation §6.4).

    ``reader`` is a client, or a follower that wants to answer a client. Before the leader answers, a
    majority must acknowledge the heartbeats with the number ``round``, and the leader must apply entry
    ``index``.
    """

    reader: Address
    command: Command
    index: int
    round: int


@attrs.frozen
class LeadershipTransfer:
    """A leadership transfer: the leader wants the server ``target`` to take over (dissertation §3.10).

    The leader stores new commands in ``held`` until the transfer ends. If the transfer has not
    ended when the leader sends its heartbeat number ``until``, the leader cancels the transfer.
    """

    target: int
    until: int
    is_asked: bool = False
    """Whether the leader has already asked the server ``target`` to start an election."""
    held: tuple[Command, ...] = ()


@attrs.frozen
class MembersChange:
    """A membership change, after which the servers in ``voters`` can vote (dissertation §4.2.1).

    New servers first copy the log without a vote. They are then called learners. This takes several
    rounds, because the log can grow in the meantime. In the current round, the learners receive the
    entries up to ``until``. The round began at the leader's heartbeat number ``began``.
    """

    voters: tuple[int, ...]
    round: int
    until: int
    began: int


@attrs.frozen
class LeaderTasks:
    """What a leader must remember for extensions of Raft, such as leases and membership changes.

    - ``beats``: the number of heartbeats that the leader has sent so far. The leader uses it as a clock.
    - ``heard``: the servers that responded since the last check for a majority.
    - ``round``: the number of the latest round of heartbeats. If a majority responds to a round, the leader
      knows that it is still the leader, so that it can answer reads.
    - ``confirmed``: the last round that each server acknowledged.
    - ``rounds``: the rounds that no majority has acknowledged yet, each with the heartbeat at which it
      began.
    - ``lease_until``: the heartbeat until which no other server can become the leader.
    """

    beats: int = 0
    heard: frozenset[int] = frozenset()
    round: int = 0
    confirmed: Mapping[int, int] = attrs.field(factory=dict)
    rounds: tuple[tuple[int, int], ...] = ()
    lease_until: int = 0
    reads: tuple[PendingRead, ...] = ()
    transfer: LeadershipTransfer | None = None
    change: MembersChange | None = None

    @property
    def awaits_round(self) -> bool:
        """Whether a read or the lease must wait until a majority acknowledges the leader's heartbeats."""
        return bool(self.reads or self.rounds)


NO_TASKS = LeaderTasks()
"""The ``LeaderTasks`` of a leader that has no tasks yet."""
