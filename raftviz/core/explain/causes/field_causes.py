"""Find the event that gave a field of a server or client its current value."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.fact_index import Key
from raftviz.core.session.selection import PickedField
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_fields import CLIENT_FIELDS, SERVER_FIELDS
from raftviz.raft.server import PreCandidate


def event_of_field(causality: CausalityIndex, moment: Moment, picked: PickedField) -> int | None:
    """Return the event that last changed a field, or None if no event has changed it."""
    owner, count = picked.owner, moment.count
    if picked.field == "timer":
        host = moment.history.part_at(moment.branch, owner, count)
        return host.timer_cause if isinstance(host, Host) and host.timer_cause >= 0 else None
    events = [
        fact[0]
        for key in _keys(moment, picked)
        if (fact := causality.facts.last(key, count)) is not None
    ]
    return max(events, default=None)


def _keys(moment: Moment, picked: PickedField) -> list[Key]:
    owner = picked.owner
    if owner < 0:
        return [(CLIENT_FIELDS[picked.field].fact, owner)]
    kind = SERVER_FIELDS[picked.field].fact
    if kind == "match":
        return [(kind, owner, picked.of)]
    if kind in ("granted", "refused"):
        servers = moment.history.start.hosts
        role = moment.history.host_at(moment.branch, owner, moment.count).server.role
        kind = f"pre_{kind}" if isinstance(role, PreCandidate) else kind
        return [(kind, owner, voter) for voter in servers]
    # Also find events that decreased the value, such as a crash.
    return [(kind, owner), (kind, "fell", owner), (kind, "cut", owner)]
