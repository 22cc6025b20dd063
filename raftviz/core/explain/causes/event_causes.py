"""Find the earlier events that caused an event.

The *reasons* of an event are the rules that the server followed. The *causes* are earlier events.
The list of causes begins with the events that made these rules apply (``election_causes``,
``replication_causes``). Next in the list are actions on the message or the server, and then the
direct cause, such as the event that sent the message. Causes without an event, such as the initial
state, come last.
"""

from collections.abc import Callable, Iterator

from raftviz.core.explain.causes import election_causes as elections
from raftviz.core.explain.causes import extension_causes as extensions
from raftviz.core.explain.causes import message_causes as messages
from raftviz.core.explain.causes import replication_causes as replication
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.cause_lookup import Cause, CauseLookup, ExplanationValues
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.explain.wordings.clauses import join_clauses
from raftviz.core.explain.wordings.event_text import message_words, timer_words
from raftviz.core.sim.events import Acted, Applied, Delivered, Lost, TimedOut, Woke, Wrote
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import Text, say

_Maker = Callable[[CauseLookup, ExplanationValues], Iterator[Cause]]

_MAKERS: dict[Reason, _Maker] = {**elections.MAKERS, **replication.MAKERS, **extensions.MAKERS}


def causes_of(past: CausalityIndex, number: int, record: Record) -> list[Cause]:
    """Return the causes of an event.

    If one earlier event made several rules apply, the list contains this earlier event only once.
    Its text then names all these rules.
    """
    lookup = CauseLookup(past, number, record)
    found: dict[int, list[Text]] = {}
    without_event = []
    for link in _causes_of_reasons(lookup):
        if link.event < 0:
            without_event.append(link)
        elif link.event < number:
            known = found.setdefault(link.event, [])
            if str(link.words) not in map(str, known):
                known.append(link.words)
    links = [Cause(event, join_clauses(clauses)) for event, clauses in found.items()]
    direct = _direct_cause(lookup)
    if direct is not None and direct.event not in found:
        links.append(direct)
    return links + without_event


def _causes_of_reasons(lookup: CauseLookup) -> Iterator[Cause]:
    """Yield the events that made the server's rules apply, and the user's actions on the message."""
    record = lookup.record
    for because in record.because:
        make = _MAKERS.get(because.reason)
        if make is not None:
            yield from make(lookup, ExplanationValues(because))
    event = record.event
    if isinstance(event, Delivered | Lost):
        yield from messages.causes_of_ending(lookup, event.flight)
    elif isinstance(event, Acted):
        yield from messages.act(lookup, event.act)
    if isinstance(record.after, Host) and isinstance(record.before, Host):
        yield from replication.late_application(lookup, record.before.server, record.after.server)


def _direct_cause(lookup: CauseLookup) -> Cause | None:  # noqa: PLR0911 - one return for each type
    """Return the direct cause of the event, such as the event that sent the message."""
    record = lookup.record
    event, cause = record.event, record.cause
    match event:
        case Woke(address=address) if address > 0 and replication.is_batch(lookup):
            # The leader sent several commands together. The first command is the direct cause, but
            # ``send_batch`` already lists it.
            return None
        case Delivered(flight=flight) | Lost(flight=flight):
            return lookup.cause(
                cause,
                "{source} sent {message}",
                source=flight.source,
                message=message_words(flight.message),
            )
        case TimedOut(server=server):
            what = timer_words(record.before)
            if cause < 0 and isinstance(record.before, Host) and "timer" in record.before.unknown:
                return lookup.cause(
                    cause,
                    "the recording does not say when {server} reset its {what}",
                    server=server,
                    what=what,
                )
            did = say("reset its {what}", what=what)
            if cause < 0:
                did = say("started its {what} at the start of the simulation", what=what)
            return lookup.cause(cause, "{server} {did}", server=server, did=did)
        case Applied(server=server):
            return lookup.cause(
                cause, "{server} passed committed entries to its state machine", server=server
            )
        case Wrote(server=server):
            return lookup.cause(cause, "{server} started the write to its disk", server=server)
    return Cause(cause, outcome(lookup.past.branch[cause], lookup.naming)) if cause >= 0 else None
