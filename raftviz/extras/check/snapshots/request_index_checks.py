"""Compare the indexes and terms in a server's requests with the results of ``Start``."""

from raftviz.extras.check.cluster.apply_watcher import ApplyWatcher, value_text
from raftviz.extras.check.program import value_of
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest


class PositionWatcher:
    """Each method returns what is wrong in a request, as a predicate, or an empty text."""

    def __init__(self, applied: ApplyWatcher) -> None:
        self._applied = applied
        self._campaigns: set[tuple[int, int]] = set()
        self._has_no_ops = False

    def term_at(self, index: int) -> int | None:
        """Return the term of a committed entry, or None if it is unknown."""
        started = self._applied.started.get(self._applied.values.get(index, 0))
        return started.term if started else None

    def in_vote_request(self, server: int, request: RequestVoteRequest) -> str:
        """Judge only the first request of an election, because a repeated request can be old."""
        if (server, request.term) in self._campaigns:
            return ""
        self._campaigns.add((server, request.term))
        index, term, last = (
            request.last_log_index,
            request.last_log_term,
            self._applied.last[server],
        )
        sent = f"sent RequestVote with last index {index}"
        if index < last:
            return f"{sent}, even though its service already had entry {last}"
        if index == last and self.term_at(index) not in (None, term):
            return f"{sent} and last term {term}, but that entry is from term {self.term_at(index)}"
        started = self._applied.started.values()
        if started and not self._has_no_ops and index > max(result.index for result in started):
            return f"{sent}, but no log has that entry"
        return ""

    def in_append_request(self, server: int, request: AppendEntriesRequest) -> str:
        """Ignore heartbeats, because some leaders send them without a meaningful position."""
        for entry in request.entries:
            self._has_no_ops |= entry.command is None
            started = entry.command and self._applied.started.get(value_of(entry.command))
            if started and started.index != entry.index:
                return (
                    f"sent {value_text(started.value)} as entry {entry.index} in AppendEntries, but Start had "
                    f"returned index {started.index} for it"
                )
        index, term = request.prev_log_index, request.prev_log_term
        is_known = request.entries and index <= self._applied.last[server]
        if is_known and self.term_at(index) not in (None, term):
            return (
                f"sent AppendEntries with previous index {index} and previous term {term}, but that entry is "
                f"from term {self.term_at(index)}"
            )
        return ""
