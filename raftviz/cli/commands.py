"""The ``raftviz`` command and most of its subcommands."""

import copy
import sys
from collections import Counter
from importlib import import_module
from pathlib import Path
from typing import Any

import attrs
import click

from raftviz.benchmarks import BENCHMARKS, DEFAULT_BENCHMARKS, MissingLibraryError
from raftviz.checks.checker import Checker
from raftviz.cli import CLUSTER_COMMANDS, option_types, output
from raftviz.cli.desktop_entry import desktop
from raftviz.cli.experiment import experiment
from raftviz.cli.lab import lab
from raftviz.cli.lessons import lessons
from raftviz.cli.open_window import need_libraries, open_run, open_window
from raftviz.cli.pictures import export, screenshot
from raftviz.cli.report import open_logs, pattern_option, report
from raftviz.cli.scenario_language import actions
from raftviz.cli.search import search_command
from raftviz.cli.variants import variants
from raftviz.files.document_kind import DocumentKind, kind_of_file, several_files_fault
from raftviz.files.scenario_files import (
    UnreadableError,
    path_exists,
    read_scenario,
    shipped_scenarios,
)
from raftviz.files.trace_files import FORMATS, Export, format_of, open_recording
from raftviz.progress_bar import progress_bar
from raftviz.raft.addresses import use_names
from raftviz.raft.plurals import counted
from raftviz.scenario.errors import ScriptError, check_name, did_you_mean
from raftviz.scenario.report import ScenarioResult, as_json, summary
from raftviz.scenario.runner import ScenarioRunner
from raftviz.scenario.syntax_tree import Trace
from raftviz.scenario.trace_text import trace_lines
from raftviz.scenario.typed_text import keyword
from raftviz.terminal_command import terminal_command
from raftviz.text_rules import without_control_characters
from raftviz.version import version

FAILED = 1
"""The exit code if a property of Raft was violated, or if a check in the scenario failed."""


class _MainGroup(option_types.TypedGroup):
    """The command ``raftviz``.

    Instead of a subcommand, users can also give a file or scenario to open.
    """

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names of all commands."""
        return sorted((*super().list_commands(ctx), *CLUSTER_COMMANDS))

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Return a command. Import the commands for real clusters only if they are needed."""
        if cmd_name in CLUSTER_COMMANDS:
            from raftviz.cli.live import cluster_commands  # noqa: PLC0415 - see above

            return cluster_commands.commands[cmd_name]
        return super().get_command(ctx, cmd_name)

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        if args and args[0] not in self.list_commands(ctx):
            first = args[0]
            shipped = first.removesuffix(".raft") in shipped_scenarios()
            # Accept the name of any lesson file, because the command ``open`` also searches the lessons
            # that come with raftviz.
            is_lesson = kind_of_file(first) is DocumentKind.LESSON
            if not (path_exists(first) or shipped or is_lesson):
                visible = [name for name, command in self.commands.items() if not command.hidden]
                visible += CLUSTER_COMMANDS
                output.exit_with_error(
                    f"“{first}” is not a command, a file or a scenario"
                    + did_you_mean(first, [*visible, *shipped_scenarios()])
                )
            args = ["open", *args]
        return super().resolve_command(ctx, args)


def _print_version(ctx: click.Context, _: click.Parameter, wanted: bool) -> None:  # noqa: FBT001 - click passes it
    if wanted and not ctx.resilient_parsing:
        click.echo(f"raftviz, version {version()}")
        ctx.exit()


seed_option = click.option(
    "--seed",
    type=option_types.IntRange(0, 2**63),
    help="Use this seed for random events instead of the seed in the scenario.",
)


@click.group(
    cls=_MainGroup,
    invoke_without_command=True,
    context_settings={"token_normalize_func": keyword, "show_default": True},
)
@click.option(
    "--version",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_version,
    help="Show the version and exit.",
)
@click.pass_context
def main(ctx: click.Context) -> None:
    """Learn how the Raft consensus algorithm works, step by step.

    Without a command, raftviz opens its window. To open a scenario, a session, a recording, a lesson
    or logs in the window, write the names of the files instead of a command.
    """
    if ctx.invoked_subcommand is None:
        open_window(None)


@main.command("open")
@click.argument("files", nargs=-1)
@click.option(
    "--in-window", is_flag=True, help="Show progress and errors in the window, not in the terminal."
)
def open_command(files: tuple[str, ...], *, in_window: bool) -> None:
    """Open a scenario or a new cluster in the raftviz window.

    FILES is the file of a scenario, a session, a recording or a lesson, or the name of a scenario that
    comes with raftviz. It can also be the logs of the servers of a real cluster, such as n1.log n2.log
    n3.log. Without FILES, the window shows a new cluster.
    """
    open_window(*(files or [None]), in_window=in_window)


