"""Find the questions about entries that apply at a moment, or that belong to an event."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from raftviz.core.explain.causes import entry_facts as facts
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.pages.answer import QuestionGroup, WhyQuestion
from raftviz.core.session.selection import PickedQuestion, QuestionKind
from raftviz.core.sim.events import ActionPerformed, Delivered, TimedOut
from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.core.sim.moment_counts import event_counts, hides_rules, known_cluster
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft import reasons as why
from raftviz.raft.log import Entry
from raftviz.raft.messages import entries_of
from raftviz.raft.sentences import Phrase, say

_LISTED_ENTRIES = 8
"""Questions are offered for this many entries at the end of each log."""

_LISTED_DELETIONS = 2


def questions(past: RunPast) -> Iterator[WhyQuestion]:
    """Yield the questions about the latest entries of all logs, and about the latest deletions."""
    moment, hosts = past.moment, facts.known_hosts(past.moment)
    holders: dict[Entry, list[int]] = {}
    for host in hosts:
        log = shown_log(host)
        for entry in log.slice(log.last_index - _LISTED_ENTRIES + 1, log.last_index):
            holders.setdefault(entry, []).append(host.id)
    commands = [entry for entry in holders if entry.content]
    known = [
        entry for entry in commands or holders if facts.commit_event(moment, entry) is not None
    ]
    latest = max(known, key=lambda entry: entry.index, default=None)
    tells_commits = moment.secrecy.shows_commits and not any(
        "commit_index" in host.unknown for host in hosts
    )
    for entry, servers in holders.items() if tells_commits else ():
        odd = QuestionGroup.ODD if entry.content or not commands else QuestionGroup.ON_REQUEST
        created = facts.creation(past, entry.index, entry.term)
        if (committed := facts.commit_event(moment, entry)) is None:
            kind = (
                QuestionKind.DELETION
                if facts.committed_rival(moment, entry)
                else QuestionKind.COMMIT
            )
            yield _question(past, kind, entry, odd, created, servers)
            continue
        group = QuestionGroup.BOOKING if entry == latest else QuestionGroup.ON_REQUEST
        yield _question(past, QuestionKind.COMMIT, entry, group, committed, servers)
        if unaware := facts.unaware_hosts(moment, entry):
            is_odd = entry == latest and any(host.is_up for host in unaware)
            group = odd if is_odd else QuestionGroup.ON_REQUEST
            about = [host.id for host in unaware]
            yield _question(past, QuestionKind.UNKNOWN_COMMIT, entry, group, committed, about)
    for host in hosts:
        yield from _about_log(past, host, hosts)
        if tells_commits and host.status is CRASHED and (crash := past.stopped_at(host.id)) >= 0:
            knew = past.before(crash).host(host.id).server.commit_index
            first = max(host.server.commit_index, knew - _LISTED_ENTRIES) + 1
            forgotten = reversed(shown_log(host).slice(first, knew))
            if entries := [it for it in forgotten if facts.commit_event(moment, it) is not None]:
                kind, group = QuestionKind.UNKNOWN_COMMIT, QuestionGroup.ON_REQUEST
                yield _question(past, kind, _main_entry(entries), group, crash, [host.id], host.id)


def _about_log(past: RunPast, host: Host, hosts: list[Host]) -> Iterator[WhyQuestion]:
    """Yield the questions why a server has deleted entries, and why it lacks an entry."""
    log, me = shown_log(host), host.id
    for event, entries in islice(facts.deletions(past, me), _LISTED_DELETIONS):
        entry = _main_entry(entries)
        group = QuestionGroup.BOOKING if entry.content else QuestionGroup.ON_REQUEST
        client = entry.command and past.moment.state.clients.get(entry.command.client)
        if client and client.operation and client.operation.command == entry.command:
            group = QuestionGroup.ODD
        yield _question(past, QuestionKind.DELETION, entry, group, event, [me], me)
    newest = max(hosts, key=lambda it: (shown_log(it).last_term, shown_log(it).last_index))
    model = next(iter(facts.leaders(past.moment)), newest)
    first = log.last_common_index(shown_log(model)) + 1
    later = shown_log(model).slice_with_compacted(first, first + _LISTED_ENTRIES)
    if missing := [entry for entry in later if facts.lacks_entry(host, entry)]:
        entry = _main_entry(missing)
        members = known_cluster(past.moment, model.id).configuration_of(model.server).members
        is_odd = host.is_up and me in members and (entry.content or log.last_index < 2)
        group = QuestionGroup.ODD if is_odd else QuestionGroup.ON_REQUEST
        created = facts.creation(past, entry.index, entry.term)
        yield _question(past, QuestionKind.LACKS_ENTRY, entry, group, created, [me], me)


def _main_entry(entries: Sequence[Entry]) -> Entry:
    return next((entry for entry in entries if entry.content), entries[0])


def _question(
    past: RunPast,
    kind: QuestionKind,
    entry: Entry,
    group: QuestionGroup,
    event: int,
    servers: Iterable[int],
    who: int = 0,
) -> WhyQuestion:
    picked = PickedQuestion(kind, who, entry.index, entry.term)
    client = entry.command.client if entry.command and kind is not QuestionKind.LACKS_ENTRY else 0
    about = frozenset(filter(None, (*servers, client)))
    return WhyQuestion(picked, title(past, picked, entry), group, event, about)


def entry_name(past: RunPast, entry: Entry) -> Phrase:
    """Return the words for an entry, with its index if a log has or recently had another with the same words."""
    first, last = entry.index - _LISTED_ENTRIES, entry.index + _LISTED_ENTRIES
    near: list[Entry] = []
    for host in facts.known_hosts(past.moment):
        near += shown_log(host).slice(first, last)
        for _, deleted in islice(facts.deletions(past, host.id), _LISTED_DELETIONS):
            near += (it for it in deleted if it.command and it.command == entry.command)
    return entries_words([entry], [it for it in near if it.text == entry.text and it != entry])


def title(past: RunPast, picked: PickedQuestion, entry: Entry) -> Phrase:
    """Return the title of a question about an entry's present state, such as “Why is … not committed?”."""
    moment, servers = past.moment, [picked.who]
    match picked.kind:
        case QuestionKind.COMMIT if facts.commit_event(moment, entry) is None:
            template = "Why isn't {entry} <committed>?"
        case QuestionKind.COMMIT:
            template = "Why is {entry} <committed>?"
        case QuestionKind.UNKNOWN_COMMIT if (
            picked.who
            and past.host(picked.who).status is CRASHED
            and facts.forgetting(past, picked.who, entry) >= 0
        ):
            template = "Why did {servers} forget that {entry} is <committed>?"
        case QuestionKind.UNKNOWN_COMMIT:
            servers = [host.id for host in facts.unaware_hosts(moment, entry)]
            servers = [picked.who] if picked.who else servers
            template = "Why don't {servers}" if servers[1:] else "Why doesn't {servers}"
            template += " know that {entry} is <committed>?"
        case QuestionKind.LACKS_ENTRY:
            template = "Why is {servers} missing {entry}?"
        case QuestionKind.DELETION:
            template = "Why will {entry} be deleted?"
            if picked.who:
                event = facts.last_deletion(past, entry, picked.who)
                is_lost = event >= 0 and not isinstance(moment.branch[event].event, Delivered)
                template = f"Why did {{servers}} {'lose' if is_lost else 'delete'} {{entry}}?"
        case _:
            raise ValueError(f"{picked.kind} has no title among the questions about entries")
    names = moment.naming.mentions(filter(None, servers))
    return say(template, entry=entry_name(past, entry), servers=names)


