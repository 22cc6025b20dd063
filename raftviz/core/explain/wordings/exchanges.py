"""Say what has happened to the messages of a wave: refusals, rejections, confirmations and repeats."""

from collections.abc import Iterator
from itertools import islice

from raftviz.core.explain.wordings.entry_words import distinct_entries_words
from raftviz.core.explain.wordings.statements import WaveStatement
from raftviz.core.session.news import matters
from raftviz.core.session.retries import is_repeated
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.sentences import say

_SEARCHED_EVENTS = 300
"""The first copy of a repeated request is searched among this number of events."""

_REFUSED = "{who} refused to <vote> for {other}"
_WOULD_REFUSE = "{who} would not <vote> for {other}"
_REJECTED = "{who} rejected the request of {other}"
_OLD_TERM = "[, <because> its <term> {their_term} was old]"
_OLD_LOG = ", <because> the log of {other} was less up-to-date"
_HAS_LEADER = ", <because> a <leader> could still be working"

_OF_RECEIVERS = {
    why.REFUSE_VOTE_STALE_TERM: _REFUSED + _OLD_TERM,
    why.REFUSE_VOTE_ALREADY_VOTED: _REFUSED + ", <because> {it} had already voted[ in <term> {term}]",
    why.REFUSE_VOTE_LOG_BEHIND: _REFUSED + _OLD_LOG,
    extensions.IGNORE_VOTE_REQUEST: "{who} ignored the <vote> request of {other}" + _HAS_LEADER,
    extensions.GRANT_PRE_VOTE: "{who} answered <that> {it} would <vote> for {other}",
    extensions.REFUSE_PRE_VOTE_LEADER: _WOULD_REFUSE + _HAS_LEADER,
    extensions.REFUSE_PRE_VOTE_TERM: _WOULD_REFUSE + "[, <because> {it} had already reached <term> {term}]",
    extensions.REFUSE_PRE_VOTE_LOG: _WOULD_REFUSE + _OLD_LOG,
    why.REJECT_STALE_LEADER: _REJECTED + _OLD_TERM,
    why.REJECT_MISSING: _REJECTED + ", <because> {it} lacked {index:entry}",
    why.REJECT_MISMATCH: _REJECTED + ", <because> {its} {index:entry} was different",
    why.FOLLOW_LEADER: "{who} recognized {other} as the <leader>",
    why.HEAR_HEARTBEAT: "{who} answered the <heartbeat> of {other}",
}  # fmt: skip
"""For the reasons that the receivers of requests can share, the clause. ``other`` has sent the requests."""

_OF_RESPONDERS = {
    why.COUNT_COPY: "{other} learned <that> {who} had saved {entries}",
    why.NOTHING_NEW: "{other} received the response{s} of {who}",
    why.BACK_OFF: "After the rejection{s} by {who}, {other} went back to {index:entry}",
}
"""The same for the reasons of a server that receives responses. ``who`` has sent them."""

_ALREADY_STORED = "{who} already had {entries}, and confirmed this again"


def shared_statement(because: Explanation, moment: Moment) -> WaveStatement | None:
    """Return the clause for a reason of the last event, if several servers can share it."""
    record, reason = moment.branch[moment.count - 1], because.reason
    if not isinstance(record.event, Delivered) or because.template != reason.sentence:
        return None
    assert isinstance(record.after, Host)
    flight, index = record.event.flight, because.values.get("index")
    entries = (
        record.after.server.log.slice_with_compacted(index, index) if type(index) is int else ()
    )
    if template := _OF_RESPONDERS.get(reason):
        who, other = flight.source, flight.target
    elif template := _receiver_template(reason, flight):
        who, other = flight.target, flight.source
        entries = flight.message.entries if isinstance(flight.message, AppendEntriesRequest) else ()
    else:
        return None
    values = {name: value for name, value in because.values.items() if "{" + name in template}
    values["other"] = moment.naming.mention(other)
    if "{entries}" in template:
        named = distinct_entries_words(entries, record.after.server.current_term)
        values["entries"] = named or say("{index:entry}", index=index)
    return WaveStatement(who, template, values)


