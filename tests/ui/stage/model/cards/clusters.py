"""Clusters that have applied commands, for the tests of state machines and sessions."""

import attrs

from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.raft.cluster import Options
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import a_world, do, run
from tests.ui.worlds import now, step_until


def cluster(*actions, **options):
    world = a_world(3, options=Options(no_op=False, **options))
    return played(world, "timeout S1", *actions)


def played(world, *actions):
    for action in actions:
        do(world, action)
        run(world, 130)
    return world


def repeated(*between, before=()):
    """Return a cluster in which the response to +5 is lost, and the client asks again."""
    world = cluster(*before, machine="counter")
    do(world, "request +5 to S1 from C1")
    step_until(world, lambda it: any(flight.target < 0 for flight in it.flights.values()))
    do(world, "drop ClientResponse S1 -> *", *between)
    return played(world, "wake C1")


def table(world, secrecy=NO_SECRETS):
    return logs_table(stage_state(attrs.evolve(now(world), secrecy=secrecy)))
