"""Counts what two compared runs did on the way, without the code that the sentence uses."""

import re
from itertools import pairwise

from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.linked_cursors import LinkedCursors
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import State
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.server import Candidate, Leader

TALLY = re.compile(r"“([AB])” has had ([\d,]+) ([a-z ]+?)s? and the other run ([\d,]+|none)")
_OTHER = {"A": "B", "B": "A"}


def _totals(cursor: HistoryCursor, count: int) -> dict[str, int]:
    """Return the numbers for the first ``count`` events of a run."""
    winners, contested, answered = {}, set(), {}
    for record in cursor.branch.records(0, count):
        after = record.after
        if isinstance(after, Client):
            answered[after.id] = after.answered
        elif isinstance(after, Host) and isinstance(after.server.role, Leader):
            winners.setdefault(after.server.current_term, after.id)
        elif isinstance(after, Host) and isinstance(after.server.role, Candidate):
            contested.add(after.server.current_term)
    still_open = _open_terms(cursor.history.state_at(cursor.branch, count))
    return {
        "leader change": sum(old != new for old, new in pairwise(winners.values())),
        "failed election": len(contested - winners.keys() - still_open),
        "answered request": sum(answered.values()),
    }


def _open_terms(state: State) -> set[int]:
    return {
        host.server.current_term
        for host in state.hosts.values()
        if host.status is not CRASHED and isinstance(host.server.role, Candidate)
    }


def tallies(cursor: HistoryCursor, shared: int) -> dict[str, int]:
    """Return the numbers for the events after the first ``shared``, by their noun."""
    before, now = _totals(cursor, min(shared, cursor.count)), _totals(cursor, cursor.count)
    return {noun: now[noun] - before[noun] for noun in now}


def false_tallies(sentence: str, beside: LinkedCursors) -> list[str]:
    """Return the counts in a sentence about the runs “A” and “B” that their records contradict."""
    cursors = dict(zip("AB", beside.cursors, strict=True))
    return [
        f"{run}: {number} {noun}"
        for name, many, noun, few in TALLY.findall(sentence)
        for run, number in ((name, many), (_OTHER[name], few.replace("none", "0")))
        if tallies(cursors[run], beside.comparison.shared)[noun] != int(number.replace(",", ""))
    ]
