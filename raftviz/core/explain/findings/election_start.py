"""Find the event in which a leader won, and the moment at which this election was still open."""

from bisect import bisect_left
from collections.abc import Callable

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.types import Request
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft.server import Leader, Server


def _leads(host: object) -> bool:
    return isinstance(host, Host) and isinstance(host.server.role, Leader)


def is_win(record: Record) -> bool:
    """Return whether a server became the leader in this event."""
    return _leads(record.after) and not _leads(record.before)


def leader_at(moment: Moment, preferred: int | None = None) -> int | None:
    """Return the server ``preferred`` if it is a leader, or else the leader with the highest term."""
    leaders = [host for host in moment.state.hosts.values() if _leads(host)]
    best = max(leaders, key=lambda h: (h.id == preferred, h.server.current_term), default=None)
    return None if best is None else best.id


def win_of(moment: Moment, server: int) -> int | None:
    """Return the event in which a server won its election, or None if it is not a leader now."""
    host = moment.history.host_at(moment.branch, server, moment.count)
    if not _leads(host):
        return None
    term = host.server.current_term
    count = _first_count(
        moment,
        server,
        lambda other_server: (
            other_server.current_term == term and isinstance(other_server.role, Leader)
        ),
    )
    return count - 1 if count else None


def election_start(moment: Moment, win: int) -> Cursor:
    """Return the position from which random numbers decided the election that the event ``win`` ended.

    There, the previous leader has sent its last message to the winner, or the run starts. If an action
    such as a crash came later, the position is after this action, because no future would repeat it.
    """
    branch, winner = moment.branch, moment.branch[win].after
    assert isinstance(winner, Host)
    term = winner.server.current_term
    won = Moment(moment.history, branch, win + 1, branch[win].time_us)
    campaign = _first_count(won, winner.id, lambda server: server.current_term == term)
    actions = (
        n for n in branch.act_and_part_numbers(0, min(campaign, win)) if _can_decide(branch[n])
    )
    count = next(actions, -1) + 1
    number = branch.last_change(winner.id, campaign)
    while number is not None and number >= count:
        host = branch[number].after
        if isinstance(host, Host) and host.heard_us == host.timer_from_us and number != win:
            heard = branch[host.timer_cause]
            sent = heard.cause if isinstance(heard.event, Delivered) else host.timer_cause
            count = max(count, sent + 1)
            break
        number = branch.last_change(winner.id, number)
    return Cursor(branch, count, branch.time_at(count))


def _can_decide(record: Record) -> bool:
    """Return whether an action can decide an election. A client's request only waits for the result."""
    event = record.event
    return (
        isinstance(event, ActionPerformed) and not event.note and not isinstance(event.act, Request)
    )


def _first_count(moment: Moment, server: int, holds: Callable[[Server], bool]) -> int:
    """Return the number of events since which ``holds`` has been true for a server."""
    history, branch = moment.history, moment.branch
    return bisect_left(
        range(moment.count), 1, key=lambda n: holds(history.host_at(branch, server, n).server)
    )
