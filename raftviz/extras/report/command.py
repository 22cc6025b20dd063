"""The command ``raftviz report``, which says what happened in a cluster, according to its logs."""

import sys
from pathlib import Path

import click

from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.option_types import json_option, pattern_option
from raftviz.cli.output import exit_on, print_json
from raftviz.extras.report.log_files import LogOpening, read_pattern
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.files.scenario_files import UnreadableError, with_pipes_copied
from raftviz.system.progress_bar import run_with_progress
from raftviz.system.terminal_command import terminal_command
from raftviz.system.text_rules import without_control_characters


@click.command()
@click.argument("files", nargs=-1, required=True, type=FILE_OR_NAME)
@pattern_option
@json_option
@exit_on(UnreadableError)
def report(files: tuple[str, ...], pattern: Path | None, json_wanted: bool) -> None:  # noqa: FBT001 - a flag of the command
    """FILES are the cluster's logs. You can use one file per server, one file for all the servers, a
    folder, or a zip or tar archive. Use “-” to read from standard input.

    The report says whether the cluster has a leader. It also lists the elections and the periods
    without a leader, and it says what caused them.

    If the logs prove that one of Raft's properties was violated, the exit code is 1.
    """
    for name in files:
        kind = kind_of_file(name)
        is_run = kind in (DocumentKind.PAGE, DocumentKind.SCENARIO)
        if is_run and name.lower().endswith(kind.ending) and Path(name).is_file():
            command = terminal_command("run", name)
            raise UnreadableError(
                f"{name} is {kind.about}, not a log. To see its result, run: {command}"
            )
    opening = LogOpening(with_pipes_copied(files), read_pattern(pattern))
    run_with_progress("Reading", opening)
    if json_wanted:
        print_json(opening.report.as_json())
    else:
        for line in opening.report.as_text():
            click.echo(without_control_characters(line))
    if opening.report.violations:
        sys.exit(1)
