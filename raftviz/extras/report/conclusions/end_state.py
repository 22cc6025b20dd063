"""Find the state at the end of the logs: the leader, and the servers that know none.

No line can show that a leader still runs after this line. So a leader is only the last one that the logs show.
It counts as replaced if it lost its role, if a later term has begun, or if an outage lasts. It is doubtful if a
server has lost contact after its last sign, or if a line whose writer is unknown can show its end.
"""

from collections.abc import Iterator, Sequence

import attrs

from raftviz.extras.report.cluster_log import ClusterLog
from raftviz.extras.report.conclusions.elections import Election
from raftviz.extras.report.conclusions.evidence import CitedLine
from raftviz.extras.report.conclusions.outages import Outage
from raftviz.extras.report.conclusions.periods import LeaderlessView, Leadership
from raftviz.extras.report.conclusions.server_events import ServerEvent, is_long_before

Doubt = Election | Outage | CitedLine | ServerEvent | Leadership


@attrs.frozen
class EndState:
    """What the logs say about their end."""

    last: Leadership | None
    """The last leader that the logs show."""
    outage: Outage | None
    """The outage that lasts."""
    views: Sequence[LeaderlessView]
    """The views of the servers that know no leader at their last line."""
    doubt: Doubt | None
    """What makes it doubtful that the last leader still leads."""

    @property
    def leader(self) -> Leadership | None:
        """The last leader, if nothing shows that it has lost its role."""
        is_over = self.last is None or self.last.end or self.outage or self.doubt
        return None if is_over else self.last

    @property
    def is_known(self) -> bool:
        """Whether the logs show a leader, or that there is none."""
        return bool(self.leader or self.outage)


def end_state(
    log: ClusterLog,
    leaderships: Sequence[Leadership],
    elections: Sequence[Election],
    outages: Sequence[Outage],
    views: Sequence[LeaderlessView],
    events: Sequence[ServerEvent],
    stray_losses: Sequence[CitedLine],
) -> EndState:
    """Return the state at the end of the logs. In ``stray_losses``, an unknown server may end a leadership."""
    last = leaderships[-1] if leaderships else None
    lasting = next((outage for outage in outages[-1:] if outage.end is None), None)
    since_us = last.first.time_us if last else None
    without = [
        view
        for view in views
        if view.end is None and (since_us is None or view.last.time_us > since_us)
    ]
    if last is None:
        return EndState(None, lasting, without, None)
    doubts: list[Doubt] = [
        *(election for election in elections[-1:] if _is_later(election, last)),
        *(outage for outage in outages[-1:] if outage.previous is last and outage.next is None),
        *(event for event in events if _is_against(event, last)),
        *_last_losses(log, views, stray_losses, last),
        *(leadership for leadership in leaderships if _is_rival(log, leadership, last)),
    ]
    return EndState(last, lasting, without, doubts[0] if doubts else None)


def _last_losses(
    log: ClusterLog, views: Sequence[LeaderlessView], strays: Sequence[CitedLine], last: Leadership
) -> Iterator[CitedLine]:
    """Yield the lines without a leader after which no line shows that the last leader still runs."""
    found_us = (view.end.time_us for view in views if view.end and view.next_leader == last.leader)
    sign_us = max(last.last.time_us, max(found_us, default=0))
    firsts = (view.first for view in views if not 0 < view.asked_term <= last.term)
    for line in (*firsts, *strays):
        if line.time_us > sign_us and log.next_line_after(last.leader, line.time_us) is None:
            yield line


def _is_rival(log: ClusterLog, leadership: Leadership, last: Leadership) -> bool:
    """Return whether another server leads when its log ends, and only unchecked clocks say that it led earlier."""
    return (
        not last.term
        and leadership.is_own
        and not leadership.end
        and leadership.leader not in (last.leader, last.first.server)
        and not log.are_clocks_checked(leadership.leader, last.first.server)
    )


def _is_later(election: Election, last: Leadership) -> bool:
    if last.term:
        # A majority has voted for the leader, so it had not heard of a much earlier candidate.
        lines = [election.first, *election.vote_lines]
        lines += (candidacy.line for candidacy in election.candidates.values())
        is_outdated = last.is_victory and all(is_long_before(line, last.first) for line in lines)
        return election.term > last.term and not is_outdated
    return last.is_stalled or election.first.time_us > last.first.time_us


def _is_against(event: ServerEvent, last: Leadership) -> bool:
    """Return whether an event after the last sign of a leader suggests that it is gone."""
    if event.server != last.leader or event.first.time_us < last.last.time_us:
        return False
    is_unreachable = event.kind == "unreachable" and not last.is_own and not event.is_over
    return is_unreachable or event.kind in ("ended", "crashed", "panic", "removed", "stopped")
