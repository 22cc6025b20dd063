"""Clusters with a checker, and forged records that violate the rules of the algorithm."""

from collections.abc import Callable
from typing import Any

import attrs
from msgspec.structs import replace

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Property, Violation
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.world import World
from raftviz.raft.messages import Message
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.server import Persistent
from tests.core.sim.worlds import a_world, do, run, wait


@attrs.frozen
class WatchedWorld:
    """A simulated cluster, and a checker that has checked all its events."""

    world: World
    checker: Checker

    @property
    def violated(self) -> set[str]:
        """Return the names of the violated properties."""
        return {violation.property.name for violation in self.checker.violations}

    def first(self, violated: Property) -> Violation:
        """Return the first violation of a property, and check its explanation."""
        violation = next(v for v in self.checker.violations if v.property is violated)
        assert violation.earlier < violation.event
        assert violation.explanation.endswith(".")
        assert all(f"S{server}" in violation.explanation for server in violation.servers)
        return violation

    def forge(self, server: int, disk: Persistent | None = None, **changes: Any) -> None:
        """Append a record that gives a server or its disk a forged state."""
        host = self.world.hosts[server]
        after = replace(host, server=attrs.evolve(host.server, **changes))
        if disk is not None:
            after = replace(after, disk=replace(host.disk, durable=disk))
        self.world.record(Wrote(server), -1, server, after, ())

    def say(self, source: int, target: int, message: Message) -> None:
        """Append a record in which a server sends a forged message."""
        self.world.send(source, target, message)
        self.world.record(Wrote(source), -1, source, self.world.hosts[source], ())


def watched(servers: int = 3, rules: Rules = RULES, **changes: Any) -> WatchedWorld:
    """Return a new cluster with a checker."""
    world = a_world(servers, rules=rules, **changes)
    checker = Checker(world.history)
    world.watcher = checker
    return WatchedWorld(world, checker)


def watched_with_leader(servers: int = 3, rules: Rules = RULES, **changes: Any) -> WatchedWorld:
    """Return a cluster with the leader S1, in which all servers have committed x=1 as entry 2."""
    it = watched(servers, rules, **changes)
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1")
    do(it.world, "request x=1 to S1")
    wait(it.world, f"S1.last_applied >= {1 + it.world.settings.options.no_op}")
    run(it.world, 120)
    return it


def rules_with(**rule: Callable[..., Any]) -> Rules:
    """Return the correct rules, except for the given replacements."""
    return attrs.evolve(RULES, **rule)
