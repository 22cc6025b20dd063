"""The delay between committing entries and applying them, on a server with a slow state machine."""

from msgspec.structs import replace

from raftviz.core.sim.host import Host, PendingApply

MOST_PENDING = 100
"""The maximum number of commits that wait separately. Further commits delay the last of them.

Each record contains all waiting commits of a server, so a long delay would otherwise fill the memory.
"""


def with_pending_applies(host: Host, delay_us: int, now_us: int, cause: int) -> Host:
    """Return the host after an event, with a time for each committed entry that it must still apply.

    ``cause`` is the number of the event. If a command has failed, the server tries again after the delay.
    """
    server, pending = host.server, host.applies
    if pending and pending[0].index <= server.last_applied:
        pending = tuple(
            pending_apply for pending_apply in pending if pending_apply.index > server.last_applied
        )
    planned = pending[-1].index if pending else server.last_applied
    if delay_us and server.commit_index > planned:
        due_us = max(now_us + delay_us, pending[-1].due_us if pending else 0)
        pending = (*pending[: MOST_PENDING - 1], PendingApply(server.commit_index, due_us, cause))
    return host if pending is host.applies else replace(host, applies=pending)
