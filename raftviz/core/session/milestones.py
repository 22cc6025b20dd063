"""Decide which events matter to a learner. Such an event is a *milestone*.

This one choice serves the chronicle, the sentence below the stage and the stops of a presentation. Heartbeats,
responses that change nothing and the settings with which a lesson prepares its scene are no milestones.
"""

from collections.abc import Iterable
from enum import Enum, IntEnum, auto

import msgspec

from raftviz.core.changes.change import INTERRUPTIONS, Change, ChangeKind
from raftviz.core.changes.context import changes_between, newly_committed
from raftviz.core.changes.detection import changes_of
from raftviz.core.session.own_commands import own_request, request_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.clients.client import OLD_ANSWER, SKIP
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_settings import client_timeout_us, settings_of
from raftviz.core.sim.split_vote import split_votes
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, ClientRequest, ClientResponse, NotLeader
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Leader, Server


class Priority(IntEnum):
    """How much a milestone matters. If there is no time or no room for all, the higher priorities stay."""

    BACKGROUND = 0
    """An event of a command that a client sends regularly."""
    DETAIL = 1
    NORMAL = 2
    RESULT = 3
    TURN = 4
    """An event that changes the course of the run, such as a crash."""
    VIOLATION = 5


class MilestoneKind(Enum):
    """What a milestone is about."""

    ACTION = auto()
    """A fault or another action, or a server that stops or starts by itself."""
    CAMPAIGN = auto()
    VOTE = auto()
    """A server grants, refuses or counts a vote."""
    LOG_BEHIND = auto()
    """A server refuses its vote because of the candidate's log."""
    TIE = auto()
    WIN = auto()
    STEP_DOWN = auto()
    REQUEST = auto()
    DETOUR = auto()
    """A server or the network handles a request, and no log changes."""
    RETRY = auto()
    APPEND = auto()
    FIRST_COPY = auto()
    COPY = auto()
    MAJORITY = auto()
    COMMIT = auto()
    RESPONSE = auto()
    REPAIR = auto()
    """A step of the search for the point at which two logs match, or the rejection of an old leader."""
    CATCH_UP = auto()
    OVERWRITE = auto()
    OTHER = auto()
    """An event with another notable reason, such as a change of the members."""
    VIOLATION = auto()


_NO_STOPS = frozenset(
    {
        MilestoneKind.VOTE,
        MilestoneKind.LOG_BEHIND,
        MilestoneKind.DETOUR,
        MilestoneKind.COPY,
        MilestoneKind.REPAIR,
    }
)

_FACTS = frozenset({
    MilestoneKind.ACTION, MilestoneKind.CAMPAIGN, MilestoneKind.WIN, MilestoneKind.STEP_DOWN, MilestoneKind.REQUEST, MilestoneKind.RETRY, MilestoneKind.APPEND,
    MilestoneKind.FIRST_COPY, MilestoneKind.MAJORITY, MilestoneKind.CATCH_UP, MilestoneKind.RESPONSE,
})  # fmt: skip


class Milestone(msgspec.Struct, frozen=True, gc=False):
    """An event that matters. ``number`` is the number of the event.

    ``request`` is the number of the action that sent the user's own command, if the event is about one.
    ``entries`` are the log entries that the event is about.
    """

    number: int
    kind: MilestoneKind
    priority: Priority
    request: int | None = None
    entries: tuple[Entry, ...] = ()

    @property
    def is_own(self) -> bool:
        """Whether the event is about the user's own command."""
        return self.request is not None

    @property
    def is_stop(self) -> bool:
        """Whether a presentation stops after this kind of event."""
        return self.kind not in _NO_STOPS

    @property
    def is_fact(self) -> bool:
        """Whether this kind of event can be told while a question is asked."""
        return self.kind in _FACTS

    @property
    def is_urgent(self) -> bool:
        """Whether playback tells this event at once, in place of another one of the same priority."""
        return self.is_own or self.kind in (MilestoneKind.ACTION, MilestoneKind.OVERWRITE)


_STAGING = (
    acts.SetLatency, acts.SetRequests, acts.Wake, acts.SendBatch, acts.FinishWrite, acts.Timeout,
    acts.Hold, acts.Release, acts.Delay, acts.Deliver, acts.Request, acts.RedrawTimer, acts.FinishApply,
    acts.ExchangeMove,
)  # fmt: skip
"""The actions that only decide when something happens. Their effects can matter, but they do not."""

