"""The history: a tree of branches with an immutable record for each event.

A record contains the time, the event and its reasons. It also contains the host, client or network
that the event changed, before and after the change, and the messages that were sent. The state at
any time is read from these records, without simulating again.

A branch shares the records of its parent up to the event where it forks. A position in a branch is
a *count*: the number of events before this position.
"""

from array import array
from bisect import bisect_left, bisect_right
from collections import defaultdict, deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property, partial
from typing import Any

import attrs
import msgspec

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.clients.client_names import (
    ClientPlan,
    Passengers,
    client_names,
    passengers_of,
)
from raftviz.core.sim.commit_history import CommitHistory, Committed
from raftviz.core.sim.events import ActionPerformed, Delivered, Event, Lost, TimedOut
from raftviz.core.sim.host import Host, empty_host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.core.sim.run_proof import RunProof
from raftviz.core.sim.secrecy.rules import NO_SECRETS, UNNAMED_PROPERTY, Secrecy
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.staging import IN_RECORDING, UNSTAGED, Permissions, Staging
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.raft.addresses import STANDARD_NAMING, Address, Naming
from raftviz.raft.cluster import Cluster
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.server import Leader

Part = Host | Client | Network
"""A part of the cluster that one event can change: a host, a client or the network."""

FLIGHTS_PER_EVENT = 1 << 12
"""The maximum number of messages that one event can send.

The id of a message is the number of the event that sent it, times this constant, plus a counter.
"""

NETWORK = 0
"""The address that stands for the network in records. Hosts and clients have other addresses."""

GROUP_SIZE = 64
"""The maximum number of events that are appended at once.

After this many events or more, the list of all messages in flight is stored again. With these lists,
``Branch.flights`` needs to read only a few events.
"""


class Record(msgspec.Struct, frozen=True, gc=False):
    """One event in the history. ``cause`` is the number of the event that caused this event, or -1.

    ``part`` is the key of the host, client or network that changed. ``before`` and ``after`` are
    the states of this part before and after the event. For a new client, ``before`` is None.
    For a new server, it is an empty host.
    ``flights`` are the messages that were sent or changed, for example delayed.
    """

    time_us: int
    event: Event
    cause: int
    part: Address
    before: Part | None
    after: Part
    because: tuple[Explanation, ...]
    flights: tuple[Flight, ...] = ()

    @property
    def ended(self) -> int | None:
        """The id of the message that was delivered or lost in this event, or None."""
        event = self.event
        return event.flight.id if type(event) is Delivered or type(event) is Lost else None

    @property
    def creates_server(self) -> bool:
        """Whether the server ``part`` did not exist before this event."""
        return (
            type(self.event) is ActionPerformed and self.event.act.creates_server and self.part > 0
        )

    @property
    def is_part(self) -> bool:
        """Whether this event belongs to the action ``cause``, like one server's crash in a site's crash."""
        return type(self.event) is ActionPerformed and self.event.is_part

    @property
    def keeps_server(self) -> bool:
        """Whether a running server only handled a message or a timeout, and its state and disk are the same."""
        old, new = self.before, self.after
        if type(old) is not Host or type(new) is not Host or old.server is not new.server:
            return False
        return type(self.event) in (Delivered, TimedOut) and old.disk is new.disk and new.is_up

    def find(self, *reasons: Reason) -> Explanation | None:
        """Return the first explanation of this event that has one of these reasons, or None."""
        for because in self.because:
            if because.reason in reasons:
                return because
        return None

    def has(self, *reasons: Reason) -> bool:
        """Return whether this event has one of these reasons."""
        return self.find(*reasons) is not None

    def update_flights(self, flying: dict[int, Flight]) -> None:
        """Change the messages in flight before this event into those after it."""
        for flight in self.flights:
            flying[flight.id] = flight
        if (ended := self.ended) is not None:
            flying.pop(ended, None)


@attrs.frozen
class State:
    """The complete state of the cluster at one position of a branch."""

    time_us: int
    hosts: Mapping[int, Host]
    clients: Mapping[Address, Client]
    network: Network
    flights: Mapping[int, Flight]

    @property
    def own_clients(self) -> Mapping[Address, Client]:
        """The clients that a user can choose: all except those of a load."""
        return {address: client for address, client in self.clients.items() if not client.load}


