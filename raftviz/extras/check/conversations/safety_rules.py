"""The rules that the tested server must follow in every conversation.

A random conversation leaves much of the server's state open: it can have entries that it never sent, and
it can ignore or forget a term. So these rules rely only on what the server has confirmed to other servers.
"""

from collections import defaultdict
from collections.abc import Sequence

from raftviz.extras.check.conversations.random_turns import OTHERS, SIZE
from raftviz.extras.check.situations.situation_network import TESTED, is_positive
from raftviz.extras.check.transcript import Event, EventKind, RaftResponse, SentMessage
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Leader, Server

Entries = tuple[Entry, ...]
"""The beginning of a log."""

_X = f"S{TESTED}"


class ViolationError(Exception):
    """The server broke a rule of the rule book. ``lost`` are the entries that it no longer has."""

    def __init__(self, rule: str, sentence: str, lost: Entries = ()) -> None:
        super().__init__(sentence)
        self.rule, self.lost = rule, lost


class SafetyRules:
    """Reads the events of a conversation in their order."""

    def __init__(self, *, applies_all: bool) -> None:
        self._applies_all = applies_all
        self.read_count = 0
        self.known_commit = 0
        """The highest commit index that the server can have."""
        self.binding_term = 0
        """The highest term in which the server has voted, led, or stored an entry of this term."""
        self._votes: dict[int, int] = {}
        self._voters: defaultdict[int, set[int]] = defaultdict(set)
        self._leader_logs: dict[int, Entries] = {}
        self._entries: dict[tuple[int, int], tuple[Command | None, int]] = {}
        """The command and the previous term of each entry, by its index and term."""
        self._offered: set[tuple[int, int]] = set()
        self.kept: Entries = ()
        """The entries that the server has confirmed, and that no leader has contradicted since."""
        self._kept_term = 0
        self._has_run_since_kept = True
        """Whether the server has not restarted since it last confirmed entries."""
        self._committed: Entries = ()
        self._stored: dict[SentMessage, Entries] = {}
        """The entries that each response to the server confirms."""
        self._copies: defaultdict[int, dict[int, Entries]] = defaultdict(dict)
        self._applied: int | None = 0
        """The number of applied commands. After a restart, a server can continue or begin again."""
        self._most_applied = 0

    def read(self, events: Sequence[Event]) -> None:
        """Read the events that are new. Raises ViolationError for the last event that it has read."""
        for event in events[self.read_count :]:
            self.read_count += 1
            if event.state is not None:
                self._read_other(event, event.state)
            elif event.kind is EventKind.RESTART:
                self._applied, self._has_run_since_kept = None, False
            elif event.kind is EventKind.APPLY and event.command:
                self._read_applied(event.command)
            elif event.kind is EventKind.TIMEOUT:
                self._read_request(event.sends[0])
            elif event.kind is EventKind.DELIVER and event.message:
                self._read_delivery(event.message, event.sends)

    def _read_other(self, event: Event, server: Server) -> None:
        log = tuple(server.log)
        if isinstance(server.role, Leader):
            self._leader_logs[server.current_term] = log
            self._committed = max(self._committed, log[: server.commit_index], key=len)
            if event.kind is EventKind.WRITE:
                previous = log[-2].term if len(log) > 1 else 0
                self._entries[_last(log)[::-1]] = log[-1].command, previous
        for sent in event.sends:
            if isinstance(sent.message, AppendEntriesResponse) and sent.message.success:
                self._stored[sent] = log[: sent.message.match_index]

    # Messages to the server

    def _read_delivery(self, sent: SentMessage, responses: Sequence[SentMessage]) -> None:
        message = sent.message
        response = responses[0].message if responses else None
        agrees = isinstance(response, RaftResponse) and is_positive(response)
        if isinstance(message, AppendEntriesRequest):
            self._read_entries(sent.sender, message, is_accepted=agrees)
        elif isinstance(message, RequestVoteRequest) and agrees:
            self._read_vote(sent.sender, message)
        elif isinstance(message, RequestVoteResponse) and message.vote_granted:
            self._voters[message.term].add(sent.sender)
        elif isinstance(message, AppendEntriesResponse) and message.success:
            self._count_copy(sent, message.term)

    def _read_vote(self, candidate: int, request: RequestVoteRequest) -> None:
        term, voted = request.term, f"{_X} voted for S{candidate} in term {request.term}"
        earlier = self._votes.get(term)
        if earlier == candidate:
            return
        if earlier is not None:
            did = "been the leader in" if earlier == TESTED else f"voted for S{earlier} in"
            raise ViolationError(
                "vote-once", f"{voted}, even though it had already {did} that term."
            )
        if term < self.binding_term:
            sentence = f"{voted}, even though it had already reached term {self.binding_term}."
            raise ViolationError("refuse-old-candidate", sentence)
        if self._lacks_kept(request):
            raise ViolationError(
                "up-to-date",
                f"{voted}. But that candidate's log ended at {_end(request)}, and {_X} had already "
                f"acknowledged {_name(self.kept[-1])}.",
            )
        self._votes[term], self.binding_term = candidate, term

    def _read_entries(
        self, leader: int, request: AppendEntriesRequest, *, is_accepted: bool
    ) -> None:
        term, log = request.term, self._leader_logs[request.term]
        index, previous = request.prev_log_index, request.prev_log_term
        accepted = f"{_X} accepted a request from S{leader} in term {term}"
        if term < self.binding_term:
            if is_accepted:
                sentence = (
                    f"{accepted}, even though it had already reached term {self.binding_term}."
                )
                raise ViolationError("refuse-old-leader", sentence)
            return
        was_given = (index, previous) in self._offered or self._votes.get(previous) == TESTED
        is_replaced = 0 < index <= len(self.kept) and self.kept[index - 1].term != previous
        self.kept = self.kept[: common_length(self.kept, log)]
        if not is_accepted:
            return
        if index and request.entries and (is_replaced or not was_given):
            sentence = f"{accepted}, even though it was missing the previous entry (index {index}, term {previous})."
            raise ViolationError("entries-match", sentence)
        self._offered.update((entry.index, entry.term) for entry in request.entries)
        self._keep(log[: request.last_new_index], term)
        self.known_commit = max(self.known_commit, request.leader_commit)
        if request.entries and request.entries[-1].term == term:
            self.binding_term = term

    def _count_copy(self, response: SentMessage, term: int) -> None:
        """An entry of an earlier term is also safe if all servers store it (§5.4.2)."""
        copies, follower = self._copies[term], response.sender
        copies[follower] = max(copies.get(follower, ()), self._stored[response], key=len)
        logs = sorted((copies.get(id_, ()) for id_ in OTHERS), key=len, reverse=True)
        on_majority = logs[SIZE // 2 - 1]
        safe = on_majority if _last(on_majority)[0] == term else logs[-1]
        self._committed = max(self._committed, safe, key=len)
        self.known_commit = max(self.known_commit, len(safe))

    # Outputs of the server

    def _read_request(self, sent: SentMessage) -> None:
        request = sent.message
        if isinstance(request, AppendEntriesRequest):
            self._read_leadership(request.term)
            self._read_own_entries(sent.receiver, request)
            self._read_commit_index(request)
        elif isinstance(request, RequestVoteRequest) and self._lacks_kept(request):
            raise ViolationError(
                "store-entries" if self._has_run_since_kept else "persist-first",
                f"{_X} acknowledged {_name(self.kept[-1])}, and no leader overwrote that entry. But when {_X} "
                f"started its next election, its log ended at {_end(request)}.",
                self.kept[min(max(request.last_log_index, 0), len(self.kept) - 1) :],
            )

    def _read_leadership(self, term: int) -> None:
        led, votes = f"{_X} acted as leader in term {term}", len(self._voters[term]) + 1
        if votes <= SIZE // 2:
            raise ViolationError("win", f"{led} with only {votes} of {SIZE} votes.")
        if (rival := self._votes.setdefault(term, TESTED)) != TESTED:
            sentence = f"{led}, even though it had voted for S{rival} in that term."
            raise ViolationError("vote-once", sentence)
        self.binding_term = max(self.binding_term, term)

    def _read_own_entries(self, follower: int, request: AppendEntriesRequest) -> None:
        """The index and the term of an entry determine its command and the entries before it (§5.3)."""
        previous = request.prev_log_term
        for entry in request.entries:
            sent = f"{_X} sent {entry.text} to S{follower} as {_name(entry)}"
            key, previous = (entry.index, entry.term), previous if entry.index > 1 else 0
            if self._votes.get(entry.term) == TESTED:
                self._entries.setdefault(key, (entry.command, previous))
            if key not in self._entries:
                sentence = f"{sent}, but that term's leader never created this entry."
                raise ViolationError("send-entries", sentence)
            command, true_previous = self._entries[key]
            if command != entry.command:
                text = command.text if command else "no command"
                raise ViolationError(
                    "send-entries", f"{sent}, but that entry actually contains {text}."
                )
            if true_previous != previous:
                raise ViolationError(
                    "send-entries",
                    f"{sent}. It gave the previous entry's term as {previous}, but that entry is from term "
                    f"{true_previous}.",
                )
            previous = entry.term

    def _read_commit_index(self, request: AppendEntriesRequest) -> None:
        index = request.leader_commit
        if index > len(self._committed):
            raise ViolationError(
                "commit",
                f"As leader in term {request.term}, {_X} announced commit index {index}, but the log was only "
                f"committed up to index {len(self._committed)}.",
            )
        if index > len(self.kept):
            self._keep(self._committed[:index], request.term)

    def _read_applied(self, command: Command) -> None:
        commands = [entry.command for entry in self._committed if entry.command]
        if command not in commands:
            sentence = f"{_X} applied {command.text}, even though that command wasn't committed."
            raise ViolationError("apply", sentence)
        position = commands.index(command)
        due = min(position, self._most_applied) if self._applied is None else self._applied
        if self._applies_all and position != due:
            how = "again" if position < due else f"before {commands[due].text}"
            raise ViolationError("apply", f"{_X} applied {command.text} {how}.")
        self._applied = position + 1
        self._most_applied = max(self._most_applied, self._applied)

    def _keep(self, entries: Entries, term: int) -> None:
        self.kept = max(self.kept, entries, key=len)
        self._kept_term, self._has_run_since_kept = max(self._kept_term, term), True

    def _lacks_kept(self, request: RequestVoteRequest) -> bool:
        """A request of an earlier term can be older than the confirmation."""
        last = request.last_log_term, request.last_log_index
        return bool(self.kept) and request.term > self._kept_term and last < _last(self.kept)


def common_length(first: Entries, second: Entries) -> int:
    """Return the number of entries with which both logs begin."""
    return sum(entry.term == other.term for entry, other in zip(first, second, strict=False))


def _last(entries: Entries) -> tuple[int, int]:
    return (entries[-1].term, entries[-1].index) if entries else (0, 0)


def _name(entry: Entry) -> str:
    return f"entry {entry.index} (term {entry.term})"


def _end(request: RequestVoteRequest) -> str:
    return f"index {request.last_log_index} (term {request.last_log_term})"
