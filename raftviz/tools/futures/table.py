"""Turn rows into the cells of a table, into CSV and into JSON, for the window, the terminal and Python."""

import csv
import io
from collections.abc import Callable, Iterator, Sequence
from math import floor
from typing import Any

import attrs

from raftviz.core.properties.properties import BY_NAME
from raftviz.core.sim.links.placement import assumptions_sentence, cluster_assumptions
from raftviz.core.sim.units import duration_words, json_ms
from raftviz.system.measured import Measured
from raftviz.system.text_rules import as_spreadsheet_text
from raftviz.system.word_lists import listed
from raftviz.tools.futures.question import FuturesQuestion
from raftviz.tools.futures.rows import OutcomeRow
from raftviz.tools.futures.share import Share
from raftviz.tools.futures.start import FutureStart
from raftviz.tools.futures.writes import RECOVERY

STALL = "A run's stall is its longest time without a successful write."
MISSED = "Missed writes, those not confirmed in time, are a mean per run. Compare these, because the share of successes depends on the watched time."
NO_RECOVERY = "never recovered"
NOTHING = "–"


@attrs.frozen
class OutcomeColumn:
    """A column of the table: its title, what it means, and the text of a row's cell."""

    title: str
    meaning: str
    cell: Callable[[OutcomeRow], str]


def _stall_words(row: OutcomeRow, stall: Measured | None) -> str:
    if stall is None:
        return NO_RECOVERY if row.recovered.total else NOTHING
    return stall.words(duration_words)


def _percent(share: Share) -> str:
    """Return a share that only reads 0% or 100% if it's exactly that."""
    if not share.total:
        return NOTHING
    if share.count in (0, share.total):
        return f"{share.fraction:.0%}"
    tenths = floor(share.fraction * 1000 + 0.5)
    return f"{min(max(tenths, 1), 999) / 10:.1f}%"


def _missed(row: OutcomeRow) -> str:
    """Return a mean that only reads 0 if it's exactly that."""
    mean = row.missed_per_run
    return f"{mean:.1g}" if mean < 0.1 else f"{mean:,.1f}"


RUN_COLUMNS = (
    OutcomeColumn(
        "Recovered",
        RECOVERY,
        lambda row: row.recovered.words if row.recovered.total else NOTHING,
    ),
    OutcomeColumn(
        "Typical stall",
        f"{STALL} This is the median of all runs.",
        lambda row: _stall_words(row, row.typical_stall),
    ),
    OutcomeColumn(
        "Worst seen",
        "The longest stall of these runs. More runs may find a longer one.",
        lambda row: _stall_words(row, row.worst_stall),
    ),
)
WRITE_COLUMNS = (
    OutcomeColumn(
        "Succeeded",
        "The writes of the watched time that were confirmed before their deadline.",
        lambda row: _percent(row.succeeded),
    ),
    OutcomeColumn(
        "Failed", "The writes that certainly never happened.", lambda row: _percent(row.failed)
    ),
    OutcomeColumn(
        "Unknown",
        "The writes that timed out. They may still have happened.",
        lambda row: _percent(row.unknown),
    ),
    OutcomeColumn(
        "Typical write",
        "The median time of the writes that succeeded.",
        lambda row: row.typical_write.words(duration_words) if row.typical_write else NOTHING,
    ),
    OutcomeColumn(
        "Missed per run", MISSED, lambda row: _missed(row) if row.succeeded.total else NOTHING
    ),
)
PAPER_COLUMNS = (
    attrs.evolve(
        RUN_COLUMNS[0], meaning="The runs in which all servers knew a new leader in time."
    ),
    attrs.evolve(RUN_COLUMNS[1], meaning="The median time until all servers knew the new leader."),
    RUN_COLUMNS[2],
)


def columns_of(rows: Sequence[OutcomeRow]) -> tuple[OutcomeColumn, ...]:
    """Return the columns after the label. The paper's experiment has no writes."""
    return RUN_COLUMNS + WRITE_COLUMNS if any(row.summary for row in rows) else PAPER_COLUMNS


