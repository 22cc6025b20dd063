"""``raftviz lab``: implement rules of Raft in a Python file, and test the code."""

import sys
from collections.abc import Sequence
from pathlib import Path

import click

from raftviz.cli import option_types
from raftviz.cli.output import check_existing, exit_on, print_json, writing
from raftviz.core.properties.properties import PROPERTIES
from raftviz.files.export_marks import ByteMark
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.system.atomic_write import write_atomically
from raftviz.system.plurals import counted
from raftviz.system.terminal_command import terminal_command
from raftviz.teaching.write_raft.exercises import (
    ERROR,
    MARKS,
    NOT_CHECKED,
    NOT_WRITTEN,
    SURVIVED,
)
from raftviz.teaching.write_raft.rule_file import RuleFileError, WrittenRule, find_rules, read_rules
from raftviz.teaching.write_raft.rule_search import LIMIT_S, RuleResult, check_rules
from raftviz.teaching.write_raft.starting_code import starting_file
from raftviz.teaching.write_raft.value_text import call_text

RUNS = 500
"""The default number of random runs for each rule."""

FAILED = 1
"""The exit code if a rule is wrong or not written yet."""

_HOW_TO_WATCH = """
To watch a rule fail, add “--save FOLDER” to this command and you'll get a recording of each failure."""


@click.group(cls=option_types.SubcommandGroup)
def lab() -> None:
    """To see a command's options, add --help after its name."""


@lab.command()
@click.argument("file", type=option_types.FILE)
@option_types.force_option
def new(file: Path) -> None:
    """Create a Python file with all the exercises.

    The file explains each Raft rule that you can implement. Add your code, then test it with “lab
    check”.
    """
    with writing(OutputFile(file, None)) as path:
        write_atomically(path, starting_file(file.name).encode())
    click.echo(
        f"Created {file}. Add your code to it, then test it with: "
        + terminal_command("lab", "check", file)
    )


@lab.command()
@click.argument("file", type=click.Path(path_type=Path))
@option_types.json_option
@click.option(
    "--rule",
    "names",
    type=option_types.typed_name,
    multiple=True,
    metavar="NAME",
    help="Test only this rule.",
)
@click.option(
    "--runs",
    type=option_types.IntRange(1, 10**7),
    default=RUNS,
    help="The number of random runs to try for each rule.",
)
@click.option(
    "--limit",
    type=option_types.FloatRange(0.1, 1e6),
    default=LIMIT_S,
    help="The time limit for each rule's random runs, in seconds.",
)
@click.option(
    "--save",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    help="When a run does harm or violates one of Raft's properties, save a recording in this folder.",
)
@option_types.jobs_option
@option_types.force_option
@exit_on(RuleFileError)
def check(
    file: Path,
    names: tuple[str, ...],
    runs: int,
    limit: float,
    folder: Path | None,
    jobs: int,
    *,
    json_wanted: bool,
) -> None:
    """Test the Raft rules you wrote in FILE.

    This command runs the code in FILE, so only use it on your own files.

    For each rule, raftviz simulates clusters that use your function instead of the correct rule. It
    attacks them until a passenger loses a seat, a term has two leaders, or the cluster is stuck. If no
    attack works, it looks for a random run that violates one of Raft's properties.

    The exit code is 0 if every rule passes. It's 1 if a rule is wrong, isn't written yet, or wasn't
    checked. It's 2 if FILE can't be read.
    """
    text = read_rules(file)
    rules = _chosen(find_rules(text, str(file)), names)
    if folder is not None:
        check_existing(_recording_file(rule.name, folder, file) for rule in rules)
    results = []
    for result in check_rules(text, str(file), rules, runs=runs, limit_s=limit, jobs=jobs):
        results.append(result)
        if not json_wanted:
            click.echo(_text_of(result, file, runs))
        if folder is not None and result.session:
            _save(result, _recording_file(result.name, folder, file), quiet=json_wanted)
    if folder is None and not json_wanted and any(result.session for result in results):
        click.echo(_HOW_TO_WATCH)
    if json_wanted:
        print_json({"functions": [result.as_json() for result in results]})
    if any(result.verdict != SURVIVED for result in results):
        sys.exit(FAILED)


def _chosen(rules: list[WrittenRule], names: Sequence[str]) -> list[WrittenRule]:
    found = {rule.name for rule in rules}
    for name in names:
        if name not in found:
            raise RuleFileError(f"the file doesn't define a rule named “{name}”")
    return [rule for rule in rules if not names or rule.name in names]


def _text_of(result: RuleResult, file: Path, runs: int) -> str:
    if result.message == NOT_WRITTEN:
        return f"– {result.name}: not written yet"
    where = f"{file}, line {result.line}: " if result.verdict == ERROR else ""
    message = result.message
    if result.verdict == SURVIVED:
        message = f"survived {counted(result.runs, 'run')}"
        if result.runs < runs:
            message += (
                f". Time ran out before all {runs:,} were done. Use --limit to allow more time."
            )
    elif result.verdict == NOT_CHECKED:
        message = f"{NOT_CHECKED}: {message}"
    elif result.arguments:
        message += f"\n  The call was {call_text(result.name, result.arguments)}."
    if result.run and (call := result.run.call):
        message += f"\n  {call.server_name} called {call_text(call.rule, call.arguments)}, which returned {call.returned}."
        message += f"\n  {call.evidence}"
    if result.property:
        broken = next(
            raft_property for raft_property in PROPERTIES if raft_property.name == result.property
        )
        if result.harm:
            message += f"\n  This violates {broken.title}."
        message += f"\n  {broken.title} means: {broken.statement}"
    if result.caveat:
        message += f"\n  {result.caveat}"
    return f"{MARKS[result.verdict]} {result.name}: {where}{message}"


def _recording_file(rule: str, folder: Path, rules: Path) -> OutputFile:
    return OutputFile(folder / f"{rule}.jsonl", OutputKind.RECORDING, [rules])


def _save(result: RuleResult, out: OutputFile, *, quiet: bool) -> None:
    with writing(out, creates_folder=True) as path:
        write_atomically(path, ByteMark.RECORDING.add_to(result.session.encode()))
    if not quiet:
        click.echo(f"  To watch this run: {terminal_command(out.path)}")
