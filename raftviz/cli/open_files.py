"""The command ``raftviz open``, which also runs if the first word is a file instead of a command."""

from collections.abc import Sequence

import click

from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.open_window import open_lesson, open_window
from raftviz.cli.output import exit_with_error
from raftviz.core.scenario.typed_text import keyword
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.files.scenario_files import path_exists, path_of, shipped_scenarios
from raftviz.system.input_errors import did_you_mean
from raftviz.system.platforms.terminal import expand_file_name

# Only a lesson's name needs the modules that find lessons.
# ruff: noqa: PLC0415


def with_command(words: Sequence[str], commands: Sequence[str]) -> list[str]:
    """Return words that start with one of the ``commands``. Exit if the first word names nothing at all."""
    if not path_exists(words[0]) and keyword(words[0]) in commands:
        return [keyword(words[0]), *words[1:]]
    if not _can_open(first := expand_file_name(words[0])[0]):
        exit_with_error(
            f"there's no command, file, or scenario named “{first}”"
            + did_you_mean(first, [*commands, *shipped_scenarios()])
        )
    return ["open", *words]


def _can_open(name: str) -> bool:
    if name == "-" or path_exists(name) or name.removesuffix(".raft") in shipped_scenarios():
        return True
    from raftviz.cli.lesson_runs import lesson_named

    # Accept the name of any lesson file, because ``open`` also searches the lessons that come with raftviz.
    return kind_of_file(name) is DocumentKind.LESSON or lesson_named(name) is not None


@click.command("open")
@click.argument("files", nargs=-1, type=FILE_OR_NAME)
@click.option(
    "--in-window", is_flag=True, help="Show progress and errors in the app instead of the terminal."
)
def open_command(files: tuple[str, ...], *, in_window: bool) -> None:
    """FILES can be a scenario, session, recording, shared page, lesson, class plan, or assignment. For
    a built-in scenario or lesson, just type its name. Without FILES, you get a new cluster.

    You can also open logs from a real cluster, such as n1.log n2.log n3.log, or a folder or archive of logs.
    Use “-” to read from standard input.
    """
    if len(files) == 1 and not path_exists(str(path_of(files[0]))):
        from raftviz.cli.lesson_runs import lesson_named
        from raftviz.teaching.lessons.library.source import GeneratedLesson

        lesson = lesson_named(files[0])
        if isinstance(lesson, GeneratedLesson):
            open_lesson(lesson.name)
        files = (str(lesson or files[0]),)
    open_window(*(files or [None]), in_window=in_window)
