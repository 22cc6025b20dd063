"""``raftviz experiment outcomes``: repeat a run's failure many times, with several values of a setting."""

import sys
from collections.abc import Iterator, Sequence

import attrs
import click

from raftviz.cli import futures as options
from raftviz.cli import option_types, output
from raftviz.cli.exit_codes import INTERRUPTED
from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.run_source import step_option
from raftviz.core.scenario.typed_text import TypedTextError
from raftviz.core.sim.units import duration_words
from raftviz.files.scenario_files import UnreadableError
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import progress_bar
from raftviz.system.text_rules import without_control_characters
from raftviz.system.word_lists import listed
from raftviz.system.worker_pools import WorkerPoolError
from raftviz.tools.futures import table
from raftviz.tools.futures.computation import RowRuns
from raftviz.tools.futures.question import FuturesError, FuturesQuestion
from raftviz.tools.futures.report import omitted_sentence
from raftviz.tools.futures.request import OUTCOME_RUNS, futures_of, moment_at, outcomes_question
from raftviz.tools.futures.rows import OutcomeRow
from raftviz.tools.futures.writes import RECOVERY

LINE = 100
"""The maximum number of characters in a line of the notes around a table."""


@click.command("outcomes")
@click.argument("run", nargs=-1, required=True, type=FILE_OR_NAME)
@click.option(
    "--set",
    "settings",
    metavar="SETTING=VALUES",
    multiple=True,
    help="The setting to vary and its values, such as “election_timeout=150-300,1s”. Use a setting from "
    "a scenario's “cluster” line, “servers”, or “leader”. With sites, you can also use "
    "“servers_per_site=2+2+1,3+2” or “round-trip Oslo Paris=30,70”. Without this option, only luck varies.",
)
@click.option(
    "--runs",
    type=option_types.Integer(),
    metavar="N",
    default=OUTCOME_RUNS,
    help=f"The number of runs for each value. The default is {OUTCOME_RUNS}.",
)
@click.option(
    "--at",
    metavar="MS",
    help="Use the last failure up to this simulated time, in milliseconds. The default is the end of the run.",
)
@click.option(
    "--for",
    "duration",
    metavar="DURATION",
    help="How long to watch after the last fault or repair. The default is 5s, or longer for long timeouts.",
)
@options.condition_option
@option_types.json_option
@click.option("--csv", "csv_wanted", is_flag=True, help="Print the table as CSV.")
@options.seed_option
@options.branch_option
@step_option
@option_types.jobs_option
@options.scheduler_option
@output.exit_on(UnreadableError, FuturesError, WorkerPoolError, TypedTextError)
def outcomes_command(
    run: tuple[str, ...],
    settings: tuple[str, ...],
    runs: int,
    at: str | None,
    duration: str | None,
    condition: str,
    seed: int,
    branch: str | None,
    step: int | None,
    jobs: int,
    scheduler: str | None,
    *,
    json_wanted: bool,
    csv_wanted: bool,
) -> None:
    """Repeat a failure many times and see how writes fare.

    RUN is a scenario, session, shared page, lesson, or class plan. raftviz repeats its last failure and
    the repairs that followed, with the leader where it was. Without a failure, the run just continues.
    Clients send the run's load, or 20 writes a second if it has none.

    Press Ctrl+C to stop early and see the results so far. The exit code is then 130. It's 0 even if
    some runs violate one of Raft's properties.
    """
    if len(settings) > 1:
        output.exit_with_error("only one setting can vary, so use --set just once")
    if json_wanted and csv_wanted:
        output.exit_with_error("choose either --json or --csv")
    key, _, values = settings[0].rpartition("=") if settings else ("", "", "")
    varied, values = (key, values) if key else (values, "")
    at_us = None if at is None else options.time_us("--at", at)
    duration_us = None if duration is None else options.time_us("--for", duration)
    session = options.simulated_session(run, branch, step)
    moment = moment_at(session, at_us)
    question = outcomes_question(moment, varied, values, runs=runs, duration_us=duration_us)
    question = attrs.evolve(question, condition=condition, seed=seed)
    futures = futures_of(session, at_us, question, jobs, scheduler)
    rows = finish(futures, "run", is_quiet=json_wanted or csv_wanted)
    if json_wanted:
        output.print_json(table.table_as_json(question, rows))
    elif csv_wanted:
        click.echo(table.csv_text(rows, question.varied or "value"), nl=False)
    else:
        click.echo("\n".join(_lines(question, rows)))
    exit_if_stopped(futures, "run")


def finish(runs: RowRuns, noun: str, *, is_quiet: bool) -> tuple[OutcomeRow, ...]:
    """Simulate with a progress bar, and return the rows. After Ctrl+C, return them as they are."""
    bar = progress_bar(total=runs.total, unit=f" {noun}s", disable=is_quiet or None, leave=False)
    try:
        with bar:
            return runs.finish(lambda finished: bar.update(finished - bar.n))
    except KeyboardInterrupt:
        return runs.rows


def exit_if_stopped(runs: RowRuns, noun: str) -> None:
    """If some runs are missing, say so and exit."""
    if not runs.is_complete:
        click.echo(f"Stopped after {runs.finished} of {counted(runs.total, noun)}.", err=True)
        sys.exit(INTERRUPTED)


def table_lines(rows: Sequence[Sequence[str]]) -> Iterator[str]:
    """Yield the lines of a table whose first and last columns contain texts, and the others numbers."""
    widths = [max(len(row[column]) for row in rows) for column in range(len(rows[0]))]
    for row in rows:
        cells = [text.rjust(width) for text, width in zip(row, widths, strict=True)]
        yield "  ".join((row[0].ljust(widths[0]), *cells[1:-1], row[-1])).rstrip()


def _lines(question: FuturesQuestion, rows: Sequence[OutcomeRow]) -> Iterator[str]:
    failure = question.failure
    subject = f"repeats this failure: {failure.words}" if failure else "continues without a failure"
    yield _wrapped(
        f"Each run {subject}. Then it's watched for {duration_words(question.duration_us)}. Clients send "
        f"{counted(question.load, 'write')} a second, with a deadline of {duration_words(question.deadline_us)}. "
        f"{omitted_sentence(failure.omitted if failure else 0)}"
    )
    conditions = ["Condition", *map(_condition_cell, rows)] if question.condition.strip() else []
    cells = table.cells(rows, question.varied)
    yield ""
    yield from table_lines([(*row, *conditions[at : at + 1], "") for at, row in enumerate(cells)])
    yield ""
    labels: dict[str, list[str]] = {}
    for row in rows:
        for note in table.notes_of(row):
            labels.setdefault(note, []).append(row.label)
    yield from (_wrapped(f"{listed(some)}: {note}") for note, some in labels.items())
    yield _wrapped(f"{RECOVERY} {table.STALL} {table.MISSED} {table.assumptions_of(rows)}")


def _condition_cell(row: OutcomeRow) -> str:
    group = row.summary and row.summary.condition
    return group.share.words if group and row.outcomes else table.NOTHING


def _wrapped(text: str) -> str:
    return click.wrap_text(without_control_characters(text), LINE)