def _receiver_template(reason: Reason, flight: Flight) -> str | None:
    has_entries = isinstance(flight.message, AppendEntriesRequest) and flight.message.entries
    return (
        _ALREADY_STORED
        if reason is why.HEAR_HEARTBEAT and has_entries
        else _OF_RECEIVERS.get(reason)
    )


def sent_statements(moment: Moment) -> Iterator[WaveStatement]:
    """Yield what a leader has sent in the last event, without the requests that change only a timer."""
    record = moment.branch[moment.count - 1]
    for flight in record.flights:
        request = flight.message
        if not isinstance(request, AppendEntriesRequest | InstallSnapshotRequest):
            continue
        if not (matters(flight, moment) or is_repeated(flight, moment.branch)):
            continue
        if record.has(why.SEND_HEARTBEAT) and _was_sent_before(flight, moment):
            yield retry_statement(flight, moment)
        elif isinstance(request, InstallSnapshotRequest):
            template = "{me} sent {who} its snapshot, which has replaced the needed entries"
            yield _sent(template, flight, moment)
        elif request.entries:
            yield _sent("{me} sent {entries} to {who}", flight, moment)
        else:
            announcement = announced_commit(flight, moment)
            yield announcement or _sent("{me} sent a <heartbeat> to {who}", flight, moment)


def retry_statement(flight: Flight, moment: Moment) -> WaveStatement:
    """Return the clause for a request that repeats an earlier one."""
    match flight.message:
        case AppendEntriesRequest(entries=()):
            template = "{me} sent its next <heartbeat> to {who}, as it does at regular intervals"
        case AppendEntriesRequest():
            template = "{me} had no confirmation from {who}, so it sent {entries} again"
        case InstallSnapshotRequest():
            template = "{me} had no confirmation from {who}, so it sent its snapshot again"
        case _:
            template = "{me} had no response from {who}, so it sent its <vote> request again"
    return _sent(template, flight, moment)


def announced_commit(flight: Flight, moment: Moment) -> WaveStatement | None:
    """Return the clause for a heartbeat, if its receiver will learn of a commit."""
    request = flight.message
    assert isinstance(request, AppendEntriesRequest)
    follower = moment.history.host_at(moment.branch, flight.target, moment.count).server
    index = min(request.leader_commit, request.prev_log_index)
    matches = follower.log.term_at(request.prev_log_index) == request.prev_log_term
    is_new = matches and request.term >= follower.current_term and index > follower.commit_index
    if not (is_new and moment.secrecy.shows("commits")):
        return None
    template = "{me} sent <heartbeats>, which tell {who} that {index:entry} is <committed>"
    return _sent(template, flight, moment, index=index)


def _sent(template: str, flight: Flight, moment: Moment, **values: object) -> WaveStatement:
    request = flight.message
    values["me"] = moment.naming.mention(flight.source)
    if isinstance(request, AppendEntriesRequest) and request.entries:
        values["entries"] = distinct_entries_words(request.entries, request.term)
    return WaveStatement(flight.target, template, values)


def _was_sent_before(flight: Flight, moment: Moment) -> bool:
    if not (content := _content(flight)):
        return False
    records = islice(moment.branch.records_before(moment.count - 1), _SEARCHED_EVENTS)
    return any(_content(sent) == content for record in records for sent in record.flights)


def _content(flight: Flight) -> tuple[object, ...]:
    """Return a value that a request shares with its repeats, or nothing if it carries no data."""
    match flight.message:
        case AppendEntriesRequest(term=term, entries=entries) if entries:
            return flight.target, term, entries
        case InstallSnapshotRequest(term=term, last_included_index=index, offset=offset):
            return flight.target, term, index, offset
    return ()
