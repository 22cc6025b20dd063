"""The actions on sites: crash, restart or isolate one, or move a server to another one."""

from typing import ClassVar

import attrs

from raftviz.core.sim.actions.action import (
    Action,
    ActionContext,
    ActionError,
    NoEffect,
    SiteName,
    Target,
    WholeSite,
)
from raftviz.core.sim.actions.network import NetworkAction, SplitAction
from raftviz.core.sim.actions.servers import Crash, Restart
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name


def _servers_in(context: ActionContext, site: str) -> tuple[int, ...]:
    """Return the servers of a site. Raise ActionError if there's no such site."""
    sites = context.network.sites
    if site not in sites.names:
        raise ActionError(sites.unknown_text(site))
    return sites.servers_in(site)


@attrs.frozen
class SiteAction(Action):
    """An action on a whole site. It shares its ``word`` with the same action on one server."""

    site: WholeSite


@attrs.frozen
class EachServerAction(SiteAction):
    """Does the same to each server of a site. Its record is followed by one part for each server."""

    each: ClassVar[type[Crash | Restart]]
    obstacle: ClassVar[str]

    def parts(self, context: ActionContext) -> list[Crash | Restart]:
        """Return the actions on the single servers that would have an effect."""
        actions: list[Crash | Restart] = [
            self.each(server) for server in _servers_in(context, self.site)
        ]
        return [act for act in actions if not act.why_not(context)]

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if no server would change."""
        if not _servers_in(context, self.site):
            raise NoEffect(f"{self.site} has no servers")
        if not self.parts(context):
            raise NoEffect(self.obstacle.format(self.site))

    def perform(self, world: World) -> None:
        """Change all servers at the same time."""
        self.check(world)
        cause = len(world.branch)
        world.record(ActionPerformed(self), -1, NETWORK, world.network, ())
        for act in self.parts(world):
            after, because = act.outcome(world, act.host(world))
            world.record(ActionPerformed(act, is_part=True), cause, after.id, after, because)


@attrs.frozen
class CrashSite(EachServerAction):
    """Crash all servers in a site. Its clients keep running."""

    word = "crash"
    phrase = "crash all servers in {site}"
    activity = Crash.activity
    each = Crash
    obstacle = "all servers in {} have already crashed"


@attrs.frozen
class RestartSite(EachServerAction):
    """Restart the crashed servers in a site."""

    word = "restart"
    phrase = "restart the servers in {site}"
    activity = Restart.activity
    each = Restart
    obstacle = "no server in {} has crashed"


@attrs.frozen
class IsolateSite(SiteAction, SplitAction):
    """Cut a site's servers and clients off from all other sites. They can still reach each other."""

    word = "isolate"
    activity = "isolate servers"

    def _network_after(self, context: ActionContext) -> Network:
        network, servers = context.network, _servers_in(context, self.site)
        if self.site in network.isolated:
            raise NoEffect(f"{self.site} is already isolated")
        if len(network.sites.names) == 1:
            raise NoEffect(f"{self.site} is the only site")
        groups = network.groups_apart(servers, context.hosts)
        return attrs.evolve(network, groups=groups, isolated=network.isolated | {self.site})


@attrs.frozen
class PlaceServer(NetworkAction):
    """Move a server to another site at once. It keeps running, with everything it has stored."""

    target: Target
    site: SiteName = attrs.field(metadata={"after": "in", "said_after": "to"})

    word = "place"
    phrase = "move {target} {site}"
    activity = "move servers to other sites"

    def _network_after(self, context: ActionContext) -> Network:
        server = resolve(context, self.target)
        if server in _servers_in(context, self.site):
            raise NoEffect(f"{name(server)} is already in {self.site}")
        return context.network.with_server_in(server, self.site)
