"""The command ``raftviz run``, and how other commands play a run without a window."""

import sys
from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING

import attrs
import click

from raftviz.cli import option_types, output
from raftviz.cli.exit_codes import BAD_INPUT, FAILED
from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.option_types import force_option, pattern_option
from raftviz.cli.run_source import RunSource, step_option
from raftviz.core.compare.write_counts import BranchWrites
from raftviz.core.compare.write_words import writes_as_json, writes_summary
from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.report import ScenarioResult, as_json, summary
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import Trace
from raftviz.files.document_kind import DocumentKind
from raftviz.files.export_marks import ByteMark
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.files.scenario_files import UnreadableError
from raftviz.raft.variants import typed_variant, with_variant
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.system.progress_bar import run_with_progress
from raftviz.system.terminal_command import terminal_command
from raftviz.system.text_rules import without_control_characters

if TYPE_CHECKING:
    from raftviz.core.session.session import Session

# A plain run needs neither sessions nor recordings, and starts sooner without them.
# ruff: noqa: PLC0415

seed_option = click.option(
    "--seed",
    type=option_types.IntRange(0, 2**63),
    help="Use this random seed instead of the scenario's own seed.",
)


@click.command()
@click.argument("scenario", nargs=-1, required=True, type=FILE_OR_NAME)
@seed_option
@click.option(
    "--variant",
    "variants",
    type=option_types.variant_name,
    metavar="NAME",
    multiple=True,
    help="Turn on this bug, or replace a rule with your own condition, as in “wins: votes >= 3”. The "
    "“variants” command lists all the bugs. You can repeat this option.",
)
@option_types.json_option
@click.option("--trace", type=option_types.FILE, help="Write all events to this text file.")
@pattern_option
@step_option
@force_option
@output.exit_on(UnreadableError)
def run(
    scenario: tuple[str, ...],
    seed: int | None,
    variants: tuple[str, ...],
    trace: Path | None,
    pattern: Path | None,
    step: int | None,
    *,
    json_wanted: bool,
) -> None:
    """SCENARIO is what to load: a scenario, session, recording, shared page, lesson, or class plan. It can
    be a file or the name of a built-in scenario or lesson. You can also use logs from a real cluster.

    The exit code is 1 if one of Raft's properties was violated or a check in the scenario failed. It's 2 for
    invalid input, or if too many operations overlap to check linearizability.
    """
    source = RunSource.of(scenario, pattern, step)
    out = trace and _trace_file(trace, scenario, source)
    outcome, checker = outcome_of(source, seed, variants)
    if out:
        from raftviz.core.scenario.trace_text import trace_lines

        events = BytesIO()
        for branch in outcome.history.branches:
            events.write(f"branch “{branch.name}” from event {branch.fork}\n".encode())
            lines = trace_lines(branch, branch.fork, explained=True, naming=outcome.history.naming)
            events.writelines(f"{line}\n".encode() for line in lines)
        with output.writing(out) as path:
            write_atomically(path, ByteMark.EVENT_LIST.add_to(events.getvalue()))
    counts = BranchWrites().counts(outcome.end)
    has_given_up = any(map(checker.has_given_up, outcome.history.branches))
    if json_wanted:
        clients = {"writes": writes_as_json(counts), "check_gave_up": has_given_up}
        output.print_json(as_json(outcome, checker.violations) | clients)
    else:
        writes = writes_summary(counts, outcome.end)
        for line in summary(outcome, checker.violations, writes, has_given_up=has_given_up):
            click.echo(without_control_characters(line))
    if checker.violations or outcome.failures:
        sys.exit(FAILED)
    if has_given_up:
        sys.exit(BAD_INPUT)


