"""Choose the two sentences before a deciding check: where the values that it compared come from."""

from collections.abc import Callable

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import rank
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.causes.cause_lookup import ExplanationValues
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.causes.request_attempts import attempts_before
from raftviz.core.explain.pages.answer import WhySentence
from raftviz.core.explain.pages.roots import UNKNOWN, Background, RootLookup, of_causes, together
from raftviz.core.sim.events import Acted
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.log import Entry
from raftviz.raft.messages import VOTE_REQUESTS, carries_data, entries_of
from raftviz.raft.server import Candidate, Leader

_NONE = UNKNOWN, UNKNOWN

_BY_LAST_ENTRIES = why.GRANT_VOTE, why.REFUSE_VOTE_LOG_BEHIND, extensions.REFUSE_PRE_VOTE_LOG


def main_change(lookup: RootLookup) -> Change:
    """Return the most important change of an event."""
    record = lookup.record
    nothing = Change(
        Kind.DETAIL, lookup.number, record, (record.part,), next(iter(record.because), None)
    )
    return min(changes_of(record, lookup.number), key=rank, default=nothing)


def background_of(lookup: RootLookup, change: Change) -> Background:
    """Return what led to a change. If its root is unknown, return its direct causes."""
    if change.because and lookup.record.part > 0 and (find := _FINDERS.get(change.because.reason)):
        found = find(lookup, change, ExplanationValues(change.because))
        if any(found):
            return found
    if lookup.record.part < 0 and any(found := _of_client(lookup)):
        return found
    causes = causes_of(lookup.past, lookup.number, lookup.record)[:2]
    causes.sort(key=lambda cause: cause.event)
    return of_causes(causes[:1]), of_causes(causes[1:])


def compared_entries(lookup: RootLookup, change: Change) -> frozenset[tuple[int, int]]:
    """Return the entries that the rule of a change has compared, each as a server and an index."""
    if change.because is None:
        return frozenset()
    values = ExplanationValues(change.because)
    servers = {*change.servers, change.source} & {*lookup.moment.servers}
    if change.because.reason in _BY_LAST_ENTRIES:
        places = {(server, _last_index(lookup, change, server)) for server in servers}
    else:
        places = {(server, values.conflict or values.index) for server in change.counted or servers}
    return frozenset(place for place in places if place[1])


def _last_index(lookup: RootLookup, change: Change, server: int) -> int:
    if server == change.source and lookup.flight:
        message = lookup.flight.message
        return message.last_log_index if isinstance(message, VOTE_REQUESTS) else 0
    return lookup.server(server).log.last_index


def _entries_of_sender(lookup: RootLookup, index: int) -> tuple[Entry, ...]:
    """Return the entry that the sender of the arriving message had at an index, if it had one."""
    sent = lookup.record.cause
    entry = lookup.past.entry_at(sent, index) if sent >= 0 else None
    return (entry,) if entry else ()


def _in_order(*parts: WhySentence) -> Background:
    first, *others = sorted(filter(None, parts), key=lambda part: part.events[:1]) or [UNKNOWN]
    return first, together(*others)


# Elections


def _timeout(lookup: RootLookup, _change: Change, _: ExplanationValues) -> Background:
    if isinstance(lookup.record.event, Acted):
        return _NONE
    return lookup.silence(), lookup.failed_election()


def _count(lookup: RootLookup, change: Change, values: ExplanationValues) -> Background:
    root, start = lookup.election(values.term, values.me)
    return root, together(start, lookup.votes(values.term, values.me, change.counted or ()))


def _vote(lookup: RootLookup, change: Change, _: ExplanationValues) -> Background:
    return lookup.election(change.term, change.source)


def _pre_vote(lookup: RootLookup, _change: Change, _: ExplanationValues) -> Background:
    asked = lookup.deciding(lookup.record.cause)
    return (lookup.at(asked).silence(), lookup.result(asked)) if asked >= 0 else _NONE


def _pre_count(lookup: RootLookup, _change: Change, values: ExplanationValues) -> Background:
    asked = lookup.last_change("pre_asked", values.me, lookup.number)
    return (lookup.at(asked).silence(), lookup.result(lookup.record.cause)) if asked >= 0 else _NONE


