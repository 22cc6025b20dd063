"""The frames of a run at given times, and the size at which tests draw them."""

from raftviz.core.sim.history import Moment
from tests.ui.worlds import frame_at, now

RING = (385.0, 535.0)
"""The size of the ring in a window of 1366×768."""


def frames(seen, times):
    end = now(seen)
    for time_us in times:
        yield frame_at(Moment(end.history, end.branch, end.branch.count_at(time_us), time_us))