def about_event(past: RunPast, number: int) -> PickedQuestion | None:
    """Return the question about a commit, a deletion, a missing entry, a repeated copy or a confirmed read."""
    record = past.moment.branch[number]
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)) or "log" in after.unknown:
        return None
    old, new = before.server, after.server
    entries: Sequence[Entry] = ()
    kind, who = QuestionKind.COMMIT, new.id
    if record.has(why.LEADER_COMMITS):
        entries = new.log.slice_with_compacted(old.commit_index + 1, new.commit_index)[::-1]
    elif held := record.find(why.HOLD_COMMIT):
        index = held.values.get("index")
        entries = new.log.slice(index, index) if isinstance(index, int) else ()
    elif isinstance(record.event, Delivered) and (entries := facts.deleted_in(past, number)):
        kind = QuestionKind.DELETION
    elif (rejected := record.find(why.REJECT_MISSING)) and record.cause >= 0:
        kind, index = QuestionKind.LACKS_ENTRY, rejected.values.get("index")
        if isinstance(sender := past.record(record.cause).after, Host) and isinstance(index, int):
            last = min(index, new.log.last_index + _LISTED_ENTRIES)
            entries = sender.server.log.slice(new.log.last_index + 1, last)
    elif record.has(why.FOLLOWER_COMMITS) and new.log.last_index == old.log.last_index:
        kind = QuestionKind.UNKNOWN_COMMIT
        entries = new.log.slice_with_compacted(old.commit_index + 1, new.commit_index)[::-1]
    elif isinstance(record.event, TimedOut | ActionPerformed) and record.has(
        why.SEND_HEARTBEAT, why.RESEND_ENTRIES
    ):
        kind = QuestionKind.LACKS_ENTRY
        who, entries = _repeated_copy(past, number, before)
    if not entries:
        return (
            PickedQuestion(QuestionKind.COMMIT, new.id, event=number)
            if _confirms_read(past, number)
            else None
        )
    entry = _main_entry(entries)
    return PickedQuestion(kind, who, entry.index, entry.term, number)


def _repeated_copy(past: RunPast, number: int, leader: Host) -> tuple[int, tuple[Entry, ...]]:
    """Return a follower to which a leader resends unconfirmed entries in an event, and these entries.

    A follower whose link is not cut is preferred. If the leader resends nothing, return 0 and no entries.
    """
    flow = getattr(leader.server.role, "flow", {})
    repeats = [
        flight
        for flight in past.moment.branch[number].flights
        if (entries := entries_of(flight.message)) and flight.target in flow
        if entries[0].index <= max(flow[flight.target].in_flight, default=0)
    ]
    network = past.moment.history.network_at(past.moment.branch, number)
    flight = min(repeats, key=lambda it: network.is_cut(it.source, it.target), default=None)
    if flight is None:
        return 0, ()
    last = max(flow[flight.target].in_flight)
    return flight.target, tuple(it for it in entries_of(flight.message) if it.index <= last)


def _confirms_read(past: RunPast, number: int) -> bool:
    """Return whether an event completes the majority for which a read has waited."""
    moment = past.as_of(number).moment
    count = event_counts(moment, past.record(number)).get(Counted.READ)
    is_usual = count and count.is_reached and count.needs_majority and count.agreed[1:]
    return bool(is_usual) and not hides_rules(moment)
