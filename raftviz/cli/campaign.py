"""The command ``raftviz campaign``, which tests Raft in many random runs."""

import sys
from collections import Counter
from typing import Any

import click

from raftviz.cli import option_types, output
from raftviz.cli.exit_codes import FAILED
from raftviz.cli.open_window import open_run
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import progress_bar
from raftviz.system.terminal_command import terminal_command
from raftviz.tools.search.random.campaign import campaign as run_campaign


@click.command()
@click.option(
    "--seeds",
    type=option_types.IntRange(1),
    default=100,
    help="The number of test runs. Each one uses a different random seed.",
)
@click.option(
    "--first",
    type=option_types.IntRange(0),
    default=0,
    help="The random seed for the first run. The seed goes up by 1 for each run after that.",
)
@click.option(
    "--events",
    type=option_types.IntRange(1),
    default=10_000,
    help="The number of events to simulate in each run.",
)
@option_types.jobs_option
@option_types.json_option
@click.option(
    "--replay",
    metavar="SEED",
    type=option_types.IntRange(0),
    help="Skip the tests and open the app. The app shows the run that uses this seed.",
)
def campaign(
    seeds: int, first: int, events: int, jobs: int, replay: int | None, *, json_wanted: bool
) -> None:
    """Every run is checked against all of Raft's properties. For each violation, you get a command that opens the
    run in the app.

    The exit code is 1 if a property was violated.
    """
    if replay is not None:
        open_run(replay, events)
    failed: list[dict[str, Any]] = []
    total = 0
    used: Counter[str] = Counter()
    outcomes = run_campaign(range(first, first + seeds), jobs, events)
    for outcome in progress_bar(outcomes, total=seeds, unit="seed", disable=json_wanted or None):
        total += outcome.events
        used.update(outcome.extensions)
        for name in outcome.broken:
            command = terminal_command("campaign", "--replay", outcome.seed, "--events", events)
            failed.append({"seed": outcome.seed, "property": name, "replay": command})
    failed.sort(key=lambda failure: failure["seed"])
    if json_wanted:
        output.print_json(
            {"seeds": seeds, "events": total, "extensions": used, "violations": failed}
        )
    else:
        for failure in failed:
            click.echo(
                f"The run with seed {failure['seed']} violates {failure['property']}. To open it, run: "
                f"{failure['replay']}"
            )
        shares = ", ".join(f"{name} {runs / seeds:.0%}" for name, runs in used.most_common())
        if shares:
            click.echo(f"Share of runs in which each extension took effect: {shares}")
        words = (counted(seeds, "run"), counted(total, "event"), counted(len(failed), "violation"))
        click.echo(", ".join(words))
    if failed:
        sys.exit(FAILED)