@main.command()
@click.argument("scenario")
@seed_option
@click.option(
    "--variant",
    "variants",
    type=option_types.typed_name,
    metavar="NAME",
    multiple=True,
    help="Enable this bug in the algorithm. The command “variants” lists the names of all bugs. To "
    "enable several bugs, repeat the option.",
)
@option_types.json_option
@click.option("--trace", type=option_types.FILE, help="Write all events to this text file.")
def run(
    scenario: str,
    seed: int | None,
    variants: tuple[str, ...],
    trace: Path | None,
    *,
    json_wanted: bool,
) -> None:
    """Run a scenario without a window, and print the result.

    SCENARIO is a .raft file, a recording, or the name of a scenario that comes with raftviz.

    The exit code is 1 if a property of Raft was violated, or if a check in the scenario failed. For
    invalid input, it is 2.
    """
    if trace is not None:
        output.check_output_file(trace, scenario)
        if form := format_of(trace):
            command = terminal_command("trace", scenario, trace)
            output.exit_with_error(
                f"--trace writes a text, which cannot be opened as a .{form} file. Choose another ending, "
                f"or run: {command}"
            )
    outcome, checker = outcome_of(scenario, seed, variants)
    if trace is not None:
        with output.writing(trace), trace.open("w", encoding="utf-8") as file:
            for branch in outcome.history.branches:
                file.write(f"branch “{branch.name}” from event {branch.fork}\n")
                lines = trace_lines(branch, branch.fork, explained=True)
                file.writelines(f"{line}\n" for line in lines)
    if json_wanted:
        output.print_json(as_json(outcome, checker.violations))
    else:
        for line in summary(outcome, checker.violations):
            click.echo(without_control_characters(line))
    if checker.violations or outcome.failures:
        sys.exit(FAILED)


@main.command()
@click.argument("scenario", nargs=-1, required=True)
@click.argument("out", type=option_types.FILE)
@click.option(
    "--format",
    "form",
    type=click.Choice(list(FORMATS)),
    help="The format of the file. By default, the ending of OUT determines the format.",
)
@pattern_option
@seed_option
def trace(
    scenario: tuple[str, ...], out: Path, form: str | None, pattern: Path | None, seed: int | None
) -> None:
    """Write all events of a run to a file that other programs can read.

    SCENARIO is a .raft file, a recording, or the name of a scenario that comes with raftviz. It can also be
    the logs of a real cluster: one file for each server.

    OUT is the new file. A .jsonl file is a recording, which raftviz can also open. A .shiviz file is a
    log for ShiViz, a program that draws the logs of distributed systems.
    """
    form = form or format_of(out)
    if form is None:
        known = " or ".join(f".{suffix}" for suffix in FORMATS)
        output.exit_with_error(
            f"“{out.name}” does not end in {known}; choose a format with --format"
        )
    for name in scenario:
        output.check_output_file(out, name)
    if pattern or len(scenario) > 1 or kind_of_file(scenario[0]) is DocumentKind.LOG:
        if seed is not None:
            output.exit_with_error("these files are logs, so a seed has no effect; remove --seed")
        outcome = _logged(scenario, pattern)
    else:
        outcome, _ = outcome_of(scenario[0], seed)
    writer = Export(outcome.history, outcome.title, out, form)
    with output.writing(out):
        for _ in progress_bar(writer.working(), unit="", disable=None, leave=False):
            pass
    click.echo(f"Wrote {counted(writer.event_count, 'event')} to {out}.")


@output.exit_on(UnreadableError)
def _logged(names: tuple[str, ...], pattern: Path | None) -> ScenarioResult:
    """Return what the logs of a real cluster say."""
    if fault := several_files_fault(names):
        raise UnreadableError(fault)
    session = open_logs(names, pattern, has_events=True).session
    use_names(session.server_names)
    return ScenarioResult.of_recording(session.history, session.title)


@output.exit_on(UnreadableError)
def outcome_of(
    scenario: str, seed: int | None = None, variants: tuple[str, ...] = ()
) -> tuple[ScenarioResult, Checker]:
    """Run a scenario or read a recording, and check all properties of Raft.

    If the file has an error, print the error and exit. Recordings are also refused if a seed or a
    bug is given, because their events cannot change.
    """
    if kind_of_file(scenario) is not DocumentKind.RECORDING:
        player, checker = play(scenario, seed, variants)
        return ScenarioResult.of_player(player), checker
    if variants:
        output.exit_with_error(
            f"{scenario} is a recording, so no bug can be enabled in it; remove --variant"
        )
    if seed is not None:
        output.exit_with_error(f"{scenario} is a recording, so a seed has no effect; remove --seed")
    session = open_recording(scenario)
    use_names(session.server_names)
    return ScenarioResult.of_recording(session.history, session.title), session.checker


