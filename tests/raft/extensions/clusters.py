"""Simulated clusters for the tests of the extensions, with their options and some look-ups."""

from typing import Any

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.reasons import Reason
from raftviz.raft.server import Leader, role_name
from tests.core.sim.worlds import a_world, do, run, wait


def cluster_with(servers: int = 3, members: int = 0, leader: int = 1, **options: Any) -> World:
    """Return a cluster in which ``leader`` was elected and all is quiet. All properties are checked."""
    world = a_world(servers, members=members, options=Options(**options))
    world.watcher = Checker(world.history)
    do(world, f"timeout S{leader}")
    wait(world, f"leader == S{leader}")
    run(world, 100)
    return world


def leaders(world: World) -> list[int]:
    """Return the running servers that are leaders."""
    return [
        host.id
        for host in world.hosts.values()
        if host.is_up and isinstance(host.server.role, Leader)
    ]


def roles(world: World) -> list[str]:
    """Return the names of the roles of all servers."""
    return [role_name(host.server) for host in world.hosts.values()]


def terms(world: World) -> list[int]:
    """Return the current terms of all servers."""
    return [host.server.current_term for host in world.hosts.values()]


def members(world: World, server: int) -> str:
    """Return the latest configuration that a server knows, as text."""
    return world.cluster.configuration_of(world.hosts[server].server).text


def reasons(world: World, since: int = 0) -> set[Reason]:
    """Return the reasons of all events since event number ``since``."""
    return {because.reason for record in world.branch.records(since) for because in record.because}


def violations(world: World) -> list[str]:
    """Return the names of the violated properties."""
    checker = world.watcher
    assert isinstance(checker, Checker)
    return [violation.property.name for violation in checker.violations]
