"""Blame the disks for violations after an action has deleted their data (dissertation §3.8).

Raft assumes stable storage. So the loss of data itself violates no property, but its effects can.
"""

from collections.abc import Iterable

from raftviz.raft.addresses import Naming
from raftviz.sim.host import Host

BROKEN_ASSUMPTION = "An assumption of Raft was broken (stable storage)"

NOT_THE_ALGORITHM = ", not the algorithm"


def with_disk_blame(
    explanation: str, hosts: Iterable[Host], naming: Naming, *, has_bug: bool = False
) -> str:
    """Return the explanation of a violation. If disks have lost data, add the servers and the actions.

    If the algorithm ``has_bug``, the violation can have either cause.
    """
    losses = [
        f"the disk of {naming.name(host.id)} lost data by the action "
        f"“{host.disk.lost_by} {naming.name(host.id)}”"
        for host in hosts
        if host.disk.lost_by
    ]
    if not losses:
        return explanation
    verdict = ", which may be the cause" if has_bug else NOT_THE_ALGORITHM
    return f"{explanation} {BROKEN_ASSUMPTION}{verdict}: {', and '.join(losses)}."
