"""What the table of the page shows for an inquiry: its columns, its dots and its notes."""

import csv
import io
import textwrap
from collections.abc import Callable, Sequence

import attrs

from raftviz.core.sim.units import US_PER_MS, duration_words
from raftviz.system.measured import Measured
from raftviz.system.plurals import counted
from raftviz.system.text_rules import as_spreadsheet_text
from raftviz.tools.futures import table
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.rows import OutcomeRow
from raftviz.tools.futures.summary import Summary
from raftviz.tools.futures.table import OutcomeColumn
from raftviz.tools.futures.variation import varied_setting
from raftviz.ui.tools.futures.dots import DotAxis, RunDot
from raftviz.ui.tools.futures.inquiry import Inquiry

_HEADING_LETTERS = 21
_SHORTEST_AXIS_US = 100 * US_PER_MS


def _writes_cell(row: OutcomeRow) -> str:
    if not row.succeeded.total:
        return table.NOTHING
    share, missed = table.WRITE_COLUMNS[0].cell(row), table.WRITE_COLUMNS[-1].cell(row)
    return f"{share} of {row.writes_per_run:,.0f}\n{missed} missed"


_WRITES = OutcomeColumn("Successful\nwrites", table.MISSED, _writes_cell)


def _leaderless(figure: Callable[[Summary], Measured]) -> Callable[[OutcomeRow], str]:
    return lambda row: (
        figure(row.summary).words(duration_words) if row.summary and row.outcomes else table.NOTHING
    )


_MOMENT_COLUMNS = (
    OutcomeColumn(
        "Typical time\nwithout a leader", "The median.", _leaderless(lambda it: it.median)
    ),
    OutcomeColumn(
        "95th\npercentile", "Only 5% of the runs take longer.", _leaderless(lambda it: it.p95)
    ),
)


@attrs.frozen
class TableContents:
    """``cells`` has the titles and then each row, and both begin with the label. ``dots`` has a list for each row."""

    cells: list[tuple[str, ...]]
    meanings: tuple[str, ...]
    dots: list[list[RunDot]]
    axis: DotAxis


def contents_of(inquiry: Inquiry) -> TableContents:
    """Return the table with the runs that have finished so far."""
    rows, columns = inquiry.rows, _columns(inquiry)
    heading = textwrap.fill(_heading(inquiry), _HEADING_LETTERS)
    cells = [(heading, *(column.title for column in columns))]
    for label, row in zip(inquiry.labels, rows, strict=True):
        cells.append((label, *(_wrapped(column.cell(row)) for column in columns)))
    make_dot = _leaderless_dot if inquiry.is_about_moment else _stall_dot
    dots = [sorted(filter(None, map(make_dot, row.outcomes)), key=_order) for row in rows]
    longest_us = max((dot.time_us or 0 for row in dots for dot in row), default=0)
    axis = DotAxis("Stall of each run", "Never\nrecovered", max(longest_us, _SHORTEST_AXIS_US))
    if inquiry.is_about_moment:
        axis = attrs.evolve(
            axis, title="Each run's time without a leader", never="No leader\nat the end"
        )
    elif inquiry.graph is not None:
        low_ms, high_ms = inquiry.graph.axis_ms
        axis = attrs.evolve(
            axis,
            title="Stall of each run (log scale)",
            shortest_us=low_ms * US_PER_MS,
            longest_us=max(longest_us, high_ms * US_PER_MS),
        )
    return TableContents(cells, tuple(column.meaning for column in columns), dots, axis)


def _wrapped(cell: str) -> str:
    """Put the longest text on two lines, which leaves room for the dots."""
    return cell.replace(" ", "\n") if cell == table.NO_RECOVERY else cell


def _columns(inquiry: Inquiry) -> Sequence[OutcomeColumn]:
    if inquiry.is_about_moment:
        return _MOMENT_COLUMNS
    is_complete = inquiry.finished == inquiry.total
    worst = f"Worst of\n{counted(inquiry.question.runs, 'run')}" if is_complete else "Worst\nso far"
    titles = "Runs that\nrecovered", "Typical\nstall", worst
    pairs = zip(table.columns_of(inquiry.rows), titles, strict=False)
    stalls = [attrs.evolve(column, title=title) for column, title in pairs]
    return stalls if inquiry.graph else [*stalls, _WRITES]


def _heading(inquiry: Inquiry) -> str:
    if inquiry.graph is not None:
        return "Election timeout"
    if inquiry.is_about_moment:
        return "Branch"
    varied = inquiry.question.varied
    return varied_setting(inquiry.origins[0].moment, varied).title if varied else "Settings"


def _order(dot: RunDot) -> tuple[bool, float]:
    return dot.time_us is None, dot.time_us or 0


def _stall_dot(outcome: Outcome) -> RunDot | None:
    number, stall = outcome.number, outcome.stall
    if stall is None:
        return None
    if not outcome.has_recovered:
        return RunDot(number, None, f"Run {number} never recovered.")
    words = f"Run {number} stalled for {stall.length_us.words(duration_words)}."
    return RunDot(number, stall.length_us.number, words)


def _leaderless_dot(outcome: Outcome) -> RunDot:
    words = (
        f"Run {outcome.number} had no leader for {outcome.without_leader.words(duration_words)}."
    )
    return RunDot(outcome.number, outcome.without_leader.exact, words)


def notes_of(inquiry: Inquiry) -> str:
    """Return a line for each note about some rows. Violations have their own section, which may hide them."""
    labels: dict[str, list[str]] = {}
    rows = inquiry.rows
    for label, row in zip(inquiry.labels, rows, strict=True):
        summary = row.summary and attrs.evolve(row.summary, violations={})
        for note in table.notes_of(attrs.evolve(row, summary=summary)):
            labels.setdefault(note, []).append(label)
    notes = (
        note if len(names) == len(rows) else f"{', '.join(names)}: {note}"
        for note, names in labels.items()
    )
    return "\n".join(filter(None, (_elections(inquiry), *notes)))


def _elections(inquiry: Inquiry) -> str:
    """Say how many elections each value needs. A short timeout ends a stall sooner, but splits more votes."""
    means = [f"{row.elections:.1f} with {row.label}" for row in inquiry.rows if row.elections]
    if not (means and inquiry.question.varied):
        return ""
    return f"Elections until there's a new leader, on average: {'; '.join(means)}."


def copied_text(inquiry: Inquiry) -> str:
    """Return all columns, separated by tabs, so that a spreadsheet or a document takes them as a table."""
    return "".join("\t".join(line) + "\n" for line in _all_cells(inquiry))


def csv_text(inquiry: Inquiry) -> str:
    """Return the table as a CSV file."""
    if not inquiry.is_about_moment:
        return table.csv_text(inquiry.rows, _heading(inquiry))
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(_all_cells(inquiry))
    return text.getvalue()


def _all_cells(inquiry: Inquiry) -> list[list[str]]:
    if inquiry.is_about_moment:
        cells = contents_of(inquiry).cells
    else:
        cells = table.cells(inquiry.rows, _heading(inquiry))
    return [[as_spreadsheet_text(" ".join(cell.split())) for cell in line] for line in cells]
