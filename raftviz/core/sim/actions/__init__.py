"""The actions that a user, a lesson or a script can perform on the simulated cluster.

Below, S1 is elected and then crashes. ``apply.perform`` finds the server that "leader" means, and calls the
action's ``perform``, which changes the cluster and adds a record to the history. A second crash would change
nothing, so the action raises ``NoEffect``. The history then still gets a record, with a note that says why.
``check`` and ``why_not`` tell this in advance. A server that does not exist raises ``ActionError`` instead.

>>> from raftviz.core.sim import settings, world
>>> from raftviz.core.sim.actions import apply, targets, types as acts
>>> simulator = world.World.at(world.new_history(settings.Settings(servers=3, seed=1)))
>>> _ = apply.perform(simulator, acts.Whiteboard(True))
>>> _ = apply.play_move(simulator, acts.Elect(1, receivers=(2,)))
>>> targets.resolve(simulator, "leader")
1
>>> _ = apply.perform(simulator, acts.Crash("leader"))
>>> acts.Crash(1).why_not(simulator)
'S1 has already crashed'

Action
    An immutable value, such as ``Crash(1)``. Its ``word`` ("crash") begins its line in a scenario, and its
    docstring is its help for users. Variables often shorten the name to ``act``.
Target
    How an action names a server: by a number, or by a role such as ``"leader"``.
Link
    One direction between two servers. Actions can cut it, or make it delay, lose or duplicate messages.
Whiteboard
    The mode without timers. It holds each message in flight until a move lets the message through.
Move
    An action on the whiteboard, with all events that follow from it. ``Elect`` includes the vote of S2.
Reach
    The requests that a move lets through. Above, the vote request reaches S2, but not S3.

Read in this order:

1. ``action`` has the base class, ``servers`` has simple examples, and ``apply`` performs an action.
2. ``types`` lists all actions. They are in modules such as ``messages``, ``network`` and ``disks``.
3. For the whiteboard: ``moves``, then ``possible_moves``.
"""
