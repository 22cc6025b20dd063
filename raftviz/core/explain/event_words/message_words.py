"""What a message says, in a few words: “vote for me?”, “no: voted for S2”, “stored #4”.

A response does not contain its reason. So the words come from the event in which the sender decided.
"""

from bisect import bisect_left

import msgspec
from msgspec.structs import replace

from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.findings.member_changes import MemberChanges, changes_in_request
from raftviz.core.explain.findings.receipts import result_words
from raftviz.core.reason_words.table import words_about
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.secrecy.viewpoint import is_without_logs
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.log import Entry
from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import INVALID_COMMAND, SESSION_EXPIRED, command_words, passenger_of
from raftviz.system.text_rules import elided, for_display

_LONGEST = 14
"""The maximum number of characters of a command, a value or a name in these words."""

_MOST_SEARCHED = 30
"""The maximum number of events of the sender between its decision and the end of its disk write."""

DECIDING_FIELDS = frozenset({"entries", "success", "vote_granted"})
"""If a recording lacks one of these fields of a message, only the type of the message is known."""


class MessageWords(msgspec.Struct, frozen=True, gc=False):
    """The words of a message, the log entries that it carries, and the values by which the receiver decides.

    ``label`` is the short form of ``text`` that stands on the token. ``term`` is the term of a request whose
    receiver had another term, or else 0. A heartbeat or its success ``is_routine``. A response ``is_uncertain``
    if it does not say whether its request took effect.
    """

    text: str
    label: str = ""
    entries: tuple[Entry, ...] = ()
    values: tuple[str, ...] = ()
    term: int = 0
    is_routine: bool = False
    is_uncertain: bool = False
    is_refusal_by_term: bool = False
    names_stored_index: bool = False
    changes: MemberChanges = ()
    long_label: str = ""
    """What the token says instead of ``label`` on a ring with enough room."""
    reason: str = ""
    """Why the sender says no, if this is known and no secret."""
    hides_commands: bool = False
    """Whether the token omits the commands of its entries, because no card shows them either."""
    is_named: bool = False
    """Whether ``label`` is the name of an RPC, which the token keeps even on a small ring."""

    @property
    def fields(self) -> tuple[str, ...]:
        """The lines that a selected message shows beside its token."""
        term = [f"term {self.term}"] if self.term else []
        return (self.text, *term, *self.values)


_HEARTBEAT = MessageWords("heartbeat", "heartbeat", is_routine=True)
_HEARD = MessageWords("got the heartbeat", "ok", is_routine=True)
_NO, _REJECTS = MessageWords("no", "no"), MessageWords("no", "rejects")

_REFUSALS_BY_TERM = (
    why.REFUSE_VOTE_STALE_TERM,
    why.REJECT_STALE_LEADER,
    extensions.REFUSE_PRE_VOTE_TERM,
)


def stage_words(moment: Moment, flight: Flight, *, has_terms: bool) -> MessageWords:
    """Return what a message says on the stage. Unless it ``has_terms``, it names no term."""
    if has_terms and (viewpoint := moment.secrecy.viewpoint):
        return _asked_words(moment, flight, viewpoint.decision)
    message, words = flight.message, message_words(moment, flight)
    words = words or (_HEARTBEAT if type(message) is raft.AppendEntriesRequest else _HEARD)
    if not has_terms:
        return _plain_refusal(message) if words.is_refusal_by_term else replace(words, values=())
    if words is _HEARTBEAT or flight.unknown or not isinstance(message, _DECIDED_BY_LOGS):
        return words
    receiver = moment.history.host_at(moment.branch, flight.target, max(0, flight.cause))
    term = message.term if receiver.server.current_term != message.term else 0
    values = _values(message, receiver.server) if moment.secrecy.may_add("log_checks") else ()
    return replace(words, values=values, term=term)


def _values(message: raft.Message, receiver: Server) -> tuple[str, ...]:
    """Return the values of a request that its receiver compares with its log."""
    match message:
        case raft.AppendEntriesRequest(prev_log_index=index, prev_log_term=term):
            if index:
                return (_entry_line("after", index, term),)
            if message.entries:
                return ("as the first entry",)
        case raft.InstallSnapshotRequest():
            return (f"ends with term {message.last_included_term}",)
        case raft.RequestVoteRequest() | raft.PreVoteRequest():
            if message.last_log_index:
                return (_entry_line("my last:", message.last_log_index, message.last_log_term),)
            if receiver.log.last_index:
                return ("my log is empty",)
    return ()


