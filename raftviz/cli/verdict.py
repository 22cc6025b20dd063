"""``raftviz verdict``: tell whether changed rules of Raft are safe."""

import sys
from pathlib import Path

import click

from raftviz.cli import option_types, output
from raftviz.cli.exit_codes import FAILED
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.files.export_marks import TextMark
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.files.session_file import as_saved
from raftviz.system.atomic_write import write_atomically
from raftviz.system.generators import result_of
from raftviz.system.plurals import counted
from raftviz.tools.search.verdict.model import Safety, SizeAnswer, Verdict


@click.command()
@click.option(
    "--variant",
    "variants",
    multiple=True,
    metavar="NAME",
    help="Apply this bug or rule change. The “variants” command lists the bugs. You can repeat this option.",
)
@click.option(
    "--rule",
    "rules",
    multiple=True,
    metavar='"RULE: CONDITION"',
    help="Replace a rule with your own condition, as in “wins: votes >= 3”. The rules are “up_to_date”, "
    "“wins”, “follows”, “matches”, and “commits”. You can repeat this option.",
)
@click.option(
    "--servers",
    type=option_types.IntRange(1, MAX_SERVERS),
    help="Check only clusters with this many servers.",
)
@click.option(
    "--save",
    type=option_types.FILE,
    metavar="RUN.raft",
    help="Save the run where something goes wrong or the cluster gets stuck.",
)
@option_types.json_option
@option_types.force_option
def verdict(
    variants: tuple[str, ...],
    rules: tuple[str, ...],
    servers: int | None,
    save: Path | None,
    *,
    json_wanted: bool,
) -> None:
    """If the rules are unsafe, raftviz shows you a short example in which something goes wrong. If the
    rules are safe, raftviz explains why or gives a proof. If raftviz can't decide, it tells you how
    far it searched. It also tells you whether the cluster can get stuck.

    You may get more than one answer. The first answer assumes that the cluster's membership never
    changes and that all reads go through the log. The other answers are about Raft's extensions.
    They name each extension that makes your rules unsafe, and each one for which raftviz doesn't
    know whether the rules are safe.

    The exit code is 1 if any answer is “unsafe”, 2 for invalid input, and 0 otherwise.
    """
    from raftviz.tools.search.verdict.judge import judge, typed_changes  # noqa: PLC0415 - slow to import

    names = map(option_types.variant_name, variants)
    with output.exit_on(ValueError):
        changes = typed_changes(names, rules)
    file = output.checked(OutputFile(save, OutputKind.SESSION)) if save else None
    result = result_of(judge(changes, servers))
    if file and result.story:
        with output.writing(file) as path:
            write_atomically(path, TextMark.RUN.add_to(as_saved(result.story.scenario)))
    if json_wanted:
        output.print_json(result.as_json())
    else:
        _print_verdict(result)
    if file and not result.story:
        output.print_warning(f"this verdict doesn't come with a run, so {file.path} wasn't written")
    elif file and not json_wanted:
        output.print_saved(file, f"\nSaved the run to {file.path}.")
    if result.safety is Safety.UNSAFE:
        sys.exit(FAILED)


def _print_verdict(result: Verdict) -> None:
    if result.rounded:
        click.echo(f"{result.division_note}\n")
    click.echo(result.headline)
    for answer in result.answers:
        click.echo(
            f"\nIf {answer.extension}: {answer.reason}" if answer.extension else answer.reason
        )
        if answer.story:
            click.echo(f"\nThis run has {counted(answer.story.servers, 'server')}:")
            for number, move in enumerate(answer.story.moves, 1):
                click.echo(f"{number:3}. {move.text} {move.in_raft}".rstrip())
    sizes = [size for size in result.sizes if result.servers in (None, size.quorums.servers)]
    if sizes:
        click.echo(f"\nWith fixed membership:\nservers  {'safety':9}{'an election':31}a commit")
        click.echo("\n".join(map(_size_line, sizes)))


def _size_line(size: SizeAnswer) -> str:
    quorums, cells = size.quorums, []
    for needed in (quorums.votes, quorums.copies):
        crashes = quorums.crashes_survived(needed)
        if crashes is None:
            cells.append("is impossible")
        else:
            cells.append(
                f"needs {needed}, tolerates {crashes} {'crash' if crashes == 1 else 'crashes'}"
            )
    return f"{quorums.servers:7}  {size.safety:9}{cells[0]:31}{cells[1]}"
