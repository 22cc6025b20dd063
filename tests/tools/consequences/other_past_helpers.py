"""Helpers and samples that `test_other_past.py` shares with other tests."""

from tests.tools.consequences.campaign import session_after
from tests.tools.consequences.moves_helpers import decisions_in

CALM = "raft 1\ncluster 5 seed=7\nrun 600ms\nrequest x=1\nrun 100ms"


def last_decision(scenario, name):
    """Return the checker, the position and the last such decision about a request with entries."""
    session = session_after(scenario)
    *_, (start, decision) = (
        (start, decision)
        for start, decision in decisions_in(session)
        if decision.name == name and getattr(decision.flight.message, "entries", ())
    )
    return session.checker, start, decision
