"""Decide who takes each server's part in a new cluster, so that the same failure hits the same sites."""

from collections.abc import Iterable

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.tools.futures.failure import is_healthy


class NoCounterpartError(ValueError):
    """The new cluster doesn't have a server that the runs need. The message is a sentence for the row."""


def is_like_new(start: Moment) -> bool:
    """Return whether settings alone describe the cluster, apart from its logs."""
    state, network, usual = start.state, start.network, start.grown_settings.configuration
    are_members_usual = all(
        host.server.log.configuration in (None, usual) for host in state.hosts.values()
    )
    is_uneven = network.overrides or network.server_variants or network.links
    # The file of a new cluster can't contain a user's rules, and it would name a hidden bug.
    history = start.history
    is_private = history.needs_own_rules or history.is_bug_hunt or history.hidden_variants
    return are_members_usual and is_healthy(state) and not (is_uneven or is_private)


class ServerPairing:
    """Pairs the servers of an ``old`` cluster with those of a ``new`` one, in the order in which they're asked for."""

    def __init__(self, old: Settings, new: Settings) -> None:
        self._old, self._new = old, new
        self._found: dict[int, int] = {}

    def server(self, old: int) -> int:
        """Return a server at the same site that has no other part yet. Raises NoCounterpartError."""
        if old not in self._found:
            site = self._old.sites.site_of(old)
            near = _servers_in(self._new, site)
            if not near:
                raise NoCounterpartError(
                    f"{site} has no server here, so the leader or the failure can't be there."
                )
            free = [server for server in near if server not in self._found.values()]
            if not free:
                where = f" in {site}" if site else ""
                raise NoCounterpartError(f"There are too few servers{where} for this failure.")
            self._found[old] = old if near == _servers_in(self._old, site) else free[0]
        return self._found[old]

    def action(self, act: acts.Action) -> acts.Action:
        """Return the same fault or repair for the new cluster. Raises NoCounterpartError."""
        if not isinstance(act, acts.Partition):
            return act.with_targets(lambda it: self.server(it) if isinstance(it, int) else it)
        groups = [{it for it in group if isinstance(it, int)} for group in act.groups]
        if not act.one_way and sum(map(len, groups)) == self._old.servers:
            groups.remove(max(groups, key=len))  # the servers that are left out form this side
        return attrs.evolve(act, groups=tuple(tuple(self._side(group)) for group in groups))

    def _side(self, group: set[int]) -> Iterable[int]:
        """A side that has a whole site gets that whole site again."""
        whole = [site for site in self._old.sites if site.servers and {*site.servers} <= group]
        rest = group.difference(*(site.servers for site in whole))
        in_sites = (server for site in whole for server in _servers_in(self._new, site.name))
        return *in_sites, *map(self.server, sorted(rest))


def _servers_in(settings: Settings, site: str) -> tuple[int, ...]:
    return settings.sites.servers_in(site) if site else tuple(range(1, settings.servers + 1))
