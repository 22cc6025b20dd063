"""Finds out whether an action would be refused, before it changes the session."""

from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.world import World


def refusal_of(session: Session, act: acts.Action, after: tuple[acts.Action, ...] = ()) -> str:
    """Return why an action is forbidden or has no effect ``after`` those that prepare it, or an empty text.

    The action is tried on a branch that no history keeps. A recording or a real cluster refuses it in ``dispatch``.
    """
    moment = session.moment
    if moment.history.is_recording:
        return ""
    permissions = moment.permissions
    needed = (word for action in (*after, act) for word in action.needed_permissions)
    if permissions.is_strict and not permissions.forbidden.isdisjoint(needed):
        return permissions.why_forbidden
    world = World.aside(moment)
    if session.waits_for_move(act):
        world.finish_move()
    try:
        for preparation in after:
            perform(world, preparation)
        act.check_names(len(world.hosts))
        record = perform(world, act)
    except ActionError as error:
        return str(error)
    assert isinstance(record.event, ActionPerformed)
    if record.because and moment.staging.is_lesson and not after:
        return ""  # A task can ask for the event in which a leader rejects a change.
    return record.event.note_words(moment.naming)