def _trace_file(path: Path, scenario: tuple[str, ...], source: RunSource) -> OutputFile:
    from raftviz.files.trace_files import format_of

    out = output.checked(OutputFile(path, OutputKind.EVENT_LIST, source.files))
    if form := format_of(path):
        command = terminal_command("trace", *scenario, path)
        output.exit_with_error(
            f"--trace writes plain text, which won't open as a .{form} file. Choose a different extension, or "
            f"run: {command}"
        )
    return out


def outcome_of(
    source: RunSource, seed: int | None = None, variants: tuple[str, ...] = ()
) -> tuple[ScenarioResult, Checker]:
    """Play or read a run, and check all properties of Raft. Raises UnreadableError.

    Only scenarios and sessions can have another seed or other bugs, because other events cannot change.
    """
    if (text := source.scenario_text()) is not None:
        try:
            player, checker = play_scenario(text, seed, variants)
        except ScriptError as error:
            raise UnreadableError(f"{source.name}: {error}") from error
        return ScenarioResult.of_player(player), checker
    what = f"{source.name} is {source.kind.about}"
    if source.kind is DocumentKind.PAGE:
        what = f"{source.name} contains a recording"
    if variants:
        raise UnreadableError(f"{what}, so you can't turn on a bug in it. Leave out --variant.")
    if seed is not None:
        raise UnreadableError(f"{what}, so a seed has no effect. Leave out --seed.")
    session = source.session()
    return ScenarioResult.of_recording(session.history, session.title), session.checker


def session_of(
    source: RunSource, seed: int | None, branch: str | None, warn: Callable[[str], object]
) -> "Session":
    """Return the session of a run, on the branch with this name. Raises UnreadableError.

    ``seed`` replaces the seed of a scenario. ``warn`` receives the problems that ``raftviz run`` would print.
    """
    from raftviz.core.session.session import Session

    if (text := source.scenario_text()) is not None:
        try:
            runner, checker = play_scenario(text, seed, ())
        except ScriptError as error:
            raise UnreadableError(f"{source.name}: {error}") from error
        problems = [f"line {failure.line}: {failure.sentence}" for failure in runner.failures]
        problems += [f"line {warning.line}: {warning.sentence}" for warning in runner.warnings]
        for problem in filter(None, (*problems, runner.replay_difference)):
            warn(f"{source.name}: {problem}")
        session = Session.of_player(runner, checker)
    elif seed is None:
        session = source.session(warn)
    else:
        raise UnreadableError(f"{source.name} doesn't contain a scenario, so a seed has no effect")
    if branch is not None:
        branches = {other_branch.name: other_branch for other_branch in session.history.visible}
        if branch not in branches:
            known = "”, “".join(branches)
            raise UnreadableError(
                f"{source.name} has no branch named “{branch}”. Choose from “{known}”."
            )
        session.compared = None
        session.switch_to_branch(branches[branch])
    return session


def play_scenario(
    text: str, seed: int | None, variants: tuple[str, ...]
) -> tuple[ScenarioRunner, Checker]:
    """Run a scenario and check all properties of Raft. Raises ScriptError."""
    read = parse_scenario(text)
    settings = read.settings if seed is None else attrs.evolve(read.settings, seed=seed)
    if variants:
        on = _with_variants(settings.variants, variants)
        settings = attrs.evolve(settings, variants=on)
    is_changed = settings != read.settings
    if is_changed:
        # With other settings, the events differ from the checksums and the captions in the file.
        kept = tuple(p for p in read.statements if not isinstance(p.statement, Trace))
        read = attrs.evolve(read, settings=settings, statements=kept)
    player = ScenarioRunner(read)
    checker = Checker(player.history)
    player.watch(checker)
    run_with_progress("Running", player)
    if is_changed:
        player.captions.clear()
    return player, checker


@output.exit_on(ValueError)
def _with_variants(on: tuple[str, ...], names: tuple[str, ...]) -> tuple[str, ...]:
    """Also enable the bugs ``names``. If a name is unknown, or if two bugs change the same rule, exit."""
    for name in names:
        on = with_variant(on, typed_variant(name).name)
    return on
