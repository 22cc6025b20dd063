"""The sentences with which a slide shows that a server or a client sends a request again."""

from raftviz.core.explain.event_words.clauses import Voice, shared
from raftviz.core.explain.event_words.sent_requests import retry_clause
from raftviz.core.session.moves import PlayedMove
from raftviz.core.session.retries import sent_retries
from raftviz.core.sim.clients.client import FOLLOW_HINT, RETRY, Client
from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import Text, say


def retry_sentence(moment: Moment, number: int) -> Text:
    """If the event with this number repeats a failed request on a slide, say so. Otherwise return ""."""
    retries = sent_retries(moment.branch, number) if moment.staging.is_slide else []
    if not retries:
        return ""
    alike = (flight for flight in retries if flight.message == retries[0].message)
    return Voice(moment.naming).tell(*shared(retry_clause(flight, moment) for flight in alike))


def client_retry_sentence(move: PlayedMove) -> Text:
    """If a client repeats its request in a move on a slide, say which servers it asks. Otherwise return ""."""
    records = [record for _, record in move.records if record.has(RETRY, FOLLOW_HINT)]
    if not (move.end.staging.is_slide and records and records[0].has(RETRY)):
        return ""
    clients = records[0].before, records[0].after, records[-1].after
    earlier, first, last = (
        client.operation.asked if isinstance(client, Client) and client.operation else 0
        for client in clients
    )
    template = "{me} didn't get a result and then tried {first}" + (
        " again." if first == earlier else "."
    )
    if last != first:
        template += " {me} was redirected to {last}."
    name = move.end.naming.mention
    return say(template, me=name(records[0].part), first=name(first), last=name(last))
