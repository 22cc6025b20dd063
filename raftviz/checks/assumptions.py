"""Say in a violation that the run broke an assumption of Raft, such as stable storage (dissertation §3.8).

A broken assumption itself violates no property, but its effects can. Lost data can explain each later
violation. An unsafe lease explains only stale reads, so the checks of reads find it (``leases``).
"""

from collections.abc import Iterable

import attrs

from raftviz.checks.properties import BrokenAssumption, Violation
from raftviz.raft.addresses import Naming
from raftviz.sim.history import History
from raftviz.sim.host import Host
from raftviz.sim.network import Network

BROKEN_ASSUMPTION = "An assumption of Raft was broken"

STABLE_STORAGE = "stable storage"

NOT_THE_ALGORITHM = ", not the algorithm"


def with_blame(
    violation: Violation, history: History, hosts: Iterable[Host], network: Network
) -> Violation:
    """Return the violation with the broken assumption in its explanation, if there is one.

    If the algorithm has a bug, the violation can have either cause.
    """
    broken = violation.assumption or _lost_data(hosts, history.naming)
    if broken is None:
        return violation
    has_bug = history.own_rules or network.all_variants
    verdict = ", which may be the cause" if has_bug else NOT_THE_ALGORITHM
    blame = f"{BROKEN_ASSUMPTION} ({broken.name}){verdict}: {broken.cause}."
    explanation = f"{violation.explanation} {blame}"
    return attrs.evolve(violation, explanation=explanation, assumption=broken)


def _lost_data(hosts: Iterable[Host], naming: Naming) -> BrokenAssumption | None:
    losses = [
        f"the disk of {naming.name(host.id)} lost data by the action "
        f"“{host.disk.lost_by} {naming.name(host.id)}”"
        for host in hosts
        if host.disk.lost_by
    ]
    return BrokenAssumption(STABLE_STORAGE, ", and ".join(losses)) if losses else None
