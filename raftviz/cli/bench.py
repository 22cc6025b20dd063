"""The command ``raftviz bench``, which runs the benchmarks."""

from importlib import import_module

import click

from raftviz.benchmarks import BENCHMARKS, DEFAULT_BENCHMARKS, MissingLibraryError
from raftviz.cli import option_types, output
from raftviz.cli.open_window import need_libraries
from raftviz.system.input_errors import check_name
from raftviz.system.word_lists import listed


@click.command()
@option_types.json_option
@click.option(
    "--only",
    type=option_types.typed_name,
    metavar="NAMES",
    help=f"Run only these benchmarks. Separate their names with commas. Choose from {listed(BENCHMARKS)}.",
)
def bench(only: str | None, *, json_wanted: bool) -> None:
    """Some results are ratios. To calculate a ratio, raftviz also times a simple task on the same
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
