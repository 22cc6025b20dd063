"""Choose the sentence for a server that ignores vote requests although it knows no leader.

The usual sentence says that the server has just restarted. If it has not, the form ``exception`` is used.
"""

from collections.abc import Iterable
from itertools import takewhile

from raftviz.core.sim.fault_reasons import RESTART
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import Because


def unless_restarted(because: Because, host: Host, earlier: Iterable[Record]) -> Because:
    """Choose the form ``exception`` if a server forgot its leader because of a higher term, and not in a restart.

    ``earlier`` holds the records of the previous events, the newest first.
    """
    recent = takewhile(lambda record: record.time_us >= (host.heard_us or 0), earlier)
    if any(record.part == host.id and record.has(RESTART) for record in recent):
        return because
    return tuple(
        it.with_wording("exception") if it.values.get("leader") == 0 else it for it in because
    )
