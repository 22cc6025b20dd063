"""The scope for the diagram of *Why?*."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.pages.answer import RollLine, WhyAnswer, WhySentence, WhyStep
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.ui.stage.diagram.events.client_bars import main_clients
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.scope import Citations, DiagramScope

_MOST_CLIENTS = 3
"""At most this many clients get a lane. Events of other clients appear on their servers' lanes."""


def why_scope(moment: Moment, answer: WhyAnswer) -> DiagramScope:
    """Return the scope for the events that a *Why?* answer cites and the actions that it blames."""
    lines = answer.roll_call.lines if answer.roll_call else ()
    blamed = frozenset(answer.blamed).union(*(line.blamed for line in lines))
    parts: list[WhySentence | WhyStep | RollLine] = [*answer.sentences, *answer.steps, *lines]
    told = blamed.union(*(part.events for part in parts))
    events = frozenset(at for at in told if 0 <= at < moment.count) or frozenset(
        range(moment.count)[answer.event :][:1]
    )
    clients = [*dict.fromkeys(_clients(moment, answer, events))][:_MOST_CLIENTS]
    outlined = frozenset(_compared_entries(moment, answer))
    cited = Citations(answer, events, blamed, tuple(clients), outlined)
    scope = DiagramScope(moment, min(events, default=moment.count), answer.violations, cited=cited)
    if any(main_clients(scope, sorted(events))):
        return attrs.evolve(scope, cited=attrs.evolve(cited, clients=()))  # They have bars instead.
    return scope


def _clients(moment: Moment, answer: WhyAnswer, events: frozenset[int]) -> Iterator[int]:
    """Yield the clients that act in ``events``, or whose messages end in a step of the answer."""
    stepped = {at for step in answer.steps for at in step.events}
    for number in () if moment.secrecy.hides_clients else sorted(events):
        record = moment.branch[number]
        flight = ended_flight(record) if number in stepped else None
        if (client := min(flight.source, flight.target) if flight else record.part) < 0:
            yield client


def _compared_entries(moment: Moment, answer: WhyAnswer) -> Iterator[tuple[int, int, int]]:
    """Yield the server, the index and the term of each compared entry at the explained event."""
    counts = [
        min(max(0, at), moment.count) for at in (answer.event, answer.event + 1, moment.count)
    ]
    for server, index in answer.compared:
        hosts = (moment.history.host_at(moment.branch, server, count) for count in counts)
        if term := next(filter(None, (shown_log(host).term_at(index) for host in hosts)), 0):
            yield server, index, term
