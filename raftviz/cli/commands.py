"""The ``raftviz`` command and some of its subcommands."""

import sys
from collections import Counter
from importlib import import_module
from typing import Any

import click

from raftviz import extras_table
from raftviz.benchmarks import BENCHMARKS, DEFAULT_BENCHMARKS, MissingLibraryError
from raftviz.cli import CLUSTER_COMMANDS, option_types, output
from raftviz.cli.analyze import analyze
from raftviz.cli.desktop_entry import desktop
from raftviz.cli.experiment import experiment
from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.futures import futures_command
from raftviz.cli.lab import lab
from raftviz.cli.lessons import lessons
from raftviz.cli.open_window import need_libraries, open_lesson, open_run, open_window
from raftviz.cli.pictures import export, screenshot
from raftviz.cli.run_source import lesson_named
from raftviz.cli.runs import FAILED, run, trace
from raftviz.cli.scenario_language import actions
from raftviz.cli.search import search_command
from raftviz.cli.variants import variants
from raftviz.cli.verdict import verdict
from raftviz.core.scenario.typed_text import keyword
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.files.scenario_files import (
    path_exists,
    path_of,
    shipped_scenarios,
)
from raftviz.system.input_errors import check_name, did_you_mean
from raftviz.system.platforms.terminal import expand_file_name
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import progress_bar
from raftviz.system.terminal_command import terminal_command
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.library.source import GeneratedLesson
from raftviz.version import version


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
        if args and not path_exists(args[0]) and keyword(args[0]) in self.list_commands(ctx):
            args = [keyword(args[0]), *args[1:]]
        if args and args[0] not in self.list_commands(ctx):
            first = expand_file_name(args[0])[0]
            shipped = first.removesuffix(".raft") in shipped_scenarios()
            # Accept the name of any lesson file, because the command ``open`` also searches the lessons
            # that come with raftviz.
            is_lesson = kind_of_file(first) is DocumentKind.LESSON
            is_input = first == "-" or path_exists(first)
            if not (is_input or shipped or is_lesson or lesson_named(first)):
                output.exit_with_error(
                    f"there's no command, file, or scenario named “{first}”"
                    + did_you_mean(first, [*self.list_commands(ctx), *shipped_scenarios()])
                )
            args = ["open", *args]
        return super().resolve_command(ctx, args)


def _print_version(ctx: click.Context, _: click.Parameter, wanted: bool) -> None:  # noqa: FBT001 - click passes it
    if wanted and not ctx.resilient_parsing:
        click.echo(f"raftviz, version {version()}")
        ctx.exit()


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

    Run raftviz without a command to open the app. To open a scenario, session, recording, lesson,
    or log, type its file name instead of a command. You can list several log files at once.
    """
    if ctx.invoked_subcommand is None:
        open_window(None)


@main.command("open")
@click.argument("files", nargs=-1, type=FILE_OR_NAME)
@click.option(
    "--in-window", is_flag=True, help="Show progress and errors in the app instead of the terminal."
)
def open_command(files: tuple[str, ...], *, in_window: bool) -> None:
    """Open a file or a new cluster in the app.

    FILES can be a scenario, session, recording, shared page, lesson, class plan, or assignment. For
    a built-in scenario or lesson, just type its name. Without FILES, you get a new cluster.

    You can also open logs from a real cluster, such as n1.log n2.log n3.log, or a folder or archive of logs.
    Use “-” to read from standard input.
    """
    if len(files) == 1 and not path_exists(str(path_of(files[0]))):
        lesson = lesson_named(files[0])
        if isinstance(lesson, GeneratedLesson):
            open_lesson(lesson.name)
        files = (str(lesson or files[0]),)
    open_window(*(files or [None]), in_window=in_window)


@main.command()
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
    """Test Raft by running it many times with random faults.

    Every run is checked against all of Raft's properties. For each violation, you get a command that opens the
    run in the app.

    The exit code is 1 if a property was violated.
    """
    if replay is not None:
        open_run(replay, events)
    from raftviz.tools.search.random.campaign import campaign as run_campaign  # noqa: PLC0415 - only this command needs it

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


@main.command()
@option_types.json_option
@click.option(
    "--only",
    type=option_types.typed_name,
    metavar="NAMES",
    help=f"Run only these benchmarks. Separate their names with commas. Choose from {listed(BENCHMARKS)}.",
)
def bench(only: str | None, *, json_wanted: bool) -> None:
    """Measure how fast raftviz runs on this computer.

    Some results are ratios. To calculate a ratio, raftviz also times a simple task on the same
    computer. It then divides the benchmark's time by the simple task's time. You can compare these
    ratios across computers.

    Two benchmarks run only if you select them with --only. The “search” benchmark takes 15 minutes.
    The “live” benchmark takes two minutes. It compares real raftviz clusters with clusters that use
    the PySyncObj library, so you need to install that library first.
    """
    chosen = (only or "").split(",")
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


_OTHERS = (
    analyze,
    lessons,
    variants,
    verdict,
    search_command,
    experiment,
    lab,
    *extras_table.parts("terminal command"),
    screenshot,
    export,
    desktop,
)
for other_command in (run, trace, actions, futures_command, *_OTHERS):
    main.add_command(other_command)