def rivals(lookup: RootLookup, term: int, voters: tuple[int, ...]) -> Background:
    """Return why a term had an election, who competed in it, and how these voters have voted."""
    votes = (lookup.last_change("vote", voter, lookup.position_after) for voter in voters)
    changes = filter(None, (lookup.change(vote, Kind.VOTE) for vote in votes))
    return lookup.election(term)[0], together(
        lookup.clause(lookup.became(Candidate, term).values(), Kind.ELECTION),
        lookup.clause((vote.number for vote in changes if vote.term == term), Kind.VOTE),
    )


def _used_vote(lookup: RootLookup, change: Change, _: ExplanationValues) -> Background:
    return rivals(lookup, change.term, change.servers)


def _newer_term(lookup: RootLookup, change: Change, _: ExplanationValues) -> Background:
    wins = lookup.became(Leader, change.term)
    root, start = lookup.election(change.term, next(iter(wins), change.source))
    way = lookup.clause(wins.values(), Kind.WIN) or start
    if start and not any(lookup.change(event, Kind.LOST_MESSAGE) for event in root.events):
        # Also tell why one of the two servers has missed the term.
        is_behind = lookup.server(lookup.record.part).current_term < change.term
        behind = lookup.record.part if is_behind else change.source
        missed = lookup.losses(lookup.past.branch[start.events[0]].part, [behind], start.events[0])
        root = root if {*missed.events} & {*root.events} else together(root, missed)
    return root, way


def _shorter_log(lookup: RootLookup, change: Change, _: ExplanationValues) -> Background:
    log = lookup.server(lookup.record.part).log
    for entry in log.slice_with_compacted(log.last_index, log.last_index):
        fault, created = lookup.absence(entry, [change.source])
        return _in_order(fault, created, lookup.copies(entry, change.servers))
    return _NONE


def _lost_quorum(lookup: RootLookup, _change: Change, values: ExplanationValues) -> Background:
    losses = [
        cause.event
        for cause in causes_of(lookup.past, lookup.number, lookup.record)
        if lookup.change(cause.event, Kind.LOST_MESSAGE)
    ]
    return lookup.losses(
        values.me, lookup.moment.servers, min(losses, default=lookup.record.cause) - 1
    ), UNKNOWN


# Logs


def _request(lookup: RootLookup, change: Change, _: ExplanationValues) -> Background:
    attempts = attempts_before(lookup.past, change.source, lookup.position_after_cause)
    wins = lookup.clause(lookup.became(Leader, change.term).values(), Kind.WIN)
    left = lookup.clause(
        [lookup.last_change("role", lookup.record.part, lookup.number)], Kind.STEP_DOWN, Kind.CRASH
    )
    return _in_order(left or wins, *(of_causes([attempt]) for attempt in attempts))


def _first_attempt(lookup: RootLookup, entry: Entry) -> WhySentence:
    """Tell how a client first sent the command of an entry."""
    if not entry.command:
        return UNKNOWN
    appended = min(lookup.creation(entry).events, default=0)
    return of_causes(attempts_before(lookup.past, entry.command.client, appended)[:1])


def _missing(lookup: RootLookup, change: Change, values: ExplanationValues) -> Background:
    for entry in change.entries[:1] or _entries_of_sender(lookup, values.index):
        fault, created = lookup.absence(entry, [*change.servers])
        if fault or entry.configuration:
            return _in_order(fault, created)
        if not entry.command:
            return _in_order(*lookup.win(entry.term), created)
        return _in_order(_first_attempt(lookup, entry), created)
    return _NONE


def _conflict(lookup: RootLookup, change: Change, values: ExplanationValues) -> Background:
    index = values.conflict or values.index
    own = lookup.server(lookup.record.part).log.slice(index, index)
    for pair in zip(own, _entries_of_sender(lookup, index), strict=False):
        old, new = sorted(pair, key=lambda entry: entry.term)
        wins = lookup.became(Leader, new.term)
        return (
            together(*lookup.absence(old, [*wins] or [change.source])),
            together(lookup.clause(wins.values(), Kind.WIN), lookup.creation(new)),
        )
    return _NONE


def _commit(lookup: RootLookup, change: Change, values: ExplanationValues) -> Background:
    for entry in change.server.log.slice_with_compacted(values.index, values.index):
        commands = [earlier for earlier in change.entries if earlier.command][:1]
        created = together(*map(lookup.creation, (*commands, entry)))
        way = lookup.copies(entry, change.counted or [change.source])
        if values.leader:
            sent = lookup.position_after_cause
            way = lookup.result(lookup.index_reached_at("commit", values.leader, entry.index, sent))
        if entry.command or entry.configuration:
            return together(_first_attempt(lookup, entry), created), way
        root, win = lookup.win(entry.term)
        return (root, together(win, created, way)) if root else (together(win, created), way)
    return _NONE


