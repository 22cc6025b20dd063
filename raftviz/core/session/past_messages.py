"""Find the time at which an action can still reach a message that has arrived or was lost."""

from bisect import bisect_right

import attrs

from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Moment


def moment_in_flight(now: Moment, flight_id: int) -> Moment | None:
    """Return the moment at which a message was halfway, or None unless its way has ended before ``now``."""
    branch, sent = now.branch, flight_id // FLIGHTS_PER_EVENT
    if flight_id < 0 or flight_id in now.state.flights:
        return None
    end = next((at for at in range(sent + 1, now.count) if branch[at].ended == flight_id), None)
    if end is None:
        return None
    time_us = (branch[sent].time_us + branch[end].time_us) // 2
    count = bisect_right(range(end), time_us, lo=sent + 1, key=lambda at: branch[at].time_us)
    return attrs.evolve(now, count=count, time_us=time_us)
