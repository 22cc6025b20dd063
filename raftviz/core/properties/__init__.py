"""Check Raft's safety and liveness properties, including the five from Figure 3 of the paper.

The example has four servers, and a bug with which half of the votes win an election:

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

Property
    Something that Raft guarantees, such as Election Safety. The docstring of its check defines it.
Check
    A function that tests one event for one property, and returns a ``CheckFailure`` or None. It runs only
    after certain *changes*: ``election_safety`` runs after ``ELECTED``, so in the events 10 and 16.
Fact
    What a check remembers from an earlier event. Functions named ``note_…`` store facts for the checks.
    The fact "S1 leads term 1" is from event 10, and contradicts the election of S3 in event 16.
Violation
    A failed check, with its property and its event. If changed rules are proven safe for the run, it can be
    only a *difference* from Raft. All other violations are *harmful*.
Suspect
    A possible cause of a violation: a bug, a user's decision, or a broken *assumption* of Raft, such as
    stable storage. A *rerun* simulates the run without the suspect. Here, the bug gets the *blame*.
Operation
    A client's request (its *call*) and the response (its *return*). Linearizability orders the operations.
Ticket
    The response that confirms a passenger's *booking*, such as ``book Ann``. A bug can lose this booking.
Healing
    Ending all faults. Liveness is checked by healing the cluster, and then simulating on until it commits.

Read in this order:

1. ``properties``, ``checker``, ``check_table``, ``branch_facts``, and then the checks in ``log_safety``.
2. More checks: ``leader_completeness`` with ``commit_terms``, ``monotonicity``, ``durability``, ``clients``.
3. Linearizability: ``client_operations``, ``linearizability``, ``log_order``, ``order_search``.
4. As needed: ``healing`` and ``liveness``; ``assumptions``, ``suspects`` and ``rerun``; ``lost_tickets``.
"""
