"""Tell the way of a client's latest command, and why the client has a response or waits (§8)."""

from msgspec.structs import replace

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.causes.request_attempts import attempts_before
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.causes.setting_causes import setting_causes
from raftviz.core.explain.events.outcomes import single_event_headline
from raftviz.core.explain.findings.copies import holders
from raftviz.core.explain.findings.receipts import last_response, ticket_holder
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.event_answers import loss_words
from raftviz.core.explain.pages.roots import UNKNOWN, Background, RootLookup, of_causes, together
from raftviz.core.explain.wordings.change_text import ChangeText
from raftviz.core.explain.wordings.count_text import concludes
from raftviz.core.explain.wordings.waiting_clients import reasons_of_clients
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.clients.client import Client
from raftviz.raft import reasons as why
from raftviz.raft.log import Entry
from raftviz.raft.sentences import as_phrase, paragraph


def client_answer(lookup: RootLookup, client: Client) -> WhyAnswer | None:
    """Return the answer about a client as it is after the event, or None if it has sent nothing."""
    if not (attempts := attempts_before(lookup.past, client.id, lookup.position_after)):
        return None
    after, sent = moment_after(lookup.moment, lookup.position_after), attempts[-1].event
    start, way, rule = of_causes(attempts), UNKNOWN, ""
    arrival = lookup.arrival(sent) if client.operation else lookup.deciding(lookup.record.cause)
    if appended := _entry_of(lookup, client, attempts[0].event):
        origin, way, rule = _fate(lookup, *appended)
        start = together(*(of_causes([attempt]) for attempt in attempts), *origin)
    elif arrival >= 0:
        way = lookup.result(arrival)
        rule = next((because.reason.rule for because in after.branch[arrival].because), "")
    if client.operation is None:
        start = together(of_causes(setting_causes(lookup.past, lookup.number)), start)
        response = last_response(after, client.id)
        got = "a ticket" if response and ticket_holder(*response) else "this response"
        question = lookup.say("Why did {client} get {got}?", client=client.id, got=got)
        end = WhySentence(single_event_headline(after, ()).phrase.items[0], (lookup.number,))
    else:
        question = lookup.say("Why does {client} wait?", client=client.id)
        template = "{client} has no result from {server} yet."
        waits = lookup.say(template, client=client.id, server=client.operation.asked)
        now = lookup.moment if lookup.moment.count == after.count else after
        end = WhySentence(as_phrase(reasons_of_clients(now, [client]) or waits))
    last = max(start.events + way.events + end.events)
    return WhyAnswer(question, (start, way, end), last, rule)


def _entry_of(lookup: RootLookup, client: Client, since: int) -> tuple[Entry, int] | None:
    """Return the entry of a client's command, and its leader: the first committed one, or else the latest."""
    past, found = lookup.past, None
    committed = past.branch.committed(lookup.position_after)
    asked = past.facts.last(("asked", client.id), lookup.position_after)
    for event, index in past.facts.backwards(("appended for", client.id), lookup.position_after):
        if event < since:
            break
        entry = past.entry_at(event, index)
        if not (asked and entry and entry.command and entry.command.serial == asked[1]):
            continue
        if found is None or committed.event_of(index, entry.term) is not None:
            found = entry, past.branch[event].part
    return found


def _fate(lookup: RootLookup, entry: Entry, leader: int) -> tuple[Background, WhySentence, str]:
    """Tell how far an entry came, and whether it was committed or deleted. Also return the deciding rule."""
    after, rule = moment_after(lookup.moment, lookup.position_after), why.LEADER_COMMITS.rule
    committed = after.committed.event_of(entry.index, entry.term)
    if committed is not None:
        way = lookup.result(committed)
        if commit := lookup.change(committed, Kind.COMMIT):
            text = ChangeText(replace(commit, entries=(entry,)), after).with_reason
            way = WhySentence(text, (committed, *lookup.copies(entry, commit.counted or ()).events))
        return (UNKNOWN, lookup.creation(entry)), way, rule
    having = holders(entry, after, after.count)
    origin = lookup.absence(entry, [*after.servers])
    last = event_of(lookup.past, after, PickedEntry(leader, entry.index, entry.term))
    deletion = lookup.change(last, Kind.DELETION, Kind.LOST_ENTRIES) if last else None
    if deletion is None:
        template = "The entry is on {count} of {all} <servers>, and no <leader> has committed it."
        text = lookup.say(template, count=len(having), all=len(after.servers))
        is_known = concludes(after) and not after.history.is_recording
        return (
            origin,
            WhySentence(text, lookup.copies(entry, having).events) if is_known else UNKNOWN,
            rule,
        )
    deletion = replace(deletion, entries=(entry,))
    text = paragraph(ChangeText(deletion, after).with_reason, loss_words(lookup, deletion))
    rule = deletion.because.reason.rule if deletion.because else ""
    return origin, WhySentence(text, (deletion.number,)), rule
