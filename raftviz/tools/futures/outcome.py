"""What has happened in one future."""

from enum import Enum

import msgspec

from raftviz.system.measured import Measured


class FollowedFate(Enum):
    """What has become of a followed entry or command at the end of a future."""

    COMMITTED = "committed"
    UNDECIDED = "undecided"
    """It is not committed, but a leader could still commit it."""
    LOST = "lost"


class RunStall(msgspec.Struct, frozen=True, gc=False):
    """The longest time of a run without a successful write. If it ``is_cut_off``, the run ended first."""

    start_us: int
    end_us: int
    is_cut_off: bool = False

    @property
    def length(self) -> Measured:
        """The length in µs."""
        return Measured.of(self.end_us - self.start_us, is_cut_off=self.is_cut_off)


class Outcome(msgspec.Struct, frozen=True, gc=False):
    """The result of the future with this ``number``.

    - ``leader``: the first server that is elected after the moment, or None.
    - ``terms``: the number of terms with an election until this server has won, or 0.
    - ``without_leader_us``: the total time in which no leader could reach a majority.
    - ``loses_leader``: whether the leader of the moment steps down or is replaced.
    - ``fate``: what becomes of the followed entry or command, or None if nothing is followed.
    - ``violations``: the names of the properties that are violated after the moment.
    - ``condition_ever`` and ``condition_at_end``: whether the condition is true at some time, and at the end.
    - ``events`` and ``end_us``: how many events follow the first action, and when the simulation has stopped.
    - ``is_unfinished``: whether the future ends without a leader, so that its time without one was cut off.
    - ``row``: the index of the value that this future had.
    - ``was_unstable``: whether the cluster lost its leader before the failure came.
    - ``is_undecided``: whether the linearizability check gave up.

    The other fields describe the writes of the watched time, if the question has a load:

    - ``stall``: None if no write could tell anything about the cluster.
    - ``has_recovered``: whether writes succeed again, and keep succeeding until the end.
    - ``latencies_us``, ``failed`` and ``unknown``: the time of each success, and the numbers of the others.
    - ``cut_off``: the writes that don't count, because their client was cut off with its site.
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
    was_unstable: bool = False
    is_undecided: bool = False
    stall: RunStall | None = None
    has_recovered: bool = False
    latencies_us: tuple[int, ...] = ()
    failed: int = 0
    unknown: int = 0
    cut_off: int = 0

    @property
    def without_leader(self) -> Measured:
        """The time without a leader in µs."""
        return Measured.of(self.without_leader_us, is_cut_off=self.is_unfinished)
