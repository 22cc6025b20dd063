"""Which list of members a server uses: the latest one in its own log, committed or not (§6)."""

from raftviz.core.explain.findings.member_changes import list_lines
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.members import members_known_to
from raftviz.ui.stage.model.cards.waits import NotePart
from raftviz.ui.stage.model.detail_words import has_unrecorded_members, member_wordings
from raftviz.ui.stage.model.state import StageState


class UsedList(NotePart):
    """The members of a server in words, and the pointer that replaces these words on its card.

    The pointer reads ``at_tile`` below the tile at ``entry_index``, and ``alone`` if no tile names the members.
    """

    entry_index: int
    at_tile: str
    alone: str


def used_list(state: StageState, host: Host) -> str:
    """Return the list that a server uses. If it is unknown, return only words."""
    cluster, log = state.backdrop.around.cluster, shown_log(host)
    words, *shorter = member_wordings(state.moment, host, cluster)
    members = members_known_to(host, cluster.configuration)
    if members is None or has_unrecorded_members(host):
        return NotePart(words, *shorter) if shorter else words
    used, lines = UsedList(words, *shorter), list_lines(members, state.moment.naming)
    index = log.configurations[-1][0] if log.configurations else 0
    used.entry_index = index if index > log.snapshot_index else 0
    used.at_tile = "uses both lists" if members.outgoing else f"uses {lines[0]}"
    used.alone = f"uses {' '.join(lines)}"
    return used
