"""Find out whether a bug breaks Raft, and show a run where it does.

``random`` tries random runs until one violates a property, then shrinks that run. ``exhaustive`` visits every
state within given bounds. Both take a ``SearchGoal`` (``run_plan``) and return a ``SearchFinding`` (``results``),
which holds any counterexample as a ``.raft`` session. ``search_process`` runs a search in its own process.

``verdict`` judges changed rules. It calls them unsafe only if it has a run that shows the harm, and safe only
if it has an argument. Anything else is unknown, even after a search that found nothing.
"""