_BY_REASON = {
    why.REFUSE_VOTE_LOG_BEHIND.id: MilestoneKind.LOG_BEHIND,
    extensions.REFUSE_PRE_VOTE_LOG.id: MilestoneKind.LOG_BEHIND,
    **dict.fromkeys(
        (reason.id for reason in (
            why.GRANT_VOTE, why.COUNT_VOTE, why.REFUSE_VOTE_ALREADY_VOTED, why.REFUSE_VOTE_STALE_TERM,
            extensions.GRANT_PRE_VOTE, extensions.REFUSE_PRE_VOTE_LEADER, extensions.IGNORE_VOTE_REQUEST,
            why.REFUSE_VOTE_GOOD_LOG, extensions.REFUSE_PRE_VOTE_GOOD_LOG, extensions.IGNORE_PRE_VOTE_REQUEST,
        )),
        MilestoneKind.VOTE,
    ),
    **dict.fromkeys(
        (reason.id for reason in (
            why.REJECT_MISSING, why.REJECT_MISMATCH, why.REJECT_COMMITTED, why.BACK_OFF,
            why.REJECT_STALE_LEADER, why.REJECT_SECOND_LEADER, why.STORE_CHUNK,
        )),
        MilestoneKind.REPAIR,
    ),
}  # fmt: skip

_ROUTINE = frozenset(
    reason.id
    for reason in (
        why.FOLLOW_LEADER, why.STEP_DOWN, why.COMPACT, why.LEADER_COMMITS, extensions.ASK_PRE_VOTES,
    )
)  # fmt: skip
"""Notable reasons that matter only together with a change of the state, or after an action."""

_OF_ROLES = {
    ChangeKind.WIN: (MilestoneKind.WIN, Priority.RESULT),
    ChangeKind.ELECTION: (MilestoneKind.CAMPAIGN, Priority.NORMAL),
    ChangeKind.PRE_ELECTION: (MilestoneKind.CAMPAIGN, Priority.NORMAL),
    ChangeKind.STEP_DOWN: (MilestoneKind.STEP_DOWN, Priority.RESULT),
}


def milestone_at(history: History, branch: Branch, number: int) -> Milestone | None:
    """Return what matters about an event, or None if nothing does. Violations are not checked here."""
    record = branch[number]
    event, found = record.event, None
    if type(event) is Lost:
        return _of_loss(branch, number, event)
    if type(event) is ActionPerformed and branch.end_of_action(number + 1) > number + 1:
        return None  # The last part tells the whole action.
    changes = {change.kind: change for change in changes_of(record, number)}
    if record.part < 0:
        found = _of_client(branch, number, changes)
    elif not INTERRUPTIONS.isdisjoint(changes):
        return Milestone(number, MilestoneKind.ACTION, Priority.TURN)
    elif record.part and (changes or not record.because):
        found = _of_server(history, branch, number, changes) or _of_reasons(branch, number, record)
        if found is not None and found.kind in (
            MilestoneKind.CAMPAIGN,
            MilestoneKind.VOTE,
            MilestoneKind.LOG_BEHIND,
        ):
            is_split = split_votes(history, branch, number + 1)
            if is_split and not split_votes(history, branch, number):
                return Milestone(number, MilestoneKind.TIE, Priority.RESULT)
    if found is None and type(event) is ActionPerformed and _is_told(history, record, event):
        return Milestone(number, MilestoneKind.ACTION, Priority.TURN)
    return found


def covered_milestones(milestone: Milestone, branch: Branch) -> list[Milestone]:
    """Return what else the chronicle tells about the event of a milestone, such as a commit."""
    record = branch[milestone.number]
    if milestone.kind in (MilestoneKind.OTHER, MilestoneKind.STEP_DOWN):
        for change in changes_between(branch, milestone.number, milestone.number + 1):
            if change.kind is ChangeKind.COMMIT and change.because:
                return [
                    Milestone(
                        change.number, MilestoneKind.COMMIT, Priority.DETAIL, None, change.entries
                    )
                ]
    is_of_command = milestone.kind in (MilestoneKind.APPEND, MilestoneKind.COMMIT)
    if is_of_command and record.has(extensions.APPEND_CONFIGURATION):
        return [Milestone(milestone.number, MilestoneKind.OTHER, Priority.TURN)]
    kinds = {_BY_REASON.get(because.reason.id) for because in record.because} & {
        MilestoneKind.LOG_BEHIND
    }
    starts = why.START_ELECTION, extensions.START_AFTER_PRE_VOTES, extensions.TAKE_OVER
    if milestone.kind is not MilestoneKind.WIN and record.has(*starts):
        kinds.add(MilestoneKind.CAMPAIGN)
    return [
        Milestone(milestone.number, kind, Priority.DETAIL)
        for kind in kinds - {milestone.kind}
        if kind
    ]


