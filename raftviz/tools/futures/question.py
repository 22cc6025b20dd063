"""What a user wants to know about the futures of a moment, and the limits of such a question."""

import attrs

from raftviz.core.sim.actions.types import Action, Reseed, Whiteboard
from raftviz.core.sim.history import History, Moment
from raftviz.core.sim.units import US_PER_S
from raftviz.tools.futures.failure import UserFailure

RUNS = 100
DURATION_US = 2 * US_PER_S

MAX_RUNS = 100_000
MAX_DURATION_US = 300 * US_PER_S
MAX_SEED = 1_000_000
MAX_EVENTS = 100_000
"""The maximum number of events in one future. This many events take a few seconds."""

OF_RECORDING = "only a simulated cluster can keep running, so a recording has no futures"
OF_LOGS = "only a simulated cluster can keep running, so logs have no futures"
OF_REAL_CLUSTER = "only a simulation can repeat a moment, so a real cluster has no futures"


class FuturesError(ValueError):
    """The futures cannot be simulated. The message says why, without a capital letter and a full stop."""


@attrs.frozen
class FollowedEntry:
    """A log entry whose fate the futures report."""

    index: int
    term: int


@attrs.frozen
class FollowedCommand:
    """A command whose fate the futures report, such as ``x=1``.

    ``client`` and ``serial`` are those of the request. If ``client`` is 0, each command with this text counts.
    """

    text: str
    client: int = 0
    serial: int = 0


@attrs.frozen
class FuturesQuestion:
    """The number and the length of the futures, and what to observe in them.

    - ``fresh_timers``: whether the running election timers are drawn again.
    - ``condition``: a condition of the scenario language, or "".
    - ``until_leader``: whether a future ends as soon as it has a new leader.
    - ``seed``: questions with different seeds get different futures.
    - ``failure``: what each future repeats, or None. ``duration_us`` then begins with its last step.
    - ``varied`` and ``values``: the key of a setting and its values as typed, or "" if only luck varies.
      Each value is a row of ``runs`` futures.
    - ``load`` and ``deadline_us``: the writes per second that measure stalls, or 0, and their deadline.
    """

    runs: int = RUNS
    duration_us: int = DURATION_US
    fresh_timers: bool = False
    condition: str = ""
    followed: FollowedEntry | FollowedCommand | None = None
    until_leader: bool = False
    seed: int = 0
    failure: UserFailure | None = None
    varied: str = ""
    values: str = ""
    load: int = 0
    deadline_us: int = 0

    def check(self) -> None:
        """Raise FuturesError if a value is outside its limits."""
        if not 1 <= self.runs <= MAX_RUNS:
            raise FuturesError(f"the number of runs must be between 1 and {MAX_RUNS:,}")
        if not 0 < self.duration_us <= MAX_DURATION_US:
            raise FuturesError(
                f"a future must last more than 0 s and at most {MAX_DURATION_US // US_PER_S} s"
            )
        if not 0 <= self.seed <= MAX_SEED:
            raise FuturesError(f"the seed for futures must be between 0 and {MAX_SEED:,}")

    def action_of(self, number: int) -> Reseed:
        """Return the action with which a future begins. The futures have the numbers 1 to ``runs``."""
        return Reseed(self.seed * MAX_RUNS + number, self.fresh_timers)

    def actions_of(self, number: int, moment: Moment) -> tuple[Action, ...]:
        """Return all actions of a future. From the whiteboard, the clock runs again."""
        clock = (Whiteboard(is_on=False),) if moment.network.is_whiteboard else ()
        return *clock, attrs.evolve(
            self.action_of(number), fresh_timers=self.fresh_timers or bool(clock)
        )


def why_no_futures(history: History) -> str:
    """Return why a history has no futures, or an empty text if it has some."""
    if history.is_live:
        return OF_REAL_CLUSTER
    return OF_RECORDING if history.is_recording else ""
