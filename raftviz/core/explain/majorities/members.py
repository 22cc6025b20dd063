"""The groups of a change of the members: both lists of voters, and a majority of each (§6)."""

from collections.abc import Collection, Iterable

from raftviz.core.explain.findings.member_changes import server_list
from raftviz.core.explain.findings.relevance import are_members_settled
from raftviz.core.explain.majorities.argument import (
    POSSIBLE_MAJORITY,
    MajorityArgument,
    ServerGroup,
    premises_of,
)
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.raft.addresses import Naming
from raftviz.raft.quorum import Configuration, is_quorum
from raftviz.raft.sentences import say

OLD_TINT, NEW_TINT = -1, -2
"""They take the place of a group's term, because a list of voters belongs to no term."""


def voter_groups(old: Collection[int], new: Collection[int], naming: Naming) -> MajorityArgument:
    """Return the old and the new voters. The larger list comes first, because it lies below the other."""
    groups = [
        ServerGroup(frozenset(voters), f"{age}: {server_list(voters, naming)}", tint)
        for age, voters, tint in (("new", new, NEW_TINT), ("old", old, OLD_TINT))
    ]
    groups.sort(key=lambda group: -len(group.servers))
    return MajorityArgument(tuple(groups), 0, say(""))


def member_majorities(moment: Moment) -> MajorityArgument | None:
    """Return a majority of the latest list in use, and of an older one. They share as few servers as possible.

    The older list is the first whose own users are a majority of it, or else the previous one.
    If all servers use one joint list, these are majorities of its two halves.
    """
    hosts, first = moment.state.hosts, moment.history.cluster.configuration
    if are_members_settled(moment, hosts, first):
        return None
    users: dict[Configuration, list[int]] = {}
    latest = {at: (shown_log(hosts[at]).configurations or ((0, first),))[-1] for at in hosts}
    for server, (_, members) in sorted(latest.items(), key=lambda item: item[1][0]):
        if members.has_vote(server):
            users.setdefault(Configuration(members.voters, members.outgoing), []).append(server)
    lists = [*users]
    if len(lists) == 1 and lists[0].outgoing:
        lists = [Configuration(lists[0].outgoing), Configuration(lists[0].voters)]
    if len(lists) < 2:
        return None
    *earlier, new = lists
    old = next((it for it in earlier if is_quorum({*users.get(it, ())}, it)), earlier[-1])
    older = _majority(old, new.members, users.get(old, ()))
    newer = _majority(new, older, users.get(new, ()))
    # The majority of a joint list may never have confirmed anything.
    groups = (
        ServerGroup(newer, POSSIBLE_MAJORITY if new.outgoing else "new majority", NEW_TINT),
        ServerGroup(older, POSSIBLE_MAJORITY if old.outgoing else "old majority", OLD_TINT),
    )
    witness = min(older & newer, default=0)
    return MajorityArgument(groups, witness, say(""), "§6", premises_of(moment.state))


def _majority(
    members: Configuration, avoided: Collection[int], preferred: Iterable[int]
) -> frozenset[int]:
    """Return a majority in which each server is needed."""
    chosen, users = {*members.members}, {*preferred}
    for server in sorted(chosen, key=lambda at: (at not in avoided, at in users, -at)):
        if is_quorum(chosen - {server}, members):
            chosen.remove(server)
    return frozenset(chosen)