def _entry_line(start: str, index: int, term: int) -> str:
    return f"{start} #{index}, t{term}"


def _asked_words(moment: Moment, flight: Flight, decision: str) -> MessageWords:
    """Return the words of a message about which a student decides. They come only from its fields."""
    message, words = flight.message, message_words(moment, flight) or _HEARTBEAT
    if is_without_logs(moment.secrecy):
        text = f"store {entries_words(words.entries)}" if words.entries else words.text
        return replace(words, text=text, is_routine=False)
    receiver = moment.state.hosts[flight.target].server
    values = () if "log_checks" in moment.secrecy.untaught else _values(message, receiver)
    if isinstance(message, raft.AppendEntriesResponse) and message.success:
        words = _stored(message.match_index) if message.match_index else _HEARD
    if isinstance(message, raft.AppendEntriesRequest) and (
        decision in ("commit", "execute", "")
        or (decision == "save" and tells_of_commit(moment, flight))
    ):
        values += (f"leaderCommit: {message.leader_commit}",)
    return replace(words, values=values, is_routine=False)


def _stored(index: int) -> MessageWords:
    return MessageWords(f"stored #{index}", f"#{index}", names_stored_index=True)


def tells_of_commit(moment: Moment, flight: Flight) -> bool:
    """Return whether a message is a heartbeat whose news for its receiver is the leader's commit index."""
    request = flight.message
    if not isinstance(request, raft.AppendEntriesRequest) or request.entries:
        return False
    receiver, index = moment.state.hosts[flight.target].server, request.prev_log_index
    matches = receiver.log.term_at(index) == request.prev_log_term
    return matches and min(request.leader_commit, index) > receiver.commit_index


_DECIDED_BY_LOGS = (
    raft.AppendEntriesRequest,
    raft.RequestVoteRequest,
    raft.PreVoteRequest,
    raft.InstallSnapshotRequest,
)


def message_words(moment: Moment, flight: Flight) -> MessageWords | None:
    """Return what a message says. For heartbeats and their responses, return None."""
    message = flight.message
    if flight.unknown & DECIDING_FIELDS:
        is_response = not isinstance(message, raft.AppendEntriesRequest)
        text = "response" if is_response else raft.message_name(message)
        return MessageWords(text, "response" if is_response else "append")
    match message:
        case raft.AppendEntriesRequest():
            return _append_request(moment, flight, message)
        case raft.AppendEntriesResponse(success=True):
            return _confirmation(moment, flight, message)
        case (
            raft.AppendEntriesResponse()
            | raft.RequestVoteResponse(vote_granted=False)
            | raft.PreVoteResponse(vote_granted=False)
        ):
            return _refusal(moment, flight)
        case raft.ClientRequest() | raft.ClientResponse() | raft.NotLeader():
            return _client_words(moment, flight)
    return _other_words(moment, flight)


def _other_words(moment: Moment, flight: Flight) -> MessageWords:
    message = flight.message
    if (
        isinstance(message, raft.InstallSnapshotRequest)
        and "last_included_index" not in flight.unknown
    ):
        is_whole = "done" in flight.unknown or (message.done and not message.offset)
        text = f"snapshot to #{message.last_included_index}{'' if is_whole else ' (part)'}"
        return MessageWords(text, "snapshot")
    if isinstance(message, raft.InstallSnapshotResponse) and not flight.unknown:
        if _answers_stale_term(moment, flight):
            return _refusal(moment, flight)
        if message.installed:
            return MessageWords("stored the snapshot", "snapshot")
        return MessageWords("got a part", "part")
    if isinstance(message, raft.ReadIndexResponse) and not flight.unknown:
        return MessageWords(f"#{message.read_index} is committed", f"read #{message.read_index}")
    return _PLAIN[type(message)]


_PLAIN: dict[type, MessageWords] = {
    raft.RequestVoteRequest: MessageWords("vote for me?", "vote?"),
    raft.RequestVoteResponse: MessageWords("yes", "yes"),
    raft.PreVoteRequest: MessageWords("would you vote?", "pre-vote?"),
    raft.PreVoteResponse: MessageWords("yes, I would", "I would", long_label="would vote"),
    raft.TimeoutNowRequest: MessageWords("start an election", "time out"),
    raft.ReadIndexRequest: MessageWords("what's committed?", "read index?"),
    raft.ReadIndexResponse: MessageWords("read index", "read index"),
    raft.InstallSnapshotRequest: MessageWords("snapshot", "snapshot"),
    raft.InstallSnapshotResponse: MessageWords("snapshot response", "response", is_uncertain=True),
}