def _save(lookup: RootLookup, _change: Change, _: ExplanationValues) -> Background:
    return UNKNOWN, lookup.result(lookup.record.cause)


def _heartbeat(lookup: RootLookup, change: Change, values: ExplanationValues) -> Background:
    """Tell why a leader sends entries again, or else what its heartbeats announce."""
    flights = [flight for flight in lookup.record.flights if carries_data(flight.message)]
    for flight in flights if change.kind is Kind.RESEND else ():
        for entry in entries_of(flight.message)[:1]:
            fault, created = lookup.absence(entry, [sent.target for sent in flights])
            since = max(created.events, default=lookup.number)
            return _in_order(fault or lookup.losses(flight.target, [values.me], since), created)
    won = lookup.leader_since(values.me, lookup.number)
    committed = lookup.last_change("commit", values.me, lookup.number)
    return lookup.clause([won], Kind.WIN), lookup.result(committed) if committed > won else UNKNOWN


def _of_client(lookup: RootLookup) -> Background:
    """Tell a client's previous attempt, and what became of it."""
    attempts = attempts_before(lookup.past, lookup.record.part, lookup.number)[-1:]
    if not attempts or lookup.change(lookup.number, Kind.REQUEST):
        return _NONE
    ending = lookup.record.cause if lookup.flight else lookup.arrival(attempts[0].event)
    if (append := lookup.change(ending, Kind.APPEND)) is not None:
        fault, created = lookup.absence(append.entries[0], [*lookup.moment.servers])
        return _in_order(fault or of_causes(attempts), created)
    return of_causes(attempts), lookup.result(lookup.deciding(ending))


def _response(lookup: RootLookup, _change: Change, _: ExplanationValues) -> Background:
    decided = lookup.deciding(lookup.record.cause)
    if decided < 0 or not lookup.change(decided, Kind.REJECTION, Kind.REFUSAL, Kind.COPY):
        return _NONE
    sender = lookup.at(decided)
    return _in_order(*background_of(sender, main_change(sender)), lookup.result(decided))


_FINDERS: dict[why.Reason, Callable[[RootLookup, Change, ExplanationValues], Background]] = {
    why.START_ELECTION: _timeout,
    extensions.ASK_PRE_VOTES: _timeout,
    extensions.START_AFTER_PRE_VOTES: _timeout,
    extensions.GRANT_PRE_VOTE: _pre_vote,
    extensions.REFUSE_PRE_VOTE_TERM: _pre_vote,
    extensions.COUNT_PRE_VOTE: _pre_count,
    why.WIN_ELECTION: _count,
    why.COUNT_VOTE: _count,
    why.GRANT_VOTE: _vote,
    why.REFUSE_VOTE_ALREADY_VOTED: _used_vote,
    why.REFUSE_VOTE_LOG_BEHIND: _shorter_log,
    extensions.REFUSE_PRE_VOTE_LOG: _shorter_log,
    why.STEP_DOWN: _newer_term,
    why.FOLLOW_LEADER: _newer_term,
    why.REFUSE_VOTE_STALE_TERM: _newer_term,
    why.REJECT_STALE_LEADER: _newer_term,
    why.IGNORE_STALE_RESPONSE: _newer_term,
    extensions.LOSE_QUORUM: _lost_quorum,
    why.LEADER_APPENDS: _request,
    why.SEND_TO_LEADER: _request,
    why.STORE_ENTRIES: _missing,
    why.REJECT_MISSING: _missing,
    why.REJECT_MISMATCH: _conflict,
    why.REPLACE_ENTRIES: _conflict,
    why.DELETE_BEFORE_CONFLICT: _conflict,
    why.LEADER_COMMITS: _commit,
    why.HOLD_COMMIT: _commit,
    why.FOLLOWER_COMMITS: _commit,
    why.COUNT_COPY: _commit,
    why.SEND_HEARTBEAT: _heartbeat,
    why.ALREADY_DURABLE: _save,
    why.BACK_OFF: _response,
    why.NOTE_REFUSAL: _response,
}