@attrs.define
class BranchLabel:
    """The name and color of a branch, with a private note and a caption for the audience."""

    name: str
    note: str = ""
    color: int = 0
    caption: str = ""


class Branch:
    """A branch: the first ``fork`` events of its parent, followed by its own events.

    Users can change its ``label``. A ``hidden`` branch was deleted or undone, but its records
    remain. ``commits`` are the commits before the first event, if the branch has no parent.
    """

    def __init__(
        self,
        number: int,
        name: str,
        parent: "Branch | None",
        fork: int,
        time_us: int,
        commits: CommitHistory | None = None,
    ) -> None:
        """Create a branch without own events, which leaves its parent at ``time_us``."""
        self.number = number
        self.label = BranchLabel(name, color=number)
        self.parent = parent
        self.fork = fork
        self.forked_us = time_us
        self.begins_us: int = time_us if parent is None else parent.begins_us
        """The time before the first event. It is not 0 if older events were deleted."""
        self.hidden = False
        self.scripted_count: int = min(fork, parent.scripted_count) if parent else 0
        """How many of the branch's first events came from an opened scenario, and not from the user."""
        self.latest_proof: tuple[int, RunProof | None] | None = None
        """The cache of ``find_proof``, with the number of events up to the last action that it covers."""
        self.passengers: Passengers | None = None
        """The cache of ``History.passengers_in``. Each action of a client clears it."""
        self.client_rows: list[tuple[int, tuple[Address, ...]]] | None = None
        """The cache of ``client_row``. Each action of a client clears it."""
        self.naming: tuple[list[Passengers], Naming] | None = None
        """The cache of ``History.naming_in``, with the passengers from which it follows."""
        self.skips: dict[int, list[tuple[int, tuple[int, ...]]]] = {}
        """The index of ``repeats.py``: for each server, its skipped entries after each event that changed them."""
        self.possible_skips: deque[int] = deque()
        """The events that this index has yet to read. Those that apply a single new command are left out."""
        self._led_terms: dict[int, int] = {}
        """For each term, the first own event of the branch in which a server leads it."""
        inherited = parent.creations.items() if parent else ()
        self.creations: dict[int, int] = {server: at for server, at in inherited if at < fork}
        """For each server that did not exist at the start, the number of the event that created it."""
        self._records: list[Record] = []
        self._times: list[int] = []
        self._by_part: dict[Address, array[int]] = defaultdict(partial(array, "q"))
        self._acts: list[int] = []
        self._new_networks: list[int] = []
        self._rejected_acts: dict[Callable[[Record], bool], int] = {}
        """For each condition of ``has_act``, how many of the first actions are known not to meet it."""
        self._checkpoints: list[tuple[int, dict[int, Flight]]] = []
        self._note_at = GROUP_SIZE
        self._latest: tuple[int, dict[int, Flight]] = (0, {})
        self._commits = commits or CommitHistory() if parent is None else None

    @property
    def name(self) -> str:
        """The name of the branch, which users can change."""
        return self.label.name

    @property
    def original(self) -> "Branch":
        """The branch that first had this label. After an undo, another branch takes its place."""
        branch = self
        while branch.parent and branch.parent.label is self.label:
            branch = branch.parent
        return branch

    def __len__(self) -> int:
        return self.fork + len(self._records)

    def __bool__(self) -> bool:
        """Return True, even if the branch has no events, so that ``if branch`` tests only for None."""
        return True

    def __repr__(self) -> str:
        return f"Branch({self.number}, {self.name!r}, {len(self)} events)"

    def begin_with(self, flights: Mapping[int, Flight]) -> None:
        """Set the messages that are in flight before the first event. The branch must be empty."""
        self._checkpoints = [(0, dict(flights))]

    def append(self, record: Record, flights: Mapping[int, Flight]) -> int:
        """Append an event and return its number. ``flights`` are the messages in flight after this event."""
        self.extend((record,), flights)
        return len(self) - 1

    def extend(self, records: Sequence[Record], flights: Mapping[int, Flight] | None) -> None:
        """Append at most ``GROUP_SIZE`` events.

        ``flights`` are the messages in flight after the last event, or None if they are unknown.
        """
        local, times, by_part = len(self._records), self._times, self._by_part
        self._records += records
        for record in records:
            times.append(record.time_us)
            by_part[record.part].append(local)
            if type(record.event) is ActionPerformed and not record.event.is_part:
                self._note_act(record, local)
            before, after = record.before, record.after
            if after is not before and isinstance(after, Host) and isinstance(before, Host):
                old, new = before.server, after.server
                if new.commit_index > old.commit_index:
                    was_leader = type(old.role) is Leader and old.current_term == new.current_term
                    self._all_commits.note(self.fork + local, after, was_leader=was_leader)
                if new.current_term not in self._led_terms and type(new.role) is Leader:
                    self._led_terms[new.current_term] = self.fork + local
                applied = new.last_applied - old.last_applied
                if applied and (applied != 1 or new.replica.sessions is old.replica.sessions):
                    self.possible_skips.append(self.fork + local)
            elif after is not before and record.part == NETWORK:
                self._new_networks.append(self.fork + local)
            local += 1
        if local >= self._note_at and flights is not None:
            # Regularly store which messages are in flight. If there are many messages, store them
            # less often to save memory.
            self._checkpoints.append((self.fork + local, dict(flights)))
            self._note_at = local + max(GROUP_SIZE, len(flights))

    def _note_act(self, record: Record, local: int) -> None:
        self._acts.append(local)
        if record.part < 0:
            self.passengers = self.client_rows = None
        elif record.creates_server:
            self.creations[record.part] = self.fork + local

    def shared_with(self, other: "Branch") -> int:
        """Return the number of events that this branch has in common with ``other``."""
        bounds = {line.number: count for line, count in self.with_ancestors(len(self))}
        for line, count in other.with_ancestors(len(other)):
            if line.number in bounds:
                return min(count, bounds[line.number])
        return 0

    def with_ancestors(self, count: int) -> Iterator[tuple["Branch", int]]:
        """Yield this branch, its parent, the parent of its parent and so on.

        Each comes with the number of its first events that are among the first ``count`` events of this
        branch.
        """
        line: Branch | None = self
        while line is not None:
            yield line, count
            count = min(count, line.fork)
            line = line.parent

    def __getitem__(self, number: int) -> Record:
        """Return the event with this number. Raises IndexError if the branch has no such event."""
        if number >= self.fork:
            return self._records[number - self.fork]
        if number < 0:
            raise IndexError(number)
        branch = self._owner(number)
        return branch._records[number - branch.fork]

    def _owner(self, number: int) -> "Branch":
        branch = self
        while number < branch.fork and branch.parent is not None:
            branch = branch.parent
        return branch

    def records(self, first: int = 0, last: int | None = None) -> Iterator[Record]:
        """Yield the events from number ``first`` to ``last - 1``, in order."""
        end = len(self) if last is None else last
        if self.parent is not None and first < self.fork:
            yield from self.parent.records(first, min(end, self.fork))
            first = self.fork
        yield from self._records[max(0, first - self.fork) : max(0, end - self.fork)]

    def records_before(self, count: int) -> Iterator[Record]:
        """Yield the records of the first ``count`` events, newest first."""
        return map(self.__getitem__, reversed(range(count)))

    def count_at(self, time_us: float) -> int:
        """Return the number of events up to ``time_us``, including events at exactly this time."""
        if self.parent is not None and (not self._times or time_us < self._times[0]):
            return min(self.fork, self.parent.count_at(time_us))
        return self.fork + bisect_right(self._times, time_us)

    def time_at(self, count: int) -> int:
        """Return the time at which the first ``count`` events have happened.

        If ``count`` is 0, return the time at which the history begins.
        """
        return self[count - 1].time_us if count else self.begins_us

    def latest_us(self, count: int) -> float:
        """Return the time of the event that follows the first ``count`` events.

        If the branch has no more events, return infinity.
        """
        return float(self[count].time_us) if count < len(self) else float("inf")

    def last_change(self, part: Address, count: int) -> int | None:
        """Return the number of the last event that changed ``part``, among the first ``count`` events.

        Return None if no event changed it.
        """
        # Each frame calls this method many times, so it does not use ``with_ancestors``.
        branch: Branch | None = self
        while branch is not None:
            changes = branch._by_part.get(part)
            if changes and count > branch.fork:
                at = bisect_left(changes, count - branch.fork)
                if at:
                    return branch.fork + changes[at - 1]
            count = min(count, branch.fork)
            branch = branch.parent
        return None

    def has_had_leader(self, term: int, count: int) -> bool:
        """Return whether a server leads a term in any of the first ``count`` events."""
        if self._led_terms.get(term, count) < count:
            return True
        lines = self.with_ancestors(count)
        return any(branch._led_terms.get(term, end) < end for branch, end in lines)

    def last_new_network(self, count: int) -> int | None:
        """Return ``last_change`` for the network, without events that leave it the same, such as losses."""
        for branch, end in self.with_ancestors(count):
            if at := bisect_left(branch._new_networks, end):
                return branch._new_networks[at - 1]
        return None

    def acts(self, first: int, count: int) -> Iterator[Record]:
        """Yield the records of all actions from event ``first`` to ``count - 1``, newest first."""
        return map(self.__getitem__, self.act_numbers(first, count))

    def has_act(self, condition: Callable[[Record], bool], count: int) -> bool:
        """Return whether an action among the first ``count`` events meets a condition.

        Later calls with the same function continue the search, so each frame can ask.
        """
        for branch, end in self.with_ancestors(count):
            acts, at = branch._acts, branch._rejected_acts.get(condition, 0)
            while at < len(acts) and not condition(branch._records[acts[at]]):
                at += 1
            branch._rejected_acts[condition] = at
            if at < len(acts) and branch.fork + acts[at] < end:
                return True
        return False

    def act_numbers(self, first: int, count: int) -> Iterator[int]:
        """Yield the event numbers of all actions from ``first`` to ``count - 1``, newest first."""
        for branch, end in self.with_ancestors(count):
            at = bisect_left(branch._acts, end - branch.fork)
            for local in reversed(branch._acts[:at]):
                if branch.fork + local < first:
                    return
                yield branch.fork + local

    def act_and_part_numbers(self, first: int, count: int) -> Iterator[int]:
        """Like ``act_numbers``, but also yield the parts of actions, such as each crash in a site."""
        for number in self.act_numbers(first, count):
            yield from reversed(range(number, min(count, self.end_of_action(number + 1))))

    def end_of_action(self, count: int) -> int:
        """Return ``count``, or the count after the action's last part if it's in the middle of an action."""
        while count < len(self) and self[count].is_part:
            count += 1
        return count

    def parts(self, count: int) -> set[Address]:
        """Return the addresses of the hosts and clients that the first ``count`` events changed.

        If the network changed, the result also contains ``NETWORK``.
        """
        return {
            part
            for branch, end in self.with_ancestors(count)
            for part, changes in branch._by_part.items()
            if changes[0] < end - branch.fork
        }

    def ending_of(self, flight_id: int) -> int | None:
        """Return the number of the event in which a message arrived or was lost.

        Return None if the message is still in flight. The search starts at the event that sent the
        message, because most messages arrive soon.
        """
        ending = None
        for number in range(flight_id // FLIGHTS_PER_EVENT + 1, len(self)):
            record = self[number]
            if record.ended == flight_id:
                event = record.event
                ending = number
                if not (isinstance(event, Delivered) and event.waits):
                    return ending
                # The server was paused, so it could not read the message. When the server resumes,
                # it receives the message again.
        return ending

    def flights(self, count: int) -> Mapping[int, Flight]:
        """Return the messages in flight after the first ``count`` events.

        The result is cached, because the next call usually has the same or a slightly higher
        ``count``.
        """
        branch = self._owner(max(0, count - 1))
        start, noted = branch._noted_before(count)
        if start == count:
            return noted
        flying = dict(noted)
        for record in branch.records(start, count):
            record.update_flights(flying)
        if count <= len(branch):
            branch._latest = (count, flying)
        return flying

    def committed(self, count: int) -> Committed:
        """Return the log entries that are committed after the first ``count`` events."""
        return Committed(self._all_commits, count)

    @property
    def _all_commits(self) -> CommitHistory:
        """The commits in all events of the branch."""
        if self._commits is None:
            assert self.parent is not None  # without a parent, ``_commits`` is never None
            self._commits = self.parent._all_commits.until(self.fork)
        return self._commits

    def _noted_before(self, count: int) -> tuple[int, Mapping[int, Flight]]:
        """Find the last list of messages in flight that is stored for a position up to ``count``.

        Return the position of this list and the messages.
        """
        at = bisect_right(self._checkpoints, count, key=lambda noted: noted[0])
        if at and self._checkpoints[at - 1][0] >= self._latest[0]:
            return self._checkpoints[at - 1]
        if self.fork < self._latest[0] <= count:
            return self._latest
        if at:
            return self._checkpoints[at - 1]
        return self.fork, self.parent.flights(self.fork) if self.parent is not None else {}


@attrs.frozen
class Recording:
    """Additional information about a history that was read from a recording.

    - ``names`` are the names of servers in the recording, if they differ from S1, S2 and so on.
    - ``untold`` are the settings that the recording does not contain. They have default values.
    - ``complete`` says whether the recording contains all events, according to its header.
    - ``is_live`` says whether the cluster is still running. Then its servers add more events.
    - ``log_times`` is not None if the events are lines of logs. It says how their times are shown.
    - ``own_server`` is the server that runs the user's program, or 0.
    """

    names: Mapping[int, str]
    untold: frozenset[str]
    complete: bool
    is_live: bool = False
    log_times: TimeDisplay | None = None
    own_server: int = 0
    naming: Naming = attrs.field(
        init=False, default=attrs.Factory(lambda self: Naming.of(self.names), takes_self=True)
    )

    def has_all_commits(self, start: State) -> bool:
        """Return whether each commit of a leader is recorded. A complete recording can still omit fields."""
        needed = "role", "commit_index"
        return self.complete and all(
            host.unknown.isdisjoint(needed) for host in start.hosts.values()
        )


class History:
    """All branches of a cluster, and the state before the first event.

    If the history comes from a ``recording``, no new events can be added. ``commits`` are the commits
    before the first event. If they are None, they are read from the ``start``.
    """

    def __init__(
        self,
        settings: Settings,
        start: State,
        recording: Recording | None = None,
        commits: CommitHistory | None = None,
    ) -> None:
        """Create a history with one empty branch, which has the name “main”."""
        # A history can begin in the middle of a run that has grown.
        self.settings = settings.grown_to(len(start.hosts))
        self.start = start
        self.recording = recording
        self.hidden_variants: frozenset[str] = frozenset()
        """The bugs that a lesson enables, but has not explained yet. The window does not name them."""
        self.is_bug_hunt: bool = False
        """Whether students search for an enabled bug. Then new events say what happened, but not why."""
        self.hides_right_answers = False
        """Whether a student will decide again. Then a new wrong decision does not say what Raft would do."""
        self.has_audience = False
        """Whether other people see the window, so that it can't show private notes."""
        self.export_notice = ""
        """What the user should know about each export of this run, if anything."""
        self._own_rules: Mapping[str, Callable[..., Any]] = {}
        self.client_plan = ClientPlan()
        self.planned_servers = 0
        """The number of servers to which a lesson lets the cluster grow, or 0."""
        self.needs_own_rules = False
        """Whether some events can depend on rules that the user wrote."""
        self.continues_recording = False
        """Whether the start is a position of a recording, which the settings cannot describe."""
        self.trusts_followers = recording is not None and not recording.has_all_commits(start)
        """Whether the commit index of a follower proves a commit, because that of the leader can be missing."""
        commits = commits or CommitHistory(start.hosts.values())
        commits.trusts_followers = self.trusts_followers
        self.root = Branch(0, "main", None, 0, start.time_us, commits)
        self.branches = [self.root]
        self.causality: tuple[Callable[[], History | None], Any] | None = None
        """A weak reference to this history, and the indexes of causes that its views share. A copy needs its own."""
        self.writes: tuple[Callable[[], History | None], Any] | None = None
        """The same for the counts of the clients' writes."""
        self._latest: tuple[Branch, int, _Parts] | None = None

    def open_branch(self, parent: Branch, count: int, time_us: int, name: str = "") -> Branch:
        """Create a branch after the first ``count`` events of ``parent``."""
        number = len(self.branches)
        branch = Branch(number, name or f"branch {number}", parent, count, time_us)
        self.branches.append(branch)
        return branch

    @property
    def event_count(self) -> int:
        """The number of events on all branches. An event that several branches share counts once."""
        return sum(len(branch) - branch.fork for branch in self.branches)

    @cached_property
    def cluster(self) -> Cluster:
        """The cluster of the settings, which the stage needs several times after each event."""
        return self.settings.cluster

    @property
    def own_rules(self) -> Mapping[str, Callable[..., Any]]:
        """Functions that the user wrote. New events use each of them instead of the rule with its name."""
        return self._own_rules

    @own_rules.setter
    def own_rules(self, rules: Mapping[str, Callable[..., Any]]) -> None:
        self._own_rules = rules
        self.needs_own_rules = self.needs_own_rules or bool(rules)

    @property
    def naming(self) -> Naming:
        """The names of the servers in this history. The clients have their names in files, such as C1."""
        return STANDARD_NAMING if self.recording is None else self.recording.naming

    def naming_in(self, branch: Branch) -> Naming:
        """Return the names on the screen, where a client can have the name of its passenger."""
        if self.recording is not None or self.settings.options.machine != "seats":
            return self.naming
        sources = self.passengers_beside(branch)
        if branch.naming is None or branch.naming[0] != sources:
            branch.naming = sources, Naming(clients=client_names(sources))
        return branch.naming[1]

    def passengers_beside(self, branch: Branch) -> list[Passengers]:
        """Return the passengers of a branch, then those of the other branches, and the planned ones."""
        others = (other for other in self.branches if other is not branch and not other.hidden)
        return [*map(self.passengers_in, (branch, *others)), self.client_plan.passengers]

    def passengers_in(self, branch: Branch) -> Passengers:
        """Return for whom the clients of a branch book."""
        if branch.passengers is None:
            clients = (
                (record.after, bool(getattr(record.event.act, "client", None)))
                for record in reversed([*branch.acts(0, len(branch))])
                if isinstance(record.after, Client) and isinstance(record.event, ActionPerformed)
            )
            branch.passengers = passengers_of(self.start.clients.values(), clients)
        return branch.passengers

    @property
    def is_recording(self) -> bool:
        """Whether raftviz cannot simulate more events, because this is a recording or a real cluster."""
        return self.recording is not None

    @property
    def is_from_logs(self) -> bool:
        """Whether the events are lines of logs. Then the state can change between two events."""
        return self.recording is not None and self.recording.log_times is not None

    @property
    def times(self) -> TimeDisplay:
        """How the times of this history are shown."""
        return (self.recording.log_times if self.recording else None) or SINCE_START

    @property
    def is_live(self) -> bool:
        """Whether this is the history of a real cluster that is still running."""
        return self.recording is not None and self.recording.is_live

    @property
    def is_repeatable(self) -> bool:
        """Whether the same actions always lead to the same events, so that a ``.raft`` file can store them."""
        return not (self.is_recording or self.continues_recording or self.needs_own_rules)

    @property
    def visible(self) -> list[Branch]:
        """The branches that are neither deleted nor undone, oldest first.

        After an undo, a new branch can replace a hidden branch. The new branch then has the label
        of the hidden branch, and the same place in this list.
        """
        positions: dict[int, int] = {}
        for branch in self.branches:
            positions.setdefault(id(branch.label), branch.number)
        shown = [branch for branch in self.branches if not branch.hidden]
        return sorted(shown, key=lambda branch: positions[id(branch.label)])

    def servers_at(self, branch: Branch, count: int | None = None) -> tuple[int, ...]:
        """Return the servers that exist after the first ``count`` events, or after all events."""
        created = (server for server, at in branch.creations.items() if count is None or at < count)
        return *self.start.hosts, *created

    def hosts_at(self, branch: Branch, count: int) -> dict[int, Host]:
        """Return the hosts of the servers that exist after the first ``count`` events."""
        if (latest := self._latest) and latest[0] is branch and latest[1] == count:
            return dict(latest[2][0])
        servers = self.servers_at(branch, count)
        return {server: self.host_at(branch, server, count) for server in servers}

    @property
    def most_servers(self) -> int:
        """The number of servers in the branch that has the most."""
        return len(self.start.hosts) + max(len(branch.creations) for branch in self.branches)

    def part_at(self, branch: Branch, part: Address, count: int) -> Part | None:
        """Return a host, a client or the network as it was after the first ``count`` events.

        Return None for a client or a server that did not exist yet.
        """
        number = branch.last_change(part, count)
        if number is not None:
            return branch[number].after
        if part == NETWORK:
            return self.start.network
        return self.start.hosts.get(part) or self.start.clients.get(part)

    def host_at(self, branch: Branch, server: int, count: int) -> Host:
        """Return the host of a server as it was after the first ``count`` events.

        Before a server is created, its host is empty.
        """
        number = branch.last_change(server, count)
        host = self.start.hosts.get(server) if number is None else branch[number].after
        if host is None and server > 0:
            return empty_host(server, self.settings.options.blank)
        assert isinstance(host, Host)
        return host

    def network_at(self, branch: Branch, count: int) -> Network:
        """Return the network as it was after the first ``count`` events."""
        number = branch.last_change(NETWORK, count)
        network = self.start.network if number is None else branch[number].after
        assert isinstance(network, Network)
        return network

    def state_at(self, branch: Branch, count: int, time_us: int | None = None) -> State:
        """Return the complete state after the first ``count`` events of ``branch``.

        The last state is cached, because several panels show the same state. The state after the next event
        shares the unchanged mappings with it.
        """
        latest = self._latest
        if latest is None or latest[0] is not branch or not latest[1] <= count <= latest[1] + 1:
            latest = self._latest = (branch, count, self._read(branch, count))
        elif latest[1] != count:
            latest = self._latest = (branch, count, _parts_after(latest[2], branch, count))
        return State(branch.time_at(count) if time_us is None else time_us, *latest[2])

    def _read(self, branch: Branch, count: int) -> "_Parts":
        clients = {}
        for address in sorted({*self.start.clients, *branch.parts(count)}, reverse=True):
            client = self.part_at(branch, address, count) if address < 0 else None
            if isinstance(client, Client):
                clients[address] = client
        hosts = self.hosts_at(branch, count)
        return hosts, clients, self.network_at(branch, count), branch.flights(count)


_Parts = tuple[Mapping[int, Host], Mapping[Address, Client], Network, Mapping[int, Flight]]
"""The parts of a state: hosts, clients, network, and messages in flight."""


def _parts_after(parts: _Parts, branch: Branch, count: int) -> _Parts:
    """Return the parts after ``count`` events, from the parts before the last of these events."""
    hosts, clients, network, flights = parts
    record = branch[count - 1]
    part, after = record.part, record.after
    if isinstance(after, Host):
        hosts = hosts if hosts.get(part) is after else {**hosts, part: after}
    elif isinstance(after, Network):
        network = after
    elif part in clients:
        clients = {**clients, part: after}
    else:
        clients = dict(sorted({**clients, part: after}.items(), reverse=True))
    flying = dict(flights)
    record.update_flights(flying)
    return hosts, clients, network, flying


# With slots, a cached property needs ``__getattr__``, which slows down the access to every field.
@attrs.frozen(slots=False)
class Moment:
    """A point in the history: a number of events in a branch, and a simulated time.

    The time is between the last of these events and the next event.
    """

    history: History
    branch: Branch
    count: int
    time_us: int
    secrecy: Secrecy = NO_SECRETS
    """What a description of this moment must omit, because it would answer an open question."""
    staging: Staging = UNSTAGED

    @property
    def is_free_play(self) -> bool:
        """Whether the run is simulated, and belongs to no lesson and no slide."""
        return not (self.staging.is_prepared or self.history.is_recording)

    def is_by_user(self, action: int) -> bool:
        """Return whether the user performed the action with this number in free play."""
        return self.is_free_play and action >= self.branch.scripted_count

    @property
    def permissions(self) -> Permissions:
        """What the user may do at this moment."""
        is_fixed = self.history.is_recording and not self.history.is_live
        return IN_RECORDING if is_fixed else self.staging.permissions

    @property
    def names_properties(self) -> bool:
        """Whether texts use the titles of Raft's properties. On a slide, only the teacher names them."""
        return not (self.staging.is_slide or self.secrecy.precedes_terms)

    def property_name(self, title: str) -> str:
        """Return what to call the property of Raft with this title."""
        return title if self.names_properties else UNNAMED_PROPERTY

    @property
    def known_count(self) -> int:
        """The number of events of the branch that can be shown. Later events would reveal an answer."""
        if not self.secrecy.hides_later_events:
            return len(self.branch)
        known = min(self.secrecy.known_count, self.branch.count_at(self.secrecy.known_us))
        return max(self.count, known)

    @property
    def known(self) -> "Moment":
        """This moment, on a branch that ends before the hidden events. That branch is not in the history."""
        count, branch = self.known_count, self.branch
        if count == len(branch):
            return self
        known = Branch(-1, branch.name, branch, count, branch.time_at(count))
        known.passengers = branch.passengers
        return attrs.evolve(self, branch=known)

    @property
    def known_us(self) -> int:
        """The time up to which events can be shown, or ``NEVER``."""
        return max(self.time_us, self.secrecy.known_us)

    @cached_property
    def state(self) -> State:
        """The complete state at this moment."""
        return self.history.state_at(self.branch, self.count, self.time_us)

    @property
    def servers(self) -> tuple[int, ...]:
        """The servers that exist at this moment, whether they are members or not."""
        return self.history.servers_at(self.branch, self.count)

    @property
    def grown_settings(self) -> Settings:
        """The initial settings with the present number of servers, for code that takes servers from settings."""
        return self.history.settings.grown_to(len(self.servers))

    @property
    def naming(self) -> Naming:
        """The names of the servers and clients on the screen."""
        return self.history.naming_in(self.branch)

    @property
    def variants(self) -> tuple[str, ...]:
        """The names of the deliberate bugs in Raft that are enabled at this moment, on any server."""
        return self.network.all_variants

    @cached_property
    def network(self) -> Network:
        """The network at this moment, with the settings that actions have changed."""
        return self.history.network_at(self.branch, self.count)

    @property
    def named_variants(self) -> tuple[str, ...]:
        """The names of the deliberate bugs in Raft that are enabled at this moment.

        If a lesson hides the name of an enabled bug, the result is empty.
        """
        on = self.variants
        is_hidden = self.secrecy.hides_changed_rules
        return on if not is_hidden and self.history.hidden_variants.isdisjoint(on) else ()

    @property
    def hides_bug(self) -> bool:
        """Whether a lesson hides the name of a deliberate bug that is enabled now."""
        return bool(self.variants) and not self.named_variants

    @property
    def hides_anything(self) -> bool:
        """Whether a lesson, a question or homework hides any part of the run."""
        history = self.history
        hides_rules = history.is_bug_hunt or history.hides_right_answers or history.hidden_variants
        return self.secrecy.hides_anything or bool(hides_rules)

    @cached_property
    def committed(self) -> Committed:
        """The log entries that are committed at this moment."""
        return self.branch.committed(self.count)

    @property
    def last(self) -> Record | None:
        """The last event before this moment, or None."""
        return self.branch[self.count - 1] if self.count else None


def hosts_at(moment: Moment) -> dict[int, Host]:
    """Return the hosts of all servers, as they were at this moment of the history."""
    return moment.history.hosts_at(moment.branch, moment.count)
