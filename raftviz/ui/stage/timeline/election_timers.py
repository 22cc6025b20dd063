"""Finds the election timers that matter: those that expire or come close, and those of servers without a leader.

A timer that the next heartbeat resets tells nothing that the heartbeat does not show.
"""

from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.sim.events import TimedOut
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.raft.reasons import GRANT_VOTE
from raftviz.raft.server import Leader


@attrs.frozen
class TimerBar:
    """An election timer that ran from ``start_us`` to ``end_us``, where the event ``event`` ended it.

    If the server won its election, or ``has_voted`` for another server, ``spare_us`` is the time that was left.
    """

    lane: int
    start_us: int
    end_us: int
    event: int
    has_expired: bool = False
    spare_us: int = 0
    has_voted: bool = False


def _is_leader(host: Host) -> bool:
    return type(host.server.role) is Leader


def _has_timer(host: Host, now_us: int) -> bool:
    is_set = host.timer_us < NEVER and "timer_us" not in host.unknown
    return is_set and host.is_up and host.timer_from_us < now_us and not _is_leader(host)


def ended_timer(number: int, record: Record, before: Host, after: Host) -> TimerBar | None:
    """If the event with this number ended a timer that matters, return the timer."""
    has_expired, now_us = type(record.event) is TimedOut, record.time_us
    is_half_over = 2 * now_us > before.timer_from_us + before.timer_us
    has_leader = before.server.leader_id and (after.server.leader_id or not after.is_up)
    if has_leader and not (has_expired or is_half_over):
        return None
    is_same = (before.timer_from_us, before.timer_us) == (after.timer_from_us, after.timer_us)
    if (is_same and after.is_up) or not _has_timer(before, now_us):
        return None
    has_voted = record.has(GRANT_VOTE)
    spare_us = max(before.timer_us - now_us, 0) if has_voted or _is_leader(after) else 0
    start_us = before.timer_from_us
    return TimerBar(before.id, start_us, now_us, number, has_expired, spare_us, has_voted)


def with_timer_remainders(timers: Iterable[TimerBar], start_us: int) -> Iterator[TimerBar]:
    """Yield the timers to draw, so that the voters' random timeouts can be compared.

    If a server votes at or after ``start_us``, its timer keeps the time that was left
    (``spare_us``). A later timer would cover this time, so it is omitted unless it expires or ends with a vote.
    A winner's timer loses the time that was left, because a leader has no election timer.
    """
    rest_ends_us: dict[int, int] = {}
    for timer in sorted(timers, key=lambda timer: timer.start_us):
        if timer.has_voted and timer.end_us >= start_us:
            rest_ends_us[timer.lane] = timer.end_us + timer.spare_us
            yield timer
        elif timer.has_expired or timer.start_us >= rest_ends_us.get(timer.lane, -1):
            yield attrs.evolve(timer, spare_us=0)


def running_timer(host: Host, now_us: int) -> TimerBar | None:
    """If a server knows no leader, return its timer up to ``now_us``."""
    if host.server.leader_id or not _has_timer(host, now_us):
        return None
    return TimerBar(host.id, host.timer_from_us, now_us, NEVER)