def _append_request(
    moment: Moment, flight: Flight, request: raft.AppendEntriesRequest
) -> MessageWords | None:
    if entries := request.entries:
        first, last = entries[0].index, entries[-1].index
        text = f"store #{first}" if first == last else f"store #{first}–{last}"
        changes = changes_in_request(moment, flight)
        is_hidden = moment.staging.is_figure or moment.secrecy.hides_cards
        return MessageWords(text, entries=entries, changes=changes, hides_commands=is_hidden)
    if _confirms_leader(moment, flight):
        return MessageWords("am I still leader?", "leader?")
    return None


def _confirms_leader(moment: Moment, flight: Flight) -> bool:
    """Return whether a heartbeat was sent because a read waits for it (dissertation §6.4)."""
    decision = _decision(moment, flight) if raft.round_of(flight.message) else None
    if decision is None or not isinstance(decision.after, Host):
        return False
    role = decision.after.server.role
    # With a bug, the leader has already answered the read.
    is_waiting = isinstance(role, Leader) and bool(role.tasks.reads)
    reasons = (explanation.reason for explanation in decision.because)
    return is_waiting and extensions.CONFIRM_LEADER in reasons


def _confirmation(
    moment: Moment, flight: Flight, response: raft.AppendEntriesResponse
) -> MessageWords | None:
    decision = _decision(moment, flight)
    asked = decision.event.flight if decision and isinstance(decision.event, Delivered) else None
    if asked is None or not isinstance(asked.message, raft.AppendEntriesRequest):
        return None
    if asked.message.entries:
        if "match_index" in flight.unknown:
            return MessageWords("stored", "stored")
        return _stored(response.match_index)
    if _confirms_leader(moment, asked):
        return MessageWords("yes, still leader", "leader")
    return None


def _answers_stale_term(moment: Moment, flight: Flight) -> bool:
    """Return whether a response has a higher term than its request."""
    decision = _decision(moment, flight)
    asked = decision.event.flight if decision and isinstance(decision.event, Delivered) else None
    if asked is None or "term" in asked.unknown or "term" in flight.unknown:
        return False
    return 0 < raft.term_of(asked.message) < raft.term_of(flight.message)


def _plain_refusal(message: raft.Message) -> MessageWords:
    if isinstance(message, raft.InstallSnapshotResponse):
        # This response has no field that says no, and only the term can cause a rejection.
        return replace(_REJECTS, is_refusal_by_term=True)
    return _REJECTS if isinstance(message, raft.AppendEntriesResponse) else _NO


def _refusal(moment: Moment, flight: Flight) -> MessageWords:
    plain, term = _plain_refusal(flight.message), raft.term_of(flight.message)
    by_term = MessageWords(f"no: I'm in term {term}", f"term {term}", is_refusal_by_term=True)
    decision = None if moment.secrecy.hides_explanations else _decision(moment, flight)
    for because in decision.because if decision else ():
        row = words_about(because)
        templates = (because.wording and row.doubted_reply) or row.reply
        if templates and (because.wording or "exception" not in because.values):
            values = {**because.values}
            if isinstance(vote := values.get("voted_for"), int):
                is_own = vote == values.get("me")
                values["voted_for"] = "itself" if is_own else _short(moment.naming.name(vote))
            try:
                text, *more = (line.format_map(values) for line in templates.splitlines())
            except KeyError:  # A recording can name a reason without its values.
                break
            words = by_term if because.reason in _REFUSALS_BY_TERM else plain
            label = plain.label if "term" in flight.unknown else words.label
            return replace(words, text=f"no: {text}", reason=text, label=label, values=tuple(more))
    return by_term if decision and _answers_stale_term(moment, flight) else plain


def _decision(moment: Moment, flight: Flight) -> Record | None:
    number = decision_of(moment, flight)
    return moment.branch[number] if number >= 0 else None


