"""What has happened in one future."""

from enum import Enum

import msgspec

from raftviz.core.compare.write_counts import Stall
from raftviz.system.measured import Measured


class FollowedFate(Enum):
    """What has become of a followed entry or command at the end of a future."""

    COMMITTED = "committed"
    UNDECIDED = "undecided"
    """It is not committed, but a leader could still commit it."""
    LOST = "lost"


class Outcome(msgspec.Struct, frozen=True, gc=False):
    """The result of the future with this ``number``.

    - ``leader``: the first server that is elected after the moment, or None.
    - ``terms``: the number of terms with an election until this server has won, or 0.
    - ``without_leader_us``: the total time in which no leader could reach a majority.
    - ``loses_leader``: whether the leader of the moment steps down or is replaced.
    - ``fate``: what becomes of the followed entry or command, or None if nothing is followed.
    - ``violations``: the names of the properties that are violated after the moment.
    - ``condition_ever`` and ``condition_at_end``: whether the condition is true at some time, and at the end.
    - ``events`` and ``end_us``: how many events follow the last action, and when the simulation has stopped.
    - ``is_unfinished``: whether the future ends without a leader, so that its time without one was cut off.
    - ``row``: the index of the value that this future had.
    - ``lost_leader_early``: whether the cluster had lost its leader before the failure came.
    - ``is_unstable``: whether it elected more leaders than the failure explains.
    - ``is_undecided``: whether the linearizability check gave up.
    - ``is_checked``: whether Raft's properties were checked, and no check gave up.

    The other fields describe the writes of the watched time, if the question has a load:

    - ``stall``: None if no write could tell anything about the cluster.
    - ``has_recovered``: whether writes succeed again, and keep succeeding until the end.
    - ``latencies_us``, ``failed`` and ``unknown``: the time of each success, and the numbers of the others.
    - ``cut_off``: the writes that don't count, because their clients were cut off with the ``cut_off_sites``.
    """

    number: int
    leader: int | None
    terms: int
    without_leader_us: int
    loses_leader: bool
    fate: FollowedFate | None
    violations: tuple[str, ...]
    condition_ever: bool
    condition_at_end: bool
    events: int
    end_us: int
    is_unfinished: bool = False
    row: int = 0
    lost_leader_early: bool = False
    is_unstable: bool = False
    is_undecided: bool = False
    is_checked: bool = False
    stall: Stall | None = None
    has_recovered: bool = False
    latencies_us: tuple[int, ...] = ()
    failed: int = 0
    unknown: int = 0
    cut_off: int = 0
    cut_off_sites: tuple[str, ...] = ()

    @property
    def without_leader(self) -> Measured:
        """The time without a leader in µs."""
        return Measured.of(self.without_leader_us, is_cut_off=self.is_unfinished)
