"""The messages that raftviz has seen in the scripted run."""

import attrs

from raftviz.extras.check.dialect.dialect import MessageFormat
from raftviz.extras.check.dialect.json_values import value_at
from raftviz.extras.check.program import Envelope, ProgramError

SIZE = 3
LONGEST_TIMEOUT_S = 15.0


@attrs.frozen
class ObservedExchange:
    """A request, and the response if it has got one."""

    request: Envelope
    response: Envelope | None = None
    term: int = 0
    """The term of the sender's latest campaign."""


@attrs.define
class ObservedMessages:
    """The messages of the run. If the program fails early, the later lists are empty."""

    vote: MessageFormat = attrs.Factory(MessageFormat)
    """Only the type, and the values that select the request."""
    term_path: str = ""
    """The field of a vote request that contains the term."""
    first_types: set[str] = attrs.Factory(set)
    """The types of the requests with which a server begins to campaign."""
    heartbeat_type: str = ""
    elections: list[list[ObservedExchange]] = attrs.Factory(list)
    """The last vote requests of each candidate with an empty log."""
    leaderships: list[list[ObservedExchange]] = attrs.Factory(list)
    """The later requests of each of these candidates."""
    late_votes: list[Envelope] = attrs.Factory(list)
    """The vote requests of S1 after it has received the commands."""
    stale_votes: list[ObservedExchange] = attrs.Factory(list)
    stale_appends: list[ObservedExchange] = attrs.Factory(list)
    gaps: list[ObservedExchange] = attrs.Factory(list)
    """Late entries, sent to a server with an empty log."""
    repeats: list[ObservedExchange] = attrs.Factory(list)
    """The first entry, sent again to a server that has all entries."""
    errors: list[ProgramError] = attrs.Factory(list)
    failure: ProgramError | None = None
    """The first error in the ordinary part of the run, before raftviz provoked refusals."""

    def term_of(self, vote: Envelope) -> int:
        """Return the term of a vote request, or 0."""
        term = value_at(vote.body, self.term_path)
        return term if type(term) is int else 0

    def is_campaign(self, request: Envelope) -> bool:
        """Return whether a request belongs to an election, as far as the run has shown."""
        if request.type == self.heartbeat_type:
            return False
        return request.type in self.first_types or "vote" in request.type.lower()