def decision_of(moment: Moment, flight: Flight) -> int:
    """Return the index of the event in which the sender decided to send a message, or else -1.

    If the message had to wait for the disk, this event is earlier than the event that sent it.
    """
    branch = moment.branch
    number = flight.cause if 0 <= flight.cause < len(branch) else None
    for _ in range(_MOST_SEARCHED):
        if number is None or (record := branch[number]).part != flight.source:
            break
        writes = record.before.disk.writes if isinstance(record.before, Host) else ()
        # Compare identities, because an equal message can wait for the disk at the same time.
        if not writes or not any(
            target == flight.target and message is flight.message
            for write in writes
            for target, message in write.messages
        ):
            return number
        number = branch.last_change(flight.source, number)
    return -1


def _client_words(moment: Moment, flight: Flight) -> MessageWords:
    message, text = flight.message, _client_text(moment, flight)
    hides_leader = isinstance(message, raft.NotLeader) and not moment.secrecy.shows("roles")
    if flight.unknown & {"command", "result", "leader_id"} or hides_leader:
        return MessageWords(text, text)
    if isinstance(message, raft.NotLeader):
        leader = _short(moment.naming.name(message.leader_id))
        return MessageWords(text, f"ask {leader}" if message.leader_id else "not leader")
    if isinstance(message, raft.ClientRequest):
        command = message.command.text
        if passenger := passenger_of(command):
            return MessageWords(text, f"book {_short(passenger)}")
        return MessageWords(text, _short(command_words(command)))
    assert isinstance(message, raft.ClientResponse)
    is_error = message.result in (INVALID_COMMAND, SESSION_EXPIRED)
    command = answered_command(moment, flight, message.serial)
    if is_error or _is_read(moment, command):
        return MessageWords(text, text, is_uncertain=is_error)
    result = result_words(command, message.result) if passenger_of(command) else message.result
    return MessageWords(text, _short(result) or "done")


def _client_text(moment: Moment, flight: Flight) -> str:
    message = flight.message
    if flight.unknown & {"command", "result", "leader_id"}:
        return "request" if flight.source < 0 else "response"
    if isinstance(message, raft.NotLeader):
        if not moment.secrecy.shows("roles"):
            return _NO.text
        leader = _short(moment.naming.name(message.leader_id))
        return f"no: ask {leader}" if message.leader_id else "no: leader unknown"
    if isinstance(message, raft.ClientRequest):
        text = message.command.text
        words = _short(command_words(text))
        # Other commands, such as “get x” and “delete x”, begin with a verb of their own.
        return f"write {words}" if "=" in words else words
    assert isinstance(message, raft.ClientResponse)
    return _result_text(moment, answered_command(moment, flight, message.serial), message.result)


def _is_read(moment: Moment, command: str) -> bool:
    return bool(command) and moment.history.settings.options.blank.is_read(command)


def answered_command(moment: Moment, response: Flight, serial: int) -> str:
    """Return the command that a response answers, or "" if a recording does not contain it."""

    def client_at(count: int) -> Client | None:
        client = moment.history.part_at(moment.branch, response.target, count)
        return client if isinstance(client, Client) else None

    def command_at(count: int) -> str:
        operation = client.operation if (client := client_at(count)) else None
        return operation.command.text if operation and operation.command.serial == serial else ""

    def serial_at(count: int) -> int:
        return client.serial if (client := client_at(count)) else 0

    # If the client no longer waits for the response, look at the time when it sent the request.
    sent = max(0, response.cause)
    return command_at(sent) or command_at(bisect_left(range(sent), serial, key=serial_at))


def _result_text(moment: Moment, command: str, result: str) -> str:
    if result in (INVALID_COMMAND, SESSION_EXPIRED):
        return result
    if _is_read(moment, command):
        key = _short(command.partition(" ")[2]) or "the count"
        return f"{key} is {_short(result) or 'not set'}"
    if not command:
        return f"result: {_short(result) or 'none'}"
    if passenger_of(command):
        return f"ticket: {_short(result)}" if result else result_words(command, result)
    words = _short(command_words(command))
    return (
        f"ok: {words}" if result == "ok" else f"{words} → {_short(result_words(command, result))}"
    )


def _short(text: str) -> str:
    return elided(for_display(text), _LONGEST)


def index_span(first: int, last: int) -> str:
    """Return the indexes of entries, such as “#3” or “#3–5”."""
    return f"#{first}" if first == last else f"#{first}–{last}"
