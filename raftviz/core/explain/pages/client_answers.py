"""Tell the way of a client's latest command, and why the client has a response or waits (§8)."""

from msgspec.structs import replace

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.causes.request_attempts import attempts_before
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.events.outcomes import single_event_headline
from raftviz.core.explain.findings.receipts import last_response, ticket_holder
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.event_answers import loss_words
from raftviz.core.explain.pages.roots import UNKNOWN, RootLookup, of_causes, together
from raftviz.core.explain.wordings.change_text import ChangeText
from raftviz.core.explain.wordings.clauses import as_sentence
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
    appended = lookup.past.facts.last(("appended for", client.id), lookup.position_after)
    if appended and appended[0] > attempts[0].event and (entry := lookup.past.entry_at(*appended)):
        start = together(start, lookup.creation(entry))
        way, rule = _fate(lookup, entry, after.branch[appended[0]].part)
    elif (arrival := _arrival(lookup, client, sent)) >= 0:
        way = lookup.result(arrival)
        rule = next((because.reason.rule for because in after.branch[arrival].because), "")
    if client.operation is None:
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


def _arrival(lookup: RootLookup, client: Client, sent: int) -> int:
    """Return the event that has answered a request outside the log, or else its arrival or loss, or -1."""
    if client.operation is None:
        return lookup.deciding(lookup.record.cause)
    ending = lookup.past.branch.ending_of(lookup.past.branch[sent].flights[0].id)
    return -1 if ending is None or ending > lookup.number else ending


def _fate(lookup: RootLookup, entry: Entry, leader: int) -> tuple[WhySentence, str]:
    """Tell how an entry was committed or deleted, or whom it has not reached. Also return the rule."""
    after = moment_after(lookup.moment, lookup.position_after)
    committed = after.committed.event_of(entry.index, entry.term)
    if committed is not None:
        if (commit := lookup.change(committed, Kind.COMMIT)) is None:
            return lookup.result(committed), why.LEADER_COMMITS.rule
        text = ChangeText(replace(commit, entries=(entry,)), after).with_reason
        copies = lookup.copies(entry, commit.counted or ())
        return WhySentence(text, (committed, *copies.events)), why.LEADER_COMMITS.rule
    lacking = [
        server
        for server in after.servers
        if server != leader and not lookup.copies(entry, [server])
    ]
    absence = lookup.absence(entry, lacking)
    last = event_of(lookup.past, after, PickedEntry(leader, entry.index, entry.term))
    deletion = lookup.change(last, Kind.DELETION, Kind.LOST_ENTRIES) if last else None
    if deletion is None:
        return absence or lookup.copies(entry, after.servers), why.LEADER_COMMITS.rule
    deletion = replace(deletion, entries=(entry,))
    deleted = ChangeText(deletion, after).with_reason
    text = paragraph(as_sentence(absence.text), deleted, loss_words(lookup, deletion))
    rule = deletion.because.reason.rule if deletion.because else ""
    return WhySentence(text, (deletion.number, *absence.events)), rule
