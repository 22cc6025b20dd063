"""Lead real clusters through failures and changes, and compare the reports about their logs with the truth."""

import json
import shutil
import sys
import tempfile
from pathlib import Path

import click

from tests.extras.report.real_clusters.comparison import TRUTH, differences
from tests.extras.report.real_clusters.programs import PROGRAMS
from tests.extras.report.real_clusters.situations import SITUATIONS, play


def record(program: str, situation: str, folder: Path) -> None:
    """Write the logs of a situation and the truth to a folder. Every second situation is logged as JSON."""
    folder.mkdir(parents=True)
    is_json = list(SITUATIONS).index(situation) % 2 == 1
    with tempfile.TemporaryDirectory() as data:
        truth = play(PROGRAMS[program](folder, Path(data), is_json=is_json), situation)
    (folder / TRUTH).write_text(json.dumps(truth, indent=1))


@click.command(help=__doc__)
@click.option("--program", "programs", type=click.Choice(list(PROGRAMS)), multiple=True)
@click.option("--situation", "situations", type=click.Choice(list(SITUATIONS)), multiple=True)
@click.option(
    "--keep",
    type=click.Path(file_okay=False, path_type=Path),
    help="Keep the logs in this folder, and use the logs that it already contains.",
)
def main(programs: tuple[str, ...], situations: tuple[str, ...], keep: Path | None) -> None:
    compared = failed = 0
    with tempfile.TemporaryDirectory() as temporary:
        for program in programs or PROGRAMS:
            for situation in situations or SITUATIONS:
                folder = (keep or Path(temporary)) / f"{program}-{situation}"
                if not (folder / TRUTH).exists():
                    needed = PROGRAMS[program].programs + ("strace",) * (situation == "slow-disk")
                    if absent := [program for program in needed if not shutil.which(program)]:
                        click.echo(f"{folder.name}: skipped, {absent[0]} is not installed")
                        continue
                    if folder.exists():
                        sys.exit(f"{folder} contains an incomplete run. Delete it.")
                    record(program, situation, folder)
                found = differences(folder, PROGRAMS[program].logged)
                click.echo("\n  ".join([f"{folder.name}:", *found]) + ("" if found else " right"))
                compared, failed = compared + 1, failed + bool(found)
    click.echo(f"{compared - failed} passed, {failed} failed")
    sys.exit(1 if failed or not compared else 0)


if __name__ == "__main__":
    main()
