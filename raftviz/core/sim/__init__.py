"""The simulation of a cluster: network, disks, clients, faults and the history of events.

Equal settings and actions give equal events. Simulated time is an integer number of microseconds (``_us``).

>>> from raftviz.core.sim import settings, world
>>> from raftviz.core.sim.actions import apply, types
>>> simulator = world.World.at(world.new_history(settings.Settings(servers=3, seed=1)))
>>> _ = apply.perform(simulator, types.Timeout(1))  # event 0: S1 starts an election
>>> simulator.run_until(28_500)
>>> win = simulator.branch[6]  # the vote that S2 sent in event 5 arrives
>>> win.time_us, type(win.event).__name__, win.part, win.cause, win.because[0].reason.id
(28168, 'Delivered', 1, 5, 'election_won')

World
    The simulator. It executes the next *pending event*: an arriving message, a timer or a disk write.
Host
    The machine of a server: Raft's state (``host.server``), the disk, the timer, and whether it has crashed.
Flight
    A message in the network, with its sender, its receiver and its times. Event 1 sends two vote requests.
Record
    One event, with the one *part* that it changed: a host (above 0), a client (below 0) or the network (0).
    ``win.before`` is S1 as a candidate, and ``win.after`` is S1 as the leader.
Branch
    One timeline of records. An action in the past opens a new branch. All branches form the ``History``.
    A *recording* is a history from a file or a real cluster, and can have ``unknown`` fields.
Moment
    A position in a branch: a *count* of events, and a time. The count 7 means "after event 6". Its
    ``secrecy`` says what to hide from a student, and its ``staging`` says who watches and what they may do.
Whiteboard
    The mode without timers. A *move* is an action with all its effects. Between moves, the cluster *rests*.
Changed rules
    Built-in bugs, conditions that users write, or their Python functions (*own rules*). If raftviz knows
    why such rules are safe in a run, the run has a *proof*.

Read in this order:

1. What is simulated: ``keyed_random``, ``links.network``, ``links.routes``, ``host``, ``clients.client``.
2. The simulator: ``events``, ``history``, ``world``, and then ``actions`` and ``whiteboard``.
3. As needed, answers about a history: ``members``, ``commit_history``, ``quorum_counts``, ``proof_coverage``.
"""
