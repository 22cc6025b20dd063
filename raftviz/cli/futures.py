"""``raftviz futures``: simulate many possible futures of a run, and count how they end."""

import contextlib
import sys
from typing import TYPE_CHECKING

import click

from raftviz.cli import option_types, output
from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.run_source import RunSource, step_option
from raftviz.cli.runs import session_of
from raftviz.core.scenario import typed_text
from raftviz.files.document_kind import DocumentKind
from raftviz.files.scenario_files import UnreadableError
from raftviz.system.garbage_collection import relax_gc
from raftviz.system.progress_bar import progress_bar
from raftviz.system.text_rules import for_display, without_control_characters
from raftviz.system.worker_pools import WorkerPoolError
from raftviz.tools.futures.question import (
    MAX_RUNS,
    OF_LOGS,
    OF_RECORDING,
    RUNS,
    FuturesError,
    FuturesQuestion,
)

if TYPE_CHECKING:
    from raftviz.core.session.session import Session

_NO_FUTURES = {DocumentKind.LOG: OF_LOGS, DocumentKind.RECORDING: OF_RECORDING}

condition_option = click.option(
    "--condition",
    default="",
    metavar="TEXT",
    help="Count the futures in which this condition becomes true. An example is “leader == S2”. "
    "If the condition is already true at the start, raftviz counts the futures in which it's true "
    "at the end.",
)
seed_option = click.option(
    "--seed",
    type=option_types.Integer(),
    metavar="N",
    default=0,
    help="The random seed. Change it to simulate a different set of possible futures.",
)
branch_option = click.option(
    "--branch", metavar="NAME", help="The branch to use, if the run has more than one."
)
scheduler_option = click.option(
    "--scheduler",
    metavar="ADDRESS",
    help="Spread the work across several computers, using the Dask scheduler at ADDRESS.",
)


@click.command("futures")
@click.argument("run", nargs=-1, required=True, type=FILE_OR_NAME)
@click.option(
    "--at",
    metavar="MS",
    help="The simulated time when the possible futures begin, in milliseconds. The default is the end of the run.",
)
@click.option(
    "--runs",
    type=option_types.Integer(),
    metavar="N",
    default=RUNS,
    help=f"The number of possible futures to simulate, up to {MAX_RUNS:,}. The default is {RUNS}.",
)
@click.option(
    "--for",
    "duration",
    metavar="DURATION",
    default="2s",
    help="The length of each simulated future, such as “500ms” or “10s”. The default is “2s”.",
)
@click.option(
    "--fresh-timers",
    is_flag=True,
    help="Pick new random timeouts for the election timers that are already running. Use this "
    "option to find out whether the run's outcome was just luck.",
)
@condition_option
@option_types.json_option
@seed_option
@branch_option
@step_option
@option_types.jobs_option
@scheduler_option
@output.exit_on(UnreadableError, FuturesError, WorkerPoolError, typed_text.TypedTextError)
def futures_command(
    run: tuple[str, ...],
    at: str | None,
    runs: int,
    duration: str,
    condition: str,
    seed: int,
    branch: str | None,
    step: int | None,
    jobs: int,
    scheduler: str | None,
    *,
    fresh_timers: bool,
    json_wanted: bool,
) -> None:
    """RUN is a scenario, session, shared page, lesson, or class plan. It can be a file or the name of
    a built-in scenario or lesson. A future is one way the run could continue. All futures start at
    the same point, but each one uses different random numbers. If the run has actions after the
    time you set with --at, the futures leave those actions out.

    The exit code is 0 even if some futures violate one of Raft's properties. It's 2 for invalid
    input.
    """
    from raftviz.tools.futures.report import report_lines  # noqa: PLC0415 - the same
    from raftviz.tools.futures.request import futures_of  # noqa: PLC0415 - only this command needs it

    question = FuturesQuestion(runs, time_us("--for", duration), fresh_timers, condition, seed=seed)
    question.check()
    at_us = None if at is None else time_us("--at", at)
    session = simulated_session(run, branch, step)
    futures = futures_of(session, at_us, question, jobs, scheduler)
    with progress_bar(total=runs, unit=" futures", disable=json_wanted or None, leave=False) as bar:
        summary = futures.complete(lambda finished: bar.update(finished - bar.n))
    if json_wanted:
        output.print_json(summary.as_json())
        return
    block = "█" if (sys.stdout.encoding or "").lower().startswith("utf") else "#"
    for line in report_lines(summary, block):
        click.echo(without_control_characters(line))


def simulated_session(run: tuple[str, ...], branch: str | None, step: int | None) -> "Session":
    """Open the run that a command names. Raises UnreadableError, and FuturesError if it can't continue."""
    source = RunSource.of(run, None, step)
    if source.kind in _NO_FUTURES:
        raise FuturesError(_NO_FUTURES[source.kind])
    relax_gc()
    return session_of(source, None, branch, output.print_warning)


def time_us(option: str, text: str) -> int:
    """Return a typed time in µs. The default unit is ms. Raises FuturesError and TypedTextError."""
    with contextlib.suppress(OverflowError):
        if (found_us := typed_text.duration_us(text, "ms")) is not None:
            return found_us
    raise FuturesError(
        f"{option} needs a time of 0 or more, such as 500ms or 2s, but you gave “{for_display(text)}”"
    )
