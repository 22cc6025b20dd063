"""Choose the sentence forms ``fact`` and ``alone`` for the reasons that have them.

The choice is stored among the values of an explanation. So adding a reason to ``WITH_FACT`` or ``WITH_ALONE`` changes
the traces of runs.
"""

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.clients import client as clients
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation

WITH_FACT = frozenset({
    why.WIN_ELECTION, why.GRANT_VOTE, why.REFUSE_VOTE_ALREADY_VOTED, why.REFUSE_VOTE_GOOD_LOG, why.COUNT_VOTE,
    why.LEADER_COMMITS, why.DELETE_ENTRIES, why.DELETE_BEFORE_CONFLICT, why.INSTALL_AND_DELETE, why.LEADER_APPENDS,
    why.STORE_ENTRIES, why.COUNT_COPY, extensions.REFUSE_PRE_VOTE_GOOD_LOG, extensions.ASK_SUCCESSOR, faults.CRASH,
    faults.CRASH_DURING_WRITE, faults.START_EMPTY, faults.WIPE, faults.RESTORE_BACKUP, faults.PART_WRITTEN,
    clients.DONE,
})  # fmt: skip

WITH_ALONE = frozenset({
    why.WIN_ELECTION, why.START_ELECTION, why.LEADER_COMMITS, why.LEADER_APPENDS, why.GATHER, why.SEND_HEARTBEAT,
    why.SEND_BATCH, why.NOTHING_GATHERED,
})  # fmt: skip


def as_fact(because: Explanation) -> Explanation:
    """Return an explanation that says only what happened."""
    return because.marked("fact") if because.reason in WITH_FACT else because


def as_alone(because: Explanation) -> Explanation:
    """Return an explanation for a cluster with only one server."""
    return because.marked("alone") if because.reason in WITH_ALONE else because
