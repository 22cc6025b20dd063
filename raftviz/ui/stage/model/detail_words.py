"""The wordings of a server's members and state machine. Cards show them, and authors quote them."""

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.members import members_known_to
from raftviz.raft.cluster import Cluster
from raftviz.raft.state_machine import Replica
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display

MACHINE_TITLES = {"seats": "seats sold", "counter": "counter", "lock": "lock"}

LONGEST_VALUE = 80

REMEMBERS = "remembers"

NO_MEMBERS = "doesn't know the members yet"


def has_unrecorded_members(host: Host) -> bool:
    """Return whether a recording does not say which members a server uses."""
    is_stored = shown_log(host).configuration is not None
    return "log" in host.unknown or ("entries" in host.unknown and not is_stored)


def member_wordings(moment: Moment, host: Host, cluster: Cluster) -> tuple[str, ...]:
    """Return the voters and the learners according to the log of a server, the longest wording first."""
    name = moment.naming.name
    if has_unrecorded_members(host):
        return ("members: unknown",)
    members = members_known_to(host, cluster.configuration)
    if members is None:
        return NO_MEMBERS, "hasn't joined"
    old, new = (" ".join(map(name, group)) for group in (members.outgoing, members.voters))
    if not old:
        voters = f"members: {new or 'none'}", counted(len(members.voters), "member")
        if learners := [name(other) for other in members.members if not members.has_vote(other)]:
            noun = "learners" if learners[1:] else "learner"
            return f"{voters[0]} · {noun}: {' '.join(learners)}", *voters
        return voters
    sizes = f"{len(members.outgoing)} old and {counted(len(members.voters), 'new member')}"
    return f"old members: {old} · new: {new}", f"old: {old} · new: {new}", sizes


def applied_wordings(index: int) -> tuple[str, str]:
    """Return up to which index a server has applied its log."""
    if not index:
        return "nothing applied", "none applied"
    return f"applied up to #{index}", f"applied #{index}"


def repeat_wordings(index: int) -> tuple[str, str]:
    """Return that a state machine has skipped the repeated request at an index."""
    return f"skipped #{index}", "skipped"


def value_text(moment: Moment, replica: Replica, key: str) -> str:
    """Return a value as its chip says it. Only a map needs the key."""
    text = replica.values[key]
    if moment.history.settings.options.machine not in MACHINE_TITLES:
        text = f"{key}={text}"
    return for_display(f"{text[:LONGEST_VALUE]}…" if len(text) > LONGEST_VALUE else text)
