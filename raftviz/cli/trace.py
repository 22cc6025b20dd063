"""The command ``raftviz trace``, which saves a run's events for other programs."""

from pathlib import Path

import click

from raftviz.cli import option_types, output
from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.option_types import force_option, pattern_option
from raftviz.cli.run_source import RunSource, step_option
from raftviz.cli.runs import outcome_of, seed_option
from raftviz.files.output_file import OutputFile
from raftviz.files.scenario_files import UnreadableError
from raftviz.files.trace_files import FORMATS, Export, format_of
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import run_with_progress


@click.command()
@click.argument("scenario", nargs=-1, required=True, type=FILE_OR_NAME)
@click.argument("out", type=option_types.FILE)
@click.option(
    "--format",
    "form",
    type=click.Choice(list(FORMATS)),
    help="The file format. By default, OUT's extension determines the format.",
)
@pattern_option
@seed_option
@step_option
@force_option
@output.exit_on(UnreadableError)
def trace(
    scenario: tuple[str, ...],
    out: Path,
    form: str | None,
    pattern: Path | None,
    seed: int | None,
    step: int | None,
) -> None:
    """SCENARIO is what to load: a scenario, session, recording, shared page, lesson, or class plan. It can
    be a file or the name of a built-in scenario or lesson. You can also use logs from a real cluster.

    OUT is the file to create. Use .jsonl for a recording, which raftviz can also open. Use .shiviz for ShiViz,
    a tool that visualizes logs from distributed systems.
    """
    form = form or format_of(out)
    if form is None:
        known = " or ".join(f".{suffix}" for suffix in FORMATS)
        output.exit_with_error(
            f"“{out.name}” doesn't end in {known}. Use --format to choose a format."
        )
    source = RunSource.of(scenario, pattern, step)
    file = output.checked(OutputFile(out, FORMATS[form].kind, source.files))
    outcome, _ = outcome_of(source, seed)
    with output.writing(file) as path:
        writer = Export(outcome.history, outcome.title, path, form, is_marked=True)
        run_with_progress("Writing", writer)
    if notice := outcome.history.export_notice:
        output.print_warning(notice)
    output.print_saved(file, f"Wrote {counted(writer.event_count, 'event')} to {out}.")
