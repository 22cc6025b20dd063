"""``raftviz search``: search for a short run that violates a property of Raft."""

import sys
from collections.abc import Callable
from pathlib import Path

import attrs
import click

from raftviz.cli import option_types
from raftviz.cli.output import checked, exit_on, print_json, writing
from raftviz.files.export_marks import TextMark
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.files.session_file import as_saved
from raftviz.raft.variants import typed_variant
from raftviz.system.atomic_write import write_atomically
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import progress_bar
from raftviz.system.worker_pools import WorkerPoolError, create_pool
from raftviz.tools.search.exhaustive.bounds import (
    BoundsError,
    bounds_from,
    default_bounds,
    estimate_words,
)
from raftviz.tools.search.exhaustive.search import search_exhaustively
from raftviz.tools.search.random.search import LIMIT_S, search_randomly
from raftviz.tools.search.results import (
    SHRINKING,
    Search,
    SearchFinding,
    SearchProgress,
    run_search,
    stopped,
)
from raftviz.tools.search.run_plan import ANY_PROPERTY, NO_VARIANT, SearchGoal

UNEXPECTED = 1
"""The exit code if the result of a search is unexpected: no violation although a bug is enabled, or
a violation although no bug is enabled.
"""


@click.command("search")
@click.option(
    "--variant",
    required=True,
    type=option_types.variant_name,
    metavar="NAME",
    help="Look for a run where this bug violates one of Raft's properties. Use “none” to look for violations "
    "in correct Raft.",
)
@click.option(
    "--property",
    "falls",
    type=option_types.typed_name,
    metavar="NAME",
    help="Look for violations of this property. The default is the property that your chosen bug usually violates.",
)
@click.option(
    "--seed",
    type=option_types.IntRange(0, 2**38),
    default=0,
    help="The random seed. With the same seed, the search tries the same runs.",
)
@click.option(
    "--limit",
    type=option_types.FloatRange(0.1, 1e6),
    default=LIMIT_S,
    help="Stop a random search after this many seconds.",
)
@option_types.jobs_option
@click.option(
    "--scheduler",
    metavar="ADDRESS",
    help="Spread the search across several computers, using the Dask scheduler at ADDRESS.",
)
@click.option(
    "--out",
    type=option_types.FILE,
    help="Save the failing run to this .raft file.",
)
@option_types.json_option
@click.option(
    "--exhaustive",
    is_flag=True,
    help="Check every possible run of a small cluster instead of random runs. Use --within to "
    "limit the number of servers, terms, commands, and crashes.",
)
@click.option(
    "--within",
    metavar="BOUNDS",
    help="The bounds for an exhaustive search, such as “servers=3 terms=2 commands=1 crashes=1”. The defaults "
    "depend on --variant.",
)
@option_types.force_option
def search_command(
    variant: str,
    falls: str | None,
    seed: int,
    limit: float,
    jobs: int,
    scheduler: str | None,
    out: Path | None,
    within: str | None,
    *,
    json_wanted: bool,
    exhaustive: bool,
) -> None:
    """raftviz simulates one random run after another until it finds a run that violates one of Raft's
    properties. Then it shortens that run by removing every action that isn't needed to cause the
    violation. The result is a session you can open in the app.

    Press Ctrl+C to stop early. If the search has already found runs that violate a property, it
    prints the shortest of those runs.

    With --exhaustive, the search checks every state that a cluster can reach within certain bounds.
    Use --within to set these bounds. They don't limit network faults, so the search always checks
    delayed, lost, and duplicated messages. An exhaustive search uses only one CPU core.

    The exit code is 0 if the search gives the expected result. It's 1 if you turned on a bug but
    the search finds no violation. It's also 1 if the search finds a violation in correct Raft. For
    invalid input, the exit code is 2.
    """
    with exit_on(ValueError):
        if ":" in variant:
            variant = typed_variant(variant).name
        goal = SearchGoal.of(variant, falls or "")
    file = checked(OutputFile(out, OutputKind.SESSION)) if out else None
    with exit_on(WorkerPoolError, BoundsError):
        if exhaustive or within is not None:
            search = _exhaustive_search(goal, within or "", verbose=not json_wanted)
            unit = " states"
        else:
            if scheduler is None:
                pool = create_pool(jobs)
            else:
                from raftviz.system.dask_pool import DaskPool  # noqa: PLC0415 - Dask is optional and slow to import

                pool = DaskPool(scheduler)
            search, unit = search_randomly(goal, seed=seed, limit_s=limit, pool=pool), " runs"
        finding = run_until_stopped(
            search, goal.variant, show=_progress_bar(unit, shown=not json_wanted)
        )
    if finding.found:
        finding = attrs.evolve(finding, session=as_saved(finding.session))
    _print_finding(finding, file, json_wanted=json_wanted)
    is_correct = variant == NO_VARIANT
    only_slows_down = not is_correct and SearchGoal.of(variant).property_name == ANY_PROPERTY
    if finding.found is is_correct and not only_slows_down:
        sys.exit(UNEXPECTED)


def _exhaustive_search(goal: SearchGoal, within: str, *, verbose: bool) -> Search:
    """Prepare an exhaustive search, and print how many states it will probably explore.

    Raises BoundsError if the bounds are invalid, or if an exhaustive search for this goal is
    impossible.
    """
    bounds, options = default_bounds(goal.variants)
    bounds = bounds_from(within, bounds)
    search = search_exhaustively(goal, bounds, options)
    if verbose:
        estimate = estimate_words(bounds, options)
        click.echo(f"Bounds: {bounds.words}. Estimated search size: {estimate}.", err=True)
    return search


def run_until_stopped(
    search: Search, variant: str, show: Callable[[SearchProgress], None]
) -> SearchFinding:
    """Run a search until it ends or the user presses Ctrl+C. Return the result of the search."""
    last = SearchProgress()

    def report(progress: SearchProgress) -> None:
        nonlocal last
        last = progress
        show(progress)

    try:
        return run_search(search, report)
    except KeyboardInterrupt:
        search.close()
        return stopped(last, variant)


def _progress_bar(unit: str, *, shown: bool) -> Callable[[SearchProgress], None]:
    """Return a function that shows the progress of a search in the terminal."""
    # Without ``miniters``, the bar would freeze while a run is shortened, because the count stays the same.
    bar = progress_bar(unit=unit, disable=None if shown else True, leave=False, miniters=0)

    def show(progress: SearchProgress) -> None:
        if progress.phase == SHRINKING:
            length = counted(progress.acts, "action")
            bar.set_description(f"shortening the run: {length}", refresh=False)
        else:
            bar.set_description("searching", refresh=False)
        bar.update((progress.states or progress.runs) - bar.n)

    return show


def _print_finding(finding: SearchFinding, out: OutputFile | None, *, json_wanted: bool) -> None:
    if out is not None and finding.found:
        with writing(out) as path:
            write_atomically(path, TextMark.RUN.add_to(finding.session))
    if json_wanted:
        print_json(attrs.asdict(finding))
        return
    click.echo(finding.says)
    if finding.found:
        if finding.seed >= 0:
            where = f"in the random run with seed {finding.seed}"
        else:
            where = f"{counted(finding.depth, 'step')} from the initial state"
        click.echo(f"Found after {finding.seconds:.1f} seconds, {where}.")
        if out is None:
            click.echo(f"\n{finding.session}", nl=False)
        else:
            click.echo(f"Saved the run to {out.path}.")
