"""Check Raft's safety and liveness properties, including the five from Figure 3 of the paper.

A ``Checker`` sees each event once. It finds what the event has changed, and runs only the checks for these
changes. Below, a bug lets two of four votes win an election. In event 10, the checker notes that S1 leads
term 1. In event 16, S3 wins the same term, so the checker reports a violation. Liveness cannot be seen in one
event. To check it, raftviz ends the faults, and simulates on until the cluster commits.

>>> from raftviz.core.properties.checker import Checker
>>> from raftviz.core.sim import settings, world
>>> from raftviz.core.sim.actions import apply, types as acts
>>> history = world.new_history(settings.Settings(servers=4, seed=1))
>>> simulator = world.World.at(history, watcher=(checker := Checker(history)))
>>> bug = acts.EnableVariant("half_of_votes_wins")
>>> for action in acts.Whiteboard(True), bug, acts.Elect(1, (2,)), acts.Elect(3, (4,)):
...     _ = apply.play_move(simulator, action)
>>> [(found.property.name, found.event, found.earlier, found.bugs) for found in checker.violations]
[('election_safety', 16, 10, ('half_of_votes_wins',))]

Check
    A function that tests one event for one property, and returns a ``CheckFailure`` or None.
    Its docstring states what must hold, such as "In each term, at most one server is elected leader."
Change
    A kind of thing that an event has done, such as ``ELECTED``. It decides which checks run.
Fact
    What the checks remember from an earlier event, such as "S1 leads term 1". Functions named ``note_…`` store it.
Branch
    One timeline of numbered events, as in ``core.sim``. Each branch has its own facts and violations.
Violation
    A failed check, with its property and its event. It counts as harmful, unless a user has changed the rules
    of the algorithm, the new rules are proven safe for the run, and the check only shows that they differ.
Suspect
    A possible cause of a violation: a bug, a user's decision, or a fault that Raft assumes never happens, such
    as a disk that loses data. To test a suspect, raftviz simulates the run again without it.
Operation
    A client's request with its response. Linearizability needs an order of operations that explains all results.
Ticket
    In some runs, clients book seats with commands such as ``book Ann``. A ticket is the confirming response.

Begin with ``properties``, ``checker``, ``check_table``, ``branch_facts`` and the checks in ``log_safety``.
More checks are in ``leader_completeness``, ``commit_terms``, ``monotonicity``, ``durability`` and ``clients``.
For linearizability, read ``client_operations``, ``linearizability``, ``log_order`` and ``order_search``.
Read ``healing``, ``liveness``, ``assumptions``, ``suspects``, ``rerun`` and ``lost_tickets`` as needed.
"""
