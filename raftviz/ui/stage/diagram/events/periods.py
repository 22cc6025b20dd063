"""The periods of a run that the user can choose in the enlarged diagram. A period is a range of events."""

from collections.abc import Sequence

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.messages import PreVoteRequest
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.recent import ChangeIndex
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds
from raftviz.ui.stage.model.messages import shown_term

ELECTION, TERM = "Election of term {}", "Term {}"

_CHANGES_PER_SERVER = 50
"""A period shows at most this many changes per server, because no window has room for more."""


def period_scope(
    now: Moment, period: range, violations: Sequence[Violation], index: ChangeIndex
) -> DiagramScope:
    """Return the scope of a period. It hides the same details as the moment ``now``."""
    most = _CHANGES_PER_SERVER * len(now.servers)
    later = (number for number in index.last(most, period.stop) if number > period.start)
    changes = (period.start, *later)[-most:]
    known = tuple(violation for violation in violations if violation.event < period.stop)
    return DiagramScope(moment_after(now, period.stop), period.start, known, changes=changes)


def named_periods(now: Moment, index: ChangeIndex) -> dict[str, range]:
    """Return the period of each election, and of each term that had a leader, by title."""
    if not shown_kinds(now) >= {Kind.TERM, Kind.WIN}:
        return {}
    starts, wins, pre_votes = dict[int, int](), dict[int, int](), dict[tuple[int, int], int]()
    for number in index.last(now.count, now.count):
        record = now.branch[number]
        if isinstance(host := record.after, Host) and "current_term" not in host.unknown:
            term = shown_term(host)
            if any(isinstance(flight.message, PreVoteRequest) for flight in record.flights):
                pre_votes[host.id, term + 1] = number
            if term > next(reversed(starts), 0):
                starts[term] = pre_votes.get((host.id, term), number)
            if isinstance(host.server.role, Leader) and "role" not in host.unknown:
                wins.setdefault(term, number + 1)
    periods, firsts = dict[str, range](), [*starts.values(), now.count]
    for (term, first), following in zip(starts.items(), firsts[1:], strict=True):
        periods[ELECTION.format(term)] = range(first, wins.get(term, following))
        if term in wins:
            periods[TERM.format(term)] = range(first, max(wins[term], following))
    return {title: period for title, period in periods.items() if period}