def cells(rows: Sequence[OutcomeRow], heading: str) -> list[tuple[str, ...]]:
    """Return the titles, and then the texts of each row. ``heading`` is the title above the labels."""
    columns = columns_of(rows)
    titles = heading, *(column.title for column in columns)
    return [titles, *((row.label, *(column.cell(row) for column in columns)) for row in rows)]


def notes_of(row: OutcomeRow) -> tuple[str, ...]:
    """Return the sentences without which a row's figures could mislead, the most important first."""
    return (row.obstacle,) if row.obstacle else (*warnings_of(row), *row.start.notes)


def assumptions_of(rows: Sequence[OutcomeRow]) -> str:
    """Return a sentence with what all rows assume, or ""."""
    start = rows[0].start
    if not isinstance(start, FutureStart):
        return ""
    return assumptions_sentence(cluster_assumptions(start.moment, start.question.varied))


def warnings_of(row: OutcomeRow) -> Iterator[str]:
    """Yield what went wrong in the runs of a row."""

    def among(count: int) -> str:
        return f"In {Share(count, len(row.outcomes)).words} runs"

    for name, group in row.summary.violations.items() if row.summary else ():
        yield f"{among(group.share.count)}, {BY_NAME[name].title} was violated."
    if count := sum(outcome.is_undecided for outcome in row.outcomes):
        yield f"{among(count)}, the linearizability check gave up, so it proves nothing."
    if count := sum(outcome.lost_leader_early for outcome in row.outcomes):
        yield f"{among(count)}, the cluster had lost its leader even before the failure."
    if count := sum(outcome.is_unstable for outcome in row.outcomes):
        yield f"{among(count)}, the leader changed more often than the failure explains."
    if count := sum(outcome.cut_off for outcome in row.outcomes):
        sites = sorted({site for outcome in row.outcomes for site in outcome.cut_off_sites})
        share = _percent(Share(count, count + row.succeeded.total))
        yield (
            f"The clients in {listed(sites)} were cut off with their site, "
            f"so the figures leave out their writes ({share} of all)."
        )


def table_as_json(question: FuturesQuestion, rows: Sequence[OutcomeRow]) -> dict[str, Any]:
    """Return the result of ``raftviz experiment outcomes --json``."""
    return {
        "failure": question.failure.words if question.failure else None,
        "setting": question.varied or None,
        "for_ms": json_ms(question.duration_us),
        "load": question.load,
        "deadline_ms": json_ms(question.deadline_us),
        "rows": [_figures(row) | _details(row) for row in rows],
    }


def _details(row: OutcomeRow) -> dict[str, Any]:
    groups = row.summary.as_json() if row.summary else {}
    stalls = (
        run.stall.length_us if run.stall and run.has_recovered else None for run in row.outcomes
    )
    return {
        **{key: groups.get(key) for key in ("leaders", "condition", "violations")},
        "stalls_ms": list(map(_exact_ms, stalls)),
    }


def _exact_ms(time: Measured | None) -> float | None:
    return json_ms(time.exact) if time else None


def _figures(row: OutcomeRow) -> dict[str, Any]:
    """Return the figures of a row. A time that has no exact number is null."""
    return {
        "value": row.label,
        "runs": len(row.outcomes),
        "recovered": row.recovered.count if row.recovered.total else None,
        "typical_stall_ms": _exact_ms(row.typical_stall),
        "worst_stall_ms": _exact_ms(row.worst_stall),
        "succeeded": row.succeeded.count,
        "failed": row.failed.count,
        "unknown": row.unknown.count,
        "cut_off": sum(outcome.cut_off for outcome in row.outcomes),
        "typical_write_ms": _exact_ms(row.typical_write),
        "runs_checked": sum(run.is_checked for run in row.outcomes),
        "runs_with_violations": sum(bool(run.violations) for run in row.outcomes),
        "notes": list(notes_of(row)),
    }


def csv_text(rows: Sequence[OutcomeRow], heading: str) -> str:
    """Return the figures as CSV, with numbers that a spreadsheet can use. A time without one is empty."""
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    records = [_figures(row) for row in rows]
    writer.writerow((as_spreadsheet_text(heading), *list(records[0])[1:]))
    for record in records:
        values = (record | {"notes": " ".join(record["notes"])}).values()
        writer.writerow(as_spreadsheet_text(it) if isinstance(it, str) else it for it in values)
    return text.getvalue()
