"""What a recording shows of a server that runs the program: only what its own messages prove or claim."""

from collections.abc import Iterable, Sequence

import attrs

from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.extras.check.transcript import MOST_UNSEEN, AnyMessage, Event, EventKind
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.rules import merge_entries

_FIGURE_8 = "own-term-only"


@attrs.define
class ShownState:
    """The state of a server that runs the program. None means that a value is unknown."""

    server: int
    snapshot_terms: dict[int, int] = attrs.Factory(dict)
    """For the snapshots of all copies, the last index and its term."""
    role: str | None = None
    term: int | None = None
    voted_for: int | None = None
    log: Log | None = None
    """If only the end of the log is known, the earlier entries look like a snapshot."""
    commit_index: int | None = None
    last_applied: int | None = None
    campaign_term: int = 0
    """The term of the server's last election since its start."""
    broken_rule: str = ""
    """The id of the rule that the next event breaks, or an empty text."""
    served: list[range] = attrs.Factory(list)
    """The indexes that the service has received since the start. Those of a snapshot begin at 0."""
    has_positions: bool = True
    """Whether the service has the indexes of the log. Some programs do not count their no-ops."""
    _offered: int = 0
    """The last index of the last snapshot that has arrived."""
    _highest_term: int = 0
    _led_term: int = 0
    _confirmed: Log = attrs.Factory(Log)
    """The last known log. After a restart, it is shown again if the server claims to have it."""

    def follow(self, event: Event) -> None:
        """Update the state after an event of the server.

        Programs repeat old requests, so a stale request shows nothing, unless it is the mistake.
        """
        if event.kind is EventKind.RESTART:
            self.role = self.term = self.voted_for = self.log = None
            self.commit_index = self.last_applied = None
            self.campaign_term = self._highest_term = self._offered = 0
            self.served = []
        elif event.kind is EventKind.APPLY:
            self._apply(event)
        elif event.kind is EventKind.SNAPSHOT:
            self._compact(event.index, self._confirmed.term_at(event.index))
        elif event.kind is EventKind.APPLY_SNAPSHOT:
            self._apply_snapshot(event.index)
        elif event.kind is EventKind.DELIVER and event.message is not None:
            response = event.sends[0].message if event.sends else None
            self._receive(event.message.sender, event.message.message, response)
            if event.index:
                self._apply_snapshot(event.index, has_just_arrived=True)
        else:
            for sent in event.sends:
                is_mistake = self.broken_rule and isinstance(sent.message, RequestVoteRequest)
                if is_mistake or sent.message.term >= self._highest_term:
                    self._send(sent.message)
        self._commit_snapshot()

    def _commit_snapshot(self) -> None:
        if self.log is not None and (index := self.log.snapshot_index) in self.snapshot_terms:
            self.commit_index = max(self.commit_index or 0, index)
            self.last_applied = max(self.last_applied or 0, index)

    def reveal(self, before: Log | None, lost: Sequence[Entry], probe: Iterable[Event]) -> None:
        """Show the log as the probe has found it. ``before`` is the log before the guilty event."""
        logs = [log for log in (self._confirmed, before) if log is not None]
        if before and before.snapshot_index < (end := logs[0].snapshot_index) < before.last_index:
            logs[1] = Log(
                [entry for entry in before if entry.index > end], end, logs[0].snapshot_term
            )
        requests = (sent.message for event in probe for sent in event.sends)
        if claim := next(
            (message for message in requests if isinstance(message, RequestVoteRequest)), None
        ):
            index, term = claim.last_log_index, claim.last_log_term
            self._confirmed = next((log for log in logs if log.term_at(index) == term), logs[0])
            self._claim(index, term)
        elif lost and (first := min(entry.index for entry in lost)) > logs[0].snapshot_index:
            self.log = self._confirmed = logs[0].truncate_from(first)
        self._commit_snapshot()
        if self.log is not None and self.log.last_index < (self.commit_index or 0):
            self.commit_index = self.last_applied = None

    def _enter(self, term: int | None) -> None:
        if term != self.term:
            self.term, self.voted_for = term, None
            self.role = "follower" if term and self.role == "follower" else None
        self._highest_term = term or self._highest_term

    def _receive(self, sender: int, message: AnyMessage, response: AnyMessage | None) -> None:
        """Some programs write the term into a response before they adopt the term of the request."""
        if isinstance(message, InstallSnapshotRequest):
            self.snapshot_terms[message.last_included_index] = message.last_included_term
            self._offered = message.last_included_index
        if isinstance(response, RequestVoteResponse) and response.vote_granted:
            is_new_term = message.term != self.term
            self._enter(max(message.term, response.term))
            self.role = "follower" if is_new_term else self.role
            self.voted_for = sender
        elif isinstance(response, AppendEntriesResponse) and response.success:
            assert isinstance(message, AppendEntriesRequest)
            self._enter(max(message.term, response.term))
            self.role = "follower"
            if message.prev_log_index == self._offered > self._confirmed.last_index:
                self._compact(self._offered)
            if not self._store(message) and message.entries:
                self.log = None
        elif response is not None and response.term >= max(message.term, 0):
            self._enter(response.term)
        elif self.term is not None and message.term > self.term:
            self._enter(None)

    def _send(self, request: AnyMessage) -> None:
        if isinstance(request, RequestVoteRequest) and request.term > self.campaign_term:
            self._enter(request.term)
            self.role, self.voted_for, self.campaign_term = "candidate", self.server, request.term
            self._claim(request.last_log_index, request.last_log_term)
        elif isinstance(request, AppendEntriesRequest):
            self._enter(request.term)
            self.role, self._led_term = "leader", request.term
            self._add_unseen(request.prev_log_index, request.prev_log_term)
            self._store(request)
            self._commit(min(request.leader_commit, self._confirmed.last_index))

    def _store(self, request: AppendEntriesRequest) -> bool:
        """Add the entries of a request, and return whether they follow an entry of the log."""
        index, log = request.prev_log_index, self._confirmed
        if index >= log.snapshot_index:
            if index and log.term_at(index) != request.prev_log_term:
                return False
        elif log.snapshot_index not in self.snapshot_terms:
            return False
        entries = tuple(entry for entry in request.entries if entry.index > log.snapshot_index)
        self._confirmed = merge_entries(log, entries)
        if self.log is not None or request.last_new_index == self._confirmed.last_index:
            self.log = self._confirmed
        return True

    def _add_unseen(self, index: int, term: int) -> None:
        unseen = range(self._confirmed.last_index + 1, index + 1)
        if term == self._led_term > 0 and index <= self._confirmed.last_index + MOST_UNSEEN:
            entries = [Entry(index, term, UNKNOWN_COMMAND) for index in unseen]
            self._confirmed = self._confirmed.append(entries)

    def _claim(self, index: int, term: int) -> None:
        """Let the log end with this entry."""
        self._add_unseen(index, term)
        log = self._confirmed
        if index <= 0:
            log = Log()
        elif index > log.snapshot_index and log.term_at(index) == term:
            log = log.truncate_from(index + 1)
        else:
            log = Log((), index, term)
        self.log = self._confirmed = log

    def _compact(self, index: int, term: int | None = None) -> None:
        """Let a snapshot replace the entries up to this index."""
        log = self._confirmed
        if index <= log.snapshot_index or not self.has_positions:
            return
        own = log.term_at(index)
        term = term or self.snapshot_terms.get(index, own)
        if term is None:
            self.log = None
        else:
            self.snapshot_terms.setdefault(index, term)
            self.log = self._confirmed = log.compact(index) if own == term else Log((), index, term)

    def _apply_snapshot(self, index: int, *, has_just_arrived: bool = False) -> None:
        """After an installation, no message shows yet whether the server has kept the later entries."""
        is_open = has_just_arrived and self._last_served < index < self._confirmed.last_index
        self.served.append(range(max(index, 0) + 1))
        self._compact(index)
        self.log = None if is_open else self.log

    @property
    def _last_served(self) -> int:
        return self.served[-1][-1] if self.served else 0

    def _apply(self, event: Event) -> None:
        first = max(event.index - event.count + 1, 1)
        has_gap = bool(self.served) and first > self._last_served + 1
        self.served += [range(first, event.index + 1)] if event.index > 0 else []
        indexes = [entry.index for entry in self.log or () if entry.command == event.command] or [0]
        index = event.index if event.index in indexes else indexes[0]
        self.has_positions &= 0 in (index, event.index) or index == event.index
        if index and self._commit(index) and not has_gap:
            self.last_applied = max(self.last_applied or 0, index)

    def _commit(self, index: int) -> bool:
        """Raise the commit index to this lower bound, and return whether it is now at least so high.

        A leader's bound in an earlier term looks like the mistake of Figure 8, so only this mistake shows it.
        """
        is_old = self.role == "leader" and self._confirmed.term_at(index) not in (None, self.term)
        if not is_old or not index or self.broken_rule == _FIGURE_8:
            self.commit_index = max(self.commit_index or 0, index)
        return index <= (self.commit_index or 0)