def _is_told(history: History, record: Record, event: ActionPerformed) -> bool:
    act = event.act
    if isinstance(act, acts.VariantAction):
        return act.is_named and not (event.note or history.hidden_variants or history.is_bug_hunt)
    if isinstance(act, acts.Decide):
        return bool(record.because)  # With Raft's answer, the action only delivers a message.
    # After a drop, the loss of the message is the milestone.
    return not event.note and not isinstance(act, (*_STAGING, acts.Drop))


def _of_loss(branch: Branch, number: int, event: Lost) -> Milestone | None:
    flight, request = event.flight, None
    if isinstance(flight.message, ClientRequest):
        request = request_of(branch, number, flight.message.command)
    elif isinstance(flight.message, ClientResponse | NotLeader):
        request = own_request(branch, number, flight.target, flight.message.serial)
    if event.why == "dropped":
        return Milestone(number, MilestoneKind.ACTION, Priority.NORMAL, request)
    if request is None or event.why == "untold":
        return None
    return Milestone(number, MilestoneKind.DETOUR, Priority.NORMAL, request)


def _of_client(branch: Branch, number: int, changes: dict[ChangeKind, Change]) -> Milestone | None:
    record, is_new = branch[number], ChangeKind.REQUEST in changes
    if is_new and type(record.event) is not ActionPerformed:
        return None
    request = own_request(branch, number + 1 if is_new else number, record.part)
    if request is None:
        return None
    if is_new:
        return Milestone(number, MilestoneKind.REQUEST, Priority.NORMAL, request)
    if ChangeKind.RESPONSE in changes:
        return Milestone(number, MilestoneKind.RESPONSE, Priority.RESULT, request)
    if ChangeKind.RETRY in changes:
        return Milestone(number, MilestoneKind.RETRY, Priority.NORMAL, request)
    has_effect = any(because.reason not in (SKIP, OLD_ANSWER) for because in record.because)
    return Milestone(number, MilestoneKind.DETOUR, Priority.NORMAL, request) if has_effect else None


def _of_reasons(branch: Branch, number: int, record: Record) -> Milestone | None:
    event, found = record.event, None
    if type(event) is Delivered and type(event.flight.message) is ClientRequest:
        request = request_of(branch, number, event.flight.message.command)
        if request is not None:
            return Milestone(number, MilestoneKind.DETOUR, Priority.NORMAL, request)
    for because in record.because:
        reason = because.reason
        if reason.notable and reason.id not in _ROUTINE:
            return Milestone(number, MilestoneKind.OTHER, Priority.NORMAL)
        if reason.id in _BY_REASON:
            request = _carried_request(branch, number, record)
            found = Milestone(number, _BY_REASON[reason.id], Priority.DETAIL, request)
        elif reason is extensions.ANSWER_READS:
            for flight in record.flights:
                if (request := own_request(branch, number, flight.target)) is not None:
                    return Milestone(number, MilestoneKind.DETOUR, Priority.NORMAL, request)
    return found


def _carried_request(branch: Branch, number: int, record: Record) -> int | None:
    """Return the request of the last own command among the entries that an event delivers."""
    event = record.event
    if type(event) is not Delivered or type(event.flight.message) is not AppendEntriesRequest:
        return None
    entries = reversed(event.flight.message.entries)
    requests = (request_of(branch, number, entry.command) for entry in entries)
    return next((request for request in requests if request is not None), None)


