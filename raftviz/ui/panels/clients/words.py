"""Places the command and the response of each operation: in its bar, or beside a bar that is too short."""

from collections.abc import Callable, Iterator

from raftviz.core.sim.units import duration_words
from raftviz.ui.panels.clients.layout import Crowd, OperationBar, OperationsLayout
from raftviz.ui.panels.clients.model import ChartOperation

WAITS_PX = 10.0
"""How far the bar of an operation without a response extends beyond the last event, in pixels."""

_MARGIN_PX = 5.0


def placed_words(
    chart: OperationsLayout, width: float, measure: Callable[[str], float], *, above: bool = False
) -> Iterator[tuple[OperationBar, str, float]]:
    """Yield each bar whose text has room, with the text and its left edge.

    ``width`` is the width of the chart, and ``measure`` returns the width of a text.
    A text ``above`` its bar can be longer than the bar.
    """
    rows: dict[int, list[OperationBar | Crowd]] = {}
    parts: tuple[OperationBar | Crowd, ...] = (*chart.bars, *chart.crowds)
    for part in sorted(parts, key=lambda part: part.x0):
        rows.setdefault(part.row, []).append(part)
    for row in rows.values():
        free = 0.0
        for part, following in zip(row, (*(shape.x0 for shape in row[1:]), width), strict=True):
            before, free = free, part.x1
            if not isinstance(part, OperationBar):
                continue
            command, start = part.operation.text, max(part.x0, 0.0)
            whole = command if part.waits else _with_response(part.operation)
            needed = measure(whole) + 2 * _MARGIN_PX
            end = part.x1 + (WAITS_PX if part.waits else 0.0)
            if above and end > 0 and needed - _MARGIN_PX <= following - start:
                free = max(free, start + needed)
                yield part, whole, start
            elif needed <= part.x1 - start:
                yield part, whole, start + _MARGIN_PX
            elif end > 0 and needed <= following - end:
                free = end + needed
                yield part, whole, end + _MARGIN_PX
            elif needed <= part.x0 - max(before, 0.0):
                yield part, whole, part.x0 - needed + _MARGIN_PX
            elif measure(command) + 2 * _MARGIN_PX <= part.x1 - start:
                yield part, command, start + _MARGIN_PX


def _with_response(operation: ChartOperation) -> str:
    text = f"{operation.text} → {operation.result or '–'}"
    if operation.shows_wait:
        return f"{text} in {duration_words(operation.answer_us - operation.call_us)}"
    return text
