"""The list of all reasons: those of the algorithm, of the clients and of faults."""

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.clients import client
from raftviz.raft import reasons as algorithm
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Reason

ALL_REASONS = (
    *(it for module in (faults, extensions, algorithm, client) for it in vars(module).values()
      if isinstance(it, Reason)),
    *faults.LOST.values(),
)  # fmt: skip
"""All reasons with which raftviz explains events, the most important ones first.

Recordings of other programs can contain other reasons.
"""
