"""Check the report on thousands of damaged logs: ``python -m tests.extras.report.simulated_logs --runs 5000``.

With the default seed, the campaign must find no false statement. With another ``--seed``, expect 2 to 7 false reports in 5,000, for example
if a server without a log file has lost its data. raftviz refuses 4 % of the cases. The reports find 77 to 79 % of the elections and 81 to 82 % of the outages.
"""

import json
import sys
from collections import Counter, defaultdict
from pathlib import Path

import click

from tests.extras.report.simulated_logs.campaign import DAMAGED_PER_RUN, trials


def _share(counts, what):
    found, count = counts[f"{what} found"], counts[what]
    return f"{found:,} of {count:,} {what} ({found / max(count, 1):.1%})"


def _save(trial, folder):
    folder.mkdir(parents=True, exist_ok=True)
    trial.logs.save(folder)
    (folder / "report.json").write_text(json.dumps(trial.report, indent=1))


@click.command()
@click.option("--runs", default=500, help="The number of damaged logs.")
@click.option("--seed", default=1_000, help="The seed of the first simulated run.")
@click.option(
    "--keep", type=Path, help="A folder for the smallest example of each kind of false statement."
)
def main(runs, seed, keep):
    """Print each kind of false statement, and how much of the truth the reports find."""
    totals, failures = defaultdict(Counter), defaultdict(dict)
    for run_seed in range(seed, seed - (-runs // DAMAGED_PER_RUN)):
        for trial in trials(run_seed):
            totals["clean" if trial.is_clean else "damaged"].update(
                trial.counts, false=bool(trial.falsehoods)
            )
            for falsehood in trial.falsehoods:
                failures[falsehood.kind].setdefault(trial.name, (trial, falsehood))
    for kind, examples in sorted(failures.items()):
        trial, falsehood = min(examples.values(), key=lambda pair: len(pair[0].logs.lines))
        damages = ", ".join([trial.logs.layout, *sorted(trial.logs.damages)])
        click.echo(
            f"{kind}: {len(examples)} reports, such as {trial.name} ({damages})\n  {falsehood.statement}"
        )
        if keep:
            _save(trial, keep / trial.name)
    for title, counts in totals.items():
        click.echo(
            f"{counts['reports']:,} {title} logs: {counts['false']:,} with false statements, {counts['refused']:,} "
            f"refused; found {_share(counts, 'elections')} and {_share(counts, 'outages')}"
        )
    sys.exit(bool(failures))


if __name__ == "__main__":
    main()
