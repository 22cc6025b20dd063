"""The actions that a user, a lesson or a script can perform on the simulated cluster.

``core.sim`` introduces the world, its records and the whiteboard. Here, S1 is elected and then crashes:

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
    How an action names a server: by a number, or by a role such as ``"leader"``. To *resolve* is to find it.
Selector
    How an action names a message in flight, such as "the second heartbeat from S1 to S2".
Obstacle
    Why an action would have no effect now, such as the last text above. ``check`` raises it as ``NoEffect``.
    The history still gets a record, with this text as its ``note``. A server that does not exist is an error.
Context
    The hosts, clients, network and messages that ``check`` reads. Above, the simulator is the context.
Move
    An action on the whiteboard, with all events that follow from it. ``Elect`` includes the vote of S2.
Reach
    The requests that a move lets through. Above, the vote request reaches S2, but not S3.
Mishap
    What goes wrong in a move on purpose, such as "lose response" or "hold write".

Read in this order:

1. ``action`` has the base class, ``servers`` has simple examples, and ``apply`` performs an action.
2. ``types`` lists all actions. They are in modules such as ``messages``, ``network`` and ``disks``.
3. For the whiteboard: ``moves``, then ``possible_moves``.
"""
