"""What the logs of etcd and hashicorp/raft have in common: lines, and the events that cause them."""

from collections import defaultdict

import attrs

from raftviz.core.sim.events import Delivered
from raftviz.raft.server import Candidate, Follower, Leader, PreCandidate

ROLES = {
    Follower: "follower",
    PreCandidate: "pre-candidate",
    Candidate: "candidate",
    Leader: "leader",
}


@attrs.frozen
class LogLine:
    """A line of a log, before it has a format."""

    time_us: int
    server: int
    process: int
    level: str
    """The level, or "" for a line of a banner, which has neither a level nor a time."""
    source: str
    message: str
    fields: dict
    term: int
    """The true term of the server after the event."""
    role: str
    """The true role of the server after the event."""


@attrs.frozen
class Step:
    """An event in which a running server handled a message or a timeout."""

    me: int
    before: object
    after: object
    sender: int
    message: object
    sent: tuple
    reasons: frozenset
    """The reasons that the algorithm gives for its reaction."""

    @classmethod
    def of(cls, record):
        flight = record.event.flight if isinstance(record.event, Delivered) else None
        return cls(
            record.part,
            record.before.server,
            record.after.server,
            flight.source if flight else 0,
            flight.message if flight else None,
            record.flights,
            frozenset(explanation.reason.id for explanation in record.because),
        )

    @property
    def old_role(self):
        return ROLES[type(self.before.role)]

    @property
    def role(self):
        return ROLES[type(self.after.role)]

    @property
    def term(self):
        return self.after.current_term

    def has(self, *reasons):
        return any(reason.id in self.reasons for reason in reasons)


def duration_text(duration_us):
    """Return a duration as Go writes it."""
    return f"{duration_us / 1e6:.6f}s" if duration_us >= 1e6 else f"{duration_us / 1e3:.3f}ms"


class ProgramLog:
    """Collects the lines that the servers of one cluster write."""

    def __init__(self, view, truth, chance):
        self.view, self.truth, self.chance = view, truth, chance
        self.identities = view.identities
        self.lines = defaultdict(list)
        """The lines of each server."""

    def write(self, server, level, source, message, fields=None, *, ago_us=0):
        lines, state = self.lines[server], self.view.server(server)
        time_us = self.view.now - ago_us
        if lines:
            time_us = max(time_us, lines[-1].time_us + 7)
        role = ROLES[type(state.role)]
        process = 1_000 * server + len(self.truth.events["started", server])
        lines.append(
            LogLine(
                time_us,
                server,
                process,
                level,
                source,
                message,
                fields or {},
                state.current_term,
                role,
            )
        )

    def note_unreachable(self, server):
        """Note that a line reports a real failure to reach a server, which may have ended by now."""
        self.truth.add_event("unreachable", server, self.view.now)
