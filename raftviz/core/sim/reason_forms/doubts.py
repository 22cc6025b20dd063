"""Decide whether the usual text of a reason could be false in an event."""

from collections.abc import Callable, Mapping
from typing import Any

import msgspec

from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.server_cluster import replaced_rules


class ReasonContext(msgspec.Struct, frozen=True, gc=False):
    """The values of an explanation, and the state after its event."""

    values: Mapping[str, Any]
    hosts: Mapping[int, Host]
    network: Network

    def shares_entry(self, other: int, index: int) -> bool:
        """Return whether another server has the same entry as the server of the event."""
        own, theirs = (shown_log(self.hosts[server]) for server in (self.values["me"], other))
        if index <= max(own.snapshot_index, theirs.snapshot_index):
            return index <= theirs.last_index
        return own.slice(index, index) == theirs.slice(index, index)


Doubt = Callable[[ReasonContext], bool]


def by_own(*rules: str) -> Doubt:
    """Doubt a text if the server of the event has changed one of these rules."""
    return lambda case: (
        not replaced_rules(case.network.variants_of(case.values["me"])).isdisjoint(rules)
    )


def by_any(*rules: str) -> Doubt:
    """Doubt a text if any server has changed one of these rules."""
    return lambda case: not replaced_rules(case.network.all_variants).isdisjoint(rules)


def only_secret(_: ReasonContext) -> bool:
    """Trust a text under each named rule. Only a secret bug needs another text."""
    return False


def names_other_quorum(case: ReasonContext) -> bool:
    """Return whether a text names the votes that Raft needs, although another rule decides."""
    return bool(case.values["majority"]) and by_own("quorum", "has_won")(case)


def lacks_counted_copy(case: ReasonContext) -> bool:
    """Return whether a leader has counted a server that does not store the entry."""
    values = case.values
    servers = values["holders"] if "holders" in values else (values["other"],)
    return not all(case.shares_entry(server, values["index"]) for server in servers)


def commits_unlike_leader(case: ReasonContext) -> bool:
    """Return whether a follower commits an entry that the leader lacks or has not committed."""
    leader, index = case.values["leader"], case.values["index"]
    return case.hosts[leader].server.commit_index < index or not case.shares_entry(leader, index)


def may_follow_other_entries(case: ReasonContext) -> bool:
    """Return whether the logs can differ before the entries that a follower has appended."""
    is_shared = case.shares_entry(case.values["leader"], case.values["first"] - 1)
    return not is_shared or by_any("entries_match", "merge_entries", "entry_term")(case)
