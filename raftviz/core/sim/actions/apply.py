"""Perform an action on a simulated cluster.

A user can try any action at any time. Some actions have no effect, such as crashing a crashed
server. The history also contains these actions, with a note that says why they had no effect.
"""

from raftviz.core.sim.actions.action import Action, NoEffect
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK, Record
from raftviz.core.sim.links.reach import NO_REACH
from raftviz.core.sim.world import World


def perform(world: World, act: Action) -> Record:
    """Perform an action on the cluster now, and return the new event in the history.

    Raises ActionError if the action names a server that does not exist.
    """
    number = len(world.branch)
    if world.is_resting:
        world.begin_move(NO_REACH)
    try:
        act = act.resolved(world)
        act.perform(world)
    except NoEffect as reason:
        world.record(
            ActionPerformed(act, str(reason), reason.refusal), -1, NETWORK, world.network, ()
        )
    return world.branch[number]


def play_move(world: World, act: Action) -> Record:
    """Perform an action. On the whiteboard, also execute all events that follow from it."""
    record = perform(world, act)
    world.finish_move()
    return record
