"""Calculates the chart of the clients' operations: one row per client, one bar per operation."""

from collections.abc import Sequence

import attrs

from raftviz.core.sim.units import in_ms
from raftviz.raft.addresses import Address, Naming
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.panels.clients.load_rows import LOAD_ROWS, WriteMark, write_marks
from raftviz.ui.panels.clients.model import ChartOperation, Operations

MOST_BARS = 400
"""The maximum number of bars in a row. More bars would be too narrow to distinguish."""


@attrs.frozen(eq=False)
class OperationBar:
    """The bar of an operation, from ``x0`` to ``x1``.

    ``waits`` is True if the client has no response yet. ``tries`` are the positions where the
    client sent the request again.
    """

    operation: ChartOperation
    row: int
    x0: float
    x1: float
    waits: bool
    tries: tuple[float, ...]


@attrs.frozen
class Crowd:
    """Several operations that are too close together for separate bars.

    The chart shows the number of these operations instead.
    """

    row: int
    x0: float
    x1: float
    count: int


@attrs.frozen(eq=False)
class OperationsLayout:
    """The layout of the chart. ``clients`` contains the rows from top to bottom."""

    clients: tuple[Address, ...]
    bars: tuple[OperationBar, ...]
    crowds: tuple[Crowd, ...]
    moments: Sequence[tuple[Address, int]] = ()
    """The result of ``moments_of``, unless it is hidden."""
    load_rows: tuple[str, ...] = ()
    """The names of the load's rows, which follow those of the clients."""
    marks: tuple[WriteMark, ...] = ()


def load_rows_of(operations: Operations) -> tuple[str, ...]:
    """Return the names of the load's rows. Without a load, there are none."""
    return LOAD_ROWS if operations.writes.has_load else ()


def chart(
    operations: Operations, scale: TimeScale, clients: Sequence[Address], head_us: int
) -> OperationsLayout:
    """Calculate the layout of the chart for these clients.

    The simulated time ends at ``head_us``.
    """
    bars: list[OperationBar] = []
    crowds: list[Crowd] = []
    for row, client in enumerate(clients):
        found = operations.between(client, scale.start_us, scale.end_us)
        if len(found) > MOST_BARS:
            end = found[-1].answer_us if found[-1].answer is not None else head_us
            x0, x1 = scale.x(found[0].call_us), scale.x(end)
            crowds.append(Crowd(row, x0, x1, len(found)))
            found = [operation for operation in found if operation.unexplained]
        bars += [_bar(operation, row, scale, head_us) for operation in found]
    load_rows = load_rows_of(operations)
    marks = tuple(write_marks(operations.writes, scale)) if load_rows else ()
    return OperationsLayout(tuple(clients), tuple(bars), tuple(crowds), (), load_rows, marks)


def _bar(operation: ChartOperation, row: int, scale: TimeScale, head_us: int) -> OperationBar:
    waits = operation.answer is None
    end = head_us if waits else operation.answer_us
    tries = tuple(scale.x(attempt.time_us) for attempt in operation.attempts[1:])
    return OperationBar(operation, row, scale.x(operation.call_us), scale.x(end), waits, tries)


def bar_at(seen: OperationsLayout, x: float, row: int, reach: float) -> ChartOperation | None:
    """Return the operation with the nearest bar in a row, or None.

    The bar must be at most ``reach`` pixels away from the position ``x``.
    """
    near = [bar for bar in seen.bars if bar.row == row and bar.x0 - reach <= x <= bar.x1 + reach]
    nearest = min(near, key=lambda bar: max(bar.x0 - x, x - bar.x1, 0.0), default=None)
    return nearest.operation if nearest is not None else None


def next_operation(
    operations: Operations, current: ChartOperation | None, count: int, step: int
) -> ChartOperation | None:
    """Return the next operation if ``step`` is 1, or the previous operation if ``step`` is -1.

    Operations are in the order of their requests. If ``current`` is None, return the last operation
    that began in the first ``count`` events.
    """
    known, (asked, _) = operations.all, operations.how_many(count)
    wanted = asked - 1 if current is None else current.number + step
    return known[min(max(wanted, 0), len(known) - 1)] if known else None


def operation_words(operation: ChartOperation, head_us: int, naming: Naming) -> str:
    """Return the tooltip that describes a client's operation."""
    is_waiting, asked_us = operation.answer is None, operation.call_us
    ended_us = head_us if is_waiting else operation.answer_us
    response = "No response" if is_waiting else _response(operation)
    lines = [
        f"{naming.name(operation.client)}: {operation.text}",
        f"Started at {_ms(asked_us)}. {response} after {_ms(ended_us - asked_us)}.",
        f"Sent to {', then '.join(naming.name(attempt.server) for attempt in operation.attempts)}.",
    ]
    if operation.unexplained:
        lines.append(
            "Not linearizable: there's no way to order the operations that explains this response."
        )
    return "\n".join(lines)


def steps(operation: ChartOperation, naming: Naming) -> list[tuple[int, str]]:
    """Return the events of an operation, such as the response, with numbers and descriptions."""
    first, *again = operation.attempts
    told = [(first.event, f"{_ms(first.time_us)}  Sent to {naming.name(first.server)}")]
    told += [(a.event, f"{_ms(a.time_us)}  Retried with {naming.name(a.server)}") for a in again]
    if operation.answer is not None:
        told.append((operation.answer, f"{_ms(operation.answer_us)}  {_response(operation)}"))
    return told


def _response(operation: ChartOperation) -> str:
    return f"Response “{operation.result}”" if operation.result else "Empty response"


def _ms(time_us: int) -> str:
    return f"{in_ms(time_us):,.1f} ms"
