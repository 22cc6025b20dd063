"""``raftviz futures``: simulate many possible futures of a run, and count how they end."""

import contextlib
import sys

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

_NO_FUTURES = {DocumentKind.LOG: OF_LOGS, DocumentKind.RECORDING: OF_RECORDING}


@click.command("futures")
@click.argument("run", nargs=-1, required=True, type=FILE_OR_NAME)
@click.option(
    "--at",
    metavar="MS",
    help="The simulated time at which the futures begin, in milliseconds. By default, this is the end of the run.",
)
@click.option(
    "--runs",
    type=option_types.Integer(),
    metavar="N",
    default=RUNS,
    help=f"The number of futures, at most {MAX_RUNS:,}. The default is {RUNS}.",
)
@click.option(
    "--for",
    "duration",
    metavar="DURATION",
    default="2s",
    help="How long each future lasts, such as 500ms or 10s. The default is 2s.",
)
@click.option(
    "--fresh-timers",
    is_flag=True,
    help="Draw the running election timers again. This answers the question “was it luck?”.",
)
@click.option(
    "--condition",
    default="",
    metavar="TEXT",
    help="Count the futures in which this condition becomes true, such as “leader == S2”. If it is already "
    "true, count those in which it is true at the end.",
)
@option_types.json_option
@click.option(
    "--seed",
    type=option_types.Integer(),
    metavar="N",
    default=0,
    help="With another number, you get other futures of the same past.",
)
@click.option("--branch", metavar="NAME", help="The branch of a run with several branches.")
@step_option
@option_types.jobs_option
@click.option(
    "--scheduler",
    metavar="ADDRESS",
    help="Simulate on several computers. ADDRESS is the address of the Dask scheduler that distributes the "
    "work.",
)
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
    """Simulate many possible futures of a run, and count how they end.

    RUN is the file of a scenario, a session, a shared page, a lesson or a class plan, or the name of a
    scenario or lesson that comes with raftviz. The past stays as it is, and each future uses other random
    numbers. Actions of the run after the time --at are not part of a future.

    The exit code is 0, even if some futures violate a property. For invalid input, it is 2.
    """
    from raftviz.tools.futures.report import report_lines  # noqa: PLC0415 - the same
    from raftviz.tools.futures.request import futures_of  # noqa: PLC0415 - only this command needs it

    question = FuturesQuestion(
        runs, _time_us("--for", duration), fresh_timers, condition, seed=seed
    )
    question.check()
    at_us = None if at is None else _time_us("--at", at)
    source = RunSource.of(run, None, step)
    if source.kind in _NO_FUTURES:
        raise FuturesError(_NO_FUTURES[source.kind])
    relax_gc()
    session = session_of(source, None, branch, output.print_warning)
    futures = futures_of(session, at_us, question, jobs, scheduler)
    with progress_bar(total=runs, unit=" futures", disable=json_wanted or None, leave=False) as bar:
        summary = futures.complete(lambda finished: bar.update(finished - bar.n))
    if json_wanted:
        output.print_json(summary.as_json())
        return
    block = "█" if (sys.stdout.encoding or "").lower().startswith("utf") else "#"
    for line in report_lines(summary, block):
        click.echo(without_control_characters(line))


def _time_us(option: str, text: str) -> int:
    """Return a typed time in µs. The default unit is ms. Raises FuturesError and TypedTextError."""
    with contextlib.suppress(OverflowError):
        if (time_us := typed_text.duration_us(text, "ms")) is not None:
            return time_us
    raise FuturesError(
        f"{option} needs a time that is not negative, such as 500ms or 2s, not “{for_display(text)}”"
    )
