"""Options that several commands have, and types of options that accept words as people type them."""

import itertools
import re
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

import click

from raftviz.cli.exit_codes import exit_on_any_error
from raftviz.cli.file_arguments import with_files_expanded
from raftviz.core.scenario import typed_text
from raftviz.core.sim.units import in_ms
from raftviz.system.plain_text import DASHES, plain
from raftviz.system.platforms.installation import usable_cpus


class Integer(click.types.IntParamType):
    """An integer without limits."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        """Read a number such as ``1,000``. If it is not valid, exit with an error."""
        number = typed_text.whole_number(str(value))
        return super().convert(value if number is None else number, param, ctx)


class IntRange(Integer, click.IntRange):
    """An integer between two limits."""

    name = "integer"  # not “integer range”, because a word such as “two” is not a range


class FloatRange(click.FloatRange):
    """A number between two limits."""

    name = "number"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        """Read a number such as ``0,9``. If it is not valid, exit with an error."""
        number: Any
        try:
            number = self.read(str(value))
        except typed_text.TypedTextError as error:
            self.fail(str(error), param, ctx)
        return super().convert(value if number is None else number, param, ctx)

    def read(self, text: str) -> float | str | None:
        """Return a typed number in the notation of Python, or None if it is not valid."""
        return typed_text.number_text(text) or None


class TimeRange(FloatRange):
    """A time in ms between two limits. Another unit can follow the number, as in ``1.2s``."""

    def read(self, text: str) -> float | None:
        """Return a typed time in ms, or None if it is not valid."""
        time_us = typed_text.duration_us(text, "ms")
        return None if time_us is None else in_ms(time_us)


def typed_name(text: str) -> str:
    """Return a typed name, such as the name of a bug, in the spelling that raftviz uses."""
    return typed_text.keyword(text).strip("\"'")


def variant_name(text: str) -> str:
    """Return the typed name of a bug. A written condition keeps its spelling, which can tell names apart."""
    return plain(text).strip().strip("\"'") if ":" in text else typed_name(text)


FILE = click.Path(dir_okay=False, path_type=Path)
"""The type of arguments and options that name a file."""

json_option = click.option("--json", "json_wanted", is_flag=True, help="Print the result as JSON.")

force_option = click.option(
    "--force",
    is_flag=True,
    expose_value=False,
    callback=lambda context, _, force: context.meta.update(force=force),
    help="Replace existing files, even ones that may contain your own work.",
)
"""Every command that writes files has this option. ``output.checked`` and ``output.writing`` obey it."""

jobs_option = click.option(
    "--jobs",
    type=IntRange(1, 512),
    default=usable_cpus(),
    help="The number of processes to run in parallel.",
)


class SubcommandGroup(click.Group):
    """A command with commands of its own, such as ``raftviz lessons``.

    ``places`` says where to find the commands in other modules. Each is imported only when it's needed.
    """

    def __init__(self, *, places: Mapping[str, str] | None = None, **options: Any) -> None:
        super().__init__(**options)
        self._places = places or {}

    def list_commands(self, ctx: click.Context) -> list[str]:  # noqa: ARG002
        """Return the names of all commands."""
        return sorted([*self.commands, *self._places])

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Return the command with this name, if there is one."""
        place = self._places.get(cmd_name)
        return resolve_name(place) if place else super().get_command(ctx, cmd_name)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the commands with their whole summaries. click would cut them off in a narrow terminal."""
        summaries = [
            (name, command.get_short_help_str(sys.maxsize))
            for name in self.list_commands(ctx)
            if (command := self.get_command(ctx, name))
        ]
        with formatter.section("Commands"):
            formatter.write_dl(summaries)


class TypedGroup(click.Group):
    """A group of commands whose options can begin with a dash.

    Web pages and text editors often replace the hyphens of a command by a dash.
    """

    def main(self, *arguments: Any, **options: Any) -> Any:
        """Run the program. click does not expand any word, because it cannot recognize file names."""
        return super().main(*arguments, **options, windows_expand_args=False)

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Return the chosen command and its words, in which file names are expanded."""
        name, command, words = super().resolve_command(ctx, args)
        return name, command, [*with_files_expanded(command, words)] if command else words

    # click would end the program with the code 1 after Ctrl+C, an EOFError or a closed pipe.

    @exit_on_any_error(click.UsageError, click.exceptions.Exit)
    def invoke(self, ctx: click.Context) -> Any:
        """Run the chosen command."""
        return super().invoke(ctx)

    @exit_on_any_error(click.UsageError, click.exceptions.Exit)
    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Replace the dash before each known option by hyphens. After the word ``--``, there are no options."""
        for at, word in enumerate(itertools.takewhile(lambda word: word != "--", args)):
            option = re.sub(f"^[{DASHES}][-{DASHES}]*", "--", word)
            name = typed_text.keyword(option.partition("=")[0])
            if option != word and name in _options_of(self, ctx, args[0]):
                args[at] = option
        return super().parse_args(ctx, args)


def _options_of(group: click.Group, ctx: click.Context, chosen: str = "") -> Iterator[str]:
    """Yield the options of the ``chosen`` command, such as ``--json``. If there's none, yield those of all."""
    names = group.list_commands(ctx)
    for name in {typed_text.keyword(chosen)}.intersection(names) or names:
        command = group.get_command(ctx, name)
        assert command is not None
        yield from (option for parameter in command.params for option in parameter.opts)
        if isinstance(command, click.Group):
            yield from _options_of(command, ctx)


pattern_option = click.option(
    "--pattern",
    type=FILE,
    help="A file of patterns that tell raftviz how to read the lines in your logs. You don't need "
    "this file for logs from etcd, hashicorp/raft (as in Consul), openraft, NATS, or Kafka.",
)