def _of_server(
    history: History, branch: Branch, number: int, changes: dict[ChangeKind, Change]
) -> Milestone | None:
    if deletion := changes.get(ChangeKind.DELETION):
        requests = (request_of(branch, number, entry.command) for entry in deletion.entries)
        request = next((request for request in requests if request is not None), None)
        return Milestone(number, MilestoneKind.OVERWRITE, Priority.TURN, request, deletion.entries)
    for role, (kind, priority) in _OF_ROLES.items():
        if role in changes:
            return Milestone(number, kind, priority)
    found, commit = None, changes.get(ChangeKind.COMMIT)
    if history.trusts_followers:
        commit = commit or changes.get(ChangeKind.KNOWN_COMMIT)
    if commit and (entries := newly_committed(commit, branch)):
        request, entries, priority = _subject(history, branch, number, entries)
        priority = Priority.RESULT if request is not None else priority
        found = Milestone(number, MilestoneKind.COMMIT, priority, request, entries)
    elif added := changes.get(ChangeKind.APPEND) or changes.get(ChangeKind.COPY):
        found = _of_new_entries(history, branch, added)
    # A change of the members, for example, matters more than the entry that contains it.
    other = _of_reasons(branch, number, branch[number]) if found and not found.is_own else None
    return other if other and other.kind is MilestoneKind.OTHER else found


def _of_new_entries(history: History, branch: Branch, added: Change) -> Milestone | None:
    """Return the milestone of an event that adds entries to a log, or None if the copy is routine."""
    number, entries, new = added.number, added.entries, added.server
    committed = branch.committed(number)
    commit = committed.event_of(entries[0].index, entries[0].term)
    if commit is not None:
        age_us = branch[number].time_us - branch.time_at(commit + 1)
        network = history.network_at(branch, number)
        usual_us = settings_of(history.settings, network, new.leader_id).heartbeat_us
        if network.load:  # A distant follower is always a little behind.
            usual_us = max(usual_us, client_timeout_us(history.settings, network))
        if commit < 0 or age_us > usual_us:
            is_pending = committed.last_index_in(new.log) < entries[-1].index
            request = _carried_request(branch, number, branch[number]) if is_pending else None
            return Milestone(number, MilestoneKind.CATCH_UP, Priority.NORMAL, request, entries)
        entries = newly_committed(added, branch)
        if not entries:
            return None
    request, entries, priority = _subject(history, branch, number, entries)
    if added.kind is ChangeKind.APPEND:
        return Milestone(number, MilestoneKind.APPEND, priority, request, entries)
    index, term = entries[-1].index, entries[-1].term
    hosts = [*history.hosts_at(branch, number + 1).values()]
    holders = {host.id for host in hosts if host.server.log.term_at(index) == term}
    others = holders - {new.id}
    kind = MilestoneKind.FIRST_COPY if len(others) == 1 else MilestoneKind.COPY
    # With parallel writes, the leader can still lack the entry on its disk. Then its copy does not count.
    writing = {
        host.id
        for host in hosts
        if type(host.server.role) is Leader
        and host.disk.writes
        and host.disk.durable.log.last_index < index
    }
    members = history.settings.cluster.configuration_of(counting_server(hosts, new))
    if is_quorum(holders - writing, members) and not is_quorum(others - writing, members):
        kind = MilestoneKind.MAJORITY
    elif kind is MilestoneKind.COPY and request is None:
        return None
    if request is None:
        priority = min(priority, Priority.DETAIL)
    return Milestone(number, kind, priority, request, entries)


def counting_server(hosts: Iterable[Host], follower: Server) -> Server:
    """Return the leader that counts a follower's copy, or else the follower. Their members can differ (§6)."""
    leaders = (
        host.server
        for host in hosts
        if type(host.server.role) is Leader and host.server.current_term == follower.current_term
    )
    return next(leaders, follower)


def _subject(
    history: History, branch: Branch, number: int, entries: tuple[Entry, ...]
) -> tuple[int | None, tuple[Entry, ...], Priority]:
    """Return the request, the entries and the priority of an event. Own commands hide all other entries."""
    requests = [(request_of(branch, number, entry.command), entry) for entry in entries]
    own = [(request, entry) for request, entry in requests if request is not None]
    if own:
        return own[-1][0], tuple([entry for _, entry in own]), Priority.NORMAL
    is_background = all(
        entry.command is not None and (entry.command.client or history.is_recording)
        for entry in entries
    )
    return None, entries, Priority.BACKGROUND if is_background else Priority.NORMAL
