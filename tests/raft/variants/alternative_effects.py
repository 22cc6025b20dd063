"""Moves that show the harm of unsafe alternatives, and measures for harmless ones."""

BOOKED = "elect S1 with S2; request x=1 to S1; copy S1 -> S2"
RESTARTED_VOTER = "elect S1 with S2; crash S2; restart S2; elect S3 with S2"

HARM = {
    "many_votes": ("elect S1 with S2; elect S3 with S2", "election_safety"),
    "own_vote_not_recorded": ("elect S1 with S2; elect S3 with S1", "election_safety"),
    "term_not_increased": ("elect S1 with S2; elect S2 with S3", "election_safety"),
    "responses_are_votes": ("elect S1 with S2; elect S3 with S2", "election_safety"),
    "term_never_saved": (RESTARTED_VOTER, "election_safety"),
    "vote_never_saved": (RESTARTED_VOTER, "election_safety"),
    "log_never_saved": (f"{BOOKED}; crash S2; restart S2; timeout S3; elect S3 with S2", "leader_completeness"),
    "leader_deletes_uncommitted": (f"{BOOKED}; elect S2 with S3", "leader_completeness"),
}  # fmt: skip
"""For some unsafe alternatives, moves on the whiteboard and the property that they violate."""


def most_entries_in_a_request(session):
    flights = (flight for record in session.branch.records() for flight in record.flights)
    return max(len(getattr(flight.message, "entries", ())) for flight in flights)


def rejections(session):
    flights = (flight for record in session.branch.records() for flight in record.flights)
    return sum(not getattr(flight.message, "success", True) for flight in flights)


EFFECTS = {
    "one_entry_per_request": (most_entries_in_a_request, 3, 1),
    "back_by_one_entry": (rejections, 1, 3),
    "next_index_starts_at_one": (rejections, 1, 0),
}
"""For some harmless alternatives, a number in the run ``LAGGING`` with Raft's rule and with the change."""
