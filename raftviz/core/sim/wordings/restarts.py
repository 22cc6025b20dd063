"""A server that protects an unknown leader has usually just restarted. Choose the form ``exception`` if it has not."""

from collections.abc import Iterable
from itertools import takewhile

from raftviz.core.sim.fault_reasons import RESTART
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import Because


def unless_restarted(because: Because, host: Host, earlier: Iterable[Record]) -> Because:
    """Reword a refusal if a higher term has made the server forget its leader. ``earlier`` is newest first."""
    recent = takewhile(lambda record: record.time_us >= (host.heard_us or 0), earlier)
    if any(record.part == host.id and record.has(RESTART) for record in recent):
        return because
    return tuple(
        it.with_wording("exception") if it.values.get("leader") == 0 else it for it in because
    )
