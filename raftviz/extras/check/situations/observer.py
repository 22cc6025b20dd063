"""What the messages of the tested server show about it, and what it is allowed to know."""

from collections import Counter, defaultdict
from collections.abc import Sequence

from raftviz.extras.check.situations.other_servers import FIRST_TERM, OtherServers, common_index
from raftviz.extras.check.situations.outcome import MistakeError, Trait
from raftviz.extras.check.transcript import MOST_UNSEEN, Event, RaftRequest, RaftResponse
from raftviz.raft.addresses import standard_name
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.rules import entries_match, merge_entries


class Observer:
    """Follows the tested server. It keeps the first mistake of each kind, for the steps that ask."""

    def __init__(self, server: int, others: OtherServers, events: Sequence[Event]) -> None:
        self._id, self._others, self._events = server, others, events
        self._size = len(others.servers) + 1
        self.term = 0
        """The highest term that the server has sent or received."""
        self.voted_for = 0
        self.log = Log()
        """The entries that the server has confirmed or sent."""
        self.campaigns: list[RequestVoteRequest] = []
        self.led_terms: set[int] = set()
        self.requests: Counter[tuple[int, int]] = Counter()
        """The number of AppendEntries requests, by the term and the receiver."""
        self.ranges: defaultdict[int, set[tuple[int, int]]] = defaultdict(set)
        """The previous and the last index of the AppendEntries requests, by the receiver."""
        self.applied: list[Command] = []
        self.announced = 0
        """The highest commit index that the server has sent."""
        self.traits: set[Trait] = set()
        self.early_lead: MistakeError | None = None
        self.early_commit: MistakeError | None = None
        self.wrong_request: MistakeError | None = None
        self._campaign_term = FIRST_TERM
        self.votes: defaultdict[int, set[int]] = defaultdict(set)
        self.was_refused = False
        self._confirmed: defaultdict[int, dict[int, int]] = defaultdict(dict)
        """The last index that each follower has confirmed to the server, by the term."""
        self._may_commit = 0
        self._kept = 0

    @property
    def kept(self) -> Log:
        """The entries that the server has confirmed or may commit, and that no later leader lacked."""
        return Log(self.log.slice(1, self._kept))

    @property
    def is_leader(self) -> bool:
        """Whether the server has acted as the leader of its current term."""
        return self.term in self.led_terms

    @property
    def has_won(self) -> bool:
        """Whether the server has received the votes of a majority in a term in which it did not lead."""
        terms = self.votes.keys() - self.led_terms
        return any(len(self.votes[term]) >= self._size // 2 for term in terms)

    def index_of(self, command: Command) -> int:
        """Return the index of a command in the server's log, or 0."""
        return next((entry.index for entry in self.log if entry.command == command), 0)

    def restart(self) -> None:
        """Forget what a server forgets in a crash, or may forget by mistake."""
        self._campaign_term = 0
        self.applied.clear()
        # A leader may send its entries before it has saved them.
        own = (entry.index - 1 for entry in self.kept if entry.term in self.led_terms)
        self._kept = next(own, self._kept)

    # Messages to the server

    def see_term(self, term: int) -> None:
        """Note a term that the server has sent or received."""
        if term > self.term:
            self.term, self.voted_for = term, 0

    def received_request(self, request: RaftRequest) -> None:
        """Note a request to the server."""
        self.see_term(request.term)
        if isinstance(request, AppendEntriesRequest) and request.term == self.term:
            self._allow_deletion(request.term)

    def _allow_deletion(self, term: int) -> None:
        """No server relies on an entry that the leader of this term lacks."""
        self._kept = common_index(self.kept, self._others.leader_logs.get(term, Log()))

    def received_response(self, sender: int, request: RaftRequest, response: RaftResponse) -> None:
        """Note a response to a request of the server."""
        self.see_term(response.term)
        if isinstance(response, RequestVoteResponse):
            if response.vote_granted:
                self.votes[request.term].add(sender)
            else:
                self.was_refused = True
        elif response.success:
            confirmed = self._confirmed[request.term]
            confirmed[sender] = max(confirmed.get(sender, 0), response.match_index)
            self._allow_commit(request.term)

    def _allow_commit(self, term: int) -> None:
        """An entry of an earlier term is also safe if all servers store it (§5.4.2)."""
        confirmed = self._confirmed[term]
        indexes = sorted((confirmed.get(id_, 0) for id_ in self._others.servers), reverse=True)
        on_majority = indexes[self._size // 2 - 1]
        is_own = self.log.term_at(on_majority) == term
        self._may_commit = max(self._may_commit, on_majority if is_own else indexes[-1])
        if is_own and term == self.term:
            self._kept = max(self._kept, on_majority)

    # Outputs of the server

    def responded(self, sender: int, request: RaftRequest, response: RaftResponse) -> None:
        """Note the server's response to a request."""
        if isinstance(response, RequestVoteResponse):
            if response.vote_granted and request.term == self.term:
                self.voted_for = sender
        elif (
            isinstance(request, AppendEntriesRequest)
            and response.success
            and entries_match(self.log, request.prev_log_index, request.prev_log_term)
        ):
            self._allow_deletion(request.term)
            self.log = merge_entries(self.log, request.entries)
            if request.term == self.term:
                self._kept = max(self._kept, request.last_new_index)

    def requested(self, receiver: int, request: RaftRequest) -> None:
        """Note a request of the server. Programs repeat old requests, so these show nothing new."""
        self.see_term(request.term)
        if isinstance(request, RequestVoteRequest):
            if request.term > self._campaign_term:
                self._campaign_term, self.voted_for = request.term, self._id
                self.campaigns.append(request)
            return
        self.requests[request.term, receiver] += 1
        self.ranges[receiver].add((request.prev_log_index, request.last_new_index))
        self.led_terms.add(request.term)
        votes = len(self.votes[request.term]) + 1
        if votes <= self._size // 2:
            self.early_lead = self.early_lead or self._mistake(led_term=request.term, votes=votes)
        if request.term == self.term:
            self._read_entries(receiver, request)
            self._read_commit_index(receiver, request)

    def has_applied(self, command: Command) -> None:
        """Note that the server has applied a command."""
        self.applied.append(command)
        index = self.index_of(command)
        if command not in self._others.committed and not 0 < index <= self._may_commit:
            self._commits_early(index or self.log.last_index + 1, command)

    def _read_entries(self, receiver: int, request: AppendEntriesRequest) -> None:
        previous = request.prev_log_index
        unseen = range(self.log.last_index + 1, previous + 1)
        if len(unseen) <= MOST_UNSEEN and request.prev_log_term == request.term:
            self.log = self.log.append([Entry(index, request.term) for index in unseen])
        to = f"{standard_name(self._id)} sent {standard_name(receiver)} a request"
        known = self.log.term_at(previous) if previous > 0 else None
        if known is not None and known != request.prev_log_term:
            self._sends_wrongly(
                f"{to} with previous index {previous} and previous term {request.prev_log_term}, but its own "
                f"entry {previous} is from term {known}."
            )
        for entry in request.entries if 0 <= previous <= self.log.last_index else ():
            self._read_entry(to, entry, request.term)

    def _read_entry(self, to: str, entry: Entry, term: int) -> None:
        if entry.command is None and entry.term == term:
            self.traits.add(Trait.APPENDS_NO_OPS)
        if entry.index > self.log.last_index:
            if entry.command and (known := self.index_of(entry.command)):
                self._sends_wrongly(
                    f"{to} with {entry.text} at index {entry.index}, but its own log has that command at index {known}."
                )
            elif entry.term != term:
                self._sends_wrongly(
                    f"{to} in which the new entry {entry.index} has term {entry.term} instead of {term}."
                )
            self.log = self.log.append([entry])
            return
        own = self.log[entry.index]
        if own.term != entry.term or (own.command and own.command != entry.command):
            self._sends_wrongly(
                f"{to} with {entry.text} (term {entry.term}) at index {entry.index}, but its own log has "
                f"{own.text} (term {own.term}) there."
            )
        elif own != entry:  # The server has not sent this entry before.
            self.log = Log(entry if other_entry is own else other_entry for other_entry in self.log)

    def _read_commit_index(self, receiver: int, request: AppendEntriesRequest) -> None:
        index = request.leader_commit
        self.announced = max(self.announced, index)
        if index > (allowed := max(self._may_commit, len(self._others.committed))):
            index = min(
                index, max(self.log.last_index, allowed + 1)
            )  # If possible, name a known entry.
            command = self.log[index].command if index <= self.log.last_index else None
            self._commits_early(index, command)
        elif index > request.last_new_index:
            self.traits.add(Trait.COMMITS_PAST_REQUEST)
        if request.last_new_index < self.log.last_index and not request.entries:
            self.traits.add(Trait.HOLDS_BACK_ENTRIES)
        if not request.entries and index > self._confirmed[request.term].get(receiver, 0):
            self.traits.add(Trait.COMMITS_PAST_MATCH)

    def _commits_early(self, index: int, command: Command | None) -> None:
        copies = 1 + sum(last >= index for last in self._confirmed[self.term].values())
        self.early_commit = self.early_commit or self._mistake(
            entry=f"entry {index}" + (f" ({command.text})" if command else ""),
            entry_term=self.log.term_at(index) or self.term,
            copies=copies,
        )

    def _sends_wrongly(self, sentence: str) -> None:
        self.wrong_request = self.wrong_request or self._mistake(sentence)

    def _mistake(self, sentence: str = "", **values: object) -> MistakeError:
        return MistakeError(sentence, len(self._events), **values)
