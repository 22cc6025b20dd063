"""Chooses a moment within each operation of a short history, so that their order explains all responses.

The check of linearizability keeps only the end of an order, and omits writes without an effect.
A picture needs the whole order, so this module searches for one.
"""

from functools import cache, lru_cache

import attrs

from raftviz.core.properties.client_operations import lacks_operations, starts_with_entries
from raftviz.core.properties.order_search import State, execute
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import MACHINES
from raftviz.ui.panels.clients.model import ChartOperation, Operations

MOST_OPERATIONS = 7
"""A longer history gets no moments, because trying all its orders could delay a frame."""


@attrs.frozen
class Span:
    """An operation between the events ``call`` and ``end``. Without a response, ``result`` is None."""

    text: str
    result: str | None
    call: int
    end: int


@lru_cache(maxsize=16)
def explaining_order(machine: str, spans: tuple[Span, ...]) -> tuple[Span, ...]:
    """Return an order that explains all results, or an empty one. It may omit operations without a result."""

    @cache
    def search(state: State, remaining: tuple[Span, ...]) -> tuple[Span, ...] | None:
        if all(span.result is None for span in remaining):
            return ()
        for span in remaining:
            after, result = execute(machine, state, span.text)
            if span.call < remaining[0].end and span.result in (None, result):
                rest = search(after, tuple(other for other in remaining if other is not span))
                if rest is not None:
                    return (span, *rest)
        return None

    start = tuple(sorted(MACHINES[machine].values.items()))
    return search(start, tuple(sorted(spans, key=lambda span: span.end))) or ()


def moments_of(operations: Operations, count: int, time_us: int) -> list[tuple[Address, int]]:
    """Return the client and a possible time of each operation that took effect in the first ``count`` events.

    The times increase. An operation whose response violates linearizability gets none.
    """
    history, (asked, _) = operations.history, operations.how_many(count)
    is_long = asked > MOST_OPERATIONS or operations.writes.has_load
    if is_long or lacks_operations(history) or starts_with_entries(history):
        return []
    known: dict[Span, ChartOperation] = {}
    for operation in (whole.before(count) for whole in operations.all[:asked]):
        if operation.answer is None:
            known[Span(operation.text, None, operation.call, count)] = operation
        elif not operation.unexplained:
            known[Span(operation.text, operation.result, operation.call, operation.answer)] = (
                operation
            )
    order = [
        known[span] for span in explaining_order(history.settings.options.machine, tuple(known))
    ]
    ends = [time_us if operation.answer is None else operation.answer_us for operation in order]
    moments, chosen_us = [], 0
    for place, operation in enumerate(order):
        chosen_us = (max(chosen_us, operation.call_us) + min(ends[place:])) // 2
        moments.append((operation.client, chosen_us))
    return moments