def play(
    scenario: str, seed: int | None = None, variants: tuple[str, ...] = ()
) -> tuple[ScenarioRunner, Checker]:
    """Run a scenario and check all properties of Raft.

    If the scenario has an error, print the error and exit. Raises UnreadableError.
    """
    try:
        read = read_scenario(scenario)
        settings = read.settings if seed is None else attrs.evolve(read.settings, seed=seed)
        if variants:
            on = _with_variants(settings.variants, variants)
            settings = attrs.evolve(settings, variants=on)
        if settings != read.settings:
            # With other settings, the events differ from the checksums in the file.
            kept = tuple(p for p in read.statements if not isinstance(p.statement, Trace))
            read = attrs.evolve(read, settings=settings, statements=kept)
        player = ScenarioRunner(read)
        checker = Checker(player.history)
        player.watch(checker)
        player.play()
    except ScriptError as error:
        output.exit_with_error(f"{scenario}: {error}")
    return player, checker


@output.exit_on(ValueError)
def _with_variants(on: tuple[str, ...], names: tuple[str, ...]) -> tuple[str, ...]:
    """Also enable the bugs ``names``. If a name is unknown, or if two bugs change the same rule, exit."""
    from raftviz.raft.variants import VARIANTS, with_variant  # noqa: PLC0415 - most runs need no variants

    for name in names:
        check_name("variant", name, VARIANTS)
        on = with_variant(on, name)
    return on


@main.command()
@click.option(
    "--seeds",
    type=option_types.IntRange(1),
    default=100,
    help="The number of runs. Each run uses a different seed.",
)
@click.option(
    "--first",
    type=option_types.IntRange(0),
    default=0,
    help="The seed of the first run. For each following run, the seed increases by 1.",
)
@click.option(
    "--events",
    type=option_types.IntRange(1),
    default=10_000,
    help="The number of events in each run.",
)
@option_types.jobs_option
@option_types.json_option
@click.option(
    "--replay",
    metavar="SEED",
    type=option_types.IntRange(0),
    help="Open the run with this seed in the raftviz window, instead of testing many runs.",
)
def campaign(
    seeds: int, first: int, events: int, jobs: int, replay: int | None, *, json_wanted: bool
) -> None:
    """Test the Raft algorithm in many runs with random faults.

    This command checks all properties of Raft in every run. For each violation, it prints a command that
    opens this run in the raftviz window.

    The exit code is 1 if a property was violated.
    """
    if replay is not None:
        open_run(replay, events)
    from raftviz.search.random.campaign import campaign as run_campaign  # noqa: PLC0415 - only this command needs it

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
                f"The run with seed {failure['seed']} violates the property {failure['property']}. "
                f"To open it: {failure['replay']}"
            )
        shares = ", ".join(f"{name} {runs / seeds:.0%}" for name, runs in used.most_common())
        if shares:
            click.echo(f"Runs in which an extension took effect: {shares}")
        words = (counted(seeds, "run"), counted(total, "event"), counted(len(failed), "violation"))
        click.echo(", ".join(words))
    if failed:
        sys.exit(FAILED)


@main.command()
@option_types.json_option
@click.option(
    "--only",
    type=option_types.typed_name,
    metavar="NAMES",
    help=f"Run only these benchmarks: {', '.join(BENCHMARKS[:-1])} or {BENCHMARKS[-1]}. Separate several "
    "names with commas.",
)
def bench(only: str | None, *, json_wanted: bool) -> None:
    """Measure how fast raftviz runs on this computer.

    Some results are ratios: the measured time, divided by the time of a simple task on the same computer.
    You can compare these ratios between different computers.

    The benchmark “search” takes a quarter of an hour. The benchmark “live” takes two minutes. It compares
    real clusters with the library PySyncObj, which must be installed. These two benchmarks run only if you
    choose them with --only.
    """
    # “explore” is the former name of the benchmark “search”.
    chosen = (only or "").replace("explore", "search").split(",")
    names = [name for name in chosen if name] or DEFAULT_BENCHMARKS
    with output.exit_on(ValueError):
        for name in names:
            check_name("benchmark", name, BENCHMARKS)
    if {"frame", "startup"} & set(names):
        need_libraries()
    modules = {name: import_module(f"raftviz.benchmarks.{name}") for name in names}
    with output.exit_on(MissingLibraryError):
        result = {name: module.measure() for name, module in modules.items()}
    if json_wanted:
        output.print_json(result)
    else:
        for name, figures in result.items():
            click.echo("\n".join(modules[name].lines(figures)))


def _add_alias(name: str, command: click.Command) -> None:
    """Also accept an old name of a command. The help does not list this name."""
    alias = copy.copy(command)
    alias.name, alias.hidden = name, True
    main.add_command(alias)


_OTHERS = lessons, variants, search_command, experiment, lab, screenshot, export, desktop
for other_command in (actions, report, *_OTHERS):
    main.add_command(other_command)
_add_alias("acts", actions)
_add_alias("explore", search_command)
