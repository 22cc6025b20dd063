"""The simulation of a cluster: network, disks, clients, faults and the history of events.

The simulator is a ``World``. It has a queue of pending events: arriving messages, timers and disk writes. It
passes the earliest one to the algorithm in ``raftviz.raft``, queues what follows, and stores the result. Below,
a user's action makes S1 time out, and S2's vote elects it. Users can also enable bugs, or replace rules of the
algorithm. Equal settings and actions give equal events. Time is an integer number of microseconds (``_us``).

>>> from raftviz.core.sim import settings, world
>>> from raftviz.core.sim.actions import apply, types
>>> simulator = world.World.at(world.new_history(settings.Settings(servers=3, seed=1)))
>>> _ = apply.perform(simulator, types.Timeout(1))  # event 0: S1 starts an election
>>> simulator.run_until(28_500)
>>> win = simulator.branch[6]  # the vote that S2 sent in event 5 arrives
>>> win.time_us, type(win.event).__name__, win.part, win.cause, win.because[0].reason.id
(28168, 'Delivered', 1, 5, 'election_won')

Host
    The machine of a server: Raft's state (``host.server``), the disk, the timer, and whether it has crashed.
Part
    A piece of the cluster, by its address: a host (above 0), a client (below 0) or the network (0).
Record
    One stored event, with the one part that it changed. S1 is a candidate in ``win.before``, and then the leader.
Branch
    One timeline of records. An action in the past opens a new branch. All branches form the ``History``.
Moment
    A position in a branch: a ``count`` of events, and a time. The count 7 means "after event 6".
    A moment also says who watches, and what a lesson hides from them.
Recording
    A history from a file or a real cluster. It can lack fields, whose names are then in ``unknown``.
Whiteboard
    The mode without timers, in which messages wait until the user lets them through.
Move
    An action on the whiteboard, with all events that follow from it. Between moves, nothing happens.

Read in this order:

1. What is simulated: ``keyed_random``, ``links.network``, ``links.routes``, ``host``, ``clients.client``.
2. The simulator: ``events``, ``history``, ``world``, and then ``actions`` and ``whiteboard``.
3. As needed, answers about a history: ``members``, ``commit_history``, ``quorum_counts``, ``proof_coverage``.
"""
