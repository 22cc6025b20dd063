"""Decide whether a sentence can rely on the guarantees of Raft."""

from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import servers_with_lost_data
from raftviz.core.sim.server_cluster import replaced_rules


def guarantees_hold(moment: Moment) -> bool:
    """Return whether the servers are known to follow the rules, and no disk has lost data."""
    history = moment.history
    if history.needs_own_rules or history.is_recording or moment.network.breaks_rules:
        return False
    return not servers_with_lost_data(hosts_at(moment).values())


def has_secret_bug(moment: Moment) -> bool:
    """Return whether a bug is enabled that students must find. Then each rule can be the wrong one."""
    return bool(moment.variants) and (moment.history.is_bug_hunt or moment.hides_bug)


def may_cite(moment: Moment, server: int, *rules: str) -> bool:
    """Return whether a server is known to follow Raft in these functions of ``Rules``."""
    changed = replaced_rules(moment.network.variants_of(server))
    return changed.isdisjoint(rules) and not has_secret_bug(moment)
